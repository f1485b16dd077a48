package importer

import (
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/imports"
	"juno/internal/command/journal"
	"juno/internal/command/submit"
)

// An import, a recategorization or an undo can post to another account before that account's oldest
// statement. The bank's opening balance stays what it was, so the opening entry must change by the
// opposite amount. All three pass their postings to noteEarlier, and then call planOtherOpenings.

// openedAccount is another balance with imported statements, and the postings that the command
// makes to it before them.
type openedAccount struct {
	flowKey
	from     journal.Date // the first day of its oldest statement
	postings []earlierPosting
	cells    bookfile.Posting // has the cells that an error names
	counter  string           // the other account of a first opening entry
}

// earlierPosting is a posting before the statements of its account, as a debit less a credit.
type earlierPosting struct {
	date   journal.Date
	amount juno.Amount
	// takesBack has the entries whose postings to the account it cancels, if they have any.
	takesBack []*entry
}

// findOpened returns the balances with statements, other than those of the file.
func (c *checker) findOpened() map[flowKey]*openedAccount {
	all := map[flowKey]*openedAccount{}
	for _, r := range c.books.runs {
		for _, s := range r.statements {
			key := flowKey{s.Account, s.Currency}
			if a := all[key]; !r.undone && c.registers[key] == nil &&
				(a == nil || s.From < a.from) {
				all[key] = &openedAccount{
					flowKey: key, from: s.From, counter: bookfile.DefaultCounterAccount,
				}
			}
		}
	}
	return all
}

// noteEarlier records a posting if it precedes the statements of its balance, and then returns that
// balance.
func (c *checker) noteEarlier(key flowKey, p earlierPosting) *openedAccount {
	if c.opened == nil {
		c.opened = c.findOpened()
	}
	a := c.opened[key]
	if a == nil || p.date > a.from {
		return nil
	}
	if a.postings == nil {
		c.reopened = append(c.reopened, a)
	}
	a.postings = append(a.postings, p)
	return a
}

// noteEarlierEntry calls noteEarlier for the postings of e, whose command is st. The money has
// moved on the given date.
func (c *checker) noteEarlierEntry(
	e *bookfile.Entry, st *journal.Statement, date bookfile.Date, takesBack []*entry,
) {
	for i, p := range st.Entry.Postings {
		a := c.noteEarlier(flowKey{p.Account, p.Currency},
			earlierPosting{journal.Date(date), p.Change().Neg(), takesBack})
		if a == nil || len(a.postings) > 1 {
			continue
		}
		a.cells = e.Clone().Postings[i]
		if o := c.openings[flowKey{c.account, p.Currency}]; o != nil {
			a.counter = o.entry.Counter()
		}
	}
}

