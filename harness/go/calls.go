package node

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
)

// Responder is a [Node] that gets the requests of [Host.Call].
type Responder[Message any] interface {
	// Respond runs in a goroutine of its own, and may wait for later inputs.
	Respond(from int, request Message) (reply Message)
}

// ErrCallFailed is the error of a call whose request or reply may be lost.
var ErrCallFailed = errors.New("the call has failed")

// Call sends a request to a [Responder], and blocks until its reply arrives, which it decodes into a
// pointer. When the search lets a send fail, all open calls to that node return [ErrCallFailed], as if
// their connection had broken. Call needs the option goroutines.
func (h *Host) Call(to int, request, reply any) error {
	return h.CallWhile(func() bool { return true }, to, request, reply)
}

// CallWhile is like [Host.Call], and saves states. Once matters is false after an input, the dump
// leaves out the call, its goroutine, and those which that has started. The call still gets its
// reply, so Muchado can test that it changes nothing. The function matters must not block.
func (h *Host) CallWhile(matters func() bool, to int, request, reply any) error {
	requireGoroutines("Call")
	text := encode(request)
	c := &call{to: to, id: current.freeID(to, text), request: text, matters: matters,
		goroutine: patched.Current(), reply: make(chan json.RawMessage, 1)}
	current.open = append(current.open, c)
	h.sendWithin(envelope{Call: c.id, Body: text}, to, request)
	if h.isLast && current.canFail {
		h.effects[len(h.effects)-1]["canFail"] = true
	}
	body, hasReply := <-c.reply
	if !hasReply {
		return ErrCallFailed
	}
	h.decode(body, reply)
	return nil
}

// envelope is the message for a request or its reply, with the id of the call in one of two fields.
type envelope struct {
	Call  string          `json:"$call,omitempty"`
	Reply string          `json:"$reply,omitempty"`
	Body  json.RawMessage `json:"body"`
	// request is that of a reply, for traces.
	request json.RawMessage
}

func (h *Host) sendWithin(wrapped envelope, to int, body any) {
	if h.Send(to, body); h.isLast {
		h.effects[len(h.effects)-1]["message"] = wrapped
	}
}

// envelopeOf returns nil for a message of Send.
func envelopeOf(message json.RawMessage) *envelope {
	if patched == nil || !bytes.Contains(message, []byte(`"$`)) {
		return nil
	}
	var wrapped envelope
	if json.Unmarshal(message, &wrapped) != nil || wrapped.Call+wrapped.Reply == "" {
		return nil
	}
	return &wrapped
}

type call struct {
	to        int
	id        string
	request   json.RawMessage
	goroutine uint64
	// matters is nil once it has been false.
	matters func() bool
	// reply is closed if the call fails.
	reply chan json.RawMessage
}

type calls struct {
	canFail bool
	open    []*call
	// failed keep their ids, since their replies may still come.
	failed []*call
}

// freeID depends on the request alone, unless an equal one is under way. A counter would make
// every state a new one, and begin again after a crash.
func (c *calls) freeID(to int, request []byte) string {
	digest := sha256.Sum256(request)
	for serial := 0; ; serial++ {
		id := fmt.Sprintf("%x-%d", digest[:8], serial)
		hasID := func(one *call) bool { return one.to == to && one.id == id && one.matters != nil }
		if !slices.ContainsFunc(c.open, hasID) && !slices.ContainsFunc(c.failed, hasID) {
			return id
		}
	}
}

// complete gives a reply to its call. If two have the id, the earlier one no longer matters.
func (c *calls) complete(from int, wrapped *envelope) {
	for i := len(c.open) - 1; i >= 0; i-- {
		if one := c.open[i]; one.to == from && one.id == wrapped.Reply {
			c.open = slices.Delete(c.open, i, i+1)
			one.reply <- wrapped.Body
			return
		}
	}
}

func (c *calls) fail(to int) {
	c.open = slices.DeleteFunc(c.open, func(one *call) bool {
		if one.to == to {
			c.failed = append(c.failed, one)
			close(one.reply)
		}
		return one.to == to
	})
}

// review notes which calls no longer matter.
func (c *calls) review() {
	for _, one := range slices.Concat(c.open, c.failed) {
		if one.matters != nil && !one.matters() {
			one.matters = nil
		}
	}
}

// receive takes the request or the reply of a call.
func (s *server[Message, Request]) receive(from int, wrapped *envelope) {
	if wrapped.Reply != "" {
		current.complete(from, wrapped)
		return
	}
	responder, isResponder := s.node.(Responder[Message])
	if !isResponder {
		refuse("the node uses Call, so it needs the method Respond(from int, request %v) %[1]v", reflect.TypeFor[Message]())
	}
	go func() {
		reply := responder.Respond(from, decoded[Message](wrapped.Body))
		s.host.sendWithin(envelope{Reply: wrapped.Call, Body: encode(reply), request: wrapped.Body}, from, reply)
	}()
}

// describeCall words a request, or a reply with its request.
func (s *server[Message, Request]) describeCall(wrapped envelope) string {
	describe := func(body json.RawMessage) string {
		if describer, isDescriber := s.node.(Describer[Message]); isDescriber {
			return describer.Describe(decoded[Message](body))
		}
		return string(body)
	}
	if wrapped.Reply == "" {
		return describe(wrapped.Body)
	}
	return fmt.Sprintf("%s to (%s)", describe(wrapped.Body), describe(wrapped.request))
}
