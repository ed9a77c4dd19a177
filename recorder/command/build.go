// Compiles the tests with the overlay.

package main

import (
	"fmt"
	"os"
	"os/exec"
)

// build writes the test program. If that fails, it prints why and returns false.
func build(program, overlay string, o options) bool {
	fmt.Fprintln(os.Stderr, "raft-trace: compiling your tests ...")
	args := append([]string{"test", "-c", "-vet=off", "-overlay", overlay, "-o", program}, o.buildFlags...)
	if o.virtual() {
		args = append(args, "-tags=faketime", "-trimpath")
	}
	command := exec.Command("go", append(args, ".")...)
	command.Env = os.Environ()
	if o.virtual() {
		command.Env = append(command.Env, "CGO_ENABLED=0")
	}
	if o.wasm {
		command.Env = append(command.Env, "GOOS=wasip1", "GOARCH=wasm")
	}
	text, err := command.CombinedOutput()
	if err == nil {
		return true
	}
	// Compile again without the overlay, to learn whether the error is in the user's code or in the recorder.
	args = append([]string{"test", "-c", "-vet=off", "-o", os.DevNull}, o.buildFlags...)
	if plainOutput, err := exec.Command("go", append(args, ".")...).CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "%s\nraft-trace: your code doesn't compile yet. Correct the errors above first.\n", plainOutput)
		return false
	}
	fmt.Fprintf(os.Stderr, "%s\nraft-trace: your code compiles, but not together with the recorder. That is a mistake in raft-trace.go.\n"+
		"Please report it with the lines above.\n", text)
	return false
}
