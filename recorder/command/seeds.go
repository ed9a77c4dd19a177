// -fast: runs the tests on virtual time, where the clock jumps whenever all goroutines wait.

package main

import (
	"fmt"
	"io/ioutil"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"time"
)

// maxKeptBytes is how much the traces of earlier seeds may take together.
const maxKeptBytes = 500 << 20

// A seedSearch keeps the traces of the newest seed in the output folder, and those of earlier ones in its folder "seeds".
type seedSearch struct {
	options
	newest                []*testRun
	kept, lost, keptBytes int
}

var keptName = regexp.MustCompile(`^seed-\d+-Test\w*\.ndjson$`)

func (s *seedSearch) keptFolder() string { return filepath.Join(s.outFolder, "seeds") }

// trySeeds runs the tests with one seed after the other, until one fails.
func trySeeds(program string, packages []goPackage, o options) int {
	s := &seedSearch{options: o}
	old, _ := ioutil.ReadDir(s.keptFolder())
	for _, file := range old {
		if keptName.MatchString(file.Name()) { // It may be a trace of code that has changed since.
			must(os.Remove(filepath.Join(s.keptFolder(), file.Name())))
		}
	}
	tests := chosenTests(packages, o)
	ctx, stop := untilInterrupted()
	defer stop()
	runEach(ctx, program, tests, o.seeds, o, func(a *testRun) bool {
		if a.test == tests[0] {
			s.keepNewest()
		}
		s.newest = append(s.newest, a)
		if a.test != tests[len(tests)-1] && !a.failed {
			return true
		}
		return s.printNewest()
	})
	if ctx.Err() != nil && len(s.newest) == 0 {
		fatalf("stopped before any test had ended.")
	}
	code := s.saveAndReport(packages)
	if ctx.Err() != nil && code == 0 {
		fatalf("stopped before all seeds were tried.")
	}
	return code
}

func (s *seedSearch) newestReport() *report {
	r := &report{}
	for _, a := range s.newest {
		r.results = append(r.results, a.results...)
	}
	return r
}

// printNewest prints a line about a seed. It returns false if no test was run.
func (s *seedSearch) printNewest() bool {
	r, status := s.newestReport(), "passed"
	if len(r.results) == 0 {
		return false
	}
	virtual, took := 0.0, time.Duration(0)
	for _, one := range r.results {
		virtual += one.seconds
	}
	for _, a := range s.newest {
		if took += a.took; a.failed {
			status = "FAILED"
		}
	}
	fmt.Printf("seed %-5d %s  %4.0f s of tests in %.1f s\n", s.newest[0].seed, status, virtual, took.Seconds())
	return true
}

// keepNewest makes room for the next seed.
func (s *seedSearch) keepNewest() {
	for _, a := range s.newest {
		info, err := os.Stat(tracePath(a.folder, a.test))
		if err != nil {
			continue // This test used no network.
		}
		if s.keptBytes += int(info.Size()); s.keptBytes > maxKeptBytes {
			s.lost++
			must(os.Remove(tracePath(a.folder, a.test)))
			continue
		}
		s.kept++
		must(os.MkdirAll(s.keptFolder(), 0755))
		moveFile(tracePath(a.folder, a.test), tracePath(s.keptFolder(), fmt.Sprintf("seed-%d-%s", a.seed, a.test)))
	}
	s.newest = nil
}

// moveFile also works between two disks. It does nothing if there is no such file.
func moveFile(from, to string) {
	if os.Rename(from, to) == nil {
		return
	}
	if text, err := ioutil.ReadFile(from); err == nil {
		must(ioutil.WriteFile(to, text, 0644))
		must(os.Remove(from))
	}
}

// saveAndReport keeps the traces of the newest seed, and says how to repeat it if it has failed.
func (s *seedSearch) saveAndReport(packages []goPackage) int {
	r, failed := s.newestReport(), false
	for _, a := range s.newest {
		moveFile(tracePath(a.folder, a.test), tracePath(s.outFolder, a.test))
		failed = failed || a.failed
	}
	if one := r.failed(); one != nil {
		fmt.Printf("\n%s\n", strings.Join(one.output, "\n"))
	}
	code := r.summary(packages, s.options, failed)
	if s.kept+s.lost > 0 {
		fmt.Fprintf(os.Stderr, "\nA test can pass although a rule of Raft is broken, and this program checks no rules. It has kept %d traces of earlier seeds.\n", s.kept)
		if s.lost > 0 {
			fmt.Fprintf(os.Stderr, "%d more didn't fit into %d MB, and are lost.\n", s.lost, maxKeptBytes>>20)
		}
		fmt.Fprintf(os.Stderr, "  raft-playground trace %s\nchecks them all. `raft-playground record` checks each seed while it records.\n",
			shellQuote(relativePath(s.outFolder)))
	}
	if code == 1 {
		last := s.newest[len(s.newest)-1]
		_, ownPath, _, _ := runtime.Caller(0)
		repeatCommand := []string{"go run", shellQuote(relativePath(ownPath)), "-fast", "1", "-seed", strconv.Itoa(last.seed), "-run", last.test}
		fmt.Fprintf(os.Stderr, "\nSeed %d fails every time. To run it again, for example after a change:\n  %s\n", last.seed,
			strings.Join(append(repeatCommand, s.repeatFlags...), " "))
	}
	return code
}
