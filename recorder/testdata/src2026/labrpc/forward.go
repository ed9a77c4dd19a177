package labrpc

// What the tester of 2026 needs to pass messages from one process to another.

import (
	"bytes"
	"log"
	"strings"

	"6.5840/labgob"
)

func Marshall(value any) []byte {
	var text bytes.Buffer
	if err := labgob.NewEncoder(&text).Encode(value); err != nil {
		log.Fatal(err)
	}
	return text.Bytes()
}

func Unmarshall(text []byte, value any) {
	if err := labgob.NewDecoder(bytes.NewReader(text)).Decode(value); err != nil {
		log.Fatal(err)
	}
}

func (rn *Network) LookupEnd(name any) *ClientEnd {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	return rn.ends[name]
}

// MakeRemoteEnd returns an end of a network that is in another process.
func MakeRemoteEnd(send func(method string, args []byte) ([]byte, bool)) *ClientEnd {
	return &ClientEnd{elsewhere: send}
}

// Forward sends a request that is encoded already.
func (e *ClientEnd) Forward(method string, args []byte) ([]byte, bool) {
	return e.send(reqMsg{svcMeth: method, args: args})
}

// SetDispatch makes this the front of a server that is in another process.
func (rs *Server) SetDispatch(handle func(method string, args []byte) ([]byte, bool)) {
	rs.elsewhere = handle
}

func (rs *Server) Dispatch(_, method, _ string, args []byte) ([]byte, bool) {
	if service, _, _ := strings.Cut(method, "."); rs.services[service] == nil {
		return nil, false
	}
	return rs.dispatch(reqMsg{svcMeth: method, args: args}).reply, true
}
