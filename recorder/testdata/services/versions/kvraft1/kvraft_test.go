package kvraft

import (
	"fmt"
	"testing"

	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	"6.5840/kvtest"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// Each client is the only one to write its key, so none of its Puts may be refused.
func TestVersions(t *testing.T) {
	const puts = 12
	c := kvtest.MakeConfig(t, false)
	defer c.Cleanup()
	g := c.MakeGroup(0, 3, func(peers []*labrpc.ClientEnd, me int, disk *tester.Persister) []kvtest.Service {
		return StartKVServer(peers, 0, me, disk, 800)
	})
	var refused [3]bool
	c.Clients(len(refused), func(i int) {
		ck := kvsrv.MakeClerk(c.Ends(g.Names))
		ck.Get(fmt.Sprint(i))
		for version := rpc.Tversion(0); version < puts; version++ {
			refused[i] = ck.Put(fmt.Sprint(i), fmt.Sprint("v", version), version) == rpc.ErrVersion || refused[i]
		}
	}, nil)
	g.Crash()
	g.Start()
	ck := kvsrv.MakeClerk(c.Ends(g.Names))
	for i := range refused {
		value, _, _ := ck.Get(fmt.Sprint(i))
		c.Check(fmt.Sprint(i), value, fmt.Sprint("v", puts-1))
		if refused[i] {
			t.Fatal("history is not linearizable")
		}
	}
}
