// Writes any Go value as JSON, including its unexported fields.

package rafttrace

import (
	"encoding/json"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
	"unsafe"
)

// isRecordable is false for types that hold no Raft state, such as channels, locks and timers.
func isRecordable(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return false
	case reflect.Ptr, reflect.Slice, reflect.Array, reflect.Map:
		return isRecordable(t.Elem())
	case reflect.Struct:
		switch t.PkgPath() {
		case "sync", "time", "math/rand", "log", "os", "testing", "context", "bytes", "bufio":
			return false
		}
		return t.Name() != "ClientEnd" && t.Name() != "Persister"
	}
	return true
}

// loadInt reads a number that other goroutines may write by sync/atomic.
func loadInt(v reflect.Value) int64 {
	if v.CanAddr() {
		switch v.Type().Size() {
		case 4:
			return int64(atomic.LoadInt32((*int32)(unsafe.Pointer(v.UnsafeAddr()))))
		case 8:
			return atomic.LoadInt64((*int64)(unsafe.Pointer(v.UnsafeAddr())))
		}
	}
	return v.Int()
}

// appendValue appends a value as JSON. It may write entries to the trace first, so the recording must be locked.
func (t *recording) appendValue(b []byte, v reflect.Value, depth int) []byte {
	if !v.IsValid() || depth > 8 {
		return append(b, "null"...)
	}
	switch v.Kind() {
	case reflect.Ptr, reflect.Interface:
		return t.appendValue(b, v.Elem(), depth+1)
	case reflect.Bool:
		return strconv.AppendBool(b, v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		n := loadInt(v)
		if v.Type() == reflect.TypeOf(time.Duration(0)) {
			return appendString(b, time.Duration(n).String())
		}
		if n > 1<<53 || n < -1<<53 { // JavaScript would round it.
			return appendString(b, strconv.FormatInt(n, 10))
		}
		return strconv.AppendInt(b, n, 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		if n := v.Uint(); n > 1<<53 {
			return appendString(b, strconv.FormatUint(n, 10))
		}
		return strconv.AppendUint(b, v.Uint(), 10)
	case reflect.Float32, reflect.Float64:
		text, err := json.Marshal(v.Float())
		if err != nil { // NaN
			return append(b, "null"...)
		}
		return append(b, text...)
	case reflect.String:
		return appendString(b, v.String())
	case reflect.Slice, reflect.Array:
		return t.appendList(b, v, depth)
	case reflect.Struct:
		if v.Type().PkgPath() == "sync/atomic" && v.CanAddr() {
			load := reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).MethodByName("Load")
			if load.IsValid() {
				return t.appendValue(b, load.Call(nil)[0], depth+1)
			}
		}
		fields := line{}
		for i := 0; i < v.NumField(); i++ {
			if f := v.Type().Field(i); isRecordable(f.Type) {
				fields = fields.json(f.Name, string(t.appendValue(nil, v.Field(i), depth+1)))
			}
		}
		return appendObject(b, fields)
	case reflect.Map:
		fields := line{}
		texts := map[string]string{}
		keys := []string{}
		for _, k := range v.MapKeys() {
			key := strings.Trim(string(t.appendValue(nil, k, depth+1)), `"`)
			keys = append(keys, key)
			texts[key] = string(t.appendValue(nil, v.MapIndex(k), depth+1))
		}
		sort.Strings(keys)
		for _, key := range keys {
			fields = fields.json(key, texts[key])
		}
		return appendObject(b, fields)
	}
	return append(b, "null"...)
}

func (t *recording) appendList(b []byte, v reflect.Value, depth int) []byte {
	element := v.Type().Elem()
	for element.Kind() == reflect.Ptr {
		element = element.Elem()
	}
	switch element.Kind() {
	case reflect.Uint8:
		return append(strconv.AppendInt(append(b, `{"bytes":`...), int64(v.Len()), 10), '}')
	case reflect.Struct, reflect.Interface, reflect.String:
		return t.appendEntryIDs(b, v, depth)
	}
	b = append(b, '[')
	for i := 0; i < v.Len(); i++ {
		if i > 0 {
			b = append(b, ',')
		}
		b = t.appendValue(b, v.Index(i), depth+1)
	}
	return append(b, ']')
}
