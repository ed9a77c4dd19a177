// The installed Go, and whether it can do what the options ask for.

package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
)

// A toolchain holds the fields of `go env` that the recorder needs.
type toolchain struct{ GOVERSION, GOROOT, GOOS, GOMOD, GOPATH string }

func findToolchain() (c toolchain) {
	text, err := exec.Command("go", "env", "-json").Output()
	if err != nil {
		fatalf("the command `go env` fails: %v", err)
	}
	must(json.Unmarshal(text, &c))
	return c
}

// hasModule says whether Go uses a go.mod in this folder.
func (c toolchain) hasModule() bool { return c.GOMOD != "" && c.GOMOD != os.DevNull }

// minor is the 23 of go1.23.5. A version that is not released yet counts as new.
func (c toolchain) minor() int {
	if m := regexp.MustCompile(`^go1\.(\d+)`).FindStringSubmatch(c.GOVERSION); m != nil {
		n, _ := strconv.Atoi(m[1])
		return n
	}
	return 99
}

// check ends the program if this Go can't run with these options.
func (c toolchain) check(o options) {
	needs := func(minor int, what string) {
		if c.minor() < minor {
			fatalf("%s needs Go 1.%d or newer, and this is %s. Install a new one from https://go.dev/dl", what, minor, c.GOVERSION)
		}
	}
	needs(19, "recording")
	if !o.virtual() {
		return
	}
	needs(22, "virtual time")
	if c.GOOS == "windows" && !o.wasm {
		fatalf("-fast doesn't work on Windows, because Go has no virtual time there. Use WSL, or -wasm, or leave out -fast.")
	}
	for _, option := range o.buildFlags {
		if strings.HasPrefix(option, "-race") {
			fatalf("-race works only in real time. Leave it out, or leave out -fast and -wasm.")
		}
	}
}
