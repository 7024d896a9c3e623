package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// advance does all that raft asks for.
func (s *server) advance() {
	for s.raft.HasReady() {
		s.follow(s.raft.Ready())
	}
	s.answerReads()
}

// follow does what one Ready asks for: it stores, then sends, then applies.
func (s *server) follow(ready raft.Ready) {
	s.log.update(ready.Snapshot, ready.Entries)
	s.confirmReads(ready.ReadStates)
	if s.isAsync() {
		s.dispatch(s.withVotesHeld(ready.Messages))
		return
	}
	s.save(ready.Snapshot, ready.Entries, ready.HardState, ready.MustSync)
	for _, message := range ready.Messages {
		s.send(message)
	}
	s.apply(ready.CommittedEntries)
	s.raft.Advance(ready)
}

func (s *server) send(message *pb.Message) {
	s.addCommit(message)
	s.addApplied(message)
	if to := numberOf(message.GetTo()); message.GetType() == pb.MsgSnap && s.ReportsLostSnapshots {
		s.host.TrySend(to, message)
	} else {
		s.host.Send(to, message)
	}
}
