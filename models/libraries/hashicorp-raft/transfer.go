package main

import (
	"slices"

	"github.com/hashicorp/raft"
)

// transferTimedOut is the text of an error for which the library has no variable.
const transferTimedOut = "leadership transfer timeout"

// transfer asks a leader to hand over to the next voter, counted from itself, which keeps the model symmetric.
func (s *server) transfer() {
	term := s.raft.CurrentTerm()
	if !s.leads(term) || term == s.termWithoutTransfers {
		return
	}
	voters := membersOf(s.raft.GetConfiguration().Configuration()).Voters
	for distance := 1; distance < s.host.Nodes; distance++ {
		if other := (s.host.ID + distance) % s.host.Nodes; slices.Contains(voters, other) {
			id := idOf(other)
			future := s.raft.LeadershipTransferToServer(id, raft.ServerAddress(id))
			if s.precautions.GivesUpTransfers {
				go s.giveUpAfterTimeout(future)
			}
			return
		}
	}
}

// giveUpAfterTimeout rules out further transfers in the term in which this one times out.
func (s *server) giveUpAfterTimeout(transfer raft.Future) {
	if err := transfer.Error(); err != nil && err.Error() == transferTimedOut {
		s.termWithoutTransfers = s.raft.CurrentTerm()
	}
}

// TimeoutNow tells a follower to campaign at once. The transfer waits for the reply even after its leader has stepped down.
func (t *transport) TimeoutNow(to raft.ServerID, _ raft.ServerAddress, request *raft.TimeoutNowRequest, response *raft.TimeoutNowResponse) error {
	matters := func() bool { return true }
	return t.call(matters, to, message{TimeOut: request}, message{TimedOut: response})
}
