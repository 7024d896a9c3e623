// A register on etcd's raft. Raft numbers its nodes from 1, and Muchado from 0.
package main

import (
	"fmt"
	"io"
	"log"
	"math"
	"strings"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"muchado/node"
)

type server struct {
	host     *node.Host
	raft     *raft.RawNode
	storage  *raft.MemoryStorage
	register string
}

func main() {
	node.Serve(start, "raft.Logger", "raft.randomizedElectionTimeout", "MemoryStorage.callStats",
		"RawNode.stepsOnAdvance", // It is empty after Advance.
		// Only the storage appends to its entries, nothing appends to their data, and nothing reads behind their ends.
		"cap(MemoryStorage.ents)", "cap(Entry.Data)")
}

func start(host *node.Host) node.Node[*pb.Message, []string] {
	snapshot, state, entries := pb.EnsureSnapshot(nil), &pb.HardState{}, []*pb.Entry{}
	for id := range uint64(host.Nodes) {
		snapshot.Metadata.ConfState.Voters = append(snapshot.Metadata.ConfState.Voters, id+1)
	}
	host.Load("snapshot", snapshot)
	host.Load("entries", &entries)
	host.Load("state", state)
	state.Commit = new(max(state.GetCommit(), snapshot.Metadata.GetIndex())) // A crash may have come between them.
	storage := raft.NewMemoryStorage()
	storage.ApplySnapshot(snapshot)
	storage.Append(entries)
	storage.SetHardState(state)
	raw, _ := raft.NewRawNode(&raft.Config{ID: uint64(host.ID + 1), Storage: storage, DisableProposalForwarding: true,
		ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: math.MaxUint64, MaxInflightMsgs: 256,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
	s := &server{host, raw, storage, string(snapshot.Data)}
	s.advance()
	return s
}

func (s *server) Receive(_ int, message *pb.Message) { s.raft.Step(message); s.advance() }

func (s *server) Request(id int, call []string) {
	s.raft.Propose(fmt.Appendf(nil, "c%d swap %s", id, call[1]))
	s.advance()
}

func (s *server) Timer(name string) {
	switch status := s.raft.BasicStatus(); {
	case name == "election":
		s.raft.Campaign()
	case name == "heartbeat" && status.RaftState == raft.StateLeader:
		s.raft.Tick()
	case name == "snapshot" && status.Applied > s.Observe().Compacted:
		s.storage.CreateSnapshot(status.Applied, nil, append([]byte(nil), s.register...)) // Nil if empty, as after a restart.
		s.storage.Compact(status.Applied)
		s.host.Store(s.log())
	}
	s.advance()
}

// advance does what raft asks for: it stores, then sends, then applies.
func (s *server) advance() {
	for s.raft.HasReady() {
		ready := s.raft.Ready()
		if !raft.IsEmptySnap(ready.Snapshot) {
			s.storage.ApplySnapshot(ready.Snapshot)
			s.register = string(ready.Snapshot.Data)
		}
		if len(ready.Entries) > 0 || !raft.IsEmptySnap(ready.Snapshot) {
			s.storage.Append(ready.Entries)
			s.host.Store(s.log())
		}
		if !raft.IsEmptyHardState(ready.HardState) {
			s.storage.SetHardState(ready.HardState)
			s.host.Store(node.Values{"state": ready.HardState})
		}
		for _, message := range ready.Messages {
			s.host.Send(int(message.GetTo()-1), message)
		}
		for _, entry := range ready.CommittedEntries {
			if id, old := 0, s.register; len(entry.Data) > 0 {
				fmt.Sscanf(string(entry.Data), "c%d swap %s", &id, &s.register)
				s.host.Answer(id, old)
			}
		}
		s.raft.Advance(ready)
	}
}

func (s *server) log() node.Values {
	snapshot, _ := s.storage.Snapshot()
	last, _ := s.storage.LastIndex()
	entries, _ := s.storage.Entries(snapshot.Metadata.GetIndex()+1, last+1, math.MaxUint64)
	return node.Values{"snapshot": snapshot, "entries": entries}
}

func (s *server) Observe() node.Observation {
	status := s.raft.BasicStatus()
	first, _ := s.storage.FirstIndex()
	seen := node.Observation{Term: status.GetTerm(), Leads: status.RaftState == raft.StateLeader,
		Compacted: first - 1, Committed: status.GetCommit(), Applied: status.Applied}
	for _, entry := range s.log()["entries"].([]*pb.Entry) {
		seen.Log = append(seen.Log, node.EntryOf(entry.GetTerm(), entry.Data))
	}
	return seen
}

func (s *server) Describe(message *pb.Message) string {
	return strings.Join(strings.Fields(raft.DescribeMessage(message, nil))[1:], " ")
}
