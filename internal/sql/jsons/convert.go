package jsons

import (
	"strings"

	"juno/internal/sql/types"
)

// value writes a value of SQL as JSON.
func (w *writer) value(t types.Type, v types.Value) {
	switch {
	case v.IsNull():
		w.add("null")
	case t == types.JSON || t == types.JSONB:
		w.add(v.Text)
	case isList(t):
		w.list(t, v, ",")
	default:
		if text, quoted := w.scalar(t, v); quoted {
			w.quote(text)
		} else {
			w.add(text)
		}
	}
}

func isList(t types.Type) bool { return t == types.Record || t.Element() != 0 }

// list writes an array, or a record as an object.
func (w *writer) list(t types.Type, v types.Value, separator string) {
	l, err := w.env.List(v)
	w.fail(err)
	brackets := "[]"
	if t == types.Record {
		brackets = "{}"
	}
	w.add(brackets[:1])
	for i, item := range l.Items {
		if w.err != nil {
			return
		}
		if i > 0 {
			w.add(separator)
		}
		if t == types.Record {
			w.quote(item.Name)
			w.add(":")
		}
		w.value(item.Type, item.Value)
	}
	w.add(brackets[1:])
}

// key writes a value of SQL that is not NULL as the key of an object.
func (w *writer) key(t types.Type, v types.Value) {
	if t == types.JSON || t == types.JSONB || isList(t) {
		w.fail(types.Errorf(invalidParameter,
			"key value must be scalar, not array, composite, or json"))
		return
	}
	text, _ := w.scalar(t, v)
	w.quote(text)
}

// dynamicTypes maps the storage class of a value of type Dynamic, which is known only at run time,
// to the type as which the value is converted.
var dynamicTypes = [...]types.Type{
	types.Integer: types.Int8, types.Float: types.Float8, types.String: types.Text,
	types.Blob: types.Bytea,
}

// scalar returns the JSON text of a scalar SQL value, and whether it must be quoted as a string.
func (w *writer) scalar(t types.Type, v types.Value) (text string, quoted bool) {
	if t == types.Dynamic {
		t = dynamicTypes[v.Class]
	}
	text, err := w.env.Output(t, v)
	w.fail(err)
	switch t {
	case types.Bool:
		if v.Int != 0 {
			return "true", false
		}
		return "false", false
	case types.Int2, types.Int4, types.Int8, types.Numeric, types.Float4, types.Float8:
		// JSON has no number for "Infinity" or for a fraction such as "1%3", so these become
		// strings.
		return text, strings.ContainsAny(text, "I%")
	case types.Timestamp, types.Timestamptz:
		return isoTime(text), true
	}
	return text, true
}

// isoTime turns the text form of a timestamp into ISO 8601, whose offsets have minutes. For
// example, "2026-03-31 12:00:00+02" becomes "2026-03-31T12:00:00+02:00". A suffix " BC" is kept.
func isoTime(text string) string {
	day, rest, found := strings.Cut(text, " ")
	if !found {
		return text
	}
	clock, _, _ := strings.Cut(rest, " ")
	era := rest[len(clock):]
	if i := strings.IndexAny(clock, "+-"); i >= 0 && !strings.Contains(clock[i:], ":") {
		clock += ":00"
	}
	return day + "T" + clock + era
}
