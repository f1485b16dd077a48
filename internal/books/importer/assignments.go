package importer

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/imports"
)

// A balance assignment, such as "assets:cash  = 80 USD", gets its amount from the journal alone. If
// the books have postings that the journal lacks, that amount gives another balance.

// assignedBalance is a balance that a missing entry assigns.
type assignedBalance struct {
	account, currency string
	inclusive         bool
}

// assignedChange is what an entry of the file does to such a balance.
type assignedChange struct {
	date    bookfile.Date
	cell    bookfile.Cell
	amount  juno.Amount
	known   bool
	assumed *juno.Amount // the balance before it, if it assigns one
}

func (b assignedBalance) has(account, currency string) bool {
	return currency == b.currency &&
		(account == b.account || b.inclusive && imports.Covers(b.account, account))
}

// checkAssignments refuses a balance assignment that the books contradict.
func (c *checker) checkAssignments() error {
	if !c.file.HasAssignments {
		return nil
	}
	var balances []assignedBalance
	n := -1
	err := c.file.Each(func(e *bookfile.Entry) error {
		n++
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
		err = c.checkAssigned(balances[i], changes[i])
	}
	return err
}

// changesOf returns the changes of each balance, in the order of the file.
func (c *checker) changesOf(balances []assignedBalance) ([][]assignedChange, error) {
	changes, n := make([][]assignedChange, len(balances)), -1
	return changes, c.file.Each(func(e *bookfile.Entry) error {
		n++
		for i, b := range balances {
			change := assignedChange{date: e.Date, known: c.known[n]}
			for _, p := range e.Postings {
				if b.has(p.Account, p.Currency) {
					change.amount, change.cell = plus(change.amount, p.Amount), p.AccountCell
				}
			}
			for _, a := range e.Assignments {
				if b == (assignedBalance{a.Account, a.Currency, a.Inclusive}) {
					change.assumed = &a.Before
				}
			}
			if change.assumed != nil || change.amount.Sign() != 0 {
				changes[i] = append(changes[i], change)
			}
		}
		return nil
	})
}

func (c *checker) checkAssigned(b assignedBalance, changes []assignedChange) error {
	slices.SortStableFunc(changes, func(p, q assignedChange) int {
		return cmp.Compare(p.date, q.date)
	})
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
		if err != nil { // a ledger that begins at a snapshot may not know the balance of that day
			c.Notes = append(c.Notes, fmt.Sprintf("the balance assignments of %s are not compared "+
				"with the books: %v", b.account, err))
			return c.books.ctx.Err()
		}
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

func (c *checker) balanceThrough(b assignedBalance, day bookfile.Date) (juno.Amount, error) {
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
