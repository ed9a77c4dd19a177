// Package sockrpc makes calls between processes, each over a connection of its own.
package sockrpc

import (
	"encoding/gob"
	"log"
	"net"
	"os"
	"path/filepath"

	"6.5840/labrpc"
)

type packet struct {
	Method string
	Text   []byte
	Ok     bool
}

func SockName(address string) string { return filepath.Join(os.TempDir(), "raft-lab-"+address) }

type RPCSrv struct {
	listener net.Listener
	services *labrpc.Server
}

func NewRPCSrv(address string) *RPCSrv {
	listener, err := net.Listen("unix", SockName(address))
	if err != nil {
		log.Fatal(err)
	}
	s := &RPCSrv{listener, labrpc.MakeServer()}
	go func() {
		for c, err := listener.Accept(); err == nil; c, err = listener.Accept() {
			go s.answer(c)
		}
	}()
	return s
}

func (s *RPCSrv) answer(c net.Conn) {
	defer c.Close()
	var p packet
	if gob.NewDecoder(c).Decode(&p) == nil {
		p.Text, p.Ok = s.services.Dispatch("", p.Method, "", p.Text)
		gob.NewEncoder(c).Encode(p)
	}
}

func (s *RPCSrv) AddService(service any) { s.services.AddService(labrpc.MakeService(service)) }

func (s *RPCSrv) Close() { s.listener.Close() }

type RPCClnt struct{ address string }

func NewRPCClnt(_, address string) *RPCClnt { return &RPCClnt{address: address} }

func (c *RPCClnt) Close() {}

func (c *RPCClnt) RPC(method string, args []byte) ([]byte, bool) {
	connection, err := net.Dial("unix", SockName(c.address))
	if err != nil {
		return nil, false
	}
	defer connection.Close()
	var reply packet
	if gob.NewEncoder(connection).Encode(packet{Method: method, Text: args}) == nil {
		gob.NewDecoder(connection).Decode(&reply)
	}
	return reply.Text, reply.Ok
}

func (c *RPCClnt) RPCMarshall(method string, args, reply any) bool {
	text, ok := c.RPC(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(text, reply)
	}
	return ok
}
