package node

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"unsafe"
)

type cell struct {
	value int
	next  *cell
}

func ring(values ...int) *cell {
	first := &cell{value: values[0]}
	last := first
	for _, value := range values[1:] {
		last.next = &cell{value: value}
		last = last.next
	}
	last.next = first
	return first
}

func byCell(values ...int) map[*cell]int {
	made := map[*cell]int{}
	for _, value := range values {
		made[&cell{}] = value
	}
	return made
}

func holding(value int) *atomic.Pointer[int] {
	made := &atomic.Pointer[int]{}
	made.Store(&value)
	return made
}

func overlapping(from int) [][]int {
	all := make([]int, 4)
	return [][]int{all, all[from : from+1 : from+1]}
}

// channelOf is a channel with these values, through which some others have passed before.
func channelOf(passed int, values ...int) chan int {
	made := make(chan int, 3)
	for range passed {
		made <- 9
		<-made
	}
	for _, value := range values {
		made <- value
	}
	return made
}

func concurrent(keys ...int) *sync.Map {
	made := &sync.Map{}
	for _, key := range keys {
		made.Store(key, key)
	}
	return made
}

func selfHolding() []any {
	made := make([]any, 1)
	made[0] = made
	return made
}

func written(text string) *strings.Builder {
	made := &strings.Builder{}
	made.WriteString(text)
	return made
}

func dumpOf(value any, omit ...string) string { return newLayouts(omit).digest(value) }

func refusalOf(call func()) (text string) {
	defer func() { text = fmt.Sprint(recover()) }()
	call()
	return
}

func TestEqualStatesHaveOneDump(t *testing.T) {
	for name, pair := range map[string][2]any{
		"cycles":          {ring(1, 2), ring(1, 2)},
		"builders":        {written("a"), written("a")},
		"maps":            {map[int]int{1: 1, 2: 2, 3: 3, 4: 4}, map[int]int{4: 4, 3: 3, 2: 2, 1: 1}},
		"pointer keys":    {byCell(1, 2, 3, 4), byCell(4, 3, 2, 1)},
		"overlaps":        {overlapping(1), overlapping(1)},
		"channels":        {channelOf(0, 1, 2), channelOf(2, 1, 2)},
		"sync.Map":        {concurrent(1, 2, 3), concurrent(3, 2, 1)},
		"slices in rings": {selfHolding(), selfHolding()},
		"atomic pointers": {holding(1), holding(1)},
		"hosts":           {&Host{ID: 1, isLast: true}, &Host{ID: 1}},
	} {
		if dumpOf(pair[0]) != dumpOf(pair[1]) {
			t.Error(name)
		}
	}
}

func TestDifferentStatesHaveDifferentDumps(t *testing.T) {
	shared, copied := &cell{}, *written("a")
	for name, pair := range map[string][2]any{
		"copied builders":   {written("a"), &copied},
		"used builders":     {written(""), &strings.Builder{}},
		"unexported fields": {cell{value: 1}, cell{value: 2}},
		"cycles":            {ring(1), ring(1, 1)},
		"shared pointers":   {[]*cell{shared, shared}, []*cell{{}, {}}},
		"types":             {int8(1), int16(1)},
		"borders of texts":  {[]string{"ab", "c"}, []string{"a", "bc"}},
		"functions":         {strings.ToLower, strings.ToUpper},
		"nil maps":          {map[int]int(nil), map[int]int{}},
		"pointer keys":      {byCell(1, 2), byCell(1, 3)},
		"atomic pointers":   {holding(1), holding(2)},
		"overlaps":          {overlapping(1), overlapping(2)},
		"channels":          {channelOf(2, 1, 2), channelOf(2, 2, 1)},
	} {
		if dumpOf(pair[0]) == dumpOf(pair[1]) {
			t.Error(name)
		}
	}
}

func TestASetOfEqualPointersHasOneDump(t *testing.T) {
	of := func(isMember bool, value int) string {
		first, second := &cell{}, &cell{}
		set := map[*cell]int{first: value, second: value}
		if !isMember {
			first = &cell{}
		}
		return dumpOf([]any{set, first})
	}
	for range 100 {
		if of(true, 0) != of(true, 0) {
			t.Fatal("it depends on the order of the map")
		}
	}
	if of(true, 0) == of(false, 0) || of(true, 0) == of(true, 1) {
		t.Error("it leaves the set out")
	}
}

func TestOmittedFieldsAreLeftOut(t *testing.T) {
	if dumpOf(ring(1), "cell.value") != dumpOf(ring(2), "cell.value") {
		t.Error("by name")
	}
	if dumpOf(ring(1, 2), "node.cell") != dumpOf(ring(1, 3), "node.cell") {
		t.Error("by type")
	}
}

func TestAnOmissionCanNameThePackage(t *testing.T) {
	type Reader struct {
		i     int
		inner *strings.Reader
	}
	of := func(own int, inner int64) string {
		reader := strings.NewReader("ab")
		reader.Seek(inner, 0)
		return dumpOf(Reader{own, reader}, "node.Reader.i")
	}
	if of(1, 0) != of(2, 0) {
		t.Error("the field counts")
	}
	if of(1, 0) == of(1, 1) {
		t.Error("the field of strings.Reader is left out")
	}
}

func TestAnOmissionMustMatch(t *testing.T) {
	if text := refusalOf(func() { dumpOf(cell{}, "cell.valve") }); !strings.Contains(text, `"cell.valve"`) {
		t.Error(text)
	}
}

func TestAWrongOmissionGetsTheNearestName(t *testing.T) {
	for wrong, advice := range map[string]string{
		"cell.valve":             `is "cell.value"`,
		"Cell.value":             `is "cell.value"`,
		"node.cell.valve":        `is "node.cell.value"`,
		"cell":                   `is "node.cell"`,
		"*example.com/node.cell": `is "node.cell"`,
		"os.File":                `write "package.Type"`,
	} {
		if text := refusalOf(func() { dumpOf(cell{}, wrong) }); !strings.Contains(text, advice) {
			t.Error(text)
		}
	}
}

func TestACapacityCanBeOmitted(t *testing.T) {
	type journal struct{ entries []int }
	of := func(entries []int) string { return dumpOf(journal{entries}, "cap(journal.entries)") }
	if of([]int{1, 2}[:1]) != of([]int{1}) {
		t.Error("the capacity counts")
	}
	if of([]int{1}) == of([]int{2}) || of(nil) == of([]int{}) {
		t.Error("more than the capacity is left out")
	}
}

func TestAnUnsafePointerIsNamed(t *testing.T) {
	type box struct{ held unsafe.Pointer }
	if text := refusalOf(func() { dumpOf(box{unsafe.Pointer(new(int))}) }); !strings.Contains(text, "box.held") {
		t.Error(text)
	}
}

func TestADescriptionNamesEachPart(t *testing.T) {
	type server struct {
		ring  *cell
		votes map[string]bool
		inbox chan int
		term  *int
	}
	node := server{ring(7), map[string]bool{"a": true}, channelOf(1, 5), nil}
	node.term = &node.ring.value
	expected := `node (type) = node.server
ring.value = 7
ring.next = the same as ring
votes (len) = 1
votes["a"] = true
inbox (closed) = false
inbox (cap) = 3
inbox (len) = 1
inbox[0] = 5
term = 7
term (address) = 0 bytes into ring`
	if text := newLayouts(nil).describe(node); text != expected {
		t.Error(text)
	}
}
