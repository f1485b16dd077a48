// Package numbers implements booleans and numbers: their codecs, casts, functions and aggregates.
//
// Values, scales, types and SQLSTATEs are those of PostgreSQL 15. A numeric is a Decimal, which
// uses an int64 where it can and math/big elsewhere, and which may also be an exact fraction.
// Floating-point results are the same on every processor. NaN is not supported, nor is an infinite
// numeric.
package numbers

import (
	"errors"
	"slices"

	"juno"
	"juno/internal/sql/types"
)

// Family returns the package's part of the list of types and functions.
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

// scalar returns a signature; the type of the result comes first.
func scalar(name string, f types.Scalar, result types.Type, args ...types.Type) *types.Signature {
	return &types.Signature{Name: name, Args: args, Result: result, Scalar: f}
}

func aggregate(name string, state func() types.Aggregator, result types.Type, args ...types.Type,
) *types.Signature {
	return &types.Signature{Name: name, Args: args, Result: result, Aggregate: state}
}

// named puts the name of the function before an error about a number, as the profile with exact
// numbers does.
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
