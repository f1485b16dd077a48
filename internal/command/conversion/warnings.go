package conversion

import (
	"cmp"
	"fmt"

	"juno"
	"juno/internal/command/journal"
)

// The values of Row.Status.
const (
	// Open is one side of an exchange that lacks the other at the end of the period.
	Open = "open"
	// Paired is one side of an exchange that is completed in the period.
	Paired = "paired"
	// Complete is the sum of the exchanges that have both sides in one entry.
	Complete = "complete"
	// Capital is an equity account that seems to balance exchanges, but whose name does not say so
	// (IsName). It therefore counts as capital, and not as part of the result.
	Capital = "capital"
)

// Row has the columns of the table conversions that the warnings need.
type Row struct {
	Status, Date, Account string
	Posted                string // such as "100 USD"
	Gain                  juno.Amount
}

// These texts and namedMax are part of the format of audit packages, whose README.txt has them.
const (
	namedMax = 3

	capitalWarning = "%+.80q counts as capital; if it balances exchanges of currencies, move its " +
		"balances to equity:conversion, whose gain or loss is part of the result"
	openWarning = "the exchange of %s on %s lacks its other side on %s, so it stays in %+.80q " +
		"and is not part of the result; if no more money will arrive, post the rest to income " +
		"or expenses"
	pairedWarning = "the exchange difference through %s includes a %s of %s %s from separate " +
		"entries that are paired by value; check in %s that each exchange is complete"
	furtherWarning = "%s has %d further open sides or capital accounts"
)

// Summary makes the warnings of one period from its rows. Last is the period's last day.
type Summary struct {
	Last     journal.Date
	Currency string // the reporting currency
	Source   string // the table or file that has the rows

	// named has the warnings about the first namedMax open sides and capital accounts, and further
	// counts the rest.
	named   []string
	further int
	// paired is the sum of the gains of the paired rows, and total the sum over all rows.
	paired, total juno.Amount
	// hasGain says that some paired row has a gain or a loss. hasPair says that some paired row has
	// neither. That distinguishes two cases: a real pair has its gain in the row of its later side
	// and none in the earlier one, whereas a write-off, which moves a remainder to income or
	// expenses, has only a row with a gain if it settles no earlier side.
	hasGain, hasPair bool
}

// Add adds a row. It fails only if a sum is too large.
func (s *Summary) Add(r Row) error {
	var errPaired, err error
	switch {
	case r.Status == Complete:
	case r.Status == Paired:
		s.paired, errPaired = s.paired.Add(r.Gain)
		s.hasGain, s.hasPair = s.hasGain || r.Gain.Sign() != 0, s.hasPair || r.Gain.Sign() == 0
	case len(s.named) == namedMax:
		s.further++
	case r.Status == Capital:
		s.named = append(s.named, fmt.Sprintf(capitalWarning, r.Account))
	default:
		s.named = append(s.named, fmt.Sprintf(openWarning, r.Posted, r.Date, s.Last, r.Account))
	}
	s.total, err = s.total.Add(r.Gain)
	return cmp.Or(errPaired, err)
}

// Warnings returns the warnings of the period. There are none only if the result does not depend on
// a guess. No entry says whether a remainder is the bank's margin or is still to arrive, even if
// several remainders cancel each other.
func (s *Summary) Warnings() []string {
	all := s.named
	if s.further > 0 {
		all = append(all, fmt.Sprintf(furtherWarning, s.Source, s.further))
	}
	// The pairing needs no warning if it gives no gain, or if there are only write-offs and all
	// gains add up to zero.
	if !s.hasGain || !s.hasPair && s.total.Sign() == 0 {
		return all
	}
	result := "gain"
	if s.paired.Sign() < 0 {
		result = "loss"
	}
	return append(all,
		fmt.Sprintf(pairedWarning, s.Last, result, s.paired.Abs(), s.Currency, s.Source))
}
