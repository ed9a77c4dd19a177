// Finds the lab's packages and tests.

package main

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// A goPackage holds the fields of `go list` that the recorder needs.
type goPackage struct {
	ImportPath, Name, Dir string
	Standard              bool
	ForTest               string
	GoFiles, TestGoFiles  []string
	Imports, TestImports  []string
	Module                *struct{ Main bool }
	files                 []string
}

// listPackages finds the student's packages: the one in this folder, and all that it needs outside of Go's library.
func listPackages() []goPackage {
	text, problem := goList()
	if problem != "" && !hasModule() { // The labs had no go.mod until 2020, and imported "../labrpc" or "labrpc".
		os.Setenv("GO111MODULE", "off")
		if text, problem = goList(); problem != "" {
			here, _ := os.Getwd()
			os.Setenv("GOPATH", filepath.Dir(filepath.Dir(here)))
			text, problem = goList()
		}
	}
	if problem != "" {
		fatalf("%s\n\nThere is no Go package that can be tested in this folder.%s", problem, folderHint())
	}
	var found []goPackage
	seen := map[string]bool{}
	hasLab := false
	for decoder := json.NewDecoder(bytes.NewReader(text)); decoder.More(); {
		var p goPackage
		must(decoder.Decode(&p))
		// With -test, a package is listed again for each test that needs it.
		if p.Standard || seen[p.Dir] || p.ForTest != "" || strings.HasSuffix(p.ImportPath, ".test") || p.Module != nil && !p.Module.Main {
			continue
		}
		seen[p.Dir] = true
		p.files = append(append(p.files, p.GoFiles...), p.TestGoFiles...)
		found = append(found, p)
		hasLab = hasLab || p.Name == "labrpc"
	}
	if !hasLab {
		fatalf("this folder doesn't use labrpc, the network of MIT's labs.%s", folderHint())
	}
	return found
}

// goList describes the package in this folder and all that it needs, as JSON. If it can't, it returns what's wrong.
func goList() (text []byte, problem string) {
	command := exec.Command("go", "list", "-deps", "-test", "-json", ".")
	var errors bytes.Buffer
	command.Stderr = &errors
	text, err := command.Output()
	if err != nil {
		return nil, strings.TrimSpace(errors.String() + "\n" + err.Error())
	}
	return text, ""
}

func hasModule() bool {
	text, err := exec.Command("go", "env", "GOMOD").Output()
	path := strings.TrimSpace(string(text))
	return err == nil && path != "" && path != os.DevNull
}

// folderHint returns a line that says where the Raft is, or nothing if it is in this folder.
func folderHint() string {
	if _, err := os.Stat("raft.go"); err == nil {
		return ""
	}
	for _, folder := range []string{"src/raft1", "src/raft", "raft1", "raft", "../raft1", "../raft"} {
		if _, err := os.Stat(filepath.Join(filepath.FromSlash(folder), "raft.go")); err == nil {
			return "\nYour Raft seems to be in another folder. Type this first: cd " + folder
		}
	}
	return "\nGo to the folder with your raft.go first: cd src/raft, or since 2025 cd src/raft1"
}

// chosenTests returns the names of those tests that -run asks for.
func chosenTests(packages []goPackage, o options) (names []string) {
	pattern, err := regexp.Compile(strings.SplitN(o.testPattern, "/", 2)[0])
	if err != nil {
		fatalf("-run needs a regular expression, as in go test: %v", err)
	}
	for _, name := range testNames(packages) {
		if pattern.MatchString(name) {
			names = append(names, name)
		}
	}
	return names
}

func testNames(packages []goPackage) (names []string) {
	here, _ := os.Getwd()
	for _, p := range packages {
		for _, file := range p.TestGoFiles {
			tree, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, file), nil, 0)
			if p.Dir != here || err != nil {
				continue
			}
			for _, d := range tree.Decls {
				if f, ok := d.(*ast.FuncDecl); ok && strings.HasPrefix(f.Name.Name, "Test") && f.Name.Name != "TestMain" {
					names = append(names, f.Name.Name)
				}
			}
		}
	}
	return names
}
