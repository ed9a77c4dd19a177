// Code generated from recorder/command and recorder/rafttrace of Raft Playground. DO NOT EDIT.
// To write it again: node scripts/run.mjs recorder/generate.ts

//go:build ignore

// raft-trace records what your Raft does while the tests of MIT's 6.824 or 6.5840 run. It doesn't change your files.
//
//	cd src/raft                                     the folder with your Raft (since 2025: src/raft1)
//	go run raft-trace.go -run 3B                    runs these tests and writes one trace for each
//	go run raft-trace.go -fast 100 -run 3C          the same on virtual time, with 100 seeds, until a test fails
//	go run raft-trace.go -wasm                      writes one file with your tests that can run in the page
//
// Drop a trace on the page of Raft Playground to see it. docs/trace.md describes the format.
//
// How it works: `go test -overlay` compiles changed copies of a few files. The copies call the package rafttrace, which the
// overlay adds to the lab. All code must compile as Go 1.13, because it follows the go.mod of the folder where it runs.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"hash/fnv"
	"io/ioutil"
	"os"
	"os/exec"
	"os/signal"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

// ---- command/main.go

func main() {
	o := readOptions(os.Args[1:])
	compiler := findToolchain()
	compiler.check(o)
	var err error
	temporaryFolder, err = ioutil.TempDir("", "raft-trace-")
	must(err)
	exit(record(temporaryFolder, compiler, o))
}

// temporaryFolder holds the overlay and the compiled tests until the program ends.
var temporaryFolder string

func exit(code int) {
	os.RemoveAll(temporaryFolder)
	os.Exit(code)
}

// record compiles the tests in a temporary folder and runs them. It returns the exit code.
func record(folder string, compiler toolchain, o options) int {
	packages, plain := findLab(compiler, o)
	packages, programs := plain.addPrograms(packages, o)
	recorded := plain.copy()
	if len(programs) > 0 {
		recorded.replaceProcesses(packages, programs)
	}
	recorded.addRecorder(packages, compiler, o)
	program := filepath.Join(folder, "raft.test")
	if !build(program, recorded, plain, o) {
		return 2
	}
	must(os.MkdirAll(o.outFolder, 0755))
	if o.wasm {
		return writeWasm(program, packages, compiler, o)
	}
	if o.seeds > 0 {
		return trySeeds(program, folder, packages, o)
	}
	return runInRealTime(program, packages, o)
}

// fatalf ends the program with a message that says what to do.
func fatalf(format string, values ...interface{}) {
	fmt.Fprintf(os.Stderr, "\nraft-trace: "+format+"\n", values...)
	exit(2)
}

func must(err error) {
	if err != nil {
		fatalf("%v", err)
	}
}

// ---- command/build.go

// Compiles the tests with the overlay.

// build writes the test program. If that fails, it prints why and returns false. The overlay plain is without the recorder.
func build(program string, recorded, plain overlay, o options) bool {
	fmt.Fprintln(os.Stderr, "raft-trace: compiling your tests ...")
	// Tables for debuggers would take half of the linker's time (-w). Stack traces don't need them.
	args := append([]string{"test", "-c", "-vet=off", "-ldflags=-w", recorded.save(), "-o", program}, o.buildFlags...)
	if o.virtual() {
		args = append(args, "-tags="+strings.Join(append(userTags(o), "faketime"), ","), "-trimpath")
	}
	command := exec.Command("go", append(args, ".")...)
	command.Env = os.Environ()
	if o.virtual() {
		command.Env = append(command.Env, "CGO_ENABLED=0")
	}
	if o.wasm {
		command.Env = append(command.Env, "GOOS=wasip1", "GOARCH=wasm")
	}
	text, err := command.CombinedOutput()
	if err == nil {
		return true
	}
	// Compile again without the recorder, to learn whether the error is in the user's code or in the recorder.
	args = append([]string{"test", "-c", "-vet=off", plain.save(), "-o", os.DevNull}, o.buildFlags...)
	if plainOutput, err := exec.Command("go", append(args, ".")...).CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "%s\nraft-trace: your code doesn't compile yet. Correct the errors above first.\n", plainOutput)
		return false
	}
	if strings.Contains(string(text), "rafttrace_standin.go") {
		fmt.Fprintf(os.Stderr, "%s\nraft-trace: %s\n", text, unknownTester)
		return false
	}
	fmt.Fprintf(os.Stderr, "%s\nraft-trace: your code compiles, but not together with the recorder. That is a mistake in raft-trace.go.\n"+
		"Please report it with the lines above.\n", text)
	return false
}

// userTags returns the build tags that the user asks for. Go takes only the last -tags, and reads GOFLAGS first.
func userTags(o options) (tags []string) {
	for _, option := range append(strings.Fields(os.Getenv("GOFLAGS")), o.buildFlags...) {
		if strings.HasPrefix(option, "-tags=") {
			tags = strings.Fields(strings.Replace(strings.TrimPrefix(option, "-tags="), ",", " ", -1))
		}
	}
	return tags
}

// ---- command/hooks.go

// Wraps functions of the lab so that they call the package rafttrace.

// hooks are new bodies for functions of the lab and of the student. CALL is the old function. Its parameters are called
// p0, p1 and so on, and its receiver self.
var hooks = map[string]string{
	"MakeNetwork":            "rafttrace.Open(); return CALL",
	"Network.MakeEnd":        "end := CALL; rafttrace.End(p0, end); return end",
	"Network.Connect":        "rafttrace.Connect(p0, p1); CALL",
	"Network.Enable":         "rafttrace.Enable(p0, p1); CALL",
	"Network.DeleteServer":   "rafttrace.Crash(p0); CALL",
	"Network.Reliable":       `rafttrace.Setting("Reliable", p0); CALL`,
	"Network.LongDelays":     `rafttrace.Setting("LongDelays", p0); CALL`,
	"Network.LongReordering": `rafttrace.Setting("LongReordering", p0); CALL`,
	"Network.Cleanup":        "rafttrace.Close(); CALL",
	"ClientEnd.Call":         "return rafttrace.Call(self, p0, p1, func(p0 string) bool { return CALL })",
	// Each message gets its own copy of the service, because Dispatch replaces its table of methods.
	"Service.dispatch": "copied := *self; self = &copied; p0, p1.svcMeth, self.methods = rafttrace.Dispatch(p0, p1.svcMeth, self.methods); return CALL",

	"Make":          "defer rafttrace.NewProcess()(); rafttrace.Boot(p0, p1, p2, p3); rf := CALL; rafttrace.Booted(p2, rf); return rf",
	"Raft.Start":    "defer rafttrace.Inside(self)(); index, term, leads := CALL; rafttrace.Start(self, p0, index, term, leads); return index, term, leads",
	"Raft.GetState": "term, leads := CALL; rafttrace.GetState(self, term, leads); return term, leads",
	"Raft.Snapshot": "defer rafttrace.Inside(self)(); rafttrace.Snapshot(self, p0, len(p1)); CALL",

	"Persister.Save":                 "rafttrace.Save(self, p0, p1); CALL",
	"Persister.SaveStateAndSnapshot": "rafttrace.Save(self, p0, p1); CALL",
	"Persister.SaveRaftState":        "rafttrace.Save(self, p0, nil); CALL",
}

// requiredHooks lists the functions that every supported lab has. Without one of them, a trace would be empty.
var requiredHooks = []string{"MakeNetwork", "ClientEnd.Call", "Service.dispatch", "Make"}

// addHooks renames each function F that has a hook to tracedF, and adds a new F with the hook as its body.
// It marks the hooks that it has added in used.
func (s *source) addHooks(used map[string]bool) {
	for _, d := range s.tree.Decls {
		f, ok := d.(*ast.FuncDecl)
		if !ok || f.Body == nil {
			continue
		}
		name, self, call := f.Name.Name, "", "traced"+f.Name.Name
		if f.Recv != nil && len(f.Recv.List) == 1 {
			receiver := s.text(f.Recv.List[0].Type)
			name = strings.TrimPrefix(receiver, "*") + "." + name
			self, call = "(self "+receiver+") ", "self."+call
		}
		body, ok := hooks[name]
		if !ok || name == "Make" && f.Type.Params.NumFields() != 4 {
			continue
		}
		var parameters, names, results []string
		for _, field := range f.Type.Params.List {
			for i := 0; i == 0 || i < len(field.Names); i++ {
				p := "p" + strconv.Itoa(len(names))
				names = append(names, p)
				parameters = append(parameters, p+" "+s.text(field.Type))
			}
		}
		if f.Type.Results != nil {
			for _, field := range f.Type.Results.List {
				for i := 0; i == 0 || i < len(field.Names); i++ {
					results = append(results, s.text(field.Type))
				}
			}
		}
		call += "(" + strings.Join(names, ", ") + ")"
		s.insert(f.Type.Func, fmt.Sprintf("func %s%s(%s) (%s) { %s }; ", self, f.Name.Name,
			strings.Join(parameters, ", "), strings.Join(results, ", "), strings.Replace(body, "CALL", call, 1)))
		s.replace(f.Name, "traced"+f.Name.Name)
		used[name] = true
	}
}

// ---- command/layout.go

// Makes a lab compile wherever it has been cloned to. Until 2020 the labs had no go.mod. Their packages import each other as
// "labrpc", as "../labrpc", or with a prefix that was right in the author's GOPATH.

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
	// Without a go.mod, Go compiles the language of 1.21. Later ones give each iteration of a loop its own variables.
	language := compiler.minor()
	if language > 21 {
		language = 21
	}
	files := overlay{filepath.Join(root, "go.mod"): []byte(fmt.Sprintf("module %s\n\ngo 1.%d\n", module, language))}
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

// ---- command/options.go

// The command line.

const usage = `Run it in the folder with your Raft and its tests (src/raft, since 2025 src/raft1):

  go run raft-trace.go [-run 3B] [-race] ...       record the tests in real time
  go run raft-trace.go -fast 100 [-run 3C] ...     record on virtual time, with 100 seeds, until a test fails
  go run raft-trace.go -wasm                       write the tests as one file for the page

  -fast N    how many seeds to try
  -seed N    the first seed (default 1)
  -o FOLDER  where to write (default raft-traces)

It also takes the usual options of go test: -run, -skip, -count, -timeout, -short, -race, -tags.`

type options struct {
	outFolder   string // the folder for the traces
	seeds       int    // how many seeds to try on virtual time; 0: real time
	seed        int    // the first seed
	wasm        bool
	buildFlags  []string // options for the compiler
	testFlags   []string // options for the compiled tests
	testPattern string   // the regular expression of -run
	repeatFlags []string // the options as shell words, without -fast, -seed and -run, for the command that repeats a run
}

// virtual says whether the tests run on virtual time.
func (o options) virtual() bool { return o.seeds > 0 || o.wasm }

// The options of go test that are passed on. True means that the option takes a value.
var runOptions = map[string]bool{"run": true, "skip": true, "count": true, "timeout": true, "short": false, "failfast": false, "v": false}
var buildOptions = map[string]bool{"race": false, "tags": true, "gcflags": true, "ldflags": true, "mod": true}

