package node

import "testing"

func TestAReportOfPaxosReplacesTheFieldsOfRaft(t *testing.T) {
	for expected, observation := range map[string]Observation{
		`{"paxos":{"accepted":null,"compacted":0,"decided":0,"leads":false,"log":[],"promise":null,"slots":null}}`: {
			Paxos: &PaxosReport{},
		},
		`{"applied":0,"paxos":{"accepted":[1,2],"compacted":0,"decided":1,"leads":true,"log":["a",null],"promise":[1,2],"slots":null}}`: {
			Paxos:   &PaxosReport{Promise: Ballot{1, 2}, Leads: true, Accepted: Ballot{1, 2}, Log: []any{"a", nil}, Decided: 1},
			Applied: 0,
		},
		`{"paxos":{"accepted":null,"compacted":0,"decided":0,"leads":false,"log":null,"promise":[3],"slots":[null,{"ballot":[2],"value":"a"}]},"term":3}`: {
			Paxos: &PaxosReport{Promise: Ballot{3}, Slots: []*Slot{nil, {Ballot{2}, "a"}}},
			Term:  3,
		},
		`{"paxos":{"accepted":null,"compacted":0,"decided":0,"leads":true,"log":null,"promise":[3],"proposer":{"ballot":[2],"log":[]},"slots":[]}}`: {
			Paxos: &PaxosReport{Promise: Ballot{3}, Leads: true, Slots: []*Slot{}, Proposer: &Proposer{Ballot: Ballot{2}}},
		},
	} {
		if text := string(new(Host).observed(observation)); text != expected {
			t.Errorf("%s is not %s", text, expected)
		}
	}
}

func TestWhatJSONLosesOfASlotIsNamed(t *testing.T) {
	type put struct{ key string }
	host := &Host{isLast: true}
	host.observed(Observation{Paxos: &PaxosReport{Slots: []*Slot{{Value: put{"a"}}}}})
	expectLost(t, host, "put.key")
}
