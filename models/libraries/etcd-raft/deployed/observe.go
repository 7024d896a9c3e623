package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"muchado/node"
)

// shownLog follows raft's log with the entries that are not stored yet, which RawNode does not show.
type shownLog struct {
	compacted uint64
	entries   []*pb.Entry
}

func (l *shownLog) update(snapshot *pb.Snapshot, entries []*pb.Entry) {
	if !raft.IsEmptySnap(snapshot) {
		*l = shownLog{compacted: snapshot.Metadata.GetIndex()}
	}
	for _, entry := range entries {
		l.entries = append(l.entries[:entry.GetIndex()-1-l.compacted], proto.CloneOf(entry))
	}
}

func (l *shownLog) after(index uint64) []*pb.Entry { return l.entries[index-l.compacted:] }

func (l *shownLog) compact(index uint64) { *l = shownLog{index, l.after(index)} }

func (s *server) Observe() node.Observation {
	status := s.raft.BasicStatus()
	seen := node.Observation{
		Term:      status.GetTerm(),
		Leads:     s.leads(),
		Compacted: s.log.compacted,
		Committed: status.GetCommit(),
		Applied:   s.machine.Applied,
	}
	for _, entry := range s.log.entries {
		seen.Log = append(seen.Log, node.EntryOf(entry.GetTerm(), []byte(valueText(entry))))
	}
	return seen
}
