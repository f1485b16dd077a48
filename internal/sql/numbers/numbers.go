// Package numbers implements booleans and numbers: their codecs, casts, functions and aggregates. A
// codec converts one type from and to PostgreSQL's text form, and orders its values.
//
// Values, scales, types and SQLSTATEs are the same as in PostgreSQL 15, except where the
// types.Profile of Juno's own dialect says otherwise. With ExactNumbers a quotient is a fraction
// and a number has no trailing zeros. With WideIntegers every integer is a bigint, and a cast to
// one truncates. With LooseTypes most floating-point errors give NULL or an infinity, as in SQLite.
// ExactQuotients makes quotients exact in either dialect. Floating-point results are the same on
// every processor. NaN is not supported, nor is an infinite numeric.
//
// A numeric is stored as a text, such as "12.50" or "1%3" (one third), and computed as a [Decimal],
// which uses an int64 where it can and math/big elsewhere, and which may also be an exact fraction.
// Its scale is its number of digits after the point, and its unscaled integer is the number without
// the point: 12.50 has the scale 2 and the unscaled integer 1250. A fraction, and with ExactNumbers
// every numeric, must be within the range of the ledger's amounts (juno.Amount).
//
// The zero types.Value is NULL. An aggregate's state gets each row by Step. If it has the method
// Inverse, a moving window frame can also remove a row. Calls of Work, Keep, Borrow and Reserve
// charge the statement's budget of time or memory. Read decimal.go first, then numeric.go.
package numbers

import (
	"errors"
	"slices"

	"juno"
	"juno/internal/sql/types"
)

// Family returns the codecs, casts, operators, functions and aggregates of this package.
func Family() types.Family {
	signatures := slices.Concat(integerFunctions(), numericFunctions(), floatFunctions(),
		seriesFunctions(), formatFunctions(), sums(), statistics(), orderedSets())
	describe(signatures)
	return types.Family{Codecs: codecs(), Casts: casts(), Signatures: signatures}
}

// Short names for the tables of signatures.
const (
	int4    = types.Int4
	int8    = types.Int8
	float8  = types.Float8
	numeric = types.Numeric
)

// scalar returns the signature of a scalar function. The result type precedes the argument types.
func scalar(name string, f types.Scalar, result types.Type, args ...types.Type) *types.Signature {
	return &types.Signature{Name: name, Args: args, Result: result, Scalar: f}
}

func aggregate(name string, state func() types.Aggregator, result types.Type, args ...types.Type,
) *types.Signature {
	return &types.Signature{Name: name, Args: args, Result: result, Aggregate: state}
}

// named prefixes an outOfRange, invalidText or wrongType error with the name of the function, if
// the profile has ExactNumbers. It returns other errors unchanged.
func named(e *types.Env, name string, err error) error {
	if err == nil || !e.Profile.ExactNumbers {
		return err
	}
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok || q.Code != outOfRange && q.Code != invalidText && q.Code != wrongType {
		return err
	}
	longer := *q
	longer.Message = name + ": " + q.Message
	return &longer
}
