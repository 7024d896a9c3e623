package node

import (
	"fmt"
	"slices"
	"strings"
)

// The faults that happen at a point, and the queue whose jobs resume paused goroutines.
const (
	pauseFault  = "pause"
	failFault   = "fail"
	resumeQueue = "resume"
)

// Fails tells whether the write of this name must return an error. Only the fault fail makes it true.
func (h *Host) Fails(name string) bool {
	return h.points.isOpen(failFault) && h.points.pass(failFault, name)
}

// Point marks a place at which the fault pause may hold this goroutine, while the node gets further
// inputs. Call it first in a function that the library calls, before that changes anything.
func (h *Host) Point() {
	requireGoroutines("Point")
	if h.points.isOpen(pauseFault) && h.points.pass(pauseFault, ownStack().pointName()) {
		current.pause()
	}
}

// PauseIfResuming holds this goroutine until a further resume, if this input is one. A resume runs all
// inputs that have waited for it, so call this where the node must be observed before it goes on.
// It does not count as a fault.
func (h *Host) PauseIfResuming() {
	requireGoroutines("PauseIfResuming")
	if current.isResuming {
		h.Later(resumeQueue, ownStack().pointName())
		current.pause()
	}
}

// fault says what happens at one point of an input.
type fault struct{ Kind, Point string }

// points are the places within one input at which a fault can happen.
type points struct {
	// kinds are the faults that the run can have.
	kinds []string
	// wanted is the input's fault, if it has one.
	wanted fault
	// passed has the names so far, by fault. It is nil while they do not matter.
	passed map[string][]string
}

// begin prepares for an input. The points of earlier inputs without a fault are known already.
func (p *points) begin(in *input, isLast bool) {
	p.wanted, p.passed = in.fault, nil
	if len(p.kinds) > 0 && (isLast || in.fault != fault{}) {
		p.passed = map[string][]string{}
	}
}

// end returns the points of the input, and ignores those that the observation passes.
func (p *points) end() (passed map[string][]string) {
	passed, p.passed = p.passed, nil
	return passed
}

func (p *points) isOpen(kind string) bool {
	return p.passed != nil && slices.Contains(p.kinds, kind)
}

// pass tells whether the fault happens here. A name that comes again gets a number, as in "log #2".
func (p *points) pass(kind, name string) bool {
	point := name
	for visit := 2; slices.Contains(p.passed[kind], point); visit++ {
		point = fmt.Sprint(name, " #", visit)
	}
	p.passed[kind] = append(p.passed[kind], point)
	return p.wanted == fault{kind, point}
}

// pause holds the goroutine that calls it.
func (w *world) pause() {
	resumed := make(chan struct{})
	w.paused = append(w.paused, resumed)
	<-resumed
}

// resume lets the goroutine go on that was paused first.
func (w *world) resume() {
	w.isResuming = true
	if len(w.paused) > 0 {
		close(w.paused[0])
		w.paused = w.paused[1:]
	}
}

// pointName is as "storage.StoreLogs < Raft.appendEntries < Raft.processRPC". It has no lines, so
// that a trace outlasts an edit.
func (s *stack) pointName() string {
	const frames = 3
	var names []string
	for _, frame := range s.ofNode[:min(frames, len(s.ofNode))] {
		_, name, _ := strings.Cut(shortName(frame.Function), ".")
		names = append(names, name)
	}
	return strings.Join(names, " < ")
}
