package main

import (
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"muchado/node"
)

// load reads the disk, and tells whether an earlier life has stored its state there.
func (s *server) load() bool {
	// Nodes that begin outside the cluster know its first voters too, as no entry would tell them.
	snapshot, state, entries := pb.EnsureSnapshot(nil), &pb.HardState{}, []*pb.Entry{}
	if !s.host.Load("snapshot", snapshot) {
		for _, voter := range s.Voters {
			snapshot.Metadata.ConfState.Voters = append(snapshot.Metadata.ConfState.Voters, raftID(voter))
		}
	}
	s.host.Load("entries", &entries)
	hasState := s.host.Load("state", state)
	// The commit index may not have been written yet when the snapshot was.
	state.Commit = new(max(state.GetCommit(), snapshot.Metadata.GetIndex()))
	must(s.storage.ApplySnapshot(snapshot))
	must(s.storage.Append(entries))
	must(s.storage.SetHardState(state))
	s.machine.restore(snapshot)
	s.log.update(snapshot, entries)
	return hasState
}

// save writes a snapshot, entries and the hard state. Each of them may be empty.
func (s *server) save(snapshot *pb.Snapshot, entries []*pb.Entry, state *pb.HardState, mustSync bool) {
	// Ready.MustSync speaks only of the entries and the hard state.
	mustSync = mustSync || !raft.IsEmptySnap(snapshot)
	values := node.Values{}
	if !raft.IsEmptySnap(snapshot) {
		must(s.storage.ApplySnapshot(snapshot))
		s.machine.restore(snapshot)
		values["snapshot"] = snapshot
	}
	if len(entries) > 0 || !raft.IsEmptySnap(snapshot) {
		must(s.storage.Append(entries))
		values["entries"] = s.storedEntries()
	}
	if !s.WritesAtomically {
		s.store(values, mustSync)
		values = node.Values{}
	}
	if !raft.IsEmptyHardState(state) {
		must(s.storage.SetHardState(proto.CloneOf(state)))
		values["state"] = state
	}
	s.store(values, mustSync)
}

func (s *server) store(values node.Values, mustSync bool) {
	switch {
	case s.SkipsSyncs && !mustSync:
		s.host.StoreUnsynced(values)
	case s.SkipsSyncs && len(values) == 0:
		s.host.Sync() // The responses wait for earlier writes.
	default:
		s.host.Store(values)
	}
}

func (s *server) storedEntries() []*pb.Entry {
	first, _ := s.storage.FirstIndex()
	last, _ := s.storage.LastIndex()
	entries, _ := s.storage.Entries(first, last+1, math.MaxUint64) // An empty log is an error.
	return entries
}
