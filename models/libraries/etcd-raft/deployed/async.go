package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"muchado/node"
)

// isAsync tells whether raft hands its writes and its committed entries to two threads, as messages.
func (s *server) isAsync() bool { return s.HasSlowDisk || s.HasSlowApplier }

// dispatch delivers messages to those threads, to this node, or to others. A thread that is not
// slow does its job at once.
func (s *server) dispatch(messages []*pb.Message) {
	for _, message := range messages {
		switch to := message.GetTo(); {
		case to == raft.LocalAppendThread && s.HasSlowDisk:
			s.host.Later("disk", message)
		case to == raft.LocalApplyThread && s.HasSlowApplier:
			s.host.Later("applier", message)
		case raft.IsLocalMsgTarget(to):
			s.finish(message)
		case to == s.id():
			s.raft.Step(message)
		default:
			s.send(message)
		}
	}
}

func (s *server) Work(_ string, job node.Job) {
	s.finish(messageIn(job))
	s.advance()
}

func (s *server) finish(job *pb.Message) {
	if job.GetTo() == raft.LocalAppendThread {
		// Raft asks for a sync by having responses wait for the write.
		s.save(job.Snapshot, job.Entries, stateIn(job), len(job.Responses) > 0)
	} else {
		s.apply(job.Entries)
	}
	s.dispatch(job.Responses)
}

func messageIn(job node.Job) *pb.Message {
	message := &pb.Message{}
	job.Decode(message)
	return message
}

func stateIn(write *pb.Message) *pb.HardState {
	return &pb.HardState{Term: write.Term, Vote: write.Vote, Commit: write.Commit}
}
