package node

import (
	"bytes"
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"
)

// losses names what encoding/json leaves out or changes without an error. It finds that by decoding
// each value again.
type losses []string

// use tells what happens to the JSON of a value.
type use int

const (
	// A node reads messages and stored values back, so their interfaces must keep their types.
	readBack use = iota
	// Observations and answers must only stay different.
	compared
)

var ownEncodings = []reflect.Type{reflect.TypeFor[json.Marshaler](), reflect.TypeFor[encoding.TextMarshaler]()}

// encodesItself remembers the answers, since comparing the methods of a type is slow.
var encodesItself = map[reflect.Type]bool{}

func hasOwnEncoding(t reflect.Type) bool {
	has, isKnown := encodesItself[t]
	if !isKnown {
		has = slices.ContainsFunc(ownEncodings, t.Implements) && !inheritsEncoding(t)
		encodesItself[t] = has
	}
	return has
}

// inheritsEncoding is true of struct{ time.Time; Transfer bool }, whose JSON may be that of the embedded field alone.
func inheritsEncoding(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	for i := 0; t.Kind() == reflect.Struct && t.NumField() > 1 && i < t.NumField(); i++ {
		if one := t.Field(i); one.Anonymous && slices.ContainsFunc(ownEncodings, one.Type.Implements) {
			return true
		}
	}
	return false
}

// find takes a value that has been encoded, and so has no cycle.
func (l *losses) find(value any, within string, how use) {
	given := reflect.ValueOf(value)
	if !given.IsValid() {
		return
	}
	// Numbers and texts of the language's own types need no trial.
	back := given
	if t := given.Type(); t.PkgPath() != "" || t.Name() == "" {
		text := encode(value)
		back = reflect.New(t).Elem()
		// What cannot be decoded stays zero, and so counts as lost.
		json.Unmarshal(text, back.Addr().Interface())
		if how == compared {
			l.findNamesakes(reflect.Indirect(given), text)
		}
	}
	l.compare(given, back, within, how)
}

// typesOf has, by their JSON, the named types of the values that have been compared.
var typesOf = map[string][]reflect.Type{}

// findNamesakes notices values of different types with one JSON, such as Lock{"a"} and Unlock{"a"}.
func (l *losses) findNamesakes(v reflect.Value, text []byte) {
	if !v.IsValid() || v.Type().PkgPath() == "" {
		return
	}
	types := typesOf[string(text)]
	if !slices.Contains(types, v.Type()) {
		types = append(types, v.Type())
		typesOf[string(text)] = types
	}
	for i := 0; i < len(types) && len(types) > 1; i++ {
		l.add("the type " + types[i].String())
	}
}

// findUnknownField takes the JSON of a message, and the type into which its receiver decodes it.
func (l *losses) findUnknownField(text []byte, into reflect.Type) {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(reflect.New(into).Interface()); err != nil {
		if name, isUnknown := strings.CutPrefix(err.Error(), "json: unknown field "); isUnknown {
			l.add("the field " + name + " that " + into.String() + " lacks")
		}
	}
}

// compare takes a value, and what decoding has made of it.
func (l *losses) compare(given, back reflect.Value, within string, how use) {
	t, kind := given.Type(), given.Kind()
	switch {
	case given.IsZero() || hasOwnEncoding(t) || given.CanAddr() && hasOwnEncoding(given.Addr().Type()):
	case kind == reflect.Interface && how == compared:
		l.find(given.Interface(), within, how)
	case kind == reflect.Interface && (back.IsNil() || back.Elem().Type() != given.Elem().Type()):
		l.add("the type of " + within)
	case kind == reflect.Struct:
		l.compareFields(given, back, how)
	case kind == reflect.Array || kind == reflect.Slice && !back.IsNil() && back.Len() == given.Len():
		for i := 0; i < given.Len() && t.Elem().Kind() != reflect.Uint8; i++ {
			l.compare(given.Index(i), back.Index(i), within, how)
		}
	case (kind == reflect.Slice || kind == reflect.Map) && back.IsNil() && given.Len() == 0:
		l.add("that " + within + " is empty and not nil")
	case kind == reflect.Slice || back.IsZero():
		l.add(within)
	case kind == reflect.String && !utf8.ValidString(given.String()):
		l.add("the bytes in " + within + " that are no UTF-8")
	case kind == reflect.Pointer || kind == reflect.Interface:
		l.compare(given.Elem(), back.Elem(), within, how)
	case kind == reflect.Map:
		for each := given.MapRange(); each.Next(); {
			if item := back.MapIndex(each.Key()); item.IsValid() {
				l.compare(each.Value(), item, within, how)
			} else {
				l.add("a key of " + within)
			}
		}
	}
}

func (l *losses) compareFields(given, back reflect.Value, how use) {
	t := given.Type()
	for i := range t.NumField() {
		value := given.Field(i)
		if value.IsZero() {
			continue
		}
		one := t.Field(i)
		name := t.Name() + "." + one.Name
		isPromoted := one.Anonymous && reflect.Indirect(value).Kind() == reflect.Struct
		switch {
		case isBookkeeping(t, one):
		case one.Tag.Get("json") == "-" || !one.IsExported() && !isPromoted:
			l.add(name)
		default:
			l.compare(value, back.Field(i), name, how)
		}
	}
}

func (l *losses) add(name string) {
	if !slices.Contains(*l, name) {
		*l = append(*l, name)
	}
}
