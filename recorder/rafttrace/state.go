// Writes the state lines: the fields of a server's Raft struct that have changed.

package rafttrace

import (
	"reflect"
	"regexp"
)

// A state is what the recorder knows about the Raft of one life of a server.
type state struct {
	server  *server
	raft    *cell
	fields  []*field
	booting *changes   // Until Make returns, all changes count as one.
	open    []*changes // those that aren't written yet, the oldest first
}

// A field is one of the Raft struct's own fields. A state line has it as a whole.
type field struct {
	cell      *cell
	isIgnored bool
	isClock   bool
	written   string   // its JSON, as last written
	isChanged bool     // since then
	changedBy *changes // nil if the change may be written with any line
	assigned  []assignedPath
}

type assignedPath struct {
	path  string
	calls trail
}

// clockName matches fields that may change with every tick. They get no line of their own, and wait for the next.
var clockName = regexp.MustCompile(`(?i)time|tick|elapsed|deadline|beat`)

func (s *state) addField(c *cell) *field {
	f := &field{cell: c, isIgnored: c.name == "me" || c.name == "dead"}
	f.isClock = clockName.MatchString(c.name) && (isInteger(c.value.Type()) || c.value.Kind() == reflect.Bool)
	s.fields = append(s.fields, f)
	return f
}

// Made is called with a new Raft struct, which no other goroutine can know yet. It returns its argument.
func Made(raft interface{}) interface{} {
	if t, p := currentRecording(), currentProcess(); t != nil && p != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if s := t.states[p.server]; p.server != nil && (s == nil || s.booting != nil) {
			t.watch(p.server, reflect.ValueOf(raft).Elem(), callers())
		}
	}
	return raft
}

func (t *recording) watch(of *server, raft reflect.Value, calls trail) *state {
	for other, s := range t.states {
		if other == of || !other.up {
			t.forget(s.raft)
			delete(t.states, other)
		}
	}
	s := &state{server: of}
	s.booting = &changes{state: s}
	s.raft = &cell{state: s, value: raft}
	t.states[of], t.cells[locationOf(raft)] = s, s.raft
	reading{recording: t, calls: calls}.read(s.raft)
	return s
}

// recordFirstState is called when Make returns a pointer to a server's Raft.
func (t *recording) recordFirstState(of *server, raft interface{}) {
	v := reflect.ValueOf(raft)
	if of == nil || v.Kind() != reflect.Ptr || v.Elem().Kind() != reflect.Struct {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.states[of]
	if s == nil || locationOf(s.raft.value) != locationOf(v.Elem()) { // It was made in a way that the command doesn't know.
		s = t.watch(of, v.Elem(), trail{})
	}
	t.readAll(s)
	t.writeState(s, s.booting, true)
	s.booting = nil
}

// recordState writes the changes that the calling goroutine has made to a server or may have seen. The server may be nil.
func (t *recording) recordState(of *server) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if s := t.states[of]; s != nil {
		t.writeKnownChanges(s)
	}
}

// recordSavedState is recordState for a server that saves.
func (t *recording) recordSavedState(of *server) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if s := t.states[of]; s != nil {
		t.readAll(s)
		t.writeKnownChanges(s)
	}
}

// readAll finds changes that no assignment has reported, such as those made by a library. It can only do that on virtual time,
// where no other goroutine runs meanwhile.
func (t *recording) readAll(s *state) {
	if virtual {
		reading{recording: t, through: true}.read(s.raft)
	}
}

func (t *recording) writeKnownChanges(s *state) {
	t.writeVisibleChanges(s)
	if own := t.changes[goroutineID()]; own != nil && own.state == s {
		t.finish(own)
	}
	t.writeState(s, s.booting, true)
}

// writeState writes one line with these changes, unless only clocks have changed and may wait.
func (t *recording) writeState(s *state, by *changes, evenClocks bool) {
	isDue := false
	for _, f := range s.fields {
		if f.changedBy == by {
			f.changedBy = nil
		}
		isDue = isDue || f.isChanged && f.changedBy == nil && (evenClocks || !f.isClock)
	}
	if !isDue || !s.server.up {
		return
	}
	var is, at line
	var told []assignedPath
	for _, f := range s.fields {
		if !f.isChanged || f.changedBy != nil {
			continue
		}
		if text := string(f.cell.appendJSON(nil)); text != f.written {
			f.written = text
			is = is.json(f.cell.name, text)
		}
		told = append(told, f.assigned...)
		f.isChanged, f.assigned = false, f.assigned[:0]
	}
	if is == nil {
		return
	}
	for _, a := range told {
		if id := t.placeOf(a.calls); id != 0 {
			at = at.number(a.path, id)
		}
	}
	l := line(appendObject(line{}.number("n", s.server.n).key("is"), is)).atEach(at)
	if by != nil && by.rpc != 0 {
		l = l.number("rpc", by.rpc)
	}
	t.writeLocked("state", l)
}

// change is called just before a cell changes.
func (r reading) change(c *cell) {
	f := c.field
	if f == nil || f.isIgnored {
		return
	}
	by := r.ownChanges(c.state)
	if other := f.changedBy; other != nil && other != by {
		r.finish(other)
	}
	f.isChanged, f.changedBy = true, by
	for i := range f.assigned {
		if f.assigned[i].path == c.path {
			if r.calls[0] != 0 {
				f.assigned[i].calls = r.calls
			}
			return
		}
	}
	f.assigned = append(f.assigned, assignedPath{c.path, r.calls})
}
