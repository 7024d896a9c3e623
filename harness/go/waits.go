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
}

// waits writes what a node has besides its heap. It must follow the heap, whose channels it refers to.
func (d *dump) waits(w *world) {
	all := slices.Concat(d.goroutines(w), d.timers(w))
	for _, failed := range w.failed {
		if failed.matters != nil {
			all = append(all, wait{text: "has failed: " + failed.text()})
		}
	}
	slices.SortStableFunc(all, func(a, b wait) int { return cmp.Compare(a.text, b.text) })
	d.number(uint64(len(all)))
	d.within = "an item that a goroutine sends"
	d.words.enterField(".(waits)")
	for i, one := range all {
		d.words.enterItem(i)
		d.text(one.text)
		d.words.say("", one.text)
		for j, item := range one.sent {
			d.learn(item.Type())
			d.item(j, item)
		}
		d.words.leave()
	}
	d.words.leave()
}

func (d *dump) goroutines(w *world) (all []wait) {
	calls, isLeftOut := map[uint64]*call{}, map[uint64]bool{}
	for _, one := range w.open {
		calls[one.goroutine], isLeftOut[one.goroutine] = one, one.matters == nil
	}
	// A parent comes before its children.
	patched.Goroutines(func(id, parent uint64) {
		if calls[id] == nil && isLeftOut[parent] {
			isLeftOut[id] = true
		}
		if isLeftOut[id] {
			return
		}
		one := d.channelsOf(w, id)
		one.text = stackOf(id).text + one.text
		if input, isForInput := w.inputs[parent]; isForInput {
			one.text += ", for " + input
		}
		if open := calls[id]; open != nil {
			one.text += ", in " + open.text()
		}
		all = append(all, one)
	})
	return all
}

// channelsOf names the channels that a goroutine waits for, by their numbers in the heap or their timers.
func (d *dump) channelsOf(w *world, goroutine uint64) wait {
	var all []wait
	patched.Channels(goroutine, func(channel unsafe.Pointer, ofItemType any, sent unsafe.Pointer) {
		one := wait{text: d.nameOfTarget(target{address: channel})}
		if sent != nil {
			one.text += " to send"
			one.sent = []reflect.Value{reflect.NewAt(reflect.TypeOf(ofItemType), sent).Elem()}
			// A channel that only locals hold is full of items too.
			buffer := reflect.ChanOf(reflect.BothDir, one.sent[0].Type())
			one.sent = append(one.sent, reflect.NewAt(buffer, unsafe.Pointer(&channel)).Elem())
		}
		for _, t := range w.armed {
			if t.channel == channel {
				one.text += " of " + t.name()
			}
		}
		all = append(all, one)
	})
	// The runtime lists them by their addresses.
	slices.SortFunc(all, func(a, b wait) int { return cmp.Compare(a.text, b.text) })
	var joined wait
	for _, one := range all {
		joined.text += ", " + one.text
		joined.sent = append(joined.sent, one.sent...)
	}
	return joined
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
