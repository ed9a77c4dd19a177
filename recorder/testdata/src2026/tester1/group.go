package tester

import (
	"fmt"
	"log"
	"os"

	"6.5840/labrpc"
	"6.5840/tester1/sockrpc"
)

type Message struct {
	End, Method string
	Text        []byte
	Ok          bool
}

// A Relay puts the messages of the processes on the tester's network.
type Relay struct{ net *labrpc.Network }

func (r *Relay) Send(request Message, reply *Message) {
	reply.Text, reply.Ok = r.net.LookupEnd(request.End).Forward(request.Method, request.Text)
}

// A Group is the servers of a test. All that run are connected.
type Group struct {
	Daemons []*DaemonClnt // nil for a server that is down
	net     *labrpc.Network
	socket  *sockrpc.RPCSrv
	address string
	program string
	options []string
	disks   []*Persister
}

var names int

func newName() string {
	names++
	return fmt.Sprint(os.Getpid(), "-", names)
}

func serverName(i int) string { return fmt.Sprint("server-0-", i) }

// MakeGroup starts n servers. They can call the methods of the test.
func MakeGroup(n int, program string, options []string, test any) *Group {
	g := &Group{Daemons: make([]*DaemonClnt, n), net: labrpc.MakeNetwork(), address: newName(), program: program, options: options}
	g.socket = sockrpc.NewRPCSrv(g.address)
	g.socket.AddService(&Relay{g.net})
	g.socket.AddService(test)
	for i := range n {
		g.disks = append(g.disks, MakePersister())
		g.Start(i)
	}
	return g
}

func (g *Group) Start(i int) {
	var ends []string
	for to := range g.Daemons {
		ends = append(ends, newName())
		g.net.MakeEnd(ends[to])
		g.net.Connect(ends[to], serverName(to))
	}
	d, err := runDaemon(g.net, g.program, g.options, g.address, 0, i, ends)
	if err != nil {
		log.Fatal(err)
	}
	d.init(g.disks[i])
	d.waitInit()
	g.Daemons[i] = d
	front := labrpc.MakeServer()
	front.SetDispatch(d.forward)
	g.net.AddServer(serverName(i), front)
	for _, end := range ends {
		g.net.Enable(end, true)
	}
}

func (g *Group) Crash(i int) {
	g.net.DeleteServer(serverName(i))
	g.disks[i] = g.Daemons[i].checkpointPersister()
	g.Daemons[i].kill()
	g.Daemons[i] = nil
}

func (g *Group) SnapshotSize(i int) int {
	_, size := g.Daemons[i].stateSize()
	return size
}

func (g *Group) Cleanup() {
	for i, d := range g.Daemons {
		if d != nil {
			g.Crash(i)
		}
	}
	g.net.Cleanup()
	g.socket.Close()
}
