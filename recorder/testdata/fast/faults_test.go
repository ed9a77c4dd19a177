package raft

import (
	"fmt"
	"log"
	"testing"
	"time"
)

func TestGap(t *testing.T) {
	fault = "gap"
	c := makeCluster(t, 3, true, false)
	defer c.cleanup()
	leader := c.servers[c.leader()]
	indexes := make(chan int)
	for i := 0; i < 10; i++ {
		go func(i int) {
			index, _, _ := leader.Start(i)
			indexes <- index
		}(i)
	}
	seen := map[int]bool{}
	for i := 0; i < 10; i++ {
		index := <-indexes
		if seen[index] {
			fmt.Println("Failed: only a debug print")
			t.Fatalf("index %d was given twice", index)
		}
		seen[index] = true
	}
}

func agree(t *testing.T, its string) {
	fault = its
	c := makeCluster(t, 3, true, true)
	defer c.cleanup()
	for i := 1; i <= 12; i++ {
		c.one(i, 3)
	}
	c.leader()
}

func TestDeadlock(t *testing.T)  { agree(t, "apply") }
func TestForgotten(t *testing.T) { agree(t, "forget") }
func TestSpin(t *testing.T)      { agree(t, "spin") }
func TestFlood(t *testing.T)     { agree(t, "flood") }
func TestPanic(t *testing.T)     { agree(t, "panic") }

func TestLogFatal(t *testing.T) {
	makeCluster(t, 3, true, false).leader()
	log.Fatal("apply error: ", 1, "\nsecond line")
}

// TestEarlierLife lets a crashed server go on: it calls a peer, and applies an entry after its restart.
func TestEarlierLife(t *testing.T) {
	c := makeCluster(t, 3, true, false)
	defer c.cleanup()
	old := interface{}(c.servers[0]).(*Raft)
	c.crash(0)
	c.connect(0, true) // as the tester does since 2025
	if old.peers[1].Call("Raft.RequestVote", &RequestVoteArgs{}, &RequestVoteReply{}) {
		t.Fatal("a crashed server has reached its peer")
	}
	c.mu.Lock()
	c.lives[0]-- // The labs' testers don't tell the lives apart.
	c.mu.Unlock()
	c.start(0)
	for index := 5; index <= 6; index++ {
		old.applyCh <- ApplyMsg{CommandValid: true, Command: index, CommandIndex: index}
	}
}

// TestSlow moves on all the time, but takes longer than the labs allow.
func TestSlow(t *testing.T) {
	c := makeCluster(t, 1, true, false)
	defer c.cleanup()
	for i := 0; i < 7; i++ {
		c.net.Reliable(true)
		time.Sleep(20 * time.Second)
	}
}
