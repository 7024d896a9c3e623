package main

import (
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
)

// transfer has a leader hand over to the next voter. Any other node asks to lead.
func (s *server) transfer() {
	if voters, _ := s.others(); !s.leads() {
		s.raft.TransferLeader(s.id())
	} else if len(voters) > 0 {
		s.raft.TransferLeader(voters[0])
	}
}

// proposeChange asks a leader for a change at any time. Raft must refuse one that comes too early.
func (s *server) proposeChange(name string) {
	if !s.leads() {
		return
	}
	if name == "leaveJoint" {
		// An empty change would have empty data. The JSON of a job drops that, and raft would miscount the bytes that are applied.
		s.raft.ProposeConfChange(nil)
	} else if steps := s.stepsOf(name); len(steps) > 0 {
		// By default, several steps enter a joint configuration, which raft leaves by itself.
		change := &pb.ConfChangeV2{Changes: steps}
		if s.LeavesJointByHand {
			change.Transition = pb.ConfChangeTransitionJointExplicit.Enum()
		}
		s.raft.ProposeConfChange(change)
	}
}

// stepsOf is empty if there is no node that the change could apply to.
func (s *server) stepsOf(name string) []*pb.ConfChangeSingle {
	voters, nonVoters := s.others()
	members := s.machine.Members
	removal := pb.ConfChangeRemoveNode
	if s.DemotesToLearners {
		removal = pb.ConfChangeAddLearnerNode
	}
	switch {
	case name == "addLearner":
		isLearner := func(id uint64) bool { return slices.Contains(members.Learners, id) }
		return stepsFor(pb.ConfChangeAddLearnerNode, firstOf(slices.DeleteFunc(nonVoters, isLearner)))
	case name == "addVoter":
		return stepsFor(pb.ConfChangeAddNode, firstOf(nonVoters))
	case name == "removeVoter" && len(members.Voters) > 1:
		return stepsFor(removal, firstOf(voters))
	case name == "removeLeader" && len(voters) > 0:
		return stepsFor(removal, []uint64{s.id()})
	case name == "replaceVoters" && len(nonVoters) > 0:
		return append(stepsFor(pb.ConfChangeAddNode, nonVoters), stepsFor(removal, members.Voters)...)
	case name == "replaceVoters" && slices.Contains(members.Voters, s.id()):
		return stepsFor(removal, voters)
	}
	return nil
}

// others lists the other nodes that were never removed. It begins with the next one after this
// node, which keeps the model symmetric.
func (s *server) others() (voters, nonVoters []uint64) {
	for distance := 1; distance < s.host.Nodes; distance++ {
		id := raftID((s.host.ID + distance) % s.host.Nodes)
		if slices.Contains(s.machine.Members.Voters, id) {
			voters = append(voters, id)
		} else if !slices.Contains(s.machine.Removed, id) {
			nonVoters = append(nonVoters, id)
		}
	}
	return voters, nonVoters
}

func firstOf(ids []uint64) []uint64 { return ids[:min(1, len(ids))] }

func stepsFor(kind pb.ConfChangeType, ids []uint64) (steps []*pb.ConfChangeSingle) {
	for _, id := range ids {
		steps = append(steps, &pb.ConfChangeSingle{Type: &kind, NodeId: &id})
	}
	return steps
}
