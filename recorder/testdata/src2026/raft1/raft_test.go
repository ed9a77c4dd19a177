package raft

import (
	"sync/atomic"
	"testing"
	"time"

	tester "6.5840/tester1"
)

type Cluster struct {
	*tester.Group
	t       *testing.T
	applied [3]atomic.Int64
}

func (c *Cluster) Note(a Applied, _ *bool) { c.applied[a.Server].Store(int64(a.Index)) }

func makeCluster(t *testing.T, options ...string) *Cluster {
	c := &Cluster{t: t}
	c.Group = tester.MakeGroup(len(c.applied), "raft1d", options, c)
	return c
}

// one waits until all servers that run have applied a command. It returns the leader that took it.
func (c *Cluster) one(command int) int {
	for try := range 100 {
		leader, index := try%len(c.Daemons), 0
		if d := c.Daemons[leader]; d != nil && d.Call("Remote.Propose", command, &index) && index > 0 && c.allApply(index) {
			return leader
		}
		time.Sleep(30 * time.Millisecond)
	}
	c.t.Fatalf("one(%v) failed to reach agreement", command)
	return -1
}

func (c *Cluster) allApply(index int) bool {
	deadline := time.Now().Add(2 * time.Second)
	for i, d := range c.Daemons {
		for ; d != nil && c.applied[i].Load() < int64(index); time.Sleep(10 * time.Millisecond) {
			if time.Now().After(deadline) {
				return false
			}
		}
	}
	return true
}

func TestSnapshotD(t *testing.T) {
	c := makeCluster(t, "--max-raft-state=1")
	defer c.Cleanup()
	old := c.one(1)
	c.Crash(old)
	for i := 2; i <= 7; i++ {
		c.one(i)
	}
	c.Start(old)
	c.one(8)
	if c.SnapshotSize(old) == 0 {
		t.Fatal("the server that came back has no snapshot")
	}
}

// TestAgreementB comes second, to show that the option of the first test is gone.
func TestAgreementB(t *testing.T) {
	c := makeCluster(t)
	defer c.Cleanup()
	for i := 1; i <= 6; i++ {
		c.one(i)
	}
	if c.SnapshotSize(0) > 0 {
		t.Fatal("there is a snapshot, but none was asked for")
	}
}
