package node

import (
	"encoding/json"
	"math/big"
	"reflect"
	"strings"
	"testing"
	"time"
)

func TestWhatJSONLosesIsNamed(t *testing.T) {
	type head struct{ Term int }
	type message struct {
		head
		granted, unset bool
		Key            string
		Body, Plain    any
		At             time.Time
	}
	type vote struct{ Term int }
	type both struct {
		head
		vote
	}
	type batch struct {
		Entries []int `json:",omitempty"`
	}
	type stamped struct {
		time.Time
		Transfer bool
	}
	for expected, sent := range map[string]any{
		"message.granted; the bytes in message.Key that are no UTF-8; the type of message.Body": &message{
			head: head{1}, granted: true, Key: "\xff", Body: head{1}, Plain: "a", At: time.Now(),
		},
		"stamped.Transfer": stamped{time.Now(), true},
		"vote.Term":        both{vote: vote{1}},
		"that batch.Entries is empty and not nil": batch{[]int{}},
		"the type of a message":                   map[string]any{"term": 1},
		"a key of a message":                      map[string]int{"\xff": 1},
		"":                                        []*batch{nil, {}, {[]int{0, 1}}},
	} {
		host := &Host{isLast: true, message: reflect.TypeOf(sent)}
		host.Send(0, sent)
		expectLost(t, host, expected)
	}
}

func TestAFieldThatTheReceiverLacksIsNamed(t *testing.T) {
	type head struct{ Term int }
	host := &Host{isLast: true, message: reflect.TypeFor[head]()}
	host.Send(0, struct{ Term, Index int }{1, 1})
	expectLost(t, host, `the field "Index" that node.head lacks; `+
		`that a message is a struct { Term int; Index int } and not the node.head that arrives`)
}

// ballot has only its round as JSON.
type ballot struct {
	round  int
	Forced bool
}

func (b ballot) MarshalJSON() ([]byte, error)     { return json.Marshal(b.round) }
func (b *ballot) UnmarshalJSON(text []byte) error { return json.Unmarshal(text, &b.round) }

// level is read as 1, whatever was written.
type level uint8

func (l *level) UnmarshalJSON([]byte) error { *l = 1; return nil }

func TestWhatTheMethodsOfATypeLoseIsNamed(t *testing.T) {
	type vote struct {
		Ballot *ballot
		Own    json.Marshaler
	}
	type levels struct{ Low, Fit, High level }
	type embedding struct{ ballot }
	for _, one := range []struct {
		sent     any
		expected string
	}{
		{vote{Ballot: &ballot{round: 1}}, ""},
		{big.NewInt(7), ""},
		{vote{Ballot: &ballot{1, true}}, "ballot.Forced"},
		{map[int]ballot{1: {1, true}}, "ballot.Forced"},
		{embedding{ballot{1, true}}, "embedding.ballot"},
		{vote{Own: ballot{round: 1}}, "the type of vote.Own"},
		{levels{0, 1, 2}, "what the JSON of node.level changes in levels.Low; what the JSON of node.level changes in levels.High"},
	} {
		host := &Host{isLast: true, message: reflect.TypeOf(one.sent)}
		host.Send(0, one.sent)
		expectLost(t, host, one.expected)
	}
}

func TestATypeThatDoesNotArriveIsNamed(t *testing.T) {
	type vote struct{ Term int }
	host := &Host{isLast: true, message: reflect.TypeFor[*vote]()}
	host.Send(0, vote{1})
	host.message = reflect.TypeFor[any]()
	host.Send(0, "hello")
	host.Send(0, nil)
	expectLost(t, host, "")
	host.Send(0, vote{1})
	expectLost(t, host, "that a message is a node.vote and not the map[string]interface {} that arrives")

	var untyped any
	host = &Host{stored: map[string]json.RawMessage{"vote": encode(vote{1})}}
	host.Load("vote", &untyped)
	Job{encode(vote{1}), host}.Decode(&untyped)
	expectLost(t, host, "the type of a stored value; the type of a job")
}

func TestTypesAreNamedOnlyIfNothingElseTellsObservedValuesApart(t *testing.T) {
	type lock struct{ Key string }
	type unlock struct{ Key string }
	host := &Host{}
	host.observed(Observation{Log: []Entry{{1, lock{"a"}}, {1, &lock{"a"}}, {1, unlock{"b"}}}, Applied: []any{1}})
	expectLost(t, host, "")
	host.observed(Observation{Applied: []any{unlock{"a"}}})
	expectLost(t, host, "the type node.lock; the type node.unlock")
}

func TestAValueWhoseDecodingPanicsIsNamed(t *testing.T) {
	host := &Host{isLast: true}
	host.Answer(1, struct{ *big.Int }{big.NewInt(5)})
	if len(host.lost) == 0 {
		t.Error("no loss is named")
	}
}

func expectLost(t *testing.T, host *Host, expected string) {
	t.Helper()
	if text := strings.Join(host.lost, "; "); text != expected {
		t.Errorf("%q, and not %q", text, expected)
	}
}
