package findings

import (
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// takesWrite waits, and then tells whether a node commits a write.
func takesWrite(c *cluster, id uint64) bool {
	c.wait()
	c.node(id).Propose([]byte("new"))
	c.wait()
	return c.node(id).indexOf("new") > 0
}

func TestRemovedLeader(t *testing.T) {
	for _, stepsDown := range []bool{false, true} {
		c := newCluster(2, raft.Config{StepDownOnRemoval: stepsDown})
		c.elect(1)
		c.node(1).proposeRemoval(1)
		if recovers := takesWrite(c, 2); recovers != stepsDown || c.node(1).leads() == stepsDown {
			t.Errorf("StepDownOnRemoval is %v, and the cluster recovers: %v", stepsDown, recovers)
		}
	}
}

func TestRemovedLongestLog(t *testing.T) {
	for name, arrange := range map[string]func() *cluster{
		"a leader appends after its removal": leaderAppendsAfterRemoval,
		"its successor loses an entry":       successorLosesEntry,
		"a follower alone gets an entry":     followerAloneGetsEntry,
	} {
		for _, isTold := range []bool{false, true} {
			c := arrange()
			if isTold {
				c.arrived = c.tellOfRemoval
			}
			if recovers := takesWrite(c, 2); recovers != isTold {
				t.Errorf("%s; candidates are told: %v, and the cluster recovers: %v", name, isTold, recovers)
			}
		}
	}
}

// tellOfRemoval has a refused candidate commit the removal, which has index 2 in all these logs.
// ../deployed/precautions.go does that for any logs.
func (c *cluster) tellOfRemoval(m *pb.Message) {
	if m.GetType() == pb.MsgVoteResp && m.GetReject() && c.node(m.GetFrom()).BasicStatus().GetCommit() >= 2 {
		c.node(m.GetTo()).Step(&pb.Message{Type: pb.MsgHeartbeat.Enum(), From: m.From, Term: m.Term, Commit: new(uint64(2))})
	}
}

func leaderAppendsAfterRemoval() *cluster {
	c := newCluster(2, raft.Config{StepDownOnRemoval: true})
	c.elect(1)
	c.node(1).proposeRemoval(1)
	// Node 2 gets the removal, and nothing after it.
	c.loses = func(m *pb.Message) bool { return m.GetType() == pb.MsgApp && m.GetIndex() >= 2 }
	c.propose(1, "x")
	return c
}

func successorLosesEntry() *cluster {
	c := newCluster(2, raft.Config{StepDownOnRemoval: true, AsyncStorageWrites: true})
	c.elect(1)
	c.node(1).proposeRemoval(1)
	c.loses = func(m *pb.Message) bool { return m.GetCommit() >= 2 }
	c.settle()
	// Node 2 is elected, sends its first entry to node 1, and crashes before it has stored that.
	c.arrived = func(m *pb.Message) { c.node(2).isDiskStuck = m.GetFrom() == 1 || c.node(2).leads() }
	c.elect(2)
	c.arrived = nil
	c.node(2).restart()
	return c
}

func followerAloneGetsEntry() *cluster {
	c := newCluster(4, raft.Config{})
	c.elect(1)
	c.node(1).proposeRemoval(4)
	// Only node 4 gets the next entry, and hears of the commit. Then the leader goes down.
	c.loses = func(m *pb.Message) bool { return m.GetType() == pb.MsgApp && m.GetIndex() >= 2 && m.GetTo() != 4 }
	c.propose(1, "x")
	c.down = []uint64{1}
	return c
}

func TestIgnoredLeader(t *testing.T) {
	for _, options := range []raft.Config{{}, {PreVote: true}, {CheckQuorum: true}} {
		c := newCluster(2, options)
		c.startNode()
		c.elect(1)
		c.loses = func(m *pb.Message) bool { return m.GetTo() == 3 }
		c.node(1).proposeChange(pb.ConfChangeAddNode, 3)
		c.settle()
		// Only node 3, which does not know yet that it is a voter, hears that node 2 campaigns.
		c.loses = func(m *pb.Message) bool {
			return m.GetType() != pb.MsgTimeoutNow && (m.GetFrom() != 2 || m.GetTo() != 3)
		}
		c.node(1).TransferLeader(2)
		c.settle()
		c.down = []uint64{2}
		if recovers := takesWrite(c, 1); recovers != (options.PreVote || options.CheckQuorum) {
			t.Errorf("PreVote is %v, CheckQuorum is %v, and the cluster recovers: %v", options.PreVote, options.CheckQuorum, recovers)
		}
	}
}

func TestLaggingLeader(t *testing.T) {
	for _, options := range []raft.Config{{}, {PreVote: true}, {CheckQuorum: true}} {
		c := newCluster(4, options)
		c.elect(1)
		// Node 2 gets the removal of node 4, which has index 2, and does not hear that it is committed.
		c.down = []uint64{4}
		c.loses = func(m *pb.Message) bool { return m.GetTo() == 2 && m.GetCommit() >= 2 }
		c.node(1).proposeRemoval(4)
		c.settle()
		// Node 1 votes for node 2, and goes down. That leaves two of the three voters.
		c.loses = func(m *pb.Message) bool { return m.GetTo() == 1 && m.GetType() != pb.MsgVote }
		c.node(1).TransferLeader(2)
		c.settle()
		if !c.node(2).leads() || len(c.node(3).Status().Config.Voters.IDs()) != 3 {
			t.Fatal("node 2 does not lead, or node 3 has not applied the removal")
		}
		c.down = append(c.down, 1)
		if recovers := takesWrite(c, 3); recovers != options.CheckQuorum {
			t.Errorf("PreVote is %v, CheckQuorum is %v, and the cluster recovers: %v", options.PreVote, options.CheckQuorum, recovers)
		}
	}
}

func TestLostSnapshot(t *testing.T) {
	for _, isReported := range []bool{false, true} {
		c := newCluster(3, raft.Config{})
		leader := c.node(1)
		c.loses = func(m *pb.Message) bool { return m.GetTo() == 3 }
		c.elect(1)
		_, err := leader.storage.CreateSnapshot(1, nil, nil)
		must(err)
		must(leader.storage.Compact(1))
		c.loses = func(m *pb.Message) bool { return m.GetType() == pb.MsgSnap }
		leader.Tick()
		c.settle()
		if isReported {
			leader.ReportSnapshot(3, raft.SnapshotFailure)
		}
		if catchesUp := takesWrite(c, 3); catchesUp != isReported || leader.indexOf("new") == 0 {
			t.Errorf("the loss is reported: %v, and node 3 catches up: %v", isReported, catchesUp)
		}
	}
}
