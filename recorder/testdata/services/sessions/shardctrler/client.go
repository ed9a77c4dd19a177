package shardctrler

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

func (ck *Clerk) Query(num int) Config          { return ck.send(Op{Kind: "Query", Num: num}) }
func (ck *Clerk) Join(servers map[int][]string) { ck.send(Op{Kind: "Join", Servers: servers}) }
func (ck *Clerk) Leave(gids []int)              { ck.send(Op{Kind: "Leave", GIDs: gids}) }
func (ck *Clerk) Move(shard, gid int)           { ck.send(Op{Kind: "Move", Shard: shard, GID: gid}) }

func (ck *Clerk) send(op Op) Config {
	ck.seq++
	op.ClientId, op.Seq = ck.id, ck.seq
	for {
		var reply Reply
		if ck.servers[ck.leader].Call("ShardCtrler."+op.Kind, &op, &reply) && !reply.WrongLeader {
			return reply.Config
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(30 * time.Millisecond)
	}
}
