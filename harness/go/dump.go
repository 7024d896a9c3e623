package node

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"maps"
	"math"
	"reflect"
	"runtime"
	"slices"
	"unsafe"
)

// digest returns the SHA-256 of all that can be reached from a node. It does not see what a
// closure has captured, the capacity of a slice, or whether two slices overlap.
func (l *layouts) digest(node any) string {
	d := dump{layouts: l, numbers: make(map[target]int, 64), bytes: make([]byte, 0, 2048)}
	d.value(reflect.ValueOf(&node).Elem())
	if len(l.unmatched) > 0 {
		refuse(`the omission %q matches no field of a new node: write "package.Type" or "Type.field"`, l.unmatched[0])
	}
	sum := sha256.Sum256(d.bytes)
	return hex.EncodeToString(sum[:])
}

type dump struct {
	*layouts
	bytes []byte
	// numbers stand for the addresses, in the order of their first visit.
	numbers map[target]int
	// within is the field that is being written, for errors.
	within string
}

// target needs its type, because a struct and its first field have one address.
type target struct {
	address unsafe.Pointer
	of      reflect.Type
}

func (d *dump) value(v reflect.Value) {
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		d.flag(v.Bool())
	case v.CanInt():
		d.number(uint64(v.Int()))
	case v.CanUint():
		d.number(v.Uint())
	case v.CanFloat():
		d.number(math.Float64bits(v.Float()))
	case v.CanComplex():
		d.number(math.Float64bits(real(v.Complex())))
		d.number(math.Float64bits(imag(v.Complex())))
	case kind == reflect.String:
		d.text(v.String())
	case kind == reflect.Struct:
		d.structure(v)
	case kind == reflect.Slice || kind == reflect.Array:
		// A nil slice counts as an empty one, or each s[:0] would make a new state.
		d.number(uint64(v.Len()))
		for i := range v.Len() {
			d.value(v.Index(i))
		}
	case d.flag(!v.IsNil()):
		d.reference(v)
	}
}

func (d *dump) structure(v reflect.Value) {
	t := v.Type()
	if isAtomicPointer(t) {
		d.value(reflect.NewAt(t.Field(0).Type.Elem().Elem(), v.FieldByName("v").UnsafePointer()))
		return
	}
	for _, one := range d.fields[t] {
		d.within = one.name
		d.value(v.Field(one.index))
	}
}

// isAtomicPointer recognizes atomic.Pointer[T], whose first field is a [0]*T.
func isAtomicPointer(t reflect.Type) bool {
	return t.PkgPath() == "sync/atomic" && t.NumField() > 1 && t.Field(0).Type.Kind() == reflect.Array
}

func (d *dump) reference(v reflect.Value) {
	switch v.Kind() {
	case reflect.Interface:
		t := v.Elem().Type()
		d.learn(t)
		d.text(t.String())
		d.value(v.Elem())
	case reflect.Pointer:
		if d.isFirstVisit(v) {
			d.value(v.Elem())
		}
	case reflect.Map:
		if d.isFirstVisit(v) {
			d.entries(v)
		}
	case reflect.Func:
		d.text(runtime.FuncForPC(v.Pointer()).Name())
	default:
		if v.Kind() != reflect.Chan || v.Len() > 0 {
			refuse("the dump cannot see into %s, a %s: empty it before the call returns, or omit it", d.within, v.Type())
		}
	}
}

func (d *dump) isFirstVisit(v reflect.Value) bool {
	key := target{v.UnsafePointer(), v.Type()}
	number := d.numbers[key]
	d.number(uint64(number))
	if number == 0 {
		d.numbers[key] = len(d.numbers) + 1
	}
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
		if key.CanInt() || key.CanUint() || key.Kind() == reflect.String {
			trial.value(key)
		} else {
			// Different pointers can lead to equal keys.
			trial.numbers = maps.Clone(d.numbers)
			trial.value(key)
			trial.value(value)
		}
		all = append(all, entry{key, value, trial.bytes})
	}
	slices.SortFunc(all, func(a, b entry) int { return bytes.Compare(a.rank, b.rank) })
	d.number(uint64(len(all)))
	for _, one := range all {
		d.value(one.key)
		d.value(one.value)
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
