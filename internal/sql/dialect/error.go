package dialect

import (
	"cmp"
	"errors"

	"juno"
)

// These are some of the SQLSTATEs of this package's errors. The parser and the resolver add others.
const (
	StateSyntax      = "42601" // syntax_error
	StateUnsupported = "0A000" // feature_not_supported
	StateLimit       = "54001" // statement_too_complex
	StateParameter   = "42P02" // undefined_parameter
	StateNoTable     = "42P01" // undefined_table
	StateNoColumn    = "42703" // undefined_column
	StateNoFunction  = "42883" // undefined_function
	StateInternal    = "XX000" // internal_error
)

// Error describes an invalid statement, or one that Juno does not support. It unwraps to the
// *juno.QueryError with the message, the position in the text and the hint.
type Error struct {
	State string // SQLSTATE
	Query *juno.QueryError
}

// wrap gives an error of the parser or the resolver the type that this package returns.
func wrap(err error) error {
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok {
		q = &juno.QueryError{Message: err.Error(), Offset: -1, Code: StateInternal}
	}
	return &Error{cmp.Or(q.Code, StateSyntax), q}
}

// Error returns the message, and the hint after it.
func (e *Error) Error() string { return e.Query.Error() }

// Unwrap returns the *juno.QueryError.
func (e *Error) Unwrap() error { return e.Query }

// State returns the SQLSTATE of an error of this package, and StateSyntax for any other error.
func State(err error) string {
	var e *Error
	if errors.As(err, &e) {
		return e.State
	}
	return StateSyntax
}
