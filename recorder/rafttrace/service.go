// Records what passes between a Raft and its service or persister.

package rafttrace

import (
	"reflect"
	"strconv"
)

// Save is called before a persister saves the state and the snapshot. A nil snapshot erases the saved one.
func Save(persister interface{}, state, snapshot []byte) {
	save(persister, len(state), len(snapshot))
}

// SaveState is called before a persister saves the state alone.
func SaveState(persister interface{}, state []byte) {
	save(persister, len(state), -1)
}

// save writes the sizes of what is saved. A negative one means that the snapshot stays as it is.
func save(persister interface{}, state, snapshot int) {
	t := currentRecording()
	if t == nil {
		return
	}
	s := t.owner(persister)
	if s == nil {
		return
	}
	t.recordSavedState(s)
	l := line{}.number("n", s.n).number("size", state)
	if snapshot >= 0 {
		l = l.number("snapshot", snapshot)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.writeLocked("save", l.at(t.here()))
}

// Start is called when a server has been given a command.
func Start(raft, command interface{}, index, term int, leads bool) {
	t := currentRecording()
	if t == nil || !leads {
		return
	}
	if s := t.owner(raft); s != nil {
		t.recordState(s)
		t.mu.Lock()
		defer t.mu.Unlock()
		t.releaseCallsTo(s.n)
		text := t.appendValue(nil, reflect.ValueOf(command), 0)
		t.writeLocked("start", line{}.number("n", s.n).number("index", index).number("term", term).json("command", string(text)).
			at(t.placeOfReturn(reflect.ValueOf(raft))))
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
