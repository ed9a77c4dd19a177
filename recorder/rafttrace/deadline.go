// Ends a test that hangs: on virtual time at a deadline, in real time at Ctrl+C or -timeout.

package rafttrace

import (
	"bytes"
	"flag"
	"fmt"
	"math"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"time"
)

// The labs' testers fail a test that takes more than 120 s, but only once it has ended.
var deadline = flag.Duration("rafttrace.deadline", 120*time.Second, "the virtual time at which a test is ended")

// Limits for the usual deadline. They grow with it. A test stalls while the tester changes nothing and no client gets an answer.
const (
	maxStall = 30 * time.Second // No tester waits for more than 10 s without doing anything.

	// A busy program would take minutes of real time to get that far.
	maxGoroutines   = 50000
	maxStalledCalls = 50000
	maxBusyStall    = 6 * time.Second
	busyBytes       = 100 << 20 // saved during the stall

	// The last resort. Unlike the others, these depend on the computer.
	maxStalledProcessorTime = 20 * time.Second
	maxProcessorTime        = 120 * time.Second
)

// processorTime is how long this program has computed. cputime.go sets it where it can be known.
var processorTime = func() time.Duration { return 0 }

// A stall is what has happened since the test last moved on.
type stall struct {
	since             time.Time
	calls, savedBytes int
	processorTime     time.Duration // at the watchdog's first look
}

type watchdog struct {
	sync.Mutex
	stall
	began        time.Time
	hasClients   bool // If it has, servers may start and apply commands forever without getting anywhere.
	hasSnapshots bool
	hasFailed    bool
}

var watch = watchdog{began: time.Now(), stall: stall{since: time.Now()}}

// saw is called with each line of the trace.
func (w *watchdog) saw(event string, l line) {
	w.Lock()
	defer w.Unlock()
	switch event {
	case "trace":
		w.began, w.hasClients, w.hasFailed = time.Now(), false, false
	case "op":
		w.hasClients = true
	case "start":
		if w.hasClients {
			return
		}
	case "snapshot":
		w.hasSnapshots = true
		return
	case "call":
		w.calls++
		return
	case "save":
		w.savedBytes += l.numberAt(`"size":`)
		return
	case "boot", "crash", "link", "net", "done", "end":
	default:
		return
	}
	w.stall = stall{since: time.Now()}
}

// numberAt returns the number that follows a text, or 0.
func (l line) numberAt(before string) (n int) {
	if at := bytes.Index(l, []byte(before)); at >= 0 {
		for at += len(before); at < len(l) && '0' <= l[at] && l[at] <= '9'; at++ {
			n = 10*n + int(l[at]-'0')
		}
	}
	return n
}

func (w *watchdog) isFirstFailure() bool {
	w.Lock()
	defer w.Unlock()
	first := !w.hasFailed
	w.hasFailed = true
	return first
}

// complaint says why the test has to be ended now, or returns "".
func (w *watchdog) complaint() string {
	w.Lock()
	defer w.Unlock()
	scale := math.Max(1, deadline.Seconds()/120)
	exceeds := func(value, limit int64) bool { return float64(value) > scale*float64(limit) }
	stalled, computed := time.Since(w.since), processorTime()
	if w.processorTime == 0 {
		w.processorTime = computed
	}
	switch {
	case time.Since(w.began) > *deadline:
		return fmt.Sprintf("the test is still running after %g s", deadline.Seconds())
	case exceeds(int64(stalled), int64(maxStall)), exceeds(int64(stalled), int64(maxBusyStall)) && exceeds(int64(w.savedBytes), busyBytes):
		return fmt.Sprintf("nothing has moved the test on for %.0f s", stalled.Seconds())
	case exceeds(int64(w.calls), maxStalledCalls):
		return fmt.Sprintf("a flood: %d RPCs in %.1f s, and nothing has moved the test on", w.calls, stalled.Seconds())
	case exceeds(int64(runtime.NumGoroutine()), maxGoroutines):
		return fmt.Sprintf("a flood: more than %.0f goroutines", scale*maxGoroutines)
	case exceeds(int64(computed-w.processorTime), int64(maxStalledProcessorTime)):
		return fmt.Sprintf("nothing has moved the test on for %.0f s of processor time", (computed - w.processorTime).Seconds())
	case exceeds(int64(computed), int64(maxProcessorTime)):
		return fmt.Sprintf("the test is still running after %.0f s of processor time", computed.Seconds())
	}
	return ""
}

func endTest(message string, hang bool) {
	reportFailure("deadline", message, hang)
	fmt.Fprintln(os.Stdout, "raft-trace:", message)
	os.Exit(1)
}

func init() {
	if virtual {
		go watchVirtualTime()
	} else {
		interrupts := make(chan os.Signal, 1)
		signal.Notify(interrupts, os.Interrupt)
		go watchRealTime(interrupts)
	}
}

func watchVirtualTime() {
	for {
		time.Sleep(10 * time.Millisecond)
		if complaint := watch.complaint(); complaint != "" {
			endTest(complaint, true)
		}
	}
}

func watchRealTime(interrupts chan os.Signal) {
	// The command passes -timeout to the recorder in place of package testing, which would panic without writing stacks.
	var timeout <-chan time.Time
	limit, err := time.ParseDuration(os.Getenv("RAFT_TIMEOUT"))
	if err == nil && limit > 0 {
		timeout = time.After(limit)
	}
	select {
	case <-timeout:
		endTest(fmt.Sprintf("the tests are still running after %g s", limit.Seconds()), true)
	case <-interrupts:
		watch.Lock()
		stalled := time.Since(watch.since) > 10*time.Second
		watch.Unlock()
		endTest("stopped with Ctrl+C", stalled)
	}
}
