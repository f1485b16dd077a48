package sql

import (
	"errors"
	"strings"

	"juno"
	"juno/internal/sql/types"
)

// The SQLSTATEs of errors at run time.
const (
	stateArgument  = "22023"
	stateDatatype  = "42804"
	stateResources = "53000"
	stateLimit     = "54000"
	stateTimeout   = "57014"
	stateInternal  = "XX000"
	stateCorrupt   = "XX001"
)

var (
	errNaN          error = types.Unsupported("the floating-point value NaN")
	errValueTooLong       = refuseAs(stateLimit, "", "a value is longer than %d MiB",
		types.TextBytesMax>>20)
)

// refuseAs returns an error with a SQLSTATE, and without a position in the statement's text.
func refuseAs(code, hint, format string, args ...any) error {
	err := types.Errorf(code, format, args...)
	err.Hint = hint
	return err
}

// named turns the error of a function into an error of the statement, with the function's name in
// front. Errors that callers recognize, such as a cancellation, are returned unchanged.
func named(name string, err error) error {
	if _, ok := errors.AsType[*juno.QueryError](err); ok || isContextError(err) ||
		errors.Is(err, juno.ErrBusy) || errors.Is(err, juno.ErrMissing) {
		return err // the caller can act on these
	}
	// The operators LIKE and ILIKE are the functions is_like, is_not_like and so on.
	name = strings.TrimPrefix(strings.TrimPrefix(name, "is_"), "not_")
	return refuse("", "%s: %v", name, err)
}
