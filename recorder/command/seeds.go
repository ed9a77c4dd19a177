// -fast: runs the tests on virtual time, where the clock jumps whenever all goroutines wait.

package main

import (
	"context"
	"fmt"
	"io/ioutil"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"
)

// A seedRun is a run of the tests with one seed.
type seedRun struct {
	seed   int
	folder string
	report *report
	took   time.Duration
	err    error
}

// realTimeLimit is how much real time a test may take on virtual time.
const realTimeLimit = 2 * time.Minute

// run starts the program again for each test, so that a test's run depends on nothing but the seed.
func (a *seedRun) run(ctx context.Context, program string, tests []string, o options) {
	must(os.MkdirAll(a.folder, 0755))
	a.report = &report{}
	began := time.Now()
	for i := 0; i < len(tests) && a.err == nil; i++ {
		a.runTest(ctx, program, tests[i], o)
	}
	a.took = time.Since(began)
}

func (a *seedRun) runTest(ctx context.Context, program, test string, o options) {
	limited, cancel := context.WithTimeout(ctx, realTimeLimit)
	defer cancel()
	args := append([]string{}, o.testFlags...) // a copy, because several seeds run at once
	args = append(args, "-test.v", "-test.timeout=0", "-test.run=^"+test+"$")
	command := exec.CommandContext(limited, program, args...)
	// These settings make a run repeatable. The garbage collector would change the order of goroutines. The time zone shows in
	// the lines of package log. With AES instructions, maps would iterate in another order than in the page.
	command.Env = append(os.Environ(), "RAFT_TRACE_FOLDER="+a.folder, "RAFT_SEED="+strconv.Itoa(a.seed), "TZ=UTC",
		"GOMAXPROCS=1", "GODEBUG=asyncpreemptoff=1,cpu.aes=off", "GOGC=off", "GOMEMLIMIT=2GiB")
	output, err := command.CombinedOutput()
	a.err = err
	for _, line := range strings.Split(string(stripFaketimeHeaders(output)), "\n") {
		a.report.read(line)
	}
	if limited.Err() == context.DeadlineExceeded && a.report.running != nil {
		a.report.running.output = append(a.report.running.output, "raft-trace: still running after 2 minutes of real time")
	}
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

// trySeeds runs the tests with one seed after the other, as many at once as there are processors, until one fails.
func trySeeds(program, folder string, packages []goPackage, o options) int {
	tests := chosenTests(packages, o)
	ctx, cancel := context.WithCancel(context.Background())
	done := make([]chan *seedRun, o.seeds)
	for i := range done {
		done[i] = make(chan *seedRun, 1)
	}
	var running sync.WaitGroup
	slots := make(chan bool, runtime.NumCPU())
	running.Add(1)
	go func() {
		defer running.Done()
		for i := range done {
			slots <- true
			if ctx.Err() != nil {
				return
			}
			a := &seedRun{seed: o.seed + i, folder: filepath.Join(folder, "seed-"+strconv.Itoa(o.seed+i))}
			running.Add(1)
			go func(i int) {
				defer running.Done()
				a.run(ctx, program, tests, o)
				done[i] <- a
				<-slots
			}(i)
		}
	}()
	var last *seedRun
	for _, one := range done {
		if last != nil {
			must(os.RemoveAll(last.folder))
		}
		last = <-one
		if len(last.report.results) == 0 {
			break
		}
		virtual := 0.0
		for _, test := range last.report.results {
			virtual += test.seconds
		}
		status := "passed"
		if last.err != nil {
			status = "FAILED"
		}
		fmt.Printf("seed %-5d %s  %4.0f s of tests in %.1f s\n", last.seed, status, virtual, last.took.Seconds())
		if last.err != nil {
			break
		}
	}
	cancel()
	running.Wait()
	return last.saveAndReport(packages, o)
}

// saveAndReport keeps the traces of this run, and says how to repeat it.
func (a *seedRun) saveAndReport(packages []goPackage, o options) int {
	a.report.appendVerdicts(a.folder)
	for _, one := range a.report.results {
		if text, err := ioutil.ReadFile(tracePath(a.folder, one.test)); err == nil {
			must(ioutil.WriteFile(tracePath(o.outFolder, one.test), text, 0644))
		}
	}
	if failed := a.report.failed(); failed != nil {
		fmt.Printf("\n%s\n", strings.Join(failed.excerpt(), "\n"))
	}
	code := a.report.summary(packages, o, a.err)
	if a.err != nil && code == 1 {
		_, ownPath, _, _ := runtime.Caller(0)
		repeatCommand := []string{"go run", shellQuote(relativePath(ownPath)), "-fast", "1", "-seed", strconv.Itoa(a.seed), "-run", a.report.failed().test}
		fmt.Fprintf(os.Stderr, "\nSeed %d fails every time. To run it again, for example after a change:\n  %s\n", a.seed,
			strings.Join(append(repeatCommand, o.repeatFlags...), " "))
	}
	return code
}
