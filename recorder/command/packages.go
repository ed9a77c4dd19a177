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
	ImportPath, Name, Dir              string
	Standard, DepOnly                  bool // DepOnly: it's not the package in this folder
	ForTest                            string
	GoFiles, TestGoFiles, XTestGoFiles []string
	Imports, TestImports               []string
	Module                             *struct {
		Path, Dir string
		Main      bool
		Replace   *struct{ Version string }
	}
	files    []string // all that are compiled into the tests
	killable bool     // its code runs in servers that the tester kills without a call of Kill()
}

// listedFields names these fields for `go list`, which is much faster if it may leave out the others.
const listedFields = "ImportPath,Name,Dir,Standard,DepOnly,ForTest,GoFiles,TestGoFiles,XTestGoFiles,Imports,TestImports,Module"

// findLab finds the student's packages: the one in this folder, and all that it needs outside of Go's library. It also returns
// the overlay that they need to compile. It sets Go's environment variables if the lab needs a GOPATH.
func findLab(compiler toolchain, o options) ([]goPackage, overlay) {
	var firstProblem string
	var packages []goPackage
	var files overlay
	works := func(with overlay) bool {
		var problem string
		files = with
		if packages, problem = listPackages(files, o); firstProblem == "" {
			firstProblem = problem
		}
		return problem == ""
	}
	withModule := func() bool { return compiler.hasModule() && works(overlay{}) }
	withInventedModule := func() bool {
		os.Setenv("GO111MODULE", "on")
		return labRoot() != "" && works(inventModule(labRoot(), compiler))
	}
	withGopath := func() bool { // for packages from a vendor folder or from the user's own GOPATH
		os.Setenv("GO111MODULE", "off")
		if src := nearestFolder(func(folder string) bool { return filepath.Base(folder) == "src" }); src != "" {
			os.Setenv("GOPATH", filepath.Dir(src)+string(filepath.ListSeparator)+compiler.GOPATH)
		}
		return works(overlay{})
	}
	if !withModule() && !withInventedModule() && !withGopath() {
		fatalf("%s\n\n%s", firstProblem, adviceFor(firstProblem))
	}
	if packageNamed("labrpc", packages) == nil {
		fatalf("this folder doesn't use labrpc, the network of MIT's labs.%s", folderHint())
	}
	return packages, files
}

// adviceFor says what to do about an error of `go list`.
func adviceFor(problem string) string {
	const porcupine = "github.com/anishathalye/porcupine"
	if !strings.Contains(problem, porcupine) {
		return "Go can't load the tests in this folder." + folderHint()
	}
	return "The lab's tester needs the module porcupine, and Go can't load it. Go to the folder with the lab's go.mod (src), and type:\n" +
		"  go get " + porcupine + "@v1.0.3\n" +
		"Without a network, copy https://" + porcupine + " to this computer, and type:\n" +
		"  go mod edit -replace " + porcupine + "=FOLDER"
}

// listPackages asks Go for the package in this folder and all that it needs. If Go can't tell, it returns what's wrong.
func listPackages(files overlay, o options) (found []goPackage, problem string) {
	args := append([]string{"list", "-deps", "-test", "-json=" + listedFields, files.save()}, o.buildFlags...)
	command := exec.Command("go", append(args, ".")...)
	var errors bytes.Buffer
	command.Stderr = &errors
	text, err := command.Output()
	if err != nil && errors.Len() == 0 {
		return nil, err.Error()
	} else if err != nil {
		return nil, strings.TrimSpace(withOriginalPaths(errors.Bytes()))
	}
	seen := map[string]bool{}
	for decoder := json.NewDecoder(bytes.NewReader(text)); decoder.More(); {
		var p goPackage
		must(decoder.Decode(&p))
		// With -test, a package that imports the tested one is listed as "kvtest [kvraft.test]", and some are listed twice.
		p.ImportPath = strings.Fields(p.ImportPath)[0]
		if p.Standard || seen[p.Dir] || strings.HasSuffix(p.ImportPath, ".test") || !p.isOfLab() {
			continue
		}
		seen[p.Dir] = true
		p.files = append(p.files, p.GoFiles...)
		if !p.DepOnly {
			p.files = append(append(p.files, p.TestGoFiles...), p.XTestGoFiles...)
		}
		found = append(found, p)
	}
	return found, ""
}

// isOfLab tells the lab's and the student's packages from libraries. A course may supply the lab's as a module of its own.
func (p goPackage) isOfLab() bool {
	if p.Module == nil {
		return p.Name == "labrpc" || !p.isInVendorOfGopath()
	}
	inOwnFolder := p.Module.Replace != nil && p.Module.Replace.Version == ""
	return p.Module.Main || p.Name == "labrpc" || inOwnFolder && !strings.Contains(p.Module.Path, "porcupine")
}

func (p goPackage) isInVendorOfGopath() bool { return strings.Contains("/"+p.ImportPath, "/vendor/") }

func packageNamed(name string, packages []goPackage) *goPackage {
	for i := range packages {
		if packages[i].Name == name {
			return &packages[i]
		}
	}
	return nil
}

// testedPackage returns the package in this folder.
func testedPackage(packages []goPackage) (tested goPackage) {
	for _, p := range packages {
		if !p.DepOnly {
			tested = p
		}
	}
	return tested
}

// placeOfLibrary returns where the package rafttrace goes: into labrpc's folder, unless that is vendored or in another module.
func placeOfLibrary(packages []goPackage) goPackage {
	parent := *packageNamed("labrpc", packages)
	if parent.Module != nil && !parent.Module.Main || parent.isInVendorOfGopath() {
		parent = testedPackage(packages)
	}
	return goPackage{Dir: filepath.Join(parent.Dir, "rafttrace"), ImportPath: parent.ImportPath + "/rafttrace"}
}

// importedBy returns the path by which another package imports this one.
func (p goPackage) importedBy(other goPackage) string {
	if !strings.HasPrefix(p.ImportPath, "_/") {
		return p.ImportPath
	}
	relative, err := filepath.Rel(other.Dir, p.Dir) // Outside of a GOPATH, packages have only relative paths.
	must(err)
	if !strings.HasPrefix(relative, ".") {
		relative = "./" + relative
	}
	return filepath.ToSlash(relative)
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
	for _, p := range packages {
		for _, file := range p.files {
			if !strings.HasSuffix(file, "_test.go") {
				continue
			}
			tree, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, file), nil, 0)
			if err != nil {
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
