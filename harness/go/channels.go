package node

import (
	"reflect"
	"runtime"
	"unsafe"
)

// channelHead is how the runtime's hchan begins. The language has no way to look into a channel
// without changing it.
type channelHead struct {
	length, capacity uint
	buffer           unsafe.Pointer
	itemSize         uint16
	closed           uint32
	// rest has the index of the oldest item, at a place that depends on the release.
	rest [5]uintptr
}

// oldestAt is that place; -1 if a trial shows that channels are laid out in another way.
var oldestAt = func() int {
	trial := make(chan int16, 7)
	for i := range int16(5) {
		trial <- i
	}
	_, _, _ = <-trial, <-trial, <-trial
	head := (*channelHead)(reflect.ValueOf(trial).UnsafePointer())
	wasOpen := head.closed == 0
	close(trial)
	fits := wasOpen && head.closed != 0 && head.length == 2 && head.capacity == 7 && head.itemSize == 2
	for i, word := range head.rest {
		if fits && word == 3 {
			return i
		}
	}
	return -1
}()

// channel writes whether a channel is closed, its capacity, and its items from the oldest on.
func (d *dump) channel(v reflect.Value) {
	if oldestAt < 0 {
		refuse("the dump cannot see into %s, a channel of %s: omit it", d.within, runtime.Version())
	}
	head := (*channelHead)(v.UnsafePointer())
	d.words.say(" (closed)", d.flag(head.closed != 0))
	d.number(uint64(head.capacity))
	d.words.say(" (cap)", head.capacity)
	d.number(uint64(head.length))
	d.words.say(" (len)", head.length)
	for i := range head.length {
		slot := (uint(head.rest[oldestAt]) + i) % head.capacity
		item := unsafe.Add(head.buffer, slot*uint(head.itemSize))
		d.item(int(i), reflect.NewAt(v.Type().Elem(), item).Elem())
	}
}
