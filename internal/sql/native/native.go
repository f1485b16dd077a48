// Package native implements the executor's own functions.
package native

import "juno/internal/sql/types"

// Family returns the package's part of the list of types and functions.
func Family() types.Family { return types.Family{} }
