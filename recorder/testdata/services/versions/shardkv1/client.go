// Package shardkv is the clerk of a sharded store with versions.
package shardkv

import (
	"time"

	"6.5840/kvsrv1/rpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
)

type Clerk struct{ sck *shardctrler.ShardCtrler }

func MakeClerk(sck *shardctrler.ShardCtrler) *Clerk { return &Clerk{sck} }

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	for ; ; time.Sleep(50 * time.Millisecond) {
		if value, version, err := ck.sck.Owner(ck.sck.Query(), shardcfg.Key2Shard(key)).Get(key); err != rpc.ErrWrongGroup {
			return value, version, err
		}
	}
}

func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	for resent := false; ; resent = true {
		err := ck.sck.Owner(ck.sck.Query(), shardcfg.Key2Shard(key)).Put(key, value, version)
		if err == rpc.ErrVersion && resent {
			return rpc.ErrMaybe
		}
		if err != rpc.ErrWrongGroup {
			return err
		}
		time.Sleep(50 * time.Millisecond)
	}
}
