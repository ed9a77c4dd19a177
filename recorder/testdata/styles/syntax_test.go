package raft

import "testing"

func TestSyntax(t *testing.T) {
	c := makeCluster(t, 1, true, false)
	defer c.cleanup()
	if got := c.servers[0].useSyntax(); got != 6 {
		t.Fatalf("the recorder has changed what the program does: %d", got)
	}
}
