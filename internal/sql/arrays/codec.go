package arrays

import (
	"cmp"
	"fmt"
	"strings"

	"juno/internal/sql/types"
)

const spaces = " \t\n\r\v\f"

func codecs() []*types.Codec {
	all := []*types.Codec{
		vectorCodec(types.Int2vector), vectorCodec(types.Oidvector),
		{Type: types.Record, Output: outputRecord, Compare: compare},
	}
	for _, t := range types.ArrayTypes() {
		all = append(all, arrayCodec(t))
	}
	return all
}

func arrayCodec(t types.Type) *types.Codec {
	element := t.Element()
	return &types.Codec{
		Type: t, Output: outputArray, Compare: compare, Unordered: element == types.JSON,
		Input: func(e *types.Env, text string, m types.Modifier) (types.Value, error) {
			l, err := parseArray(e, text)
			if err != nil {
				return types.Value{}, err
			}
			return mapped(e, l, element, func(v types.Value) (types.Value, error) {
				if c := e.Codec(element); c != nil && c.Input != nil {
					return c.Input(e, v.Text, m)
				}
				return e.Input(element, v.Text)
			})
		},
		Modify: func(e *types.Env, v types.Value, m types.Modifier) (types.Value, error) {
			c := e.Codec(element)
			if c == nil || c.Modify == nil {
				return v, types.Errorf("42601", "type modifier is not allowed for type %q", t)
			}
			l, err := e.List(v)
			if err != nil {
				return v, err
			}
			return mapped(e, l, element, func(v types.Value) (types.Value, error) {
				return c.Modify(e, v, m)
			})
		},
	}
}

// vectorCodec returns the codec of int2vector or oidvector, the lists of numbers in PostgreSQL's
// catalog. Their text form is separated by spaces.
func vectorCodec(t types.Type) *types.Codec {
	c := &types.Codec{Type: t, Compare: compare}
	c.Input = func(e *types.Env, text string, _ types.Modifier) (types.Value, error) {
		var l types.List
		for field := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ' ' }) {
			v, err := e.Input(t.Element(), field)
			if err = cmp.Or(err, grow(e, len(l.Items))); err != nil {
				return v, err
			}
			l.Items = append(l.Items, types.Item{Type: t.Element(), Value: v})
		}
		return l.Value(), nil
	}
	c.Output = func(e *types.Env, v types.Value) (string, error) {
		l, err := e.List(v)
		if err != nil {
			return "", err
		}
		return join(e, l, " ", nil, verbatim)
	}
	if t == types.Oidvector {
		c.Compare = func(e *types.Env, a, b string) int { // oidvectors are ordered by length first
			// The encoding has a fixed number of commas for each number in the list.
			lengths := cmp.Compare(strings.Count(a, ","), strings.Count(b, ","))
			return cmp.Or(lengths, compare(e, a, b))
		}
	}
	return c
}

// grow accounts for one more item in a list that already has the given number of items. It returns
// an error if the list would be too large, or the memory budget is exceeded.
func grow(e *types.Env, items int) error {
	if size := items * itemOverheadMax; size > types.TextBytesMax {
		return e.Reserve(size)
	}
	return e.Borrow(types.ItemBytes)
}

// compare orders arrays and records by their items, then by their lengths and lower bounds. It
// cannot return an error, so texts that are no valid encodings come last, in the order of their
// bytes.
func compare(e *types.Env, a, b string) int {
	if a == b {
		return 0
	}
	x, errX := types.ParseList(a)
	y, errY := types.ParseList(b)
	switch {
	case errX != nil && errY != nil:
		return strings.Compare(a, b)
	case errX != nil:
		return 1
	case errY != nil:
		return -1
	}
	for i := range min(len(x.Items), len(y.Items)) {
		p, q := x.Items[i], y.Items[i]
		if p.Type != q.Type {
			return cmp.Compare(p.Type, q.Type)
		}
		if order := e.Compare(p.Type, p.Value, q.Value); order != 0 {
			return order
		}
	}
	return cmp.Or(cmp.Compare(len(x.Items), len(y.Items)), cmp.Compare(x.Lower, y.Lower))
}

var (
	elementEscapes = strings.NewReplacer(`"`, `\"`, `\`, `\\`)
	fieldEscapes   = strings.NewReplacer(`"`, `""`, `\`, `\\`)
)

func outputArray(e *types.Env, v types.Value) (string, error) {
	l, err := e.List(v)
	if err != nil {
		return "", err
	}
	text, err := join(e, l, ",", new("NULL"), func(s string) string {
		if s == "" || strings.EqualFold(s, "null") || strings.ContainsAny(s, `"\{},`+spaces) {
			return `"` + elementEscapes.Replace(s) + `"`
		}
		return s
	})
	if l.Lower != 1 && len(l.Items) > 0 {
		return dimensions(l) + "={" + text + "}", err
	}
	return "{" + text + "}", err
}

func outputRecord(e *types.Env, v types.Value) (string, error) {
	l, err := e.List(v)
	if err != nil {
		return "", err
	}
	text, err := join(e, l, ",", new(""), func(s string) string {
		if s == "" || strings.ContainsAny(s, `"\(),`+spaces) {
			return `"` + fieldEscapes.Replace(s) + `"`
		}
		return s
	})
	return "(" + text + ")", err
}

func upper(l types.List) int { return l.Lower + len(l.Items) - 1 }

func dimensions(l types.List) string { return fmt.Sprintf("[%d:%d]", l.Lower, upper(l)) }

func verbatim(s string) string { return s }

// join joins the text forms of the items, each passed through quote. A NULL item is written as
// *null, or left out if null is nil.
func join(
	e *types.Env, l types.List, separator string, null *string, quote func(string) string,
) (string, error) {
	parts := make([]string, 0, len(l.Items))
	size := 0
	for _, item := range l.Items {
		switch {
		case !item.Value.IsNull():
			text, err := e.Output(item.Type, item.Value)
			if err != nil {
				return "", err
			}
			parts = append(parts, quote(text))
		case null != nil:
			parts = append(parts, *null)
		default:
			continue
		}
		if size += len(parts[len(parts)-1]) + len(separator); size > types.TextBytesMax {
			break
		}
	}
	if err := e.Reserve(size); err != nil {
		return "", err
	}
	return strings.Join(parts, separator), nil
}
