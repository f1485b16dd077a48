package importer

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
)

// Nothing in a file without balances shows that all its signs are reversed. So the import reports
// the sums of each direction, in which a person can see that.

// Turnover is what a file moves in one currency, such as 2 rows of 70 EUR in and 1 of 9 EUR out.
type Turnover struct {
	Currency string
	In, Out  Sum
}

// Sum is the number and the total size of some amounts.
type Sum struct {
	Count  int
	Amount juno.Amount
}

// Turnovers are in the order in which the file first uses their currencies.
type Turnovers []Turnover

func (all *Turnovers) add(currency string, amount juno.Amount) {
	if amount.Sign() == 0 {
		return
	}
	i := slices.IndexFunc(*all, func(t Turnover) bool { return t.Currency == currency })
	if i < 0 {
		i, *all = len(*all), append(*all, Turnover{Currency: strings.Clone(currency)})
	}
	sum := &(*all)[i].In
	if amount.Sign() < 0 {
		sum = &(*all)[i].Out
	}
	sum.Count, sum.Amount = sum.Count+1, plus(sum.Amount, amount.Abs())
}

// addEntry counts every posting, because a journal or a payment list has no account of its own.
func (all *Turnovers) addEntry(e *bookfile.Entry) {
	for i := range e.Postings {
		all.add(e.Postings[i].Currency, e.Postings[i].Amount)
	}
}
