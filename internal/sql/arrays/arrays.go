// Package arrays implements arrays and records.
//
// A value of either kind is a types.List, encoded as a text. An array has one dimension; whatever
// would make more is refused. Its lower bound is its first subscript, usually 1. Elements are
// parsed, printed and compared by the codecs of their own types (see codec.go, the file to read
// first). A codec converts one type from and to PostgreSQL's text form, and orders its values.
//
// [Family] registers the codecs, operators and functions. A signature is one overload of a function
// or operator, with its implementation. Syntax such as ARRAY[…], ROW(…), subscripts and ANY has no
// name to look up, so the resolver builds its signatures with the exported constructors in
// syntax.go.
//
// The zero types.Value is NULL. Calls of Work, Keep, Borrow and Reserve charge the statement's
// budget of time or memory. Reserve also fails for a size above types.TextBytesMax, so the code
// calls it with such a size to get the error for a value that is too long.
package arrays

import "juno/internal/sql/types"

// Family returns the codecs, operators and functions of this package.
func Family() types.Family {
	return types.Family{Codecs: codecs(), Signatures: append(functions(), searches()...)}
}

// oneDimension is the hint of the errors that refuse a nested array.
const oneDimension = "Arrays have one dimension. Use JSON for nested lists."

// itemOverheadMax is the number of bytes that are counted for the encoding of an item, besides its
// name and text. A long number or text can need more.
const itemOverheadMax = 16

func encodedSize(item types.Item) int {
	return len(item.Name) + len(item.Value.Text) + itemOverheadMax
}

// encode returns the value of an array or record whose first subscript is lower. An empty array
// always gets the lower bound 1.
func encode(e *types.Env, lower int, items []types.Item) (types.Value, error) {
	if len(items) == 0 {
		lower = 1
	}
	size := 0
	for _, item := range items {
		size += encodedSize(item)
	}
	if err := e.Reserve(size); err != nil {
		return types.Value{}, err
	}
	return types.List{Lower: lower, Items: items}.Value(), nil
}

// body is a function whose first argument is an array, which it receives decoded.
type body func(c *types.Call, l types.List, args []types.Value) (types.Value, error)

// decoded wraps f as a scalar function that decodes the array, and returns NULL for a NULL array.
func decoded(f body) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		l, err := c.List(args[0])
		if err != nil || args[0].IsNull() {
			return types.Value{}, err
		}
		return f(c, l, args)
	}
}

// mapped applies f to each element that is not NULL, and returns the resulting array with elements
// of type to. It modifies l.
func mapped(
	e *types.Env, l types.List, to types.Type, f func(types.Value) (types.Value, error),
) (v types.Value, err error) {
	size := 0
	for i := range l.Items {
		item := &l.Items[i]
		if item.Type = to; !item.Value.IsNull() {
			if item.Value, err = f(item.Value); err != nil {
				return v, err
			}
		}
		// Reserve returns the error for a value that is too long.
		if size += encodedSize(*item); size > types.TextBytesMax {
			return v, e.Reserve(size)
		}
	}
	return encode(e, l.Lower, l.Items)
}

func of(args ...types.Type) []types.Type { return args }
