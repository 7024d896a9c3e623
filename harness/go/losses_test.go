package node

import (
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
	expectLost(t, host, `the field "Index" that node.head lacks`)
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

func expectLost(t *testing.T, host *Host, expected string) {
	t.Helper()
	if text := strings.Join(host.lost, "; "); text != expected {
		t.Errorf("%q, and not %q", text, expected)
	}
}
