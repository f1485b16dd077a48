package importer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// An account has one opening balance, the one of its oldest statement. An import posts it as an
// opening entry before the rows. If an older statement arrives later, that import posts its own
// opening entry, and a withdrawal: an entry that takes the first one back on its own date. For
// example, February opens with 600 on 1 February. January then opens with 100, has rows of 500, and
// withdraws 600 on 1 February, so that February's balances stay as they were.
//
// A withdrawal is no reversal, because a reversed entry of an import is a row that a person has
// cancelled (reversed.go).
//
// Whether an entry of the books stands for the opening balance shows only after matching. So
// planOpenings assumes that none does, and unfitOpenings lets the check start over if one may.

// opening is what the ledger and the file say about the opening entry of one balance.
type opening struct {
	entry  bookfile.Entry // the file's opening entry
	stored []*entry       // the ledger's opening entries and withdrawals, even reversed ones
	// standing has the opening entries that are neither reversed nor withdrawn, by date.
	standing []*entry

	// oldest says that the file's opening balance is to become the account's, and planned that this
	// needs an entry or a withdrawal.
	oldest, planned bool
	older           bool     // the file certainly begins before a standing opening entry
	redated         bool     // the file has the standing entry's amount for an earlier day
	withdrawn       []*entry // the standing entries that the import takes back
	// postponed says that the entry is to be planned only if the books differ without it.
	postponed bool
	// needsFlag says that only --post-opening is lacking.
	needsFlag bool
	// arrived is the sum of the earlier transfers that the entry leaves out, or nil.
	arrived *juno.Amount
}

// isOpening reports whether a reference belongs to an opening entry or to a withdrawal.
func isOpening(reference string) bool { return strings.Contains(reference, imports.OpeningInfix) }

func (k flowKey) openingReference() string { return k.account + imports.OpeningInfix + k.currency }

// openingsWhere selects the opening entries of an account in all currencies, so that the query can
// start before the currency is known.
const openingsWhere = "starts_with(reference, ?)"

// loadOpenings returns the opening entries and withdrawals of a balance, and the opening entries
// that are standing.
func (b *books) loadOpenings(key flowKey) (stored, standing []*entry, err error) {
	err = b.eachStored(openingsWhere, func(s *entry) {
		if p := &s.postings[0]; (flowKey{p.Account, p.Currency}) == key {
			stored = append(stored, s)
		}
	}, key.account+imports.OpeningInfix)
	slices.SortFunc(stored, func(p, q *entry) int { return p.compare(q.usedAt) })
	for _, s := range stored {
		// The state lacks the dates of the entries that were applied before juno.RulesAtomic.
		if s.date == 0 && err == nil {
			var held map[usedAt]entry
			held, err = b.heldAt([]int64{s.index})
			s.date = held[s.usedAt].date
		}
	}
	return stored, standingOpenings(key, stored), err
}

// standingOpenings returns the opening entries that are neither reversed nor withdrawn, by date.
func standingOpenings(key flowKey, stored []*entry) (standing []*entry) {
	byDate := map[journal.Date][]*entry{}
	for _, s := range stored {
		switch {
		case s.reversedBy != 0:
		case s.isWithdrawal(key):
			byDate[s.date] = slices.DeleteFunc(byDate[s.date], s.cancels)
		default:
			byDate[s.date] = append(byDate[s.date], s)
		}
	}
	for _, date := range slices.Sorted(maps.Keys(byDate)) {
		standing = append(standing, byDate[date]...)
	}
	return standing
}

func (e *entry) isWithdrawal(of flowKey) bool {
	return strings.HasPrefix(e.reference, of.openingReference()+imports.MovedSuffix)
}

// cancels reports whether a withdrawal takes back an opening entry.
func (e *entry) cancels(opening *entry) bool {
	return e.date == opening.date && e.index > opening.index &&
		e.ownAmount().Equal(opening.ownAmount().Neg())
}

// ownAmount returns the first posting of an entry, as a debit less a credit.
func (e *entry) ownAmount() juno.Amount { return e.postings[0].Change().Neg() }

