package node

import (
	"bytes"
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"time"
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

var ownEncodings = []reflect.Type{
	reflect.TypeFor[json.Marshaler](), reflect.TypeFor[encoding.TextMarshaler](),
	reflect.TypeFor[json.Unmarshaler](), reflect.TypeFor[encoding.TextUnmarshaler](),
}

// encodesItself remembers the answers, since comparing the methods of a type is slow.
var encodesItself = map[reflect.Type]bool{}

// hasOwnEncoding is false for pointers and interfaces: it is asked of what they lead to.
func hasOwnEncoding(t reflect.Type) bool {
	has, isKnown := encodesItself[t]
	if !isKnown {
		has = slices.ContainsFunc(ownEncodings, reflect.PointerTo(t).Implements)
		encodesItself[t] = has
	}
	return has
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
		tryDecoding(text, back)
		if how == compared {
			l.findNamesakes(reflect.Indirect(given), text)
		}
	}
	l.compare(given, back, within, how)
}

// tryDecoding leaves zero what cannot be decoded, which then counts as lost. A method of an embedded nil pointer may panic.
func tryDecoding(text []byte, into reflect.Value) {
	defer func() { recover() }()
	json.Unmarshal(text, into.Addr().Interface())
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

// findConversion takes the type and the JSON of a message, and the type into which its receiver decodes it.
func (l *losses) findConversion(sent reflect.Type, text []byte, into reflect.Type) {
	if sent == nil || sent == into {
		return
	}
	back := l.findUnknownField(text, into)
	if into.Kind() == reflect.Interface && !back.IsNil() {
		into = back.Elem().Type()
	} else if sent == reflect.PointerTo(into) || into == reflect.PointerTo(sent) {
		return
	}
	if sent != into {
		l.add("that a message is a " + sent.String() + " and not the " + into.String() + " that arrives")
	}
}

// findUnknownField notices a field of the JSON for which a type has no place. It returns the decoded value.
func (l *losses) findUnknownField(text []byte, into reflect.Type) reflect.Value {
	back := reflect.New(into)
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(back.Interface()); err != nil {
		if name, isUnknown := strings.CutPrefix(err.Error(), "json: unknown field "); isUnknown {
			l.add("the field " + name + " that " + into.String() + " lacks")
		}
	}
	return back.Elem()
}

// findUntyped takes the pointer into which a node decodes a stored value or a job.
func (l *losses) findUntyped(into any, within string) {
	if _, isUntyped := into.(*any); isUntyped {
		l.add("the type of " + within)
	}
}

// compare takes a value, and what decoding has made of it.
func (l *losses) compare(given, back reflect.Value, within string, how use) {
	t, kind := given.Type(), given.Kind()
	switch {
	case given.IsZero() && back.IsZero():
	case hasOwnEncoding(t):
		l.compareEncoded(given, back, within)
	case kind == reflect.Interface && how == compared:
		l.find(given.Interface(), within, how)
	case kind == reflect.Interface && (given.IsNil() || back.IsNil() || back.Elem().Type() != given.Elem().Type()):
		l.add("the type of " + within)
	case kind == reflect.Struct:
		l.compareFields(given, back, how)
	case kind == reflect.Array || kind == reflect.Slice && !back.IsNil() && back.Len() == given.Len():
		for i := 0; i < given.Len() && t.Elem() != reflect.TypeFor[byte](); i++ {
			l.compare(given.Index(i), back.Index(i), within, how)
		}
	case (kind == reflect.Slice || kind == reflect.Map) && back.IsNil() && given.Len() == 0:
		l.add("that " + within + " is empty and not nil")
	case kind == reflect.Slice || back.IsZero() || given.IsZero():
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

// compareEncoded takes a value whose methods write or read its JSON, which can keep or lose any field.
func (l *losses) compareEncoded(given, back reflect.Value, within string) {
	t := given.Type()
	if t.Kind() != reflect.Struct || t == timeType {
		if !isEqual(given, back) {
			l.add("what the JSON of " + t.String() + " changes in " + within)
		}
		return
	}
	for i := range t.NumField() {
		if one := t.Field(i); !isBookkeeping(t, one) && !isEqual(fieldOf(given, i), fieldOf(back, i)) {
			l.add(t.Name() + "." + one.Name)
		}
	}
}

// isEqual ignores the monotonic reading of a time and the name of its zone.
func isEqual(given, back reflect.Value) bool {
	if given.Type() == timeType {
		return given.Interface().(time.Time).Equal(back.Interface().(time.Time))
	}
	return reflect.DeepEqual(given.Interface(), back.Interface())
}

// fieldOf returns a field that can be read even if it is unexported.
func fieldOf(structure reflect.Value, index int) reflect.Value {
	if !structure.CanAddr() {
		copied := reflect.New(structure.Type()).Elem()
		copied.Set(structure)
		structure = copied
	}
	field := structure.Field(index)
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}

func (l *losses) compareFields(given, back reflect.Value, how use) {
	t := given.Type()
	for i := range t.NumField() {
		value := given.Field(i)
		if value.IsZero() && back.Field(i).IsZero() {
			continue
		}
		one := t.Field(i)
		name := t.Name() + "." + one.Name
		isPromoted := one.Anonymous && reflect.Indirect(value).Kind() == reflect.Struct
		switch {
		case isBookkeeping(t, one):
		case one.Tag.Get("json") == "-" || !one.IsExported() && !isPromoted:
			l.add(name)
		case !one.IsExported():
			l.compare(fieldOf(given, i), fieldOf(back, i), name, how)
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
