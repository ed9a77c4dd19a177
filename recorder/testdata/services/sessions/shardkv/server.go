// Package shardkv is a sharded store as in the labs until 2024. A group pushes the shards that it loses to their new owners.
package shardkv

import (
	"bytes"
	"log"
	"sync"
	"time"

	"6.824/bug"
	"6.824/labgob"
	"6.824/labrpc"
	"6.824/raft"
	"6.824/shardctrler"
)

type Err string

const (
	OK             Err = "OK"
	ErrWrongLeader Err = "ErrWrongLeader"
	ErrWrongGroup  Err = "ErrWrongGroup"
	ErrNotReady    Err = "ErrNotReady"
)

type Op struct {
	Kind, Key, Value string
	ClientId         int64
	Seq              int
}

type Reply struct {
	Err   Err
	Value string
}

// A Transfer carries a shard to its owner in configuration Num.
type Transfer struct {
	Num, Shard int
	Data       map[string]string
	LastSeq    map[int64]int
}

// Delivered says that a shard's new owner has it.
type Delivered struct{ Num, Shard int }

// Nothing is a new leader's first entry.
type Nothing struct{ Term int }

const (
	Absent = iota
	Serving
	Arriving
	Leaving
)

type Shard struct {
	Status  int
	Data    map[string]string
	LastSeq map[int64]int
}

type waiter struct {
	term int
	done chan Reply
}

type ShardKV struct {
	mu         sync.Mutex
	rf         *raft.Raft
	persister  *raft.Persister
	applyCh    chan raft.ApplyMsg
	stop       chan bool
	controller *shardctrler.Clerk
	makeEnd    func(string) *labrpc.ClientEnd

	gid, maxraftstate int
	config            shardctrler.Config
	shards            [shardctrler.NShards]Shard
	waiters           map[int]waiter // by the index of their entry
}

func StartServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int, gid int, controllers []*labrpc.ClientEnd,
	makeEnd func(string) *labrpc.ClientEnd) *ShardKV {
	for _, command := range []interface{}{Op{}, Transfer{}, Delivered{}, Nothing{}, shardctrler.Config{}} {
		labgob.Register(command)
	}
	kv := &ShardKV{persister: persister, applyCh: make(chan raft.ApplyMsg), stop: make(chan bool), controller: shardctrler.MakeClerk(controllers),
		makeEnd: makeEnd, gid: gid, maxraftstate: maxraftstate, waiters: map[int]waiter{}}
	kv.restore(persister.ReadSnapshot())
	kv.rf = raft.Make(servers, me, persister, kv.applyCh)
	go kv.applier()
	go kv.poller()
	return kv
}

func (kv *ShardKV) Kill() {
	kv.rf.Kill()
	close(kv.stop)
}

func (kv *ShardKV) Get(args *Op, reply *Reply)                { *reply = kv.submit(*args) }
func (kv *ShardKV) PutAppend(args *Op, reply *Reply)          { *reply = kv.submit(*args) }
func (kv *ShardKV) InstallShard(args *Transfer, reply *Reply) { *reply = kv.submit(*args) }

func (kv *ShardKV) submit(command interface{}) Reply {
	done := make(chan Reply, 1)
	kv.mu.Lock()
	index, term, leads := kv.rf.Start(command)
	if leads {
		kv.waiters[index] = waiter{term, done}
	}
	kv.mu.Unlock()
	if leads {
		select {
		case reply := <-done:
			return reply
		case <-time.After(500 * time.Millisecond):
		}
	}
	return Reply{Err: ErrWrongLeader}
}

func (kv *ShardKV) applier() {
	for {
		select {
		case <-kv.stop:
			return
		case m := <-kv.applyCh:
			kv.handle(m)
		}
	}
}

func (kv *ShardKV) handle(m raft.ApplyMsg) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if m.SnapshotValid {
		kv.restore(m.Snapshot)
		return
	}
	reply := Reply{Err: OK}
	switch command := m.Command.(type) {
	case Op:
		reply = kv.applyOp(command)
	case shardctrler.Config:
		kv.applyConfig(command)
	case Transfer:
		if command.Num > kv.config.Num {
			reply.Err = ErrNotReady
		} else if command.Num == kv.config.Num && kv.shards[command.Shard].Status == Arriving {
			kv.shards[command.Shard] = copyOf(Shard{Serving, command.Data, command.LastSeq})
		}
	case Delivered:
		if command.Num == kv.config.Num && kv.shards[command.Shard].Status == Leaving {
			kv.shards[command.Shard] = copyOf(Shard{Status: Absent})
		}
	}
	if w, ok := kv.waiters[m.CommandIndex]; ok {
		delete(kv.waiters, m.CommandIndex)
		if term, _ := kv.rf.GetState(); term == w.term {
			w.done <- reply
		}
	}
	if kv.maxraftstate >= 0 && len(kv.persister.ReadRaftState()) > kv.maxraftstate {
		kv.rf.Snapshot(m.CommandIndex, kv.snapshot())
	}
}