func readOptions(args []string) options {
	o := options{outFolder: "raft-traces", seed: 1}
	for len(args) > 0 {
		name := strings.TrimLeft(args[0], "-")
		if name == args[0] {
			fatalf("what does %q mean? Go to the folder of your Raft first (cd), and give only options.\n\n%s", args[0], usage)
		}
		args = args[1:]
		given := strings.SplitN(name, "=", 2)
		value := func() string {
			if len(given) == 2 {
				return given[1]
			}
			if len(args) == 0 {
				fatalf("-%s needs a value.\n\n%s", given[0], usage)
			}
			next := args[0]
			args = args[1:]
			return next
		}
		number := func() int {
			text := value()
			n, err := strconv.Atoi(text)
			if err != nil || n < 0 {
				fatalf("-%s needs a number, not %q.", given[0], text)
			}
			return n
		}
		switch name := given[0]; name {
		case "fast":
			o.seeds = number()
		case "seed":
			o.seed = number()
		case "wasm":
			o.wasm = true
		case "o":
			o.outFolder = value()
			o.repeatFlags = append(o.repeatFlags, "-o", shellQuote(o.outFolder))
		case "h", "help":
			fmt.Println(usage)
			os.Exit(0)
		default:
			hasValue, forRun := runOptions[name]
			if !forRun {
				var known bool
				if hasValue, known = buildOptions[name]; !known {
					fatalf("there is no option -%s.\n\n%s", name, usage)
				}
			}
			option := "-" + name
			if hasValue {
				option += "=" + value()
			} else if len(given) == 2 {
				option += "=" + given[1]
			}
			if name == "run" {
				o.testPattern = strings.TrimPrefix(option, "-run=")
			} else {
				o.repeatFlags = append(o.repeatFlags, shellQuote(option))
			}
			if forRun {
				o.testFlags = append(o.testFlags, "-test."+option[1:])
			} else {
				o.buildFlags = append(o.buildFlags, option)
			}
		}
	}
	var err error
	o.outFolder, err = filepath.Abs(o.outFolder)
	must(err)
	return o
}

// shellQuote quotes a text so that a shell reads it as one word.
func shellQuote(text string) string {
	if regexp.MustCompile(`^[\w./=,:-]*$`).MatchString(text) {
		return text
	}
	return "'" + strings.Replace(text, "'", `'\''`, -1) + "'"
}

// ---- command/overlay.go

// The overlay: the files that the compiler reads in place of those on disk.

// An overlay holds the text of each changed or added file, by its path.
type overlay map[string][]byte

func (files overlay) add(path string, text []byte) { files[path] = text }

func (files overlay) copy() overlay {
	copied := overlay{}
	for path, text := range files {
		copied[path] = text
	}
	return copied
}

// read returns a file as the compiler will see it.
func (files overlay) read(path string) []byte {
	if text, ok := files[path]; ok {
		return text
	}
	text, err := ioutil.ReadFile(path)
	must(err)
	return text
}

// save writes the files into the temporary folder, and returns the option that gives them to Go. Go's cache goes by their
// texts and by the paths that they stand for, so it doesn't matter that the folder changes.
func (files overlay) save() string {
	folder, err := ioutil.TempDir(temporaryFolder, "overlay-")
	must(err)
	replace := map[string]string{}
	for path, text := range files {
		replace[path] = filepath.Join(folder, strconv.Itoa(len(replace))+"-"+filepath.Base(path))
		must(ioutil.WriteFile(replace[path], text, 0644))
	}
	list, err := json.Marshal(map[string]interface{}{"Replace": replace})
	must(err)
	path := filepath.Join(folder, "overlay.json")
	must(ioutil.WriteFile(path, list, 0644))
	return "-overlay=" + path
}

// libraryFiles holds the source of the package rafttrace, by file name. The generated raft-trace.go sets it.
var libraryFiles map[string]string

// addRecorder adds the package rafttrace, and copies of the lab's files that call it.
func (files overlay) addRecorder(packages []goPackage, compiler toolchain, o options) {
	if len(libraryFiles) == 0 {
		fatalf("this program was built without its tracing library. Run the generated raft-trace.go instead.")
	}
	library := placeOfLibrary(packages)
	for name, text := range libraryFiles {
		files.add(filepath.Join(library.Dir, name), []byte(text))
	}
	used := map[string]bool{}
	for _, p := range packages {
		for _, name := range p.files {
			original := filepath.Join(p.Dir, name)
			s, err := parse(original, files.read(original))
			if err != nil {
				continue // The compiler will report the syntax error.
			}
			s.addHooks(used)
			s.tracePrints()
			s.traceApplyCh()
			s.registerRoles()
			s.describeFile()
			s.keepTimersInProcess()
			if p.killable {
				s.stopLoopsWhenKilled()
			}
			if o.virtual() {
				s.adaptToVirtualTime()
			}
			if len(s.edits) > 0 {
				s.insert(s.tree.Name.End(), "; import rafttrace "+strconv.Quote(library.importedBy(p)))
				// Not every edit calls the library, and Go refuses an import that isn't used.
				files.add(original, append(s.applyEdits(), "\nvar _ = rafttrace.StopIfKilled\n"...))
			}
		}
	}
	for _, name := range requiredHooks {
		if !used[name] {
			fatalf("found no function %s in this lab. Supported are MIT's labs from 2018 to 2026.%s", name, folderHint())
		}
	}
	if o.virtual() {
		patchRuntime(compiler, files.add)
	}
}

// ---- command/packages.go

// Finds the lab's packages and tests.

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
		return nil, strings.TrimSpace(errors.String())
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
		return p.Name == "labrpc" || !strings.Contains("/"+p.ImportPath, "/vendor/")
	}
	inOwnFolder := p.Module.Replace != nil && p.Module.Replace.Version == ""
	return p.Module.Main || p.Name == "labrpc" || inOwnFolder && !strings.Contains(p.Module.Path, "porcupine")
}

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

// placeOfLibrary returns where the package rafttrace goes: into labrpc's folder, unless that is part of another module.
func placeOfLibrary(packages []goPackage) goPackage {
	parent := *packageNamed("labrpc", packages)
	if parent.Module != nil && !parent.Module.Main {
		parent = testedPackage(packages)
	}
	return goPackage{Dir: filepath.Join(parent.Dir, "rafttrace"), ImportPath: parent.ImportPath + "/rafttrace"}
}

// importedBy returns the path by which another package imports this one.
func (p goPackage) importedBy(other goPackage) string {
	if !strings.HasPrefix(p.ImportPath, "_/") {
		parts := strings.Split("/"+p.ImportPath, "/vendor/")
		return strings.TrimPrefix(parts[len(parts)-1], "/")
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

// ---- command/places.go

// Lets each file describe itself to the library, so that a trace can name its lines.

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

// ---- command/processes.go

// Edits that keep each goroutine in its server's process. See rafttrace/goroutine.go.

// keepTimersInProcess lets the function of a time.AfterFunc belong to the server that has set the timer.
func (s *source) keepTimersInProcess() {
	s.calls(func(name string, call *ast.CallExpr) {
		if name == "time.AfterFunc" && len(call.Args) == 2 && s.tree.Name.Name != "labrpc" {
			s.insert(call.Args[1].Pos(), "rafttrace.InSameProcess(")
			s.insert(call.Args[1].End(), ")")
		}
	})
}

// stopLoopsWhenKilled stops the loops of a killed server, which can't notice that itself. Loops that count or go over a
// collection are left alone: they end anyway, and may hold a lock that all servers share, such as a logger's.
func (s *source) stopLoopsWhenKilled() {
	const stop = " rafttrace.StopIfKilled(); "
	ast.Inspect(s.tree, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ForStmt:
			if n.Cond == nil || n.Post == nil {
				s.insert(n.Body.Lbrace+1, stop)
			}
		case *ast.RangeStmt:
			if over := s.text(n.X); strings.HasSuffix(over, ".C") || strings.HasPrefix(over, "time.Tick(") {
				s.insert(n.Body.Lbrace+1, stop)
			}
		}
		return true
	})
}

// ---- command/realtime.go

// Runs the tests in real time.

// runInRealTime runs the tests once and shows their output. It returns the exit code.
func runInRealTime(program string, packages []goPackage, o options) int {
	signal.Ignore(os.Interrupt) // Ctrl+C ends the tests. What they have recorded until then is still of use.
	command := exec.Command(program, append([]string{"-test.v", "-test.failfast"}, o.testFlags...)...)
	command.Env = append(os.Environ(), "RAFT_TRACE_FOLDER="+o.outFolder)
	output, err := command.StdoutPipe()
	must(err)
	command.Stderr = command.Stdout
	must(command.Start())
	r := &report{}
	for lines := bufio.NewReader(output); ; {
		line, err := lines.ReadString('\n')
		if r.read(strings.TrimRight(line, "\r\n")) {
			fmt.Print(line)
		}
		if err != nil {
			break
		}
	}
	err = command.Wait()
	r.appendVerdicts(o.outFolder)
	return r.summary(packages, o, err)
}

// ---- command/report.go

// Reads the tests' output, and reports the results in the traces and to the user.

// A result is what one test printed and how it ended.
type result struct {
	test, verdict string
	seconds       float64 // 0 if the program ended within the test
	output        []string
}

// A report reads the output of a test program line by line.
type report struct {
	results []*result
	running *result
}

var verdictLine = regexp.MustCompile(`--- (PASS|FAIL|SKIP): (\S+) \(([0-9.]+)s\)`)

// read takes one line of output. It returns whether to show it: lines that only name the running test are hidden.
func (r *report) read(line string) bool {
	if strings.HasPrefix(line, "=== ") {
		if f := strings.Fields(line); f[1] == "RUN" && !strings.Contains(f[2], "/") {
			r.running = &result{test: f[2], verdict: "fail"}
			r.results = append(r.results, r.running)
		}
		return false
	}
	if m := verdictLine.FindStringSubmatch(line); m != nil {
		for _, one := range r.results {
			if one.test == m[2] {
				one.verdict = strings.ToLower(m[1])
				one.seconds, _ = strconv.ParseFloat(m[3], 64)
				one.output = append(one.output, line)
			}
		}
	} else if r.running != nil && line != "PASS" && line != "FAIL" && strings.TrimSpace(line) != "" {
		r.running.output = append(r.running.output, line)
	}
	return true
}

// failed returns the first test that failed, or nil.
func (r *report) failed() *result {
	for _, one := range r.results {
		if one.verdict == "fail" {
			return one
		}
	}
	return nil
}

// Memory addresses and goroutine numbers in stack traces. They are left out because they differ between computers.
var addressLine = regexp.MustCompile(`^(\[signal |goroutine \d+ )`)
var address = regexp.MustCompile(`\(\{?(0x|\.\.\.)[^()]*\)$| \+0x[0-9a-f]+$| in goroutine \d+$`)

// excerpt returns the first lines of a panic, or else the last lines of the output.
// src/userCode/wasi/program.ts must choose the same lines, so that the page writes the same trace.
func (r *result) excerpt() []string {
	const maxLines, maxCharacters = 12, 300
	here, _ := os.Getwd()
	lines, panicked := []string{}, -1
	for _, line := range r.output {
		if addressLine.MatchString(line) {
			continue
		}
		if panicked < 0 && (strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ") || strings.HasPrefix(line, "WARNING: DATA RACE")) {
			panicked = len(lines)
		}
		line = address.ReplaceAllString(line, "")
		line = strings.Replace(line, filepath.Dir(here)+string(filepath.Separator), "", -1) // Keep the user's folder names out of the trace.
		if characters := []rune(line); len(characters) > maxCharacters {
			line = string(characters[:maxCharacters]) + "…"
		}
		lines = append(lines, line)
	}
	if panicked >= 0 {
		lines = lines[panicked:]
		if len(lines) > maxLines {
			lines = lines[:maxLines]
		}
	}
	if len(lines) > maxLines {
		lines = lines[len(lines)-maxLines:]
	}
	return lines
}

// appendVerdicts adds the verdicts to the traces in a folder.
func (r *report) appendVerdicts(folder string) {
	for _, one := range r.results {
		file, err := os.OpenFile(tracePath(folder, one.test), os.O_APPEND|os.O_WRONLY, 0)
		if err != nil {
			continue // This test used no network.
		}
		verdict := map[string]interface{}{"e": "verdict", "verdict": one.verdict, "said": one.excerpt()}
		if one.seconds > 0 {
			verdict["seconds"] = one.seconds
		}
		line := json.NewEncoder(file)
		line.SetEscapeHTML(false)
		must(line.Encode(verdict))
		must(file.Close())
	}
}

func tracePath(folder, test string) string { return filepath.Join(folder, test+".ndjson") }

