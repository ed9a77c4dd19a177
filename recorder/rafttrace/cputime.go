//go:build faketime && !wasm

// Reads the one clock that virtual time doesn't replace, and that other programs on the computer don't advance.

package rafttrace

import (
	"syscall"
	"time"
)

func init() {
	processorTime = func() time.Duration {
		var usage syscall.Rusage
		syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
}
