// Finds the message with which a test has failed. src/userCode/wasi/output.ts must find the same.

package main

import (
	"regexp"
	"strings"
)

// failureMark begins the line in which the library reports a failure. See rafttrace/failure.go.
const failureMark = "raft-trace failure: "

type failure struct {
	Message string
	Hang    bool // The recorder has ended the test.
	At      int  // the id of a place
}

var (
	panicLine  = regexp.MustCompile(`^(panic: .*?|fatal error: .*?)(?: \[recovered.*\])?$`)
	raceAccess = regexp.MustCompile(`(?i)^(?:previous )?(?:atomic )?(read|write) at 0x`)
	raceFrame  = regexp.MustCompile(`([^/\s]+\.go:\d+) \+0x`)
	// What the packages testing and log put before a message.
	testPrefix = regexp.MustCompile(`^ +\S+\.go:\d+: `)
	logPrefix  = regexp.MustCompile(`^(\d{4}/\d\d/\d\d )?(\d\d:\d\d:[\d.]+ )?(\S+\.go:\d+: )?`)
)

// crashMessage returns the first panic or data race in a test's output, or "".
func crashMessage(output []string) string {
	for i, line := range output {
		if m := panicLine.FindStringSubmatch(line); m != nil {
			return m[1]
		}
		if line == "WARNING: DATA RACE" {
			return raceMessage(output[i:])
		}
	}
	return ""
}

// raceMessage names the two lines of a report of the race detector.
func raceMessage(report []string) string {
	var accesses []string
	kind := ""
	for i := 1; i < len(report) && len(accesses) < 2; i++ {
		inGo := strings.HasPrefix(report[i-1], "  runtime.") || strings.HasPrefix(report[i-1], "  reflect.") || strings.HasPrefix(report[i-1], "  encoding/")
		if m := raceAccess.FindStringSubmatch(report[i]); m != nil {
			kind = strings.ToLower(m[1])
		} else if m := raceFrame.FindStringSubmatch(report[i]); m != nil && kind != "" && !inGo {
			accesses, kind = append(accesses, kind+" at "+m[1]), ""
		}
	}
	return strings.TrimSuffix("DATA RACE: "+strings.Join(accesses, ", "), ": ")
}

// findMessage completes the failure of a test that has ended. The library reports only the usual ways to fail.
func (r *result) findMessage() {
	if r.verdict != "fail" {
		r.failure = failure{}
		return
	}
	if r.failure.Message == "" {
		r.failure.Message = crashMessage(r.output)
	}
	reported := false // by package testing. If not, the program has ended at its last line, as with a logger's Fatal.
	for i := len(r.output) - 1; i >= 0 && r.failure.Message == ""; i-- {
		if line := r.output[i]; verdictLine.MatchString(line) {
			reported = true
		} else if !reported {
			r.failure.Message = strings.TrimSpace(logPrefix.ReplaceAllString(line, ""))
		} else if testPrefix.MatchString(line) {
			r.failure.Message = testPrefix.ReplaceAllString(line, "")
		}
	}
}
