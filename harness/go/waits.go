package node

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
	"unsafe"
)

// wait is a blocked goroutine, a timer or a failed call, as the dump shows it.
type wait struct {
	text string
	// sent are the items that a goroutine wants to send.
	sent []reflect.Value
	// locals are those that it shows.
	locals []reflect.Value
}

func compareWaits(a, b wait) int {
	return cmp.Compare(a.text, b.text)
}

// waits writes what a node has besides its heap. It must follow the heap, whose channels it refers to.
func (d *dump) waits(w *world) {
	all := slices.Concat(d.goroutines(w), d.timers(w))
	for _, failed := range w.failed {
		if failed.matters != nil {
			all = append(all, wait{text: "has failed: " + failed.text()})
		}
	}
	slices.SortStableFunc(all, compareWaits)
	d.number(uint64(len(all)))
	d.within = "an item that a goroutine sends or shows"
	d.words.enterField(".(waits)")
	for i, one := range all {
		d.words.enterItem(i)
		d.text(one.text)
		d.words.say("", one.text)
		d.number(uint64(len(one.locals)))
		for j, item := range one.sent {
			d.learn(item.Type())
			d.item(j, item)
		}
		for _, locals := range one.locals {
			d.words.enterField(".(locals)")
			d.value(locals)
			d.words.leave()
		}
		d.words.leave()
	}
	d.words.leave()
}

func (d *dump) goroutines(w *world) (all []wait) {
	shown := w.blocked()
	queues := queuesOf(shown)
	for _, g := range shown {
		var parts []wait
		for _, one := range g.waiters {
			parts = append(parts, d.waiter(w, one, queues))
		}
		// The runtime lists the channels of a select by their addresses.
		slices.SortStableFunc(parts, compareWaits)
		joined := wait{text: stackOf(g.id).text, locals: w.localsOf(g.id)}
		for _, part := range parts {
			joined.text += ", " + part.text
			joined.sent = append(joined.sent, part.sent...)
		}
		if input, isForInput := w.inputs[g.parent]; isForInput {
			joined.text += ", for " + input
		}
		if g.call != nil {
			joined.text += ", in " + g.call.text()
		}
		all = append(all, joined)
	}
	return all
}

// waiter names what a goroutine waits for by its place in the heap or its timer, and tells who is served first.
func (d *dump) waiter(w *world, one waiter, all queues) wait {
	shown := wait{sent: one.sent}
	if one.kind == locking {
		shown.text = d.nameOfAddress(one.address)
	} else {
		shown.text = d.nameOfTarget(target{address: one.address})
	}
	if one.kind == sending {
		shown.text += " to send"
	}
	for _, t := range w.armed {
		if t.channel == one.address {
			shown.text += " of " + t.name()
		}
	}
	if ahead := all.aheadOf(one); ahead > 0 && !slices.Contains(d.omittedChannels, one.address) {
		shown.text += fmt.Sprint(" behind ", ahead)
	}
	return shown
}

// timers lists the armed ones that call a function or that the heap holds. Most others are garbage.
func (d *dump) timers(w *world) (all []wait) {
	for _, t := range w.armed {
		held := target{address: t.channel}
		if t.channel == nil {
			held = target{address: t.address, of: reflect.TypeFor[*time.Timer]()}
		}
		if t.channel == nil || d.numbers[held] > 0 {
			all = append(all, wait{text: fmt.Sprintf("armed: %s of %s", d.nameOfTarget(held), t.name())})
		}
	}
	return all
}

func (d *dump) nameOfTarget(one target) string {
	number := d.numbers[one]
	if number == 0 {
		return "a local"
	}
	if d.words != nil {
		return d.words.targets[number-1]
	}
	return fmt.Sprint(number)
}

// nameOfAddress places an address within the first region of the dump that has it.
func (d *dump) nameOfAddress(address unsafe.Pointer) string {
	for _, one := range d.regions {
		distance := uintptr(address) - uintptr(one.start)
		if distance < one.size && d.words != nil {
			return fmt.Sprintf("%d bytes into %s", distance, d.words.regions[one.visit])
		} else if distance < one.size {
			return fmt.Sprint(one.visit, "+", distance)
		}
	}
	return "a local"
}

func (c *call) text() string {
	_, serial, _ := strings.Cut(c.id, "-")
	return fmt.Sprintf("call %s to n%d of %s", serial, c.to+1, c.request)
}

var timeType, condType = reflect.TypeFor[time.Time](), reflect.TypeFor[sync.Cond]()

// moment writes only how a time lies to the node's clock, which would make every state a new one.
func (d *dump) moment(v reflect.Value) {
	// Package reflect hands out no value that it has reached through an unexported field.
	copied := struct {
		wall     uint64
		ext      int64
		location *time.Location
	}{wall: v.Field(0).Uint(), ext: v.Field(1).Int()}
	t, text := *(*time.Time)(unsafe.Pointer(&copied)), "zero"
	if !t.IsZero() {
		text = []string{"past", "now", "future"}[1+t.Compare(current.now)]
	}
	d.text(text)
	d.words.say("", text)
}
