// Makes a lab compile wherever it has been cloned to. Until 2020 the labs had no go.mod. Their packages import each other as
// "labrpc", as "../labrpc", or with a prefix that was right in the author's GOPATH.

package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/ioutil"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// nearestFolder returns this folder or the nearest one above it that fits, or "".
func nearestFolder(fits func(folder string) bool) string {
	folder, err := os.Getwd()
	must(err)
	for ; !fits(folder); folder = filepath.Dir(folder) {
		if folder == filepath.Dir(folder) {
			return ""
		}
	}
	return folder
}

// labRoot returns the folder that holds the lab's packages, which MIT calls src, or "".
func labRoot() string {
	return nearestFolder(func(folder string) bool { return isFolder(filepath.Join(folder, "labrpc")) })
}

// walkGoFiles visits the Go files in a folder and below it, without those that Go itself ignores.
func walkGoFiles(root string, visit func(path string)) {
	filepath.Walk(root+string(filepath.Separator), func(path string, info os.FileInfo, err error) error {
		if err != nil {
			return nil
		}
		ignored := strings.ContainsAny(info.Name()[:1], "._") || info.Name() == "testdata" || info.Name() == "node_modules"
		if ignored && info.IsDir() && filepath.Clean(path) != root {
			return filepath.SkipDir
		}
		if !ignored && !info.IsDir() && strings.HasSuffix(path, ".go") {
			visit(path)
		}
		return nil
	})
}

func importPath(spec *ast.ImportSpec) string {
	text, _ := strconv.Unquote(spec.Path.Value)
	return text
}

// inventModule returns an overlay with a go.mod for the lab, in which all its packages import each other by that module.
func inventModule(root string, compiler toolchain) overlay {
	sources := map[string]*source{}
	module, prefixes := "lab", []string{""}
	walkGoFiles(root, func(file string) {
		text, err := ioutil.ReadFile(file)
		s := &source{original: text, files: token.NewFileSet()}
		if err == nil {
			s.tree, err = parser.ParseFile(s.files, file, text, parser.ImportsOnly)
		}
		if err != nil {
			return // If the tests need this file, Go will say what is wrong with it.
		}
		sources[file] = s
		for _, spec := range s.tree.Imports {
			if name := importPath(spec); strings.HasSuffix(name, "/labrpc") && name[0] != '.' && path.Dir(name) != module {
				module = path.Dir(name)
				prefixes = append(prefixes, module+"/")
			}
		}
	})
	// folderOf returns where an imported package is, from the root. It returns "" if it's not one of the lab's.
	folderOf := func(name, file string) string {
		if strings.HasPrefix(name, ".") {
			folder, _ := filepath.Rel(root, filepath.Join(filepath.Dir(file), name))
			return filepath.ToSlash(folder)
		}
		for _, prefix := range prefixes {
			folder := strings.TrimPrefix(name, prefix)
			if isFolder(filepath.Join(root, folder)) && !isFolder(filepath.Join(compiler.GOROOT, "src", name)) {
				return folder
			}
		}
		return ""
	}
	goMod := filepath.Join(root, "go.mod")
	own, _ := ioutil.ReadFile(goMod)
	if len(prefixes) == 1 {
		own = nil // No package is imported by a module's name, so the lab is meant to be compiled without it.
	}
	files := overlay{goMod: inventGoMod(module, own, compiler)}
	for file, s := range sources {
		for _, spec := range s.tree.Imports {
			if folder := folderOf(importPath(spec), file); folder != "" && path.Join(module, folder) != importPath(spec) {
				s.replace(spec.Path, strconv.Quote(path.Join(module, folder)))
			}
		}
		if len(s.edits) > 0 {
			files.add(file, s.applyEdits())
		}
	}
	return files
}

var languageLine = regexp.MustCompile(`(?m)^go 1\.(\d+)`)
var headLines = regexp.MustCompile(`(?m)^(module|go|toolchain) .*`)

// inventGoMod keeps what it can of the lab's own go.mod, which may have the wrong name or ask for a newer Go, or be missing.
func inventGoMod(module string, own []byte, compiler toolchain) []byte {
	language := 21 // Go's default without a go.mod. Later versions give each iteration of a loop its own variables.
	if m := languageLine.FindSubmatch(own); m != nil {
		language, _ = strconv.Atoi(string(m[1]))
	}
	if language > compiler.minor() {
		language = compiler.minor()
	}
	return []byte(fmt.Sprintf("module %s\n\ngo 1.%d\n%s", module, language, headLines.ReplaceAll(own, nil)))
}

// folderHint returns lines that say which folders have tests of a lab, or nothing if this is one.
func folderHint() string {
	here, _ := os.Getwd()
	root := labRoot()
	for _, pattern := range []string{"*/labrpc", "*/*/labrpc"} {
		if found, _ := filepath.Glob(pattern); root == "" && len(found) > 0 {
			root = filepath.Join(here, filepath.Dir(found[0]))
		}
	}
	hint := ""
	for _, name := range []string{"raft", "raft1", "kvsrv", "kvsrv1", "kvraft", "kvraft1", "kvraft1/rsm", "shardmaster", "shardctrler", "shardkv", "shardkv1"} {
		folder := filepath.Join(root, name)
		if folder == here {
			return ""
		}
		if relative, err := filepath.Rel(here, folder); root != "" && err == nil && isFolder(folder) {
			hint += "\n  cd " + shellQuote(filepath.ToSlash(relative))
		}
	}
	if hint == "" {
		return "\nGo to the folder with the lab's tests first, such as src/raft, or since 2025 src/raft1."
	}
	return "\nGo to the folder with the lab's tests first. Type one of these:" + hint
}
