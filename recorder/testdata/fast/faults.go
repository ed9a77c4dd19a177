package raft

import "time"

// fault names the mistake that the Raft makes in this test. fast.test.ts puts the calls of these functions into raft.go.
var fault string

// afterChoosingIndex is called by Start, with the lock held.
func (rf *Raft) afterChoosingIndex() {
	switch fault {
	case "gap":
		rf.mu.Unlock()
		rf.mu.Lock()
	case "spin":
		for rf.commitIndex == 0 { // spins
		}
	case "flood":
		go rf.flood()
	case "forget":
		go func() {
			rf.mu.Lock() // forgotten
		}()
	case "panic":
		rf.log[len(rf.log)].Term++ // panics
	}
}

func (rf *Raft) flood() {
	for {
		go func() { time.Sleep(time.Hour) }()
	}
}

// apply is called by the applier, without the lock.
func (rf *Raft) apply(m ApplyMsg) {
	if fault == "apply" {
		rf.mu.Lock() // taken
		defer rf.mu.Unlock()
		rf.applyCh <- m
		rf.applyCh <- ApplyMsg{} // blocked
		return
	}
	rf.applyCh <- m
}
