// A register on etcd's raft as it is deployed. ../main.go is the small example to read first; here
// each feature has a file of its own. Raft numbers its nodes from 1, and Muchado from 0.
package main

import (
	"io"
	"log"
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"muchado/node"
)

// features are what the bounds of the model switch on.
type features struct {
	// Voters are the first voters.
	Voters                                             []int
	HasPreVote, Upgrades, ChecksQuorum, Forwards       bool
	HasSlowDisk, HasSlowApplier, SkipsSyncs            bool
	ShowsMembers, LeavesJointByHand, DemotesToLearners bool
	// Window is 0 for no limit.
	Window int
}

type server struct {
	features
	precautions
	host    *node.Host
	raft    *raft.RawNode
	storage *raft.MemoryStorage
	machine machine
	log     shownLog
	reads   []read
}

func main() {
	fixRandomTimeouts()
	node.Serve(start, "raft.Logger", "MemoryStorage.callStats",
		"RawNode.stepsOnAdvance", // It is empty after Advance.
		// Each of these has one owner that appends to it, and nothing reads behind their ends.
		"cap(MemoryStorage.ents)", "cap(Entry.Data)", "cap(unstable.entries)", "cap(shownLog.entries)")
}

func start(host *node.Host) node.Node[*pb.Message, []string] {
	s := &server{host: host, storage: raft.NewMemoryStorage()}
	host.Setting("features", &s.features)
	host.Setting("precautions", &s.precautions)
	isRestart := s.load()
	config := &raft.Config{
		ID:                        s.id(),
		Storage:                   freshSnapshots{s.storage, &s.machine},
		Applied:                   s.machine.Applied,
		ElectionTick:              electionTicks,
		HeartbeatTick:             1,
		MaxSizePerMsg:             math.MaxUint64,
		MaxInflightMsgs:           256,
		PreVote:                   s.HasPreVote || s.Upgrades && isRestart,
		CheckQuorum:               s.ChecksQuorum,
		DisableProposalForwarding: !s.Forwards,
		AsyncStorageWrites:        s.isAsync(),
		StepDownOnRemoval:         s.StepsDownOnRemoval,
		Logger:                    &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
	if s.Window > 0 {
		// A message then has one entry, and so has each batch that is applied.
		config.MaxInflightMsgs, config.MaxSizePerMsg = s.Window, 1
	}
	var err error
	s.raft, err = raft.NewRawNode(config)
	must(err)
	s.advance()
	return s
}

func (s *server) Receive(_ int, message *pb.Message) {
	s.commitAsTold(message)
	if message.GetType() != pb.MsgReadIndex || !s.refusesReads() {
		s.raft.Step(message) // Its errors only say that raft has dropped the message.
	}
	if s.AnswersOldLeaders && !s.raft.HasReady() {
		s.answerOldLeader(message)
	}
	if s.YieldsWhenLagging {
		s.yieldIfLagging(message)
	}
	s.advance()
}

func (s *server) Request(id int, call []string) {
	if call[0] == "read" {
		s.read(id)
	} else {
		s.raft.Propose(write{id, call[1]}.data())
	}
	s.advance()
}

func (s *server) Timer(name string) {
	switch name {
	case "election":
		s.timeOut()
	case "heartbeat":
		s.beat()
	case "checkQuorum":
		s.waitInSilence()
	case "snapshot":
		s.compact()
	case "transfer":
		s.transfer()
	default:
		s.proposeChange(name)
	}
	s.advance()
}

func (s *server) leads() bool { return s.raft.BasicStatus().RaftState == raft.StateLeader }

func (s *server) knowsLeader() bool { return s.raft.BasicStatus().Lead != raft.None }

func (s *server) id() uint64 { return raftID(s.host.ID) }

func raftID(number int) uint64 { return uint64(number + 1) }

func numberOf(id uint64) int { return int(id) - 1 }

func must(err error) {
	if err != nil {
		panic(err)
	}
}
