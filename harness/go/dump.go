package node

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unsafe"
)

// digest returns the SHA-256 of all that can be reached from a node, and of how its parts share
// memory. It does not see what a closure has captured.
func (l *layouts) digest(node any) string {
	sum := sha256.Sum256(l.dump(node, nil))
	return hex.EncodeToString(sum[:])
}

func (l *layouts) dump(node any, words *description) []byte {
	d := dump{layouts: l, words: words, numbers: make(map[target]int, 64), bytes: make([]byte, 0, 2048)}
	d.canPostpone = words == nil
	d.value(reflect.ValueOf(&node).Elem())
	d.canPostpone = false
	for _, one := range d.postponed {
		d.entries(one)
	}
	if current != nil {
		d.waits(current)
	}
	l.requireMatches()
	d.overlaps()
	return d.bytes
}

type dump struct {
	*layouts
	bytes []byte
	// words is nil unless the node is being described.
	words *description
	// numbers stand for the addresses, in the order of their first visit.
	numbers map[target]int
	// regions are the targets of pointers and slices, in the same order.
	regions []region
	// omittedChannels are those in omitted fields.
	omittedChannels []unsafe.Pointer
	// postponed are the maps with entries that look alike. Other pointers to those may tell them apart later.
	postponed   []reflect.Value
	canPostpone bool
	// within is the field that is being written, for errors.
	within string
	// omitsCapacity is about the slice in that field.
	omitsCapacity bool
}

// target needs its type, because a struct and its first field have one address.
type target struct {
	address unsafe.Pointer
	of      reflect.Type
	// items is the capacity of a slice.
	items int
}

func (d *dump) value(v reflect.Value) {
	switch kind := v.Kind(); {
	case kind == reflect.Struct:
		d.structure(v)
	case kind == reflect.Array:
		d.items(v)
	case d.scalar(v):
		d.words.sayValue(v)
	case d.flag(!v.IsNil()):
		d.reference(v)
	default:
		d.words.say("", "nil")
	}
}

// scalar writes a value if it has no parts.
func (d *dump) scalar(v reflect.Value) bool {
	switch {
	case v.CanUint():
		d.number(v.Uint())
	case v.CanInt():
		d.number(uint64(v.Int()))
	case v.Kind() == reflect.Bool:
		d.flag(v.Bool())
	case v.Kind() == reflect.String:
		d.text(v.String())
	case v.CanFloat():
		d.number(math.Float64bits(v.Float()))
	case v.CanComplex():
		d.number(math.Float64bits(real(v.Complex())))
		d.number(math.Float64bits(imag(v.Complex())))
	default:
		return false
	}
	return true
}

func (d *dump) structure(v reflect.Value) {
	switch t := v.Type(); {
	case t == builderType:
		// Its spare capacity is not cleared, and nobody can read it.
		d.value(reflect.ValueOf(string(v.FieldByName("buf").Bytes())))
		first := v.FieldByName("addr").Pointer()
		d.flag(first != 0)
		d.copied(v, first)
	case t == syncMapType && v.CanAddr():
		// Its insides depend on a random seed.
		entries := map[any]any{}
		(*sync.Map)(v.Addr().UnsafePointer()).Range(func(key, value any) bool { entries[key] = value; return true })
		d.entries(reflect.ValueOf(entries))
	case t == timeType && current != nil:
		d.moment(v)
	case t == condType && current != nil:
		// The rest of it counts and lists the goroutines that wait.
		d.value(v.FieldByName("L"))
		d.copied(v, uintptr(v.FieldByName("checker").Uint()))
	case isAtomicPointer(t):
		d.value(reflect.NewAt(t.Field(0).Type.Elem().Elem(), v.FieldByName("v").UnsafePointer()))
	default:
		for _, one := range d.fields[t] {
			if one.isOmittedChannel {
				d.omittedChannels = append(d.omittedChannels, v.Field(one.index).UnsafePointer())
				continue
			}
			d.within, d.omitsCapacity = one.name, one.omitsCapacity && !v.Field(one.index).IsNil()
			d.words.enterField(one.name)
			d.value(v.Field(one.index))
			d.words.leave()
		}
	}
}

// copied writes whether a struct has left the address at which it was first used. Its methods then panic.
func (d *dump) copied(v reflect.Value, first uintptr) {
	if d.flag(first != 0 && (!v.CanAddr() || v.UnsafeAddr() != first)) {
		d.words.say(" (copied)", true)
	}
}

var builderType, syncMapType = reflect.TypeFor[strings.Builder](), reflect.TypeFor[sync.Map]()

