package importer

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A balance assignment, such as "assets:cash  = 80 USD", gets its amount from the imported journal
// file alone. If the books have postings that the file lacks, that amount gives another balance. A
// balance assertion is then false in the books, as when each year's file has an opening entry.

// assignedBalance is a balance that a missing entry assigns or asserts. If inclusive is set, it
// includes the subaccounts.
type assignedBalance struct {
	account, currency string
	inclusive         bool
}

// assignedChange is what an entry of the file does to such a balance. known says that the ledger
// has the entry, and asserts that the entry is missing and asserts the balance.
type assignedChange struct {
	date    journal.Date
	cell    bookfile.Cell
	amount  juno.Amount
	known   bool
	assumed *juno.Amount // the balance before it, if it assigns one
	asserts bool
}

func (b assignedBalance) has(account, currency string) bool {
	return currency == b.currency &&
		(account == b.account || b.inclusive && imports.Covers(b.account, account))
}

// checkAssignments refuses a balance assignment or assertion that the books contradict.
func (c *checker) checkAssignments() error {
	if !c.file.HasAssignments {
		return nil
	}
	var balances []assignedBalance
	err := c.eachNumbered(func(e *bookfile.Entry, n int) error {
		for _, a := range e.Assignments {
			b := assignedBalance{a.Account, a.Currency, a.Inclusive}
			if !c.known[n] && !slices.Contains(balances, b) {
				balances = append(balances, b)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	changes, err := c.changesOf(balances)
	for i := 0; err == nil && i < len(balances); i++ {
		slices.SortStableFunc(changes[i], func(p, q assignedChange) int {
			return cmp.Compare(p.date, q.date)
		})
		if err = c.checkAssigned(balances[i], changes[i]); err == nil {
			err = c.checkAsserted(balances[i], changes[i])
		}
	}
	return err
}

// changesOf returns the changes of each balance, in the order of the file.
func (c *checker) changesOf(balances []assignedBalance) ([][]assignedChange, error) {
	changes := make([][]assignedChange, len(balances))
	return changes, c.eachNumbered(func(e *bookfile.Entry, n int) error {
		for i, b := range balances {
			change := assignedChange{date: e.Date, cell: e.DateCell, known: c.known[n]}
			for _, p := range e.Postings {
				if b.has(p.Account, p.Currency) {
					change.amount, change.cell = plus(change.amount, p.Amount), p.AccountCell
				}
			}
			for _, a := range e.Assignments {
				switch {
				// An assignment of another balance does not concern b.
				case b != assignedBalance{a.Account, a.Currency, a.Inclusive}:
				case a.Asserted:
					change.asserts = !change.known
				default:
					change.assumed = &a.Before
				}
			}
			if change.assumed != nil || change.asserts || change.amount.Sign() != 0 {
				changes[i] = append(changes[i], change)
			}
		}
		return nil
	})
}

// checkAssigned refuses a missing entry's assignment if the balance from which the file computed
// its amount differs from the balance that the books will have before that entry.
func (c *checker) checkAssigned(b assignedBalance, changes []assignedChange) error {
	// added is the sum of the missing entries so far, which the import will add to the books.
	var added juno.Amount
	for i, change := range changes {
		if change.known {
			continue
		}
		before := added
		added = plus(added, change.amount)
		if change.assumed == nil {
			continue
		}
		booked, err := c.balanceThrough(b, change.date)
		if err != nil {
			return c.noteUncompared(b, "assignments", err)
		}
		// The books' balance is from the end of the day, so it includes the known entries that
		// follow this one on that day. Take them out again.
		before = plus(before, booked)
		for j := i + 1; j < len(changes) && changes[j].date == change.date; j++ {
			if changes[j].known {
				before = minus(before, changes[j].amount)
			}
		}
		if !before.Equal(*change.assumed) {
			right := minus(plus(*change.assumed, change.amount), before)
			return c.file.Errorf(change.cell, "the balance assignment counts from %s, and the "+
				"books have %s by then: write the amount %s in its place",
				bookfile.Money(*change.assumed, b.currency), bookfile.Money(before, b.currency),
				bookfile.Money(right, b.currency))
		}
	}
	return nil
}

// checkAsserted checks the last new assertion of a balance against the books. The assertion holds
// within the file, so it holds in the books if they have exactly the file's known entries. Other
// entries of its day may precede or follow it, so agreement on the day before is accepted too.
func (c *checker) checkAsserted(b assignedBalance, changes []assignedChange) error {
	asserting := without(changes, func(change assignedChange) bool { return !change.asserts })
	if len(asserting) == 0 || !c.books.limit.Covers(b.account) {
		return nil
	}
	last := asserting[len(asserting)-1]
	var inFile, inBooks juno.Amount
	for _, day := range []journal.Date{addDays(last.date, -1), last.date} {
		booked, err := c.balanceThrough(b, day)
		if err != nil {
			return c.noteUncompared(b, "assertions", err)
		}
		inFile, inBooks = zero, booked
		for i := 0; i < len(changes) && changes[i].date <= day; i++ {
			inFile = plus(inFile, changes[i].amount)
			if !changes[i].known {
				inBooks = plus(inBooks, changes[i].amount)
			}
		}
		if inFile.Equal(inBooks) {
			return nil
		}
	}
	return fmt.Errorf("the balance assertion on line %s fails in the books: the file has %s for "+
		"%s on %s, and with it the books have %s; if an opening entry repeats an earlier file, "+
		"give it the verdict skip with --plan and --decisions", c.lineOf(last.cell),
		bookfile.Money(inFile, b.currency), b.account, last.date,
		bookfile.Money(inBooks, b.currency))
}

// noteUncompared notes that a balance could not be compared, as happens in a ledger that begins at
// a snapshot and lacks the balances of earlier days. It returns an error only if the context has
// ended.
func (c *checker) noteUncompared(b assignedBalance, what string, cause error) error {
	c.note("the balance %s of %s are not compared with the books: %v", what, b.account, cause)
	return c.books.ctx.Err()
}

// balanceThrough returns the books' value of a balance at the end of a day, as debits less credits.
func (c *checker) balanceThrough(b assignedBalance, day journal.Date) (juno.Amount, error) {
	var sum juno.Amount
	const query = "SELECT account, currency, net_debit FROM balances(?) " +
		"WHERE starts_with(account, ?)"
	err := c.books.each(query, func(row []juno.Value) error {
		if amount, ok := amountOf(row[2]); ok && b.has(row[0].Text, row[1].Text) {
			sum = plus(sum, amount)
		}
		return nil
	}, day.String(), b.account)
	return sum, err
}
