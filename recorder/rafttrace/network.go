// Records the state of labrpc's network: its ends, links and settings.

package rafttrace

// An end is a labrpc.ClientEnd. It leads to one server, and belongs to one life of a server or to a client.
type end struct {
	name interface{} // of the server that it leads to
	from *server     // nil unless it's one of a server's peers
	up   bool
}

// End is called for each new end of the network.
func End(name, clientEnd interface{}) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.ends[name] = &end{}
		t.ends[clientEnd] = t.ends[name]
	}
}

// Connect says which server an end leads to.
func Connect(name, server interface{}) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if e := t.ends[name]; e != nil {
			e.name = server
		}
	}
}

// Enable enables or disables the link from an end to its server.
func Enable(name interface{}, up bool) {
	if t := currentRecording(); t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		if e := t.ends[name]; e != nil {
			e.up = up
			t.link(e)
		}
	}
}

// link writes a link between peers that has changed. Ends of earlier lives don't count.
func (t *recording) link(e *end) {
	to := t.numbers[e.name]
	if e.from == nil || !e.from.up || e.from.n == to {
		return
	}
	key := [2]int{e.from.n, to}
	if was, known := t.links[key]; known && was == e.up {
		return
	}
	t.links[key] = e.up
	t.writeLocked("link", line{}.number("from", e.from.n).number("to", to).boolean("up", e.up))
}

// clientLink writes a client's link if it has changed. Only a call tells whose end it is.
func (t *recording) clientLink(client, to int, up bool) {
	if key := [2]int{client, to}; t.cutOff[key] == up {
		t.cutOff[key] = !up
		t.writeLocked("link", line{}.number("client", client).number("to", to).boolean("up", up))
	}
}

// Setting notes that the tester has changed the whole network.
func Setting(name string, on bool) {
	if t := currentRecording(); t != nil {
		t.write("net", line{}.boolean(name, on))
	}
}
