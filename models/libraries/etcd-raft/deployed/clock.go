package main

import (
	"crypto/rand"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
)

// electionTicks is the least that raft allows. At every second tick, a leader checks its quorum
// and gives up a transfer. A follower's lease ends after two ticks, and it campaigns at the third.
const electionTicks = 2

// fixRandomTimeouts makes raft always draw the longer of its two election timeouts.
func fixRandomTimeouts() { rand.Reader = ones{} }

type ones struct{}

func (ones) Read(into []byte) (int, error) {
	for i := range into {
		into[i] = 1
	}
	return len(into), nil
}

// beat is one tick of a leader.
func (s *server) beat() {
	if s.leads() {
		s.raft.Tick()
	}
}

// timeOut lets a node that does not lead reach its election timeout.
func (s *server) timeOut() {
	if !s.ChecksQuorum {
		// Without leases the count of ticks has no other effect, and would only add states.
		s.raft.Campaign()
	} else if !s.leads() {
		s.tickUntilReady(electionTicks + 1)
	}
}

// waitInSilence lets the least election timeout pass. A follower's lease ends. A leader checks its
// quorum, and the heartbeats of that time are lost.
func (s *server) waitInSilence() {
	if !s.leads() && s.knowsLeader() {
		s.tickUntilReady(electionTicks)
	}
	for tick := 0; tick < electionTicks && s.leads(); tick++ {
		s.raft.Tick()
		ready := s.raft.Ready()
		ready.Messages = slices.DeleteFunc(ready.Messages, isHeartbeat)
		s.follow(ready)
	}
}

func (s *server) tickUntilReady(most int) {
	for tick := 0; tick < most && !s.raft.HasReady(); tick++ {
		s.raft.Tick()
	}
}

func isHeartbeat(message *pb.Message) bool { return message.GetType() == pb.MsgHeartbeat }
