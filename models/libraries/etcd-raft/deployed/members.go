package main

import (
	"maps"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"muchado/node"
)

// changeIn returns the change of members in an entry, or nil.
func changeIn(entry *pb.Entry) *pb.ConfChangeV2 {
	if entry.GetType() != pb.EntryConfChangeV2 {
		return nil
	}
	change := &pb.ConfChangeV2{}
	must(proto.Unmarshal(entry.Data, change))
	return change
}

// applyChange makes a change take effect. In this raft it does so when it is applied, and not when
// it is appended.
func (s *server) applyChange(change *pb.ConfChangeV2) {
	s.machine.Members = s.raft.ApplyConfChange(change)
	for _, one := range change.Changes {
		if one.GetType() == pb.ConfChangeRemoveNode {
			s.machine.Removed = append(s.machine.Removed, one.GetNodeId())
		}
	}
}

func (s *server) Members() *node.Members {
	if !s.ShowsMembers {
		return nil
	}
	config := s.raft.Status().Config
	return &node.Members{
		Voters:   numbersOf(config.Voters[0]),
		Outgoing: numbersOf(config.Voters[1]),
		Learners: numbersOf(config.Learners),
	}
}

func numbersOf(ids map[uint64]struct{}) (numbers []int) {
	for _, id := range slices.Sorted(maps.Keys(ids)) {
		numbers = append(numbers, numberOf(id))
	}
	return numbers
}
