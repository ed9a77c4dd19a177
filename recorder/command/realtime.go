// Runs the tests in real time.

package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strings"
)

// runInRealTime runs the tests once and shows their output. It returns the exit code.
func runInRealTime(program string, packages []goPackage, o options) int {
	ctx, stop := untilInterrupted() // Ctrl+C ends the tests. What they have recorded until then is still of use.
	defer stop()
	command := exec.Command(program, append([]string{"-test.v", "-test.failfast"}, o.testFlags...)...)
	command.Env = o.environment(o.outFolder, 0)
	output, err := command.StdoutPipe()
	must(err)
	command.Stderr = command.Stdout
	must(command.Start())
	go func() {
		<-ctx.Done()
		command.Process.Signal(os.Interrupt) // in case that only this program was told to stop
	}()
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
	return r.summary(packages, o, err != nil)
}
