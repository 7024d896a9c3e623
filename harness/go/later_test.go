package node

import (
	"fmt"
	"strings"
	"testing"
)

// forgetful hands out a job and a send that can fail, and has no method to get them back.
type forgetful struct{ host *Host }

func (f *forgetful) Receive(int, int)     {}
func (f *forgetful) Request(int, int)     {}
func (f *forgetful) Observe() Observation { return Observation{} }

func (f *forgetful) Timer(string) {
	f.host.Later("disk", 7)
	f.host.TrySend(1, 8)
}

type diligent struct {
	forgetful
	members *Members
}

func (d *diligent) Work(queue string, job Job) {
	var value int
	job.Decode(&value)
	d.host.Store(Values{queue: value})
}

func (d *diligent) DescribeJob(queue string, job Job) string {
	var value int
	job.Decode(&value)
	return fmt.Sprint(value, " for the ", queue)
}

func (d *diligent) SendFailed(to int, message int) { d.host.Send(to, message+1) }

func (d *diligent) Members() *Members { return d.members }

const (
	timerInput  = `{"kind":"timer","name":"go"}`
	jobInput    = `{"kind":"job","queue":"disk","job":7}`
	failedInput = `{"kind":"sendFailed","peer":1,"message":8}`
)

func TestJobsAndFailedSendsComeBack(t *testing.T) {
	start := func(host *Host) Node[int, int] { return &diligent{forgetful: forgetful{host}} }
	expectReply(t, start, "effects", []string{timerInput},
		`[{"job":7,"kind":"job","queue":"disk","text":"7 for the disk"},{"canFail":true,"kind":"send","message":8,"to":1}]`)
	expectReply(t, start, "effects", []string{timerInput, jobInput}, `[{"kind":"store","values":{"disk":7}}]`)
	expectReply(t, start, "effects", []string{timerInput, failedInput}, `[{"kind":"send","message":9,"to":1}]`)
}

func TestAMissingMethodIsNamed(t *testing.T) {
	start := func(host *Host) Node[int, int] { return &forgetful{host} }
	expectReply(t, start, "error", []string{timerInput, jobInput},
		`"the node calls Later, so it needs the method Work(queue string, job node.Job)"`)
	expectReply(t, start, "error", []string{timerInput, failedInput},
		`"the node calls TrySend, so it needs the method SendFailed(to int, message int)"`)
}

func TestWhatJSONLosesOfAJobIsNamed(t *testing.T) {
	type write struct{ index int }
	host := &Host{isLast: true}
	host.Later("disk", write{1})
	expectLost(t, host, "write.index")
}

func TestMembersAreObserved(t *testing.T) {
	for field, members := range map[string]*Members{
		``:                         nil,
		`"members":{"voters":[]},`: {Learners: []int{}},
		`"members":{"voters":[0],"outgoing":[1],"learners":[2]},`: {[]int{0}, []int{1}, []int{2}},
	} {
		start := func(host *Host) Node[int, int] { return &diligent{forgetful{host}, members} }
		expected := `{"committed":0,"compacted":0,"leads":false,"log":[],` + field + `"term":0}`
		if members == nil {
			expected = `{"term":0,"leads":false,"log":[],"compacted":0,"committed":0}`
		}
		expectReply(t, start, "observed", nil, expected)
		expectReply(t, start, "lost", nil, "null")
	}
}

// expectReply gives the inputs to a new node, and compares one field of the reply as JSON.
func expectReply(t *testing.T, start func(*Host) Node[int, int], field string, inputs []string, expected string) {
	t.Helper()
	noted.Store(nil) // Other tests leave their misuses.
	s := server[int, int]{start: start, layouts: newLayouts(nil)}
	all := append([]string{`{"kind":"start","node":0,"nodes":3}`}, inputs...)
	outcome := s.answer([]byte(`{"inputs":[` + strings.Join(all, ",") + `]}`))
	if string(encode(outcome[field])) != expected {
		t.Errorf("%s is not %s in %s", field, expected, encode(outcome))
	}
}
