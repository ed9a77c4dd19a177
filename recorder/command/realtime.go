// Runs the tests in real time.

package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strings"
)

// runInRealTime runs the tests once and shows their output. It returns the exit code.
func runInRealTime(program string, packages []goPackage, o options) int {
	signal.Ignore(os.Interrupt) // Ctrl+C ends the tests. What they have recorded until then is still of use.
	command := exec.Command(program, append([]string{"-test.v", "-test.failfast"}, o.testFlags...)...)
	command.Env = append(os.Environ(), "RAFT_TRACE_FOLDER="+o.outFolder)
	output, err := command.StdoutPipe()
	must(err)
	command.Stderr = command.Stdout
	must(command.Start())
	r := &report{}
	for lines := bufio.NewReader(output); ; {
		line, err := lines.ReadString('\n')
		if r.read(strings.TrimRight(line, "\r\n")) {
			fmt.Print(line)
		}
		if err != nil {
			break
		}
	}
	err = command.Wait()
	r.appendVerdicts(o.outFolder)
	return r.summary(packages, o, err)
}
