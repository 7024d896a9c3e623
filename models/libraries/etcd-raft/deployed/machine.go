package main

import (
	"fmt"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
)

// machine is the replicated state: what the entries up to Applied have made, and a snapshot holds.
type machine struct {
	Applied  uint64
	Register string
	// Served are the clients whose writes are done. A forwarded proposal can be appended twice.
	Served  []int
	Members *pb.ConfState
	// Removed are the former members. Raft forbids using their IDs again.
	Removed []uint64
}

// write swaps the value of the register for a client.
type write struct {
	client int
	value  string
}

const writeFormat = "c%d swap %s"

func (w write) data() []byte { return fmt.Appendf(nil, writeFormat, w.client, w.value) }

func (s *server) apply(entries []*pb.Entry) {
	for _, entry := range entries {
		// A snapshot has overtaken a slow applier. Raft acts on its members even before it is stored.
		if entry.GetIndex() <= s.log.compacted {
			continue
		}
		if change := changeIn(entry); change != nil {
			s.applyChange(change)
		} else if len(entry.Data) > 0 {
			s.applyWrite(entry.Data)
		}
		s.machine.Applied = entry.GetIndex()
	}
}

func (s *server) applyWrite(data []byte) {
	var w write
	_, err := fmt.Sscanf(string(data), writeFormat, &w.client, &w.value)
	must(err)
	if m := &s.machine; !slices.Contains(m.Served, w.client) {
		s.host.Answer(w.client, m.Register)
		m.Register, m.Served = w.value, append(m.Served, w.client)
	}
}
