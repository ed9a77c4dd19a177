// Package kvraft is a replicated store with versions. It needs no lock, because only its rsm touches the data.
package kvraft

import (
	"encoding/json"
	"log"

	"6.5840/kvraft1/rsm"
	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	"6.5840/kvtest"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

type KVServer struct {
	rsm   *rsm.RSM
	store kvsrv.Store
}

func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []kvtest.Service {
	kv := &KVServer{store: kvsrv.Store{}}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []kvtest.Service{kv, kv.rsm.Raft()}
}

func (kv *KVServer) Kill() {}

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.Reply) { *reply = kv.rsm.Submit(*args) }
func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.Reply) { *reply = kv.rsm.Submit(*args) }

func (kv *KVServer) DoOp(req any) rpc.Reply {
	if put, ok := req.(rpc.PutArgs); ok {
		return kv.store.Write(put)
	}
	return kv.store.Read(req.(rpc.GetArgs))
}

func (kv *KVServer) Snapshot() []byte {
	snapshot, _ := json.Marshal(kv.store)
	return snapshot
}

func (kv *KVServer) Restore(snapshot []byte) {
	if err := json.Unmarshal(snapshot, &kv.store); err != nil {
		log.Fatal(err)
	}
}
