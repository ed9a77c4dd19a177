// Whether a trace is of any use.

package main

import (
	"bufio"
	"bytes"
	"os"
)

// hasServers says whether a server boots in a trace.
func hasServers(path string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	for lines := bufio.NewReader(file); ; {
		line, err := lines.ReadBytes('\n')
		if boots := bytes.Contains(line, []byte(`"e":"boot"`)); boots || err != nil {
			return boots
		}
	}
}
