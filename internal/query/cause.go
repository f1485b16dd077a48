package query

import (
	"errors"
	"fmt"

	"juno"
)

// This file reads and makes the causes of errors, by which code recognizes them. A SQLSTATE that
// only the PostgreSQL port shows is part of the cause, because the Code of a juno.QueryError also
// appears in HTTP responses and in the frames of a node.

// causeOf returns the cause of the first *juno.QueryError in err, if it has the type E. An error
// that lists the failures of several nodes thus has the cause of the first.
func causeOf[E error](err error) (cause E, ok bool) {
	if q, found := errors.AsType[*juno.QueryError](err); found {
		cause, ok = q.Cause.(E)
	}
	return cause, ok
}

// withState is an error that knows its SQLSTATE, which may be "".
type withState interface {
	error
	SQLState() string
}

// state is a cause that consists of a SQLSTATE.
type state string

// stateArgument is invalid_parameter_value.
const stateArgument = "22023"

// Error implements error.
func (s state) Error() string { return "SQLSTATE " + string(s) }

// SQLState implements withState.
func (s state) SQLState() string { return string(s) }

// StateOf returns the SQLSTATE of an error, or "" if none is known.
func StateOf(err error) string {
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		if q.Code != "" {
			return q.Code
		}
		err = q.Cause
	}
	if e, ok := errors.AsType[withState](err); ok {
		return e.SQLState()
	}
	return ""
}

// NotThereYet returns the error of a query at an entry after the newest one.
func NotThereYet(at, newest juno.Index) error {
	return &juno.QueryError{
		Message: fmt.Sprintf("entry %d is not there yet; the newest is %d", at, newest),
		Offset:  -1, Cause: state(stateArgument),
	}
}

// refusal is the cause of a Refusal.
type refusal struct {
	code    juno.Code
	message string
}

// refusalPrefix begins the message of a Refusal.
const refusalPrefix = subject + "are refused: "

// Error implements error.
func (r refusal) Error() string { return refusalPrefix + string(r.code) + ": " + r.message }

// Refusal returns the error of a query whose writes the ledger refuses, a *juno.QueryError.
func Refusal(code juno.Code, message string) error {
	cause := refusal{code, message}
	return &juno.QueryError{Message: cause.Error(), Offset: -1, Cause: cause}
}

// Refused is the inverse of Refusal. It reports false for any other error.
func Refused(err error) (code juno.Code, message string, ok bool) {
	r, ok := causeOf[refusal](err)
	return r.code, r.message, ok
}
