// The parts of a Raft without locks: one goroutine owns its state, and the others send it work.

package raft

type request struct {
	work func()
	done chan struct{}
}

func (rf *Raft) loop() {
	for r := range rf.requests {
		r.work()
		close(r.done)
	}
}

func (rf *Raft) do(work func()) {
	r := request{work, make(chan struct{})}
	rf.requests <- r
	<-r.done
}

func (rf *Raft) GetState() (term int, leads bool) {
	rf.do(func() { term, leads = rf.getState() })
	return
}

func (rf *Raft) Start(command interface{}) (index, term int, leads bool) {
	rf.do(func() { index, term, leads = rf.start(command) })
	return
}
