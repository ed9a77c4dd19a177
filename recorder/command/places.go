// Lets each file describe itself to the library, so that a trace can name its lines.

package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"hash/fnv"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	// A place in these packages would tell a student nothing.
	libraryPackage = regexp.MustCompile(`^(labrpc|labgob|sockrpc|demux|porcupine|linearizability|models)$`)
	testerPackage  = regexp.MustCompile(`^(tester|kvtest)$`)
	testerFile     = regexp.MustCompile(`(_test|/config|/test|/raft1/(server|proxy))\.go$`)
)

func (s *source) path() string { return s.files.File(s.tree.Pos()).Name() }

// isLibrary says whether the file is one that all labs build on.
func (s *source) isLibrary() bool {
	return libraryPackage.MatchString(s.tree.Name.Name) || filepath.Base(s.path()) == "persister.go" && s.declares("Persister")
}

// isTest says whether the file belongs to the tests or their tester.
func (s *source) isTest() bool {
	return testerPackage.MatchString(s.tree.Name.Name) || testerFile.MatchString(filepath.ToSlash(s.path()))
}

func (s *source) declares(name string) bool { return s.tree.Scope.Lookup(name) != nil }

// describeFile adds the file's name, the hashes of its lines and the extents of its functions.
func (s *source) describeFile() {
	if s.isLibrary() {
		return
	}
	var hashes, functions strings.Builder
	for _, text := range bytes.Split(s.original, []byte("\n")) {
		hash := fnv.New32a()
		hash.Write(bytes.TrimSpace(text))
		fmt.Fprintf(&hashes, "%08x", hash.Sum32())
	}
	for _, d := range s.tree.Decls {
		if f, ok := d.(*ast.FuncDecl); ok {
			fmt.Fprintf(&functions, "{%d, %d, %q}, ", s.files.Position(f.Pos()).Line, s.files.Position(f.End()).Line, s.functionName(f))
		}
	}
	s.addToEnd(fmt.Sprintf("func init() { rafttrace.Describe(&rafttrace.SourceFile{%q, %t, %q, []rafttrace.Function{%s}}) }",
		nameInLab(s.path()), s.isTest(), hashes.String(), functions.String()))
}

// functionName is like "Make" or "Raft.AppendEntries".
func (s *source) functionName(f *ast.FuncDecl) string {
	if f.Recv == nil || len(f.Recv.List) != 1 {
		return f.Name.Name
	}
	receiver := strings.Split(strings.Trim(s.text(f.Recv.List[0].Type), "(*)"), "[")[0]
	return receiver + "." + f.Name.Name
}

// nameInLab is like "raft/raft.go". It never tells where the lab is, because that path often contains the user's name.
func nameInLab(path string) string {
	name, err := filepath.Rel(labRoot(), path)
	if labRoot() == "" || err != nil || strings.HasPrefix(name, "..") {
		name = filepath.Join(filepath.Base(filepath.Dir(path)), filepath.Base(path))
	}
	return filepath.ToSlash(name)
}
