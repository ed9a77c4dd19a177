// Names places in the source: a file, a line and its function. A trace has no text of the source.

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

// atEach adds the places of several fields, if any is known.
func (l line) atEach(places line) line {
	if places == nil {
		return l
	}
	return appendObject(l.key("at"), places)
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
	l := line(`{"e":"place"`).number("id", id).json("file", string(appendQuoted(nil, p.file.Name))).number("line", p.line).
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
