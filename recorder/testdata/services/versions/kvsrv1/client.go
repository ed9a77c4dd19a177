package kvsrv

import (
	"time"

	"6.5840/bug"
	"6.5840/kvsrv1/rpc"
	"6.5840/labrpc"
)

// A Clerk talks to a single server, or to the servers of one group.
type Clerk struct {
	servers []*labrpc.ClientEnd
	leader  int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk { return &Clerk{servers: servers} }

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	reply, _ := ck.Send("KVServer.Get", &rpc.GetArgs{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	reply, resent := ck.Send("KVServer.Put", &rpc.PutArgs{Key: key, Value: value, Version: version})
	if reply.Err == rpc.ErrVersion && resent && !bug.Is("no-maybe") {
		return rpc.ErrMaybe
	}
	return reply.Err
}

// Send repeats a request until a leader answers.
func (ck *Clerk) Send(method string, args any) (answer rpc.Reply, resent bool) {
	for ; ; resent = true {
		var reply rpc.Reply
		if ck.servers[ck.leader].Call(method, args, &reply) && reply.Err != rpc.ErrWrongLeader {
			return reply, resent
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(10 * time.Millisecond)
	}
}
