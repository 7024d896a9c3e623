package node

import (
	"reflect"
	"slices"
	"strings"
)

// layouts knows which fields of each struct are part of a dump.
type layouts struct {
	omissions []string
	// unmatched are the omissions that no type has had so far.
	unmatched []string
	fields    map[reflect.Type][]field
}

type field struct {
	index int
	// name is "Type.field".
	name string
}

func newLayouts(omissions []string) *layouts {
	return &layouts{omissions, slices.Clone(omissions), map[reflect.Type][]field{}}
}

// learn lays out a type and all that it can hold, except through interfaces.
func (l *layouts) learn(t reflect.Type) {
	if _, isKnown := l.fields[t]; isKnown {
		return
	}
	l.fields[t] = nil
	switch t.Kind() {
	case reflect.Map:
		l.learn(t.Key())
		l.learn(t.Elem())
	case reflect.Pointer, reflect.Slice, reflect.Array:
		l.learn(t.Elem())
	case reflect.Struct:
		typeName, _, _ := strings.Cut(t.Name(), "[")
		for i := range t.NumField() {
			one := t.Field(i)
			name := typeName + "." + one.Name
			if !l.omits(name, strings.TrimLeft(one.Type.String(), "*")) && !isBookkeeping(t, one) {
				l.fields[t] = append(l.fields[t], field{i, name})
				l.learn(one.Type)
			}
		}
	}
}

func (l *layouts) omits(names ...string) bool {
	isNamed := func(omission string) bool { return slices.Contains(names, strings.TrimLeft(omission, "*")) }
	l.unmatched = slices.DeleteFunc(l.unmatched, isNamed)
	return slices.ContainsFunc(l.omissions, isNamed)
}

// isBookkeeping is true for the host's own fields, and the caches that protobuf adds to a message.
func isBookkeeping(owner reflect.Type, one reflect.StructField) bool {
	if owner == reflect.TypeFor[Host]() {
		return !one.IsExported()
	}
	isGenerated := strings.HasPrefix(owner.Field(0).Type.PkgPath(), "google.golang.org/protobuf/internal/")
	return isGenerated && (one.Index[0] == 0 || one.Name == "sizeCache")
}
