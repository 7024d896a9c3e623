package node

import (
	"fmt"
	"path"
	"reflect"
	"runtime"
	"strings"
)

// describe returns what the digest of a node covers, as lines of "path = value".
func (l *layouts) describe(node any) string {
	words := &description{}
	l.dump(node, words)
	return strings.Join(words.lines, "\n")
}

// description follows a dump on its way. A nil one does nothing.
type description struct {
	lines, steps []string
	// The paths of the dump's targets and regions, in its order.
	targets, regions []string
}

func (w *description) path() string {
	if len(w.steps) == 0 {
		return "node"
	}
	return strings.TrimPrefix(strings.Join(w.steps, ""), ".")
}

// enterField takes a name of the form "Type.field".
func (w *description) enterField(name string) {
	if w != nil {
		w.steps = append(w.steps, name[strings.LastIndex(name, "."):])
	}
}

func (w *description) enterItem(index int) {
	if w != nil {
		w.steps = append(w.steps, fmt.Sprintf("[%d]", index))
	}
}

func (w *description) enterKey(key reflect.Value) {
	if w != nil {
		w.steps = append(w.steps, "["+strings.ReplaceAll(textOf(key), " = ", "=")+"]")
	}
}

func (w *description) leave() {
	if w != nil {
		w.steps = w.steps[:len(w.steps)-1]
	}
}

// say adds a line about the current value, or about an aspect of it such as " (len)".
func (w *description) say(aspect string, value any) {
	if w != nil {
		w.lines = append(w.lines, fmt.Sprintf("%s%s = %v", w.path(), aspect, value))
	}
}

func (w *description) sayValue(v reflect.Value) {
	if w != nil {
		w.say("", textOf(v))
	}
}

func (w *description) sayBytes(bytes []byte) {
	if w != nil {
		w.say("", fmt.Sprintf("%q", bytes))
	}
}

func (w *description) sayFunction(v reflect.Value) {
	if w != nil {
		w.say("", path.Base(runtime.FuncForPC(v.Pointer()).Name()))
	}
}

// visit takes the number of a target, which is 0 for a new one.
func (w *description) visit(number int) {
	if w != nil && number == 0 {
		w.targets = append(w.targets, w.path())
	} else if w != nil {
		w.say("", "the same as "+w.targets[number-1])
	}
}

func (w *description) occupy() {
	if w != nil {
		w.regions = append(w.regions, w.path())
	}
}

func (w *description) sayOverlap(inner, outer int, distance uintptr) {
	if w != nil {
		line := fmt.Sprintf("%s (address) = %d bytes into %s", w.regions[inner], distance, w.regions[outer])
		w.lines = append(w.lines, line)
	}
}

// textOf calls no method of the value, which could change the node.
func textOf(scalar reflect.Value) string {
	if scalar.CanUint() {
		return fmt.Sprint(scalar.Uint())
	} else if scalar.CanInt() {
		return fmt.Sprint(scalar.Int())
	} else if scalar.Kind() == reflect.String {
		return fmt.Sprintf("%q", scalar.String())
	} else if scalar.Kind() == reflect.Bool {
		return fmt.Sprint(scalar.Bool())
	} else if scalar.CanFloat() {
		return fmt.Sprint(scalar.Float())
	}
	return fmt.Sprint(scalar.Complex())
}
