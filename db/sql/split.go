package sql

import (
	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// Split cuts a text at the semicolons that are neither in a string nor in a comment. Statements
// that hold nothing but space and comments are left out, except that an open /* at the end is
// returned as an incomplete statement: there is more to come.
func Split(text string) []juno.Statement { return parse.Split(text, types.Juno) }