// planOpenings fills c.openings, and puts the planned opening entries before the file's rows.
func (c *checker) planOpenings() (err error) {
	all := c.file.Openings()
	c.openings = map[flowKey]*opening{}
	var entries []bookfile.Entry
	for i := range all {
		key, o := flowKey{all[i].Account, all[i].Currency}, new(opening)
		if sum, found := c.options.arrived[key]; found {
			o.arrived, all[i].Amount = &sum, minus(all[i].Amount, sum)
		}
		if o.entry, err = c.file.OpeningEntry(&all[i]); err != nil {
			return err
		}
		if c.books.references {
			if o.stored, o.standing, err = c.books.loadOpenings(key); err != nil {
				return err
			}
		}
		c.openings[key] = o
		if c.planOpening(key, o, &all[i]) && all[i].Amount.Sign() != 0 {
			entries = append(entries, o.entry)
		}
	}
	c.file.Prepend(entries)
	return nil
}

// planOpening decides about one opening balance, and reports whether its entry counts as a row of
// the file.
func (c *checker) planOpening(key flowKey, o *opening, balance *bookfile.Opening) (isRow bool) {
	first := balance.FirstRow
	if balance.Unproven != "" || !c.books.limit.Covers(key.account) {
		return false
	}
	// The date of a stated balance can be the last day of the previous period.
	o.entry.Date = min(c.books.openDate(o.entry.Date), first)
	if len(o.standing) > 0 {
		s := o.standing[0]
		same := o.entry.Date <= s.date && s.date <= first && s.ownAmount().Equal(balance.Amount)
		switch {
		// The file begins earlier, with days that have no rows. Release 0.9.0 dated the opening
		// entry on the first row, and repeating its import must change nothing.
		case same && o.entry.Date < s.date && c.books.wasConfirmed(key) && !c.isRepeated():
			o.redated, first = true, o.entry.Date
		// The file's opening entry is posted already. Later ones are left by an interrupted import.
		case same:
			o.entry.Date, o.withdrawn = s.date, o.standing[1:]
			return s.actor == c.client
		case s.date < first:
			return false
		}
		o.older = first < s.date
	}
	statements := c.registerOf(key.account, key.currency).book.Statements
	if slices.ContainsFunc(statements, func(s imports.Statement) bool { return s.From < first }) {
		return false
	}
	// A balance that the user has typed is meant to check the books. An opening entry would make
	// them agree with any typing error.
	if c.options.givesBalance && balance.Derived && !c.options.postOpening && !o.older {
		o.needsFlag = true
		return false
	}
	// A file that begins on the first day of the oldest statement usually begins later on that day,
	// so it is first tried without an opening entry.
	round := len(without(c.options.retried, func(k flowKey) bool { return k != key }))
	if !o.older && slices.ContainsFunc(statements, func(s imports.Statement) bool {
		return s.From == first
	}) {
		round--
	}
	o.postponed = round < 0
	if round != 0 {
		return false
	}
	o.oldest = true
	o.planned, o.withdrawn = balance.Amount.Sign() != 0 || len(o.standing) > 0, o.standing
	return true
}

// withdrawOpenings adds the planned withdrawals to a register, as if they were posted already.
func (c *checker) withdrawOpenings(g *register) {
	o := c.openings[g.flowKey]
	for i := 0; o != nil && i < len(o.withdrawn); i++ {
		it := &item{Item: imports.Item{Date: o.withdrawn[i].date, Leads: true}}
		it.Amount = o.withdrawn[i].ownAmount().Neg()
		it.Reference = g.openingReference() + imports.MovedSuffix
		g.book.Add(&it.Item, imports.Origin{})
		g.items = append(g.items, it)
		slices.SortFunc(g.items, byDay)
	}
}

