// Writes each log entry once, and refers to it by an id afterwards.

package rafttrace

import (
	"bytes"
	"reflect"
	"strconv"
	"unsafe"
)

// entries holds the log entries that a trace has described.
type entries struct {
	ids    map[string]int // by their JSON
	images map[reflect.Type]map[string]*image
}

// An image is an entry's bytes in memory. Entries with the same image count as equal, which saves encoding them again.
type image struct {
	bytes string
	id    int
	next  *image      // the one that followed it last time. Logs change little, so this saves most lookups.
	entry interface{} // a copy, so that the addresses in the bytes aren't used for other objects
}

const maxImageSize = 1024

// An idRun is the ids from first to last.
type idRun struct{ first, last int }

type idRuns []idRun

func (runs *idRuns) add(id int) {
	if n := len(*runs); n > 0 && (*runs)[n-1].last == id-1 {
		(*runs)[n-1].last = id
	} else {
		*runs = append(*runs, idRun{id, id})
	}
}

func (runs idRuns) appendJSON(b []byte) []byte {
	b = append(b, `{"@":"`...)
	for i, run := range runs {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendInt(b, int64(run.first), 10)
		if run.last > run.first {
			b = strconv.AppendInt(append(b, '-'), int64(run.last), 10)
		}
	}
	return append(b, `"}`...)
}

// appendEntryIDs appends a list of log entries as their ids, such as 1-4,7. An entry that is new is written to the trace first.
func (t *recording) appendEntryIDs(b []byte, list reflect.Value, depth int) []byte {
	var runs idRuns
	t.eachEntryID(list, depth, runs.add)
	return runs.appendJSON(b)
}

// A logCopy is a slice of entries as it was last read. Comparing its memory in one piece is much faster than looking at each entry.
type logCopy struct {
	bytes []byte
	runs  idRuns
}

// maxLogBytes is more than any test needs.
const maxLogBytes = 1 << 30

// appendLog is appendEntryIDs for a slice of structs that is read again and again, and mostly grows.
//
//go:nocheckptr
func (t *recording) appendLog(b []byte, log reflect.Value, known *logCopy) []byte {
	size := int(log.Type().Elem().Size())
	if log.Len() == 0 || size == 0 || size > maxImageSize {
		return t.appendEntryIDs(b, log, 0)
	}
	now := (*[maxLogBytes]byte)(unsafe.Pointer(log.Pointer()))[:log.Len()*size]
	if !bytes.HasPrefix(now, known.bytes) {
		known.bytes, known.runs = known.bytes[:0], known.runs[:0]
	}
	t.eachEntryID(log.Slice(len(known.bytes)/size, log.Len()), 0, known.runs.add)
	known.bytes = append(known.bytes, now[len(known.bytes):]...)
	return known.runs.appendJSON(b)
}

//go:nocheckptr
func (t *recording) eachEntryID(list reflect.Value, depth int, visit func(id int)) {
	element, length := list.Type().Elem(), list.Len()
	stride, isPointer := element.Size(), element.Kind() == reflect.Ptr
	if isPointer {
		element = element.Elem()
	}
	size := element.Size()
	if length == 0 || !list.Index(0).CanAddr() || size == 0 || size > maxImageSize {
		for i := 0; i < length; i++ {
			visit(t.entryID(list.Index(i), depth))
		}
		return
	}
	start, previous := unsafe.Pointer(list.Index(0).UnsafeAddr()), &image{}
	for i := 0; i < length; i++ {
		address := unsafe.Pointer(uintptr(start) + uintptr(i)*stride)
		if isPointer {
			if address = *(*unsafe.Pointer)(address); address == nil {
				visit(t.entryID(list.Index(i), depth))
				continue
			}
		}
		bytes := (*[maxImageSize]byte)(address)[:size:size]
		if previous.next == nil || previous.next.bytes != string(bytes) {
			previous.next = t.imageOf(reflect.NewAt(element, address).Elem(), bytes, depth)
		}
		previous = previous.next
		visit(previous.id)
	}
}

func (t *recording) imageOf(entry reflect.Value, bytes []byte, depth int) *image {
	images := t.entries.images[entry.Type()]
	if known := images[string(bytes)]; known != nil {
		return known
	}
	if images == nil {
		images = map[string]*image{}
		t.entries.images[entry.Type()] = images
	}
	made := &image{bytes: string(bytes), entry: entry.Interface()}
	made.id = t.entryID(entry, depth)
	images[made.bytes] = made
	return made
}

// entryID returns the id of a log entry.
func (t *recording) entryID(entry reflect.Value, depth int) int {
	text := string(t.appendValue(nil, entry, depth+1))
	id, ok := t.entries.ids[text]
	if !ok {
		id = len(t.entries.ids) + 1
		t.entries.ids[text] = id
		t.writeRaw(`{"e":"entry","id":` + strconv.Itoa(id) + `,"is":` + text + "}\n")
	}
	return id
}

func newEntries() entries { return entries{map[string]int{}, map[reflect.Type]map[string]*image{}} }

// appendEntryMap appends a log that is a map by index, as {"firstIndex":1,"entries":{"@":"1-4"}}. It says false if the value
// is no such map, or has gaps.
func (t *recording) appendEntryMap(b []byte, m reflect.Value, depth int) ([]byte, bool) {
	element := m.Type().Elem()
	if !isInteger(m.Type().Key()) || target(element).Kind() != reflect.Struct || !entryType.MatchString(target(element).Name()) || !m.CanInterface() {
		return b, false
	}
	keys := numberedKeys(m)
	list := reflect.MakeSlice(reflect.SliceOf(element), len(keys), len(keys))
	fields := line{}
	for i, key := range keys {
		if integerOf(key) != integerOf(keys[0])+int64(i) {
			return b, false
		}
		list.Index(i).Set(m.MapIndex(key))
	}
	if len(keys) > 0 {
		fields = fields.number("firstIndex", int(integerOf(keys[0])))
	}
	return appendObject(b, t.appendEntryIDs(fields.key("entries"), list, depth)), true
}