// summary says in plain words what happened and what to do next. It returns the exit code.
func (r *report) summary(packages []goPackage, o options, err error) int {
	say := func(format string, values ...interface{}) { fmt.Fprintf(os.Stderr, format+"\n", values...) }
	if len(r.results) == 0 {
		say("\nraft-trace: no test was run. The tests in this folder are:\n  %s", strings.Join(testNames(packages), "\n  "))
		return 2
	}
	say("")
	traceToOpen := ""
	for _, one := range r.results {
		status := map[string]string{"pass": "passed", "fail": "FAILED", "skip": "skipped"}[one.verdict]
		path := tracePath(o.outFolder, one.test)
		if _, err := os.Stat(path); err != nil {
			path = "(nothing recorded: it doesn't use the network)"
		} else if traceToOpen == "" || one.verdict == "fail" {
			traceToOpen = path
		}
		took := ""
		if one.seconds > 0 {
			took = fmt.Sprintf("%.1f s", one.seconds)
		}
		say("%-8s %8s  %-34s %s", status, took, one.test, relativePath(path))
	}
	if traceToOpen != "" {
		say("\nTo see what happened, drop this file on the page of Raft Playground:\n  %s", traceToOpen)
	}
	if err != nil {
		return 1
	}
	return 0
}

// relativePath shortens a path that is in this folder.
func relativePath(path string) string {
	here, _ := os.Getwd()
	return strings.TrimPrefix(path, here+string(filepath.Separator))
}

// ---- command/rewrite.go

// Edits inside functions: printing, reading applyCh, and loops on virtual time.

// tracePrints copies what the program prints into the trace.
func (s *source) tracePrints() {
	s.calls(func(name string, call *ast.CallExpr) {
		switch name {
		case "fmt.Print", "fmt.Printf", "fmt.Println":
			s.replace(call.Fun, strings.Replace(name, "Print", "Fprint", 1))
			first := "rafttrace.Stdout"
			if len(call.Args) > 0 {
				first += ", "
			}
			s.insert(call.Lparen+1, first)
		case "fmt.Fprint", "fmt.Fprintf", "fmt.Fprintln", "log.New", "log.SetOutput":
			if len(call.Args) == 0 {
				return
			}
			to := s.text(call.Args[0])
			if strings.HasPrefix(name, "log.") || to == "os.Stdout" || to == "os.Stderr" {
				s.replace(call.Args[0], "rafttrace.WithNotes("+to+")")
			}
		}
	})
}

// traceApplyCh records each message that the tester or the student's service takes from applyCh.
func (s *source) traceApplyCh() {
	isApplyCh := func(x ast.Expr) bool { return strings.HasSuffix(strings.ToLower(s.text(x)), "applych") }
	usable := func(x ast.Expr) bool {
		name, ok := x.(*ast.Ident)
		return ok && name.Name != "_"
	}
	// received returns the two sides of m := <-applyCh.
	received := func(n ast.Node) (message, channel ast.Expr) {
		if a, ok := n.(*ast.AssignStmt); ok && len(a.Rhs) == 1 && usable(a.Lhs[0]) {
			if u, ok := a.Rhs[0].(*ast.UnaryExpr); ok && u.Op == token.ARROW && isApplyCh(u.X) {
				return a.Lhs[0], u.X
			}
		}
		return nil, nil
	}
	inSelect := map[ast.Node]bool{}
	ast.Inspect(s.tree, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.RangeStmt:
			if n.Key != nil && usable(n.Key) && isApplyCh(n.X) {
				s.insert(n.Body.Lbrace+1, fmt.Sprintf(" rafttrace.Apply(%s, %s); ", s.text(n.X), s.text(n.Key)))
			}
		case *ast.CommClause:
			inSelect[n.Comm] = true
			if message, channel := received(n.Comm); message != nil {
				s.insert(n.Colon+1, fmt.Sprintf(" rafttrace.Apply(%s, %s); ", s.text(channel), s.text(message)))
			}
		case *ast.AssignStmt:
			if message, channel := received(n); message != nil && !inSelect[n] {
				s.insert(n.End(), fmt.Sprintf("; rafttrace.Apply(%s, %s)", s.text(channel), s.text(message)))
			}
		}
		return true
	})
}

var roleName = regexp.MustCompile(`(?i)leader$|candidate$|follower$`)

// registerRoles tells the recorder what the constants for leader, candidate and follower are called.
func (s *source) registerRoles() {
	var calls []string
	for _, d := range s.tree.Decls {
		group, ok := d.(*ast.GenDecl)
		if !ok || group.Tok != token.CONST {
			continue
		}
		for _, spec := range group.Specs {
			for _, name := range spec.(*ast.ValueSpec).Names {
				if roleName.MatchString(name.Name) {
					calls = append(calls, fmt.Sprintf("rafttrace.Role(%s, %q)", name.Name, name.Name))
				}
			}
		}
	}
	if len(calls) > 0 {
		s.addToEnd("func init() { " + strings.Join(calls, "; ") + " }")
	}
}

// adaptToVirtualTime changes code that would stop the virtual clock, which advances only while all goroutines wait.
func (s *source) adaptToVirtualTime() {
	ast.Inspect(s.tree, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ForStmt: // A loop may poll for something without sleeping.
			s.insert(n.Body.Lbrace+1, " rafttrace.LoopIteration(); ")
		case *ast.ExprStmt: // A thread that waits for Ctrl+C counts as busy.
			if strings.HasPrefix(s.text(n), "signal.Notify(") {
				s.insert(n.Pos(), "if false { ")
				s.insert(n.End(), " }")
			}
		}
		return true
	})
	s.calls(func(name string, call *ast.CallExpr) {
		if name == "runtime.GOMAXPROCS" && len(call.Args) == 1 {
			s.replace(call.Args[0], "1")
		}
	})
}

// ---- command/runtime.go

// Patches Go's runtime so that the same seed gives the same run.

// runtimeChanges are text replacements in GOROOT/src/runtime. Virtual time needs none of them: the build tag faketime gives it.
var runtimeChanges = []struct{ file, old, new string }{
	// All of the runtime's random numbers come from one stream, which starts from the seed.
	{"rand.go", "globalRand.state.Init(*seed)", "seedStream(seed); globalRand.state.Init(*seed)"},
	{"rand.go", "mp := getg().m", "mp := randomM()"},
	// WebAssembly has a generator of its own, and would run the same seed differently.
	{"rand.go", "goarch.IsAmd64|", "goarch.IsWasm|goarch.IsAmd64|"},
	// The sysmon thread preempts goroutines by real time, which would make runs differ. One processor doesn't need it.
	{"proc.go", `haveSysmon = GOARCH != "wasm"`, "haveSysmon = false"},
	// WebAssembly can't sleep in notesleep, having one thread. The virtual clock has already sent the wake-up, so return.
	{"lock_wasip1.go", "func notesleep(n *note) {", "func notesleep(n *note) {\n\tif n.key != 0 {\n\t\treturn\n\t}"},
}

// runtimeSeed is added to the runtime's rand.go. Go keeps a random generator in each thread (an m), and which thread runs a
// goroutine varies. So all goroutines share the generator of streamM, which belongs to no thread. seedStream runs before
// os.Getenv works, so it reads the environment from the memory after argv.
const runtimeSeed = `
var (
	streamM     m
	streamSeed  [32]byte
	streamState chacha8rand.State
	streamReady bool
)

//go:nosplit
func randomM() *m {
	gp := getg()
	if streamReady && gp != gp.m.g0 && gp != gp.m.gsignal {
		return &streamM
	}
	return gp.m
}

func seedStream(seed *[32]byte) {
	if GOARCH != "wasm" { // In WebAssembly, the page supplies the seed as random bytes.
		const name = "RAFT_SEED="
		for i := argc + 1; argv_index(argv, i) != nil; i++ {
			if s := gostringnocopy(argv_index(argv, i)); len(s) > len(name) && s[:len(name)] == name {
				clear(seed[:])
				copy(seed[:], s[len(name):])
			}
		}
	}
	startupRand = nil // Newer versions of Go would keep using the system's random bytes.
	streamSeed = *seed
	startStream()
}

//go:linkname startStream
func startStream() {
	streamM = m{}
	streamState.Init(streamSeed)
	var first [4]uint64
	for i := range first {
		first[i], _ = streamState.Next()
	}
	streamM.chacha8.Init64(first)
	cheap, _ := streamState.Next()
	setNumber(&streamM.cheaprand, cheap)
	streamReady = true
}

// The type of this field depends on the version of Go.
func setNumber[T uint32 | uint64](to *T, n uint64) { *to = T(n) }
`

func patchRuntime(compiler toolchain, addFile func(original string, text []byte)) {
	folder := filepath.Join(compiler.GOROOT, "src", "runtime")
	changed := map[string]string{}
	for _, c := range runtimeChanges {
		if changed[c.file] == "" {
			text, err := ioutil.ReadFile(filepath.Join(folder, c.file))
			must(err)
			changed[c.file] = string(text)
		}
		if !strings.Contains(changed[c.file], c.old) {
			fatalf("virtual time doesn't know %s yet. It works with Go 1.22 to 1.26. In real time, you can record with any version.", compiler.GOVERSION)
		}
		changed[c.file] = strings.Replace(changed[c.file], c.old, c.new, -1)
	}
	changed["rand.go"] += runtimeSeed
	for file, text := range changed {
		addFile(filepath.Join(folder, file), []byte(text))
	}
}

// ---- command/seeds.go

// -fast: runs the tests on virtual time, where the clock jumps whenever all goroutines wait.

// A seedRun is a run of the tests with one seed.
type seedRun struct {
	seed   int
	folder string
	report *report
	took   time.Duration
	err    error
}

// realTimeLimit is how much real time a test may take on virtual time.
const realTimeLimit = 2 * time.Minute

// run starts the program again for each test, so that a test's run depends on nothing but the seed.
func (a *seedRun) run(ctx context.Context, program string, tests []string, o options) {
	must(os.MkdirAll(a.folder, 0755))
	a.report = &report{}
	began := time.Now()
	for i := 0; i < len(tests) && a.err == nil; i++ {
		a.runTest(ctx, program, tests[i], o)
	}
	a.took = time.Since(began)
}

func (a *seedRun) runTest(ctx context.Context, program, test string, o options) {
	limited, cancel := context.WithTimeout(ctx, realTimeLimit)
	defer cancel()
	args := append([]string{}, o.testFlags...) // a copy, because several seeds run at once
	args = append(args, "-test.v", "-test.timeout=0", "-test.run=^"+test+"$")
	command := exec.CommandContext(limited, program, args...)
	// These settings make a run repeatable. The garbage collector would change the order of goroutines. The time zone shows in
	// the lines of package log. With AES instructions, maps would iterate in another order than in the page.
	command.Env = append(os.Environ(), "RAFT_TRACE_FOLDER="+a.folder, "RAFT_SEED="+strconv.Itoa(a.seed), "TZ=UTC",
		"GOMAXPROCS=1", "GODEBUG=asyncpreemptoff=1,cpu.aes=off", "GOGC=off", "GOMEMLIMIT=2GiB")
	output, err := command.CombinedOutput()
	a.err = err
	for _, line := range strings.Split(string(stripFaketimeHeaders(output)), "\n") {
		a.report.read(line)
	}
	if limited.Err() == context.DeadlineExceeded && a.report.running != nil {
		a.report.running.output = append(a.report.running.output, "raft-trace: still running after 2 minutes of real time")
	}
}

// stripFaketimeHeaders removes the header that faketime puts before each write to stdout or stderr: 0 0 P B, 8 bytes of time, 4 bytes of length.
func stripFaketimeHeaders(b []byte) (text []byte) {
	for len(b) >= 16 && string(b[:4]) == "\x00\x00PB" {
		n := int(b[12])<<24 | int(b[13])<<16 | int(b[14])<<8 | int(b[15])
		b = b[16:]
		if n > len(b) {
			n = len(b)
		}
		text = append(text, b[:n]...)
		b = b[n:]
	}
	return append(text, b...)
}

