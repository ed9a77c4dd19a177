// Records when a server starts and crashes.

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
