package node

import (
	"fmt"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

var (
	address = regexp.MustCompile(`\b0x[0-9a-f]{6,}`)
	// A logger panics for its caller.
	loggerMethod = regexp.MustCompile(`\.(Panic|Fatal)(f|ln|w)?$`)
)

// replyToPanic must be called by the deferred function, while the stack still shows the panic.
func replyToPanic(cause any) reply {
	if how, isStuck := cause.(stuck); isStuck {
		return reply{"failure": how.failure, "exits": how.isFinal}
	}
	counters := make([]uintptr, 256)
	frames, _ := framesOf(counters[:runtime.Callers(0, counters)])
	place := placeOfPanic(frames)
	if mistake, isMisuse := cause.(misuse); isMisuse {
		return reply{"error": string(mistake) + place}
	}
	text := strings.Join(strings.Fields(fmt.Sprint(cause)), " ")
	return reply{"failure": "panic: " + address.ReplaceAllString(text, "0x…") + place}
}

func placeOfPanic(frames []runtime.Frame) string {
	place := ""
	for _, frame := range frames {
		if loggerMethod.MatchString(frame.Function) {
			place = ""
		} else if place == "" && isOfNode(frame) {
			place = " at " + lineOf(frame)
		}
	}
	return place
}

// framesOf returns the frames of a stack, innermost first, as far as they are within a call.
func framesOf(counters []uintptr) (within []runtime.Frame, isInCall bool) {
	frames := runtime.CallersFrames(counters)
	for hasMore := len(counters) > 0; hasMore; {
		var frame runtime.Frame
		if frame, hasMore = frames.Next(); frame.Function == ownPackage+".(*watchdog).watch" {
			return within, true
		}
		within = append(within, frame)
	}
	return within, false
}

const ownPackage = "muchado/node"

// isOfNode is false for the frames of this package and of the standard library.
func isOfNode(frame runtime.Frame) bool {
	// The linker escapes the dots in the last part of a path, as in gopkg.in/yaml%2ev3.
	function := strings.ReplaceAll(frame.Function, "%2e", ".")
	isIn := func(module string) bool {
		return strings.HasPrefix(function, module+".") || strings.HasPrefix(function, module+"/")
	}
	return !isIn(ownPackage) && slices.ContainsFunc(modules(), isIn)
}

var modules = sync.OnceValue(func() []string {
	paths := []string{"main"}
	if build, isKnown := debug.ReadBuildInfo(); isKnown {
		for _, module := range append(build.Deps, &build.Main) {
			paths = append(paths, module.Path)
		}
	}
	return paths
})
