package node

import (
	"cmp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
	"unsafe"
)

// Fire lets a long time pass, after which the timers that these functions have made expire. It does
// the same for tickers, sleeps and deadlines of contexts. A timer with a channel expires only while
// a goroutine waits for it. Fire needs the option goroutines.
//
// A name is that of the function that has called package time or context, or of its caller:
// "run", "Server.run" or "raft.Server.run". With a line, as in "run:57", it means only that call.
func (h *Host) Fire(functions ...string) {
	requireGoroutines("Fire")
	for _, name := range functions {
		if function, _, _ := strings.Cut(name, ":"); !isFunction(function) {
			refuse("Fire(%q) names no function. The node's timers are made by: %s", name, current.makers())
		}
	}
	awaited := awaitedChannels()
	var due []*timer
	for _, t := range current.armed {
		if (t.channel == nil || awaited[t.channel]) && slices.ContainsFunc(functions, t.isMadeBy) {
			due = append(due, t)
		}
	}
	// The order in which they were last set is state that no dump shows.
	slices.SortStableFunc(due, func(a, b *timer) int {
		return cmp.Or(cmp.Compare(a.goroutine, b.goroutine), cmp.Compare(a.maker.text, b.maker.text))
	})
	for _, t := range due {
		current.pass(t.duration)
	}
	for _, t := range due {
		if !t.repeats {
			current.disarm(t.address)
		}
		patched.Expire(t.address)
	}
}

// timer is a time.Timer or a time.Ticker.
type timer struct {
	// channel is nil if the timer calls a function.
	address, channel unsafe.Pointer
	maker            *stack
	goroutine        uint64
	duration         time.Duration
	repeats          bool
}

// clock is the time of a node, which stands still between two calls of Fire.
type clock struct {
	now    time.Time
	timers map[unsafe.Pointer]*timer
	armed  []*timer
}

func newClock() clock {
	start := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	patched.SetClock(start.UnixNano())
	return clock{now: start, timers: map[unsafe.Pointer]*timer{}}
}

// pass moves the clock so far that earlier times are all long ago, and their distances do not matter.
func (c *clock) pass(atLeast time.Duration) {
	const year = 365 * 24 * time.Hour
	c.now = c.now.Add(min(atLeast, year) + time.Hour)
	patched.SetClock(c.now.UnixNano())
}

func (c *clock) arm(address, channel unsafe.Pointer, duration time.Duration, repeats bool) {
	t := c.timers[address]
	if t == nil {
		t = &timer{address: address, channel: channel, maker: ownStack(), goroutine: patched.Current()}
		c.timers[address] = t
	}
	if t.duration, t.repeats = duration, repeats; duration > 0 {
		c.armed = append(c.armed, t)
	} else {
		patched.Expire(address)
	}
}

func (c *clock) disarm(address unsafe.Pointer) (wasArmed bool) {
	before := len(c.armed)
	c.armed = slices.DeleteFunc(c.armed, func(t *timer) bool { return t.address == address })
	return len(c.armed) < before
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

func (c *clock) makers() string {
	var names []string
	for _, t := range c.timers {
		names = append(names, t.name())
	}
	slices.Sort(names)
	return cmp.Or(strings.Join(slices.Compact(names), ", "), "none so far")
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

func awaitedChannels() map[unsafe.Pointer]bool {
	awaited := map[unsafe.Pointer]bool{}
	patched.Goroutines(func(id, _ uint64) {
		patched.Channels(id, func(channel unsafe.Pointer, _ any, _ unsafe.Pointer) { awaited[channel] = true })
	})
	return awaited
}
