// Package texts implements the string types of SQL, bytea and uuid, with their functions.
//
// Every result equals that of PostgreSQL 15 with the locale C.UTF-8: texts are ordered bytewise,
// and case and character classes follow Unicode. Regular expressions are translated to those of Go,
// which run in linear time; a pattern that could match differently there is refused. A function
// whose time or result can outgrow its arguments charges the budget of the statement.
package texts

import "juno/internal/sql/types"

// Family returns the package's part of the list of types and functions.
func Family() types.Family { return types.Family{Codecs: codecs(), Casts: casts()} }
