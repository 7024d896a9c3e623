package main

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"strings"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"muchado/node"
)

// Describe words a message as raft does, without its sender and receiver, and with readable entries.
func (s *server) Describe(message *pb.Message) string {
	entries := message.Entries
	message.Entries = nil
	words := strings.Fields(raft.DescribeMessage(message, nil))[1:]
	switch kind := message.GetType(); {
	case kind == pb.MsgReadIndex || kind == pb.MsgReadIndexResp:
		words = append(words, "for c"+string(entries[0].Data))
	case len(entries) > 0:
		words = append(words, entriesText(entries))
	case len(message.Context) == 8:
		words = append(words, fmt.Sprint("Reads:", binary.LittleEndian.Uint64(message.Context)))
	case len(message.Context) > 0:
		words = append(words, string(message.Context))
	}
	return strings.Join(words, " ")
}

func (s *server) DescribeJob(_ string, job node.Job) string {
	var parts []string
	message := messageIn(job)
	if snapshot := message.Snapshot; snapshot != nil {
		parts = append(parts, fmt.Sprint("snapshot ", snapshot.Metadata.GetIndex()))
	}
	if len(message.Entries) > 0 {
		parts = append(parts, entriesText(message.Entries))
	}
	if message.Commit != nil {
		parts = append(parts, raft.DescribeHardState(stateIn(message)))
	}
	return cmp.Or(strings.Join(parts, " "), "nothing new")
}

// entriesText shows each entry as term/index and value.
func entriesText(entries []*pb.Entry) string {
	var texts []string
	for _, entry := range entries {
		texts = append(texts, fmt.Sprintf("%d/%d %s", entry.GetTerm(), entry.GetIndex(), cmp.Or(valueText(entry), "no-op")))
	}
	return "[" + strings.Join(texts, ", ") + "]"
}

var stepFormats = map[pb.ConfChangeType]string{
	pb.ConfChangeAddNode:        "make n%d a voter",
	pb.ConfChangeAddLearnerNode: "make n%d a learner",
	pb.ConfChangeRemoveNode:     "remove n%d",
}

// valueText is empty for a no-op.
func valueText(entry *pb.Entry) string {
	change := changeIn(entry)
	if change == nil {
		return string(entry.Data)
	}
	var steps []string
	for _, one := range change.Changes {
		steps = append(steps, fmt.Sprintf(stepFormats[one.GetType()], one.GetNodeId()))
	}
	return cmp.Or(strings.Join(steps, " and "), "leave the joint configuration")
}
