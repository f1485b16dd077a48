package importer

import (
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A file's own balance checks the books only through its last day. Its rows also change every later
// balance, and another statement may have confirmed such a balance without them. This file keeps an
// import from falsifying it.

// findAgreed sets g.agreed. It must run before the import changes the register's book.
func (g *register) findAgreed() {
	endsBefore := func(s imports.Statement) bool { return s.Through < g.from }
	if !slices.ContainsFunc(g.book.Statements, func(s imports.Statement) bool {
		return s.HasBalance && !endsBefore(s)
	}) {
		return
	}
	g.agreed = slices.DeleteFunc(g.book.Settle(lastDate), endsBefore)
}

// changeOf returns the amount by which the import changes a balance.
func (c *checker) changeOf(g *register) juno.Amount {
	sum := g.postedThrough(lastDate)
	if o := c.openings[g.flowKey]; o != nil {
		for _, s := range o.withdrawn {
			sum = minus(sum, s.ownAmount())
		}
	}
	return sum
}

// leadsUp reports whether the file, which has the account's new opening balance o, leads up to the
// later statements, even if some of its rows are in the books already.
func (g *register) leadsUp(o *opening) bool {
	if len(g.book.Statements) == 0 || !g.book.Statements[0].HasBalance {
		return len(o.withdrawn) > 0 && o.withdrawn[0].ownAmount().Equal(g.closing)
	}
	next := g.book.Statements[0]
	if len(o.withdrawn) > 0 && next.Opening.Equal(g.closing) {
		return true
	}
	// sum is what the books will have before the next statement, whether or not the opening entry
	// of that statement has left out the transfers.
	sum := g.postedThrough(lastDate)
	if o.arrived != nil {
		sum = plus(sum, *o.arrived)
	}
	for _, it := range g.items {
		if it.Matched && !it.stated() && it.Source != "" {
			sum = plus(sum, it.Amount)
		}
	}
	// Without an opening entry, one that was booked by hand may stand for the file's rows.
	replaces := o.older || len(o.standing) == 0 && !slices.ContainsFunc(g.items, (*item).isByHand)
	return replaces && g.from < next.From && next.Opening.Equal(sum)
}

// checkLaterBalances refuses an import that changes a confirmed balance which the file's own
// balance does not cover.
func (c *checker) checkLaterBalances(g *register) error {
	o := c.openings[g.flowKey]
	var standing []*entry
	switch {
	case o != nil && o.oldest && g.leadsUp(o):
		return nil
	case o != nil:
		standing = o.standing
	case g.missing > 0 && c.books.references:
		var err error
		if _, standing, err = c.books.loadOpenings(g.flowKey); err != nil {
			return err
		}
	}
	// An opening entry confirms the balance before its date, even if the release that posted it
	// recorded no statement.
	for _, s := range standing {
		if err := c.checkLaterBalance(g, s.date, s.date, s.ownAmount()); err != nil {
			return err
		}
	}
	for _, s := range g.agreed {
		if err := c.checkLaterBalance(g, s.From, s.Through, s.Opening); err != nil {
			return err
		}
	}
	return nil
}

// checkLaterBalance is checkLaterBalances for one statement, of the days from and through, which
// opens with the given balance.
func (c *checker) checkLaterBalance(
	g *register, from, through journal.Date, opening juno.Amount,
) error {
	change := c.changeOf(g)
	if through <= g.through {
		// The file's own balance covers the statement. Without one, only the rows before the
		// statement are suspect, because a download can add rows to the days of another.
		if g.balance != nil {
			return nil
		}
		change = g.postedThrough(addDays(from, -1))
	}
	if change.Sign() == 0 {
		return nil
	}
	remedy := "the file has no balance from which an earlier opening balance follows: give the " +
		"bank's with --balance AMOUNT --on DATE"
	switch {
	case g.from > from:
		remedy = "that statement lacks the file's new rows: remove them if the books have them, " +
			"or else undo its import"
	case g.balance == nil:
	case g.through < from && !g.closing.Equal(opening):
		remedy = fmt.Sprintf("the file's rows lead to %s: import the missing statements between "+
			"the two first, newest first, or all of them in one command",
			bookfile.Money(g.closing, g.currency))
	default:
		remedy = "reverse any entry that was booked by hand in place of the file's rows, such as " +
			"an opening balance, or import a download that has all rows of the days that both cover"
	}
	return fmt.Errorf("the books agree with the statement of %s that begins on %s, and the file "+
		"would change its balances by %s; %s", g.account, from, bookfile.Money(change, g.currency),
		remedy)
}
