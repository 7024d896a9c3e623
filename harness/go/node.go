// Package node is the common part of a Muchado harness in Go: it speaks the protocol, replays
// inputs, reports panics and endless calls, and dumps the state. A harness implements [Node] and
// calls [Serve].
package node

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"strconv"
	"strings"
	"sync/atomic"
	"unicode/utf8"
)

// Node is one node of the system. Messages and requests travel as JSON.
//
// The same inputs must always have the same effects. So a node keeps its state out of package
// variables, reads no clock, and finishes its work before each method returns.
//
// With the option goroutines of goProgram, a node may have goroutines and timers, and read the
// clock. An input then lasts until they are all blocked: see [Host.Call] and [Host.Fire].
type Node[Message, Request any] interface {
	Receive(from int, message Message)
	Timer(name string)
	Request(id int, request Request)
	// Observe must not change the node.
	Observe() Observation
}

// Describer is a [Node] that words its messages for traces, which otherwise show their JSON.
type Describer[Message any] interface {
	Describe(message Message) string
}

// Observation is what Muchado derives the ADO from. Fill in what the node has. A node whose
// members can change is also a [Member].
type Observation struct {
	Term  uint64 `json:"term"`
	Leads bool   `json:"leads"`
	// Log lacks the compacted entries, and has those that are not stored yet.
	Log []Entry `json:"log"`
	// HasNoLog tells a node that keeps no log from one whose log is empty.
	HasNoLog bool `json:"-"`
	// Compacted counts the entries before Log[0].
	Compacted uint64 `json:"compacted"`
	// Committed counts the committed entries, the compacted ones included.
	Committed uint64 `json:"committed"`
	// Applied is a count of entries, or a slice of the values that the state machine has got.
	Applied any `json:"applied,omitempty"`
	// Paxos is what a node of a Paxos library has. It takes the place of all fields above but Applied.
	Paxos *PaxosReport `json:"-"`
	// More holds further fields for traces and properties.
	More map[string]any `json:"-"`
}

// Entry is an entry of a log.
type Entry struct {
	Term uint64 `json:"term"`
	// Value is nil for a no-op.
	Value any `json:"value"`
}

// EntryOf makes an entry whose value is its data as text, in hex if that is no UTF-8. Without data,
// it is a no-op.
func EntryOf(term uint64, data []byte) Entry {
	if len(data) == 0 {
		return Entry{Term: term}
	}
	value, isHex := string(data), !utf8.Valid(data)
	if isHex {
		value = hex.EncodeToString(data)
	}
	if wasHex, isKnown := entryValues[value]; isKnown && wasHex != isHex {
		refuse("EntryOf gives %q both for a text and for the bytes with this hex: make the Entry yourself", value)
	}
	entryValues[value] = isHex
	return Entry{term, value}
}

// entryValues tells of each value that EntryOf has given whether it stands for bytes.
var entryValues = map[string]bool{}

// Host is the world of one node. A crash can come between any two of its effects: Send,
// TrySend, Store, StoreUnsynced, Sync, Later and Answer.
type Host struct {
	// ID is the number of this node, from 0 to Nodes-1.
	ID, Nodes int

	// original tells the host from a copy, whose effects nobody would read.
	original         *Host
	stored, settings map[string]json.RawMessage
	// message is the type into which receivers decode.
	message    reflect.Type
	hasStarted bool
	// hasReturned is true while goroutines get their turn after an input.
	hasReturned bool
	// isLast is false while earlier inputs are replayed, whose effects are known already.
	isLast  bool
	effects []effect
	lost    losses
	points  points
}

// Values are what a node stores, by key.
type Values = map[string]any

type effect = map[string]any

// Send sends a message to the node with the number to.
func (h *Host) Send(to int, message any) {
	if h.records("Send") {
		text := encode(message)
		h.effects = append(h.effects, effect{"kind": "send", "to": to, "message": text})
		h.lost.find(message, "a message", readBack)
		h.lost.findConversion(reflect.TypeOf(message), text, h.message)
	}
}

// Store writes all the values at once, durably. A nil value deletes its key.
func (h *Host) Store(values Values) {
	h.store("Store", values, effect{"kind": "store"})
}