// trySeeds runs the tests with one seed after the other, as many at once as there are processors, until one fails.
func trySeeds(program, folder string, packages []goPackage, o options) int {
	tests := chosenTests(packages, o)
	ctx, cancel := context.WithCancel(context.Background())
	done := make([]chan *seedRun, o.seeds)
	for i := range done {
		done[i] = make(chan *seedRun, 1)
	}
	var running sync.WaitGroup
	slots := make(chan bool, runtime.NumCPU())
	running.Add(1)
	go func() {
		defer running.Done()
		for i := range done {
			slots <- true
			if ctx.Err() != nil {
				return
			}
			a := &seedRun{seed: o.seed + i, folder: filepath.Join(folder, "seed-"+strconv.Itoa(o.seed+i))}
			running.Add(1)
			go func(i int) {
				defer running.Done()
				a.run(ctx, program, tests, o)
				done[i] <- a
				<-slots
			}(i)
		}
	}()
	var last *seedRun
	for _, one := range done {
		if last != nil {
			must(os.RemoveAll(last.folder))
		}
		last = <-one
		if len(last.report.results) == 0 {
			break
		}
		virtual := 0.0
		for _, test := range last.report.results {
			virtual += test.seconds
		}
		status := "passed"
		if last.err != nil {
			status = "FAILED"
		}
		fmt.Printf("seed %-5d %s  %4.0f s of tests in %.1f s\n", last.seed, status, virtual, last.took.Seconds())
		if last.err != nil {
			break
		}
	}
	cancel()
	running.Wait()
	return last.saveAndReport(packages, o)
}

// saveAndReport keeps the traces of this run, and says how to repeat it.
func (a *seedRun) saveAndReport(packages []goPackage, o options) int {
	a.report.appendVerdicts(a.folder)
	for _, one := range a.report.results {
		if text, err := ioutil.ReadFile(tracePath(a.folder, one.test)); err == nil {
			must(ioutil.WriteFile(tracePath(o.outFolder, one.test), text, 0644))
		}
	}
	if failed := a.report.failed(); failed != nil {
		fmt.Printf("\n%s\n", strings.Join(failed.excerpt(), "\n"))
	}
	code := a.report.summary(packages, o, a.err)
	if a.err != nil && code == 1 {
		_, ownPath, _, _ := runtime.Caller(0)
		repeatCommand := []string{"go run", shellQuote(relativePath(ownPath)), "-fast", "1", "-seed", strconv.Itoa(a.seed), "-run", a.report.failed().test}
		fmt.Fprintf(os.Stderr, "\nSeed %d fails every time. To run it again, for example after a change:\n  %s\n", a.seed,
			strings.Join(append(repeatCommand, o.repeatFlags...), " "))
	}
	return code
}

// ---- command/source.go

// Edits a Go file as text, at positions from its syntax tree.

type edit struct {
	from, to int // offsets in the file
	text     string
	rank     int // orders the edits at one offset
}

// The edits at one offset are made in this order. Those of one rank keep the order in which they were asked for.
const (
	beforeStatement = iota
	insertion
	afterStatement
	replacement
)

// A source is a file to be changed. Nothing may add or remove a line: the student's line numbers have to stay right.
type source struct {
	original []byte
	files    *token.FileSet
	tree     *ast.File
	edits    []edit
}

func parse(path string, text []byte) (*source, error) {
	s := &source{original: text, files: token.NewFileSet()}
	var err error
	s.tree, err = parser.ParseFile(s.files, path, text, 0)
	return s, err
}

func (s *source) offset(p token.Pos) int { return s.files.Position(p).Offset }

func (s *source) text(n ast.Node) string {
	return string(s.original[s.offset(n.Pos()):s.offset(n.End())])
}

func (s *source) insert(at token.Pos, text string) {
	s.edits = append(s.edits, edit{s.offset(at), s.offset(at), text, insertion})
}

// surround puts text before and after a statement, outside of all that is inserted there otherwise.
func (s *source) surround(before string, n ast.Node, after string) {
	from, to := s.offset(n.Pos()), s.offset(n.End())
	s.edits = append(s.edits, edit{from, from, before, beforeStatement}, edit{to, to, after, afterStatement})
}

// addToEnd adds a declaration after the last line.
func (s *source) addToEnd(declaration string) {
	s.edits = append(s.edits, edit{len(s.original), len(s.original), "\n" + declaration + "\n", afterStatement})
}

func (s *source) replace(n ast.Node, text string) {
	s.edits = append(s.edits, edit{s.offset(n.Pos()), s.offset(n.End()), text, replacement})
}

// applyEdits returns the text of the file with all edits made.
func (s *source) applyEdits() []byte {
	sort.SliceStable(s.edits, func(i, j int) bool {
		a, b := s.edits[i], s.edits[j]
		return a.from < b.from || a.from == b.from && a.rank < b.rank
	})
	var b bytes.Buffer
	at := 0
	for _, e := range s.edits {
		b.Write(s.original[at:e.from])
		b.WriteString(e.text)
		at = e.to
	}
	b.Write(s.original[at:])
	return b.Bytes()
}

// calls visits every call of a package's function, such as fmt.Println.
func (s *source) calls(visit func(name string, call *ast.CallExpr)) {
	ast.Inspect(s.tree, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			if f, ok := call.Fun.(*ast.SelectorExpr); ok {
				if p, ok := f.X.(*ast.Ident); ok && p.Obj == nil {
					visit(p.Name+"."+f.Sel.Name, call)
				}
			}
		}
		return true
	})
}

// ---- command/standins.go

// Our own versions of the functions with which the tester of 2026 starts processes and talks to them. See tester.go.

// A standIn is a file that is added to a package of the tester. Its functions take the place of those with the same names.
// Words in capitals are filled in from the lab.
type standIn struct {
	fields map[string]string // a field to add to each of these structs
	text   string
}

var daemonStandIn = standIn{map[string]string{"DaemonClnt": "recorded recordedDaemon"}, `package PACKAGE

import (
	"fmt"
	"sync"

	labrpc LABRPC
	rafttrace RAFTTRACE
	sockrpc SOCKRPC
)

type recordedDaemon struct {
	*rafttrace.Daemon
	start     func() *rafttrace.Daemon
	services  *labrpc.Server
	persister *Persister
}

var connectAnnotations sync.Once

// The server gets the ends of the tester's own network, so its messages need no forwarding.
func runDaemon(net *labrpc.Network, program string, options []string, tester string, gid GID, me int, endNames []string) (*DaemonClnt, error) {
	connectAnnotations.Do(func() { ANNOTATIONS = sockrpc.NewRPCClnt("", "") })
	client := &DaemonClnt{}
	d := &client.recorded
	d.services = labrpc.MakeServer()
	d.start = func() *rafttrace.Daemon {
		return rafttrace.StartDaemon(program, options, func(factory interface{}) {
			var ends []*labrpc.ClientEnd
			for _, name := range endNames {
				ends = append(ends, net.LookupEnd(name))
			}
			toTester := newTesterClnt(sockrpc.NewRPCClnt(endNames[me], tester))
			for _, service := range factory.(FstartServer)(toTester, ends, gid, me, d.persister) {
				d.services.AddService(labrpc.MakeService(service))
			}
		})
	}
	return client, nil
}

func InitDaemon(_ []string, factory FstartServer) error {
	rafttrace.InitDaemon(factory)
	return nil
}

func (c *DaemonClnt) init(saved *Persister) {
	c.recorded.persister = saved.Checkpoint()
	c.recorded.Daemon = c.recorded.start()
}

func (c *DaemonClnt) waitInit() {}

func (c *DaemonClnt) forward(method string, request []byte) ([]byte, bool) {
	return c.recorded.Serve(func() ([]byte, bool) { return c.recorded.services.Dispatch("", method, "", request) })
}

func (c *DaemonClnt) Call(method string, request, reply interface{}) bool {
	encoded, ok := c.forward(method, labrpc.Marshall(request))
	if ok {
		labrpc.Unmarshall(encoded, reply)
	}
	return ok
}

// The tester calls this just before it kills the server. What the server saves later is lost, so it must not answer any more.
func (c *DaemonClnt) checkpointPersister() *Persister {
	c.kill()
	return c.recorded.persister.Checkpoint()
}

func (c *DaemonClnt) kill() { c.recorded.Kill() }

func (c *DaemonClnt) stateSize() (int, int) {
	return c.recorded.persister.RaftStateSize(), c.recorded.persister.SnapshotSize()
}

func (c *DaemonClnt) memSize() uint64 {
	fmt.Fprintln(rafttrace.Stdout, "raft-trace: the server's memory is NOT checked, because it has no process of its own here.")
	return 0
}
`}

// Without the sockets of the daemons, only the tester's own is left. A client without an address calls the newest one.
var socketStandIn = standIn{map[string]string{"RPCSrv": "recorded *recordedServer", "RPCClnt": "recordedAddress string"}, `package PACKAGE

import (
	"sync"

	labrpc LABRPC
	rafttrace RAFTTRACE
)

type recordedServer struct {
	address  string
	services *labrpc.Server
}

var recordedServers sync.Map

func NewRPCSrv(address string) *RPCSrv {
	s := &recordedServer{address, labrpc.MakeServer()}
	recordedServers.Store(address, s)
	recordedServers.Store("", s)
	return &RPCSrv{recorded: s}
}

func (s *RPCSrv) AddService(service interface{}) { s.recorded.services.AddService(labrpc.MakeService(service)) }

func (s *RPCSrv) Close() { recordedServers.Delete(s.recorded.address) }

func NewRPCClnt(_, address string) *RPCClnt { return &RPCClnt{recordedAddress: address} }

func (c *RPCClnt) Close() {}

func (c *RPCClnt) RPC(method string, request []byte) ([]byte, bool) {
	return rafttrace.InTester(func() ([]byte, bool) {
		s, ok := recordedServers.Load(c.recordedAddress)
		if !ok {
			return nil, false
		}
		return s.(*recordedServer).services.Dispatch("", method, "", request)
	})
}
`}

// ---- command/tester.go

// Since 2026 the tester starts each server as a program, such as main/raft1d.go, and talks to it over sockets. A trace needs one
// clock and one order of events. So the programs are compiled into the tests, and run as goroutines (rafttrace/daemon.go).

const unknownTester = "This lab's tester starts each server as a process, as MIT's does since 2026, but it differs from the one that the\n" +
	"recorder knows. If you have changed the folders tester1 or labrpc, try the original ones. If not, please report this."

// sources returns the files of a package that have no syntax error, by path.
func (files overlay) sources(p goPackage) map[string]*source {
	sources := map[string]*source{}
	for _, name := range p.files {
		path := filepath.Join(p.Dir, name)
		if s, err := parse(path, files.read(path)); err == nil {
			sources[path] = s
		}
	}
	return sources
}

// functions returns a file's functions by names like "Make" and "Raft.Start".
func (s *source) functions() map[string]*ast.FuncDecl {
	functions := map[string]*ast.FuncDecl{}
	for _, d := range s.tree.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Recv != nil && len(f.Recv.List) == 1 {
			functions[strings.TrimPrefix(s.text(f.Recv.List[0].Type), "*")+"."+f.Name.Name] = f
		} else if ok {
			functions[f.Name.Name] = f
		}
	}
	return functions
}

// findPackage returns the first package with a file that contains one of some texts, or nil.
func (files overlay) findPackage(packages []goPackage, texts ...string) *goPackage {
	for i, p := range packages {
		for _, name := range p.files {
			for _, text := range texts {
				if bytes.Contains(files.read(filepath.Join(p.Dir, name)), []byte(text)) {
					return &packages[i]
				}
			}
		}
	}
	return nil
}

// daemonTester returns the package of the tester if it starts processes, or else nil.
func (files overlay) daemonTester(packages []goPackage) *goPackage {
	return files.findPackage(packages, "\nfunc InitDaemon(", "\nfunc runDaemon(", "\ntype DaemonClnt ")
}

