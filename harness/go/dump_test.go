package node

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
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

func dumpOf(value any, omit ...string) string { return newLayouts(omit).digest(value) }

func refusalOf(call func()) (text string) {
	defer func() { text = fmt.Sprint(recover()) }()
	call()
	return
}

func TestEqualStatesHaveOneDump(t *testing.T) {
	for name, pair := range map[string][2]any{
		"cycles":          {ring(1, 2), ring(1, 2)},
		"maps":            {map[int]int{1: 1, 2: 2, 3: 3, 4: 4}, map[int]int{4: 4, 3: 3, 2: 2, 1: 1}},
		"pointer keys":    {byCell(1, 2, 3, 4), byCell(4, 3, 2, 1)},
		"empty slices":    {[]int(nil), []int{1}[:0]},
		"atomic pointers": {holding(1), holding(1)},
		"hosts":           {&Host{ID: 1, isLast: true}, &Host{ID: 1}},
	} {
		if dumpOf(pair[0]) != dumpOf(pair[1]) {
			t.Error(name)
		}
	}
}

func TestDifferentStatesHaveDifferentDumps(t *testing.T) {
	shared := &cell{}
	for name, pair := range map[string][2]any{
		"unexported fields": {cell{value: 1}, cell{value: 2}},
		"cycles":            {ring(1), ring(1, 1)},
		"shared pointers":   {[]*cell{shared, shared}, []*cell{{}, {}}},
		"types":             {int8(1), int16(1)},
		"borders of texts":  {[]string{"ab", "c"}, []string{"a", "bc"}},
		"functions":         {strings.ToLower, strings.ToUpper},
		"nil maps":          {map[int]int(nil), map[int]int{}},
		"pointer keys":      {byCell(1, 2), byCell(1, 3)},
		"atomic pointers":   {holding(1), holding(2)},
	} {
		if dumpOf(pair[0]) == dumpOf(pair[1]) {
			t.Error(name)
		}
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

func TestAnOmissionMustMatch(t *testing.T) {
	if text := refusalOf(func() { dumpOf(cell{}, "cell.valve") }); !strings.Contains(text, `"cell.valve"`) {
		t.Error(text)
	}
}

func TestAChannelMustBeEmpty(t *testing.T) {
	type mailbox struct{ queue chan int }
	box := mailbox{make(chan int, 1)}
	dumpOf(box)
	box.queue <- 1
	if text := refusalOf(func() { dumpOf(box) }); !strings.Contains(text, "mailbox.queue") {
		t.Error(text)
	}
}
