// Writes the overlay: the files that the compiler reads in place of those on disk.

package main

import (
	"encoding/json"
	"io/ioutil"
	"path/filepath"
	"strconv"
	"strings"
)

// libraryFiles holds the source of the package rafttrace, by file name. The generated raft-trace.go sets it.
var libraryFiles map[string]string

// writeOverlay writes the changed copies into a folder. It returns the path of their list, for `go test -overlay`.
func writeOverlay(packages []goPackage, folder string, compiler toolchain, o options) string {
	replace := map[string]string{}
	addFile := func(original string, text []byte) {
		copied := filepath.Join(folder, strconv.Itoa(len(replace))+"-"+filepath.Base(original))
		must(ioutil.WriteFile(copied, text, 0644))
		replace[original] = copied
	}
	var lab goPackage
	for _, p := range packages {
		if p.Name == "labrpc" {
			lab = p
		}
	}
	libraryFolder := filepath.Join(lab.Dir, "rafttrace")
	if len(libraryFiles) == 0 {
		fatalf("this program was built without its tracing library. Run the generated raft-trace.go instead.")
	}
	for name, text := range libraryFiles {
		addFile(filepath.Join(libraryFolder, name), []byte(text))
	}
	used := map[string]bool{}
	for _, p := range packages {
		path := lab.ImportPath + "/rafttrace"
		if strings.HasPrefix(path, "_/") { // GOPATH of 2020: packages import each other by relative paths
			relative, err := filepath.Rel(p.Dir, libraryFolder)
			must(err)
			if path = filepath.ToSlash(relative); !strings.HasPrefix(path, ".") {
				path = "./" + path
			}
		}
		for _, name := range p.files {
			original := filepath.Join(p.Dir, name)
			text, err := ioutil.ReadFile(original)
			must(err)
			s, err := parse(original, text)
			if err != nil {
				continue // The compiler will report the syntax error.
			}
			s.addHooks(used)
			s.tracePrints()
			s.traceApplyCh()
			s.registerRoles()
			if o.virtual() {
				s.adaptToVirtualTime()
			}
			if len(s.edits) > 0 {
				s.insert(s.tree.Name.End(), "; import rafttrace "+strconv.Quote(path))
				addFile(original, s.applyEdits())
			}
		}
	}
	for _, name := range requiredHooks {
		if !used[name] {
			fatalf("found no function %s in this lab. Supported are MIT's Raft labs from 2018 to 2025.", name)
		}
	}
	if o.virtual() {
		patchRuntime(compiler, addFile)
	}
	list, err := json.Marshal(map[string]interface{}{"Replace": replace})
	must(err)
	overlay := filepath.Join(folder, "overlay.json")
	must(ioutil.WriteFile(overlay, list, 0644))
	return overlay
}
