// Package numbers implements booleans and numbers.
package numbers

import "juno/internal/sql/types"

// Family returns the package's part of the list of types and functions.
func Family() types.Family { return types.Family{} }
