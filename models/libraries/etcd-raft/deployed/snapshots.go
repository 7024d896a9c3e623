package main

import (
	"encoding/json"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"muchado/node"
)

// compact replaces the applied entries with a snapshot.
func (s *server) compact() {
	applied := s.machine.Applied
	if applied <= s.log.compacted {
		return
	}
	snapshot, err := s.storage.CreateSnapshot(applied, s.machine.Members, s.machine.data())
	must(err)
	must(s.storage.Compact(applied))
	s.log.compact(applied)
	s.host.Store(node.Values{"snapshot": snapshot, "entries": s.storedEntries()})
}

// SendFailed reports a lost snapshot. Raft sends that follower no entries until then.
func (s *server) SendFailed(to int, _ *pb.Message) {
	s.raft.ReportSnapshot(raftID(to), raft.SnapshotFailure)
	s.advance()
}

// freshSnapshots is a storage that makes each snapshot when raft asks for one. A new member would
// refuse an older one, which does not name it.
type freshSnapshots struct {
	*raft.MemoryStorage
	machine *machine
}

func (f freshSnapshots) Snapshot() (*pb.Snapshot, error) {
	index := f.machine.Applied
	term, err := f.Term(index)
	metadata := &pb.SnapshotMetadata{Index: &index, Term: &term, ConfState: f.machine.Members}
	return &pb.Snapshot{Data: f.machine.data(), Metadata: metadata}, err
}

func (m *machine) data() []byte {
	data, err := json.Marshal(m)
	must(err)
	return data
}

// restore takes the state in a snapshot. The one with which a node begins has only members.
func (m *machine) restore(snapshot *pb.Snapshot) {
	*m = machine{}
	if raft.IsEmptySnap(snapshot) {
		m.Members = snapshot.Metadata.ConfState
	} else {
		must(json.Unmarshal(snapshot.Data, m))
	}
}
