package texts

import (
	"slices"
	"strings"

	"juno/internal/sql/types"
)

func splits() list {
	return all(
		function("split_part", "split_part(text, separator, n)",
			"the n-th field, from the end if n is negative").
			is(text, splitPart, text, text, integer),
		function("string_to_array", "string_to_array(text, separator [, null_text])",
			"the fields as an array").flags(types.TakesNull).
			upTo(1, text.Array(), collected(fields), text, text, text),
		function("string_to_table", "string_to_table(text, separator [, null_text])",
			"the fields as rows").flags(types.TakesNull).
			add(rows(text, fields, text, text, text), 1),
	)
}

// source produces texts as rows of one column. A nil iterator stands for a NULL array. The rows may
// share memory with args.
type source func(c *types.Call, args []value) (types.Iterator, error)

func noRows() ([]value, error) { return nil, nil }

// rows wraps a source as a set-returning function. It copies the arguments, because the iterator
// outlives them.
func rows(of types.Type, f source, args ...types.Type) types.Signature {
	start := func(c *types.Call, a []value) (types.Iterator, error) {
		a = slices.Clone(a)
		for i := range a {
			if err := c.Keep(len(a[i].Text)); err != nil {
				return nil, err
			}
			a[i].Text = strings.Clone(a[i].Text)
		}
		next, err := f(c, a)
		if next == nil {
			next = noRows
		}
		return next, err
	}
	return types.Signature{Args: args, Result: of, Rows: start}
}

// collected wraps a source as a function that returns all its texts as an array.
func collected(f source) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		next, err := f(c, a)
		if next == nil || err != nil {
			return null, err
		}
		// itemBytes is the memory that is counted for an item, and encodedBytes about what an item
		// adds to the array's encoding besides its text.
		const itemBytes, encodedBytes = 192, 12
		var items []value
		for size := 0; size <= types.TextBytesMax; {
			row, err := next()
			if row == nil && err == nil {
				return types.ArrayOf(text, items...), c.Reserve(size)
			}
			if err == nil {
				err = c.Borrow(itemBytes)
			}
			if err != nil {
				return null, err
			}
			items, size = append(items, row[0]), size+encodedBytes+len(row[0].Text)
		}
		// The array has outgrown the size limit of a value. Reserve returns the error for that.
		return null, c.Reserve(types.TextBytesMax + 1)
	}
}

// fields is the source of string_to_array. A NULL separator splits the text into characters, and an
// empty one does not split it. A field that equals the third argument becomes NULL.
func fields(_ *types.Call, a []value) (types.Iterator, error) {
	if a[0].IsNull() {
		return nil, nil
	}
	rest, more, row := a[0].Text, a[0].Text != "", make([]value, 1)
	return func() ([]value, error) {
		if !more {
			return nil, nil
		}
		field := rest
		switch {
		case a[1].IsNull():
			field = rest[:advance(rest, 1)]
			rest, more = rest[len(field):], len(field) < len(rest)
		case a[1].Text == "":
			more = false
		default:
			field, rest, more = strings.Cut(rest, a[1].Text)
		}
		if row[0] = types.Str(field); len(a) > 2 && a[2] == row[0] {
			row[0] = null
		}
		return row, nil
	}, nil
}

func splitPart(_ *types.Call, a []value) (value, error) {
	s, separator, n := a[0].Text, a[1].Text, a[2].Int
	switch {
	case n == 0:
		return null, invalid("field position must not be zero")
	case separator == "" && (n == 1 || n == -1):
		return types.Str(s), nil
	case separator == "":
		return types.Str(""), nil
	case n < 0:
		// Count from the end. The text has one field more than separators, and -1 is the last
		// field.
		n += int64(strings.Count(s, separator)) + 2
	}
	for field := range strings.SplitSeq(s, separator) {
		if n--; n == 0 {
			return types.Str(field), nil
		}
	}
	return types.Str(""), nil
}
