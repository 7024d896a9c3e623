package node

import (
	"reflect"
	"slices"
	"unsafe"
)

// blocked is a goroutine that the dump shows.
type blocked struct {
	id, parent uint64
	// call is nil unless it waits in Call.
	call *call
	// waiters has one for each case of a select.
	waiters []waiter
}

// queue has the goroutines that wait for one thing, which serves them in order.
type queue struct {
	address unsafe.Pointer
	kind    queueKind
}

type queueKind int

const (
	receiving queueKind = iota
	sending
	// locking stands for all waits of package sync.
	locking
)

type waiter struct {
	queue
	place int
	// sent has the item of a sender, and its channel.
	sent []reflect.Value
}

// blocked leaves out the goroutines of calls that no longer matter, and those which they have started.
func (w *world) blocked() (all []blocked) {
	calls, isLeftOut := map[uint64]*call{}, map[uint64]bool{}
	for _, one := range w.open {
		calls[one.goroutine], isLeftOut[one.goroutine] = one, one.matters == nil
	}
	// A parent comes before its children.
	patched.Goroutines(func(id, parent uint64) {
		if calls[id] == nil && isLeftOut[parent] {
			isLeftOut[id] = true
		}
		if !isLeftOut[id] {
			all = append(all, blocked{id, parent, calls[id], waitersOf(id)})
		}
	})
	return all
}

func waitersOf(goroutine uint64) (all []waiter) {
	if address, place := patched.Semaphore(goroutine); address != nil {
		return []waiter{{queue: queue{address, locking}, place: place}}
	}
	patched.Channels(goroutine, func(channel unsafe.Pointer, place int, ofItemType any, sent unsafe.Pointer) {
		one := waiter{queue: queue{channel, receiving}, place: place}
		if sent != nil {
			item := reflect.NewAt(reflect.TypeOf(ofItemType), sent).Elem()
			// A channel that only locals hold is full of items too.
			buffer := reflect.NewAt(reflect.ChanOf(reflect.BothDir, item.Type()), unsafe.Pointer(&channel)).Elem()
			one.kind, one.sent = sending, []reflect.Value{item, buffer}
		}
		all = append(all, one)
	})
	return all
}

// queues has the places of the waiters that the dump shows, in rising order.
type queues map[queue][]int

func queuesOf(goroutines []blocked) queues {
	all := queues{}
	for _, g := range goroutines {
		for _, one := range g.waiters {
			all[one.queue] = append(all[one.queue], one.place)
		}
	}
	for _, places := range all {
		slices.Sort(places)
	}
	return all
}

func (q queues) aheadOf(one waiter) int {
	return slices.Index(q[one.queue], one.place)
}
