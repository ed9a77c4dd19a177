// Records RPCs: Raft's own, and those of clerks and services.

package rafttrace

import (
	"reflect"
	"strconv"
	"strings"
	"time"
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
	r := t.beginCall(clientEnd, method, args)
	if r == nil {
		networkDelay()
		defer networkDelay()
		if t.isFromCrashedRaft(clientEnd, method) {
			time.Sleep(lostCallTakes)
			return false
		}
		return call(method)
	}
	ok := send(method + "#" + strconv.Itoa(r.id))
	t.mu.Lock()
	defer t.mu.Unlock()
	t.endRPC(r, ok)
	t.noteCause(r)
	return ok
}

// lostCallTakes is labrpc's mean time for a call over a closed end.
const lostCallTakes = 50 * time.Millisecond

// isFromCrashedRaft says whether a call of a crashed Raft would get through. Since 2025, the tester opens such ends again whenever it
// connects all servers. The message is then lost, as in the earlier editions: the trace could show only its effects.
func (t *recording) isFromCrashedRaft(clientEnd interface{}, method string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	e := t.ends[clientEnd]
	return e != nil && e.up && e.carriesRafts(method) && !e.from.up
}

// carriesRafts says whether a call over this end is one of Raft's own.
func (e *end) carriesRafts(method string) bool {
	return e.from != nil && (e.from.service == nil || strings.HasPrefix(method, "Raft."))
}

// beginCall returns nil for a call that isn't recorded.
func (t *recording) beginCall(clientEnd interface{}, method string, args interface{}) *rpc {
	t.mu.Lock()
	e := t.ends[clientEnd]
	if e == nil {
		t.mu.Unlock()
		return nil
	}
	from, op := e.from, (*operation)(nil)
	if p := currentProcess(); p != nil && from == nil {
		from, op = t.serverOf(p), p.operation
	}
	isRafts := e.carriesRafts(method)
	late := from != nil && !from.up
	if late && isRafts {
		t.callsAfterCrash++
	}
	to, known := t.numbers[e.name]
	// The tester closes a crashed server's ends, except for those that a shard group has made itself.
	skipped := !known || from == nil && (op == nil || op.t != t) || late && (isRafts || !e.up)
	t.mu.Unlock()
	if skipped {
		return nil
	}
	if from != nil && !late {
		t.recordState(from)
		t.recordService(from)
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	l := line{}
	if from != nil {
		t.link(e)
		l = l.number("from", from.n)
	} else {
		t.clientLink(op.client, to, e.up)
		l = l.number("client", op.client).number("op", op.id)
	}
	l = l.number("to", to).text("m", method[strings.LastIndex(method, ".")+1:]).json("args", string(t.appendValue(nil, reflect.ValueOf(args), 0)))
	if !isRafts {
		l = l.boolean("service", true)
	}
	if late {
		l = l.boolean("late", true)
	}
	return t.beginRPC(l.at(t.here()), to, !isRafts)
}

// Dispatch removes the id from a message that has arrived, and wraps the method that handles it.
func Dispatch(name, fullName string, methods map[string]reflect.Method) (string, string, map[string]reflect.Method) {
	id := 0
	if hash := strings.LastIndex(name, "#"); hash >= 0 {
		id, _ = strconv.Atoi(name[hash+1:])
		name, fullName = name[:hash], fullName[:strings.LastIndex(fullName, "#")]
	}
	t := currentRecording()
	method, ok := methods[name]
	if t == nil || !ok { // labrpc reports an unknown method.
		return name, fullName, methods
	}
	handle := method.Func
	method.Func = reflect.MakeFunc(handle.Type(), func(in []reflect.Value) []reflect.Value {
		t.mu.Lock()
		r, s := t.inFlight[id], t.owners[in[0].Interface()]
		// labrpc may still hand a message to a life that has crashed. It then drops the reply, and so does the trace.
		counts := func() bool { return r != nil && (s == nil || s.up) }
		if counts() {
			t.writeRPC(r, "recv", nil)
			t.noteCause(r)
		}
		t.mu.Unlock()
		if s != nil { // The goroutine may have inherited the caller's process.
			defer s.process.enter()()
		}
		out := handle.Call(in)
		if t.owner(in[0].Interface()) != nil {
			t.recordState(s)
			t.handled(s)
		}
		t.mu.Lock()
		defer t.mu.Unlock()
		if counts() {
			r.reply = string(t.appendValue(nil, in[2], 0))
			t.writeRPC(r, "reply", line{}.json("is", r.reply).atEach(t.placesOfReply(in[2])))
		}
		return out
	})
	return name, fullName, map[string]reflect.Method{name: method}
}
