package node

import (
	"cmp"
	"slices"
	"time"
	"unsafe"
)

// Fire lets the timers expire that these functions have made and that are armed now. It does the same
// for tickers, sleeps and deadlines of contexts. Fire needs the option goroutines.
//
// The shortest delay comes first. Each expires after a long time, and its goroutines run until they
// block before the next one does. A timer with a channel expires only if a goroutine waits for it then.
//
// A name is that of the function that has called package time or context, or of its caller:
// "run", "Server.run" or "raft.Server.run". With a line, as in "run:57", it means only that call.
// A search in which no node sets a timer of some name is vacuous.
func (h *Host) Fire(functions ...string) {
	requireGoroutines("Fire")
	current.noteFired(functions)
	awaited := awaitedChannels()
	for _, due := range current.armedBy(functions) {
		// An earlier one may have stopped or reset it.
		if slices.Contains(current.armed, due) && (due.channel == nil || awaited[due.channel]) {
			current.expire(due)
			current.settle()
			awaited = awaitedChannels()
		}
	}
}

// IgnoreDelays has the timers of one [Host.Fire] expire in the order of the goroutines that have made
// them. Call it as the node starts if their delays are random, since no dump shows a delay.
func (h *Host) IgnoreDelays() {
	requireGoroutines("IgnoreDelays")
	current.ignoresDelays = true
}

// timer is a time.Timer or a time.Ticker.
type timer struct {
	// channel is nil if the timer calls a function.
	address, channel unsafe.Pointer
	maker            *stack
	goroutine        uint64
}

// arming lasts until its timer is stopped or reset, or expires without repeating.
type arming struct {
	*timer
	delay   time.Duration
	repeats bool
}

// clock is the time of a node, which stands still between two calls of Fire.
type clock struct {
	now           time.Time
	timers        map[unsafe.Pointer]*timer
	armed         []*arming
	ignoresDelays bool
	// uses are those of the latest input.
	uses timerUses
}

func newClock() clock {
	start := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	patched.SetClock(start.UnixNano())
	return clock{now: start, timers: map[unsafe.Pointer]*timer{}}
}

func (c *clock) arm(address, channel unsafe.Pointer, delay time.Duration, repeats bool) {
	t := c.timers[address]
	if t == nil {
		t = &timer{address: address, channel: channel, maker: ownStack(), goroutine: patched.Current()}
		c.timers[address] = t
	}
	if delay > 0 {
		c.armed = append(c.armed, &arming{t, delay, repeats})
		c.uses.set = append(c.uses.set, t)
	} else {
		patched.Expire(address)
	}
}

func (c *clock) disarm(address unsafe.Pointer) (wasArmed bool) {
	before := len(c.armed)
	c.armed = slices.DeleteFunc(c.armed, func(one *arming) bool { return one.address == address })
	return len(c.armed) < before
}

// armedBy lists the timers of these functions in the order in which they expire.
func (c *clock) armedBy(functions []string) (all []*arming) {
	for _, one := range c.armed {
		if slices.ContainsFunc(functions, one.isMadeBy) {
			all = append(all, one)
		}
	}
	slices.SortStableFunc(all, func(a, b *arming) int {
		if a.delay != b.delay && !c.ignoresDelays {
			return cmp.Compare(a.delay, b.delay)
		}
		// The order in which they were last set is state that no dump shows.
		return cmp.Or(cmp.Compare(a.goroutine, b.goroutine), cmp.Compare(a.maker.text, b.maker.text))
	})
	return all
}

// expire first moves the clock so far that earlier times are all long ago, and their distances do not matter.
func (c *clock) expire(due *arming) {
	const year = 365 * 24 * time.Hour
	c.now = c.now.Add(min(due.delay, year) + time.Hour)
	patched.SetClock(c.now.UnixNano())
	if !due.repeats {
		c.disarm(due.address)
	}
	patched.Expire(due.address)
}

func awaitedChannels() map[unsafe.Pointer]bool {
	awaited := map[unsafe.Pointer]bool{}
	patched.Goroutines(func(id, _ uint64) {
		patched.Channels(id, func(channel unsafe.Pointer, _ int, _ any, _ unsafe.Pointer) { awaited[channel] = true })
	})
	return awaited
}
