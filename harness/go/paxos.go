package node

import (
	"encoding/json"
	"maps"
)

// PaxosReport is what a node of a Paxos library has. Fill in either Accepted and Log, or Slots.
type PaxosReport struct {
	// Promise is the highest ballot that the node has promised.
	Promise Ballot
	// Leads tells whether it leads that ballot, or that of Proposer.
	Leads bool
	// Accepted is the ballot in which it has accepted its whole log, as in Sequence Paxos.
	Accepted Ballot
	// Log has its values without the compacted ones. A no-op is nil.
	Log []any
	// Slots has what it has accepted in each slot after the compacted ones, as in Multi-Paxos. An
	// empty slot is nil. A node without any gives an empty slice, and not nil.
	Slots []*Slot
	// Proposer is set beside Slots if the node's proposer goes on apart from its acceptor.
	Proposer *Proposer
	// Compacted counts the entries that a snapshot has replaced.
	Compacted uint64
	// Decided counts the decided entries, the compacted ones included.
	Decided uint64
}

// Ballot lists the parts of a ballot, the most significant first, as in Ballot{round, id}. It is
// nil for no ballot.
type Ballot []uint64

// Slot is a value with the ballot in which it was accepted.
type Slot struct {
	// Ballot is nil for a value that the node has only learnt.
	Ballot Ballot `json:"ballot"`
	// Value is nil for a no-op.
	Value any `json:"value"`
}

// Proposer has a ballot, and the value that it proposes for each slot after the compacted ones.
type Proposer struct {
	Ballot Ballot `json:"ballot"`
	Log    []any  `json:"log"`
}

// observedPaxos encodes an observation that has a report. Muchado names the fields that must not
// stand beside each other, so all that are filled in are passed on.
func (h *Host) observedPaxos(observation Observation) json.RawMessage {
	paxos := observation.Paxos
	report := map[string]any{
		"promise": paxos.Promise, "leads": paxos.Leads, "compacted": paxos.Compacted, "decided": paxos.Decided,
		"accepted": paxos.Accepted, "log": paxos.Log, "slots": paxos.Slots,
	}
	if paxos.Log == nil && paxos.Slots == nil {
		report["log"] = []any{}
	}
	if proposer := paxos.Proposer; proposer != nil {
		report["proposer"] = Proposer{proposer.Ballot, append([]any{}, proposer.Log...)}
		h.lost.find(proposer.Log, "Proposer.Log", compared)
	}
	for _, value := range paxos.Log {
		h.lost.find(value, "PaxosReport.Log", compared)
	}
	for _, slot := range paxos.Slots {
		if slot != nil {
			h.lost.find(slot.Value, "Slot.Value", compared)
		}
	}
	observation.Paxos, observation.HasNoLog = nil, true
	fields := decoded[map[string]json.RawMessage](h.observed(observation))
	maps.DeleteFunc(fields, func(name string, value json.RawMessage) bool {
		return unfilled[name] == string(value)
	})
	fields["paxos"] = encode(report)
	return encode(fields)
}

// unfilled has the JSON of each field of an empty [Observation].
var unfilled = map[string]string{"term": "0", "leads": "false", "log": "null", "compacted": "0", "committed": "0"}
