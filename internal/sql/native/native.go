// Package native lists the functions of the Juno dialect, and those that the executor implements.
//
// The executor (package db/internal/execute) runs a statement after it has been resolved. It uses
// SQLite only as a library of functions. A profile holds the rules of one dialect: types.Juno or
// types.Postgres. A signature is one overload of a function or operator. A family is a package's
// list of signatures, casts and types.
//
// A function that PostgreSQL lacks, such as balance or strftime, is in both profiles. Where the two
// disagree, the meaning that Juno has from SQLite is marked Only for types.Juno. In that profile, a
// marked signature hides all unmarked ones with its name and number of arguments. list.keep copies
// those that must stay available. A Native name is one of SQLite's functions or operators, or one
// that the executor or db/sql implements in Go.
//
// Loose typing converts a value implicitly where PostgreSQL would refuse the statement, for example
// a text to a number. Only the Juno profile has it. Dynamic is the type of a value whose storage
// class (integer, float, text or blob) is known only at run time, such as the result of
// json_extract. An amount is an exact number of the type numeric, stored as a text: "12.50", or
// "1%3" for one third. An instant is a timestamp with time zone. The flag KeepsCurrency says that a
// function's result is in the currency of its arguments.
//
// The package also has count, min and max, and the window functions. Read native.go first.
package native

import (
	"slices"
	"strings"

	"juno/internal/sql/types"
)

// Short names for the tables of signatures.
const (
	anything = types.Any
	boolean  = types.Bool
	bytea    = types.Bytea
	dynamic  = types.Dynamic
	element  = types.AnyElement
	float    = types.Float8
	instant  = types.Timestamptz
	integer  = types.Int8
	numeric  = types.Numeric
	text     = types.Text
)

// Family returns the package's part of the list of types and functions. It builds on the signatures
// of the other families.
func Family(shared []*types.Signature) types.Family {
	l := &list{shared: shared}
	l.numbers()
	l.floats()
	l.sums()
	l.extremes()
	l.windows()
	l.texts()
	l.json()
	l.times()
	l.ledger()
	describe(l.all)
	return types.Family{Codecs: []*types.Codec{dynamicCodec}, Casts: casts(), Signatures: l.all}
}

// list collects signatures in all. shared holds the signatures of the other families.
type list struct{ shared, all []*types.Signature }

// overloads are signatures that have just been listed.
type overloads []*types.Signature

func (l *list) add(s types.Signature) overloads {
	l.all = append(l.all, &s)
	return overloads{&s}
}

// native lists functions that the executor implements, all with the same arguments. The names are
// separated by blanks; name=other stands for a function that the executor knows as other.
func (l *list) native(names string, result types.Type, args ...types.Type) (o overloads) {
	for name := range strings.FieldsSeq(names) {
		name, called, renamed := strings.Cut(name, "=")
		if !renamed {
			called = name
		}
		s := types.Signature{Name: name, Native: called, Result: result, Args: args}
		o = append(o, l.add(s)...)
	}
	return o
}

// untyped lists functions of the executor that take from fewest to most values of any type. If most
// is many, there is no limit.
func (l *list) untyped(names string, result types.Type, fewest, most int) (o overloads) {
	if most != many {
		for n := fewest; n <= most; n++ {
			o = append(o, l.native(names, result, slices.Repeat([]types.Type{anything}, n)...)...)
		}
		return o.flags(types.TakesNull)
	}
	if fewest == 0 {
		o = l.native(names, result)
	}
	return append(o, l.untyped(names, result, max(fewest, 1), max(fewest, 1)).variadic()...)
}

// many stands for a number without an upper limit.
const many = -1

// scalar lists a function that f implements.
func (l *list) scalar(
	name string, f types.Scalar, result types.Type, args ...types.Type,
) overloads {
	return l.add(types.Signature{Name: name, Scalar: f, Result: result, Args: args})
}

// find returns a copy of a signature of another family.
func (l *list) find(name string, args ...types.Type) types.Signature {
	for _, s := range l.shared {
		if s.Name == name && slices.Equal(s.Args, args) {
			found := *s
			found.Usage, found.Doc = "", ""
			return found
		}
	}
	panic("native: the other families lack a signature of " + name)
}

// keep copies into the Juno profile the unmarked signatures of some names, which its own signatures
// would hide (see types.Signature.Only). For example, Juno's round(float) would hide PostgreSQL's
// round(numeric). It leaves out a signature if an own one has the same argument types. The names
// are separated by blanks.
func (l *list) keep(names string) {
	for name := range strings.FieldsSeq(names) {
		var own, unmarked overloads
		for _, all := range [][]*types.Signature{l.shared, l.all} {
			for _, s := range all {
				if s.Name == name && s.Only != nil {
					own = append(own, s)
				} else if s.Name == name {
					unmarked = append(unmarked, s)
				}
			}
		}
		for _, s := range unmarked {
			hides := func(o *types.Signature) bool {
				return len(o.Args) == len(s.Args) || o.Variadic && len(o.Args) < len(s.Args)
			}
			replaces := func(o *types.Signature) bool { return slices.Equal(o.Args, s.Args) }
			if slices.ContainsFunc(own, hides) && !slices.ContainsFunc(own, replaces) {
				kept := l.add(*s).juno()
				kept[0].Usage, kept[0].Doc = "", ""
			}
		}
	}
}

func (o overloads) each(change func(*types.Signature)) overloads {
	for _, s := range o {
		change(s)
	}
	return o
}

func (o overloads) juno() overloads {
	return o.each(func(s *types.Signature) { s.Only = types.Juno })
}

func (o overloads) variadic() overloads {
	return o.each(func(s *types.Signature) { s.Variadic = true })
}

func (o overloads) flags(f types.Flags) overloads {
	return o.each(func(s *types.Signature) { s.Flags |= f })
}

func (o overloads) role(r types.Role) overloads {
	return o.each(func(s *types.Signature) { s.Role = r })
}

func (o overloads) named(name string) overloads {
	return o.each(func(s *types.Signature) { s.Name = name })
}
