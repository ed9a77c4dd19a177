// Gives the library a fast way to tell goroutines apart in real time, where Go's runtime isn't patched.

package main

import "path/filepath"

// loadG is the assembly that returns the running goroutine's struct g, by processor. https://go.dev/doc/asm says where it is.
var loadG = map[string]string{
	"amd64": "MOVQ (TLS), AX\n\tMOVQ AX, ret+0(FP)",
	"arm64": "MOVD g, R0\n\tMOVD R0, ret+0(FP)",
}

// addRunningGoroutine adds that function to this file's package. It can't be in rafttrace, because the assembler needs a folder
// that exists.
func (s *source) addRunningGoroutine(files overlay, compiler toolchain) {
	if code, ok := loadG[compiler.GOARCH]; ok {
		const noSplit = "4"
		files.add(filepath.Join(filepath.Dir(s.path()), "rafttrace_goroutine.s"), []byte("TEXT ·rafttraceG(SB), "+noSplit+", $0-8\n\t"+code+"\n\tRET\n"))
		s.addToEnd("func rafttraceG() rafttrace.G\nfunc init() { rafttrace.FindGoroutineID(rafttraceG) }")
	}
}
