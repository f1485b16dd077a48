// Package times implements date, time, timestamp, timestamptz and interval as PostgreSQL 15 does,
// with DateStyle ISO and IntervalStyle postgres. Many of its rules exist only to give
// PostgreSQL's result or its error.
//
// Finite dates lie in the years 1 to 9999, except that a result may fall into 1 BC (see encode),
// and that the dialect juno reads the year 0 as 1 BC. Other years, and rare input forms, are
// refused, usually with SQLSTATE 0A000 (not supported). Named time zones come from one embedded
// version of the IANA database, never from the system, so that all nodes of one release compute the
// same values.
//
// A date or timestamp is stored as a text that sorts in time order, and is computed as an int64 of
// microseconds since 1970, which the code calls an instant. instant.go converts between the two;
// read it after times.go. A local time is the instant at which a clock in UTC shows the same
// fields. A time of day, which the code calls a clock, is the microseconds since midnight.
//
// A kind pairs a SQL type with its Go representation; the variables date, timestamp, timestamptz,
// clock and interval are kinds. unary, binary and ternary wrap a Go function as a SQL function.
// They take its name, the kinds of its arguments, and then the kind of its result. civil converts a
// local time to a time.Time, whose methods give its fields. The flags of types.Profile are set in
// the dialect juno, which resembles SQLite's, and clear in PostgreSQL's dialect.
//
// The parsers of literals return a problem (tokens.go), which becomes an error at the end. The
// problem none means success. A text is malformed if PostgreSQL refuses it too, and unrecognized if
// PostgreSQL may accept it but this package does not. As an exception, tokenize calls any text
// beyond inputBytesMax malformed. The units (units.go) are ordered from the microsecond to the
// millennium, so that the code can compare them. The fields that are not lengths of time follow
// those.
//
// A template is the format of to_char and to_timestamp, such as 'YYYY-MM-DD', and consists of
// PostgreSQL's patterns and literal characters (template.go). A modifier is the precision or the
// fields after the name of a type, as in timestamp(3) or interval day.
package times

import (
	"slices"

	"juno/internal/sql/types"
)

// Family returns the codecs, casts, operators and functions of this package.
func Family() types.Family {
	return types.Family{
		Codecs: codecs(), Casts: casts(),
		Signatures: slices.Concat(
			conversionFunctions(), operators(), intervalFunctions(), calendarFunctions(),
			clockFunctions(), constructors(), extractFunctions(), overlapFunctions(),
			formatFunctions(),
		),
	}
}

// kind pairs a SQL type with the Go type T in which this package computes with it, and converts
// between the two. unary, binary and ternary use kinds to wrap Go functions as SQL functions.
type kind[T any] struct {
	t     types.Type
	read  func(types.Value) (T, error)
	write func(T) (types.Value, error)
}

var (
	date        = kind[int64]{types.Date, readInstant, writeDate}
	timestamp   = kind[int64]{types.Timestamp, readInstant, writeTimestamp}
	timestamptz = kind[int64]{types.Timestamptz, readInstant, writeTimestamp}
	interval    = kind[Interval]{types.Interval, IntervalOf, writeInterval}
	clock       = kind[int64]{types.Time, readInteger, writeInteger}
	integer     = kind[int64]{types.Int4, readInteger, writeInteger}
	boolean     = kind[bool]{
		t: types.Bool, write: func(b bool) (types.Value, error) { return types.Boolean(b), nil },
	}
	float = kind[float64]{
		t: types.Float8, read: func(v types.Value) (float64, error) { return v.Float, nil },
	}
	text = kind[string]{
		types.Text,
		func(v types.Value) (string, error) { return v.Text, nil },
		func(s string) (types.Value, error) { return types.Str(s), nil },
	}
)

func readInteger(v types.Value) (int64, error)  { return v.Int, nil }
func writeInteger(n int64) (types.Value, error) { return types.Int(n), nil }

// result converts the results of a Go function to a SQL value, or passes on the error.
func (k kind[T]) result(v T, err error) (types.Value, error) {
	if err != nil {
		return types.Value{}, err
	}
	return k.write(v)
}

// scalar returns the signature of a function with the result r.
func scalar(name string, r types.Type, f types.Scalar, args ...types.Type) *types.Signature {
	return &types.Signature{Name: name, Args: args, Result: r, Scalar: f}
}

func unary[A, R any](
	name string, a kind[A], r kind[R], f func(*types.Env, A) (R, error),
) *types.Signature {
	return scalar(name, r.t, func(c *types.Call, args []types.Value) (types.Value, error) {
		x, err := a.read(args[0])
		if err != nil {
			return types.Value{}, err
		}
		return r.result(f(c.Env, x))
	}, a.t)
}

func binary[A, B, R any](
	name string, a kind[A], b kind[B], r kind[R], f func(*types.Env, A, B) (R, error),
) *types.Signature {
	return scalar(name, r.t, func(c *types.Call, args []types.Value) (types.Value, error) {
		x, errX := a.read(args[0])
		y, errY := b.read(args[1])
		if err := first(errX, errY); err != nil {
			return types.Value{}, err
		}
		return r.result(f(c.Env, x, y))
	}, a.t, b.t)
}

func ternary[A, B, C, R any](
	name string, a kind[A], b kind[B], c kind[C], r kind[R], f func(A, B, C) (R, error),
) *types.Signature {
	return scalar(name, r.t, func(_ *types.Call, args []types.Value) (types.Value, error) {
		x, errX := a.read(args[0])
		y, errY := b.read(args[1])
		z, errZ := c.read(args[2])
		if err := first(errX, errY, errZ); err != nil {
			return types.Value{}, err
		}
		return r.result(f(x, y, z))
	}, a.t, b.t, c.t)
}

// first returns the first error that is not nil.
func first(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// documented sets the usage and the description of a signature, and returns it.
func documented(s *types.Signature, usage, doc string) *types.Signature {
	s.Usage, s.Doc = usage, doc
	return s
}

// The SQLSTATEs of this package.
const (
	invalidFormat    = "22007"
	fieldOverflow    = "22008"
	invalidOffset    = "22009"
	divisionByZero   = "22012"
	intervalOverflow = "22015"
	invalidParameter = "22023"
)

func outOfRange(what string) error { return types.Errorf(fieldOverflow, "%s out of range", what) }
