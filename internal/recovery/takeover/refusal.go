package takeover

import (
	"juno"
	"juno/internal/command/outcome"
)

// errDiffers is the error of a write to a running node that is fenced, or to a cluster that differs
// from its archive. It is also a juno.ErrRefused, which promises that the write is not in the log
// and never will be.
var errDiffers error = replacedError{}

type replacedError struct{}

// Error implements error.
func (replacedError) Error() string { return outcome.ErrReplaced.Error() + ": " + Differs }

// Unwrap serves errors.Is.
func (replacedError) Unwrap() []error { return []error{outcome.ErrReplaced, juno.ErrRefused} }

// refusal is the error of a directory whose node must not start. It is a juno.ErrReadOnly.
type refusal struct {
	// reason says what was found, and what to do.
	reason string
	// replaced says that another copy has taken over.
	replaced bool
}

// Error implements error.
func (r *refusal) Error() string { return juno.ErrReadOnly.Error() + ": " + r.reason }

// Is serves errors.Is.
func (r *refusal) Is(target error) bool {
	return target == juno.ErrReadOnly || (target == outcome.ErrReplaced && r.replaced)
}
