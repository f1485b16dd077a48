package importer

import (
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/imports"
	"juno/internal/command/journal"
)

// The statement of another account can post a transfer to an account before its oldest statement.
// If the transfer had arrived by then, the statement's opening balance includes it, and the opening
// entry must have only the rest. For example, a balance of 5,500 after a transfer of 500 gets an
// opening entry of 5,000. A recent transfer may instead arrive after the statement.
//
// If the transfer is imported after that statement, its import replaces the opening entry, so that
// the order of the two imports does not matter.

// earlierTransfers returns the transfers before an account's oldest statement that no row accounts
// for, oldest first. The statement's first day counts too, because an opening balance can be that
// of the end of this day.
func (c *checker) earlierTransfers(g *register) []*item {
	if g.book.First < g.from {
		return nil
	}
	return without(g.items, func(it *item) bool {
		return it.Matched || it.stated() || it.Reversed != 0 || it.Source == "" ||
			it.Date > g.from || it.Date == g.from && c.isDoubtful(g, it)
	})
}

// isDoubtful reports whether a transfer may not have arrived before the file. One that resembles a
// row may have arrived with that row, unless the user has decided otherwise.
func (c *checker) isDoubtful(g *register, it *item) bool {
	return it.line != nil && !it.overruled || c.mayArrive(g, it.Date)
}

// mayArrive reports whether a transfer of some day may still arrive after all known statements.
func (c *checker) mayArrive(g *register, date journal.Date) bool {
	through := g.through
	for _, s := range g.book.Statements {
		through = max(through, s.Through)
	}
	return through <= c.lastArrival(date)
}

// lastArrival returns the last day on which a transfer of some day can arrive.
func (c *checker) lastArrival(date journal.Date) journal.Date {
	return addDays(date, max(c.transferDays(), 2*c.options.days()))
}

// findArrived returns, for each opening balance that is to become the account's, the sum of the
// earlier transfers that it must include, because a statement would otherwise have their rows.
func (c *checker) findArrived() map[flowKey]juno.Amount {
	arrived := map[flowKey]juno.Amount{}
	for _, g := range c.registerList {
		o, all := c.openings[g.flowKey], c.earlierTransfers(g)
		isDoubtful := func(it *item) bool { return c.isDoubtful(g, it) }
		if o != nil && o.oldest && len(all) > 0 && !slices.ContainsFunc(all, isDoubtful) {
			arrived[g.flowKey] = sumOf(all)
		}
	}
	return arrived
}

// transitRemedy says how to decide about an earlier transfer that may not have arrived. It is empty
// if there is no such transfer.
func (c *checker) transitRemedy(g *register) string {
	for _, it := range slices.Backward(c.earlierTransfers(g)) {
		if c.mayArrive(g, it.Date) {
			return fmt.Sprintf("%s, a transfer of %s, may still be in transit: import a download "+
				"that also has a row after %s", it.name(), it.Date, c.lastArrival(it.Date))
		}
	}
	return ""
}

// openedAccount is another balance with imported statements, and the transfers that the import
// posts to it before them.
type openedAccount struct {
	oldest    *journal.BankStatement
	transfers []*item
	posting   bookfile.Posting // of one of the transfers
	counter   string           // the other account of the file's own opening entry
}

// findOpened returns the oldest statement of each balance that the file is not a statement of.
func (c *checker) findOpened() map[flowKey]*openedAccount {
	all := map[flowKey]*openedAccount{}
	for _, r := range c.books.runs {
		for i, s := range r.statements {
			key := flowKey{s.Account, s.Currency}
			if a := all[key]; !r.undone && c.registers[key] == nil &&
				(a == nil || s.From < a.oldest.From) {
				all[key] = &openedAccount{oldest: &r.statements[i]}
			}
		}
	}
	return all
}

// noteEarlierTransfer records the postings of a missing row that precede the statements of their
// accounts.
func (c *checker) noteEarlierTransfer(e *bookfile.Entry) {
	if c.file.Shape != bookfile.Statement || e.IsOpening() {
		return
	}
	if c.opened == nil {
		c.opened = c.findOpened()
	}
	for i, p := range e.Postings[1:] {
		a, date := c.opened[flowKey{p.Account, p.Currency}], journal.Date(e.Date)
		if a == nil || !a.oldest.HasBalance || date > a.oldest.From {
			continue
		}
		if a.transfers == nil {
			c.reopened = append(c.reopened, a)
			a.posting, a.counter = e.Clone().Postings[1+i], bookfile.DefaultCounterAccount
			if o := c.openings[flowKey{e.Postings[0].Account, p.Currency}]; o != nil {
				a.counter = o.entry.Counter()
			}
		}
		a.transfers = append(a.transfers, &item{Item: imports.Item{Date: date, Amount: p.Amount}})
	}
}

// planOtherOpenings replaces the opening entries of the accounts whose oldest statements include
// transfers that the import posts.
func (c *checker) planOtherOpenings() error {
	for _, a := range c.reopened {
		if err := c.planOtherOpening(a); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) planOtherOpening(a *openedAccount) (err error) {
	key, from := flowKey{a.oldest.Account, a.oldest.Currency}, a.oldest.From
	if !c.books.limit.Covers(key.account) || !c.books.wasConfirmed(key) {
		return nil
	}
	g, o := c.newRegister(key), &opening{oldest: true}
	g.first, g.last, g.from, g.through = from, from, from, from
	c.openings[key] = o
	if err := c.loadRegister(g); err != nil {
		return err
	}
	// The new amount is computed from all transfers, because the standing entry may have left out
	// some that were undone since. If the books hold anything else that may be part of the opening
	// balance, the new transfers stay open items.
	mayArrive := func(it *item) bool { return c.mayArrive(g, it.Date) }
	byHand := func(it *item) bool { return it.isByHand() && it.Date <= from }
	posted, added := c.earlierTransfers(g), without(a.transfers, mayArrive)
	if g.lost || len(added) == 0 || slices.ContainsFunc(posted, mayArrive) ||
		slices.ContainsFunc(g.items, byHand) || g.book.First < from {
		return nil
	}
	if o.stored, o.standing, err = c.books.loadOpenings(key); err != nil {
		return err
	}
	amount, old := minus(a.oldest.Opening, plus(sumOf(posted), sumOf(added))), zero
	for _, s := range o.standing {
		old = plus(old, s.ownAmount())
	}
	if amount.Equal(old) {
		return nil
	}
	o.entry = bookfile.Entry{Postings: []bookfile.Posting{a.posting}}
	for _, s := range o.standing {
		if a.counter, err = c.planWithdrawal(key, o, s, "an earlier transfer"); err != nil {
			return err
		}
	}
	c.Notes = append(c.Notes, fmt.Sprintf("the opening entry of %s on %s changes from %s to %s, "+
		"because its opening balance includes transfers of this file", key.account, from,
		bookfile.Money(old, key.currency), bookfile.Money(amount, key.currency)))
	if amount.Sign() == 0 {
		return nil
	}
	e := bookfile.Entry{Date: bookfile.Date(from), Memo: "Opening balance"}
	e.Reference = o.freeReference(key.openingReference())
	return c.planOpeningEntry(o, &e, amount, a.counter)
}
