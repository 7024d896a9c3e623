package node

import (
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
	host := &Host{isLast: true}
	host.Send(0, &message{head: head{1}, granted: true, Key: "\xff", Body: head{1}, Plain: "a", At: time.Now()})
	expected := "message.granted; the bytes in message.Key that are no UTF-8; the type of message.Body"
	if text := strings.Join(host.lost, "; "); text != expected {
		t.Error(text)
	}
}
