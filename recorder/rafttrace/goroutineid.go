// Tells goroutines apart. That is needed at every Lock, Unlock and assignment, so it has to be fast.

package rafttrace

import (
	"bytes"
	"runtime"
	"strconv"
	"unsafe"
)

// goroutineID returns the number that the calling goroutine has in stack traces. faketime.go and FindGoroutineID replace it.
var goroutineID = idInStackTrace

// idInStackTrace takes several microseconds, because Go formats the whole stack.
func idInStackTrace() int64 {
	var text [40]byte
	id, _ := strconv.ParseInt(string(bytes.Fields(text[:runtime.Stack(text[:], false)])[1]), 10, 64)
	return id
}

// A descriptor is the beginning of the runtime's struct g, which is longer than this in every version of Go.
type descriptor [32]int64

//go:norace
//go:nocheckptr
func wordOf(g unsafe.Pointer, i int) int64 { return (*descriptor)(g)[i] }

// G points to such a struct.
type G = unsafe.Pointer

// FindGoroutineID is called while the program starts, with a function that returns the running goroutine's struct g. Where
// that has the number depends on the version of Go. If not exactly one word fits in three goroutines, the slow way stays.
func FindGoroutineID(running func() G) {
	const tries = 3
	var fits [len(descriptor{})]int
	for i := 0; i < tries; i++ {
		done := make(chan struct{})
		go func() {
			defer close(done)
			id := idInStackTrace()
			for word := range fits {
				if wordOf(running(), word) == id {
					fits[word]++
				}
			}
		}()
		<-done
	}
	var found []int
	for word, times := range fits {
		if times == tries {
			found = append(found, word)
		}
	}
	if len(found) == 1 {
		goroutineID = func() int64 { return wordOf(running(), found[0]) }
	}
}
