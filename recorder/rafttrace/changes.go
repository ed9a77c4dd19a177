// Decides when a goroutine's assignments become a state line: at the end of its critical section. Without a lock, that is
// before it sends, receives, sleeps or starts a goroutine. So a line has the changes of one handler, and all of them.

package rafttrace

import "time"

// changes are the assignments of one goroutine to one server that aren't written yet.
type changes struct {
	state     *state
	goroutine int64
	rpc       int // the id of the RPC that the goroutine handles or has made last, or 0
	began     time.Time
	isLocked  bool // The goroutine held a lock at the first of them.
	isOffered bool // It has told others something since, but still holds a lock.
}

// A tally counts a goroutine's locks and open changes. It has no lock, because a lock at every Lock and Unlock of the program
// would order its goroutines and hide their data races. Goroutines that share a tally only have their lines written later.
type tally struct{ locks, changes int32 }

var tallies [1 << 16]tally

// count adds to the tally of a goroutine, and returns it.
//
//go:norace
func count(goroutine int64, locks, changes int32) tally {
	t := &tallies[goroutine%int64(len(tallies))]
	if locks != 0 && t.locks+locks >= 0 { // A goroutine may unlock what another has locked.
		t.locks += locks
	}
	if changes != 0 {
		t.changes += changes
	}
	return *t
}

// EnterSection is called after a Lock.
func EnterSection() { count(goroutineID(), 1, 0) }

// LeaveSection is called before an Unlock.
func LeaveSection() { publish(-1, false) }

// Publish is called before a goroutine sends, receives, sleeps or starts another one.
func Publish() { publish(0, false) }

// PublishAll is called before a Wait, which gives up a lock.
func PublishAll() { publish(0, true) }

func publish(locks int32, evenLocked bool) {
	id := goroutineID()
	own, t := count(id, locks, 0), currentRecording()
	if own.changes == 0 || t == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if c := t.changes[id]; c != nil && (own.locks == 0 || evenLocked) {
		t.finish(c)
	} else if c != nil {
		c.isOffered = true
	}
}

// A cause is the last RPC of a goroutine.
type cause struct {
	goroutine int64
	rpc       int
}

// noteCause says that the calling goroutine's next changes follow from an RPC. The recording must be locked.
func (t *recording) noteCause(r *rpc) {
	if r.series == nil { // It's one of Raft's own.
		id := goroutineID()
		t.causes[id%int64(len(t.causes))] = cause{id, r.id}
	}
}

func (t *recording) causeOf(goroutine int64) int {
	if c := t.causes[goroutine%int64(len(t.causes))]; c.goroutine == goroutine {
		return c.rpc
	}
	return 0
}

// ownChanges returns the calling goroutine's changes to a server.
func (t *recording) ownChanges(s *state) *changes {
	if s.booting != nil {
		return s.booting
	}
	id := goroutineID()
	c := t.changes[id]
	if c != nil && c.state == s {
		return c
	}
	if c != nil {
		t.finish(c)
	}
	t.writeVisibleChanges(s)
	c = &changes{state: s, goroutine: id, rpc: t.causeOf(id), began: time.Now(), isLocked: count(id, 0, 1).locks > 0}
	t.changes[id], s.open = c, append(s.open, c)
	return c
}

// writeVisibleChanges writes the changes that other goroutines than their own may have seen.
func (t *recording) writeVisibleChanges(s *state) {
	for i := 0; i < len(s.open); {
		if s.open[i].isVisible() {
			t.finish(s.open[i])
		} else {
			i++
		}
	}
}

// isVisible is also true when a goroutine without a lock has most likely ended: it has used atomics, or has a data race.
func (c *changes) isVisible() bool {
	const longerThanAHandler = 5 * time.Millisecond
	return c.isOffered || !c.isLocked && (virtual || time.Since(c.began) > longerThanAHandler)
}

func (t *recording) finish(c *changes) {
	s := c.state
	for i, open := range s.open {
		if open == c {
			s.open = append(s.open[:i], s.open[i+1:]...)
			delete(t.changes, c.goroutine)
			count(c.goroutine, 0, -1)
			break
		}
	}
	t.writeState(s, c, false)
}