// unfitOpenings returns the balances whose planned opening entry may be wrong: the books have an
// entry that may stand for it, or they do not agree with the file although it is posted. It also
// returns the balances that turn out to need their postponed entry.
func (c *checker) unfitOpenings() (unfit []flowKey) {
	for _, g := range c.registerList {
		o := c.openings[g.flowKey]
		if o != nil && (o.planned && !c.fitsOpening(g, o) || o.postponed && g.excess.Sign() != 0) {
			unfit = append(unfit, g.flowKey)
		}
	}
	return unfit
}

// fitsOpening reports whether the result of matching confirms a planned opening entry.
func (c *checker) fitsOpening(g *register, o *opening) bool {
	// An entry without a row is part of the opening balance if it precedes the file. A later one
	// may be the opening balance, booked by hand, unless a transfer has posted it or a later
	// balance has been confirmed without its help.
	confirmed := c.books.wasConfirmed(g.flowKey)
	mayOpen := func(it *item) bool {
		return !it.Matched && !it.stated() && it.Reversed == 0 &&
			(it.Source == "" || o.arrived == nil) &&
			(it.Date < g.from || it.Source == "" && !confirmed)
	}
	isLater := func(s imports.Statement) bool { return s.Through >= g.through }
	booked := g.book.BookedOn(addDays(g.from, -1))
	switch {
	case slices.ContainsFunc(g.items, mayOpen):
		return false
	// Repeating an import changes nothing, unless the user asks for that.
	case g.repeatsRows() && !o.redated && !c.options.postOpening:
		return false
	// The books have the opening balance already, and a row only resembles one of its entries.
	case booked.Sign() != 0 && booked.Equal(g.balance.Amount):
		return false
	// An opening entry can make the file's balance agree with a wrong link to the row of a later
	// statement. That statement's balance shows it.
	case g.linksDownloads() && c.changeOf(g).Sign() != 0 && slices.ContainsFunc(g.agreed, isLater):
		return false
	}
	return o.older || g.version == 0 || g.book.First >= g.from && g.excess.Sign() == 0
}

// repeatsRows reports whether the file only repeats rows that were imported without its opening
// entry. An earlier release may have stored the rows in another form, such as the total of a batch,
// so matched rows count too if it has accepted a statement of these days that the books differed
// from. Otherwise they may be the rows of an interim report, which precedes the first statement.
func (g *register) repeatsRows() bool {
	added := g.missing
	if slices.ContainsFunc(g.book.Statements, func(s imports.Statement) bool {
		return s.HasBalance && !didAgree(s.BankStatement) &&
			s.From <= g.through && g.through <= s.Through
	}) {
		for _, e := range g.matches {
			added -= len(e.rows)
		}
	}
	return g.rows > 0 && (added == 0 || added == 1 && g.prepended.Sign() != 0)
}

// linksDownloads reports whether some row is taken for the row of another download.
func (g *register) linksDownloads() bool {
	return slices.ContainsFunc(g.matches, func(e *evidence) bool {
		return slices.ContainsFunc(e.entries, (*item).stated)
	})
}

// wasConfirmed reports whether the books agreed with a standing statement of a balance when it was
// imported.
func (b *books) wasConfirmed(key flowKey) bool {
	for _, s := range b.standingStatements {
		if (flowKey{s.Account, s.Currency}) == key && didAgree(s) {
			return true
		}
	}
	return false
}

// didAgree reports whether the books agreed with a statement when it was imported.
func didAgree(s *journal.BankStatement) bool {
	return s.HasBalance && len(s.Cleared) > 0 && s.Cleared[0].Cleared.Equal(s.Closing)
}

// freeReference returns the first reference of a series that no stored entry has.
func (o *opening) freeReference(stem string) string {
	reference := stem
	isUsed := func(s *entry) bool { return s.reference == reference }
	for n := 2; slices.ContainsFunc(o.stored, isUsed); n++ {
		reference = fmt.Sprint(stem, bookfile.OccurrenceMark, n)
	}
	return reference
}