// StoreUnsynced writes like Store, without a sync. A crash loses any number of the latest such
// writes, until Sync or Store is called.
func (h *Host) StoreUnsynced(values Values) {
	h.store("StoreUnsynced", values, effect{"kind": "store", "unsynced": true})
}

// Sync makes all writes so far durable.
func (h *Host) Sync() {
	if h.records("Sync") {
		h.effects = append(h.effects, effect{"kind": "sync"})
	}
}

func (h *Host) store(method string, values Values, made effect) {
	if !h.hasStarted {
		h.remember(withEscapedKeys(values))
	}
	if h.records(method) && len(values) > 0 {
		made["values"] = encode(withEscapedKeys(values))
		h.effects = append(h.effects, made)
		for _, value := range values {
			h.lost.find(value, "a stored value", readBack)
		}
	}
}

func withEscapedKeys(values Values) Values {
	escaped := make(Values, len(values))
	for key, value := range values {
		escaped[escapeKey(key)] = value
	}
	return escaped
}

// escapeKey quotes a key of any bytes, since JSON would replace those that are not UTF-8.
func escapeKey(key string) string {
	const mark = string(utf8.RuneError)
	if utf8.ValidString(key) && !strings.HasPrefix(key, mark) {
		return key
	}
	return mark + strconv.QuoteToASCII(key)
}

// remember lets Load see what a node has stored while it starts.
func (h *Host) remember(values Values) {
	// The map belongs to a cached input.
	stored := map[string]json.RawMessage{}
	maps.Copy(stored, h.stored)
	for key, value := range values {
		if stored[key] = encode(value); string(stored[key]) == "null" {
			delete(stored, key)
		}
	}
	h.stored = stored
}

// Answer gives a result to the client of the request with this id.
func (h *Host) Answer(id int, result any) {
	if h.records("Answer") {
		h.effects = append(h.effects, effect{"kind": "answer", "id": id, "result": encode(result)})
		h.lost.find(result, "an answer", compared)
	}
}

// records tells whether an effect that happens now belongs in the reply.
func (h *Host) records(method string) bool {
	if h.original != nil && h.original != h {
		refuse("%s is called on a copy of the host: keep the *node.Host", method)
	}
	if h.hasReturned {
		note("a goroutine calls %s after the node's method has returned: wait for it there", method)
	}
	return h.isLast
}

// Load decodes the value that was last stored under a key, while the node starts. If there is
// none, Load leaves into as it is and returns false.
func (h *Host) Load(key string, into any) bool {
	if h.hasStarted {
		refuse("Load(%q) is called after the node has started: keep the value in a field", key)
	}
	text, isStored := h.stored[escapeKey(key)]
	if isStored {
		h.decode(text, into)
		h.lost.findUntyped(into, "a stored value")
	}
	return isStored
}

// Setting decodes one of the model's settings.
func (h *Host) Setting(name string, into any) {
	text, isSet := h.settings[name]
	if !isSet {
		refuse("the model has no setting %q", name)
	}
	h.decode(text, into)
}

// decode reads a value into a pointer whose type the node has chosen, and notes what that drops.
func (h *Host) decode(text []byte, into any) {
	decode(text, into)
	if h.isLast && bytes.ContainsRune(text, '{') {
		h.lost.findUnknownField(text, reflect.TypeOf(into).Elem())
	}
}

// misuse is a mistake of the harness. Any other panic is a failure of the node.
type misuse string

// noted is the first misuse in a call. It counts even if the node recovers from the panic.
var noted atomic.Pointer[misuse]

func note(format string, arguments ...any) misuse {
	mistake := misuse(fmt.Sprintf(format, arguments...))
	noted.CompareAndSwap(nil, &mistake)
	return mistake
}

func refuse(format string, arguments ...any) {
	panic(note(format, arguments...))
}

func encode(value any) json.RawMessage {
	text, err := json.Marshal(value)
	if err != nil {
		refuse("a %T cannot be written as JSON: %v", value, err)
	}
	return text
}

func decode(text []byte, into any) {
	if err := json.Unmarshal(text, into); err != nil {
		refuse("%.200s cannot be read into a %T: %v", text, into, err)
	}
}
