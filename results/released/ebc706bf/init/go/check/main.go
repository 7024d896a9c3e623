// The harness connects one replica to Muchado's network, disk, timers and clients.
package main

import (
	"fmt"

	"example.com/replog"
	"muchado/node"
)

// request is a method and its argument, as in ["append", "r1"].
type request [2]string

// server is one node. Muchado compares nodes by all that is reachable from it.
type server struct {
	host    *node.Host
	replica *replog.Replica
	applied []string
	// waiting has the id of the request for each command that a client has sent here.
	waiting map[string]int
}

func main() { node.Serve(start) }

// start makes a node, at first and after each crash.
func start(host *node.Host) node.Node[replog.Message, request] {
	var saved replog.State
	host.Load("state", &saved)
	s := &server{host: host, applied: []string{}, waiting: map[string]int{}}
	s.replica = replog.New(host.ID, host.Nodes, saved, s)
	return s
}

// Inputs: Muchado calls these methods, in every order.

func (s *server) Receive(from int, m replog.Message) { s.replica.Receive(from, m) }

func (s *server) Timer(name string) { s.replica.Campaign() }

func (s *server) Request(id int, r request) {
	if s.replica.Leads() {
		s.waiting[r[1]] = id
		s.replica.Propose(r[1])
	}
}

// Effects: the library calls these methods. A crash can come between any two effects.

func (s *server) Send(to int, m replog.Message) { s.host.Send(to, m) }

func (s *server) Save(state replog.State) { s.host.Store(node.Values{"state": state}) }

func (s *server) Apply(position int, command string) {
	s.applied = append(s.applied, command)
	if id, isWaiting := s.waiting[command]; isWaiting {
		delete(s.waiting, command)
		s.host.Answer(id, position)
	}
}

// Observe reports what the properties are about. What it leaves out is not checked.
func (s *server) Observe() node.Observation {
	var log []node.Entry
	for _, entry := range s.replica.Log() {
		log = append(log, node.Entry{Term: entry.Term, Value: entry.Command})
	}
	return node.Observation{
		Term:      s.replica.Term(),
		Leads:     s.replica.Leads(),
		Log:       log,
		Committed: uint64(s.replica.Committed()),
		Applied:   s.applied,
	}
}

// Describe words a message for traces.
func (s *server) Describe(m replog.Message) string {
	return fmt.Sprintf("%s(term %d)", m.Kind, m.Term)
}
