package tester

// Runs each server as a process. It has the names of the tester of 2026 that the recorder relies on.
// Without the recorder, build the program first: go build -o main/raft1d main/raft1d.go

import (
	"encoding/gob"
	"flag"
	"log"
	"os"
	"os/exec"
	"runtime"
	"time"

	"6.5840/labrpc"
	"6.5840/tester1/sockrpc"
)

var MaxRaftState int

func init() { flag.IntVar(&MaxRaftState, "max-raft-state", -1, "when to make snapshots") }

type Tgid int

type TesterClnt struct{ *sockrpc.RPCClnt }

func newTesterClnt(c *sockrpc.RPCClnt) *TesterClnt { return &TesterClnt{c} }

type FstartServer func(tc *TesterClnt, ends []*labrpc.ClientEnd, gid Tgid, me int, persister *Persister) []any

type Disk struct{ State, Snapshot []byte }

// A setup is what a new process reads from its standard input.
type setup struct {
	Tester string
	Gid    Tgid
	Me     int
	Ends   []string
	Disk   Disk
}

// Control answers the tester's questions inside a process.
type Control struct{ persister *Persister }

func (c *Control) Read(_ int, disk *Disk) {
	copied := c.persister.Copy()
	*disk = Disk{copied.state, copied.snapshot}
}

func InitDaemon(_ []string, makeServer FstartServer) error {
	runtime.GOMAXPROCS(4)
	flag.Parse()
	var s setup
	if err := gob.NewDecoder(os.Stdin).Decode(&s); err != nil {
		return err
	}
	toTester := sockrpc.NewRPCClnt("", s.Tester)
	var ends []*labrpc.ClientEnd
	for _, name := range s.Ends {
		ends = append(ends, labrpc.MakeRemoteEnd(func(method string, args []byte) ([]byte, bool) {
			var reply Message
			toTester.RPCMarshall("Relay.Send", Message{End: name, Method: method, Text: args}, &reply)
			return reply.Text, reply.Ok
		}))
	}
	persister := &Persister{state: s.Disk.State, snapshot: s.Disk.Snapshot}
	services := makeServer(newTesterClnt(toTester), ends, s.Gid, s.Me, persister)
	socket := sockrpc.NewRPCSrv(s.Ends[s.Me])
	for _, service := range append(services, &Control{persister}) {
		socket.AddService(service)
	}
	time.Sleep(time.Minute) // A process that the tester has left behind ends by itself.
	return nil
}

type DaemonClnt struct {
	setup   setup
	command *exec.Cmd
	socket  *sockrpc.RPCClnt
}

func runDaemon(_ *labrpc.Network, program string, options []string, tester string, gid Tgid, me int, ends []string) (*DaemonClnt, error) {
	command := exec.Command("../main/"+program, options...)
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	return &DaemonClnt{setup: setup{Tester: tester, Gid: gid, Me: me, Ends: ends}, command: command, socket: sockrpc.NewRPCClnt("", ends[me])}, nil
}

func (d *DaemonClnt) init(saved *Persister) {
	d.setup.Disk = Disk{saved.state, saved.snapshot}
	input, _ := d.command.StdinPipe()
	if err := d.command.Start(); err != nil {
		log.Fatal(err)
	}
	gob.NewEncoder(input).Encode(d.setup)
}

func (d *DaemonClnt) waitInit() {
	for !d.Call("Control.Read", 0, &Disk{}) {
		time.Sleep(10 * time.Millisecond)
	}
}

func (d *DaemonClnt) Call(method string, args, reply any) bool {
	return d.socket.RPCMarshall(method, args, reply)
}

func (d *DaemonClnt) forward(method string, args []byte) ([]byte, bool) {
	return d.socket.RPC(method, args)
}

func (d *DaemonClnt) checkpointPersister() *Persister {
	var disk Disk
	d.Call("Control.Read", 0, &disk)
	return &Persister{state: disk.State, snapshot: disk.Snapshot}
}

func (d *DaemonClnt) stateSize() (int, int) {
	p := d.checkpointPersister()
	return p.RaftStateSize(), p.SnapshotSize()
}

func (d *DaemonClnt) memSize() uint64 { panic("no test asks for it") }

func (d *DaemonClnt) kill() {
	d.command.Process.Kill()
	d.command.Wait()
	os.Remove(sockrpc.SockName(d.setup.Ends[d.setup.Me]))
}
