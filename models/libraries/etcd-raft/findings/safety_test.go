package findings

import (
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// readsBefore tells whether a node gets a read index below that of a write that is done.
func readsBefore(n *node, written uint64) bool {
	n.ReadIndex([]byte("read"))
	n.advance()
	return len(n.reads) > 0 && n.reads[0].Index < written
}

func TestReadRemovedLeader(t *testing.T) {
	for _, stepsDown := range []bool{false, true} {
		c := newCluster(2, raft.Config{StepDownOnRemoval: stepsDown})
		c.elect(1)
		c.node(1).proposeRemoval(1)
		c.settle()
		c.elect(2)
		c.propose(2, "x")
		if isStale := readsBefore(c.node(1), c.node(2).indexOf("x")); isStale == stepsDown {
			t.Errorf("StepDownOnRemoval is %v, and the read is stale: %v", stepsDown, isStale)
		}
	}
}

func TestReadAfterRestart(t *testing.T) {
	c := newCluster(1, raft.Config{AsyncStorageWrites: true})
	n := c.node(1)
	finishOneWrite := func() {
		n.isDiskStuck = true
		n.advance()
		n.finishWrite()
		n.advance()
	}
	c.elect(1)
	must(n.Propose([]byte("x")))
	finishOneWrite() // The entry is stored and applied. The commit index is not stored yet.
	written := n.indexOf("x")
	n.restart()
	must(n.Campaign())
	finishOneWrite() // The vote is stored, and the node leads.
	if !readsBefore(n, written) {
		t.Errorf("the write has index %d, and the reads are %v", written, n.reads)
	}
}

func TestTermLedTwice(t *testing.T) {
	c := newCluster(3, raft.Config{AsyncStorageWrites: true})
	c.node(1).isDiskStuck = true
	c.loses = func(m *pb.Message) bool { return m.GetTo() == 3 && m.GetType() == pb.MsgApp }
	c.elect(1)
	c.propose(1, "x") // Only node 2 stores it.
	c.node(1).restart()
	c.loses = func(m *pb.Message) bool { return m.GetTo() == 2 }
	c.elect(1) // Node 3 repeats its vote for term 1.
	c.propose(1, "y")
	c.wait()
	if x, y := c.node(2).indexOf("x"), c.node(1).indexOf("y"); x != 2 || y != 2 {
		t.Errorf("node 2 applies x at index %d, and node 1 applies y at index %d", x, y)
	}
}

func TestTornChange(t *testing.T) {
	for _, isAtomic := range []bool{false, true} {
		c := newCluster(3, raft.Config{})
		c.elect(1)
		// Nodes 1 and 2 enter a joint configuration and leave it, while the messages to node 3 wait.
		var late []*pb.Message
		c.loses = func(m *pb.Message) bool {
			if m.GetTo() == 3 {
				late = append(late, m)
			}
			return m.GetTo() == 3
		}
		c.node(1).proposeRemoval(2, 3)
		c.settle()

		torn := c.node(3)
		for _, message := range late {
			must(torn.Step(message))
		}
		ready := torn.Ready()
		must(torn.storage.Append(ready.Entries))
		if isAtomic {
			must(torn.storage.SetHardState(ready.HardState))
		}
		torn.restart()

		c.down, c.loses = []uint64{1}, nil
		c.settle()
		c.elect(3)
		c.propose(1, "x")
		index := c.node(1).indexOf("x")
		hasAnother := uint64(len(torn.applied)) >= index && torn.indexOf("x") == 0
		if hasAnother == isAtomic {
			t.Errorf("the write is atomic: %v, and node 3 applies another entry at index %d: %v", isAtomic, index, hasAnother)
		}
	}
}
