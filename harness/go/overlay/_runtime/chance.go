// Takes chance out of select statements, maps and math/rand.

package runtime

// muchadoFairAfter is the number of cases after which the selects of an input take varying orders. A
// fixed order could starve the case that ends a loop.
const muchadoFairAfter = 10000

// muchadoMapSeed is not 0, which package maphash would reject. Its lowest bits choose the first item of a map.
const muchadoMapSeed = 1 << 40

func (Muchado) SetOrder(runsNewestFirst, reversesCases, rotatesMaps bool) {
	muchado.runsNewestFirst, muchado.reversesCases = runsNewestFirst, reversesCases
	if muchado.firstOfMap = 0; rotatesMaps {
		muchado.firstOfMap = 1
	}
}

func (Muchado) BeginInput(seed uint64) {
	muchado.random, muchado.selects = seed, 0
}

// muchadoCases is the order in which a select tries its cases. It is built from the sending cases, and
// then the receiving ones from the last to the first.
type muchadoCases []uint16

// place stands for the random place of the next case. The case that is there moves to the end.
func (order muchadoCases) place(places uint32) uint32 {
	if !muchadoIsNode() {
		return cheaprandn(places)
	}
	if muchado.selects++; muchado.selects > muchadoFairAfter {
		return uint32(muchadoNext(&muchado.random) % uint64(places))
	}
	if muchado.reversesCases || places == 1 {
		return places - 1
	}
	// With the last case in front, the others keep their order behind the next one.
	last := order[places-2]
	copy(order[1:places-1], order)
	order[0] = last
	return 0
}

// MuchadoRandom is the source of math/rand.
func MuchadoRandom() uint64 {
	if muchadoIsNode() {
		return muchadoNext(&muchado.random)
	}
	return muchadoNext(&muchado.bootstrap)
}

// muchadoNext is SplitMix64, by Steele, Lea and Flood (2014).
func muchadoNext(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	z := *state
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}
