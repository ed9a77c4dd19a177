// Package rsm replicates any state machine with Raft.
package rsm

import (
	"math/rand"
	"sync"
	"time"

	"6.5840/kvsrv1/rpc"
	"6.5840/labgob"
	"6.5840/labrpc"
	raft "6.5840/raft1"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type Op struct {
	Id  int64
	Req any
}

type StateMachine interface {
	DoOp(req any) rpc.Reply
	Snapshot() []byte
	Restore(snapshot []byte)
}

type RSM struct {
	rf           raftapi.Raft
	persister    *tester.Persister
	applyCh      chan raftapi.ApplyMsg
	maxraftstate int
	sm           StateMachine
	waiters      sync.Map // a channel for each Op.Id
}

func MakeRSM(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int, sm StateMachine) *RSM {
	for _, value := range []any{Op{}, rpc.GetArgs{}, rpc.PutArgs{}} {
		labgob.Register(value)
	}
	rsm := &RSM{persister: persister, applyCh: make(chan raftapi.ApplyMsg), maxraftstate: maxraftstate, sm: sm}
	if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
		sm.Restore(snapshot)
	}
	rsm.rf = raft.Make(servers, me, persister, rsm.applyCh)
	go rsm.reader()
	return rsm
}

func (rsm *RSM) Raft() raftapi.Raft { return rsm.rf }

func (rsm *RSM) Submit(req any) rpc.Reply {
	op, done := Op{rand.Int63(), req}, make(chan rpc.Reply, 1)
	rsm.waiters.Store(op.Id, done)
	defer rsm.waiters.Delete(op.Id)
	if _, _, leads := rsm.rf.Start(op); leads {
		select {
		case reply := <-done:
			return reply
		case <-time.After(500 * time.Millisecond):
		}
	}
	return rpc.Reply{Err: rpc.ErrWrongLeader}
}

func (rsm *RSM) reader() {
	for {
		if m := <-rsm.applyCh; m.SnapshotValid {
			rsm.sm.Restore(m.Snapshot)
		} else {
			op := m.Command.(Op)
			reply := rsm.sm.DoOp(op.Req)
			if done, ok := rsm.waiters.Load(op.Id); ok {
				done.(chan rpc.Reply) <- reply
			}
			if rsm.maxraftstate >= 0 && len(rsm.persister.ReadRaftState()) > rsm.maxraftstate {
				rsm.rf.Snapshot(m.CommandIndex, rsm.sm.Snapshot())
			}
		}
	}
}