// isAtomicPointer recognizes atomic.Pointer[T], whose first field is a [0]*T.
func isAtomicPointer(t reflect.Type) bool {
	return t.PkgPath() == "sync/atomic" && t.NumField() > 1 && t.Field(0).Type.Kind() == reflect.Array
}

func (d *dump) reference(v reflect.Value) {
	switch v.Kind() {
	case reflect.Interface:
		t := v.Elem().Type()
		d.learn(t)
		d.text(d.nameOf(t))
		d.words.say(" (type)", t)
		d.value(v.Elem())
	case reflect.Pointer:
		if d.isFirstVisit(v, 0) {
			d.occupy(v, 1)
			d.value(v.Elem())
		}
	case reflect.Slice:
		d.slice(v)
	case reflect.Map:
		if d.isFirstVisit(v, 0) {
			d.entries(v)
		}
	case reflect.Chan:
		if d.isFirstVisit(v, 0) {
			d.channel(v)
		}
	case reflect.Func:
		// The instances of a generic function have one name.
		d.number(uint64(placeInProgram(v.Pointer())))
		d.words.sayFunction(v)
	default:
		// A description can include omitted fields.
		if d.words == nil {
			refuse("the dump cannot see into %s, a %s: clear it before the call returns, or omit it", d.within, v.Type())
		}
	}
}

// slice writes the spare capacity too: it decides whether two appends overwrite each other, and
// s[:cap(s)] reads it.
func (d *dump) slice(v reflect.Value) {
	size := v.Cap()
	if d.omitsCapacity {
		size = v.Len()
	}
	d.omitsCapacity = false
	d.number(uint64(v.Len()))
	d.number(uint64(size))
	d.words.say(" (len)", v.Len())
	d.words.say(" (cap)", size)
	if size > 0 && d.isFirstVisit(v, size) {
		d.occupy(v, size)
		d.items(v.Slice(0, size))
	}
}

func (d *dump) items(v reflect.Value) {
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		d.bytes = append(d.bytes, v.Bytes()...)
		d.words.sayBytes(v.Bytes())
		return
	}
	for i := range v.Len() {
		d.item(i, v.Index(i))
	}
}

func (d *dump) item(index int, v reflect.Value) {
	d.words.enterItem(index)
	d.value(v)
	d.words.leave()
}

func (d *dump) isFirstVisit(v reflect.Value, items int) bool {
	key := target{v.UnsafePointer(), v.Type(), items}
	if v.Kind() == reflect.Chan {
		key.of = nil // Its ends have types of their own.
	} else if v.Kind() == reflect.Map {
		key.of = key.of.Elem() // So has a map that was converted.
	}
	number := d.numbers[key]
	d.number(uint64(number))
	if number == 0 {
		d.numbers[key] = len(d.numbers) + 1
	}
	d.words.visit(number)
	return number == 0
}

// entries writes a map in an order that depends on its contents alone.
func (d *dump) entries(v reflect.Value) {
	type entry struct {
		key, value reflect.Value
		rank       []byte
	}
	all := make([]entry, 0, v.Len())
	for each := v.MapRange(); each.Next(); {
		key, value := each.Key(), each.Value()
		trial := dump{layouts: d.layouts, within: d.within}
		if !trial.scalar(key) || key.CanFloat() {
			// Different pointers can lead to equal keys, and NaN can be a key twice.
			trial.numbers = maps.Clone(d.numbers)
			trial.value(key)
			trial.value(value)
		}
		all = append(all, entry{key, value, trial.bytes})
	}
	slices.SortFunc(all, func(a, b entry) int { return bytes.Compare(a.rank, b.rank) })
	for i := 1; i < len(all) && d.canPostpone; i++ {
		if bytes.Equal(all[i-1].rank, all[i].rank) {
			d.postponed = append(d.postponed, v)
			d.number(math.MaxUint64) // No map has this length.
			return
		}
	}
	d.number(uint64(len(all)))
	d.words.say(" (len)", len(all))
	for i, one := range all {
		if d.scalar(one.key) {
			d.words.enterKey(one.key)
		} else {
			d.words.enterItem(i)
			d.words.enterField(".key")
			d.value(one.key)
			d.words.leave()
		}
		d.value(one.value)
		d.words.leave()
	}
}

func (d *dump) number(n uint64) {
	d.bytes = binary.AppendUvarint(d.bytes, n)
}

func (d *dump) text(s string) {
	d.number(uint64(len(s)))
	d.bytes = append(d.bytes, s...)
}

func (d *dump) flag(isSet bool) bool {
	if isSet {
		d.number(1)
	} else {
		d.number(0)
	}
	return isSet
}
