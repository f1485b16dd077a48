package importer

import (
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// An import, a recategorization or an undo can post to another account before that account's oldest
// statement. The bank's opening balance stays what it was, so the opening entry must change by the
// opposite amount. The correction also covers what the books already have there and the opening
// entry does not allow for, so that repeating an interrupted command completes it.

// earlierPosting is a posting that may precede the statements of its balance, as a debit less a
// credit. One without an amount only has the balance checked.
type earlierPosting struct {
	flowKey
	date   journal.Date
	amount juno.Amount
	cells  bookfile.Posting // has the cells that an error names
	// takesBack has the entries whose postings to the account it cancels, if they have any.
	takesBack []*entry
}

// postingsOf returns the postings of e, whose command is st. The money has moved on the given date.
func postingsOf(
	e *bookfile.Entry, st *journal.Statement, date journal.Date, takesBack []*entry,
) (all []earlierPosting) {
	cells := e.Clone().Postings
	for i, p := range st.Entry.Postings {
		key := flowKey{cells[i].Account, cells[i].Currency}
		all = append(all, earlierPosting{key, date, p.Change().Neg(), cells[i], takesBack})
	}
	return all
}

// recheck has the other balances checked to which an import has posted, even if it is reversed.
func (c *checker) recheck(r *run) error {
	first := map[flowKey]int{} // the index of the balance in c.earlier
	return c.books.eachOfRun(r, func(s *entry) {
		for _, p := range s.postings {
			key := flowKey{p.Account, p.Currency}
			if i, found := first[key]; found {
				c.earlier[i].date = min(c.earlier[i].date, s.date)
			} else if !r.isOf(p.Account) {
				first[key] = len(c.earlier)
				c.earlier = append(c.earlier, earlierPosting{flowKey: key, date: s.date})
			}
		}
	})
}

// recheckRepeated calls recheck for the earlier imports of the file, which may have been
// interrupted. It spares that work if no other account can have a statement.
func (c *checker) recheckRepeated() error {
	repeated := without(c.books.runs, func(r *run) bool {
		return r.undone || r.digest != c.file.Digest || r.account != c.account
	})
	if len(repeated) == 0 {
		return nil
	}
	others := slices.ContainsFunc(c.books.runs, func(r *run) bool { return r.account != c.account })
	// The references before the first record can belong to unrecorded imports.
	query := fmt.Sprintf("SELECT 1 FROM entry_references WHERE log_index < %d LIMIT 1",
		c.books.runs[0].index)
	unrecorded, err := c.books.exists(query)
	for i := 0; (others || unrecorded) && err == nil && i < len(repeated); i++ {
		err = c.recheck(repeated[i])
	}
	return err
}

// planOtherOpenings replaces the opening entries of the confirmed balances to which c.earlier or
// the missing entries of the file post before their statements.
func (c *checker) planOtherOpenings() error {
	opened, err := c.findOpened()
	if err != nil {
		return err
	}
	var reopened []*openedAccount
	note := func(postings []earlierPosting) {
		for _, p := range postings {
			if a := opened[p.flowKey]; a != nil && p.date <= a.from {
				if a.postings = append(a.postings, p); len(a.postings) == 1 {
					reopened = append(reopened, a)
				}
			}
		}
	}
	if slices.ContainsFunc(c.flowList, func(f *flow) bool {
		return opened[f.flowKey] != nil && c.earliest != 0 && c.earliest <= opened[f.flowKey].from
	}) {
		err = c.eachMissingEntry(func(_ int, e *bookfile.Entry, st *journal.Statement) error {
			if !e.IsOpening() {
				note(postingsOf(e, st, e.Date, nil))
			}
			return nil
		})
	}
	note(c.earlier)
	for i := 0; err == nil && i < len(reopened); i++ {
		var change juno.Amount
		a := reopened[i]
		if change, err = c.changeBefore(a); err == nil {
			err = c.correctOpening(a, sumOwn(standingOpenings(a.flowKey, a.stored)), change)
		}
	}
	return err
}

// changeBefore returns the amount by which the books would exceed the opening balance of a after
// the command.
func (c *checker) changeBefore(a *openedAccount) (change juno.Amount, err error) {
	// With reviews, a register keeps the items that have rows.
	defer func(reviews bool) { c.reviews = reviews }(c.reviews)
	c.reviews = true
	g := c.newRegister(a.flowKey)
	g.first, g.last, g.from, g.through = a.from, a.from, a.from, a.from
	if err := c.loadRegister(g); err != nil {
		return zero, err
	}
	if a.stored, _, err = c.books.loadOpenings(a.flowKey); err != nil {
		return zero, err
	}
	// The statements of an earlier release may begin before the recorded ones.
	a.from = g.book.First
	items, transit := map[int64]*item{}, zero
	for _, it := range g.items {
		items[it.Index] = it
		if it.stated() && !isOpening(it.Reference) {
			g.through = max(g.through, it.Day)
		}
	}
	if len(g.book.Settle(lastDate)) > 0 {
		change = c.includeOpen(a, g)
	} else {
		change = c.changeSinceConfirmed(a, g, items)
	}
	for _, p := range a.postings {
		var undone *item
		for _, s := range p.takesBack {
			if it := items[s.index]; it != nil && it.Amount.Equal(p.amount.Neg()) {
				undone = it
			}
		}
		switch {
		case p.date > a.from:
		// The opening balance includes neither an open item nor one that has a row.
		case undone != nil && (undone.Status == imports.Open || undone.stated()):
		case undone == nil && c.mayArrive(g, p.date):
			transit = plus(transit, p.amount)
		default:
			change = plus(change, p.amount)
		}
	}
	if transit.Sign() != 0 {
		c.note("%s that is posted to %s before its opening balance "+
			"of %s may still be in transit, and is an open item until a statement has it",
			bookfile.Money(transit, a.currency), a.account, a.from)
	}
	return change, nil
}

// correctOpening takes change out of the opening entry of a, whose amount is old.
func (c *checker) correctOpening(a *openedAccount, old, change juno.Amount) (err error) {
	amount := minus(old, change)
	// A command that posts nothing there leaves closed days as they are. A refusal would not help,
	// because nothing that the user can post would end it.
	posts := func(p earlierPosting) bool { return p.amount.Sign() != 0 }
	if a.from <= c.books.closed && !slices.ContainsFunc(a.postings, posts) {
		if change.Sign() != 0 {
			c.note("the books differ by %s from the opening "+
				"balance of %s on %s, and that day is closed: reconcile that account",
				bookfile.Money(change, a.currency), a.account, a.from)
		}
		return nil
	}
	if change.Sign() != 0 {
		what := "changes from " + bookfile.Money(old, a.currency) + " to"
		if old.Sign() == 0 {
			what = "is posted with"
		}
		c.note("the opening entry of %s on %s %s %s, so that the "+
			"account keeps the bank's balance", a.account, a.from, what,
			bookfile.Money(amount, a.currency))
	}
	// An undo may reverse opening entries and withdrawals, which often is all that is needed.
	standing := c.standingAfterUndo(a)
	switch {
	case amount.Equal(sumOwn(standing)):
		return nil
	case a.from <= c.books.closed:
		return fmt.Errorf("the opening balance of %s includes rows that would move, and is of a "+
			"closed day: change the rules so that the rows through %s keep their accounts",
			a.account, a.from)
	// The other signer could not undo its own import afterwards.
	case c.undone != nil &&
		slices.ContainsFunc(standing, func(s *entry) bool { return s.actor != c.client }):
		return fmt.Errorf("the opening entry of %s would have to change, but another signer has "+
			"posted it: undo the imports of that account first, and repeat them afterwards",
			a.account)
	}
	cells, counter := a.postings[0].cells, bookfile.DefaultCounterAccount
	cells.Account, cells.Currency = a.account, a.currency
	if own := c.openings[flowKey{c.account, a.currency}]; own != nil {
		counter = own.entry.Counter()
	}
	o := &opening{stored: a.stored, entry: bookfile.Entry{Postings: []bookfile.Posting{cells}}}
	for _, s := range standing {
		if counter, err = c.planWithdrawal(a.flowKey, o, s, "an earlier transfer"); err != nil {
			return err
		}
	}
	if amount.Sign() == 0 {
		return nil
	}
	e := bookfile.Entry{Date: a.from, Memo: "Opening balance"}
	e.Reference = o.freeReference(a.openingReference())
	return c.planOpeningEntry(o, &e, amount, counter)
}

// standingAfterUndo returns the opening entries of a that stand once c.undone is reversed.
func (c *checker) standingAfterUndo(a *openedAccount) []*entry {
	return standingOpenings(a.flowKey, without(a.stored, func(s *entry) bool {
		return c.undone[s.usedAt]
	}))
}

func sumOwn(entries []*entry) (sum juno.Amount) {
	for _, s := range entries {
		sum = plus(sum, s.ownAmount())
	}
	return sum
}
