package kvraft

import (
	"math/rand"
	"time"

	"6.824/labrpc"
)

type Clerk struct {
	servers []*labrpc.ClientEnd
	leader  int
	id      int64
	seq     int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk { return &Clerk{servers: servers, id: rand.Int63()} }

func (ck *Clerk) Get(key string) string    { return ck.send("KVServer.Get", Op{Kind: "Get", Key: key}) }
func (ck *Clerk) Put(key, value string)    { ck.PutAppend(key, value, "Put") }
func (ck *Clerk) Append(key, value string) { ck.PutAppend(key, value, "Append") }

func (ck *Clerk) PutAppend(key, value, kind string) {
	ck.send("KVServer.PutAppend", Op{Kind: kind, Key: key, Value: value})
}

func (ck *Clerk) send(method string, op Op) string {
	ck.seq++
	op.ClientId, op.Seq = ck.id, ck.seq
	for {
		var reply Reply
		if ck.servers[ck.leader].Call(method, &op, &reply) && reply.Err == OK {
			return reply.Value
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(10 * time.Millisecond)
	}
}
