// Package replog is a replicated log with an elected leader. It is a small Raft, in which the
// leader sends its whole log with each new entry.
package replog

import "slices"

// Entry is a command, with the term of the leader that appended it.
type Entry struct {
	Term    uint64
	Command string
}

// State is what a replica must remember after a crash.
type State struct {
	Term     uint64
	HasVoted bool
	Log      []Entry
}

// Kind tells what a message is for.
type Kind string

const (
	Ask    Kind = "ask"    // A candidate asks for a vote, and shows its Log.
	Vote   Kind = "vote"   // A replica grants the vote.
	Append Kind = "append" // The leader sends its Log, and how many entries are Committed.
	Ack    Kind = "ack"    // A follower has saved the leader's log up to Length.
)

// Message goes from one replica to another. It may be lost, delayed or repeated.
type Message struct {
	Kind      Kind
	Term      uint64
	Log       []Entry
	Committed int
	Length    int
}

// Environment is the network, the disk and the state machine of a replica.
type Environment interface {
	Send(to int, message Message)
	// Save returns once the state is durable.
	Save(state State)
	// Apply gets each committed command in order. Positions count from 1.
	Apply(position int, command string)
}

// Replica is one member of a cluster. It is not safe for concurrent use.
type Replica struct {
	id, size  int
	env       Environment
	state     State
	committed int
	// votes is nil unless the replica is a candidate.
	votes map[int]bool
	// acked has the length of each replica's log. It is nil unless the replica leads.
	acked []int
}

// New starts replica id of a cluster of this size, from the state that it saved last.
func New(id, size int, saved State, env Environment) *Replica {
	return &Replica{id: id, size: size, env: env, state: saved}
}

// Term is the latest term that the replica knows.
func (r *Replica) Term() uint64 { return r.state.Term }

// Leads tells whether the replica has won the election of its term.
func (r *Replica) Leads() bool { return r.acked != nil }

// Log returns a copy of the entries.
func (r *Replica) Log() []Entry { return slices.Clone(r.state.Log) }

// Committed counts the entries that the replica knows to be committed.
func (r *Replica) Committed() int { return r.committed }

// Campaign starts an election. Call it when no leader has been heard for a while.
func (r *Replica) Campaign() {
	if r.Leads() {
		return
	}
	r.state.Term++
	r.state.HasVoted = true
	r.env.Save(r.state)
	r.broadcast(Message{Kind: Ask, Term: r.state.Term, Log: r.Log()})
	r.votes = map[int]bool{}
	r.countVote(r.id)
}

// Propose appends a command, if the replica leads.
func (r *Replica) Propose(command string) {
	if !r.Leads() {
		return
	}
	r.state.Log = append(r.Log(), Entry{r.state.Term, command})
	r.env.Save(r.state)
	r.broadcast(Message{Kind: Append, Term: r.state.Term, Log: r.Log(), Committed: r.committed})
	r.countAck(r.id, len(r.state.Log))
}

// Receive takes a message from another replica.
func (r *Replica) Receive(from int, m Message) {
	if m.Term < r.state.Term {
		return
	}
	if m.Term > r.state.Term {
		r.state.Term, r.state.HasVoted = m.Term, false
		r.votes, r.acked = nil, nil
	}
	switch {
	case m.Kind == Ask && !r.state.HasVoted && !isNewer(r.state.Log, m.Log):
		r.state.HasVoted = true
		r.env.Save(r.state)
		r.env.Send(from, Message{Kind: Vote, Term: m.Term})
	case m.Kind == Vote && r.votes != nil:
		r.countVote(from)
	case m.Kind == Append && !isNewer(r.state.Log, m.Log):
		r.state.Log, r.votes = m.Log, nil
		r.env.Save(r.state)
		r.env.Send(from, Message{Kind: Ack, Term: m.Term, Length: len(m.Log)})
		r.commit(m.Committed)
	case m.Kind == Ack && r.Leads():
		r.countAck(from, m.Length)
	}
}

func (r *Replica) countVote(from int) {
	r.votes[from] = true
	if 2*len(r.votes) > r.size {
		r.votes, r.acked = nil, make([]int, r.size)
	}
}

// countAck commits what a majority has saved. Each log that a leader sends ends with an entry of
// its own term, so it commits older entries only together with such a one.
func (r *Replica) countAck(from, length int) {
	r.acked[from] = max(r.acked[from], length)
	lengths := slices.Clone(r.acked)
	slices.Sort(lengths)
	r.commit(lengths[(r.size-1)/2])
}

func (r *Replica) commit(length int) {
	for r.committed < length {
		r.committed++
		r.env.Apply(r.committed, r.state.Log[r.committed-1].Command)
	}
}

func (r *Replica) broadcast(m Message) {
	for to := range r.size {
		if to != r.id {
			r.env.Send(to, m)
		}
	}
}

// isNewer compares two logs by the terms of their last entries, and then by their lengths.
func isNewer(a, b []Entry) bool {
	if lastTerm(a) != lastTerm(b) {
		return lastTerm(a) > lastTerm(b)
	}
	return len(a) > len(b)
}

func lastTerm(log []Entry) uint64 {
	if len(log) == 0 {
		return 0
	}
	return log[len(log)-1].Term
}
