// Records RPCs between servers.

package rafttrace

import (
	"reflect"
	"strconv"
	"strings"
)

// Call records a message and its reply. It appends "#id" to the name of the method, so that Dispatch knows the id.
func Call(clientEnd interface{}, method string, args interface{}, call func(method string) bool) bool {
	send := func(method string) bool {
		networkDelay()
		defer networkDelay()
		return call(method)
	}
	t := currentRecording()
	if t == nil {
		return send(method)
	}
	t.mu.Lock()
	e := t.ends[clientEnd]
	if e == nil || e.from == nil { // a client of a service
		t.mu.Unlock()
		return send(method)
	}
	if !e.from.up {
		t.callsAfterCrash++
		t.mu.Unlock()
		return send(method)
	}
	t.mu.Unlock()
	t.tryRecordState(e.from)
	t.mu.Lock()
	if _, known := t.links[[2]int{e.from.n, e.to}]; !known {
		t.link(e, false)
	}
	t.calls++
	id := t.calls
	text := t.appendValue(nil, reflect.ValueOf(args), 0)
	t.writeLocked("call", line{}.number("id", id).number("from", e.from.n).number("to", e.to).
		text("m", method[strings.LastIndex(method, ".")+1:]).json("args", string(text)).at(t.here()))
	t.mu.Unlock()
	ok := send(method + "#" + strconv.Itoa(id))
	t.write("back", line{}.number("id", id).boolean("ok", ok))
	return ok
}

// Dispatch removes the id from a message that has arrived, and wraps the method that handles it.
func Dispatch(name, fullName string, methods map[string]reflect.Method) (string, string, map[string]reflect.Method) {
	hash := strings.LastIndex(name, "#")
	t := currentRecording()
	if hash < 0 || t == nil {
		return name, fullName, methods
	}
	id, _ := strconv.Atoi(name[hash+1:])
	name, fullName = name[:hash], fullName[:strings.LastIndex(fullName, "#")]
	method, ok := methods[name]
	if !ok {
		return name, fullName, methods // labrpc reports the unknown method.
	}
	handle := method.Func
	method.Func = reflect.MakeFunc(handle.Type(), func(in []reflect.Value) []reflect.Value {
		defer Inside(in[0].Interface())()
		t.write("recv", line{}.number("id", id))
		out := handle.Call(in)
		t.tryRecordState(t.owner(in[0].Interface()))
		t.mu.Lock()
		defer t.mu.Unlock()
		t.writeLocked("reply", line{}.number("id", id).json("is", string(t.appendValue(nil, in[2], 0))))
		return out
	})
	return name, fullName, map[string]reflect.Method{name: method}
}
