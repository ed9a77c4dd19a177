// Package kvtest runs groups of servers on a network, for the tests of the services.
package kvtest

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"6.824/labrpc"
	"6.824/raft"
)

type Config struct {
	t      *testing.T
	Net    *labrpc.Network
	groups []*Group

	mu   sync.Mutex
	ends map[*labrpc.ClientEnd]string // their names
}

// A Service handles a server's RPCs. A server with a Raft has two, and the Raft is the second.
type Service interface{ Kill() }

type Starter func(peers []*labrpc.ClientEnd, me int, disk *raft.Persister) []Service

type Group struct {
	Names    []string
	c        *Config
	start    Starter
	ends     [][]*labrpc.ClientEnd // those of each server to its peers
	disks    []*raft.Persister
	services [][]Service
}

func MakeConfig(t *testing.T, reliable bool) *Config {
	c := &Config{t: t, Net: labrpc.MakeNetwork(), ends: map[*labrpc.ClientEnd]string{}}
	c.Net.Reliable(reliable)
	return c
}

func (c *Config) Cleanup() {
	c.Net.Cleanup()
	for _, g := range c.groups {
		g.Crash()
	}
}

// End makes a new end that leads to a server.
func (c *Config) End(server string) *labrpc.ClientEnd {
	c.mu.Lock()
	defer c.mu.Unlock()
	name := fmt.Sprint("end ", len(c.ends))
	end := c.Net.MakeEnd(name)
	c.ends[end] = name
	c.Net.Connect(name, server)
	c.Net.Enable(name, true)
	return end
}

func (c *Config) Enable(up bool, ends ...*labrpc.ClientEnd) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, end := range ends {
		c.Net.Enable(c.ends[end], up)
	}
}

func (c *Config) Ends(servers []string) (ends []*labrpc.ClientEnd) {
	for _, server := range servers {
		ends = append(ends, c.End(server))
	}
	return ends
}

// Clients runs n clients at once, and fails if they need more than 8 seconds. meanwhile may be nil.
func (c *Config) Clients(n int, client func(i int), meanwhile func()) {
	done := make(chan bool, n)
	for i := 0; i < n; i++ {
		go func(i int) {
			client(i)
			done <- true
		}(i)
	}
	if meanwhile != nil {
		meanwhile()
	}
	deadline := time.After(8 * time.Second)
	for i := 0; i < n; i++ {
		select {
		case <-done:
		case <-deadline:
			c.t.Fatal("the clients didn't finish")
		}
	}
}

func (c *Config) Check(key, got, expected string) {
	c.t.Helper()
	if got != expected {
		c.t.Fatalf("Get(%v): expected %q, received %q", key, expected, got)
	}
}

func (c *Config) MakeGroup(gid, n int, start Starter) *Group {
	g := &Group{c: c, start: start, ends: make([][]*labrpc.ClientEnd, n), services: make([][]Service, n)}
	for i := 0; i < n; i++ {
		g.Names = append(g.Names, fmt.Sprintf("server-%d-%d", gid, i))
		g.disks = append(g.disks, raft.MakePersister())
	}
	c.groups = append(c.groups, g)
	g.Start()
	return g
}

// Start starts all servers of the group with what they have saved.
func (g *Group) Start() {
	for i, name := range g.Names {
		g.ends[i] = g.c.Ends(g.Names)
		g.services[i] = g.start(g.ends[i], i, g.disks[i])
		server := labrpc.MakeServer()
		for _, service := range g.services[i] {
			server.AddService(labrpc.MakeService(service))
		}
		g.c.Net.AddServer(name, server)
	}
}

func (g *Group) Crash() {
	for i, name := range g.Names {
		g.c.Enable(false, g.ends[i]...)
		g.c.Net.DeleteServer(name)
		g.disks[i] = g.disks[i].Copy()
		for _, service := range g.services[i] {
			service.Kill()
		}
		g.services[i] = nil
	}
}

// Connect opens or closes the links between a server and its peers. Clients always reach it.
func (g *Group) Connect(i int, up bool) {
	for j := range g.Names {
		g.c.Enable(up, g.ends[i][j], g.ends[j][i])
	}
}

// Leader waits until a server leads.
func (g *Group) Leader() int {
	for ; ; time.Sleep(50 * time.Millisecond) {
		for i, services := range g.services {
			if _, leads := services[1].(interface{ GetState() (int, bool) }).GetState(); leads {
				return i
			}
		}
	}
}

// LogSize returns the size of the largest Raft state, in bytes.
func (g *Group) LogSize() (size int) {
	for _, disk := range g.disks {
		if n := len(disk.ReadRaftState()); n > size {
			size = n
		}
	}
	return size
}
