package shardkv

import (
	"math/rand"
	"time"

	"6.824/labrpc"
	"6.824/shardctrler"
)

func key2shard(key string) int { return int(key[0]) % shardctrler.NShards }

type Clerk struct {
	controller *shardctrler.Clerk
	config     shardctrler.Config
	makeEnd    func(string) *labrpc.ClientEnd
	id         int64
	seq        int
}

func MakeClerk(controllers []*labrpc.ClientEnd, makeEnd func(string) *labrpc.ClientEnd) *Clerk {
	return &Clerk{controller: shardctrler.MakeClerk(controllers), makeEnd: makeEnd, id: rand.Int63()}
}

func (ck *Clerk) Get(key string) string { return ck.send("ShardKV.Get", Op{Kind: "Get", Key: key}) }
func (ck *Clerk) Put(key, value string) {
	ck.send("ShardKV.PutAppend", Op{Kind: "Put", Key: key, Value: value})
}
func (ck *Clerk) Append(key, value string) {
	ck.send("ShardKV.PutAppend", Op{Kind: "Append", Key: key, Value: value})
}

func (ck *Clerk) send(method string, op Op) string {
	ck.seq++
	op.ClientId, op.Seq = ck.id, ck.seq
	for {
		for _, server := range ck.config.Groups[ck.config.Shards[key2shard(op.Key)]] {
			var reply Reply
			if ok := ck.makeEnd(server).Call(method, &op, &reply); ok && reply.Err == OK {
				return reply.Value
			}
		}
		time.Sleep(200 * time.Millisecond)
		ck.config = ck.controller.Query(-1)
	}
}
