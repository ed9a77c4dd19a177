// Records why a test fails, and where the goroutines are at that moment.

package rafttrace

import (
	"fmt"
	"os"
	"strings"
)

// Failf is called with the arguments of t.Fatalf and the like. It returns arguments that print the same.
func Failf(format string, values ...interface{}) (string, interface{}) {
	return "%s", failed(fmt.Sprintf(format, values...))
}

// Fail does the same for log.Fatal.
func Fail(values ...interface{}) string { return failed(fmt.Sprint(values...)) }

// Failln does the same for t.Fatal and log.Fatalln.
func Failln(values ...interface{}) string {
	return failed(strings.TrimSuffix(fmt.Sprintln(values...), "\n"))
}

func failed(message string) string {
	reportFailure("failure", message, false)
	return message
}

// failureMark begins a line of output for the command, which puts it into the verdict. See command/report.go.
const failureMark = "raft-trace failure: "

// reportFailure writes the stacks, unless the test has failed before, and tells the command.
func reportFailure(why, message string, hang bool) {
	const maxCharacters = 1000
	if characters := []rune(strings.TrimSpace(message)); len(characters) > maxCharacters {
		message = string(characters[:maxCharacters]) + "…"
	}
	l := line{}.json("message", string(appendQuoted(nil, strings.TrimSpace(message))))
	if hang {
		l = l.boolean("hang", true)
	}
	if t := currentRecording(); t != nil && watch.isFirstFailure() {
		stacks := allStacks()
		t.mu.Lock()
		closed, size := t.closed, t.size
		t.closed, t.size = false, 0 // These lines matter most in a trace that is full.
		for _, f := range stacks[0].frames {
			if sourceFiles[f.File] != nil && !strings.Contains(f.Function, "Fatalf(") {
				l = l.at(t.placeAt(f.File, f.Line))
				break
			}
		}
		t.writeStacks(why, stacks)
		t.closed, t.size = closed, size
		t.mu.Unlock()
	}
	fmt.Fprintf(os.Stdout, "%s%s\n", failureMark, appendObject(nil, l))
}
