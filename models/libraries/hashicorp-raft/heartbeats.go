package main

import "github.com/hashicorp/raft"

// SetHeartbeatHandler opens the fast path, on which raft.NetworkTransport lets a heartbeat bypass the main loop.
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	if t.features.HasFastPath && !t.precautions.QueuesHeartbeats {
		t.fastPath = handle
	}
}

// hand gives a request to the library: on the fast path, or to its main loop.
func (t *transport) hand(rpc raft.RPC) {
	request, isAppend := rpc.Command.(*raft.AppendEntriesRequest)
	if t.fastPath == nil || !isAppend || !isHeartbeat(request) {
		t.requests <- rpc
		return
	}
	if t.raft.State() == raft.Candidate && t.bypassedTerm == 0 {
		t.bypassedTerm = t.raft.CurrentTerm()
	}
	t.fastPath(rpc)
}

func isHeartbeat(a *raft.AppendEntriesRequest) bool {
	return a.PrevLogEntry == 0 && a.PrevLogTerm == 0 && len(a.Entries) == 0 && a.LeaderCommitIndex == 0
}
