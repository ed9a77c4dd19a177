// Ways to write an assignment. Each step of useSyntax is a critical section, and must become one line of the trace.

package raft

import (
	"sort"
	"sync/atomic"
	"time"
)

type oddities struct {
	number  int
	numbers []int
	table   map[int]int
	byIndex map[int]Entry
	pointer *int
	flag    int32
	ring    *ring
}

type ring struct {
	next  *ring
	value int
}

func (rf *Raft) placeholder() *Entry { return &rf.log[0] }

func (rf *Raft) useSyntax() int {
	o, calls, ch := &rf.odd, 0, make(chan int, 1)
	next := func() int { calls++; return calls % 2 }
	for _, step := range []func(){
		func() { o.numbers, o.table = []int{3, 2, 1}, map[int]int{} },
		func() { alias := o.numbers; alias[0] = 4 },
		func() { o.numbers[next()] += 3 },
		func() { sort.Ints(o.numbers) },
		func() { copy(o.numbers[1:], []int{7}) },
		func() { alias := o.table; alias[1]++ },
		func() { delete(o.table, 1) },
		func() { o.byIndex = map[int]Entry{5: {5, 1, nil}} },
		func() { o.pointer = new(int); *o.pointer = 8 },
		func() { o.ring = &ring{value: 1}; o.ring.next = o.ring },
		func() { r := o.ring; r.value, r = 1, nil; o.numbers[o.number], o.number = 9, 7 },
		func() { rf.placeholder().Command = "changed" },
		func() { e := &rf.log[0]; e.Command = nil },
		func() {
			if o.number = 1; o.number > 0 && atomic.CompareAndSwapInt32(&o.flag, 0, 1) {
				return
			}
		},
		func() {
			ch <- 5
		again:
			select {
			case o.number = <-ch:
				goto again
			case <-time.After(time.Now().Add(0).Sub(time.Now())):
				break again
			}
		},
	} {
		rf.mu.Lock()
		step()
		rf.mu.Unlock()
	}
	return o.number + calls
}
