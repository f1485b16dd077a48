package books

import (
	"juno"
	"juno/internal/command/journal"
)

// Price is the newest price of a pair and a day.
type Price struct {
	journal.Price
	Actor    string
	LogIndex juno.Index
}

// Assertion is the newest assertion of a balance and a day.
type Assertion struct {
	journal.BalanceDay
	// Both have the sign of the account's kind.
	Asserted, Actual juno.Amount
	Actor            string
	LogIndex         juno.Index
}

// AssertionScan narrows assertions. Empty fields do not narrow.
type AssertionScan struct {
	Account          string
	DateFrom, DateTo string // YYYY-MM-DD, both inclusive
}
