package main

import (
	"reflect"
	"unsafe"

	"github.com/hashicorp/raft"
)

// replication is the work of a leader's two goroutines for one follower: one sends entries, the other heartbeats.
// The library drops their state when the leader steps down or removes the follower. They go on until
// their calls return, and then hold that state in locals alone.
type replication struct {
	to   raft.ServerID
	term uint64
	// state points to the library's followerReplication.
	state reflect.Value
	// latest is the leader's last index. A goroutine that is busy sends only up to the index that it has
	// read before. That is goal while a signal for later entries waits, and otherwise latest.
	latest, goal uint64
}

// watchReplications notes each replication as it starts. The library calls an observer's filter at once.
func (t *transport) watchReplications() {
	observer := raft.NewObserver(nil, false, func(seen *raft.Observation) bool {
		if change, isOfPeer := seen.Data.(raft.PeerObservation); isOfPeer && !change.Removed {
			to, last := change.Peer.ID, t.raft.LastIndex()
			t.replications = append(t.replications, &replication{to, t.raft.CurrentTerm(), t.runningFor(to), last, last})
		}
		return false
	})
	// The id counts the observers of the whole process, and would tell equal nodes apart.
	fieldOf(reflect.ValueOf(observer), "id").SetUint(0)
	t.raft.RegisterObserver(observer)
}

// noteAppend follows a leader's write, after which the library signals all replications.
func (t *transport) noteAppend(last uint64) {
	for _, one := range t.replications {
		if t.isRunning(one) {
			if !one.isSignalled() {
				one.goal = one.latest
			}
			one.latest = last
		}
	}
}

// showReplication adds to the dump what the calling goroutine holds in locals. A follower that is removed
// and added again has two replications in one term, and a call does not tell whose it is.
func (t *transport) showReplication(to raft.ServerID, term uint64, sendsEntries bool) {
	t.host.ShowLocals(func() any {
		var shown []any
		for _, one := range t.replications {
			if one.to == to && one.term == term {
				shown = append(shown, t.hiddenIn(one, sendsEntries)...)
			}
		}
		if shown == nil {
			return nil
		}
		return shown
	})
}

// hiddenIn returns what the library's fields do not show of a replication, if its goroutines can act on it.
func (t *transport) hiddenIn(one *replication, sendsEntries bool) (hidden []any) {
	// After a failed call, a goroutine waits and tries again. No open request then shows what it will send.
	retries := t.features.HasFailedSends
	if retries && sendsEntries && one.isSignalled() {
		hidden = append(hidden, one.goal)
	}
	if t.isRunning(one) {
		return hidden
	}
	if retries {
		return append(hidden, one.latest, one.state.Interface())
	}
	// VerifyLeader leaves a signal for one more heartbeat, and a future that waits for the next reply.
	signals, futures := fieldOf(one.state, "notifyCh"), fieldOf(one.state, "notify")
	if signals.Len() == 0 && futures.Len() == 0 {
		return nil
	}
	return []any{signals.Len(), futures.Interface()}
}

func (r *replication) isSignalled() bool {
	return fieldOf(r.state, "triggerCh").Len() > 0
}

func (t *transport) isRunning(one *replication) bool {
	return one.state.Equal(t.runningFor(one.to))
}

// runningFor returns the state that the library has for a follower, or the zero Value.
func (t *transport) runningFor(to raft.ServerID) reflect.Value {
	leader := fieldOf(reflect.ValueOf(t.raft), "leaderState").Addr()
	return fieldOf(leader, "replState").MapIndex(reflect.ValueOf(to))
}

// fieldOf reaches an unexported field through a pointer to its struct.
func fieldOf(pointer reflect.Value, name string) reflect.Value {
	field := pointer.Elem().FieldByName(name)
	return reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
}