// planWithdrawals plans the commands of the withdrawals, and reports what happens to the opening
// balances.
func (c *checker) planWithdrawals() error {
	for _, g := range c.registerList {
		o := c.openings[g.flowKey]
		if o == nil {
			continue
		}
		money := func(a juno.Amount) string { return bookfile.Money(a, g.currency) }
		if p := o.entry.Postings; o.planned && p[0].Amount.Sign() != 0 {
			stated, why := p[0].Amount, ""
			if o.arrived != nil {
				stated = plus(stated, *o.arrived)
				why = fmt.Sprintf("; %s is posted, because the books already have %s of earlier "+
					"transfers", money(p[0].Amount), money(*o.arrived))
			}
			c.note("the opening balance of %s is %s on %s%s",
				g.account, money(stated), o.entry.Date, why)
		}
		for _, s := range o.withdrawn {
			if _, err := c.planWithdrawal(g.flowKey, o, s, "an older statement"); err != nil {
				return err
			}
			c.note("the opening entry of %s on %s is taken back, "+
				"because the file begins earlier", money(s.ownAmount()), s.date)
		}
	}
	return nil
}

// planWithdrawal plans the entry that takes back the opening entry s, from the account to which
// --recategorize may have moved it. It returns that account. cause ends the entry's memo.
func (c *checker) planWithdrawal(key flowKey, o *opening, s *entry, cause string) (string, error) {
	moves, err := c.books.loadMoves()
	if err != nil {
		return "", err
	}
	e := bookfile.Entry{Date: s.date, Memo: "Opening balance replaced by " + cause}
	e.Reference = o.freeReference(key.openingReference() + imports.MovedSuffix)
	counter := otherAccount(s, moves)
	return counter, c.planOpeningEntry(o, &e, s.ownAmount().Neg(), counter)
}

// planOpeningEntry gives e the postings that add an amount to the balance of o, and plans it after
// the file's rows.
func (c *checker) planOpeningEntry(
	o *opening, e *bookfile.Entry, amount juno.Amount, counter string,
) error {
	own, other := o.entry.Postings[0], o.entry.Postings[0]
	own.Amount, other.Account, other.Amount = amount, counter, amount.Neg()
	e.Postings = []bookfile.Posting{own, other}
	for i := range e.Postings {
		if err := c.checkPosting(&e.Postings[i]); err != nil {
			return err
		}
	}
	var st journal.Statement
	new(Plan).statement(e, &st) // the sides of an opening entry do not depend on Plan.Wallets
	c.follow(e, &st, nil)
	c.withdrawals = append(c.withdrawals, st.String())
	o.stored = append(o.stored, &entry{usedAt: usedAt{reference: e.Reference}})
	return nil
}

// openingRemedy ends the error about a balance that differs before the file's first row. It says
// how to post the difference as the opening balance, unless the account evidently has one.
func (c *checker) openingRemedy(g *register) string {
	o, transit := c.openings[g.flowKey], c.transitRemedy(g)
	switch {
	case c.options.purpose == reconciling:
		return "; juno import posts the opening balance of an account's oldest statement"
	case o != nil && len(o.standing) > 0 && transit != "":
		return "; " + transit
	case o == nil || len(o.standing) > 0 || c.books.wasConfirmed(g.flowKey):
		return ""
	case o.needsFlag && g.version == 0:
		return "; if --balance is right, add --post-opening"
	}
	e := o.entry.Clone()
	e.Reference, e.Tags = o.freeReference(g.openingReference()), nil
	e.Date = c.books.openDate(min(g.book.First, e.Date))
	e.Postings = e.Postings[:2]
	e.Postings[0].Amount, e.Postings[1].Amount = g.excess.Neg(), g.excess
	var st journal.Statement
	c.statement(&e, &st)
	text := st.String()
	if code, _, _ := c.books.try(text); code == juno.CodeAccount {
		open := c.openStatement(e.Postings[1].Account)
		text = open.String() + "; " + text
	}
	if transit != "" {
		transit += ", or, if it had arrived and"
	}
	return "; the account has no opening balance, and " + cmp.Or(transit, "if") +
		" nothing else is missing, run: " + text
}
