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
	for _, pauses := range []bool{false, true} {
		c := newCluster(2, raft.Config{StepDownOnRemoval: true})
		c.elect(1)
		c.node(1).proposeRemoval(1)
		if !pauses {
			must(c.node(1).Propose([]byte("x")))
		}
		// Node 2 gets the removal, which has index 2, and nothing after it.
		c.loses = func(m *pb.Message) bool { return m.GetType() == pb.MsgApp && m.GetIndex() >= 2 }
		c.settle()
		if recovers := takesWrite(c, 2); recovers != pauses {
			t.Errorf("proposals pause: %v, and the cluster recovers: %v", pauses, recovers)
		}
	}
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
		c.down = 2
		if recovers := takesWrite(c, 1); recovers != (options.PreVote || options.CheckQuorum) {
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
