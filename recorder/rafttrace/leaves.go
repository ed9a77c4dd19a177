// Flattens a service's struct to leaves, and finds those that have changed since the last look.

package rafttrace

import (
	"reflect"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"unsafe"
)

// A node remembers one part of the struct as it was at the last look. Comparing with it allocates next to nothing, which matters
// because a look follows every entry, and virtual time has no garbage collector.
type node struct {
	pointer  string // its JSON Pointer
	look     int    // the last look that found it
	isLeaf   bool
	value    scalar
	children map[scalar]*node
	key, at  reflect.Value // for a map: room for one key and its value
}

// A scalar is the value of a leaf, or the name of a child.
type scalar struct {
	number int64
	text   string
}

// A flattener follows one struct through a life of its server.
type flattener struct {
	root      node
	looks     int
	size      int                   // how many nodes the last look found
	changes   map[string]string     // the new JSON of each leaf, or "" if it's gone. The caller empties it.
	only      map[string]bool       // the fields of the struct itself that may be read; nil for all
	locks     bool                  // whether to take the locks of each struct before reading it
	blocked   bool                  // whether the last look found a lock taken
	longTexts bool                  // whether texts stay whole
	path      []uintptr             // the pointers that lead to the current node
	way       []location            // the variables and maps that lead to it
	ways      map[string][]location // the same for each of the changes
	shapes    map[reflect.Type]*shape
}

// A shape lists the fields of a struct type that hold state, and those that are locks.
type shape struct {
	fields, locks []int
	names         []string
}

// maxLeafDepth ends linked lists and the like.
const maxLeafDepth = 12

// update looks at the struct that a pointer points to. It returns false if a lock hid some of it.
func (f *flattener) update(service reflect.Value) bool {
	f.looks++
	f.size, f.blocked = 0, false
	f.visit(&f.root, service, "", 0)
	return !f.blocked
}

// visit compares a value with its node. field is the name of the innermost field that it is in.
func (f *flattener) visit(n *node, v reflect.Value, field string, depth int) {
	f.size++
	n.look = f.looks
	if depth > maxLeafDepth {
		return
	}
	defer func(length int) { f.way = f.way[:length] }(len(f.way))
	if v.CanAddr() {
		f.way = append(f.way, locationOf(v))
	}
	if v.Kind() == reflect.Map {
		f.way = append(f.way, contentOf(v))
	}
	switch kind := v.Kind(); {
	case kind == reflect.Ptr && !v.IsNil() && !f.leadsHere(v.Pointer(), v.Type()):
		f.path = append(f.path, v.Pointer())
		f.visit(n, v.Elem(), field, depth+1)
		f.path = f.path[:len(f.path)-1]
	case kind == reflect.Interface && !v.IsNil() && holdsState(v.Elem().Type()):
		f.visit(n, addressable(v.Elem()), field, depth+1)
	case kind == reflect.Struct:
		f.visitStruct(n, v, field, depth)
	case kind == reflect.Map:
		f.visitMap(n, v, field, depth)
	case (kind == reflect.Slice || kind == reflect.Array) && v.Type().Elem().Kind() != reflect.Uint8:
		for i := 0; i < v.Len(); i++ {
			f.visit(n.child(scalar{number: int64(i)}, reflect.Int), v.Index(i), field, depth+1)
		}
		f.prune(n, v.Len())
	default:
		if value, ok := scalarOf(v); !ok {
			f.prune(n, 0)
		} else if !n.isLeaf || n.value != value {
			f.setLeaf(n, value, f.leafJSON(v, value, field))
		}
	}
}

// leadsHere says whether following a pointer would go round in a circle.
func (f *flattener) leadsHere(address uintptr, pointer reflect.Type) bool {
	for _, earlier := range f.path {
		if earlier == address && pointer.Elem().Kind() == reflect.Struct {
			return true
		}
	}
	return false
}

func (f *flattener) visitStruct(n *node, v reflect.Value, field string, depth int) {
	switch {
	case v.NumField() == 0: // a member of a set
		if !n.isLeaf {
			f.setLeaf(n, scalar{}, "true")
		}
		return
	case v.Type() == syncMapType:
		found := 0
		v.Addr().Interface().(*sync.Map).Range(func(key, value interface{}) bool {
			found++
			k := reflect.ValueOf(key)
			f.visit(n.child(nameOf(k), k.Kind()), reflect.ValueOf(&value).Elem(), field, depth+1)
			return true
		})
		f.prune(n, found)
		return
	case v.Type().PkgPath() == "sync/atomic":
		if load := v.Addr().MethodByName("Load"); load.IsValid() {
			f.visit(n, addressable(load.Call(nil)[0]), field, depth+1)
		}
		return
	}
	shape := f.shapeOf(v.Type())
	for i := 0; f.locks && i < len(shape.locks); i++ {
		if l := lockIn(v.Field(shape.locks[i])); l == nil {
			continue
		} else if l.TryLock() {
			defer l.Unlock()
		} else {
			f.blocked = true
			return
		}
	}
	found := 0
	for i, name := range shape.names {
		if n != &f.root || f.only == nil || f.only[name] {
			found++
			f.visit(n.child(scalar{text: name}, reflect.String), exported(v.Field(shape.fields[i])), name, depth+1)
		}
	}
	f.prune(n, found)
}

