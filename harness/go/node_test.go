package node

import (
	"encoding/json"
	"testing"
)

func TestALoadSeesTheStoresBeforeIt(t *testing.T) {
	given := map[string]json.RawMessage{"term": encode(1), "vote": encode(1), "commit": encode(1)}
	// A start that is only replayed records no effects.
	for _, isLast := range []bool{true, false} {
		host := &Host{stored: given, isLast: isLast}
		var before, term, vote, commit int
		host.Load("term", &before)
		host.Store(Values{"term": 2, "vote": (*int)(nil)})
		host.Load("term", &term)
		host.Load("commit", &commit)
		if host.Load("vote", &vote) || before != 1 || term != 2 || commit != 1 {
			t.Errorf("term %d and then %d, vote %d, commit %d", before, term, vote, commit)
		}
	}
}

func TestKeysOfAnyBytesOutlastACrash(t *testing.T) {
	keys := []string{"\xff", "\xfe", "\ufffd", "\ufffd\"\\xff\""}
	before := &Host{isLast: true, hasStarted: true}
	before.Store(Values{keys[0]: 0, keys[1]: 1, keys[2]: 2, keys[3]: 3})
	after := &Host{}
	after.decode(before.effects[0]["values"].(json.RawMessage), &after.stored)
	for want, key := range keys {
		if got := -1; !after.Load(key, &got) || got != want {
			t.Errorf("%q has %d", key, got)
		}
	}
}

func TestAFieldThatTheNodesTypeLacksIsNamed(t *testing.T) {
	host := &Host{settings: map[string]json.RawMessage{"config": encode(Values{"pre_vote": true})}, isLast: true}
	type config struct{ PreVote bool }
	host.Setting("config", &config{})
	if len(host.lost) != 1 || host.lost[0] != `the field "pre_vote" that node.config lacks` {
		t.Error(host.lost)
	}
}

func TestOneValueForTwoKindsOfDataIsRefused(t *testing.T) {
	defer func() {
		if noted.Swap(nil) == nil || recover() == nil {
			t.Error("the text ff01 passes for the bytes ff 01")
		}
	}()
	if value := EntryOf(1, []byte{0xff, 0x01}).Value; value != "ff01" {
		t.Error(value)
	}
	EntryOf(1, []byte("ff01"))
}

type givesNoPointer struct{}
type needsPointer struct{}

func (givesNoPointer) Members() Members { return Members{} }
func (*needsPointer) Members() *Members { return nil }

func TestAMethodMembersThatWouldNotBeCalledIsRefused(t *testing.T) {
	for node, isWrong := range map[any]bool{&givesNoPointer{}: true, needsPointer{}: true, &needsPointer{}: false, 0: false} {
		func() {
			defer func() { recover() }()
			withMembers(Observation{}, node, new(losses))
		}()
		if isRefused := noted.Swap(nil) != nil; isRefused != isWrong {
			t.Errorf("a %T is refused: %v", node, isRefused)
		}
	}
}

type listsVoters struct{}

func (listsVoters) Members() []int { return nil }

func TestAnotherMethodMembersIsNamed(t *testing.T) {
	var lost losses
	if withMembers(Observation{}, listsVoters{}, &lost); len(lost) != 1 {
		t.Errorf("it names %v", lost)
	}
}

func TestAnEffectOfACopiedHostIsRefused(t *testing.T) {
	host := &Host{}
	host.original = host
	copied := *host
	defer noted.Store(nil)
	if refusalOf(func() { copied.Send(0, 1) }) != "Send is called on a copy of the host: keep the *node.Host" {
		t.Error("the message vanishes")
	}
}
