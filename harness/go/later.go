package node

import (
	"encoding/json"
	"reflect"
)

// Worker is a [Node] that calls [Host.Later].
type Worker interface {
	// Work does the oldest job of a queue.
	Work(queue string, job Job)
}

// JobDescriber is a [Worker] that words its jobs for traces, which otherwise show their JSON.
type JobDescriber interface {
	DescribeJob(queue string, job Job) string
}

// Job is a copy of what a node has given to [Host.Later].
type Job struct {
	text json.RawMessage
	host *Host
}

// Decode reads the job into a pointer to a value of its type.
func (j Job) Decode(into any) {
	j.host.decode(j.text, into)
	j.host.lost.findUntyped(into, "a job")
}

// Later hands a job to one of the model's queues. The node, a [Worker], gets it back in a later
// step, after the earlier jobs of that queue, unless a crash comes first.
func (h *Host) Later(queue string, job any) {
	if h.records("Later") {
		h.effects = append(h.effects, effect{"kind": "job", "queue": queue, "job": encode(job)})
		h.lost.find(job, "a job", readBack)
	}
}

// Sender is a [Node] that calls [Host.TrySend].
type Sender[Message any] interface {
	// SendFailed learns that a message may not have reached its receiver.
	SendFailed(to int, message Message)
}

// TrySend is like [Host.Send], but the node, a [Sender], may be told that the message has failed,
// even if it arrives. That holds only for the latest such message to each node.
func (h *Host) TrySend(to int, message any) {
	if h.records("TrySend") {
		h.Send(to, message)
		h.effects[len(h.effects)-1]["canFail"] = true
	}
}

func (s *server[Message, Request]) worker() Worker {
	worker, isWorker := s.node.(Worker)
	if !isWorker {
		refuse("the node calls Later, so it needs the method Work(queue string, job node.Job)")
	}
	return worker
}

func (s *server[Message, Request]) sender() Sender[Message] {
	sender, isSender := s.node.(Sender[Message])
	if !isSender {
		refuse("the node calls TrySend, so it needs the method SendFailed(to int, message %v)", reflect.TypeFor[Message]())
	}
	return sender
}
