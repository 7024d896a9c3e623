package node

import (
	"cmp"
	"reflect"
	"runtime"
	"slices"
	"unsafe"
)

// region is the memory that a pointer or a slice can reach.
type region struct {
	start unsafe.Pointer
	size  uintptr
	// visit counts the regions that the dump has met before.
	visit int
}

// occupy notes the region of a pointer or slice with so many items.
func (d *dump) occupy(v reflect.Value, items int) {
	// Two package variables can have equal contents, and a node can ask which one it points to.
	if place := placeInProgram(v.Pointer()); d.flag(isPackageVariable(place)) {
		d.number(uint64(place))
		d.words.say(" (package variable)", place)
	}
	if size := v.Type().Elem().Size() * uintptr(items); size > 0 {
		d.regions = append(d.regions, region{v.UnsafePointer(), size, len(d.regions)})
		d.words.occupy()
	}
}

// overlaps writes which regions share memory: slices of one array, and pointers to fields or items.
// Each is placed by its distance from the first of those that it is joined with.
func (d *dump) overlaps() {
	address := func(r region) uintptr { return uintptr(r.start) }
	slices.SortFunc(d.regions, func(a, b region) int {
		return cmp.Or(cmp.Compare(address(a), address(b)), cmp.Compare(a.visit, b.visit))
	})
	var pairs [][2]region
	var first region
	var end uintptr
	for _, one := range d.regions {
		if address(one) < end {
			pairs = append(pairs, [2]region{one, first})
		} else {
			first = one
		}
		end = max(end, address(one)+one.size)
	}
	slices.SortFunc(pairs, func(a, b [2]region) int { return cmp.Compare(a[0].visit, b[0].visit) })
	for _, pair := range pairs {
		inner, outer := pair[0], pair[1]
		distance := address(inner) - address(outer)
		d.number(uint64(inner.visit))
		d.number(uint64(outer.visit))
		d.number(uint64(distance))
		d.words.sayOverlap(inner.visit, outer.visit, distance)
	}
}

var anchor byte

// placeInProgram is the same in every process for code, types and package variables, wherever the
// system has loaded the executable.
func placeInProgram(address uintptr) int {
	return int(address - uintptr(unsafe.Pointer(&anchor)))
}

// With 64 bits, Go's heap is far from the executable. That of C can follow it closely, and a
// program with C has called it before any package starts.
var hasDistantHeap = unsafe.Sizeof(uintptr(0)) == 8 && runtime.NumCgoCall() == 0

func isPackageVariable(place int) bool {
	const reach = 1 << 28
	return hasDistantHeap && -reach < place && place < reach
}
