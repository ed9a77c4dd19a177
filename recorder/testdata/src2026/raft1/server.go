package raft

import (
	"fmt"
	"time"

	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// A Remote lets the tester use a Raft from another process.
type Remote struct{ rf server }

func (r *Remote) Propose(command int, index *int) { *index, _, _ = r.rf.Start(command) }

// Applied tells the tester how far a server is.
type Applied struct{ Server, Index int }

func NewServer(tc *tester.TesterClnt, ends []*labrpc.ClientEnd, _ tester.Tgid, me int, persister *tester.Persister) []any {
	applyCh := make(chan ApplyMsg)
	rf := Make(ends, me, persister, applyCh)
	snapshots := tester.MaxRaftState > 0
	go func() {
		for m := range applyCh {
			tc.RPCMarshall("Cluster.Note", Applied{me, max(m.CommandIndex, m.SnapshotIndex)}, new(bool))
			if snapshots && m.CommandValid && m.CommandIndex%5 == 0 {
				rf.Snapshot(m.CommandIndex, []byte("the commands"))
			}
		}
	}()
	// Only the end of the process stops these two.
	go func() {
		for range time.NewTicker(100 * time.Millisecond).C {
			fmt.Println("tick of", me)
		}
	}()
	var again func()
	again = func() {
		fmt.Println("timer of", me)
		time.AfterFunc(100*time.Millisecond, again)
	}
	again()
	return []any{rf, &Remote{rf}}
}
