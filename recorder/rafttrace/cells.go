// Keeps a copy of a Raft's fields, as a tree of cells.
//
// A cell is read only by a goroutine that has just assigned it. That goroutine may read it, whatever the program's way of
// sharing is. So the recorder needs none of the program's locks.

package rafttrace

import (
	"reflect"
	"sort"
	"strconv"
	"strings"
	"unsafe"
)

// A location is a variable in memory. The size tells a struct from its first field.
type location struct {
	address unsafe.Pointer
	size    uintptr
}

func locationOf(v reflect.Value) location {
	return location{unsafe.Pointer(v.UnsafeAddr()), v.Type().Size()}
}

// contentOf stands for all that a map contains.
func contentOf(m reflect.Value) location { return location{address: unsafe.Pointer(m.Pointer())} }

type form int

const (
	leaf    form = iota // It has a text and no parts.
	object              // a struct
	pointer             // or an interface with a pointer. It has no part if it's nil, or if another cell has its target.
	list                // a short slice or array
	keyed               // a short map of structs, by number
)

const (
	maxParts = 64 // Lists with an element for each server are shorter. Longer ones are leaves.
	maxDepth = 12
)

type cell struct {
	state   *state
	field   *field // of the Raft, which it is or belongs to. nil for the Raft itself
	parent  *cell
	depth   int
	name    string        // of a struct's field, or a position or key
	path    string        // like "log.entries", without positions and keys
	value   reflect.Value // addressable
	form    form
	parts   []*cell
	text    string // A leaf's JSON. For a pointer, the role that its type stands for.
	log     logCopy
	content location // of a map, or the elements of a slice that is a leaf
}

// A part is a value in another one.
type part struct {
	name  string
	value reflect.Value
}

// A reading is one look at cells, after one assignment.
type reading struct {
	*recording
	calls   trail // where the assignment is
	through bool  // whether to follow pointers that haven't changed
}

// newCell reads a value that the recorder sees for the first time.
func (r reading) newCell(parent *cell, p part) *cell {
	c := &cell{state: parent.state, field: parent.field, parent: parent, depth: parent.depth + 1, name: p.name, path: parent.path, value: p.value}
	if parent.form == object {
		c.path = strings.TrimPrefix(parent.path+"."+p.name, ".")
	}
	if c.field == nil {
		c.field = c.state.addField(c)
	}
	if other := r.holderOf(c.value); other != nil && other.parent != nil && other.parent.form == pointer && other.depth > c.depth {
		r.setParts(other.parent, nil) // Of two ways to one value, the trace has the shorter.
	}
	if c.value.Type().Size() > 0 {
		r.cells[locationOf(c.value)] = c
	}
	r.readAs(c, peek(c.value))
	return c
}

// holderOf returns the outermost cell that has exactly the memory of a value.
func (t *recording) holderOf(v reflect.Value) *cell {
	c := t.cells[locationOf(v)]
	for c != nil && c.parent != nil && locationOf(c.parent.value) == locationOf(v) {
		c = c.parent
	}
	return c
}

// peek copies a value, unseen by the race detector. An object that has just been put into the Raft, such as a timer, may already
// have a goroutine of its own. An old value does no harm, because that goroutine reports its assignment afterwards.
//
//go:norace
//go:nocheckptr
func peek(v reflect.Value) reflect.Value {
	if v.Kind() == reflect.Struct || v.Kind() == reflect.Array {
		return v // Each part is copied for itself.
	}
	copied := reflect.New(v.Type()).Elem()
	from, to := unsafe.Pointer(v.UnsafeAddr()), unsafe.Pointer(copied.UnsafeAddr())
	switch v.Type().Size() {
	case 1:
		*(*uint8)(to) = *(*uint8)(from)
	case 2:
		*(*uint16)(to) = *(*uint16)(from)
	case 4:
		*(*uint32)(to) = *(*uint32)(from)
	case 8:
		*(*uint64)(to) = *(*uint64)(from)
	case 16:
		*(*[2]uint64)(to) = *(*[2]uint64)(from)
	case 24:
		*(*[3]uint64)(to) = *(*[3]uint64)(from)
	default:
		return v
	}
	return copied
}

