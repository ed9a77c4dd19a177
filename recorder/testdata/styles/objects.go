// The parts of a Raft that is made of objects, many of which point back to it.

package raft

import "time"

type timer struct {
	rf  *Raft
	log entries // a second way to the log, which comes before the first
	due time.Time
}

// A role is what a server does at each tick.
type role interface{ tick() }

type followerRole struct{ *Raft }

type candidateRole struct{ *Raft }

type leaderRole struct {
	*Raft
	followers []*progress // nil for the leader itself
}

type progress struct {
	leader                *leaderRole
	nextIndex, matchIndex int
}

func (r followerRole) tick() { r.electIfDue() }

func (r *candidateRole) tick() { r.electIfDue() }

func (r *leaderRole) tick() {
	if time.Now().After(r.heartbeatTime) {
		r.sendToAll()
	}
}

func (rf *Raft) electIfDue() {
	if time.Now().After(rf.timer.due) {
		rf.elect()
	}
}

func (rf *Raft) is(wanted Role) bool {
	switch rf.state.(type) {
	case *leaderRole:
		return wanted == Leader
	case *candidateRole:
		return wanted == Candidate
	}
	return wanted == Follower
}

func (rf *Raft) become(next Role) {
	switch next {
	case Follower:
		rf.state = followerRole{rf}
	case Candidate:
		rf.state = &candidateRole{rf}
	case Leader:
		leader := &leaderRole{rf, make([]*progress, len(rf.peers))}
		rf.state = leader
		for i := range rf.peers {
			if i != rf.me {
				leader.followers[i] = &progress{leader: leader, nextIndex: rf.last().Index + 1}
			}
		}
	}
}

func (rf *Raft) progressOf(server int) *progress { return rf.state.(*leaderRole).followers[server] }

// persistent is embedded in the Raft.
type persistent struct {
	currentTerm int
	votedFor    int
}

type entries interface {
	all() []Entry
	replace(from int, with []Entry)
	startAt(first int, with []Entry)
}

type offsetLog struct {
	rf         *Raft
	startIndex int
	entries    []*Entry
}

func (l *offsetLog) all() []Entry {
	all := make([]Entry, len(l.entries))
	for i, e := range l.entries {
		all[i] = *e
	}
	return all
}

func (l *offsetLog) replace(from int, with []Entry) {
	l.entries = l.entries[:from]
	for _, e := range with {
		l.entries = append(l.entries, &Entry{l.startIndex + len(l.entries), e.Term, e.Command})
	}
}

func (l *offsetLog) startAt(first int, with []Entry) {
	l.startIndex = first
	l.replace(0, with)
	l.entries[0].Command = nil
}

func (rf *Raft) assemble() {
	log := &offsetLog{rf: rf, entries: []*Entry{{}}}
	rf.timer = &timer{rf: rf, log: log}
	rf.log = log
	rf.votedFor = -1
	rf.become(Follower)
}
