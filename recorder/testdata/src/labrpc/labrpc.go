// Package labrpc is a network for the recorder's tests. It has the names of the labs' package that the recorder relies on:
// the exported ones, reqMsg.svcMeth, Service.methods and Service.dispatch.
package labrpc

import (
	"bytes"
	"log"
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"time"

	"6.824/labgob"
)

type Network struct {
	mu             sync.Mutex
	reliable       bool
	longDelays     bool // calls to a server that can't be reached fail only after seconds
	longReordering bool // most replies are late
	closed         bool
	ends           map[interface{}]*ClientEnd
	servers        map[interface{}]*Server
	count          int
}

// A ClientEnd leads to one server. All its fields but the network belong to network.mu.
type ClientEnd struct {
	network *Network
	server  interface{}
	enabled bool

	elsewhere forwarder
}

// A forwarder takes a request to another process, in the lab of 2026.
type forwarder func(method string, args []byte) ([]byte, bool)

func MakeNetwork() *Network {
	return &Network{reliable: true, ends: map[interface{}]*ClientEnd{}, servers: map[interface{}]*Server{}}
}

func (rn *Network) MakeEnd(endname interface{}) *ClientEnd {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.ends[endname] = &ClientEnd{network: rn}
	return rn.ends[endname]
}

func (rn *Network) Connect(endname interface{}, servername interface{}) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.ends[endname].server = servername
}

func (rn *Network) Enable(endname interface{}, enabled bool) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.ends[endname].enabled = enabled
}

func (rn *Network) AddServer(servername interface{}, rs *Server) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.servers[servername] = rs
}

func (rn *Network) DeleteServer(servername interface{}) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	delete(rn.servers, servername)
}

func (rn *Network) Reliable(yes bool)       { rn.set(&rn.reliable, yes) }
func (rn *Network) LongDelays(yes bool)     { rn.set(&rn.longDelays, yes) }
func (rn *Network) LongReordering(yes bool) { rn.set(&rn.longReordering, yes) }
func (rn *Network) Cleanup()                { rn.set(&rn.closed, true) }

func (rn *Network) set(what *bool, yes bool) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	*what = yes
}

func (rn *Network) GetTotalCount() int {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	return rn.count
}

// reach returns the server that an end leads to now, or nil.
func (rn *Network) reach(e *ClientEnd) *Server {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	if !e.enabled || rn.closed {
		return nil
	}
	return rn.servers[e.server]
}

func (rn *Network) settings() (reliable, longDelays, longReordering bool) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.count++
	return rn.reliable, rn.longDelays, rn.longReordering
}

func wait(most time.Duration) { time.Sleep(time.Duration(rand.Int63n(int64(most)))) }

type reqMsg struct {
	svcMeth string
	args    []byte
}

type replyMsg struct {
	reply []byte
}

// Call sends a request and waits for the reply. It returns false if there is none.
func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}) bool {
	var text bytes.Buffer
	if err := labgob.NewEncoder(&text).Encode(args); err != nil {
		log.Fatal(err)
	}
	answer, ok := e.send(reqMsg{svcMeth: svcMeth, args: text.Bytes()})
	if ok {
		if err := labgob.NewDecoder(bytes.NewReader(answer)).Decode(reply); err != nil {
			log.Fatal(err)
		}
	}
	return ok
}

func (e *ClientEnd) send(request reqMsg) ([]byte, bool) {
	if e.elsewhere != nil {
		return e.elsewhere(request.svcMeth, request.args)
	}
	reliable, longDelays, longReordering := e.network.settings()
	server := e.network.reach(e)
	if server == nil {
		if longDelays {
			wait(7 * time.Second)
		} else {
			wait(100 * time.Millisecond)
		}
		return nil, false
	}
	if !reliable {
		wait(25 * time.Millisecond)
		if rand.Intn(10) == 0 {
			return nil, false
		}
	}
	handled := make(chan replyMsg, 1)
	go func() { handled <- server.dispatch(request) }()
	for {
		select {
		case r := <-handled:
			if e.network.reach(e) != server || !reliable && rand.Intn(10) == 0 {
				return nil, false
			}
			if longReordering && rand.Intn(3) > 0 {
				wait(2 * time.Second)
			}
			return r.reply, r.reply != nil
		case <-time.After(100 * time.Millisecond):
			if e.network.reach(e) != server {
				return nil, false
			}
		}
	}
}

type Server struct {
	services  map[string]*Service
	elsewhere forwarder
}

func MakeServer() *Server { return &Server{services: map[string]*Service{}} }

func (rs *Server) AddService(svc *Service) { rs.services[svc.name] = svc }

func (rs *Server) dispatch(req reqMsg) replyMsg {
	if rs.elsewhere != nil {
		reply, _ := rs.elsewhere(req.svcMeth, req.args)
		return replyMsg{reply}
	}
	parts := strings.Split(req.svcMeth, ".")
	return rs.services[parts[0]].dispatch(parts[1], req)
}

type Service struct {
	name    string
	rcvr    reflect.Value
	methods map[string]reflect.Method
}

func MakeService(rcvr interface{}) *Service {
	v := reflect.ValueOf(rcvr)
	svc := &Service{name: v.Elem().Type().Name(), rcvr: v, methods: map[string]reflect.Method{}}
	for i := 0; i < v.NumMethod(); i++ {
		if m := v.Type().Method(i); m.Type.NumIn() == 3 && m.Type.NumOut() == 0 {
			svc.methods[m.Name] = m
		}
	}
	return svc
}

func (svc *Service) dispatch(methname string, req reqMsg) replyMsg {
	method, ok := svc.methods[methname]
	if !ok {
		log.Fatalf("labrpc: there is no method %s", req.svcMeth)
	}
	args := reflect.New(method.Type.In(1))
	if err := labgob.NewDecoder(bytes.NewReader(req.args)).DecodeValue(args); err != nil {
		log.Fatal(err)
	}
	reply := reflect.New(method.Type.In(2).Elem())
	method.Func.Call([]reflect.Value{svc.rcvr, args.Elem(), reply})
	var text bytes.Buffer
	if err := labgob.NewEncoder(&text).EncodeValue(reply); err != nil {
		log.Fatal(err)
	}
	return replyMsg{text.Bytes()}
}
