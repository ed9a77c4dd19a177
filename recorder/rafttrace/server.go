// Records when a server starts and crashes.

package rafttrace

import (
	"reflect"
	"strings"
)

// A server is one life of a server: from its start to its crash.
type server struct {
	n, life      int // n is its number in the whole run
	group        int
	service      *service // nil under Raft's own tests
	applied      int      // the index that its service has been given last
	offered      *offer
	up           bool
	process      *process
	sentAt       int    // the place that has sent the last message on its applyCh
	lastGetState string // the answer of GetState, as last written
}

// A Setup tells how a server is started.
type Setup struct {
	Serves          string // "kv", "controller", "shards", or "" for a Raft alone
	Group, Me       int
	Peers           interface{} // the ends to the servers of its group. 2024's single server has none.
	Persister       interface{}
	HasRaft, HasRSM bool
	Applied         string // the names that the service uses while it applies entries, with spaces between them
}

// Serve is called where a server with a service is made. That function calls started with its result.
func Serve(setup Setup) (started func(result interface{})) {
	t := currentRecording()
	if t == nil {
		return func(interface{}) {}
	}
	disk, ok := setup.Persister.(interface{ ReadSnapshot() []byte })
	hasSnapshot := ok && setup.HasRaft && len(disk.ReadSnapshot()) > 0
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.serverOf(currentProcess()) != nil { // One of these functions has called another.
		return func(interface{}) {}
	}
	if t.sharded && setup.Serves == "kv" { // Since 2025, the sharded lab keeps its configuration in a key/value server.
		setup.Serves = "controller"
	}
	s := t.boot(setup)
	s.service = newService(setup, hasSnapshot)
	return func(result interface{}) {
		pointer := reflect.ValueOf(result)
		if pointer.Kind() == reflect.Slice && pointer.Len() > 0 { // Since 2025: the service, and then its Raft.
			pointer = pointer.Index(0).Elem()
		}
		if pointer.Kind() == reflect.Ptr && pointer.Elem().Kind() == reflect.Struct {
			t.mu.Lock()
			t.owners[pointer.Interface()] = s
			t.mu.Unlock()
			s.service.watch(pointer)
			t.recordService(s)
		}
		if strings.HasPrefix(t.test, "TestMem") {
			t.write("note", line{}.whole("text", "raft-trace: this test measures memory, so its clients aren't recorded"))
			Close()
			current.Store((*recording)(nil))
		}
	}
}

// Boot is called where a Raft is made. It learns what belongs to this life of the server.
func Boot(peers interface{}, me int, persister, applyCh interface{}) {
	t := currentRecording()
	if t == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.serverOf(currentProcess())
	if s == nil {
		s = t.boot(Setup{Me: me, Peers: peers, HasRaft: true})
	}
	t.hasRaft = true
	t.owners[persister] = s
	t.owners[reflect.ValueOf(applyCh).Pointer()] = s
}

// boot begins a life of a server in the calling goroutine's process. The recording must be locked.
func (t *recording) boot(setup Setup) *server {
	ends := []*end{{name: 0}}
	if peers := reflect.ValueOf(setup.Peers); peers.IsValid() && peers.Len() > 0 {
		ends = nil
		for i := 0; i < peers.Len(); i++ {
			ends = append(ends, t.ends[peers.Index(i).Interface()])
		}
	}
	for _, e := range ends {
		if _, known := t.numbers[e.name]; !known {
			t.numbers[e.name] = len(t.numbers)
		}
	}
	name := ends[setup.Me].name
	s := &server{n: t.numbers[name], life: 1, group: setup.Group, up: true}
	if earlier := t.servers[name]; earlier != nil {
		earlier.up = false
		s.life = earlier.life + 1
	}
	adopt(s)
	t.processes[s.process] = true
	t.servers[name] = s
	if setup.Persister != nil {
		t.owners[setup.Persister] = s
	}
	l := line{}.number("n", s.n).number("life", s.life).number("of", len(ends))
	if t.sharded {
		l = l.number("group", s.group).number("me", setup.Me)
	}
	if setup.Serves != "" {
		l = l.text("serves", setup.Serves)
	}
	if !setup.HasRaft {
		l = l.boolean("raft", false)
	}
	t.writeLocked("boot", l)
	for _, e := range ends {
		e.from = s
		delete(t.links, [2]int{s.n, t.numbers[e.name]})
		if e.up { // Most testers open a server's new ends later.
			t.link(e)
		}
	}
	return s
}

// serverOf returns the server that runs in a process, or nil. Goroutines of an earlier test have none. The recording must be locked.
func (t *recording) serverOf(p *process) *server {
	if p != nil && t.processes[p] {
		return p.server
	}
	return nil
}

// Booted is called when Make returns the server.
func Booted(persister, raft interface{}) {
	t := currentRecording()
	if t == nil {
		return
	}
	t.mu.Lock()
	s := t.owners[persister]
	if s != nil {
		t.owners[raft] = s
	}
	t.mu.Unlock()
	t.recordFirstState(s, raft)
}

// Crash is called when a server is taken from the network. Its goroutines may run on, but their messages are no longer recorded.
func Crash(name interface{}) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if s := t.servers[name]; s != nil && s.up {
			s.up = false
			t.writeLocked("crash", line{}.number("n", s.n))
		}
	}
}

// owner returns the server that something belongs to, or nil if it has crashed since.
func (t *recording) owner(of interface{}) *server {
	t.mu.Lock()
	defer t.mu.Unlock()
	if s := t.owners[of]; s != nil && s.up {
		return s
	}
	return nil
}
