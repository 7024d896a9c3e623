package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/raft"
	"muchado/node"
)

// changeMembers does what an operator asks of a leader. It takes the next node that fits, counted from
// the leader, which keeps the model symmetric.
func (s *server) changeMembers(change string) {
	if s.raft.State() != raft.Leader {
		return
	}
	members := membersOf(s.raft.GetConfiguration().Configuration())
	for distance := 1; distance < s.host.Nodes; distance++ {
		other := (s.host.ID + distance) % s.host.Nodes
		id, votes := idOf(other), slices.Contains(members.Voters, other)
		switch {
		case change == "addLearner" && !votes && !slices.Contains(members.Learners, other):
			s.ask(func() { s.raft.AddNonvoter(id, raft.ServerAddress(id), 0, 0) })
		case change == "addVoter" && !votes:
			s.ask(func() { s.raft.AddVoter(id, raft.ServerAddress(id), 0, 0) })
		case change == "removeVoter" && votes && (len(members.Voters) == 2 || s.mayLeave(members)):
			s.ask(func() { s.raft.RemoveServer(id, 0, 0) })
		case change == "removeLeader" && votes && s.mayLeave(members):
			s.ask(func() { s.raft.RemoveServer(idOf(s.host.ID), 0, 0) })
		default:
			continue
		}
		return
	}
}

// mayLeave tells whether a voter may be removed. Of an odd number of voters, each majority of the others
// can elect without it. A leader of two needs no vote from a follower that it removes.
func (s *server) mayLeave(members *node.Members) bool {
	return !s.precautions.LeavesOddVoters || len(members.Voters)%2 == 1
}

// ask makes a call that blocks until the leader can take another change, unless one waits already. A last
// voter would take both within one input, and commit on a configuration that is never observed.
func (s *server) ask(change func()) {
	if s.hasWaitingChange {
		return
	}
	s.hasWaitingChange = true
	go func() {
		change()
		s.hasWaitingChange = false
	}()
}

func (s *server) Members() *node.Members {
	if !s.features.ShowsMembers {
		return nil
	}
	return membersOf(s.raft.GetConfiguration().Configuration())
}

// StoreConfiguration makes the machine a raft.ConfigurationStore, which gets the committed changes.
func (m *machine) StoreConfiguration(index uint64, configuration raft.Configuration) {
	if index > 1 {
		m.record(describeMembers(configuration))
	}
}

// omitCandidateID keeps the library from refusing the vote to a node that it does not know as a voter.
func omitCandidateID(request message) {
	if request.Vote != nil {
		request.Vote.ID = nil
	}
}

func membersOf(configuration raft.Configuration) *node.Members {
	members := &node.Members{}
	for _, one := range configuration.Servers {
		if one.Suffrage == raft.Voter {
			members.Voters = append(members.Voters, nodeOf(one.ID))
		} else {
			members.Learners = append(members.Learners, nodeOf(one.ID))
		}
	}
	return members
}

// describeMembers is as "members n1 n2 (n3)", where n3 has no vote.
func describeMembers(configuration raft.Configuration) string {
	text := "members"
	for _, one := range configuration.Servers {
		if one.Suffrage == raft.Voter {
			text += fmt.Sprintf(" %s", one.ID)
		} else {
			text += fmt.Sprintf(" (%s)", one.ID)
		}
	}
	return text
}

func readMembers(text string) (configuration raft.Configuration) {
	for _, word := range strings.Fields(text)[1:] {
		id := strings.Trim(word, "()")
		one := raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)}
		if id != word {
			one.Suffrage = raft.Nonvoter
		}
		configuration.Servers = append(configuration.Servers, one)
	}
	return configuration
}
