// Knows which server a goroutine belongs to.

package rafttrace

import (
	"sync/atomic"
	"unsafe"
)

// Go keeps a profiler label for each goroutine, and a new goroutine inherits that of the one that starts it. The label is a
// pointer that only the profiler follows. Go promises to keep these two functions: https://go.dev/issue/67401

//go:linkname goroutineLabel runtime/pprof.runtime_getProfLabel
func goroutineLabel() unsafe.Pointer

//go:linkname setGoroutineLabel runtime/pprof.runtime_setProfLabel
func setGoroutineLabel(label unsafe.Pointer)

// A process is the goroutines of one life of a server, with its Raft and its service. It's their profiler label.
type process struct {
	_         [4]uintptr // To the profiler, this is an empty set of labels.
	self      *process   // tells our labels from those that a program sets with package pprof
	server    *server    // nil until the server has booted; guarded by recording.mu
	operation *operation // set if these are no server's goroutines, but those of a client's operation
	killed    int32      // 1 since the tester has killed it, which it does since 2026
}

// processOf returns the process that a profiler label stands for, or nil.
//
//go:nocheckptr
func processOf(label unsafe.Pointer) *process {
	if p := (*process)(label); p != nil && p.self == p {
		return p
	}
	return nil
}

// currentProcess returns nil in the goroutines of the tester, except during a client's operation.
func currentProcess() *process { return processOf(goroutineLabel()) }

// enter moves the calling goroutine into a process, or out of any if p is nil, until it calls leave.
func (p *process) enter() (leave func()) {
	before := goroutineLabel()
	setGoroutineLabel(unsafe.Pointer(p))
	return func() { setGoroutineLabel(before) }
}

func newProcess() *process {
	p := &process{}
	p.self = p
	return p
}

// isKilled says whether a process must do nothing any more. Before 2026, a crashed server runs on until it notices Kill().
func (p *process) isKilled() bool { return p != nil && atomic.LoadInt32(&p.killed) == 1 }

// NewProcess is called by the functions that make a server. The outermost of them begins the process.
func NewProcess() (leave func()) {
	if currentProcess() != nil {
		return func() {}
	}
	return newProcess().enter()
}

// adopt says which server the calling goroutine's process is. The caller holds recording.mu.
func adopt(s *server) {
	if s.process = currentProcess(); s.process != nil {
		s.process.server = s
	}
}

// Inside moves the calling goroutine into the server that owns something, such as a *Raft, until it calls leave.
func Inside(owned interface{}) (leave func()) {
	if t := currentRecording(); t != nil && currentProcess() == nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if s := t.owners[owned]; s != nil {
			return s.process.enter()
		}
	}
	return func() {}
}

// InSameProcess wraps a function for time.AfterFunc, whose goroutine inherits no label.
func InSameProcess(f func()) func() {
	p := currentProcess()
	return func() {
		p.enter()
		StopIfKilled()
		f()
	}
}

// StopIfKilled never returns in a killed process. It doesn't end the goroutine, because that would run deferred calls.
func StopIfKilled() {
	if currentProcess().isKilled() {
		select {}
	}
}
