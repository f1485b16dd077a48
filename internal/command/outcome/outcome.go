// Package outcome classifies what became of a write, for the caller.
//
// A request may be sent several times, or to several nodes, and each of those is a copy. An error
// that does not wrap [ErrUnknown] is a promise that no copy of the request is executed, now or
// later. So any code that has sent a copy, and does not know what became of it, wraps its error
// with [InDoubt]. A front end must call [Of] or [IsUnknown] before it looks for any other cause.
package outcome

import (
	"errors"
	"fmt"
)

// ErrUnknown is juno.ErrUnknown. It is declared here because package juno reports outcomes too.
var ErrUnknown = errors.New(
	"outcome unknown: resend it only with the same reference or request number")

// Queued ends the message of a juno.ErrReused if the other command with that request number is only
// in a node's queue. Both cases have one code on the network, so clients look for these words.
const Queued = "it is on its way"

// Kind is what became of a write, as the column status names it. For example, a payment that
// overdraws its account is Refused, and one that every node of a halted ledger rejects is NotSent.
type Kind string

// The kinds. All but Unknown are final.
const (
	Applied Kind = "applied"
	Refused Kind = "refused" // by the rules of the ledger
	NotSent Kind = "failed"  // it is in no log, and will be in none
	Unknown Kind = "unknown" // it may have been executed, or be executed later
)

// Of returns the kind of a write that has ended with err. If err is nil, ok says whether the ledger
// applied the write.
func Of(err error, ok bool) Kind {
	switch {
	case errors.Is(err, ErrUnknown):
		return Unknown
	case err != nil:
		return NotSent
	case ok:
		return Applied
	}
	return Refused
}

// IsUnknown reports whether a write that has ended with an error may still take effect.
func IsUnknown(err error) bool { return Of(err, false) == Unknown }

// InDoubt returns the error of a request of which some copy may still be executed. cause is why the
// other copies were not.
func InDoubt(cause error) error {
	if IsUnknown(cause) {
		return cause
	}
	return fmt.Errorf("%w: %w", ErrUnknown, cause)
}

// AfterRetry returns the error of a request whose last attempt has ended with err, which may be
// nil. If an earlier attempt had an unknown outcome, a failure of the last attempt leaves the
// outcome unknown.
func AfterRetry(err error, wasUnknown bool) error {
	if err == nil || !wasUnknown {
		return err
	}
	return InDoubt(err)
}
