package books

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// Separator divides the name of an account into the names of its parents.
const Separator = ":"

// Line is one line of a financial statement, in one currency.
type Line struct {
	Section  string
	Account  string // empty in the total of a section
	Currency string
	// Amount is the balance of the account itself, if HasAmount is set. Total includes the
	// accounts below it.
	Amount, Total juno.Amount
	HasAmount     bool
	Depth         int // number of segments in Account
}

// The sections that are not the kind of an account.
const (
	retainedEarnings   = "retained earnings"
	yearEarnings       = "current year earnings"
	exchangeDifference = "exchange difference"
	unclassified       = "unclassified"
	liabilitiesEquity  = "liabilities and equity"
	netIncome          = "net income"
)

// These kinds mark balances that a report has computed, and that no account has: the result of the
// current year, and the exchange difference.
const (
	kindYear = journal.Expense + 1 + iota
	kindExchange
)

// report collects lines. It keeps the first error, such as a sum that is too large.
type report struct {
	balances []Balance
	lines    []Line
	err      error
}

// place identifies a balance.
type place struct{ account, currency string }

func (r *report) add(sum *juno.Amount, a juno.Amount) {
	var err error
	*sum, err = sum.Add(a)
	r.err = cmp.Or(r.err, err)
}

// section appends a line for each balance of a kind that is not zero, each after the lines of its
// parents, and then the total in each currency. The kind 0 selects the accounts without a kind.
func (r *report) section(kind journal.Kind) {
	own := make(map[place]juno.Amount)
	for _, b := range r.balances {
		if b.Kind == kind {
			at := place{b.Account, b.Currency}
			sum := own[at]
			r.add(&sum, kind.Book(b.Stored))
			own[at] = sum
		}
	}
	lines := make(map[place]*Line)
	line := func(account, currency string) *Line {
		l := lines[place{account, currency}]
		if l == nil {
			l = &Line{
				Section: cmp.Or(kind.String(), unclassified), Account: account, Currency: currency,
			}
			if account != "" {
				l.Depth = strings.Count(account, Separator) + 1
			}
			lines[place{account, currency}] = l
		}
		return l
	}
	// In a fixed order, because it decides whether a partial sum overflows.
	for _, at := range slices.SortedFunc(maps.Keys(own), comparePlaces) {
		amount := own[at]
		if amount.Sign() == 0 {
			continue
		}
		l := line(at.account, at.currency)
		l.Amount, l.HasAmount = amount, true
		for name := at.account; name != ""; {
			r.add(&line(name, at.currency).Total, amount)
			name = name[:max(strings.LastIndex(name, Separator), 0)]
		}
		r.add(&line("", at.currency).Total, amount)
	}
	for _, l := range slices.SortedFunc(maps.Values(lines), compareLines) {
		r.lines = append(r.lines, *l)
	}
}

func comparePlaces(a, b place) int {
	return cmp.Or(strings.Compare(a.account, b.account), strings.Compare(a.currency, b.currency))
}

// compareLines orders accounts as a tree, with each parent before its subaccounts, and then by
// currency. Totals, which have no account, come last.
func compareLines(a, b *Line) int {
	if (a.Account == "") != (b.Account == "") {
		return len(b.Account) - len(a.Account)
	}
	x, y := a.Account, b.Account
	for x != y {
		first, restX, moreX := strings.Cut(x, Separator)
		second, restY, moreY := strings.Cut(y, Separator)
		if first != second {
			return strings.Compare(first, second)
		}
		if !moreX || !moreY {
			return len(x) - len(y)
		}
		x, y = restX, restY
	}
	return strings.Compare(a.Currency, b.Currency)
}

// sum appends a line for each currency in which the accounts of the given kinds have a balance,
// with their credits less debits. own is true if no other line shows these accounts, as for the
// retained earnings; the line then has an Amount besides its Total. It is false for a total of
// other lines, such as the net income.
func (r *report) sum(section string, own bool, kinds ...journal.Kind) {
	sums := make(map[string]juno.Amount)
	for _, b := range r.balances {
		if slices.Contains(kinds, b.Kind) {
			sum := sums[b.Currency]
			r.add(&sum, b.Stored)
			sums[b.Currency] = sum
		}
	}
	for _, currency := range slices.Sorted(maps.Keys(sums)) {
		l := Line{Section: section, Currency: currency, Total: sums[currency], HasAmount: own}
		if own {
			l.Amount = l.Total
		}
		r.lines = append(r.lines, l)
	}
}
