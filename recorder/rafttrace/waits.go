// Keeps what Go's stack traces don't tell: a goroutine's server, since when it waits, and who holds a lock.

package rafttrace

import (
	"runtime"
	"sync"
	"time"
	"unsafe"
)

// A goroutine has what was known when it last came to a statement that may wait.
type goroutine struct {
	id      int64
	process *process
	line    int // of that statement
	since   time.Time
	wants   *watchedLock
}

type watchedLock struct {
	lock
	// The last goroutine that has locked it, or those that read under it. Whether it's still locked, the lock itself knows.
	holders []holder
}

type holder struct {
	goroutine *goroutine
	site      int
	since     time.Time
	shared    bool
}

var waits = struct {
	sync.Mutex
	goroutines map[int64]*goroutine
	locks      map[unsafe.Pointer]*watchedLock
	allLocks   []*watchedLock  // in the order of their first use
	sites      map[int]uintptr // the program counter of each statement that locks
}{goroutines: map[int64]*goroutine{}, locks: map[unsafe.Pointer]*watchedLock{}, sites: map[int]uintptr{}}

// arrive notes that the calling goroutine has come to a line. The caller holds the lock of waits.
func arrive(id int64, line int) *goroutine {
	g := waits.goroutines[id]
	if g == nil {
		g = &goroutine{id: id}
		waits.goroutines[id] = g
	}
	g.process, g.line, g.since, g.wants = currentProcess(), line, time.Now(), nil
	return g
}

// Waiting is called before a statement that uses a channel, and with 0 when a goroutine starts.
func Waiting(line int) {
	id := goroutineID()
	waits.Lock()
	defer waits.Unlock()
	arrive(id, line)
}

// A methodValue is how Go stores a value such as rf.mu.Lock: code that is the same for all receivers of a type, and the
// receiver. It's the only way to a lock that works without types, whether the lock is a field, a pointer or embedded.
type methodValue struct {
	code     uintptr
	receiver unsafe.Pointer
	data     unsafe.Pointer // only if the receiver is an interface, which takes two words
}

func methodValueOf(f func()) *methodValue { return *(**methodValue)(unsafe.Pointer(&f)) }

var (
	mutexLock  = methodValueOf(new(sync.Mutex).Lock).code
	writeLock  = methodValueOf(new(sync.RWMutex).Lock).code
	readLock   = methodValueOf(new(sync.RWMutex).RLock).code
	readUnlock = methodValueOf(new(sync.RWMutex).RUnlock).code
	condWait   = methodValueOf(new(sync.Cond).Wait).code
	lockerLock = methodValueOf(sync.Locker(new(sync.Mutex)).Lock).code
)

// lockBehind returns the lock that a method takes or gives up, or nil if it's no method of a lock of package sync.
func lockBehind(method interface{}) (l *watchedLock, shared bool) {
	f, ok := method.(func())
	if !ok || f == nil {
		return nil, false
	}
	var locker sync.Locker
	switch m := methodValueOf(f); m.code {
	case mutexLock:
		locker = (*sync.Mutex)(m.receiver)
	case writeLock, readLock, readUnlock:
		locker, shared = (*sync.RWMutex)(m.receiver), m.code != writeLock
	case condWait:
		locker = (*sync.Cond)(m.receiver).L
	case lockerLock:
		locker = *(*sync.Locker)(unsafe.Pointer(&m.receiver))
	}
	found, ok := locker.(lock)
	if !ok {
		return nil, false
	}
	address := (*[2]unsafe.Pointer)(unsafe.Pointer(&locker))[1]
	if l = waits.locks[address]; l == nil {
		l = &watchedLock{lock: found}
		waits.locks[address] = l
		waits.allLocks = append(waits.allLocks, l)
	}
	return l, shared
}

// A Wait is a call of Lock, RLock or Wait that hasn't returned yet.
type Wait holder

// Locking is called before such a call, with its method.
func Locking(site, line int, method interface{}) Wait {
	id := goroutineID()
	waits.Lock()
	defer waits.Unlock()
	if waits.sites[site] == 0 {
		var caller [1]uintptr
		runtime.Callers(2, caller[:])
		waits.sites[site] = caller[0]
	}
	w := Wait{goroutine: arrive(id, line), site: site}
	w.goroutine.wants, w.shared = lockBehind(method)
	return w
}

// Locked is called after it.
func (w Wait) Locked() {
	waits.Lock()
	defer waits.Unlock()
	l := w.goroutine.wants
	if l == nil {
		return
	}
	if !w.shared || len(l.holders) > 0 && !l.holders[0].shared {
		l.holders = l.holders[:0]
	}
	w.since, w.goroutine.wants = time.Now(), nil
	l.holders = append(l.holders, holder(w))
}

// RUnlocking is called before RUnlock.
func RUnlocking(method interface{}) {
	id := goroutineID()
	waits.Lock()
	defer waits.Unlock()
	if l, _ := lockBehind(method); l != nil {
		for i := len(l.holders) - 1; i >= 0; i-- {
			if l.holders[i].goroutine.id == id || i == 0 { // Go lets a goroutine unlock for another one.
				l.holders = append(l.holders[:i], l.holders[i+1:]...)
				return
			}
		}
	}
}

func (l *watchedLock) isLocked() bool {
	if l.TryLock() {
		l.Unlock()
		return false
	}
	return true
}
