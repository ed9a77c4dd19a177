// Learns of the program's assignments. Those to a Raft change its cells. Of the others, such as those to a reply or a service,
// it remembers where they were made.

package rafttrace

import (
	"reflect"
	"runtime"
	"sort"
	"strconv"
	"strings"
	"unsafe"
)

// memory is what a recording knows about the program's variables.
type memory struct {
	states    map[*server]*state
	changes   map[int64]*changes // by goroutine
	causes    [1 << 12]cause     // by goroutine. Most goroutines end soon, and newer ones take their places.
	cells     map[location]*cell
	visiting  []location // the pointers that appendValue is following
	longLists []*cell    // the slices whose elements have no cells, such as logs

	// When recent is full, it takes the place of older. The keys keep the variables alive, so no address gets a new meaning.
	recent, older map[location]assignment
	assignments   int
}

const maxRecentAssignments = 4096

type assignment struct {
	order int // 0: there was none
	calls trail
}

func newMemory() memory {
	return memory{states: map[*server]*state{}, changes: map[int64]*changes{}, cells: map[location]*cell{},
		recent: map[location]assignment{}, older: map[location]assignment{}}
}

func (m *memory) remember(at location, calls trail) {
	if len(m.recent) >= maxRecentAssignments {
		for key := range m.older {
			delete(m.older, key)
		}
		m.recent, m.older = m.older, m.recent
	}
	m.assignments++
	m.recent[at] = assignment{m.assignments, calls}
}

// orLater returns the last assignment to a location if it came after a, and else a.
func (m *memory) orLater(a assignment, at location) assignment {
	last, ok := m.recent[at]
	if !ok {
		last = m.older[at]
	}
	if last.order > a.order {
		return last
	}
	return a
}

// callers returns the trail of the function that has called the library.
func callers() (calls trail) {
	runtime.Callers(3, calls[:maxCallers+1])
	return calls
}

// Assigned is called after an assignment, with a pointer to the variable. For a statement like rf.log[0].Term = 1, the second
// argument is &rf.log.
func Assigned(variable, container interface{}) {
	assigned(callers(), reflect.ValueOf(variable), reflect.ValueOf(container))
}

// Decoded is Assigned for the argument of Decode. It returns the error.
func Decoded(err error, variable interface{}) error {
	if t, v := currentRecording(), reflect.ValueOf(variable); t != nil && v.Kind() == reflect.Ptr && !v.IsNil() {
		r := reading{recording: t, calls: callers(), through: true} // Decode also fills what pointers lead to.
		t.mu.Lock()
		defer t.mu.Unlock()
		r.readAt(locationOf(v.Elem()))
	}
	return err
}

// Swapped is Assigned for CompareAndSwap. It returns the result.
func Swapped(swapped bool, variable interface{}) bool {
	if swapped {
		assigned(callers(), reflect.ValueOf(variable), reflect.Value{})
	}
	return swapped
}

