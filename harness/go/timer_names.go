package node

import (
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// timerUses tells Muchado of the names given to Fire and the timers that were set. Only the whole
// search can show that a name matches no timer, since a node may make one later or never.
type timerUses struct {
	fired []string
	set   []*timer
}

func (u timerUses) addTo(made reply) {
	if len(u.fired)+len(u.set) > 0 {
		made["timers"] = map[string][]string{"fired": u.fired, "set": namesOf(u.set)}
	}
}

func (c *clock) noteFired(names []string) {
	for _, name := range names {
		if function, _, _ := strings.Cut(name, ":"); !isFunction(function) {
			refuse("Fire(%q) names no function: %s. Fire is called", name, c.advice())
		}
	}
	c.uses.fired = append(c.uses.fired, names...)
}

// advice lists what to write for each timer that the node has made.
func (c *clock) advice() string {
	var all []string
	for _, t := range c.timers {
		var names []string
		for _, frame := range t.namingFrames() {
			_, name, _ := strings.Cut(shortName(frame.Function), ".")
			names = append(names, strconv.Quote(name))
		}
		if len(names) > 0 {
			all = append(all, fmt.Sprintf("%s for the timer of %s", strings.Join(names, " or "), t.name()))
		}
	}
	if len(all) == 0 {
		return "the node has made no timer so far"
	}
	slices.Sort(all)
	return "write " + strings.Join(slices.Compact(all), "; ")
}

// namingFrames are the function that has made a timer, and its caller: the first may serve all timers.
func (t *timer) namingFrames() []runtime.Frame {
	return t.maker.ofNode[:min(2, len(t.maker.ofNode))]
}

func (t *timer) isMadeBy(name string) bool {
	function, line, hasLine := strings.Cut(name, ":")
	return slices.ContainsFunc(t.namingFrames(), func(frame runtime.Frame) bool {
		return isNamed(frame.Function, function) && (!hasLine || line == strconv.Itoa(frame.Line))
	})
}

// name is as "raft.randomTimeout:34 in raft.Raft.runFollower:163".
func (t *timer) name() string {
	var names []string
	for _, frame := range t.namingFrames() {
		names = append(names, shortName(frame.Function)+":"+strconv.Itoa(frame.Line))
	}
	return strings.Join(names, " in ")
}

func namesOf(timers []*timer) (names []string) {
	for _, t := range timers {
		names = append(names, t.name())
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func isNamed(function, name string) bool {
	return strings.HasSuffix("."+shortName(function), "."+name)
}

var knownFunctions = map[string]bool{}

func isFunction(name string) bool {
	if !knownFunctions[name] {
		last := name[strings.LastIndex(name, ".")+1:]
		patched.Functions(func(function string) {
			if strings.Contains(function, last) && isNamed(function, name) && isOfNode(runtime.Frame{Function: function}) {
				knownFunctions[name] = true
			}
		})
	}
	return knownFunctions[name]
}
