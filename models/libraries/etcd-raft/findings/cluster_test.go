// Package findings confirms the defects in docs/findings.md on the library alone, without Muchado.
// A test passes as long as its defect is there.
package findings

import (
	"io"
	"log"
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// cluster has a network that delivers messages in order.
type cluster struct {
	options raft.Config
	first   *pb.Snapshot
	nodes   []*node
	// down has the IDs of the nodes whose messages are all lost.
	down []uint64
	// loses and arrived may be nil.
	loses   func(*pb.Message) bool
	arrived func(*pb.Message)
}

type node struct {
	*raft.RawNode
	config  raft.Config
	storage *raft.MemoryStorage
	// writes wait for the disk, with AsyncStorageWrites.
	writes      []*pb.Message
	isDiskStuck bool
	sent        []*pb.Message
	applied     []*pb.Entry
	reads       []raft.ReadState
}

// newCluster starts voters with the IDs from 1 to count. The options add to the usual configuration.
func newCluster(count uint64, options raft.Config) *cluster {
	options.ElectionTick, options.HeartbeatTick = 10, 1
	options.MaxSizePerMsg, options.MaxInflightMsgs = math.MaxUint64, 256
	options.Logger = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}
	c := &cluster{options: options, first: pb.EnsureSnapshot(nil)}
	for id := range count {
		c.first.Metadata.ConfState.Voters = append(c.first.Metadata.ConfState.Voters, id+1)
	}
	for range count {
		c.startNode()
	}
	return c
}

// startNode starts a node with the next ID, which knows the first voters.
func (c *cluster) startNode() {
	n := &node{config: c.options, storage: raft.NewMemoryStorage()}
	n.config.ID, n.config.Storage = uint64(len(c.nodes)+1), n.storage
	must(n.storage.ApplySnapshot(c.first))
	n.restart()
	c.nodes = append(c.nodes, n)
}

func (c *cluster) node(id uint64) *node { return c.nodes[id-1] }

// settle runs the nodes until no message is left.
func (c *cluster) settle() {
	for isBusy := true; isBusy; {
		isBusy = false
		for _, n := range c.nodes {
			n.advance()
			for _, message := range n.sent {
				if isBusy = true; c.delivers(message) {
					c.node(message.GetTo()).Step(proto.CloneOf(message))
					if c.arrived != nil {
						c.arrived(message)
					}
				}
			}
			n.sent = nil
		}
	}
}

func (c *cluster) delivers(message *pb.Message) bool {
	isCut := slices.Contains(c.down, message.GetFrom()) || slices.Contains(c.down, message.GetTo())
	return !isCut && (c.loses == nil || !c.loses(message))
}

func (c *cluster) elect(id uint64) {
	must(c.node(id).Campaign())
	c.settle()
}

func (c *cluster) propose(id uint64, value string) {
	must(c.node(id).Propose([]byte(value)))
	c.settle()
}

// wait lets a hundred election timeouts pass on a network that loses nothing between nodes that are up.
func (c *cluster) wait() {
	c.loses = nil
	for range 1000 {
		for _, n := range c.nodes {
			n.Tick()
		}
		c.settle()
	}
}

// restart keeps only what is in the storage.
func (n *node) restart() {
	raw, err := raft.NewRawNode(&n.config)
	must(err)
	*n = node{RawNode: raw, config: n.config, storage: n.storage}
}

func (n *node) advance() {
	for {
		if n.HasReady() {
			n.follow(n.Ready())
		} else if len(n.writes) > 0 && !n.isDiskStuck {
			n.finishWrite()
		} else {
			return
		}
	}
}

func (n *node) follow(ready raft.Ready) {
	n.reads = append(n.reads, ready.ReadStates...)
	if n.config.AsyncStorageWrites {
		n.dispatch(ready.Messages)
		return
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		must(n.storage.ApplySnapshot(ready.Snapshot))
	}
	n.save(ready.Entries, ready.HardState)
	n.dispatch(ready.Messages)
	n.apply(ready.CommittedEntries)
	n.Advance(ready)
}

func (n *node) dispatch(messages []*pb.Message) {
	for _, message := range messages {
		switch message.GetTo() {
		case raft.LocalAppendThread:
			n.writes = append(n.writes, message)
		case raft.LocalApplyThread:
			n.apply(message.Entries)
			n.dispatch(message.Responses)
		case n.config.ID:
			must(n.Step(message))
		default:
			n.sent = append(n.sent, message)
		}
	}
}

func (n *node) finishWrite() {
	write := n.writes[0]
	n.writes = n.writes[1:]
	n.save(write.Entries, &pb.HardState{Term: write.Term, Vote: write.Vote, Commit: write.Commit})
	n.dispatch(write.Responses)
}

func (n *node) save(entries []*pb.Entry, state *pb.HardState) {
	must(n.storage.Append(entries))
	if !raft.IsEmptyHardState(state) {
		must(n.storage.SetHardState(state))
	}
}

func (n *node) apply(entries []*pb.Entry) {
	n.applied = append(n.applied, entries...)
	for _, entry := range entries {
		if entry.GetType() == pb.EntryConfChangeV2 {
			change := &pb.ConfChangeV2{}
			must(proto.Unmarshal(entry.Data, change))
			n.ApplyConfChange(change)
		}
	}
}

func (n *node) proposeRemoval(ids ...uint64) { n.proposeChange(pb.ConfChangeRemoveNode, ids...) }

func (n *node) proposeChange(kind pb.ConfChangeType, ids ...uint64) {
	change := &pb.ConfChangeV2{}
	for _, id := range ids {
		change.Changes = append(change.Changes, &pb.ConfChangeSingle{Type: &kind, NodeId: &id})
	}
	must(n.ProposeConfChange(change))
}

func (n *node) leads() bool { return n.BasicStatus().RaftState == raft.StateLeader }

// indexOf is 0 if the node has not applied the value.
func (n *node) indexOf(value string) uint64 {
	for _, entry := range n.applied {
		if string(entry.Data) == value {
			return entry.GetIndex()
		}
	}
	return 0
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
