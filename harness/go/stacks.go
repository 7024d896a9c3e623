package node

import (
	"fmt"
	"hash/fnv"
	"path"
	"runtime"
	"strings"
	"unsafe"
)

// stack is a place in the program, with the calls that have led there.
type stack struct {
	// ofNode lacks the frames of this package and of the standard library. The innermost comes first.
	ofNode []runtime.Frame
	// text differs between any two stacks, and is the same in every process.
	text string
}

// stacks has them by the bytes of their program counters. A program has few.
var stacks = map[string]*stack{}

// counters is a buffer for the one goroutine that runs.
var counters = make([]uintptr, 128)

func stackOf(goroutine uint64) *stack {
	return stackAt(counters[:patched.Stack(goroutine, counters)])
}

func ownStack() *stack {
	return stackAt(counters[:runtime.Callers(2, counters)])
}

func stackAt(counters []uintptr) *stack {
	key := unsafe.String((*byte)(unsafe.Pointer(unsafe.SliceData(counters))), len(counters)*int(unsafe.Sizeof(uintptr(0))))
	if known := stacks[key]; known != nil {
		return known
	}
	made := &stack{}
	var places []string
	frames, _ := framesOf(counters)
	for _, frame := range frames {
		if isOfNode(frame) {
			made.ofNode = append(made.ofNode, frame)
			places = append(places, shortName(frame.Function)+" "+lineOf(frame))
		}
	}
	// One line can wait twice, and so can the standard library.
	exact := fnv.New64a()
	for _, counter := range counters {
		fmt.Fprintln(exact, placeInProgram(counter))
	}
	made.text = fmt.Sprintf("%s #%x", strings.Join(places, " < "), exact.Sum64())
	stacks[strings.Clone(key)] = made
	return made
}

var receiverMarks = strings.NewReplacer("(*", "", ")", "")

// shortName makes "raft.Raft.run" of "github.com/hashicorp/raft.(*Raft).run".
func shortName(function string) string {
	if from, to := strings.Index(function, "["), strings.LastIndex(function, "]"); 0 <= from && from < to {
		function = function[:from] + function[to+1:]
	}
	return receiverMarks.Replace(path.Base(function))
}

func lineOf(frame runtime.Frame) string {
	return fmt.Sprintf("%s:%d", path.Base(frame.File), frame.Line)
}
