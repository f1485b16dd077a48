// Package numbers implements booleans and numbers: their codecs, casts, functions and aggregates.
//
// Values, scales, types and SQLSTATEs are those of PostgreSQL 15. A numeric is a Decimal, which uses
// an int64 where it can and math/big elsewhere, and which may also be an exact fraction. Floating-
// point results are the same on every processor. NaN and infinite numerics are not supported.
package numbers

import "juno/internal/sql/types"

// Family returns the package's part of the list of types and functions.
func Family() types.Family { return types.Family{Codecs: codecs()} }
