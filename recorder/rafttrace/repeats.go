// Writes the lines of an RPC, and leaves out most of a service's RPCs that only repeat. A clerk or a shard group that asks again
// and again without a pause would fill the trace before the test ends.

package rafttrace

import "time"

const (
	keptRepeats    = 5                      // so many equal RPCs in a row are all written
	repeatInterval = 500 * time.Millisecond // and then one in this time
)

// An rpc is a call that hasn't returned yet.
type rpc struct {
	id, to   int
	reply    string
	series   *series // nil for Raft's own
	withheld []event // its lines, as long as it may turn out to be a repeat
	started  bool    // whether its receiver has started a command meanwhile
}

type event struct {
	name string
	line line
}

// A series is the calls with the same caller, receiver, method and arguments.
type series struct {
	reply     string // the last one, or "" if none came back
	equal     int    // how many calls in a row have got it
	leftOut   int    // since the last call that was written
	writtenAt time.Time
}

// beginRPC takes the fields of the line "call". Like the other functions here, it needs the recording to be locked.
func (t *recording) beginRPC(call line, to int, ofService bool) *rpc {
	t.calls++
	r := &rpc{id: t.calls, to: to}
	t.inFlight[r.id] = r
	if ofService {
		if r.series = t.series[string(call)]; r.series == nil {
			r.series = &series{}
			t.series[string(call)] = r.series
		}
		t.serviceCalls[to] = append(t.serviceCalls[to], r)
	}
	r.withheld = []event{{"call", call}}
	if s := r.series; s == nil || s.equal < keptRepeats || time.Since(s.writtenAt) >= repeatInterval {
		t.release(r)
	}
	return r
}

func (t *recording) writeRPC(r *rpc, name string, l line) {
	if r.withheld == nil {
		t.writeLocked(name, append(line{}.number("id", r.id), l...))
	} else {
		r.withheld = append(r.withheld, event{name, l})
	}
}

// release writes what has been withheld of an RPC. Its lines get the present time, because times never go back.
func (t *recording) release(r *rpc) {
	events := r.withheld
	r.withheld = nil
	if s := r.series; s != nil && events != nil {
		if s.leftOut > 0 {
			events[0].line = events[0].line.number("repeats", s.leftOut)
		}
		s.leftOut, s.writtenAt = 0, time.Now()
	}
	for _, e := range events {
		t.writeRPC(r, e.name, e.line)
	}
}

// releaseCallsTo is called when a server starts a command, which any of the calls to it may have caused.
func (t *recording) releaseCallsTo(n int) {
	for _, r := range t.serviceCalls[n] {
		r.started = true
		t.release(r)
	}
}

func (t *recording) endRPC(r *rpc, ok bool) {
	delete(t.inFlight, r.id)
	if s := r.series; s != nil {
		calls := t.serviceCalls[r.to]
		for i := range calls {
			if calls[i] == r {
				t.serviceCalls[r.to] = append(calls[:i], calls[i+1:]...)
				break
			}
		}
		reply := ""
		if ok {
			reply = r.reply
		}
		if reply != s.reply || r.started {
			s.reply, s.equal = reply, 0
			t.release(r)
		}
		if s.equal++; r.withheld != nil {
			s.leftOut++
		}
	}
	t.writeRPC(r, "back", line{}.boolean("ok", ok))
}
