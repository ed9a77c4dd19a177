// Records the fields of a server's Raft struct.

package rafttrace

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"unsafe"
)

type lock interface {
	TryLock() bool
	Unlock()
}

// tryRecordState writes the fields of a server that have changed, if nobody holds its lock. Else it returns false.
func (t *recording) tryRecordState(s *server) bool {
	if s == nil {
		return false
	}
	t.mu.Lock()
	locks := s.locks
	t.mu.Unlock()
	if len(locks) == 0 {
		return false
	}
	for tries := 0; !tryAll(locks); tries++ {
		if tries == 20 {
			return false
		}
		runtime.Gosched()
	}
	t.recordState(s)
	for _, l := range locks {
		l.Unlock()
	}
	return true
}

func tryAll(locks []lock) bool {
	for i, l := range locks {
		if !l.TryLock() {
			for _, held := range locks[:i] {
				held.Unlock()
			}
			return false
		}
	}
	return true
}

// locksOf finds the locks among a struct's fields.
func locksOf(raft reflect.Value) (locks []lock) {
	for i := 0; i < raft.NumField(); i++ {
		f := raft.Field(i)
		if f.Kind() == reflect.Ptr && !f.IsNil() {
			f = f.Elem()
		}
		if l, ok := reflect.NewAt(f.Type(), unsafe.Pointer(f.UnsafeAddr())).Interface().(lock); ok {
			locks = append(locks, l)
		}
	}
	return locks
}

// recordState writes the fields of a server that have changed. The caller makes sure that they don't change meanwhile.
func (t *recording) recordState(s *server) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !s.raft.IsValid() || t.closed {
		return
	}
	raft := s.raft.Elem()
	changed := line{}
	for i := 0; i < raft.NumField(); i++ {
		f := raft.Type().Field(i)
		if !isRecordable(f.Type) || f.Name == "me" || f.Name == "dead" {
			continue
		}
		text := roleName(f.Name, raft.Field(i))
		if text == "" {
			text = string(t.appendValue(nil, raft.Field(i), 0))
		}
		if old, ok := s.lastFields[f.Name]; !ok || old != text {
			s.lastFields[f.Name] = text
			changed = changed.json(f.Name, text)
		}
	}
	if len(changed) > 0 {
		t.writeLocked("state", line{}.number("n", s.n).json("is", "{"+string(changed[1:])+"}"))
	}
}

// roles holds the names that Role has registered, by type and value.
var roles = map[reflect.Type]map[int64]string{}

// Role registers the name of a constant such as Leader, so that the trace shows it in place of its number.
func Role(value interface{}, name string) {
	v := reflect.ValueOf(value)
	if v.Kind() < reflect.Int || v.Kind() > reflect.Int64 {
		return // It has a text already.
	}
	if roles[v.Type()] == nil {
		roles[v.Type()] = map[int64]string{}
	}
	roles[v.Type()][v.Int()] = name
}

// roleName returns the name of the role in a field as JSON, or "" if it holds no role. A field of a built-in type such as int
// counts only if its name contains "state", "role" or "status".
func roleName(field string, v reflect.Value) string {
	names := roles[v.Type()]
	if names == nil {
		return ""
	}
	if v.Type().PkgPath() == "" {
		field = strings.ToLower(field)
		if !strings.Contains(field, "state") && !strings.Contains(field, "role") && !strings.Contains(field, "status") {
			return ""
		}
	}
	if name, ok := names[loadInt(v)]; ok {
		return strconv.Quote(name)
	}
	return ""
}
