// Records what a service takes from applyCh. Until 2020, students designed their own messages for snapshots.

package rafttrace

import (
	"hash/fnv"
	"reflect"
	"regexp"
	"runtime"
	"strings"
)

// unknownIndex stands for the index of a snapshot that nothing tells.
const unknownIndex = -1

// An offer is a snapshot that a service has received, but for which no line is written yet.
type offer struct{ index int }

func ownerOfChannel(applyCh interface{}) (*recording, *server) {
	t, channel := currentRecording(), reflect.ValueOf(applyCh)
	if t == nil || channel.Kind() != reflect.Chan {
		return nil, nil
	}
	return t, t.owner(channel.Pointer())
}

// Apply is called with what a service has taken from applyCh. asksFirst says that it takes a snapshot only if
// CondInstallSnapshot agrees.
func Apply(applyCh, message interface{}, asksFirst bool) {
	t, s := ownerOfChannel(applyCh)
	if t != nil && s == nil && t.isReplaced(applyCh) && mayPause() {
		discardAll(reflect.ValueOf(applyCh))
	}
	m := reflect.Indirect(reflect.ValueOf(message))
	if s == nil || m.Kind() != reflect.Struct {
		return
	}
	t.recordState(s)
	index, hasIndex := numberIn(m, commandIndexName)
	valid := m.FieldByName("CommandValid")
	isCommand := hasIndex && (valid.Kind() != reflect.Bool || valid.Bool()) && !m.IsZero() // A closed channel gives zero.
	last, isSnapshot := t.snapshotIn(s, m, isCommand)
	if isCommand && !isSnapshot && t.tookOffer(s, index) {
		t.restore(s, index-1)
	}
	t.recordService(s)
	s.service.update(func() { s.service.idle = false })
	t.noteSend(s, applyCh, m)
	switch {
	case isSnapshot && (asksFirst || last == unknownIndex):
		s.service.reach(unknownIndex, true)
		t.mu.Lock()
		defer t.mu.Unlock()
		s.offered = &offer{last}
	case isSnapshot:
		t.restore(s, last)
	case isCommand:
		t.apply(s, index, m.FieldByName("Command"))
	}
}

// isReplaced says whether a channel belongs to an earlier life of a server, under Raft's own tests.
func (t *recording) isReplaced(applyCh interface{}) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	old := t.owners[reflect.ValueOf(applyCh).Pointer()]
	for _, s := range t.servers {
		if old != nil && old.service == nil && s.n == old.n && s != old {
			return true
		}
	}
	return false
}

// discardAll takes the place of the tester's applier, and doesn't return. The testers take what an earlier life applies for the work of
// the new one, and say "apply out of order". No Raft can prevent that, and a pause before its send would make it common.
func discardAll(applyCh reflect.Value) {
	for isOpen := true; isOpen; {
		_, isOpen = applyCh.Recv()
	}
	runtime.Goexit()
}

// tookOffer says whether the next command's index shows that the service has taken the snapshot before it.
func (t *recording) tookOffer(s *server, next int) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return s.offered != nil && next != s.applied+1 && (s.offered.index == unknownIndex || s.offered.index == next-1)
}

func (t *recording) apply(s *server, index int, command reflect.Value) {
	s.service.reach(index, false)
	t.mu.Lock()
	defer t.mu.Unlock()
	s.offered, s.applied = nil, index
	t.writeLocked("apply", line{}.number("n", s.n).number("index", index).json("command", string(t.appendValue(nil, command, 0))).at(s.sentAt))
}

func (t *recording) restore(s *server, index int) {
	s.service.reach(index, true)
	t.mu.Lock()
	defer t.mu.Unlock()
	s.offered, s.applied = nil, index
	t.writeLocked("restore", line{}.number("n", s.n).number("index", index).at(s.sentAt))
}

// CondInstalled is called when Raft has told its service whether to take a snapshot.
func CondInstalled(raft interface{}, taken bool) {
	t := currentRecording()
	if t == nil {
		return
	}
	s := t.owner(raft)
	if s == nil {
		return
	}
	t.recordState(s)
	t.mu.Lock()
	o := s.offered
	s.offered = nil
	t.mu.Unlock()
	if taken && o != nil && o.index != unknownIndex {
		t.restore(s, o.index)
	}
}

var (
	commandIndexName  = regexp.MustCompile(`^(Command)?Index$`)
	snapshotIndexName = regexp.MustCompile(`(?i)(snap|includ).*(index|idx)`)
)

