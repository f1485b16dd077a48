package sql

import (
	"juno"
	"juno/internal/sql/writes"
)

// Writes reports whether a statement is one for ParseWrite: an INSERT or a CALL.
func Writes(text string) bool { return writes.Is(text) }

// ParseWrite reads an INSERT or a CALL and turns its rows into commands. It knows only the text:
// the ledger checks which accounts exist, and who may do what, when it gets the commands. If no
// command can hold one of the values, the whole statement is refused, before anything is signed.
// Computed values keep the dialect and time zone of the statement, but their quotients are never
// rounded.
//
// The error is a *juno.QueryError.
func ParseWrite(text string, args []juno.Arg) (w *juno.Write, err error) {
	return writes.Parse(text, args)
}

// DescribeWrite returns what is known of a Write before its parameters have values: Parameters,
// Returning, and Into.
func DescribeWrite(text string) (w *juno.Write, err error) { return writes.Describe(text) }
