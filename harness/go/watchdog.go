package node

import (
	"fmt"
	"os"
	"path"
	"runtime"
	"slices"
	"sync/atomic"
	"time"
)

// A call is given up somewhat before Muchado would do so, which cannot tell the place.
const (
	ticksOfMuchado = 50
	ticksOfACall   = 35
	// The first samples of a call could show inputs that are still being replayed.
	ticksUnsampled = 10
)

type watchdog struct {
	// phase grows when a call begins and when it ends, so it is odd within a call.
	phase atomic.Uint64
}

// startWatchdog calls giveUp, from another goroutine, if a call does not return.
func startWatchdog(giveUp func(failure string)) *watchdog {
	w := &watchdog{}
	if limit, err := time.ParseDuration(os.Getenv("MUCHADO_CALL_SECONDS") + "s"); err == nil {
		go func() { giveUp(endlessIn(w.awaitEndlessCall(limit / ticksOfMuchado))) }()
	}
	return w
}

func (w *watchdog) watch(call func()) {
	w.phase.Add(1)
	call()
	if w.phase.Add(1)%2 == 1 {
		select {} // The watchdog has given up, and its reply must be the only one.
	}
}

// awaitEndlessCall returns the functions that the call has never left, outermost first.
func (w *watchdog) awaitEndlessCall(tick time.Duration) (functions []*runtime.Func) {
	ticker := time.NewTicker(tick)
	for phase, ticks := uint64(0), 0; ; ticks++ {
		<-ticker.C
		if now := w.phase.Load(); now != phase || now%2 == 0 {
			phase, ticks = now, 0
		} else if ticks == ticksUnsampled {
			functions = runningFunctions()
		} else if ticks > ticksUnsampled {
			functions = commonPrefix(functions, runningFunctions())
		}
		if ticks == ticksOfACall && w.phase.CompareAndSwap(phase, phase+1) {
			return functions
		}
	}
}

// runningFunctions returns the node's functions on the stack of the call, outermost first.
func runningFunctions() (functions []*runtime.Func) {
	for _, frame := range runningFrames() {
		// An inlined function has no Func.
		if frame.Func != nil && isOfNode(frame) {
			functions = append(functions, frame.Func)
		}
	}
	slices.Reverse(functions)
	return functions
}

func runningFrames() []runtime.Frame {
	if patched != nil {
		counters := make([]uintptr, 256)
		frames, _ := framesOf(counters[:patched.Stack(patched.Running(), counters)])
		return frames
	}
	records := make([]runtime.StackRecord, runtime.NumGoroutine()+16)
	runtime.GoroutineProfile(records)
	for _, record := range records {
		if frames, isInCall := framesOf(record.Stack()); isInCall {
			return frames
		}
	}
	return nil
}

func commonPrefix(a, b []*runtime.Func) []*runtime.Func {
	length := 0
	for length < min(len(a), len(b)) && a[length] == b[length] {
		length++
	}
	return a[:length]
}

// endlessIn names the first line of the innermost function. The line within a loop would differ from
// run to run.
func endlessIn(functions []*runtime.Func) string {
	if len(functions) == 0 {
		return "the call did not return"
	}
	function := functions[len(functions)-1]
	file, line := function.FileLine(function.Entry())
	return fmt.Sprintf("%s did not return at %s:%d", path.Base(function.Name()), path.Base(file), line)
}
