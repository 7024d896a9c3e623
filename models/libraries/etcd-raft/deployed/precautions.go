package main

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// precautions avoid the defects in docs/findings.md. The target of each finding does without one.
type precautions struct {
	StepsDownOnRemoval   bool
	ReportsLostSnapshots bool
	// WritesAtomically stores entries and the hard state in one write, and not one after the other.
	WritesAtomically bool
	// AnswersOldLeaders does what raft does only with PreVote or CheckQuorum.
	AnswersOldLeaders bool
	// YieldsWhenLagging replaces a leader that does not know that a change is committed.
	YieldsWhenLagging bool
	// TellsOfRemoval lets a node that no longer votes tell a candidate what is committed.
	TellsOfRemoval bool
	// For these, raft has no option.
	GuardsLoneReads, HoldsVoteRequests bool
}

// refusesReads tells whether a read must not reach raft now.
func (s *server) refusesReads() bool {
	return s.GuardsLoneReads && s.leads() && s.hasOneVoter() && !s.hasCommittedInTerm()
}

func (s *server) hasOneVoter() bool { return len(s.raft.Status().Config.Voters.IDs()) == 1 }

func (s *server) hasCommittedInTerm() bool {
	status := s.raft.BasicStatus()
	term, err := s.storage.Term(status.GetCommit())
	return err == nil && term == status.GetTerm()
}

// withVotesHeld makes a candidate's requests for votes wait for the write of its own vote.
func (s *server) withVotesHeld(messages []*pb.Message) []*pb.Message {
	isWrite := func(message *pb.Message) bool { return message.GetTo() == raft.LocalAppendThread }
	write := slices.IndexFunc(messages, isWrite)
	if !s.HoldsVoteRequests || write < 0 {
		return messages
	}
	var others []*pb.Message
	for _, message := range messages {
		if message.GetType() == pb.MsgVote {
			messages[write].Responses = append(messages[write].Responses, message)
		} else {
			others = append(others, message)
		}
	}
	return others
}

// answerOldLeader tells a leader of a later term, if raft has ignored its message for that reason.
// Raft counts on this node's next campaign to do so, but only voters campaign, and only among voters.
func (s *server) answerOldLeader(message *pb.Message) {
	term, voters := s.raft.BasicStatus().GetTerm(), s.raft.Status().Config.Voters.IDs()
	_, isVoter := voters[s.id()]
	_, isFromVoter := voters[message.GetFrom()]
	if isHeartbeat(message) && message.GetTerm() < term && !(isVoter && isFromVoter) {
		s.send(&pb.Message{Type: pb.MsgAppResp.Enum(), From: new(s.id()), To: message.From, Term: &term})
	}
}

// addCommit puts the commit index into the answer to a heartbeat, where only yieldIfLagging reads it.
func (s *server) addCommit(message *pb.Message) {
	if s.YieldsWhenLagging && s.ShowsMembers && message.GetType() == pb.MsgHeartbeatResp {
		message.Commit = new(s.raft.BasicStatus().GetCommit())
	}
}

// yieldIfLagging lets a follower campaign that has the leader's whole log, and has committed a change
// that the leader has not. TransferLeader would refuse one that the leader still takes for a learner.
func (s *server) yieldIfLagging(answer *pb.Message) {
	if answer.GetType() != pb.MsgHeartbeatResp || !s.leads() {
		return
	}
	status := s.raft.Status()
	open := s.log.after(status.GetCommit())
	isMissed := func(entry *pb.Entry) bool { return entry.GetIndex() <= answer.GetCommit() && changeIn(entry) != nil }
	if slices.ContainsFunc(open, isMissed) && status.Progress[answer.GetFrom()].Match == open[len(open)-1].GetIndex() {
		s.send(&pb.Message{Type: pb.MsgTimeoutNow.Enum(), From: new(s.id()), To: answer.From, Term: new(status.GetTerm())})
	}
}

// addApplied puts the last applied entry into a refusal by a node that no longer votes. It may have
// the longest log, with which it can neither lead nor vote for another.
func (s *server) addApplied(message *pb.Message) {
	if !s.TellsOfRemoval || !isRefusal(message) {
		return
	}
	if _, isVoter := s.raft.Status().Config.Voters.IDs()[s.id()]; !isVoter {
		term, err := s.storage.Term(s.machine.Applied)
		must(err)
		message.Commit, message.LogTerm = new(s.machine.Applied), &term
	}
}

// commitAsTold commits that entry if this node has it. Only a heartbeat makes raft do so.
func (s *server) commitAsTold(refusal *pb.Message) {
	status := s.raft.BasicStatus()
	isTold := func(entry *pb.Entry) bool {
		return entry.GetIndex() == refusal.GetCommit() && entry.GetTerm() == refusal.GetLogTerm()
	}
	if isRefusal(refusal) && !s.knowsLeader() && slices.ContainsFunc(s.log.after(status.GetCommit()), isTold) {
		s.raft.Step(&pb.Message{Type: pb.MsgHeartbeat.Enum(), From: refusal.From, Term: new(status.GetTerm()), Commit: refusal.Commit})
		s.raft.ForgetLeader()
	}
}

func isRefusal(message *pb.Message) bool {
	return message.GetReject() && (message.GetType() == pb.MsgVoteResp || message.GetType() == pb.MsgPreVoteResp)
}