// numberIn returns the first field of a struct that is a number and has a matching name.
func numberIn(m reflect.Value, name *regexp.Regexp) (int, bool) {
	for i := 0; m.Kind() == reflect.Struct && i < m.NumField(); i++ {
		if isInt(m.Field(i)) && name.MatchString(m.Type().Field(i).Name) {
			return int(m.Field(i).Int()), true
		}
	}
	return 0, false
}

// bytesIn returns the bytes that a value is, or that one of its fields holds.
func bytesIn(v reflect.Value) []byte {
	isBytes := func(v reflect.Value) bool {
		return v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8
	}
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if isBytes(v.Field(i)) && v.Field(i).Len() > 0 {
			return v.Field(i).Bytes()
		}
	}
	if isBytes(v) {
		return v.Bytes()
	}
	return nil
}

// snapshotIn says whether a message is a snapshot, and what its last index is. isCommand says that it could be a command.
func (t *recording) snapshotIn(s *server, m reflect.Value, isCommand bool) (index int, is bool) {
	command := m.FieldByName("Command")
	for command.Kind() == reflect.Interface || command.Kind() == reflect.Ptr {
		command = command.Elem()
	}
	saysSnapshot := func(name string) bool { return strings.Contains(strings.ToLower(name), "snapshot") }
	for i := 0; i < m.NumField(); i++ {
		is = is || m.Field(i).Kind() == reflect.Bool && m.Field(i).Bool() && saysSnapshot(m.Type().Field(i).Name)
	}
	data := bytesIn(m)
	if data == nil {
		data = bytesIn(command)
	}
	known := t.knownSnapshot(s, data)
	if !is && !m.FieldByName("SnapshotValid").IsValid() {
		is = known != nil || !isCommand && (data != nil || command.IsValid() && saysSnapshot(command.Type().Name()+command.String()))
	}
	if !is {
		return 0, false
	}
	for _, holder := range []reflect.Value{m, command} {
		if index, ok := numberIn(holder, snapshotIndexName); ok && (index > 0 || data == nil) {
			return index, true
		}
	}
	if known != nil && known.first == known.last {
		return known.first, true
	}
	if index, _ := numberIn(m, commandIndexName); index > 0 {
		return index, true
	}
	return unknownIndex, true
}

// A snapshotKey stands for the bytes of a group's snapshot.
type snapshotKey struct {
	group int
	hash  uint64
}

// snapshotIndexes are the first and the last index at which a service has made the same snapshot.
type snapshotIndexes struct{ first, last int }

func keyOf(s *server, snapshot []byte) snapshotKey {
	h := fnv.New64a()
	h.Write(snapshot)
	return snapshotKey{s.group, h.Sum64()}
}

func (t *recording) knownSnapshot(s *server, snapshot []byte) *snapshotIndexes {
	if len(snapshot) == 0 {
		return nil
	}
	key := keyOf(s, snapshot)
	t.mu.Lock()
	defer t.mu.Unlock()
	if known, ok := t.snapshots[key]; ok {
		return &known
	}
	return nil
}

// Snapshot is called when a service gives its server a snapshot.
func Snapshot(raft interface{}, index int, snapshot []byte) {
	t := currentRecording()
	if t == nil {
		return
	}
	if s := t.owner(raft); s != nil {
		key := keyOf(s, snapshot)
		t.mu.Lock()
		defer t.mu.Unlock()
		known, ok := t.snapshots[key]
		if !ok || index < known.first {
			known.first = index
		}
		if index > known.last {
			known.last = index
		}
		t.snapshots[key] = known
		t.writeLocked("snapshot", line{}.number("n", s.n).number("index", index).number("size", len(snapshot)))
	}
}

var inRaftPackage = regexp.MustCompile(`(^|/)raft\d?\.[^/]*$`)

// ReadSnapshot is called when a persister is asked for its snapshot. A service that does so when it starts continues from there.
func ReadSnapshot(persister interface{}, snapshot []byte) {
	t := currentRecording()
	if t == nil || len(snapshot) == 0 {
		return
	}
	s := t.owner(persister)
	if s == nil || s.service == nil || s.process != currentProcess() {
		return
	}
	callers := make([]uintptr, 1)
	runtime.Callers(3, callers) // past Callers, this function and the hook
	if caller, _ := runtime.CallersFrames(callers).Next(); inRaftPackage.MatchString(caller.Function) {
		return
	}
	if known, v := t.knownSnapshot(s, snapshot), s.service; known != nil {
		v.update(func() {
			if v.index == 0 && v.written < 0 {
				v.index, v.restored, v.due = known.first, true, true
			}
		})
	}
}
