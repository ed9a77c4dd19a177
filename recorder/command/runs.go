// Runs each test in a program of its own, so that its run depends on nothing but the seed.

package main

import (
	"context"
	"io/ioutil"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// A testRun is a run of one test with one seed. In real time, the seed only counts the rounds.
type testRun struct {
	seed     int
	test     string
	folder   string // for its trace
	results  []*result
	failed   bool
	canceled bool // It was stopped from outside, and says nothing about the test.
	took     time.Duration
}

// realTimeLimit ends a test on virtual time that can't end itself, because one goroutine never lets the others run.
const realTimeLimit = 10 * time.Minute

// environment returns the variables that the test program needs.
func (o options) environment(folder string, seed int) []string {
	variables := append(os.Environ(), "RAFT_TRACE_FOLDER="+folder)
	if !o.virtual() {
		return append(variables, "RAFT_TIMEOUT="+o.timeout.String())
	}
	// These settings make a run repeatable. The garbage collector would change the order of goroutines. The time zone shows in
	// the lines of package log. With AES instructions, maps would iterate in another order than in the page.
	return append(variables, "RAFT_SEED="+strconv.Itoa(seed), "TZ=UTC",
		"GOMAXPROCS=1", "GODEBUG=asyncpreemptoff=1,cpu.aes=off", "GOGC=off", "GOMEMLIMIT=2GiB")
}

func (a *testRun) run(ctx context.Context, program string, o options) {
	began := time.Now()
	must(os.MkdirAll(a.folder, 0755))
	output, err := os.Create(filepath.Join(a.folder, a.test+".txt")) // A pipe would wake this program for each print.
	must(err)
	defer os.Remove(output.Name())
	args := append([]string{}, o.testFlags...) // a copy, because several tests run at once
	command := exec.Command(program, append(args, "-test.v", "-test.run=^"+a.test+"$")...)
	command.Env, command.Stdout, command.Stderr = o.environment(a.folder, a.seed), output, output
	must(command.Start())
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	var tooLong <-chan time.Time
	limit := realTimeLimit
	if 5*o.deadline > limit {
		limit = 5 * o.deadline
	}
	if o.virtual() {
		tooLong = time.After(limit)
	}
	lastWords := ""
	select {
	case err = <-ended:
		a.canceled = err != nil && err.Error() == "signal: interrupt" // Ctrl+C reaches all programs of the terminal.
	case <-tooLong:
		command.Process.Kill()
		err = <-ended
		lastWords = "\n" + failureMark + `{"hang":true,"message":"still running after ` + limit.String() + ` of real time"}`
	case <-ctx.Done():
		if a.canceled = o.virtual(); a.canceled || command.Process.Signal(os.Interrupt) != nil { // In real time, it writes its stacks first.
			command.Process.Kill()
		}
		err = <-ended
	}
	a.failed, a.took = err != nil, time.Since(began)
	must(output.Close())
	text, err := ioutil.ReadFile(output.Name())
	must(err)
	r := &report{}
	for _, line := range strings.Split(string(stripFaketimeHeaders(text))+lastWords, "\n") {
		r.read(line)
	}
	if a.failed && len(r.results) == 0 { // It has ended before the test began, such as by a panic in init.
		for _, line := range strings.Split("=== RUN "+a.test+"\n"+string(stripFaketimeHeaders(text)), "\n") {
			r.read(line)
		}
	}
	r.appendVerdicts(a.folder)
	for _, one := range r.results {
		one.output = one.excerpt() // Debug prints can take hundreds of megabytes.
	}
	a.results = r.results
}

// stripFaketimeHeaders removes the header that faketime puts before each write to stdout or stderr: 0 0 P B, 8 bytes of time, 4 bytes of length.
func stripFaketimeHeaders(b []byte) (text []byte) {
	for len(b) >= 16 && string(b[:4]) == "\x00\x00PB" {
		n := int(b[12])<<24 | int(b[13])<<16 | int(b[14])<<8 | int(b[15])
		b = b[16:]
		if n > len(b) {
			n = len(b)
		}
		text = append(text, b[:n]...)
		b = b[n:]
	}
	return append(text, b...)
}

// untilInterrupted returns a context that ends at Ctrl+C.
func untilInterrupted() (context.Context, context.CancelFunc) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
}

// runEach runs the tests with one seed after the other, on virtual time with all processors. It hands over the runs in order,
// until one has failed, the context ends, or take returns false. No program is left running.
func runEach(ctx context.Context, program string, tests []string, seeds int, o options, take func(*testRun) bool) {
	ctx, cancel := context.WithCancel(ctx)
	slots := make(chan bool, 1)
	if o.virtual() {
		slots = make(chan bool, runtime.GOMAXPROCS(0))
	}
	// While a slow test runs, the other processors go on with those after it.
	queue := make(chan chan *testRun, 16*cap(slots))
	starting, stopStarting := context.WithCancel(ctx)
	defer stopStarting()
	var running sync.WaitGroup
	go func() {
		defer close(queue)
		for i := 0; len(tests) > 0 && i/len(tests) < seeds; i++ {
			if slots <- true; starting.Err() != nil {
				return
			}
			seed := o.seed + i/len(tests)
			a := &testRun{seed: seed, test: tests[i%len(tests)], folder: filepath.Join(temporaryFolder, "seed-"+strconv.Itoa(seed))}
			done := make(chan *testRun, 1)
			running.Add(1)
			go func() {
				defer running.Done()
				if a.run(ctx, program, o); a.failed {
					stopStarting()
				}
				done <- a
				<-slots
			}()
			queue <- done
		}
	}()
	for done := range queue {
		if a := <-done; a.canceled || !take(a) || a.failed {
			break
		}
	}
	cancel()
	for range queue {
	}
	running.Wait()
}
