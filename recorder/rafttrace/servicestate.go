// Records a service's own state, each time that it has finished with an entry or a snapshot.

package rafttrace

import (
	"reflect"
	"sort"
	"strings"
	"sync"
	"time"
)

// A service is the key/value store or controller of one life of a server.
type service struct {
	// mu guards the other fields. The goroutine that applies takes it before and after each message, so whoever holds it while
	// that goroutine is idle sees all that it has written.
	mu       sync.Mutex
	setup    Setup
	pointer  reflect.Value // to its struct. Invalid until it has started, and if it can't be read safely.
	leaves   flattener
	idle     bool // whether it waits for the next message
	due      bool // whether the state after index is still to be written
	index    int
	restored bool // whether index is that of a snapshot
	written  int  // the index of the last line, or -1
	lookedAt time.Time
}

// largeState is the number of nodes above which a state isn't looked at after every entry.
const largeState = 2000

func newService(setup Setup, hasSnapshot bool) *service {
	// A service that has a snapshot is at no known index until it has read it.
	v := &service{setup: setup, idle: !setup.HasRaft, due: !hasSnapshot, written: -1}
	v.leaves = flattener{changes: map[string]string{}, ways: map[string][]location{}, shapes: map[reflect.Type]*shape{}, longTexts: setup.Serves == "controller"}
	if !virtual {
		// Other goroutines run meanwhile. What the service uses while it applies is safe to read under its locks; the rest may not be.
		v.leaves.locks, v.leaves.only = true, map[string]bool{}
		for _, name := range strings.Fields(setup.Applied) {
			v.leaves.only[name] = true
		}
	}
	return v
}

// watch begins to follow the service's struct. In real time, that needs a mutex, or an rsm that alone calls the service.
func (v *service) watch(pointer reflect.Value) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if virtual || v.setup.HasRSM || len(v.leaves.shapeOf(pointer.Type().Elem()).locks) > 0 {
		v.pointer = pointer
	}
}

// update changes what is known about a service's progress. A server may have no service.
func (v *service) update(change func()) {
	if v != nil {
		v.mu.Lock()
		defer v.mu.Unlock()
		change()
	}
}

// reach notes that the service is getting to an index. A negative index is unknown.
func (v *service) reach(index int, restored bool) {
	v.update(func() { v.index, v.restored, v.due = index, restored, index >= 0 })
}

// Idle is called before a service waits for the next message on applyCh.
func Idle(applyCh interface{}) {
	if t, s := ownerOfChannel(applyCh); s != nil && s.service != nil {
		s.service.update(func() { s.service.idle = true })
		t.recordService(s)
	}
}

// handled notes that a server has handled a request. Without Raft, that is when its state changes.
func (t *recording) handled(s *server) {
	if s != nil && s.service != nil && !s.service.setup.HasRaft {
		s.service.update(func() { s.service.due = true })
	}
	t.recordService(s)
}

// recordService writes a service's state if that is due. It never waits for the service's locks, which could cause a deadlock.
// If they are taken, a later call tries again.
func (t *recording) recordService(s *server) {
	if s == nil || s.service == nil {
		return
	}
	v := s.service
	v.mu.Lock()
	defer v.mu.Unlock()
	if !v.due || !v.idle || !v.pointer.IsValid() {
		return
	}
	if size := v.leaves.size; size > largeState && !v.restored && time.Since(v.lookedAt) < time.Duration(size)*20*time.Microsecond {
		return
	}
	v.lookedAt = time.Now()
	if !v.leaves.update(v.pointer) {
		return
	}
	v.due = false
	if v.index <= v.written && len(v.leaves.changes) == 0 {
		return // The service has ignored an entry or a snapshot that it had already.
	}
	if !v.setup.HasRaft {
		v.index = v.written + 1
	}
	v.written = v.index
	l := line{}.number("n", s.n).number("index", v.index)
	if v.restored {
		l = l.boolean("restored", true)
	}
	l = append(l, describeChanges(v.leaves.changes)...)
	ways := v.leaves.ways
	v.leaves.changes, v.leaves.ways = map[string]string{}, map[string][]location{}
	t.mu.Lock()
	defer t.mu.Unlock()
	if s.up {
		t.writeLocked("service", l.atEach(t.placesOfLeaves(ways)))
	}
}

func describeChanges(changes map[string]string) line {
	pointers := make([]string, 0, len(changes))
	for pointer := range changes {
		pointers = append(pointers, pointer)
	}
	sort.Strings(pointers)
	var set, gone line
	for _, pointer := range pointers {
		if json := changes[pointer]; json == "" {
			gone = appendQuoted(append(gone, ','), pointer)
		} else {
			set = append(append(appendQuoted(append(set, ','), pointer), ':'), json...)
		}
	}
	l := line{}.object("set", set)
	if len(gone) > 0 {
		l = l.json("gone", "["+string(gone[1:])+"]")
	}
	return l
}
