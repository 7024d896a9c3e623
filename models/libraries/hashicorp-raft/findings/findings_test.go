package findings

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// crashInVote lets b commit x with c, and crashes c as it votes for itself. Then a, which lacks x,
// asks for c's vote in the same term.
func crashInVote(t *testing.T, beforeKey string) (a, b, c *server) {
	servers := cluster{voters: 3}.start(t)
	a, b, c = servers[0], servers[1], servers[2]
	a.campaign(c)
	a.send("vote", c) // Now a is the last candidate on c's disk.
	a.send("vote", b)

	b.campaign(a)
	b.exchange("vote", a)
	a.campaign(c) // Its requests for term 4 are slow.
	b.write("x", c)

	c.disk.failsAt = beforeKey
	c.campaign(a)
	c.stop()
	c.disk.failsAt = ""
	c.start()

	a.exchange("vote", c)
	return a, b, c
}

func TestTornVoteLosesAnAcknowledgedWrite(t *testing.T) {
	a, b, c := crashInVote(t, "LastVoteCand")
	a.write("y", c)
	a.await("append", c)
	a.replicate(c)
	b.expectApplied("x")
	a.expectApplied("y")
	c.expectApplied("y")
}

func TestCrashBeforeOrAfterBothWritesIsHarmless(t *testing.T) {
	for _, key := range []string{"LastVoteTerm", ""} {
		if a, _, _ := crashInVote(t, key); a.raft.State() == raft.Leader {
			t.Errorf("a leads after a crash before %q", key)
		}
	}
}

func TestLateHeartbeatVerifiesADeposedLeader(t *testing.T) {
	servers := cluster{voters: 3}.start(t)
	a, b, c := servers[0], servers[1], servers[2]
	a.lead(b)
	a.await("heartbeat", b)
	lateReply := a.send("heartbeat", b)

	b.lead(c)
	b.write("x", c)

	verified := a.begin(a.raft.VerifyLeader)
	if lateReply(); *verified != nil {
		t.Errorf("VerifyLeader gives: %v", *verified)
	}
	a.expectApplied()
}

func TestNonvoterVerifiesADeposedLeader(t *testing.T) {
	servers := cluster{voters: 3, nonvoters: 1}.start(t)
	a, b, c, nonvoter := servers[0], servers[1], servers[2], servers[3]
	a.lead(b)

	b.lead(c)
	b.write("x", c)

	verified := a.begin(a.raft.VerifyLeader)
	if a.exchange("heartbeat", nonvoter); *verified != nil {
		t.Errorf("VerifyLeader gives: %v", *verified)
	}
	a.expectApplied()
}

func TestCompactedFollowerRefusesAppends(t *testing.T) {
	servers := cluster{voters: 3, keepsNoTrailingLogs: true}.start(t)
	a, b, c := servers[0], servers[1], servers[2]
	a.lead(c)
	a.write("x", c)
	a.exchange("append", b)
	a.send("append", b)
	b.takeSnapshot()
	a.giveUp("append", b)

	a.write("y", c)
	// The leader goes back to its first entry, and then repeats that append after ever longer pauses.
	for range 8 {
		if a.transport.latest("append", b.id) == nil {
			a.await("append", b)
		}
		a.exchange("append", b)
	}
	b.expectApplied("x")
}

func TestVoterRefusesANewcomerThatItNeeds(t *testing.T) {
	servers := cluster{voters: 2, outsiders: 1}.start(t)
	a, b, c := servers[0], servers[1], servers[2]
	a.lead(b)
	a.begin(func() raft.Future { return a.raft.AddVoter(c.id, raft.ServerAddress(c.id), 0, 0) })
	a.replicate(c)
	if count := len(c.raft.GetConfiguration().Configuration().Servers); count != 3 {
		t.Fatalf("c knows %d servers", count)
	}

	// From here on a is down. Two of the three voters are up, but b asks only a, and refuses c.
	for range 20 {
		b.await("pre-vote", a)
		c.campaign(b)
	}
	if b.transport.latest("pre-vote", c.id) != nil || c.transport.latest("vote", b.id) != nil {
		t.Error("an election has got further")
	}
}

func TestFollowerGetsSnapshotsWithoutEnd(t *testing.T) {
	servers := cluster{voters: 2, keepsNoTrailingLogs: true}.start(t)
	a, b := servers[0], servers[1]
	a.lead(b)
	a.write("x", b)
	written := a.begin(func() raft.Future { return a.raft.Apply([]byte("y"), 0) })
	a.send("append", b)
	a.giveUp("append", b)
	a.takeSnapshot()
	b.takeSnapshot()

	a.await("append", b)
	for range 100 {
		a.exchange("append", b)
		a.exchange("snapshot", b)
	}
	if *written != errPending {
		t.Errorf("the write gives: %v", *written)
	}
}

func TestOlderSnapshotLosesAnAcknowledgedWrite(t *testing.T) {
	servers := cluster{voters: 3, keepsNoTrailingLogs: true}.start(t)
	a, b, c := servers[0], servers[1], servers[2]
	a.lead(c)
	a.write("x", c)
	a.takeSnapshot()
	a.exchange("append", b)
	late := a.giveUp("snapshot", b)
	a.await("snapshot", b)
	a.exchange("snapshot", b)

	// Only a and b get y.
	a.write("y", b)
	a.await("append", b)
	a.replicate(b)
	b.expectApplied("x", "y")
	b.takeSnapshot()
	a.deliver(late, b)
	b.expectApplied("x")

	// The library's store in memory keeps only the snapshot that was written last.
	b.stop()
	b.start()
	c.lead(b)
	c.write("z", b)
	a.expectApplied("x", "y")
	c.expectApplied("x", "z")
}

func TestRemovedLeaderHasTheLongestLog(t *testing.T) {
	servers := cluster{voters: 2}.start(t)
	a, b := servers[0], servers[1]
	a.lead(b)
	a.begin(func() raft.Future { return a.raft.RemoveServer(a.id, 0, 0) })
	a.stop()
	a.start()

	// Both are up, and no further message is lost.
	for range 20 {
		a.do(func() { time.Sleep(time.Minute) })
		b.campaign(a)
	}
	if a.raft.State() != raft.Follower || b.transport.latest("vote", a.id) != nil {
		t.Error("an election has got further")
	}
}

func TestRemovedFollowerHasTheLongestLog(t *testing.T) {
	for _, hearsOfRemoval := range []bool{true, false} {
		servers := cluster{voters: 4}.start(t)
		a, b, c, d := servers[0], servers[1], servers[2], servers[3]
		a.lead(b, c, d)
		a.begin(func() raft.Future { return a.raft.RemoveServer(d.id, 0, 0) })
		if hearsOfRemoval {
			a.replicate(d)
		}

		// The leader is cut off. Three of four are up, and lose no further message.
		winsPreVote := func(s *server, helpers ...*server) bool {
			s.campaign(helpers...)
			return s.transport.latest("vote", d.id) != nil
		}
		isStuck := true
		for i := 0; i < 20 && isStuck; i++ {
			d.do(func() { time.Sleep(time.Minute) })
			isStuck = !winsPreVote(b, c, d) && !winsPreVote(c, b, d)
		}
		if isStuck != hearsOfRemoval || isStuck && d.raft.State() != raft.Follower {
			t.Errorf("d hears of its removal: %v; the others are stuck: %v; d is a %v", hearsOfRemoval, isStuck, d.raft.State())
		}
	}
}
