// Our own versions of the functions with which the tester of 2026 starts processes and talks to them. See tester.go.

package main

// A standIn is a file that is added to a package of the tester. Its functions take the place of those with the same names.
// Words in capitals are filled in from the lab.
type standIn struct {
	fields map[string]string // a field to add to each of these structs
	text   string
}

var daemonStandIn = standIn{map[string]string{"DaemonClnt": "recorded recordedDaemon"}, `package PACKAGE

import (
	"fmt"
	"sync"

	labrpc LABRPC
	rafttrace RAFTTRACE
	sockrpc SOCKRPC
)

type recordedDaemon struct {
	*rafttrace.Daemon
	start     func() *rafttrace.Daemon
	services  *labrpc.Server
	persister *Persister
}

var connectAnnotations sync.Once

// The server gets the ends of the tester's own network, so its messages need no forwarding.
func runDaemon(net *labrpc.Network, program string, options []string, tester string, gid GID, me int, endNames []string) (*DaemonClnt, error) {
	connectAnnotations.Do(func() { ANNOTATIONS = sockrpc.NewRPCClnt("", "") })
	client := &DaemonClnt{}
	d := &client.recorded
	d.services = labrpc.MakeServer()
	d.start = func() *rafttrace.Daemon {
		return rafttrace.StartDaemon(program, options, func(factory interface{}) {
			var ends []*labrpc.ClientEnd
			for _, name := range endNames {
				ends = append(ends, net.LookupEnd(name))
			}
			toTester := newTesterClnt(sockrpc.NewRPCClnt(endNames[me], tester))
			for _, service := range factory.(FstartServer)(toTester, ends, gid, me, d.persister) {
				d.services.AddService(labrpc.MakeService(service))
			}
		})
	}
	return client, nil
}

func InitDaemon(_ []string, factory FstartServer) error {
	rafttrace.InitDaemon(factory)
	return nil
}

func (c *DaemonClnt) init(saved *Persister) {
	c.recorded.persister = saved.Checkpoint()
	c.recorded.Daemon = c.recorded.start()
}

func (c *DaemonClnt) waitInit() {}

func (c *DaemonClnt) forward(method string, request []byte) ([]byte, bool) {
	return c.recorded.Serve(func() ([]byte, bool) { return c.recorded.services.Dispatch("", method, "", request) })
}

func (c *DaemonClnt) Call(method string, request, reply interface{}) bool {
	encoded, ok := c.forward(method, labrpc.Marshall(request))
	if ok {
		labrpc.Unmarshall(encoded, reply)
	}
	return ok
}

// The tester calls this just before it kills the server. What the server saves later is lost, so it must not answer any more.
func (c *DaemonClnt) checkpointPersister() *Persister {
	c.kill()
	return c.recorded.persister.Checkpoint()
}

func (c *DaemonClnt) kill() { c.recorded.Kill() }

func (c *DaemonClnt) stateSize() (int, int) {
	return c.recorded.persister.RaftStateSize(), c.recorded.persister.SnapshotSize()
}

func (c *DaemonClnt) memSize() uint64 {
	fmt.Fprintln(rafttrace.Stdout, "raft-trace: the server's memory is NOT checked, because it has no process of its own here.")
	return 0
}
`}

// Without the sockets of the daemons, only the tester's own is left. A client without an address calls the newest one.
var socketStandIn = standIn{map[string]string{"RPCSrv": "recorded *recordedServer", "RPCClnt": "recordedAddress string"}, `package PACKAGE

import (
	"sync"

	labrpc LABRPC
	rafttrace RAFTTRACE
)

type recordedServer struct {
	address  string
	services *labrpc.Server
}

var recordedServers sync.Map

func NewRPCSrv(address string) *RPCSrv {
	s := &recordedServer{address, labrpc.MakeServer()}
	recordedServers.Store(address, s)
	recordedServers.Store("", s)
	return &RPCSrv{recorded: s}
}

func (s *RPCSrv) AddService(service interface{}) { s.recorded.services.AddService(labrpc.MakeService(service)) }

func (s *RPCSrv) Close() { recordedServers.Delete(s.recorded.address) }

func NewRPCClnt(_, address string) *RPCClnt { return &RPCClnt{recordedAddress: address} }

func (c *RPCClnt) Close() {}

func (c *RPCClnt) RPC(method string, request []byte) ([]byte, bool) {
	return rafttrace.InTester(func() ([]byte, bool) {
		s, ok := recordedServers.Load(c.recordedAddress)
		if !ok {
			return nil, false
		}
		return s.(*recordedServer).services.Dispatch("", method, "", request)
	})
}
`}
