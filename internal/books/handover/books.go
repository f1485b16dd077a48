package handover

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
)

// balance identifies the balance of an account in one currency.
type balance struct{ account, currency string }

func compareBalances(a, b balance) int {
	return cmp.Or(cmp.Compare(a.account, b.account), cmp.Compare(a.currency, b.currency))
}

// books adds the journal to the opening balances, and compares the result with the closing ones.
// Its amounts are debits less credits.
type books struct {
	running    map[balance]*juno.Amount
	currencies map[string]*total
}

// total has the control totals of one currency, which are a row of control_totals.csv.
type total struct {
	// entries and lines count the journal's entries and postings. lastEntry is the number of the
	// last entry that was counted.
	entries, lines, lastEntry int64
	opening, journal, closing turnover
}

// turnover sums the debits and the credits separately, both as positive amounts.
type turnover struct{ debits, credits juno.Amount }

func (t *turnover) add(net juno.Amount) (err error) {
	if net.Sign() > 0 {
		t.debits, err = t.debits.Add(net)
	} else {
		t.credits, err = t.credits.Sub(net)
	}
	return err
}

func newBooks() books {
	return books{running: map[balance]*juno.Amount{}, currencies: map[string]*total{}}
}

func (b *books) total(currency string) *total {
	t := b.currencies[currency]
	if t == nil {
		t = &total{}
		b.currencies[strings.Clone(currency)] = t
	}
	return t
}

func (b *books) add(of balance, net juno.Amount) (err error) {
	sum := b.running[of]
	if sum == nil {
		sum = new(juno.Amount)
		// The strings are copied, so that the key does not keep a whole receipt in memory.
		b.running[balance{strings.Clone(of.account), strings.Clone(of.currency)}] = sum
	}
	*sum, err = sum.Add(net)
	return err
}

// open adds an opening balance.
func (b *books) open(of balance, net juno.Amount) error {
	return cmp.Or(b.add(of, net), b.total(of.currency).opening.add(net))
}

// post adds a posting of the journal entry with the given number.
func (b *books) post(of balance, entry int64, isDebit bool, amount juno.Amount) error {
	t := b.total(of.currency)
	if t.lines++; t.lastEntry != entry {
		t.entries, t.lastEntry = t.entries+1, entry
	}
	if !isDebit {
		amount = amount.Neg()
	}
	return cmp.Or(b.add(of, amount), t.journal.add(amount))
}

// close checks a closing balance, and adds it to the control totals.
func (b *books) close(of balance, net juno.Amount) error {
	return cmp.Or(b.settle(of, net), b.total(of.currency).closing.add(net))
}

// settle compares a closing balance with the running balance, and removes the latter.
func (b *books) settle(of balance, closing juno.Amount) error {
	sum := cmp.Or(b.running[of], new(juno.Amount))
	delete(b.running, of)
	if sum.Equal(closing) {
		return nil
	}
	return fmt.Errorf("the opening balance and the journal give %s %s for account %q, and its "+
		"closing balance is %s", sum, of.currency, of.account, closing)
}

// totals returns the rows of the control totals, once all closing balances are known.
func (b *books) totals() (rows [][]juno.Value, _ error) {
	// A balance that is left has no closing row, so it must be zero.
	for _, of := range slices.SortedFunc(maps.Keys(b.running), compareBalances) {
		if err := b.settle(of, juno.Amount{}); err != nil {
			return nil, err
		}
	}
	for _, currency := range slices.Sorted(maps.Keys(b.currencies)) {
		t := b.currencies[currency]
		row := []juno.Value{
			juno.TextValue(currency), juno.IntegerValue(t.entries), juno.IntegerValue(t.lines),
		}
		for _, sums := range []turnover{t.opening, t.journal, t.closing} {
			if !sums.debits.Equal(sums.credits) {
				return nil, fmt.Errorf("debits of %s %s stand against credits of %s", sums.debits,
					currency, sums.credits)
			}
			row = append(row, juno.AmountValue(sums.debits), juno.AmountValue(sums.credits))
		}
		rows = append(rows, row)
	}
	return rows, nil
}
