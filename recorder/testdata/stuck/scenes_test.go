package raft

import (
	"testing"
	"time"
)

// Short tests that a right Raft passes. explain.test.ts runs each with some of its bugs.

func scene(t *testing.T, servers int, off ...int) *cluster {
	c := makeCluster(t, servers, true, bug == "snapshots-not-sent" || bug == "snapshot-not-counted" || bug == "applies-under-lock")
	c.net.LongDelays(true)
	for _, i := range off {
		c.connect(i, false)
	}
	return c
}

func agree(t *testing.T) {
	c := scene(t, 3)
	c.one(1, 3)
	c.one(2, 3)
}

func agreeWithFew(t *testing.T) { scene(t, 5, 0, 1).one(1, 3) }

func agreeAtOnce(t *testing.T) {
	c := scene(t, 3)
	leader := c.leader()
	for i := 1; i <= 15; i++ {
		c.servers[leader].Start(i)
	}
	c.one(100, 3)
}

func firstIndex(t *testing.T) {
	c := scene(t, 3)
	if index, _, _ := c.servers[c.leader()].Start(1); index != 1 {
		t.Fatalf("got index %d but expected 1", index)
	}
}

func electAfterSilence(t *testing.T) {
	c := scene(t, 3, 0, 1, 2)
	time.Sleep(time.Second)
	for i := range c.servers {
		c.connect(i, true)
	}
	c.leader()
}

// electOneOfTwo leaves two servers, of which only one has the committed entry.
func electOneOfTwo(t *testing.T) {
	c := scene(t, 3, 0)
	c.one(1, 2)
	c.connect(c.leader(), false)
	c.connect(0, true)
	c.leader()
}

func stay(t *testing.T, c *cluster) {
	leader := c.leader()
	before, _ := c.servers[leader].GetState()
	calls := c.net.GetTotalCount()
	time.Sleep(4 * time.Second)
	if after, _ := c.servers[leader].GetState(); after != before {
		t.Fatal("term changed too often")
	}
	if calls = (c.net.GetTotalCount() - calls) / 4; calls > 60 {
		t.Fatalf("too many RPCs (%d) for 1 second of idleness", calls)
	}
}

func idle(t *testing.T) { stay(t, scene(t, 3)) }

func idleWithFew(t *testing.T) {
	c := scene(t, 3)
	leader := c.leader()
	time.Sleep(time.Second)
	c.connect((leader+1)%3, false)
	stay(t, c)
}

// catchUp brings back a server that has missed many entries. Its higher term makes the others elect anew.
func catchUp(t *testing.T) {
	c := scene(t, 3, 0)
	leader := c.servers[c.leader()]
	leader.mu.Lock()
	for i := 1; i <= 150; i++ {
		leader.log = append(leader.log, Entry{i, leader.currentTerm, i})
	}
	leader.mu.Unlock()
	c.one(1000, 2)
	time.Sleep(time.Second)
	c.connect(0, true)
	c.one(1001, 3)
}
