// Package shardctrler moves shards, and keeps the configuration in a key/value server.
package shardctrler

import (
	"encoding/json"
	"log"

	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	"6.5840/labrpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp"
)

type ShardCtrler struct {
	*kvsrv.Clerk
	connect func(servers []string) []*labrpc.ClientEnd
}

func MakeShardCtrler(store []string, connect func([]string) []*labrpc.ClientEnd) *ShardCtrler {
	return &ShardCtrler{kvsrv.MakeClerk(connect(store)), connect}
}

func (sck *ShardCtrler) InitConfig(config *shardcfg.ShardConfig) { sck.publish(config) }

func (sck *ShardCtrler) publish(config *shardcfg.ShardConfig) {
	text, _ := json.Marshal(config)
	sck.Put("config", string(text), rpc.Tversion(config.Num-1))
}

func (sck *ShardCtrler) Query() *shardcfg.ShardConfig {
	text, _, _ := sck.Get("config")
	var config shardcfg.ShardConfig
	if err := json.Unmarshal([]byte(text), &config); err != nil {
		log.Fatal(err)
	}
	return &config
}

// Owner returns a clerk for the group that has a shard.
func (sck *ShardCtrler) Owner(config *shardcfg.ShardConfig, shard int) *kvsrv.Clerk {
	return kvsrv.MakeClerk(sck.connect(config.ServersOf(shard)))
}

func (sck *ShardCtrler) ChangeConfigTo(next *shardcfg.ShardConfig) {
	old := sck.Query()
	for shard := range next.Shards {
		if old.Shards[shard] != next.Shards[shard] {
			from, to := sck.Owner(old, shard), sck.Owner(next, shard)
			frozen, _ := from.Send("KVServer.FreezeShard", &shardgrp.MoveArgs{To: shardgrp.Frozen, Shard: shard, Num: next.Num})
			to.Send("KVServer.InstallShard", &shardgrp.MoveArgs{To: shardgrp.Serving, Shard: shard, Num: next.Num, State: []byte(frozen.Value)})
			from.Send("KVServer.DeleteShard", &shardgrp.MoveArgs{To: shardgrp.Absent, Shard: shard, Num: next.Num})
		}
	}
	sck.publish(next)
}