// planOtherOpenings replaces the opening entries of the balances that noteEarlier has found.
func (c *checker) planOtherOpenings() error {
	for _, a := range c.reopened {
		if !c.books.limit.Covers(a.account) || !c.books.wasConfirmed(a.flowKey) {
			continue
		}
		change, err := c.changeBefore(a)
		if err == nil {
			err = c.planOtherOpening(a, change)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// changeBefore returns the amount that the command adds to the entries which the opening balance of
// a includes.
func (c *checker) changeBefore(a *openedAccount) (change juno.Amount, _ error) {
	g := c.newRegister(a.flowKey)
	g.first, g.last, g.from, g.through = a.from, a.from, a.from, a.from
	if err := c.loadRegister(g); err != nil {
		return zero, err
	}
	// The statements of an earlier release may begin before the recorded ones.
	a.from = g.book.First
	g.book.Settle(lastDate)
	items, transit := map[int64]*item{}, zero
	for _, it := range g.items {
		items[it.Index] = it
	}
	for _, p := range a.postings {
		var undone *item
		for _, s := range p.takesBack {
			if it := items[s.index]; it != nil && it.Amount.Equal(p.amount.Neg()) {
				undone, it.Matched = it, true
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
	// A transfer that was left in transit, and has had no row since, had arrived after all.
	for _, it := range c.earlierTransfers(g) {
		if change.Sign() != 0 && it.isOpen() && !c.mayArrive(g, it.Date) {
			change = plus(change, it.Amount)
		}
	}
	if transit.Sign() != 0 {
		c.Notes = append(c.Notes, fmt.Sprintf("%s that is posted to %s before its opening balance "+
			"of %s may still be in transit, and is an open item until a statement has it",
			bookfile.Money(transit, a.currency), a.account, a.from))
	}
	return change, nil
}

// planOtherOpening takes change out of the opening entry of a.
func (c *checker) planOtherOpening(a *openedAccount, change juno.Amount) error {
	stored, standing, err := c.books.loadOpenings(a.flowKey)
	if err != nil {
		return err
	}
	old := sumOwn(standing)
	amount := minus(old, change)
	if !amount.Equal(old) {
		c.Notes = append(c.Notes, fmt.Sprintf("the opening entry of %s on %s changes from %s to "+
			"%s, so that the account keeps the bank's balance", a.account, a.from,
			bookfile.Money(old, a.currency), bookfile.Money(amount, a.currency)))
	}
	// An undo may reverse opening entries and withdrawals, which often is all that is needed.
	standing = standingOpenings(a.flowKey, without(stored, func(s *entry) bool {
		return c.undone[s.usedAt]
	}))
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
		return a.refuseUndo("another signer has posted it")
	}
	a.cells.Account, a.cells.Currency = a.account, a.currency
	o := &opening{stored: stored, entry: bookfile.Entry{Postings: []bookfile.Posting{a.cells}}}
	for _, s := range standing {
		if a.counter, err = c.planWithdrawal(a.flowKey, o, s, "an earlier transfer"); err != nil {
			return err
		}
	}
	if amount.Sign() == 0 {
		return nil
	}
	e := bookfile.Entry{Date: bookfile.Date(a.from), Memo: "Opening balance"}
	e.Reference = o.freeReference(a.openingReference())
	return c.planOpeningEntry(o, &e, amount, a.counter)
}

func sumOwn(entries []*entry) (sum juno.Amount) {
	for _, s := range entries {
		sum = plus(sum, s.ownAmount())
	}
	return sum
}

func (a *openedAccount) refuseUndo(reason string) error {
	return fmt.Errorf("the opening entry of %s would have to change, but %s: undo the imports of "+
		"that account first, and repeat them afterwards", a.account, reason)
}

// planOtherOpenings adds to an undo the corrections of other accounts' opening entries.
func (u *undoing) planOtherOpenings() error {
	if u.closed {
		return nil
	}
	c := blankChecker(u.books, new(bookfile.File), Options{Create: true})
	// With reviews, a register keeps the items that have rows.
	c.undone, c.reviews = map[usedAt]bool{}, true
	for _, s := range u.entries {
		c.undone[s.usedAt] = true
		for _, p := range s.postings {
			if !u.run.isOf(p.Account) && !isOpening(s.reference) {
				c.noteEarlier(flowKey{p.Account, p.Currency},
					earlierPosting{s.date, p.Change(), []*entry{s}})
			}
		}
	}
	if err := c.planOtherOpenings(); err != nil {
		return err
	}
	clear(c.flows) // they lack the reversals, so only the ledger can check the limits
	if err := c.planAccounts(); err != nil {
		return err
	}
	u.texts = slices.Concat(u.texts, c.Accounts, c.withdrawals)
	u.Notes = append(u.Notes, c.Notes...)
	// The rest of an interrupted undo would not know of the transfers that are reversed already.
	size := 0
	for _, text := range u.texts {
		size += len(text)
	}
	if len(c.withdrawals) > 0 && submit.CheckAtomic(len(u.texts), size) != nil {
		return c.reopened[0].refuseUndo("the undo does not fit one atomic batch")
	}
	return nil
}