// addPrograms adds the programs that the tests name to the tests. Only those, because other labs may not compile yet.
// It returns the packages, now also with those that the programs need, and the new name of each program's main function.
func (files overlay) addPrograms(packages []goPackage, o options) ([]goPackage, map[string]string) {
	tester := files.daemonTester(packages)
	if tester == nil {
		return packages, nil
	}
	tested := testedPackage(packages)
	mains := map[string]string{}
	walkGoFiles(filepath.Dir(tester.Dir), func(path string) {
		program := strings.TrimSuffix(filepath.Base(path), ".go")
		if program == "main" {
			program = filepath.Base(filepath.Dir(path))
		}
		if text, _ := ioutil.ReadFile(path); !bytes.Contains(text, []byte(".InitDaemon(")) || files.findPackage(packages, strconv.Quote(program)) == nil {
			return
		}
		s, err := parse(path, files.read(path))
		if err != nil {
			fatalf("%v\n\nYour code doesn't compile yet. Correct the error above first.", err)
		}
		if main := s.functions()["main"]; main != nil && mains[program] == "" {
			mains[program] = "recordedMain" + strconv.Itoa(len(mains))
			s.replace(s.tree.Name, tested.Name+"_test")
			s.replace(main.Name, mains[program])
			files.add(filepath.Join(tested.Dir, "rafttrace_"+program+"_main_test.go"), s.applyEdits())
		}
	})
	if len(mains) == 0 {
		fatalf("these tests start each server as a program such as main/raft1d.go, and the lab has none that they name.\n"+
			"Copy the folder main from the course's original into %s.%s", filepath.Dir(tester.Dir), folderHint())
	}
	packages, problem := listPackages(files, o)
	if problem != "" {
		fatalf("%s\n\n%s", problem, adviceFor(problem))
	}
	return packages, mains
}

// replaceProcesses makes the tester run the programs of addPrograms as goroutines.
func (files overlay) replaceProcesses(packages []goPackage, mains map[string]string) {
	tester, sockets := files.daemonTester(packages), packageNamed("sockrpc", packages)
	if sockets == nil {
		fatalf("found no package sockrpc.\n%s", unknownTester)
	}
	gid, annotations := "Tgid", "_"
	for _, s := range files.sources(*tester) {
		if f := s.functions()["runDaemon"]; f != nil {
			for _, parameter := range f.Type.Params.List {
				if name, ok := parameter.Type.(*ast.Ident); ok && name.IsExported() {
					gid = name.Name
				}
			}
		}
		if bytes.Contains(s.original, []byte("\nvar rpcc ")) { // the connection that tester.Annotate uses
			annotations = "rpcc"
		}
	}
	library := strconv.Quote(placeOfLibrary(packages).ImportPath)
	words := strings.NewReplacer("GID", gid, "ANNOTATIONS", annotations, "RAFTTRACE", library,
		"LABRPC", strconv.Quote(packageNamed("labrpc", packages).ImportPath), "SOCKRPC", strconv.Quote(sockets.ImportPath))
	files.addStandIn(daemonStandIn, *tester, words)
	files.addStandIn(socketStandIn, *sockets, words)

	var lines []string
	for program, main := range mains {
		lines = append(lines, fmt.Sprintf("func init() { rafttrace.Programs[%q] = %s }\n", program, main))
	}
	sort.Strings(lines) // The same text each time, for Go's cache.
	tested := testedPackage(packages)
	files.add(filepath.Join(tested.Dir, "rafttrace_programs_test.go"),
		[]byte("package "+tested.Name+"_test\n\nimport rafttrace "+library+"\n\n"+strings.Join(lines, "")))

	hooks["ClientEnd.Call"] = "rafttrace.StopIfKilled(); defer rafttrace.StopIfKilled(); " + hooks["ClientEnd.Call"]
	for i, p := range packages {
		ofTester := strings.HasPrefix(p.Dir+string(filepath.Separator), tester.Dir+string(filepath.Separator))
		if ofTester {
			packages[i].Imports = nil // It no longer uses the network or starts programs, so -wasm needn't warn of that.
		}
		packages[i].killable = !ofTester && p.Name != "labrpc" && p.Name != "labgob"
	}
}

// addStandIn adds a stand-in to a package. The old functions get the name _, which keeps the imports of their files in use.
func (files overlay) addStandIn(standIn standIn, p goPackage, words *strings.Replacer) {
	path := filepath.Join(p.Dir, "rafttrace_standin.go")
	text := []byte(strings.Replace(words.Replace(standIn.text), "PACKAGE", p.Name, 1))
	ours, err := parse(path, text)
	must(err)
	missing := ours.functions()
	for file, s := range files.sources(p) {
		for name, old := range s.functions() {
			if f := missing[name]; f != nil && f.Type.Params.NumFields() == old.Type.Params.NumFields() {
				s.replace(old.Name, "_")
				delete(missing, name)
			}
		}
		ast.Inspect(s.tree, func(n ast.Node) bool {
			if t, ok := n.(*ast.TypeSpec); ok && standIn.fields[t.Name.Name] != "" {
				if fields, ok := t.Type.(*ast.StructType); ok {
					s.insert(fields.Fields.Opening+1, standIn.fields[t.Name.Name]+"; ")
				}
			}
			return true
		})
		if len(s.edits) > 0 {
			files.add(file, s.applyEdits())
		}
	}
	var names []string
	for name := range missing {
		names = append(names, name)
	}
	if sort.Strings(names); len(names) > 0 {
		fatalf("in %s, these functions are missing or have other parameters: %s\n%s", p.Dir, strings.Join(names, ", "), unknownTester)
	}
	files.add(path, text)
}

// ---- command/toolchain.go

// The installed Go, and whether it can do what the options ask for.

// A toolchain holds the fields of `go env` that the recorder needs.
type toolchain struct{ GOVERSION, GOROOT, GOOS, GOMOD, GOPATH string }

func findToolchain() (c toolchain) {
	text, err := exec.Command("go", "env", "-json").Output()
	if err != nil {
		fatalf("the command `go env` fails: %v", err)
	}
	must(json.Unmarshal(text, &c))
	return c
}

// hasModule says whether Go uses a go.mod in this folder.
func (c toolchain) hasModule() bool { return c.GOMOD != "" && c.GOMOD != os.DevNull }

// minor is the 23 of go1.23.5. A version that is not released yet counts as new.
func (c toolchain) minor() int {
	if m := regexp.MustCompile(`^go1\.(\d+)`).FindStringSubmatch(c.GOVERSION); m != nil {
		n, _ := strconv.Atoi(m[1])
		return n
	}
	return 99
}

// check ends the program if this Go can't run with these options.
func (c toolchain) check(o options) {
	needs := func(minor int, what string) {
		if c.minor() < minor {
			fatalf("%s needs Go 1.%d or newer, and this is %s. Install a new one from https://go.dev/dl", what, minor, c.GOVERSION)
		}
	}
	needs(19, "recording")
	if !o.virtual() {
		return
	}
	needs(22, "virtual time")
	if c.GOOS == "windows" && !o.wasm {
		fatalf("-fast doesn't work on Windows, because Go has no virtual time there. Use WSL, or -wasm, or leave out -fast.")
	}
	for _, option := range o.buildFlags {
		if strings.HasPrefix(option, "-race") {
			fatalf("-race works only in real time. Leave it out, or leave out -fast and -wasm.")
		}
	}
}

// ---- command/wasm.go

// -wasm: writes the tests as one file that runs in the page.

// writeWasm writes the compiled tests. It adds a custom section, which tells the page their names and options.
func writeWasm(program string, packages []goPackage, compiler toolchain, o options) int {
	tests := chosenTests(packages, o)
	if len(tests) == 0 {
		return (&report{}).summary(packages, o, nil)
	}
	text, err := ioutil.ReadFile(program)
	must(err)
	unsupportedImports := []string{}
	for _, p := range packages {
		for _, path := range append(p.Imports, p.TestImports...) {
			if path == "net" || strings.HasPrefix(path, "net/") || path == "os/exec" || path == "plugin" {
				unsupportedImports = append(unsupportedImports, path)
			}
		}
	}
	if len(unsupportedImports) > 0 {
		fmt.Fprintf(os.Stderr, "\nraft-trace: the page has no network and starts no programs. Whatever needs these packages will fail there: %s\n",
			strings.Join(unsupportedImports, ", "))
	}
	about, err := json.Marshal(map[string]interface{}{"version": 1, "go": compiler.GOVERSION, "tests": tests, "useless": unsupportedImports, "args": append([]string{}, o.testFlags...)})
	must(err)
	const name = "raft-trace"
	section := append(append([]byte{byte(len(name))}, name...), about...)
	size := make([]byte, binary.MaxVarintLen64)
	text = append(append(append(text, 0), size[:binary.PutUvarint(size, uint64(len(section)))]...), section...)
	path := filepath.Join(o.outFolder, "raft.wasm")
	must(ioutil.WriteFile(path, text, 0644))
	fmt.Fprintf(os.Stderr, "\nDrop this file on the page of Raft Playground. It runs these tests there:\n  %s\n\n  %s\n", relativePath(path),
		strings.Join(tests, "\n  "))
	return 0
}

// ---- rafttrace

