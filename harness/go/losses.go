package node

import (
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"unicode/utf8"
)

// losses names what encoding/json leaves out or changes without an error.
type losses []string

var ownEncodings = []reflect.Type{reflect.TypeFor[json.Marshaler](), reflect.TypeFor[encoding.TextMarshaler]()}

// encodesItself remembers the answers, since comparing the methods of a type is slow.
var encodesItself = map[reflect.Type]bool{}

func hasOwnEncoding(t reflect.Type) bool {
	has, isKnown := encodesItself[t]
	if !isKnown {
		has = slices.ContainsFunc(ownEncodings, t.Implements)
		encodesItself[t] = has
	}
	return has
}

// find takes a value that has been encoded, and so has no cycle.
func (l *losses) find(v reflect.Value, within string) {
	if !v.IsValid() || hasOwnEncoding(v.Type()) || v.CanAddr() && hasOwnEncoding(v.Addr().Type()) {
		return
	}
	switch v.Kind() {
	case reflect.String:
		if !utf8.ValidString(v.String()) {
			l.add("the bytes in " + within + " that are no UTF-8")
		}
	case reflect.Pointer, reflect.Interface:
		l.find(v.Elem(), within)
	case reflect.Slice, reflect.Array:
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			l.find(v.Index(i), within)
		}
	case reflect.Map:
		for each := v.MapRange(); each.Next(); {
			l.find(each.Key(), within)
			l.find(each.Value(), within)
		}
	case reflect.Struct:
		l.findInFields(v)
	}
}

func (l *losses) findInFields(v reflect.Value) {
	t := v.Type()
	for i := range t.NumField() {
		value := v.Field(i)
		if value.IsZero() {
			continue
		}
		one := t.Field(i)
		name := t.Name() + "." + one.Name
		isPromoted := one.Anonymous && reflect.Indirect(value).Kind() == reflect.Struct
		switch {
		case t.PkgPath() == ownPackage && (t.Name() == "Observation" || t.Name() == "Entry"):
			// These are only compared, so their types do not matter.
			l.find(value, name)
		case isBookkeeping(t, one):
		case one.Tag.Get("json") == "-" || !one.IsExported() && !isPromoted:
			l.add(name)
		default:
			if value.Kind() == reflect.Interface && !slices.Contains(decodedTypes, value.Elem().Type()) {
				l.add("the type of " + name)
			}
			l.find(value, name)
		}
	}
}

// decodedTypes are those that an interface can have after decoding.
var decodedTypes = []reflect.Type{
	reflect.TypeFor[bool](), reflect.TypeFor[float64](), reflect.TypeFor[string](),
	reflect.TypeFor[[]any](), reflect.TypeFor[map[string]any](),
}

func (l *losses) add(name string) {
	if !slices.Contains(*l, name) {
		*l = append(*l, name)
	}
}
