package juno

import "errors"

// stateError is an error that has a SQLSTATE on the PostgreSQL port.
type stateError struct{ state, message string }

// Error returns the message.
func (e stateError) Error() string { return e.message }

// SQLState returns the SQLSTATE.
func (e stateError) SQLState() string { return e.state }

// stateLimit is program_limit_exceeded.
const stateLimit = "54000"

// The causes of the errors of CheckArgs.
var (
	errArgCount = stateError{"54023", "too many arguments"}
	errArgBytes = stateError{stateLimit, "the arguments are too large"}
)

// valueCause returns the cause of the error for an argument whose value is invalid, or nil if no
// SQLSTATE describes err.
func valueCause(err error) error {
	switch {
	case errors.Is(err, ErrAmountRange):
		return stateError{"22003", err.Error()}
	case errors.Is(err, ErrDivideByZero):
		return stateError{"22012", err.Error()}
	}
	return nil
}
