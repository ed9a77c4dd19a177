// Package kvsrv is a store with versions on a single server, without Raft.
package kvsrv

import (
	"sync"

	"6.5840/kvsrv1/rpc"
	"6.5840/kvtest"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

type Item struct {
	Value   string
	Version rpc.Tversion
}

type Store map[string]Item

func (s Store) Read(args rpc.GetArgs) rpc.Reply {
	if item, ok := s[args.Key]; ok {
		return rpc.Reply{Err: rpc.OK, Value: item.Value, Version: item.Version}
	}
	return rpc.Reply{Err: rpc.ErrNoKey}
}

func (s Store) Write(args rpc.PutArgs) rpc.Reply {
	item, ok := s[args.Key]
	if !ok && args.Version != 0 {
		return rpc.Reply{Err: rpc.ErrNoKey}
	}
	if item.Version != args.Version {
		return rpc.Reply{Err: rpc.ErrVersion}
	}
	s[args.Key] = Item{args.Value, args.Version + 1}
	return rpc.Reply{Err: rpc.OK}
}

type KVServer struct {
	mu    sync.Mutex
	store Store
}

func StartKVServer(ends []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister) []kvtest.Service {
	return []kvtest.Service{&KVServer{store: Store{}}}
}

func (kv *KVServer) Kill() {}

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.store.Read(*args)
}

func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.store.Write(*args)
}
