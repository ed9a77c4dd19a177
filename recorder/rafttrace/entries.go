// Writes each log entry once, and refers to it by an id afterwards.

package rafttrace

import (
	"reflect"
	"strconv"
	"unsafe"
)

// appendEntryIDs appends a list of log entries as their ids, such as 1-4,7. An entry that is new is written to the trace first.
func (t *recording) appendEntryIDs(b []byte, v reflect.Value, depth int) []byte {
	b = append(b, `{"@":"`...)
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
	return append(b, `"}`...)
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
		t.writeRaw(`{"e":"entry","id":` + strconv.Itoa(id) + `,"is":` + text + "}\n")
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
