// The parts of a Raft that guards each field in another way: by a second lock, by atomics, or by leaving it to one goroutine.

package raft

import (
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

type ballot struct {
	sync.Mutex
	votedFor int
}

func (b *ballot) get() int {
	b.Lock()
	defer b.Unlock()
	return b.votedFor
}

func (b *ballot) set(candidate int) {
	b.Lock()
	b.votedFor = candidate
	b.Unlock()
}

func (rf *Raft) role() Role { return Role(atomic.LoadInt32((*int32)(&rf.state))) }

func (rf *Raft) become(role Role) { atomic.StoreInt32((*int32)(unsafe.Pointer(&rf.state)), int32(role)) }

func (rf *Raft) term() int { return int(rf.currentTerm.Load()) }

func (rf *Raft) nextTerm() int { return int(rf.currentTerm.Add(1)) }

// A clock has a goroutine of its own before the Raft knows it.
type clock struct{ ticks int }

func newClock(rf *Raft) *clock {
	c := &clock{}
	go func() {
		for ; !rf.killed(); c.ticks++ {
			time.Sleep(tick)
		}
	}()
	return c
}

// applier alone uses lastApplied.
func (rf *Raft) applier() {
	for ; !rf.killed(); time.Sleep(tick) {
		rf.mu.RLock()
		first, snapshot, committed := rf.log[0], rf.snapshot, append([]Entry{}, rf.log[:rf.commitIndex-rf.log[0].Index+1]...)
		rf.mu.RUnlock()
		if rf.lastApplied < first.Index {
			rf.applyCh <- ApplyMsg{SnapshotValid: true, Snapshot: snapshot, SnapshotTerm: first.Term, SnapshotIndex: first.Index}
			rf.lastApplied = first.Index
		}
		for ; rf.lastApplied < first.Index+len(committed)-1; rf.lastApplied++ {
			e := committed[rf.lastApplied+1-first.Index]
			rf.applyCh <- ApplyMsg{CommandValid: true, Command: e.Command, CommandIndex: e.Index}
		}
	}
}
