package books

import (
	"juno"
	"juno/internal/command/journal"
)

// Price is the newest price that a command has stated for one pair of currencies and one day.
type Price struct {
	journal.Price
	Actor    string
	LogIndex juno.Index
}

// Assertion is the newest assertion that was made for one balance and one day. An assertion is a
// command's claim of what the balance was at the end of that day, as on a bank statement.
type Assertion struct {
	journal.BalanceDay
	// Asserted is the claimed amount, and Actual is the amount in the books. Both have the sign of
	// the account's kind. If the claim was about the cleared balance, Asserted is instead the whole
	// balance that the day had when the claim was made.
	Asserted, Actual juno.Amount
	Actor            string
	LogIndex         juno.Index
}

// AssertionScan selects assertions. An empty field selects all.
type AssertionScan struct {
	Account          string
	DateFrom, DateTo string // YYYY-MM-DD, both inclusive
	// NoActual says that the caller does not read Actual. NoKind says that it at most compares
	// Actual with Asserted, so that both may have the stored sign.
	NoActual, NoKind bool
}