func init() {
	libraryFiles = map[string]string{}

	libraryFiles["daemon.go"] = `// Stands in for the operating system's processes, in which the tester runs each server since 2026. See command/tester.go.

package rafttrace

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Programs holds the main function of each program that the tester can start, by its name, such as "raft1d".
var Programs = map[string]func(){}

// A Daemon is a running program. The tester can call it and kill it.
type Daemon struct {
	process *process
	begin   func(factory interface{})
	ready   chan struct{}
	killed  chan struct{}
}

// starting holds the *Daemon of each *process until its program has called InitDaemon.
var starting sync.Map

// StartDaemon runs a program, and waits until it has made its server. The program hands a factory to InitDaemon, and begin
// has to call it.
func StartDaemon(program string, options []string, begin func(factory interface{})) *Daemon {
	main := Programs[program]
	if main == nil {
		panic("raft-trace: the tester starts the program " + program + ", but the lab has no main/" + program + ".go that calls InitDaemon")
	}
	time.Sleep(time.Millisecond) // Servers that take random numbers from the clock must not get the same ones.
	setFlags(options)
	d := &Daemon{process: newProcess(), begin: begin, ready: make(chan struct{}), killed: make(chan struct{})}
	starting.Store(d.process, d)
	go func() {
		d.process.enter()
		main()
		panic("raft-trace: the program " + program + " has ended without calling InitDaemon")
	}()
	<-d.ready
	return d
}

// InitDaemon is called by a program's main function, and doesn't return.
func InitDaemon(factory interface{}) {
	found, _ := starting.LoadAndDelete(currentProcess())
	d := found.(*Daemon)
	d.begin(factory)
	close(d.ready)
	runtime.Goexit()
}

// Serve handles a request inside the daemon. It fails as soon as the daemon is killed.
func (d *Daemon) Serve(handle func() ([]byte, bool)) ([]byte, bool) {
	if d.process.isKilled() {
		return nil, false
	}
	var reply []byte
	done := make(chan bool, 1)
	go func() {
		d.process.enter()
		var ok bool
		reply, ok = handle()
		done <- ok
	}()
	select {
	case ok := <-done:
		return reply, ok && !d.process.isKilled()
	case <-d.killed:
		return nil, false
	}
}

// Kill stops each of the daemon's goroutines at its next StopIfKilled.
func (d *Daemon) Kill() {
	if atomic.CompareAndSwapInt32(&d.process.killed, 0, 1) {
		close(d.killed)
	}
}

// InTester handles a daemon's request to the tester. Meanwhile the goroutine can't be stopped, as it may hold the tester's locks.
func InTester(handle func() ([]byte, bool)) ([]byte, bool) {
	StopIfKilled()
	defer StopIfKilled()
	defer (*process)(nil).enter()()
	return handle()
}

// daemonFlags holds the names of the flags that daemons have been given.
var daemonFlags = struct {
	sync.Mutex
	names map[string]bool
}{names: map[string]bool{}}

// setFlags gives options such as --max-raft-state=1000 to the next daemon. All daemons share the flags' variables, so a flag
// is written only if it changes: the servers of another group may be reading it.
func setFlags(options []string) {
	daemonFlags.Lock()
	defer daemonFlags.Unlock()
	given := map[string]string{}
	for _, option := range options {
		parts := append(strings.SplitN(strings.TrimLeft(option, "-"), "=", 2), "true")
		given[parts[0]], daemonFlags.names[parts[0]] = parts[1], true
	}
	for name := range daemonFlags.names {
		f := flag.Lookup(name)
		if f == nil {
			panic(fmt.Sprintf("raft-trace: the tester gives a server the options %q, but there is no flag -%s", options, name))
		}
		value, ok := given[name]
		if !ok {
			value = f.DefValue
		}
		if f.Value.String() != value {
			if err := f.Value.Set(value); err != nil {
				panic(fmt.Sprintf("raft-trace: the tester gives a server the option -%s=%s: %v", name, value, err))
			}
		}
	}
}
`

	libraryFiles["entries.go"] = `// Writes each log entry once, and refers to it by an id afterwards.

package rafttrace

import (
	"reflect"
	"strconv"
	"unsafe"
)

// appendEntryIDs appends a list of log entries as their ids, such as 1-4,7. An entry that is new is written to the trace first.
func (t *recording) appendEntryIDs(b []byte, v reflect.Value, depth int) []byte {
	b = append(b, ` + "`" + `{"@":"` + "`" + `...)
	first, last := 0, 0
	flush := func() {
		if first == 0 {
			return
		}
		if b[len(b)-1] != '"' {
			b = append(b, ',')
		}
		b = strconv.AppendInt(b, int64(first), 10)
		if last > first {
			b = strconv.AppendInt(append(b, '-'), int64(last), 10)
		}
	}
	for i := 0; i < v.Len(); i++ {
		id := t.entryID(v.Index(i), depth)
		if id != last+1 || first == 0 {
			flush()
			first = id
		}
		last = id
	}
	flush()
	return append(b, ` + "`" + `"}` + "`" + `...)
}

// entryID returns the id of a log entry.
func (t *recording) entryID(v reflect.Value, depth int) int {
	if v.Kind() == reflect.Ptr && !v.IsNil() {
		v = v.Elem()
	}
	// Entries with the same bytes in memory count as equal. keepAlive makes sure that the same pointer means the same object.
	const maxEntrySize = 1024
	size := v.Type().Size()
	var bytes []byte
	if v.CanAddr() && size > 0 && size <= maxEntrySize {
		bytes = (*[maxEntrySize]byte)(unsafe.Pointer(v.UnsafeAddr()))[:size:size]
		if id, ok := t.entryIDsByMemory[v.Type()][string(bytes)]; ok {
			return id
		}
	}
	text := string(t.appendValue(nil, v, depth+1))
	id, ok := t.entryIDs[text]
	if !ok {
		id = len(t.entryIDs) + 1
		t.entryIDs[text] = id
		t.writeRaw(` + "`" + `{"e":"entry","id":` + "`" + ` + strconv.Itoa(id) + ` + "`" + `,"is":` + "`" + ` + text + "}\n")
	}
	if bytes != nil {
		if t.entryIDsByMemory[v.Type()] == nil {
			t.entryIDsByMemory[v.Type()] = map[string]int{}
		}
		t.entryIDsByMemory[v.Type()][string(bytes)] = id
		t.keepAlive = append(t.keepAlive, reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem().Interface())
	}
	return id
}
`

	libraryFiles["faketime.go"] = `//go:build faketime

// Connects to the patched runtime, which exists only on virtual time. See command/runtime.go.

package rafttrace

import _ "unsafe" // for go:linkname

//go:linkname startStream runtime.startStream
func startStream()

func init() { restartRandom = startStream }
`

	libraryFiles["goroutine.go"] = `// Knows which server a goroutine belongs to.

package rafttrace

import (
	"sync/atomic"
	"unsafe"
)

// Go keeps a profiler label for each goroutine, and a new goroutine inherits that of the one that starts it. The label is a
// pointer that only the profiler follows. Go promises to keep these two functions: https://go.dev/issue/67401

//go:linkname goroutineLabel runtime/pprof.runtime_getProfLabel
func goroutineLabel() unsafe.Pointer

//go:linkname setGoroutineLabel runtime/pprof.runtime_setProfLabel
func setGoroutineLabel(label unsafe.Pointer)

// A process is the goroutines of one life of a server, with its Raft and its service. It's their profiler label.
type process struct {
	_      [4]uintptr // To the profiler, this is an empty set of labels.
	self   *process   // tells our labels from those that a program sets with package pprof
	server *server    // nil until the server has booted; guarded by recording.mu
	killed int32      // 1 since the tester has killed it, which it does since 2026
}

// processOf returns the process that a profiler label stands for, or nil.
//
//go:nocheckptr
func processOf(label unsafe.Pointer) *process {
	if p := (*process)(label); p != nil && p.self == p {
		return p
	}
	return nil
}

// currentProcess returns nil in the goroutines of the tester and its clients.
func currentProcess() *process { return processOf(goroutineLabel()) }

// enter moves the calling goroutine into a process, or out of any if p is nil, until it calls leave.
func (p *process) enter() (leave func()) {
	before := goroutineLabel()
	setGoroutineLabel(unsafe.Pointer(p))
	return func() { setGoroutineLabel(before) }
}

func newProcess() *process {
	p := &process{}
	p.self = p
	return p
}

// isKilled says whether a process must do nothing any more. Before 2026, a crashed server runs on until it notices Kill().
func (p *process) isKilled() bool { return p != nil && atomic.LoadInt32(&p.killed) == 1 }

// NewProcess is called by the functions that make a server. The outermost of them begins the process.
func NewProcess() (leave func()) {
	if currentProcess() != nil {
		return func() {}
	}
	return newProcess().enter()
}

// adopt says which server the calling goroutine's process is. The caller holds recording.mu.
func adopt(s *server) {
	if s.process = currentProcess(); s.process != nil {
		s.process.server = s
	}
}

// Inside moves the calling goroutine into the server that owns something, such as a *Raft, until it calls leave.
func Inside(owned interface{}) (leave func()) {
	if t := currentRecording(); t != nil && currentProcess() == nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if s := t.owners[owned]; s != nil {
			return s.process.enter()
		}
	}
	return func() {}
}

// InSameProcess wraps a function for time.AfterFunc, whose goroutine inherits no label.
func InSameProcess(f func()) func() {
	p := currentProcess()
	return func() {
		p.enter()
		StopIfKilled()
		f()
	}
}

// StopIfKilled never returns in a killed process. It doesn't end the goroutine, because that would run deferred calls.
func StopIfKilled() {
	if currentProcess().isKilled() {
		select {}
	}
}
`

	libraryFiles["line.go"] = `// Builds the JSON of one line of the trace.

package rafttrace

import (
	"fmt"
	"hash/fnv"
	"strconv"
)

// A line is the part of a trace's line that follows the time and the kind of event.
type line []byte

func (l line) key(key string) line { return append(append(append(l, ` + "`" + `,"` + "`" + `...), key...), ` + "`" + `":` + "`" + `...) }

func (l line) number(key string, n int) line { return strconv.AppendInt(l.key(key), int64(n), 10) }

func (l line) boolean(key string, b bool) line { return strconv.AppendBool(l.key(key), b) }

func (l line) json(key, json string) line { return append(l.key(key), json...) }

func (l line) text(key, s string) line { return appendString(l.key(key), s) }

func appendObject(b []byte, fields line) []byte {
	b = append(b, '{')
	if len(fields) > 0 {
		b = append(b, fields[1:]...)
	}
	return append(b, '}')
}

// appendString shortens a long text, and adds its length and a hash so that different texts stay different.
func appendString(b []byte, s string) []byte {
	const maxLength = 60
	if len(s) > maxLength {
		h := fnv.New32a()
		h.Write([]byte(s))
		s = fmt.Sprintf("%s…%d#%x", s[:maxLength/2], len(s), h.Sum32())
	}
	return appendQuoted(b, s)
}

// appendQuoted appends a text as JSON.
func appendQuoted(b []byte, s string) []byte {
	b = append(b, '"')
	for _, r := range s {
		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case r < ' ':
			b = append(b, fmt.Sprintf("\\u%04x", r)...)
		default:
			b = append(b, string(r)...)
		}
	}
	return append(b, '"')
}
`

	libraryFiles["messages.go"] = `// Records RPCs between servers.

package rafttrace

import (
	"reflect"
	"strconv"
	"strings"
)

// Call records a message and its reply. It appends "#id" to the name of the method, so that Dispatch knows the id.
func Call(clientEnd interface{}, method string, args interface{}, call func(method string) bool) bool {
	send := func(method string) bool {
		networkDelay()
		defer networkDelay()
		return call(method)
	}
	t := currentRecording()
	if t == nil {
		return send(method)
	}
	t.mu.Lock()
	e := t.ends[clientEnd]
	if e == nil || e.from == nil { // a client of a service
		t.mu.Unlock()
		return send(method)
	}
	if !e.from.up {
		t.callsAfterCrash++
		t.mu.Unlock()
		return send(method)
	}
	t.mu.Unlock()
	t.tryRecordState(e.from)
	t.mu.Lock()
	if _, known := t.links[[2]int{e.from.n, e.to}]; !known {
		t.link(e, false)
	}
	t.calls++
	id := t.calls
	text := t.appendValue(nil, reflect.ValueOf(args), 0)
	t.writeLocked("call", line{}.number("id", id).number("from", e.from.n).number("to", e.to).
		text("m", method[strings.LastIndex(method, ".")+1:]).json("args", string(text)).at(t.here()))
	t.mu.Unlock()
	ok := send(method + "#" + strconv.Itoa(id))
	t.write("back", line{}.number("id", id).boolean("ok", ok))
	return ok
}

// Dispatch removes the id from a message that has arrived, and wraps the method that handles it.
func Dispatch(name, fullName string, methods map[string]reflect.Method) (string, string, map[string]reflect.Method) {
	hash := strings.LastIndex(name, "#")
	t := currentRecording()
	if hash < 0 || t == nil {
		return name, fullName, methods
	}
	id, _ := strconv.Atoi(name[hash+1:])
	name, fullName = name[:hash], fullName[:strings.LastIndex(fullName, "#")]
	method, ok := methods[name]
	if !ok {
		return name, fullName, methods // labrpc reports the unknown method.
	}
	handle := method.Func
	method.Func = reflect.MakeFunc(handle.Type(), func(in []reflect.Value) []reflect.Value {
		defer Inside(in[0].Interface())()
		t.write("recv", line{}.number("id", id))
		out := handle.Call(in)
		t.tryRecordState(t.owner(in[0].Interface()))
		t.mu.Lock()
		defer t.mu.Unlock()
		t.writeLocked("reply", line{}.number("id", id).json("is", string(t.appendValue(nil, in[2], 0))))
		return out
	})
	return name, fullName, map[string]reflect.Method{name: method}
}
`

	libraryFiles["network.go"] = `// Records the state of labrpc's network: its ends, links and settings.

package rafttrace

// An end is a labrpc.ClientEnd. It leads to one server, and belongs to one life of a server or to a client.
type end struct {
	name interface{} // of the server that it leads to
	from *server     // nil for a client
	to   int
}

// End is called for each new end of the network.
func End(name, clientEnd interface{}) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.ends[name] = &end{}
		t.ends[clientEnd] = t.ends[name]
	}
}

// Connect says which server an end leads to.
func Connect(name, server interface{}) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if e := t.ends[name]; e != nil {
			e.name = server
		}
	}
}

// Enable enables or disables the link from an end to its server.
func Enable(name interface{}, up bool) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if e := t.ends[name]; e != nil {
			t.link(e, up)
		}
	}
}

// link writes a link that has changed. Ends of clients and of earlier lives don't count.
func (t *recording) link(e *end, up bool) {
	if e.from == nil || !e.from.up || e.from.n == e.to {
		return
	}
	key := [2]int{e.from.n, e.to}
	if was, known := t.links[key]; known && was == up {
		return
	}
	t.links[key] = up
	t.writeLocked("link", line{}.number("from", e.from.n).number("to", e.to).boolean("up", up))
}

// Setting notes that the tester has changed the whole network.
func Setting(name string, on bool) {
	if t := currentRecording(); t != nil {
		t.write("net", line{}.boolean(name, on))
	}
}
`

	libraryFiles["notes.go"] = `// Records what the program prints.

package rafttrace

import (
	"io"
	"io/ioutil"
	"log"
	"os"
	"strings"
)

// Stdout writes to os.Stdout and to the trace.
var Stdout = WithNotes(os.Stdout)

func init() { log.SetOutput(WithNotes(os.Stderr)) }

type noteWriter struct{ to io.Writer }

// WithNotes returns a writer that also writes each text to the trace, as a note.
func WithNotes(to io.Writer) io.Writer {
	if to == ioutil.Discard {
		return to // The user has turned this output off.
	}
	if _, ok := to.(noteWriter); ok {
		return to
	}
	return noteWriter{to}
}

func (n noteWriter) Write(b []byte) (int, error) {
	if t := currentRecording(); t != nil {
		if text := strings.TrimSpace(string(b)); text != "" {
			if len(text) > 300 {
				text = text[:300] + "…"
			}
			t.write("note", line{}.json("text", string(appendQuoted(nil, text))))
		}
	}
	return n.to.Write(b)
}
`

	libraryFiles["places.go"] = `// Names places in the source: a file, a line and its function. A trace has no text of the source.

package rafttrace

import (
	"runtime"
	"sort"
	"strings"
)

// A SourceFile describes a file of the student or of the tests. The command writes it, because WebAssembly can't read files.
type SourceFile struct {
	Name      string // relative to the lab's src folder
	IsTest    bool
	Hashes    string // eight hexadecimal digits for each line
	Functions []Function
}

// A Function is declared from its first line to its last. The functions that it contains count as part of it.
type Function struct {
	First, Last int
	Name        string
}

// sourceFiles holds the files by the path that the runtime knows. It doesn't change after the program has started.
var sourceFiles = map[string]*SourceFile{}

// Describe is called by each file while the program starts.
func Describe(file *SourceFile) {
	_, path, _, _ := runtime.Caller(1)
	sourceFiles[path] = file
}

// isStudentsFile is false for the tests, the lab's libraries and Go's own. The path is as the runtime prints it.
func isStudentsFile(path string) bool {
	file := sourceFiles[path]
	return file != nil && !file.IsTest
}

// A place is a line, together with the place that called its function.
type place struct {
	file       *SourceFile
	line, from int
}

// A trail holds the innermost calls of a goroutine. It's cheap to take, and becomes a place only if the trace needs it.
type trail [12]uintptr

// places holds the ids of the places that a trace has described. 0 stands for an unknown place.
type places struct {
	ids     map[place]int
	byTrail map[trail]int
}

// at adds the id of a place, if it's known.
func (l line) at(id int) line {
	if id == 0 {
		return l
	}
	return l.number("at", id)
}

// here returns the place at which the calling goroutine has left the student's code or the tests. Like all functions that return
// a place, it may write lines to the trace, so the recording must be locked.
func (t *recording) here() int {
	var calls trail
	runtime.Callers(2, calls[:])
	return t.placeOf(calls)
}

// placeOf returns the innermost place of a trail. Its callers come with it, because the line in a setter says little.
func (t *recording) placeOf(calls trail) int {
	id, known := t.places.byTrail[calls]
	if known {
		return id
	}
	frames := framesOf(calls)
	for i := len(frames) - 1; i >= 0; i-- {
		id = t.describePlace(place{sourceFiles[frames[i].File], frames[i].Line, id})
	}
	if t.places.byTrail == nil {
		t.places.byTrail = map[trail]int{}
	}
	t.places.byTrail[calls] = id
	return id
}

// maxCallers is how many callers a place has at most.
const maxCallers = 3

// framesOf returns the innermost frame in a known file, and the student's functions that led straight to it.
func framesOf(calls trail) (found []runtime.Frame) {
	length := 0
	for length < len(calls) && calls[length] != 0 {
		length++
	}
	frames := runtime.CallersFrames(calls[:length])
	for more := length > 0; more && len(found) <= maxCallers; {
		var f runtime.Frame
		f, more = frames.Next()
		if len(found) == 0 {
			if sourceFiles[f.File] != nil {
				found = append(found, f)
			}
			continue
		}
		last := found[len(found)-1]
		if !isStudentsFile(f.File) || strings.Contains(last.Function, ".traced") { // The caller of tracedStart is our hook.
			break
		}
		if f.File != last.File || f.Line != last.Line {
			found = append(found, f)
		}
	}
	return found
}

// placeAt returns the place of a frame of a stack, or 0 if it isn't in the student's code or the tests.
func (t *recording) placeAt(path string, line int) int {
	if file := sourceFiles[path]; file != nil {
		return t.describePlace(place{file: file, line: line})
	}
	return 0
}

func (t *recording) describePlace(p place) int {
	if id, known := t.places.ids[p]; known {
		return id
	}
	if t.places.ids == nil {
		t.places.ids = map[place]int{}
	}
	id := len(t.places.ids) + 1
	t.places.ids[p] = id
	l := line(` + "`" + `{"e":"place"` + "`" + `).number("id", id).json("file", string(appendQuoted(nil, p.file.Name))).number("line", p.line).
		json("func", string(appendQuoted(nil, p.file.functionAt(p.line))))
	if p.line >= 1 && 8*p.line <= len(p.file.Hashes) {
		l = l.text("hash", p.file.Hashes[8*p.line-8:8*p.line])
	}
	if p.from != 0 {
		l = l.number("from", p.from)
	}
	t.writeRaw(string(l) + "}\n")
	return id
}

// functionAt returns "" for a line outside of all functions.
func (f *SourceFile) functionAt(line int) string {
	i := sort.Search(len(f.Functions), func(i int) bool { return f.Functions[i].Last >= line })
	if i < len(f.Functions) && f.Functions[i].First <= line {
		return f.Functions[i].Name
	}
	return ""
}
`

	libraryFiles["recording.go"] = `// Package rafttrace writes the traces. The command compiles it into the lab's tests, and its hooks call the exported functions.
// docs/trace.md describes the format.
package rafttrace

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// maxTraceBytes is the size at which a trace ends, in bytes. Lab 3 needs 5 MB at most.
const maxTraceBytes = 64 << 20

// A recording is the trace of one test.
type recording struct {
	mu               sync.Mutex // Held while writing a line or reading a server's fields. Never take another lock while holding it.
	file             *os.File
	began            time.Time
	size             int
	closed           bool
	places           places
	calls            int                             // how many RPCs have been recorded
	callsAfterCrash  int                             // how many RPCs servers have sent after their crash
	ends             map[interface{}]*end            // by name, and by the *ClientEnd itself
	servers          map[interface{}]*server         // the newest life of each server, by the name that the network knows
	owners           map[interface{}]*server         // the server of each applyCh (by address), persister and *Raft
	links            map[[2]int]bool                 // whether the link from one server to another is up, as last written
	entryIDs         map[string]int                  // the id of each log entry, by its JSON
	entryIDsByMemory map[reflect.Type]map[string]int // the same ids by the entry's bytes in memory, which saves encoding it again
	keepAlive        []interface{}                   // copies of these entries, so that the addresses in them aren't reused
}

// current is the recording of the test that runs.
var current atomic.Value

// currentRecording returns nil until a test has made a network.
func currentRecording() *recording {
	t, _ := current.Load().(*recording)
	return t
}

// Open starts the trace of a test. It's called when the test makes its network.
func Open() {
	restartRandom()
	test := "unnamed"
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)])
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		for _, name := range strings.Split(f.Function, ".") { // 6.5840/raft1.TestBackup3B.func1
			if strings.HasPrefix(name, "Test") {
				test = name
			}
		}
	}
	t := &recording{began: time.Now(), ends: map[interface{}]*end{}, servers: map[interface{}]*server{}, owners: map[interface{}]*server{},
		links: map[[2]int]bool{}, entryIDs: map[string]int{}, entryIDsByMemory: map[reflect.Type]map[string]int{}}
	var err error
	if t.file, err = os.Create(filepath.Join(os.Getenv("RAFT_TRACE_FOLDER"), test+".ndjson")); err != nil {
		fmt.Fprintln(os.Stderr, "raft-trace:", err)
		t.closed = true
	}
	current.Store(t)
	head := line{}.number("version", 1).text("test", test).text("go", runtime.Version())
	if virtual {
		head = head.json("seed", seed)
	}
	t.write("trace", head)
}

// Close ends the trace when the test has closed its network.
func Close() {
	if t := currentRecording(); t != nil {
		t.write("end", line{}.number("late", t.callsAfterCrash))
		t.mu.Lock()
		defer t.mu.Unlock()
		if !t.closed {
			t.closed = true
			t.file.Close()
		}
	}
}

func (t *recording) write(event string, l line) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.writeLocked(event, l)
}

func (t *recording) writeLocked(event string, l line) {
	at := strconv.FormatInt(int64(time.Since(t.began)/time.Microsecond), 10)
	t.writeRaw(` + "`" + `{"t":` + "`" + ` + at + ` + "`" + `,"e":"` + "`" + ` + event + ` + "`" + `"` + "`" + ` + string(l) + "}\n")
	if t.size > maxTraceBytes && !t.closed {
		t.size = 0
		t.writeRaw(` + "`" + `{"t":` + "`" + ` + at + ` + "`" + `,"e":"full"}` + "`" + ` + "\n")
		t.closed = true
		t.file.Close()
	}
}

func (t *recording) writeRaw(line string) {
	if !t.closed {
		t.size += len(line)
		t.file.WriteString(line)
	}
}
`

	libraryFiles["server.go"] = `// Records when a server starts and crashes.

package rafttrace

import "reflect"

// A server is one life of a server: from its start to its crash.
type server struct {
	n, life      int
	up           bool
	process      *process
	raft         reflect.Value // *Raft, once Make has returned it
	locks        []lock
	lastFields   map[string]string // its fields, as last written
	lastGetState string            // the answer of GetState, as last written
}

// Boot is called where a server is made. It learns what belongs to this life of the server.
func Boot(peers interface{}, me int, persister, applyCh interface{}) {
	t := currentRecording()
	if t == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	ends := reflect.ValueOf(peers)
	name := t.ends[ends.Index(me).Interface()].name
	life := 1
	for other, s := range t.servers {
		if other == name {
			s.up = false
			life = s.life + 1
		} else if s.n == me {
			return // This is a second Raft group. A trace contains one.
		}
	}
	s := &server{n: me, life: life, up: true, lastFields: map[string]string{}}
	adopt(s)
	t.servers[name] = s
	t.owners[persister] = s
	t.owners[reflect.ValueOf(applyCh).Pointer()] = s
	t.writeLocked("boot", line{}.number("n", me).number("life", life).number("of", ends.Len()))
	for i := 0; i < ends.Len(); i++ {
		e := t.ends[ends.Index(i).Interface()]
		e.from, e.to = s, i
		delete(t.links, [2]int{me, i}) // Its new ends are closed until the tester opens them.
	}
}

// Booted is called when Make returns the server.
func Booted(persister, raft interface{}) {
	t := currentRecording()
	if t == nil {
		return
	}
	t.mu.Lock()
	s := t.owners[persister]
	if s != nil {
		t.owners[raft] = s
		s.locks = locksOf(reflect.ValueOf(raft).Elem())
		s.raft = reflect.ValueOf(raft)
	}
	t.mu.Unlock()
	t.tryRecordState(s)
}

// Crash is called when a server is taken from the network. Its goroutines may run on, but their messages are no longer recorded.
func Crash(name interface{}) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if s := t.servers[name]; s != nil && s.up {
			s.up = false
			t.writeLocked("crash", line{}.number("n", s.n))
		}
	}
}

// owner returns the server that something belongs to, or nil if it has crashed since.
func (t *recording) owner(of interface{}) *server {
	t.mu.Lock()
	defer t.mu.Unlock()
	if s := t.owners[of]; s != nil && s.up {
		return s
	}
	return nil
}
`

	libraryFiles["service.go"] = `// Records what passes between a Raft and its service or persister.

package rafttrace

import (
	"reflect"
	"strconv"
)

// Save is called before a persister saves.
func Save(persister interface{}, state, snapshot []byte) {
	t := currentRecording()
	if t == nil {
		return
	}
	s := t.owner(persister)
	if s == nil {
		return
	}
	if !t.tryRecordState(s) {
		t.recordState(s) // Its lock is held, most likely by whoever is saving.
	}
	l := line{}.number("n", s.n).number("size", len(state))
	if snapshot != nil {
		l = l.number("snapshot", len(snapshot))
	}
	t.write("save", l)
}

// Apply is called with what a service has taken from applyCh.
func Apply(applyCh, message interface{}) {
	t := currentRecording()
	if t == nil {
		return
	}
	s := t.owner(reflect.ValueOf(applyCh).Pointer())
	m := reflect.Indirect(reflect.ValueOf(message))
	if s == nil || m.Kind() != reflect.Struct {
		return
	}
	t.tryRecordState(s)
	is := func(field string) bool { f := m.FieldByName(field); return f.Kind() == reflect.Bool && f.Bool() }
	number := func(field string) int { return int(m.FieldByName(field).Int()) }
	t.mu.Lock()
	defer t.mu.Unlock()
	if is("SnapshotValid") {
		t.writeLocked("restore", line{}.number("n", s.n).number("index", number("SnapshotIndex")))
	} else if is("CommandValid") {
		command := t.appendValue(nil, m.FieldByName("Command"), 0)
		t.writeLocked("apply", line{}.number("n", s.n).number("index", number("CommandIndex")).json("command", string(command)))
	}
}

// Start is called when a server has been given a command.
func Start(raft, command interface{}, index, term int, leads bool) {
	t := currentRecording()
	if t == nil || !leads {
		return
	}
	if s := t.owner(raft); s != nil {
		t.tryRecordState(s)
		t.mu.Lock()
		defer t.mu.Unlock()
		text := t.appendValue(nil, reflect.ValueOf(command), 0)
		t.writeLocked("start", line{}.number("n", s.n).number("index", index).number("term", term).json("command", string(text)))
	}
}

// GetState is called when a server has been asked whether it leads. Only an answer that differs from the last one is written.
func GetState(raft interface{}, term int, leads bool) {
	t := currentRecording()
	if t == nil {
		return
	}
	if s := t.owner(raft); s != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if answer := strconv.Itoa(term) + strconv.FormatBool(leads); s.lastGetState != answer {
			s.lastGetState = answer
			t.writeLocked("says", line{}.number("n", s.n).number("term", term).boolean("leader", leads))
		}
	}
}

// Snapshot is called when a service gives its server a snapshot.
func Snapshot(raft interface{}, index, size int) {
	t := currentRecording()
	if t == nil {
		return
	}
	if s := t.owner(raft); s != nil {
		t.write("snapshot", line{}.number("n", s.n).number("index", index).number("size", size))
	}
}
`

	libraryFiles["state.go"] = `// Records the fields of a server's Raft struct.

package rafttrace

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"unsafe"
)

type lock interface {
	TryLock() bool
	Unlock()
}

// tryRecordState writes the fields of a server that have changed, if nobody holds its lock. Else it returns false.
func (t *recording) tryRecordState(s *server) bool {
	if s == nil {
		return false
	}
	t.mu.Lock()
	locks := s.locks
	t.mu.Unlock()
	if len(locks) == 0 {
		return false
	}
	for tries := 0; !tryAll(locks); tries++ {
		if tries == 20 {
			return false
		}
		runtime.Gosched()
	}
	t.recordState(s)
	for _, l := range locks {
		l.Unlock()
	}
	return true
}

func tryAll(locks []lock) bool {
	for i, l := range locks {
		if !l.TryLock() {
			for _, held := range locks[:i] {
				held.Unlock()
			}
			return false
		}
	}
	return true
}

// locksOf finds the locks among a struct's fields.
func locksOf(raft reflect.Value) (locks []lock) {
	for i := 0; i < raft.NumField(); i++ {
		f := raft.Field(i)
		if f.Kind() == reflect.Ptr && !f.IsNil() {
			f = f.Elem()
		}
		if l, ok := reflect.NewAt(f.Type(), unsafe.Pointer(f.UnsafeAddr())).Interface().(lock); ok {
			locks = append(locks, l)
		}
	}
	return locks
}

// recordState writes the fields of a server that have changed. The caller makes sure that they don't change meanwhile.
func (t *recording) recordState(s *server) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !s.raft.IsValid() || t.closed {
		return
	}
	raft := s.raft.Elem()
	changed := line{}
	for i := 0; i < raft.NumField(); i++ {
		f := raft.Type().Field(i)
		if !isRecordable(f.Type) || f.Name == "me" || f.Name == "dead" {
			continue
		}
		text := roleName(f.Name, raft.Field(i))
		if text == "" {
			text = string(t.appendValue(nil, raft.Field(i), 0))
		}
		if old, ok := s.lastFields[f.Name]; !ok || old != text {
			s.lastFields[f.Name] = text
			changed = changed.json(f.Name, text)
		}
	}
	if len(changed) > 0 {
		t.writeLocked("state", line{}.number("n", s.n).json("is", "{"+string(changed[1:])+"}"))
	}
}

// roles holds the names that Role has registered, by type and value.
var roles = map[reflect.Type]map[int64]string{}

// Role registers the name of a constant such as Leader, so that the trace shows it in place of its number.
func Role(value interface{}, name string) {
	v := reflect.ValueOf(value)
	if v.Kind() < reflect.Int || v.Kind() > reflect.Int64 {
		return // It has a text already.
	}
	if roles[v.Type()] == nil {
		roles[v.Type()] = map[int64]string{}
	}
	roles[v.Type()][v.Int()] = name
}

// roleName returns the name of the role in a field as JSON, or "" if it holds no role. A field of a built-in type such as int
// counts only if its name contains "state", "role" or "status".
func roleName(field string, v reflect.Value) string {
	names := roles[v.Type()]
	if names == nil {
		return ""
	}
	if v.Type().PkgPath() == "" {
		field = strings.ToLower(field)
		if !strings.Contains(field, "state") && !strings.Contains(field, "role") && !strings.Contains(field, "status") {
			return ""
		}
	}
	if name, ok := names[loadInt(v)]; ok {
		return strconv.Quote(name)
	}
	return ""
}
`

	libraryFiles["values.go"] = `// Writes any Go value as JSON, including its unexported fields.

package rafttrace

import (
	"encoding/json"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
	"unsafe"
)

// isRecordable is false for types that hold no Raft state, such as channels, locks and timers.
func isRecordable(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return false
	case reflect.Ptr, reflect.Slice, reflect.Array, reflect.Map:
		return isRecordable(t.Elem())
	case reflect.Struct:
		switch t.PkgPath() {
		case "sync", "time", "math/rand", "log", "os", "testing", "context", "bytes", "bufio":
			return false
		}
		return t.Name() != "ClientEnd" && t.Name() != "Persister"
	}
	return true
}

// loadInt reads a number that other goroutines may write by sync/atomic.
func loadInt(v reflect.Value) int64 {
	if v.CanAddr() {
		switch v.Type().Size() {
		case 4:
			return int64(atomic.LoadInt32((*int32)(unsafe.Pointer(v.UnsafeAddr()))))
		case 8:
			return atomic.LoadInt64((*int64)(unsafe.Pointer(v.UnsafeAddr())))
		}
	}
	return v.Int()
}

// appendValue appends a value as JSON. It may write entries to the trace first, so the recording must be locked.
func (t *recording) appendValue(b []byte, v reflect.Value, depth int) []byte {
	if !v.IsValid() || depth > 8 {
		return append(b, "null"...)
	}
	switch v.Kind() {
	case reflect.Ptr, reflect.Interface:
		return t.appendValue(b, v.Elem(), depth+1)
	case reflect.Bool:
		return strconv.AppendBool(b, v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		n := loadInt(v)
		if v.Type() == reflect.TypeOf(time.Duration(0)) {
			return appendString(b, time.Duration(n).String())
		}
		if n > 1<<53 || n < -1<<53 { // JavaScript would round it.
			return appendString(b, strconv.FormatInt(n, 10))
		}
		return strconv.AppendInt(b, n, 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		if n := v.Uint(); n > 1<<53 {
			return appendString(b, strconv.FormatUint(n, 10))
		}
		return strconv.AppendUint(b, v.Uint(), 10)
	case reflect.Float32, reflect.Float64:
		text, err := json.Marshal(v.Float())
		if err != nil { // NaN
			return append(b, "null"...)
		}
		return append(b, text...)
	case reflect.String:
		return appendString(b, v.String())
	case reflect.Slice, reflect.Array:
		return t.appendList(b, v, depth)
	case reflect.Struct:
		if v.Type().PkgPath() == "sync/atomic" && v.CanAddr() {
			load := reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).MethodByName("Load")
			if load.IsValid() {
				return t.appendValue(b, load.Call(nil)[0], depth+1)
			}
		}
		fields := line{}
		for i := 0; i < v.NumField(); i++ {
			if f := v.Type().Field(i); isRecordable(f.Type) {
				fields = fields.json(f.Name, string(t.appendValue(nil, v.Field(i), depth+1)))
			}
		}
		return appendObject(b, fields)
	case reflect.Map:
		fields := line{}
		texts := map[string]string{}
		keys := []string{}
		for _, k := range v.MapKeys() {
			key := strings.Trim(string(t.appendValue(nil, k, depth+1)), ` + "`" + `"` + "`" + `)
			keys = append(keys, key)
			texts[key] = string(t.appendValue(nil, v.MapIndex(k), depth+1))
		}
		sort.Strings(keys)
		for _, key := range keys {
			fields = fields.json(key, texts[key])
		}
		return appendObject(b, fields)
	}
	return append(b, "null"...)
}

func (t *recording) appendList(b []byte, v reflect.Value, depth int) []byte {
	element := v.Type().Elem()
	for element.Kind() == reflect.Ptr {
		element = element.Elem()
	}
	switch element.Kind() {
	case reflect.Uint8:
		return append(strconv.AppendInt(append(b, ` + "`" + `{"bytes":` + "`" + `...), int64(v.Len()), 10), '}')
	case reflect.Struct, reflect.Interface, reflect.String:
		return t.appendEntryIDs(b, v, depth)
	}
	b = append(b, '[')
	for i := 0; i < v.Len(); i++ {
		if i > 0 {
			b = append(b, ',')
		}
		b = t.appendValue(b, v.Index(i), depth+1)
	}
	return append(b, ']')
}
`

	libraryFiles["virtualtime.go"] = `// Seeds random numbers, and keeps the virtual clock moving.

package rafttrace

import (
	crand "crypto/rand"
	"math/rand"
	"os"
	"strconv"
	"sync"
	"time"
)

// The command sets RAFT_SEED only on virtual time.
var seed, virtual = os.LookupEnv("RAFT_SEED")

// restartRandom restarts the runtime's random numbers from the seed when a test begins, because native and WebAssembly
// programs use up different amounts while starting. faketime.go sets it. In real time it does nothing.
var restartRandom = func() {}

func init() {
	if virtual {
		n, _ := strconv.ParseInt(seed, 10, 64)
		crand.Reader = rand.New(rand.NewSource(n))
	}
}

var networkDelays struct {
	sync.Mutex
	*rand.Rand
}

// networkDelay lets a message take 0.5 to 2 ms each way. Without it, a server that retries at once would stop the clock.
func networkDelay() {
	if !virtual {
		return
	}
	networkDelays.Lock()
	if networkDelays.Rand == nil {
		n, _ := strconv.ParseInt(seed, 10, 64)
		networkDelays.Rand = rand.New(rand.NewSource(n + 1))
	}
	delay := 500 + networkDelays.Intn(1500)
	networkDelays.Unlock()
	time.Sleep(time.Duration(delay) * time.Microsecond)
}

var loopIterations int

// LoopIteration is called in each iteration of a loop. 100 iterations take 50 µs, so that a loop that waits without sleeping comes to an end.
func LoopIteration() {
	if loopIterations++; loopIterations%100 == 0 {
		time.Sleep(50 * time.Microsecond)
	}
}
`
}
