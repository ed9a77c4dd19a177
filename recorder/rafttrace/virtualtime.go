// Seeds random numbers, and keeps the virtual clock moving.

package rafttrace

import (
	crand "crypto/rand"
	"math/rand"
	"os"
	"strconv"
	"sync"
	"time"
)

// The command sets RAFT_SEED only on virtual time.
var seed, virtual = os.LookupEnv("RAFT_SEED")

// restartRandom restarts the runtime's random numbers from the seed when a test begins, because native and WebAssembly
// programs use up different amounts while starting. faketime.go sets it. In real time it does nothing.
var restartRandom = func() {}

func init() {
	if virtual {
		n, _ := strconv.ParseInt(seed, 10, 64)
		crand.Reader = rand.New(rand.NewSource(n))
	}
}

var networkDelays struct {
	sync.Mutex
	*rand.Rand
}

// networkDelay lets a message take 0.5 to 2 ms each way. Without it, a server that retries at once would stop the clock.
func networkDelay() {
	if !virtual {
		return
	}
	networkDelays.Lock()
	if networkDelays.Rand == nil {
		n, _ := strconv.ParseInt(seed, 10, 64)
		networkDelays.Rand = rand.New(rand.NewSource(n + 1))
	}
	delay := 500 + networkDelays.Intn(1500)
	networkDelays.Unlock()
	time.Sleep(time.Duration(delay) * time.Microsecond)
}

var loopIterations int

// LoopIteration is called in each iteration of a loop. 100 iterations take 50 µs, so that a loop that waits without sleeping comes to an end.
func LoopIteration() {
	if loopIterations++; loopIterations%100 == 0 {
		time.Sleep(50 * time.Microsecond)
	}
}

// A Loop is one execution of a loop that doesn't count, and so may be waiting for something.
type Loop struct {
	turns int
	since time.Time
	spins bool
}

// Turn is called after each iteration. A loop that keeps turning without sleeping is slowed down to 10 turns in a millisecond,
// or each virtual second would take longer than a real one.
func (l *Loop) Turn() {
	const batch = 5000
	if l.turns++; l.turns%batch == 0 {
		l.spins = !l.since.IsZero() && time.Since(l.since) < batch*200*time.Microsecond
		l.since = time.Now()
	}
	if l.spins && l.turns%5 == 0 {
		time.Sleep(500 * time.Microsecond)
	}
}
