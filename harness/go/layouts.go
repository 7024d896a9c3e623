package node

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// layouts knows which fields of each struct are part of a dump.
type layouts struct {
	omissions []string
	// unmatched are the omissions that no type has had so far.
	unmatched []string
	// possible are the omissions that would have matched, for as long as one is unmatched.
	possible []string
	fields   map[reflect.Type][]field
	names    map[reflect.Type]string
}

type field struct {
	index int
	// name is "Type.field".
	name string
	// omitsCapacity is for a slice that is omitted as "cap(Type.field)".
	omitsCapacity bool
	// isOmittedChannel is for a field that is only listed so that the order of its waiters is left out too.
	isOmittedChannel bool
}

func newLayouts(omissions []string) *layouts {
	return &layouts{omissions: omissions, unmatched: slices.Clone(omissions),
		fields: map[reflect.Type][]field{}, names: map[reflect.Type]string{}}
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
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Chan:
		l.learn(t.Elem())
	case reflect.Struct:
		typeName, _, _ := strings.Cut(t.Name(), "[")
		inPackage, _, _ := strings.Cut(t.String(), "[")
		for i := range t.NumField() {
			one := t.Field(i)
			name, fullName := typeName+"."+one.Name, inPackage+"."+one.Name
			if !l.omits(name, fullName, strings.TrimLeft(one.Type.String(), "*")) && !isBookkeeping(t, one) {
				omitsCapacity := one.Type.Kind() == reflect.Slice && l.omits("cap("+name+")", "cap("+fullName+")")
				l.fields[t] = append(l.fields[t], field{index: i, name: name, omitsCapacity: omitsCapacity})
				l.learn(one.Type)
			} else if one.Type.Kind() == reflect.Chan {
				l.fields[t] = append(l.fields[t], field{index: i, isOmittedChannel: true})
			}
		}
	}
}

// nameOf tells types apart that print alike: those of two packages or functions with one name.
func (l *layouts) nameOf(t reflect.Type) string {
	if _, isKnown := l.names[t]; !isKnown {
		l.names[t] = t.String()
		if place := placeInProgram(reflect.ValueOf(t).Pointer()); t.Name() != "" || isPackageVariable(place) {
			l.names[t] = fmt.Sprint(t, place)
		} else if t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
			// Package reflect can make such a type on the heap.
			l.names[t] += l.nameOf(t.Elem())
		}
	}
	return l.names[t]
}

func (l *layouts) omits(names ...string) bool {
	isNamed := func(omission string) bool { return slices.Contains(names, strings.TrimLeft(omission, "*")) }
	l.unmatched = slices.DeleteFunc(l.unmatched, isNamed)
	if len(l.unmatched) > 0 {
		l.possible = append(l.possible, names...)
	}
	return slices.ContainsFunc(l.omissions, isNamed)
}

func (l *layouts) requireMatches() {
	if len(l.unmatched) == 0 {
		return
	}
	advice := `write "package.Type", "Type.field" or "cap(Type.slice)"`
	if nearest := nearestName(strings.TrimLeft(l.unmatched[0], "*"), l.possible); nearest != "" {
		advice = fmt.Sprintf("the nearest that does is %q", nearest)
	}
	refuse("the omission %q matches no field of a new node: %s", l.unmatched[0], advice)
}

// isBookkeeping is true for the host's own fields, and the caches that protobuf adds to a message.
func isBookkeeping(owner reflect.Type, one reflect.StructField) bool {
	if owner == reflect.TypeFor[Host]() {
		return !one.IsExported()
	}
	isGenerated := strings.HasPrefix(owner.Field(0).Type.PkgPath(), "google.golang.org/protobuf/internal/")
	return isGenerated && (one.Index[0] == 0 || one.Name == "sizeCache")
}