func (r reading) read(c *cell) { r.readAs(c, c.value) }

// readAs brings a cell up to date. v is its value, or a copy of it.
func (r reading) readAs(c *cell, v reflect.Value) {
	form, parts := partsOf(v)
	if c.depth > maxDepth {
		form, parts = leaf, nil
	}
	text := ""
	switch form {
	case leaf:
		text = r.leafText(c, v)
	case pointer:
		text = roleOfObject(v)
	}
	if form != c.form || text != c.text {
		r.change(c)
		c.form, c.text = form, text
	}
	r.watchContent(c, v)
	if form == pointer && len(parts) > 0 && len(c.parts) == 0 && r.isHeldCloser(c, parts[0].value) {
		return
	}
	if !c.hasParts(parts) {
		r.setParts(c, parts)
		return
	}
	for _, p := range c.parts {
		if form != pointer || r.through {
			r.read(p)
		}
	}
}

func (r reading) leafText(c *cell, v reflect.Value) string {
	if name := roleName(c.name, v); name != "" {
		return name
	}
	if v.Kind() == reflect.Map {
		if text, isLog := r.appendEntryMap(nil, v, 0); isLog {
			return string(text)
		}
	}
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Struct && !isByServer(v.Type().Elem()) {
		return string(r.appendLog(nil, v, &c.log))
	}
	// What grows without being a log, such as the votes of all terms, would fill the trace.
	if (v.Kind() == reflect.Map || v.Kind() == reflect.Slice && isByServer(v.Type().Elem())) && v.Len() > maxParts {
		return `{"length":` + strconv.Itoa(v.Len()) + "}"
	}
	return string(r.appendValue(nil, v, 0))
}

func (c *cell) hasParts(parts []part) bool {
	if len(parts) != len(c.parts) {
		return false
	}
	for i, p := range parts {
		if old := c.parts[i]; old.value.UnsafeAddr() != p.value.UnsafeAddr() || old.value.Type() != p.value.Type() || old.name != p.name {
			return false
		}
	}
	return true
}

func (r reading) setParts(c *cell, parts []part) {
	r.change(c)
	for _, old := range c.parts {
		r.forget(old)
	}
	c.parts = nil
	for _, p := range parts {
		if c.form != pointer || !r.isHeldCloser(c, p.value) {
			c.parts = append(c.parts, r.newCell(c, p))
		}
	}
}

// isHeldCloser says whether the target of a pointer has a cell already, which isn't further from its Raft.
func (t *recording) isHeldCloser(pointer *cell, target reflect.Value) bool {
	other := t.holderOf(target)
	return other != nil && (other.state != pointer.state || other.depth <= pointer.depth+1)
}

// forget is for a cell that is no longer part of a Raft.
func (t *recording) forget(c *cell) {
	for _, at := range []location{locationOf(c.value), c.content} {
		if t.cells[at] == c {
			delete(t.cells, at)
		}
	}
	t.longLists = without(t.longLists, c)
	for _, p := range c.parts {
		t.forget(p)
	}
}

func without(cells []*cell, c *cell) []*cell {
	for i, other := range cells {
		if other == c {
			return append(cells[:i], cells[i+1:]...)
		}
	}
	return cells
}

// watchContent notes where the elements of a map or a log are. The program may assign them through a variable of its own.
func (t *recording) watchContent(c *cell, v reflect.Value) {
	switch {
	case v.Kind() == reflect.Map:
		if t.cells[c.content] == c {
			delete(t.cells, c.content)
		}
		if c.content = contentOf(v); !v.IsNil() {
			t.cells[c.content] = c
		}
	case v.Kind() == reflect.Slice && c.form == leaf && v.Len() > 0 && v.Type().Elem().Kind() != reflect.Uint8:
		if c.content.size == 0 {
			t.longLists = append(without(t.longLists, c), c)
		}
		c.content = location{unsafe.Pointer(v.Pointer()), uintptr(v.Len()) * v.Type().Elem().Size()}
	case v.Kind() == reflect.Slice:
		c.content = location{}
	}
}

