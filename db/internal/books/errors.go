package books

import (
	"fmt"

	"juno"
)

// NoAccountError says that the account of a report does not exist after a log entry.
type NoAccountError struct {
	Account string
	At      juno.Index
}

// Error implements error.
func (e *NoAccountError) Error() string {
	return fmt.Sprintf("no account %.80q at entry %d", e.Account, e.At)
}

// MismatchError says that the postings of an account do not lead to its balance.
type MismatchError struct {
	Account, Currency string
	Sum, Balance      juno.Amount
}

// Error implements error.
func (e *MismatchError) Error() string {
	return fmt.Sprintf("the postings of %.80q in %s add up to %s, and its balance is %s", e.Account,
		e.Currency, e.Sum, e.Balance)
}
