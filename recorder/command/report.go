// Reads the tests' output, and reports the results in the traces and to the user.

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// A result is what one test printed and how it ended.
type result struct {
	test, verdict string
	seconds       float64 // 0 if the program ended within the test
	output        []string
	failure       failure // the first one
}

// A report reads the output of a test program line by line.
type report struct {
	results []*result
	running *result
}

var verdictLine = regexp.MustCompile(`--- (PASS|FAIL|SKIP): (\S+) \(([0-9.]+)s\)`)

// read takes one line of output. It returns whether to show it: lines that only name the running test are hidden.
func (r *report) read(line string) bool {
	if strings.HasPrefix(line, "=== ") {
		if f := strings.Fields(line); f[1] == "RUN" && !strings.Contains(f[2], "/") {
			r.running = &result{test: f[2], verdict: "fail"}
			r.results = append(r.results, r.running)
		}
		return false
	}
	if at := strings.Index(line, failureMark); at >= 0 {
		if r.running != nil && r.running.failure.Message == "" && crashMessage(r.running.output) == "" {
			json.Unmarshal([]byte(line[at+len(failureMark):]), &r.running.failure)
		}
		return false
	}
	if m := verdictLine.FindStringSubmatch(line); m != nil {
		for _, one := range r.results {
			if one.test == m[2] {
				one.verdict = strings.ToLower(m[1])
				one.seconds, _ = strconv.ParseFloat(m[3], 64)
				one.output = append(one.output, line)
			}
		}
	} else if r.running != nil && line != "PASS" && line != "FAIL" && strings.TrimSpace(line) != "" {
		r.running.output = append(r.running.output, line)
	}
	return true
}

// failed returns the first test that failed, or nil.
func (r *report) failed() *result {
	for _, one := range r.results {
		if one.verdict == "fail" {
			return one
		}
	}
	return nil
}

// Memory addresses and goroutine numbers in stack traces. They are left out because they differ between computers.
var addressLine = regexp.MustCompile(`^(\[signal |goroutine \d+ )`)
var address = regexp.MustCompile(`\(\{?(0x|\.\.\.)[^()]*\)$| \+0x[0-9a-f]+$| in goroutine \d+$`)

// excerpt returns the first lines of a panic, or else the last lines of the output.
// src/userCode/wasi/program.ts must choose the same lines, so that the page writes the same trace.
func (r *result) excerpt() []string {
	const maxLines, maxCharacters = 12, 300
	here, _ := os.Getwd()
	lines, panicked := []string{}, -1
	for _, line := range r.output {
		if addressLine.MatchString(line) {
			continue
		}
		if panicked < 0 && (strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ") || strings.HasPrefix(line, "WARNING: DATA RACE")) {
			panicked = len(lines)
		}
		line = address.ReplaceAllString(line, "")
		line = strings.Replace(line, filepath.Dir(here)+string(filepath.Separator), "", -1) // Keep the user's folder names out of the trace.
		if characters := []rune(line); len(characters) > maxCharacters {
			line = string(characters[:maxCharacters]) + "…"
		}
		lines = append(lines, line)
	}
	if panicked >= 0 {
		lines = lines[panicked:]
		if len(lines) > maxLines {
			lines = lines[:maxLines]
		}
	}
	if len(lines) > maxLines {
		lines = lines[len(lines)-maxLines:]
	}
	return lines
}

// appendVerdicts adds the verdicts to the traces in a folder.
func (r *report) appendVerdicts(folder string) {
	for _, one := range r.results {
		one.findMessage()
		file, err := os.OpenFile(tracePath(folder, one.test), os.O_APPEND|os.O_WRONLY, 0)
		if err != nil {
			continue // This test used no network.
		}
		verdict := map[string]interface{}{"e": "verdict", "verdict": one.verdict, "said": one.excerpt()}
		if one.seconds > 0 {
			verdict["seconds"] = one.seconds
		}
		if one.failure.Message != "" {
			verdict["message"] = one.failure.Message
		}
		if one.failure.Hang {
			verdict["hang"] = true
		}
		if one.failure.At != 0 {
			verdict["at"] = one.failure.At
		}
		line := json.NewEncoder(file)
		line.SetEscapeHTML(false)
		must(line.Encode(verdict))
		must(file.Close())
	}
}

func tracePath(folder, test string) string { return filepath.Join(folder, test+".ndjson") }

// summary says in plain words what happened and what to do next. It returns the exit code.
func (r *report) summary(packages []goPackage, o options, failed bool) int {
	say := func(format string, values ...interface{}) { fmt.Fprintf(os.Stderr, format+"\n", values...) }
	if len(r.results) == 0 {
		say("\nraft-trace: no test was run. The tests in this folder are:\n  %s", strings.Join(testNames(packages), "\n  "))
		return 2
	}
	say("")
	traceToOpen := ""
	for _, one := range r.results {
		status := map[string]string{"pass": "passed", "fail": "FAILED", "skip": "skipped"}[one.verdict]
		path := tracePath(o.outFolder, one.test)
		if _, err := os.Stat(path); err != nil {
			path = "(nothing recorded: it doesn't use the network)"
		} else if !hasServers(path) {
			path = "(nothing to see: no server was started, by Make or by a service's StartServer, after the test had made its network)"
		} else if traceToOpen == "" || one.verdict == "fail" {
			traceToOpen = path
		}
		took := ""
		if one.seconds > 0 {
			took = fmt.Sprintf("%.1f s", one.seconds)
		}
		say("%-8s %8s  %-34s %s", status, took, one.test, relativePath(path))
	}
	if traceToOpen != "" {
		say("\nTo see what happened, drop this file on the page of Raft Playground:\n  %s", traceToOpen)
	}
	if failed {
		return 1
	}
	return 0
}

// relativePath shortens a path that is in this folder.
func relativePath(path string) string {
	here, _ := os.Getwd()
	return strings.TrimPrefix(path, here+string(filepath.Separator))
}