// partsOf says how a value is taken apart.
func partsOf(v reflect.Value) (form, []part) {
	var parts []part
	switch v.Kind() {
	case reflect.Struct:
		if v.Type().PkgPath() == "sync/atomic" {
			break
		}
		for _, f := range recordableFields(v.Type()) {
			parts = append(parts, part{f.Name, exported(v.Field(f.Index[0]))})
		}
		return object, parts
	case reflect.Interface:
		if v.Elem().Kind() == reflect.Ptr {
			return partsOf(v.Elem())
		}
	case reflect.Ptr:
		switch v.Type().Elem().Kind() {
		case reflect.Struct, reflect.Slice, reflect.Array, reflect.Map:
			if !v.IsNil() && isRecordable(v.Type()) {
				parts = []part{{"", v.Elem()}}
			}
			return pointer, parts
		}
	case reflect.Slice, reflect.Array:
		if v.Len() > maxParts || !isByServer(v.Type().Elem()) {
			break
		}
		for i := 0; i < v.Len(); i++ {
			parts = append(parts, part{strconv.Itoa(i), v.Index(i)})
		}
		return list, parts
	case reflect.Map:
		if v.Len() > maxParts || !isInteger(v.Type().Key()) || target(v.Type().Elem()).Kind() != reflect.Struct || !isByServer(v.Type().Elem()) {
			break
		}
		for _, key := range numberedKeys(v) {
			parts = append(parts, part{strconv.FormatInt(integerOf(key), 10), addressable(v.MapIndex(key))})
		}
		return keyed, parts
	}
	return leaf, nil
}

func numberedKeys(m reflect.Value) []reflect.Value {
	keys := m.MapKeys()
	sort.Slice(keys, func(i, j int) bool { return integerOf(keys[i]) < integerOf(keys[j]) })
	return keys
}

// appendJSON appends what the cell held when it was last read.
func (c *cell) appendJSON(b []byte) []byte {
	switch c.form {
	case leaf:
		return append(b, c.text...)
	case list, keyed:
		return c.appendList(b)
	}
	inner := c.target()
	if inner != nil && inner.form != object {
		return inner.appendJSON(b)
	}
	fields := line{}
	if c.text != "" {
		fields = fields.json("role", c.text)
	} else if inner == nil {
		return append(b, "null"...)
	}
	if inner != nil {
		for _, p := range inner.parts {
			if p.target() != nil || p.text != "" { // A second pointer to the log would look like an empty log.
				fields = p.appendJSON(fields.key(p.name))
			}
		}
	}
	return appendObject(b, fields)
}

// target follows pointers. It returns nil if they lead nowhere.
func (c *cell) target() *cell {
	for c.form == pointer {
		if len(c.parts) == 0 {
			return nil
		}
		c = c.parts[0]
	}
	return c
}

// appendList writes a list of structs by columns, such as {"next":[4,4,2],"match":[3,3,0]}, because Figure 2 has them so.
func (c *cell) appendList(b []byte) []byte {
	var names []string
	var rows []*cell
	for _, p := range c.parts {
		if row := p.target(); row != nil && row.form == object {
			names, rows = append(names, p.name), append(rows, row)
		}
	}
	if len(rows) == 0 {
		if c.form == keyed || target(c.value.Type().Elem()).Kind() == reflect.Struct && len(c.parts) == 0 {
			return append(b, "{}"...)
		}
		return appendCells(b, nil, c.parts)
	}
	if c.form == list && len(rows) == len(c.parts) {
		names = nil
	}
	columns := line{}
	for i, first := range rows[0].parts {
		column := make([]*cell, len(rows))
		for j, row := range rows {
			column[j] = row.parts[i]
		}
		columns = appendCells(columns.key(first.name), names, column)
	}
	return appendObject(b, columns)
}

// appendCells appends an object, or without names an array.
func appendCells(b []byte, names []string, cells []*cell) []byte {
	if names != nil {
		fields := line{}
		for i, c := range cells {
			fields = c.appendJSON(fields.key(names[i]))
		}
		return appendObject(b, fields)
	}
	b = append(b, '[')
	for i, c := range cells {
		if i > 0 {
			b = append(b, ',')
		}
		b = c.appendJSON(b)
	}
	return append(b, ']')
}
