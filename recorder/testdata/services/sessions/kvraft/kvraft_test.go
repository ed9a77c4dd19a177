package kvraft

import (
	"fmt"
	"testing"
	"time"

	"6.824/kvtest"
	"6.824/labrpc"
	"6.824/raft"
)

type store struct {
	*kvtest.Config
	*kvtest.Group
}

func makeStore(t *testing.T, reliable bool, maxraftstate int) store {
	c := kvtest.MakeConfig(t, reliable)
	return store{c, c.MakeGroup(0, 3, func(peers []*labrpc.ClientEnd, me int, disk *raft.Persister) []kvtest.Service {
		kv := StartKVServer(peers, me, disk, maxraftstate)
		return []kvtest.Service{kv, kv.rf}
	})}
}

func (s store) clerk() *Clerk { return MakeClerk(s.Ends(s.Names)) }

// appendAndCheck lets three clients append to a key each.
func (s store) appendAndCheck(appends int, meanwhile func()) {
	expected := make([]string, 3)
	s.Clients(len(expected), func(i int) {
		ck := s.clerk()
		for n := 0; n < appends; n++ {
			value := fmt.Sprintf("x %d %d y", i, n)
			ck.Append(fmt.Sprint(i), value)
			expected[i] += value
		}
	}, meanwhile)
	ck := s.clerk()
	for i := range expected {
		s.Check(fmt.Sprint(i), ck.Get(fmt.Sprint(i)), expected[i])
	}
}

func TestUnreliable(t *testing.T) {
	s := makeStore(t, false, -1)
	defer s.Cleanup()
	s.appendAndCheck(15, nil)
}

// Two clients keep talking to a leader that has been replaced.
func TestOldLeader(t *testing.T) {
	s := makeStore(t, true, -1)
	defer s.Cleanup()
	reader, writer := s.clerk(), s.clerk()
	writer.Put("a", "old")
	s.Check("a", reader.Get("a"), "old")
	old := s.Leader()
	s.Connect(old, false)
	time.Sleep(1500 * time.Millisecond)
	writer.Put("a", "new")
	s.Check("a", reader.Get("a"), "new")
	s.Connect(old, true)
}

// A follower needs a snapshot. Then a reply is lost, and all servers restart before the client asks again.
func TestSnapshots(t *testing.T) {
	s := makeStore(t, true, 1)
	defer s.Cleanup()
	follower := (s.Leader() + 1) % 3
	s.Connect(follower, false)
	s.appendAndCheck(2, nil)
	s.Connect(follower, true)
	time.Sleep(1500 * time.Millisecond)
	ck := s.clerk()
	ck.Put("a", "1")
	time.Sleep(300 * time.Millisecond)
	size := s.LogSize()
	s.Clients(1, func(int) { ck.Append("a", "2") }, func() {
		for began := time.Now(); s.LogSize() == size && time.Since(began) < time.Second; {
			time.Sleep(100 * time.Microsecond)
		}
		s.Enable(false, ck.servers...)
		time.Sleep(300 * time.Millisecond)
		s.Crash()
		s.Start()
		s.Enable(true, ck.servers...)
	})
	s.Check("a", ck.Get("a"), "12")
}

func TestSnapshotSize(t *testing.T) {
	const maxraftstate = 500
	s := makeStore(t, true, maxraftstate)
	defer s.Cleanup()
	s.appendAndCheck(30, nil)
	if size := s.LogSize(); size > 8*maxraftstate {
		t.Fatalf("logs were not trimmed (%v > 8*%v)", size, maxraftstate)
	}
}

func TestSpeed(t *testing.T) {
	const operations, most = 40, 100 * time.Millisecond / 3
	s := makeStore(t, true, -1)
	defer s.Cleanup()
	ck := s.clerk()
	ck.Get("x")
	began := time.Now()
	for i := 0; i < operations; i++ {
		ck.Append("x", fmt.Sprint(i, " "))
	}
	if each := time.Since(began) / operations; each > most {
		t.Fatalf("Operations completed too slowly %v/op > %v/op", each, most)
	}
}