func (kv *ShardKV) applyOp(op Op) Reply {
	shard := &kv.shards[key2shard(op.Key)]
	if shard.Status != Serving && !bug.Is("no-owner-check") {
		return Reply{Err: ErrWrongGroup}
	}
	if op.Kind == "Get" {
		return Reply{OK, shard.Data[op.Key]}
	}
	if op.Seq > shard.LastSeq[op.ClientId] {
		shard.LastSeq[op.ClientId] = op.Seq
		if op.Kind == "Put" {
			shard.Data[op.Key] = op.Value
		} else {
			shard.Data[op.Key] += op.Value
		}
	}
	return Reply{Err: OK}
}

func (kv *ShardKV) applyConfig(next shardctrler.Config) {
	if next.Num <= kv.config.Num || kv.moving() {
		return
	}
	for i, owner := range next.Shards {
		switch before := kv.config.Shards[i]; {
		case owner == kv.gid && before == 0:
			kv.shards[i].Status = Serving
		case owner == kv.gid && before != kv.gid:
			kv.shards[i].Status = Arriving
		case owner != kv.gid && before == kv.gid:
			kv.shards[i].Status = Leaving
		}
	}
	kv.config = next
	if _, leads := kv.rf.GetState(); leads && bug.Is("push-once") {
		kv.pushShards()
	}
}

func (kv *ShardKV) moving() bool {
	for _, shard := range kv.shards {
		if shard.Status == Arriving || shard.Status == Leaving {
			return true
		}
	}
	return false
}

// poller lets a leader push its leaving shards, or else ask for the next configuration.
func (kv *ShardKV) poller() {
	for lastTerm := 0; ; {
		select {
		case <-kv.stop:
			return
		case <-time.After(200 * time.Millisecond):
		}
		term, leads := kv.rf.GetState()
		if !leads {
			continue
		}
		if term != lastTerm {
			lastTerm = term
			kv.rf.Start(Nothing{term})
		}
		kv.mu.Lock()
		num, moving := kv.config.Num, kv.moving()
		if !bug.Is("push-once") {
			kv.pushShards()
		}
		kv.mu.Unlock()
		if moving {
			continue
		}
		wanted := num + 1
		if bug.Is("newest-config") {
			wanted = -1
		}
		if next := kv.controller.Query(wanted); next.Num > num {
			kv.rf.Start(next)
		}
	}
}

func (kv *ShardKV) pushShards() {
	for i, shard := range kv.shards {
		if shard.Status == Leaving {
			shard = copyOf(shard)
			go kv.push(Transfer{kv.config.Num, i, shard.Data, shard.LastSeq}, kv.config.Groups[kv.config.Shards[i]])
		}
	}
}

func (kv *ShardKV) push(transfer Transfer, servers []string) {
	for _, server := range servers {
		var reply Reply
		if kv.makeEnd(server).Call("ShardKV.InstallShard", &transfer, &reply) && reply.Err == OK {
			kv.rf.Start(Delivered{transfer.Num, transfer.Shard})
			return
		}
	}
}

func copyOf(shard Shard) Shard {
	copied := Shard{shard.Status, map[string]string{}, map[int64]int{}}
	for key, value := range shard.Data {
		copied.Data[key] = value
	}
	for client, seq := range shard.LastSeq {
		copied.LastSeq[client] = seq
	}
	return copied
}

func (kv *ShardKV) snapshot() []byte {
	var snapshot bytes.Buffer
	if e := labgob.NewEncoder(&snapshot); e.Encode(kv.config) != nil || e.Encode(kv.shards) != nil {
		log.Fatal("can't write the snapshot")
	}
	return snapshot.Bytes()
}

func (kv *ShardKV) restore(snapshot []byte) {
	var config shardctrler.Config
	var shards [shardctrler.NShards]Shard
	if d := labgob.NewDecoder(bytes.NewReader(snapshot)); len(snapshot) > 0 && (d.Decode(&config) != nil || d.Decode(&shards) != nil) {
		log.Fatal("can't read the snapshot")
	}
	kv.config = config
	for i := range shards {
		kv.shards[i] = copyOf(shards[i])
	}
}
