//go:build with_tla

// Runs a cluster of etcd's raft on a network that loses and reorders messages, and prints its state trace. The servers
// hold elections, restart, compact their logs, join and leave. The seed also picks the options of the library.
//
//	go run -tags with_tla ./tracer -seed 1 -steps 1000 > trace.ndjson
package main

import (
	"encoding/json"
	"flag"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

const founders, servers = 3, 5

type server struct {
	raft    *raft.RawNode
	storage *raft.MemoryStorage
	voters  *pb.ConfState
}

type cluster struct {
	seed    uint64
	servers [servers]server
	network []*pb.Message
	events  int
}

func main() {
	seed, steps := flag.Uint64("seed", 1, "the seed of all choices"), flag.Int("steps", 1000, "how many choices to make")
	flag.Parse()
	c := &cluster{seed: *seed}
	c.found()
	random := rand.New(rand.NewPCG(*seed, 0))
	for range *steps {
		c.act(random)
		for at := range servers {
			c.advance(&c.servers[at])
		}
	}
}

func (c *cluster) TraceEvent(event *raft.TracingEvent) {
	c.events++
	json.NewEncoder(os.Stdout).Encode(map[string]any{"ts": float64(c.events) / 1000, "event": event})
}

// found starts the servers: by Bootstrap for an odd seed, and otherwise as the harness does, with the voters in the storage.
func (c *cluster) found() {
	peers, first := []raft.Peer{}, pb.EnsureSnapshot(nil)
	for id := range uint64(founders) {
		peers = append(peers, raft.Peer{ID: id + 1})
		first.Metadata.ConfState.Voters = append(first.Metadata.ConfState.Voters, id+1)
	}
	for at := range servers {
		c.servers[at].storage = raft.NewMemoryStorage()
		if c.seed%2 == 0 {
			c.servers[at].storage.ApplySnapshot(first)
		}
		c.start(at)
		if c.seed%2 == 1 && at < founders {
			c.servers[at].raft.Bootstrap(peers)
		}
		c.advance(&c.servers[at])
	}
}

func (c *cluster) start(at int) {
	s := &c.servers[at]
	snapshot, _ := s.storage.Snapshot()
	s.voters = snapshot.Metadata.ConfState
	s.raft, _ = raft.NewRawNode(&raft.Config{ID: uint64(at + 1), Storage: s.storage, TraceLogger: c,
		PreVote: c.seed&2 != 0, CheckQuorum: c.seed&4 != 0, StepDownOnRemoval: true,
		ElectionTick: 5, HeartbeatTick: 1, MaxSizePerMsg: 200, MaxInflightMsgs: 8,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
}

func (c *cluster) act(random *rand.Rand) {
	at := random.IntN(servers)
	s := &c.servers[at]
	status := s.raft.BasicStatus()
	leads := status.RaftState == raft.StateLeader
	switch choice := random.IntN(100); {
	case choice < 70 && len(c.network) > 0:
		i := random.IntN(min(len(c.network), 6))
		message := c.network[i]
		c.network = slices.Delete(c.network, i, i+1)
		if choice >= 3 {
			c.servers[message.GetTo()-1].raft.Step(message)
		}
	case choice < 72 && status.Lead == raft.None, choice == 72 && random.IntN(2) == 0:
		s.raft.Campaign()
	case choice == 73:
		c.start(at)
	case choice == 74 && status.Applied > 0:
		s.storage.CreateSnapshot(status.Applied, s.voters, nil)
		s.storage.Compact(status.Applied)
	case !leads:
	case choice%8 == 0:
		id, kind := uint64(random.IntN(servers)+1), pb.ConfChangeAddNode
		if slices.Contains(s.voters.Voters, id) && len(s.voters.Voters) > 2 {
			kind = pb.ConfChangeRemoveNode
		}
		s.raft.ProposeConfChange(&pb.ConfChange{Type: &kind, NodeId: &id})
	case choice%8 < 3:
		s.raft.Tick() // Only leaders tick: the other timeouts are random, and not by the seed.
	default:
		s.raft.Propose([]byte("value"))
	}
}

// advance does what raft asks for: it stores, then sends, then applies.
func (c *cluster) advance(s *server) {
	for s.raft.HasReady() {
		ready := s.raft.Ready()
		if !raft.IsEmptySnap(ready.Snapshot) {
			s.storage.ApplySnapshot(ready.Snapshot)
			s.voters = ready.Snapshot.Metadata.ConfState
		}
		s.storage.Append(ready.Entries)
		if !raft.IsEmptyHardState(ready.HardState) {
			s.storage.SetHardState(ready.HardState)
		}
		c.network = append(c.network, ready.Messages...)
		for _, entry := range ready.CommittedEntries {
			if change := (&pb.ConfChange{}); entry.GetType() == pb.EntryConfChange {
				proto.Unmarshal(entry.Data, change)
				s.voters = s.raft.ApplyConfChange(change)
			}
		}
		s.raft.Advance(ready)
	}
}
