// Package texts implements the string types of SQL, bytea and uuid, with their functions.
//
// The results are meant to be the same as in PostgreSQL 15 with the locale C.UTF-8: texts are
// ordered bytewise, and case and character classes follow Unicode. Rare forms are refused as not
// supported. Regular expressions come from package regex. A function whose running time or result
// can be much larger than its arguments charges the budget of the statement (types.Budget): Work
// counts time, Borrow and Keep count memory, and Reserve also checks the size limit of a value.
//
// Most files begin with a list of their SQL functions, followed by their implementations. In those,
// c is the call and a has the arguments. Read texts.go first: it has the builder of those lists.
//
// In a list, function(name, usage, doc) begins the overloads of one name. is(result, f, args...)
// adds an overload that f implements, and upTo(n, result, f, args...) one whose last n arguments
// are optional. An implementation is not called with NULL unless it has the flag TakesNull.
//
// The types have PostgreSQL's internal names. Bpchar is char(n), whose trailing spaces are padding.
// Name is the type of identifiers in the catalog, and Char is the one-byte type "char". Under the
// collation C, which is the default for Name, only ASCII characters have cases and classes
// (collation.go).
package texts

import (
	"slices"

	"juno/internal/sql/types"
)

// Family returns the codecs, casts, operators and functions of this package.
func Family() types.Family {
	return types.Family{
		Codecs: codecs(), Casts: casts(),
		Signatures: slices.Concat(measures(), parts(), edits(), joins(), splits(), quotes(),
			binaries(), likes(), matches(), extractions()),
	}
}

type (
	value = types.Value
	list  = []*types.Signature
)

const (
	text    = types.Text
	bytea   = types.Bytea
	integer = types.Int4
)

var null value

// function starts the list of overloads of a function or operator. usage and doc are empty for an
// operator.
func function(name, usage, doc string) *overloads {
	return &overloads{next: types.Signature{Name: name, Usage: usage, Doc: doc}}
}

// overloads builds the signatures of one name. next holds the fields that the following signatures
// share, and the usage and doc, which only the first one gets.
type overloads struct {
	next types.Signature
	list list
}

// flags sets the flags of the overloads that are added after it.
func (o *overloads) flags(f types.Flags) *overloads {
	o.next.Flags = f
	return o
}

// add appends a signature whose last optional arguments may be omitted, as one overload for each
// number of arguments. A last argument of the pseudo-type Any is variadic.
func (o *overloads) add(s types.Signature, optional int) *overloads {
	for n := len(s.Args) - optional; n <= len(s.Args); n++ {
		one := s
		one.Name, one.Usage, one.Doc, one.Flags = o.next.Name, o.next.Usage, o.next.Doc,
			o.next.Flags
		one.Args, one.Variadic = s.Args[:n:n], n > 0 && s.Args[n-1] == types.Any
		o.next.Usage, o.next.Doc = "", ""
		o.list = append(o.list, &one)
	}
	return o
}

// is appends the overload that f implements.
func (o *overloads) is(result types.Type, f types.Scalar, args ...types.Type) *overloads {
	return o.upTo(0, result, f, args...)
}

// upTo is like is, but the last optional arguments may be omitted.
func (o *overloads) upTo(optional int, result types.Type, f types.Scalar,
	args ...types.Type,
) *overloads {
	return o.add(types.Signature{Args: args, Result: result, Scalar: f}, optional)
}

// all joins the overloads of several functions into one list.
func all(functions ...*overloads) (l list) {
	for _, f := range functions {
		l = append(l, f.list...)
	}
	return l
}

// mapped adapts a function from text to text.
func mapped(f func(string) string) types.Scalar {
	return func(_ *types.Call, a []value) (value, error) { return types.Str(f(a[0].Text)), nil }
}

// result returns s as text or bytea, whichever the call returns.
func result(c *types.Call, s string) (value, error) {
	if c.Result == bytea {
		return types.Bytes(s), nil
	}
	return types.Str(s), nil
}

func invalid(format string, args ...any) error { return types.Errorf("22023", format, args...) }