func (f *flattener) visitMap(n *node, v reflect.Value, field string, depth int) {
	if !n.key.IsValid() || n.key.Type() != v.Type().Key() || n.at.Type() != v.Type().Elem() {
		n.key, n.at = reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
	}
	if v.Len() > 0 {
		for each := v.MapRange(); each.Next(); {
			n.key.SetIterKey(each)
			n.at.SetIterValue(each)
			f.visit(n.child(nameOf(n.key), n.key.Kind()), n.at, field, depth+1)
		}
	}
	f.prune(n, v.Len())
}

var pointerEscapes = strings.NewReplacer("~", "~0", "/", "~1")

func (n *node) child(name scalar, kind reflect.Kind) *node {
	child := n.children[name]
	if child == nil {
		if n.children == nil {
			n.children = map[scalar]*node{}
		}
		child = &node{pointer: n.pointer + "/" + pointerEscapes.Replace(name.plain(kind))}
		n.children[name] = child
	}
	return child
}

func (f *flattener) setLeaf(n *node, value scalar, json string) {
	f.prune(n, 0)
	n.isLeaf, n.value = true, value
	f.change(n, json)
}

func (f *flattener) change(n *node, json string) {
	f.changes[n.pointer], f.ways[n.pointer] = json, append([]location{}, f.way...)
}

// prune forgets what a node was, except for the children that this look has found.
func (f *flattener) prune(n *node, found int) {
	if n.isLeaf {
		n.isLeaf = false
		f.change(n, "")
	}
	if len(n.children) == found {
		return
	}
	for name, child := range n.children {
		if child.look != f.looks {
			f.prune(child, 0)
			delete(n.children, name)
		}
	}
}

// scalarOf returns false for what is no leaf. Of bytes it takes the number, because gob encodes equal maps in different ways.
func scalarOf(v reflect.Value) (scalar, bool) {
	switch kind := v.Kind(); {
	case isInt(v):
		return scalar{number: integerOf(v)}, true
	case kind == reflect.Uint32 && v.CanAddr():
		return scalar{number: int64(atomic.LoadUint32((*uint32)(unsafe.Pointer(v.UnsafeAddr()))))}, true
	case kind == reflect.Uint64 && v.CanAddr():
		return scalar{number: int64(atomic.LoadUint64((*uint64)(unsafe.Pointer(v.UnsafeAddr()))))}, true
	case kind >= reflect.Uint && kind <= reflect.Uintptr:
		return scalar{number: int64(v.Uint())}, true
	case kind == reflect.String:
		return scalar{text: v.String()}, true
	case kind == reflect.Bool:
		return scalar{text: strconv.FormatBool(v.Bool())}, true
	case kind == reflect.Float32 || kind == reflect.Float64:
		return scalar{text: strconv.FormatFloat(v.Float(), 'g', -1, 64)}, true
	case kind == reflect.Slice:
		return scalar{number: int64(v.Len())}, v.Len() > 0
	case kind == reflect.Array:
		return nameOf(v), true
	}
	return scalar{}, false
}

// nameOf turns a map's key into the name of a child. The parts of a struct or an array are joined by commas.
func nameOf(key reflect.Value) scalar {
	var parts []string
	add := func(part reflect.Value) { parts = append(parts, nameOf(part).plain(part.Kind())) }
	switch key.Kind() {
	case reflect.Interface:
		add(key.Elem())
	case reflect.Struct:
		for i := 0; i < key.NumField(); i++ {
			add(key.Field(i))
		}
	case reflect.Array:
		for i := 0; i < key.Len(); i++ {
			add(key.Index(i))
		}
	default:
		name, _ := scalarOf(key)
		return name
	}
	return scalar{text: strings.Join(parts, ",")}
}

func (s scalar) plain(kind reflect.Kind) string {
	switch {
	case kind >= reflect.Int && kind <= reflect.Int64:
		return strconv.FormatInt(s.number, 10)
	case kind >= reflect.Uint && kind <= reflect.Uintptr:
		return strconv.FormatUint(uint64(s.number), 10)
	}
	return s.text
}

func (f *flattener) leafJSON(v reflect.Value, value scalar, field string) string {
	text := value.plain(v.Kind())
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		return text
	case kind == reflect.Slice:
		return `{"bytes":` + strconv.FormatInt(value.number, 10) + "}"
	case kind >= reflect.Int && kind <= reflect.Uintptr:
		if name := constantName(v.Type(), field, value.number); name != "" {
			text = name
		} else if value.number <= 1<<53 && value.number >= -1<<53 && (value.number >= 0 || isInt(v)) { // JavaScript rounds the others.
			return text
		}
	case f.longTexts:
		return string(appendQuoted(nil, text))
	}
	return string(appendString(nil, text))
}

// exported lets reflection copy and call an unexported field.
func exported(field reflect.Value) reflect.Value {
	if field.CanInterface() {
		return field
	}
	return reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
}

func addressable(v reflect.Value) reflect.Value {
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	return copied
}
