package main

import (
	"slices"
	"strconv"

	"go.etcd.io/raft/v3"
)

// read waits for raft to confirm an index, and then for the register to reach it.
type read struct {
	client      int
	isConfirmed bool
	index       uint64
}

func (s *server) read(client int) {
	// Raft drops a read if it knows no leader.
	if s.knowsLeader() && !s.refusesReads() {
		s.reads = append(s.reads, read{client: client})
		s.raft.ReadIndex([]byte(strconv.Itoa(client)))
	}
}

func (s *server) confirmReads(states []raft.ReadState) {
	for _, state := range states {
		for i, one := range s.reads {
			if !one.isConfirmed && strconv.Itoa(one.client) == string(state.RequestCtx) {
				s.reads[i] = read{one.client, true, state.Index}
			}
		}
	}
}

func (s *server) answerReads() {
	var waiting []read
	for _, one := range s.reads {
		if one.isConfirmed && one.index <= s.machine.Applied {
			s.host.Answer(one.client, s.machine.Register)
		} else {
			waiting = append(waiting, one)
		}
	}
	s.reads = slices.Clip(waiting)
}
