package types

import (
	"errors"
	"strconv"
	"strings"
)

// List is an array or a record. Its encoding names the type of each item, so that it can be
// compared and printed without other knowledge.
type List struct {
	Lower int // subscript of the first item of an array, usually 1
	Items []Item
}

// Item is an element of an array or a field of a record.
type Item struct {
	Type  Type
	Name  string // the name of a record's field
	Value Value
}

// ArrayOf returns an array from subscript 1.
func ArrayOf(element Type, values ...Value) Value {
	l := List{Lower: 1, Items: make([]Item, len(values))}
	for i, v := range values {
		l.Items[i] = Item{Type: element, Value: v}
	}
	return l.Value()
}

// Value encodes the list: Lower, then for each item its type, class, name and value. A number ends
// with a comma, and a text follows its length.
func (l List) Value() Value {
	b := appendNumber(nil, l.Lower)
	for _, item := range l.Items {
		text := item.Value.Text
		switch item.Value.Class {
		case Integer:
			text = strconv.FormatInt(item.Value.Int, 10)
		case Float:
			text = strconv.FormatFloat(item.Value.Float, 'g', -1, 64)
		}
		b = appendNumber(appendNumber(b, int(item.Type)), int(item.Value.Class))
		b = append(appendNumber(b, len(item.Name)), item.Name...)
		b = append(appendNumber(b, len(text)), text...)
	}
	return Str(string(b))
}

func appendNumber(b []byte, n int) []byte { return append(strconv.AppendInt(b, int64(n), 10), ',') }

var errList = errors.New("malformed array or record")

// ParseList decodes what List.Value encodes. The items share the memory of text.
func ParseList(text string) (List, error) {
	r := listReader{rest: text}
	l := List{Lower: r.number()}
	for r.rest != "" && r.err == nil {
		t, class := Type(r.number()), Class(r.number())
		item := Item{Type: t, Name: r.text(), Value: Value{Class: class}}
		var err error
		switch text := r.text(); class {
		case Integer:
			item.Value.Int, err = strconv.ParseInt(text, 10, 64)
		case Float:
			item.Value.Float, err = strconv.ParseFloat(text, 64)
		case String, Blob:
			item.Value.Text = text
		}
		if err != nil || class > Blob {
			r.err = errList
		}
		l.Items = append(l.Items, item)
	}
	return l, r.err
}

type listReader struct {
	rest string
	err  error
}

func (r *listReader) number() int {
	digits, rest, found := strings.Cut(r.rest, ",")
	n, err := strconv.Atoi(digits)
	if r.rest = rest; !found || err != nil {
		r.err = errList
	}
	return n
}

func (r *listReader) text() (s string) {
	n := r.number()
	if n < 0 || n > len(r.rest) {
		r.err = errList
		return ""
	}
	s, r.rest = r.rest[:n], r.rest[n:]
	return s
}

// ItemBytes is the memory of an Item.
const ItemBytes = 64

// List decodes an array or record, and counts its cost. NULL is an empty array.
func (e *Env) List(v Value) (List, error) {
	if v.IsNull() {
		return List{Lower: 1}, nil
	}
	items := strings.Count(v.Text, ",") / 4 // an upper bound, since each item has four commas
	if err := e.Borrow(items * ItemBytes); err != nil {
		return List{}, err
	}
	if err := e.Work(items); err != nil {
		return List{}, err
	}
	return ParseList(v.Text)
}
