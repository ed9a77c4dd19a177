// Tells from their types which parts of a service are its state, and names its constants.

package rafttrace

import (
	"reflect"
	"regexp"
	"strings"
	"sync"
)

var (
	syncMapType = reflect.TypeOf((*sync.Map)(nil)).Elem()
	// machinery matches the types through which a service talks to others.
	machinery = regexp.MustCompile(`^(Raft|RSM|Clerk|Client|Clnt|TesterClnt|ClientEnd|Network|Persister|ShardCtrler)$`)
)

func (f *flattener) shapeOf(t reflect.Type) *shape {
	s := f.shapes[t]
	if s == nil {
		s = &shape{}
		f.shapes[t] = s
		for i := 0; i < t.NumField(); i++ {
			if field := t.Field(i); isMutex(field.Type) {
				s.locks = append(s.locks, i)
			} else if holdsState(field.Type) && field.Name != "me" && field.Name != "dead" && field.Name != "_" {
				s.fields, s.names = append(s.fields, i), append(s.names, field.Name)
			}
		}
	}
	return s
}

func isMutex(t reflect.Type) bool {
	if t.Kind() != reflect.Ptr {
		t = reflect.PtrTo(t)
	}
	return strings.HasSuffix(t.Elem().Name(), "Mutex") && t.Implements(reflect.TypeOf((*lock)(nil)).Elem())
}

// lockIn returns the mutex that a field holds or points to, or nil.
func lockIn(field reflect.Value) lock {
	if field = reflect.Indirect(exported(field)); !field.IsValid() {
		return nil
	}
	return field.Addr().Interface().(lock)
}

// holdsState is false for channels, locks, timers, the Raft, clerks, and tables of waiting requests.
func holdsState(t reflect.Type) bool {
	inTable := false
	for i := 0; i < maxLeafDepth; i++ { // A type may be a list of itself.
		switch t.Kind() {
		case reflect.Chan, reflect.Func, reflect.UnsafePointer:
			return false
		case reflect.Map, reflect.Slice, reflect.Array:
			inTable = true
			t = t.Elem()
		case reflect.Ptr:
			t = t.Elem()
		case reflect.Struct, reflect.Interface:
			switch t.PkgPath() {
			case "sync", "time", "math/rand", "log", "log/slog", "os", "io", "testing", "context", "bytes", "bufio", "container/list":
				return t == syncMapType
			}
			return !machinery.MatchString(t.Name()) && !(inTable && isWaiter(t))
		default:
			return t.PkgPath() != "time"
		}
	}
	return false
}

// isWaiter says whether a struct is there to wake somebody. One with a map is rather a shard that can also do that.
func isWaiter(t reflect.Type) bool {
	wakes := false
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		field := t.Field(i).Type
		if field.Kind() == reflect.Map {
			return false
		}
		wakes = wakes || field.Kind() == reflect.Chan || strings.HasSuffix(field.String(), "sync.Cond")
	}
	return wakes
}

// A constantKey is a value of a named type, or a value of a built-in type in the fields with one name.
type constantKey struct {
	of    reflect.Type
	field string
	value int64
}

// constants is filled while the program starts.
var constants = map[constantKey]string{}

// Constant registers the name of a constant. fields lists where the service keeps it, with spaces between the names.
func Constant(value interface{}, name, fields string) {
	v := reflect.ValueOf(value)
	if v.Kind() < reflect.Int || v.Kind() > reflect.Uint64 {
		return
	}
	number, _ := scalarOf(v)
	if v.Type().PkgPath() != "" {
		constants[constantKey{of: v.Type(), value: number.number}] = name
	}
	for _, field := range strings.Fields(fields) {
		constants[constantKey{field: field, value: number.number}] = name
	}
}

func constantName(of reflect.Type, field string, value int64) string {
	if name, ok := constants[constantKey{of: of, value: value}]; ok {
		return name
	}
	return constants[constantKey{field: field, value: value}]
}

type lock interface {
	TryLock() bool
	Unlock()
}
