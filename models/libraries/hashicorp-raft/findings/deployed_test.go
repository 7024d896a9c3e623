package findings

import (
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestFastHeartbeatMakesTwoLeaders(t *testing.T) {
	for _, takesFastPath := range []bool{true, false} {
		servers := cluster{voters: 3}.start(t)
		a, b, c := servers[0], servers[1], servers[2]
		a.campaign(b)
		lateVote := a.send("vote", b)

		b.lead(c)
		b.await("heartbeat", a)
		if takesFastPath {
			heartbeat := b.transport.latest("heartbeat", a.id).request
			a.do(func() { a.transport.fastPath(raft.RPC{Command: heartbeat, RespChan: make(chan raft.RPCResponse, 1)}) })
		} else {
			b.send("heartbeat", a)
		}

		lateVote()
		bothLead := a.raft.State() == raft.Leader && b.raft.State() == raft.Leader
		if bothLead != takesFastPath || a.raft.CurrentTerm() != b.raft.CurrentTerm() {
			t.Errorf("with the fast path: %v; the servers are %v and %v", takesFastPath, a.raft, b.raft)
		}
	}
}

func TestSecondTransferBlocksALaterTerm(t *testing.T) {
	for transfers, expected := range map[int]error{1: nil, 2: raft.ErrLeadershipTransferInProgress} {
		servers := cluster{voters: 3}.start(t)
		a, b, c := servers[0], servers[1], servers[2]
		a.leaksGoroutines = expected != nil
		a.lead(b)
		for range transfers {
			a.begin(func() raft.Future { return a.raft.LeadershipTransferToServer(c.id, raft.ServerAddress(c.id)) })
			// The transfer times out, since c does not answer. With b, the leader keeps its lease.
			for range 12 {
				a.await("heartbeat", b)
				a.exchange("heartbeat", b)
			}
		}
		a.do(func() { time.Sleep(time.Second) }) // The lease ends.
		a.exchange("append", c)

		a.lead(b)
		written := a.begin(func() raft.Future { return a.raft.Apply([]byte("x"), 0) })
		if a.replicate(b); *written != expected {
			t.Errorf("after %d transfers, a write gives: %v", transfers, *written)
		}
	}
}

func TestStaleEntryOutlastsASnapshot(t *testing.T) {
	servers := cluster{voters: 3}.start(t)
	a, b, c := servers[0], servers[1], servers[2]
	a.lead(b, c)

	// Both leaders append so much that a snapshot compacts the last entry that they share. Only b commits.
	writes := int(a.config.TrailingLogs) + 1
	a.do(func() {
		for range writes + 1 {
			a.raft.Apply([]byte("stale"), 0)
		}
	})
	c.await("pre-vote", b) // Until its timeout, c would vote for nobody but a.
	b.lead(c)
	for range writes {
		b.write("x", c)
	}
	b.takeSnapshot()
	b.giveUp("append", a)
	b.await("snapshot", a)

	// From here on c is down. After each snapshot, the leader steps back through its log until it has to send the next.
	written := b.begin(func() raft.Future { return b.raft.Apply([]byte("y"), 0) })
	for range 3 {
		for b.transport.latest("snapshot", a.id) == nil {
			b.exchange("append", a)
		}
		b.exchange("snapshot", a)
	}
	if a.expectApplied(slices.Repeat([]string{"x"}, writes)...); *written != errPending {
		t.Errorf("the write gives: %v", *written)
	}
}

func TestFailedWriteAfterATruncation(t *testing.T) {
	servers := cluster{voters: 3}.start(t)
	a, b, c := servers[0], servers[1], servers[2]
	a.campaign(b)
	a.exchange("vote", b) // Its first entry reaches nobody.
	b.lead(c)

	a.disk.refusesEntries = true
	b.exchange("append", a)
	a.disk.refusesEntries = false

	// The disk works again, and c answers only heartbeats.
	written := b.begin(func() raft.Future { return b.raft.Apply([]byte("x"), 0) })
	retry := func() {
		for b.transport.latest("append", a.id) == nil {
			b.await("heartbeat", c)
			b.exchange("heartbeat", c)
		}
		b.exchange("append", a)
	}
	for range 20 {
		retry()
	}
	if *written != errPending {
		t.Fatalf("the write gives: %v", *written)
	}

	a.stop()
	a.start()
	for range 3 {
		retry()
	}
	if *written != nil {
		t.Errorf("after a restart, the write gives: %v", *written)
	}
}