func assigned(calls trail, variable, container reflect.Value) {
	t := currentRecording()
	if t == nil || variable.Kind() != reflect.Ptr || variable.IsNil() {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	r := reading{recording: t, calls: calls}
	if !r.readAt(locationOf(variable.Elem())) && container.IsValid() {
		if c := t.cells[locationOf(container.Elem())]; c != nil && c.target() != nil && c.target().form == leaf {
			r.read(c.target())
		}
	}
}

// AssignedAtomically is called after a method like Store, with a pointer to its receiver. That may be a pointer itself, or
// anything else that has a method of such a name.
func AssignedAtomically(receiver interface{}) {
	v := reflect.ValueOf(receiver)
	if target(v.Type()).PkgPath() != "sync/atomic" {
		return
	}
	for v.Elem().Kind() == reflect.Ptr {
		v = v.Elem()
	}
	assigned(callers(), v, reflect.Value{})
}

// SwappedAtomically is AssignedAtomically for the method CompareAndSwap. It returns the result.
func SwappedAtomically(swapped bool, receiver interface{}) bool {
	if v := reflect.ValueOf(receiver); swapped && v.Type().Elem().PkgPath() == "sync/atomic" {
		assigned(callers(), v, reflect.Value{})
	}
	return swapped
}

// AssignedIn is called after an assignment to an element, with the map, slice or array or a pointer to it. The index is nil if
// it isn't known.
func AssignedIn(container, index interface{}) {
	t, v := currentRecording(), reflect.ValueOf(container)
	for v.Kind() == reflect.Ptr {
		v = v.Elem()
	}
	if t == nil || !v.IsValid() {
		return
	}
	r := reading{recording: t, calls: callers()}
	t.mu.Lock()
	defer t.mu.Unlock()
	switch v.Kind() {
	case reflect.Map:
		r.readAt(contentOf(v))
	case reflect.Slice, reflect.Array:
		if v.Len() == 0 || !v.Index(0).CanAddr() {
			return
		}
		if i := reflect.ValueOf(index); i.IsValid() && isInteger(i.Type()) && uint64(integerOf(i)) < uint64(v.Len()) {
			r.readAt(locationOf(v.Index(int(integerOf(i)))))
		} else if first := t.holderOf(v.Index(0)); first != nil && first.parent != nil && first.parent.form == list {
			r.through = true
			r.read(first.parent)
		} else if !r.readAt(locationOf(v.Index(0))) && v.CanAddr() {
			t.remember(locationOf(v), r.calls)
		}
	}
}

// AssignedInLog is called after an assignment to what a method has returned, with a pointer to the method's receiver.
func AssignedInLog(receiver interface{}) {
	t, v := currentRecording(), reflect.ValueOf(receiver).Elem()
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if v = reflect.Indirect(v); t == nil || !v.CanAddr() {
		return
	}
	r := reading{recording: t, calls: callers()}
	t.mu.Lock()
	defer t.mu.Unlock()
	outer := t.holderOf(v)
	for _, log := range t.longLists {
		for c := log; c != nil; c = c.parent {
			if c == outer && strings.Contains(strings.ToLower(log.path), "log") {
				r.read(log)
			}
		}
	}
}

// readAt reads the cells that contain a variable, and says whether there are any. If not, it remembers the assignment.
func (r reading) readAt(at location) (found bool) {
	if c := r.cells[at]; c != nil {
		r.read(c)
		found = true
	}
	for _, c := range r.longLists {
		if uintptr(at.address)-uintptr(c.content.address) < c.content.size {
			r.read(c)
			return true
		}
	}
	if !found {
		r.remember(at, r.calls)
	}
	return found
}

// Statements that assign nothing are remembered at the address of something that they concern, with sizes that no variable has.
const (
	returned     = ^uintptr(0)
	sentSnapshot = returned - 1
	sentAnything = returned - 2
)

func about(v reflect.Value, what uintptr) location {
	return location{unsafe.Pointer(v.Pointer()), what}
}

// Returns is called where a handler returns, with its reply, and where Start returns, with its Raft.
func Returns(concerning interface{}) {
	if t, v := currentRecording(), reflect.ValueOf(concerning); t != nil && v.Kind() == reflect.Ptr {
		calls := callers()
		t.mu.Lock()
		defer t.mu.Unlock()
		t.remember(about(v, returned), calls)
	}
}

// placeOfReturn returns where Returns was last called for a pointer.
func (t *recording) placeOfReturn(concerning reflect.Value) int {
	return t.placeOf(t.orLater(assignment{}, about(concerning, returned)).calls)
}

// Sends is called before Raft sends on a channel. It gets the message, or its index, or true for a snapshot, or nil.
func Sends(channel, message interface{}) {
	t, ch := currentRecording(), reflect.ValueOf(channel)
	if t == nil || target(ch.Type().Elem()).Name() != "ApplyMsg" {
		return
	}
	calls := callers()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.remember(about(ch, whatIsSent(reflect.ValueOf(message))), calls)
}

// noteSend finds out where Raft has sent a message on applyCh. Several goroutines may be waiting to send.
func (t *recording) noteSend(s *server, channel interface{}, message reflect.Value) {
	t.mu.Lock()
	defer t.mu.Unlock()
	ch := reflect.ValueOf(channel)
	last := t.orLater(assignment{}, about(ch, whatIsSent(message)))
	if last.order == 0 {
		last = t.orLater(last, about(ch, sentAnything))
	}
	s.sentAt = t.placeOf(last.calls)
}

// whatIsSent returns the index of a command, sentSnapshot or sentAnything.
func whatIsSent(message reflect.Value) uintptr {
	switch m := reflect.Indirect(message); {
	case m.Kind() == reflect.Bool:
		return sentSnapshot
	case m.IsValid() && isInteger(m.Type()):
		return uintptr(integerOf(m))
	case m.Kind() == reflect.Struct:
		if valid := m.FieldByName("CommandValid"); valid.Kind() == reflect.Bool && !valid.Bool() {
			return sentSnapshot
		}
		if index := m.FieldByName("CommandIndex"); index.IsValid() {
			return whatIsSent(index)
		}
		return whatIsSent(m.FieldByName("Index"))
	}
	return sentAnything
}

// placesOfReply returns where a handler has assigned each field of its reply, and where it has returned.
func (t *recording) placesOfReply(reply reflect.Value) (at line) {
	if reply.Kind() != reflect.Ptr || reply.Elem().Kind() != reflect.Struct {
		return nil
	}
	whole := t.orLater(assignment{}, locationOf(reply.Elem()))
	for _, f := range recordableFields(reply.Elem().Type()) {
		if id := t.placeOf(t.orLater(whole, locationOf(reply.Elem().Field(f.Index[0]))).calls); id != 0 {
			at = at.number(f.Name, id)
		}
	}
	if id := t.placeOfReturn(reply); id != 0 {
		at = at.number("return", id)
	}
	return at
}

// placesOfLeaves returns where a service's leaves were assigned last. A way has the locations that lead to a leaf. Many leaves
// are summed up by the struct's own fields.
func (t *recording) placesOfLeaves(ways map[string][]location) (at line) {
	const maxLeaves = 16
	last := map[string]assignment{}
	for name, way := range ways {
		if len(ways) > maxLeaves {
			name = strings.SplitN(name+"/", "/", 3)[1]
		}
		for _, step := range way {
			last[name] = t.orLater(last[name], step)
		}
	}
	names := make([]string, 0, len(last))
	for name := range last {
		names = append(names, name)
	}
	sort.Strings(names)
	for _, name := range names {
		if id := t.placeOf(last[name].calls); id != 0 {
			at = strconv.AppendInt(append(appendQuoted(append(at, ','), name), ':'), int64(id), 10)
		}
	}
	return at
}
