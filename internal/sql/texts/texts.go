// Package texts implements strings.
package texts

import "juno/internal/sql/types"

// Family returns the package's part of the list of types and functions.
func Family() types.Family { return types.Family{} }
