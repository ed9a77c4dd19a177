// Stands in for the operating system's processes, in which the tester runs each server since 2026. See command/tester.go.

package rafttrace

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Programs holds the main function of each program that the tester can start, by its name, such as "raft1d".
var Programs = map[string]func(){}

// A Daemon is a running program. The tester can call it and kill it.
type Daemon struct {
	process *process
	begin   func(factory interface{})
	ready   chan struct{}
	killed  chan struct{}
}

// starting holds the *Daemon of each *process until its program has called InitDaemon.
var starting sync.Map

// StartDaemon runs a program, and waits until it has made its server. The program hands a factory to InitDaemon, and begin
// has to call it.
func StartDaemon(program string, options []string, begin func(factory interface{})) *Daemon {
	main := Programs[program]
	if main == nil {
		panic("raft-trace: the tester starts the program " + program + ", but the lab has no main/" + program + ".go that calls InitDaemon")
	}
	time.Sleep(time.Millisecond) // Servers that take random numbers from the clock must not get the same ones.
	setFlags(options)
	d := &Daemon{process: newProcess(), begin: begin, ready: make(chan struct{}), killed: make(chan struct{})}
	starting.Store(d.process, d)
	go func() {
		d.process.enter()
		main()
		panic("raft-trace: the program " + program + " has ended without calling InitDaemon")
	}()
	<-d.ready
	return d
}

// InitDaemon is called by a program's main function, and doesn't return.
func InitDaemon(factory interface{}) {
	found, _ := starting.LoadAndDelete(currentProcess())
	d := found.(*Daemon)
	d.begin(factory)
	close(d.ready)
	runtime.Goexit()
}

// Serve handles a request inside the daemon. It fails as soon as the daemon is killed.
func (d *Daemon) Serve(handle func() ([]byte, bool)) ([]byte, bool) {
	if d.process.isKilled() {
		return nil, false
	}
	var reply []byte
	done := make(chan bool, 1)
	go func() {
		d.process.enter()
		var ok bool
		reply, ok = handle()
		done <- ok
	}()
	select {
	case ok := <-done:
		return reply, ok && !d.process.isKilled()
	case <-d.killed:
		return nil, false
	}
}

// Kill stops each of the daemon's goroutines at its next StopIfKilled.
func (d *Daemon) Kill() {
	if atomic.CompareAndSwapInt32(&d.process.killed, 0, 1) {
		close(d.killed)
	}
}

// InTester handles a daemon's request to the tester. Meanwhile the goroutine can't be stopped, as it may hold the tester's locks.
func InTester(handle func() ([]byte, bool)) ([]byte, bool) {
	StopIfKilled()
	defer StopIfKilled()
	defer (*process)(nil).enter()()
	return handle()
}

// daemonFlags holds the names of the flags that daemons have been given.
var daemonFlags = struct {
	sync.Mutex
	names map[string]bool
}{names: map[string]bool{}}

// setFlags gives options such as --max-raft-state=1000 to the next daemon. All daemons share the flags' variables, so a flag
// is written only if it changes: the servers of another group may be reading it.
func setFlags(options []string) {
	daemonFlags.Lock()
	defer daemonFlags.Unlock()
	given := map[string]string{}
	for _, option := range options {
		parts := append(strings.SplitN(strings.TrimLeft(option, "-"), "=", 2), "true")
		given[parts[0]], daemonFlags.names[parts[0]] = parts[1], true
	}
	for name := range daemonFlags.names {
		f := flag.Lookup(name)
		if f == nil {
			panic(fmt.Sprintf("raft-trace: the tester gives a server the options %q, but there is no flag -%s", options, name))
		}
		value, ok := given[name]
		if !ok {
			value = f.DefValue
		}
		if f.Value.String() != value {
			if err := f.Value.Set(value); err != nil {
				panic(fmt.Sprintf("raft-trace: the tester gives a server the option -%s=%s: %v", name, value, err))
			}
		}
	}
}
