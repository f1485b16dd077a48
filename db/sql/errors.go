package sql

import (
	"errors"
	"strings"

	"juno"
	"juno/internal/sql/types"

	lite "modernc.org/sqlite/lib"
)

// The SQLSTATEs of errors at run time.
const (
	stateArgument   = "22023"
	stateDatatype   = "42804"
	stateResources  = "53000"
	stateLimit      = "54000"
	stateTooComplex = "54001"
	stateTimeout    = "57014"
	stateInternal   = "XX000"
	stateCorrupt    = "XX001"
)

var (
	errNaN          error = types.Unsupported("the floating-point value NaN")
	errValueTooLong       = refuseAs(stateLimit, "", "a value is longer than %d MiB",
		valueBytesMax>>20)
)

// refuseAs returns an error with a SQLSTATE, and without a place in the text.
func refuseAs(code, hint, format string, args ...any) error {
	err := types.Errorf(code, format, args...)
	err.Hint = hint
	return err
}

// named makes the error of a function one of the statement, with the function's name in front.
func named(name string, err error) error {
	if _, ok := errors.AsType[*juno.QueryError](err); ok || isContextError(err) ||
		errors.Is(err, juno.ErrBusy) || errors.Is(err, juno.ErrMissing) {
		return err // the caller can act on these
	}
	// The operators LIKE and ILIKE are the functions is_like, is_not_like and so on.
	name = strings.TrimPrefix(strings.TrimPrefix(name, "is_"), "not_")
	return refuse("", "%s: %v", name, err)
}

// liteStates are the SQLSTATEs of SQLite's own errors, by a part of their message.
var liteStates = []struct{ part, code string }{
	{"frame starting offset", "22013"},
	{"frame ending offset", "22013"},
	{"argument of ntile", "22014"},
	{"argument to nth_value", "22016"},
	{"integer overflow", "22003"},
	{"JSON", "22P02"},
	{"too many", stateTooComplex},
	{"too large", stateTooComplex},
	{"too deep", stateTooComplex},
	{"Recursion limit", stateTooComplex},
	{"tables in a join", stateTooComplex},
}

// fromLite returns an error of SQLite with its SQLSTATE, or else with a default.
func fromLite(l *liteError, code string) *juno.QueryError {
	for _, s := range liteStates {
		if strings.Contains(l.message, s.part) {
			code = s.code
			break
		}
	}
	return types.Errorf(code, "%s", l.message)
}

// unprepared is the error of a valid statement that SQLite cannot compile.
func (a *answer) unprepared(err error) error {
	l, ok := errors.AsType[*liteError](err)
	if !ok || a.run.err != nil || l.code&0xff != lite.SQLITE_ERROR {
		return err
	}
	q := fromLite(l, types.FeatureNotSupported)
	switch {
	case strings.Contains(l.message, "no query solution"):
		q.Hint = "two tables that take their moment from each other cannot be read"
	case strings.HasPrefix(l.message, "misuse of aggregate"):
		q = types.Unsupported("an aggregate of an enclosing query in this place")
		q.Hint = "compute it in a subquery of FROM"
	case strings.HasPrefix(l.message, "no such column"):
		q = types.Unsupported("a reference to this table from within a nested join")
	}
	return q
}
