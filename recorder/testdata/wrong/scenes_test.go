package raft

import (
	"testing"
	"time"
)

// Short tests that a right Raft passes. They start elections and delay messages themselves, so that a bug needs no luck to show.

func locked(rf *Raft, do func()) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	do()
}

// stand lets a server's election timer run out.
func stand(c *cluster, i int) {
	locked(c.servers[i], c.servers[i].elect)
	time.Sleep(2 * tick)
}

// begin makes server 0 the leader, and commits one command.
func begin(t *testing.T, snapshots bool) *cluster {
	c := makeCluster(t, 3, true, snapshots)
	stand(c, 0)
	c.one(1, 3)
	return c
}

func propose(c *cluster, i, from, to int) {
	for command := from; command <= to; command++ {
		c.servers[i].Start(command)
	}
	time.Sleep(2 * tick)
}

func restart(c *cluster, i int) {
	c.crash(i)
	c.start(i)
	c.connect(i, true)
}

func agree(t *testing.T) {
	c := begin(t, false)
	propose(c, 0, 2, 4)
	c.one(5, 3)
}

// diverge leaves server 0 cut off with a long log of an old term. Server 1 leads, and has committed a newer entry with server 2.
func diverge(t *testing.T) *cluster {
	c := begin(t, false)
	c.connect(0, false)
	propose(c, 0, -3, -1)
	stand(c, 1)
	c.one(2, 2)
	return c
}

// rejoin needs the vote of the longer log for the newer one.
func rejoin(t *testing.T) {
	c := diverge(t)
	c.connect(1, false)
	c.connect(0, true)
	stand(c, 2)
	c.one(3, 2)
}

// oldLogStands has the old log ask for votes first.
func oldLogStands(t *testing.T) {
	c := diverge(t)
	c.connect(1, false)
	locked(c.servers[0], func() { c.servers[0].follow(2) })
	c.connect(0, true)
	stand(c, 0)
	c.one(3, 2)
}

// repair sends the old log entries whose predecessor it doesn't have.
func repair(t *testing.T) {
	c := diverge(t)
	stand(c, 2)
	locked(c.servers[0], func() { c.servers[0].follow(3) })
	c.connect(0, true)
	c.one(3, 3)
}

// disrupt lets the leader learn of a higher term from a reply.
func disrupt(t *testing.T) {
	c := begin(t, false)
	c.connect(2, false)
	c.one(2, 2)
	time.Sleep(heartbeat)
	stand(c, 2)
	c.connect(2, true)
	propose(c, 0, 3, 3)
	c.one(4, 3)
}

// lateVotes delivers the votes of one election during the next.
func lateVotes(t *testing.T) {
	c := begin(t, false)
	delayReplies(3 * tick)
	stand(c, 1)
	c.connect(1, false)
	stand(c, 1)
	delayReplies(0)
	c.one(2, 2)
}

// lateReplies confirms one entry when the leader already has a second, and then replaces the leader.
func lateReplies(t *testing.T) {
	c := begin(t, false)
	delayReplies(3 * tick)
	propose(c, 0, 2, 2)
	c.connect(0, false)
	propose(c, 0, 3, 3)
	delayReplies(0)
	stand(c, 1)
	c.one(4, 2)
}

// lateRequest delivers an AppendEntries again after newer ones.
func lateRequest(t *testing.T) {
	c := begin(t, false)
	c.one(2, 3)
	c.servers[0].sendEntries(1, AppendEntriesArgs{1, 0, 0, 0, []Entry{{1, 1, 1}}, 0})
	c.one(3, 3)
}

func restartVoter(t *testing.T) {
	c := begin(t, false)
	time.Sleep(2 * heartbeat)
	restart(c, 1)
	c.one(2, 3)
}

// install gives server 2, which has one entry, a snapshot of ten.
func install(t *testing.T) { installed(t) }

func installed(t *testing.T) *cluster {
	c := begin(t, true)
	c.connect(2, false)
	propose(c, 0, 2, 11)
	c.one(12, 2)
	c.connect(2, true)
	c.one(13, 3)
	return c
}

func restartFromSnapshot(t *testing.T) {
	c := installed(t)
	time.Sleep(2 * heartbeat)
	restart(c, 1)
	c.one(14, 3)
}

// lateSnapshot delivers a snapshot again after a newer one was made.
func lateSnapshot(t *testing.T) {
	c := installed(t)
	var old InstallSnapshotArgs
	locked(c.servers[0], func() { old = InstallSnapshotArgs{1, 0, 10, 1, c.servers[0].snapshot} })
	propose(c, 0, 14, 20)
	c.one(21, 3)
	c.servers[0].sendSnapshot(2, old)
	c.one(22, 3)
}
