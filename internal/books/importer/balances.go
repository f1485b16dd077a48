package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// This file compares the balances of a statement with the books. The bank's balance should equal
// the cleared balance, and the difference is called the excess. settleOpening compares the opening
// balance, settle computes the excess on the last day, and compare describes the result.

const assumedNote = "the opening balance was derived from it, so it confirms nothing without " +
	"another statement"

// findLateBalances returns the late balances that differ from the books and are set aside, each
// with its note. The difference must be the later rows if the file continues books that the bank
// has confirmed. Otherwise it may as well be a missing statement or opening balance, so an import
// that adds rows keeps the balance, and compareBalances refuses the file.
func (c *checker) findLateBalances() map[flowKey]string {
	notes := map[flowKey]string{}
	for _, g := range c.registerList {
		if g.balance == nil || !g.balance.Late || g.excess.Sign() == 0 {
			continue
		}
		stated, _ := c.file.Period()
		begins := min(cmp.Or(stated, g.from), g.from)
		precedes := func(s imports.Statement) bool {
			return s.From <= g.from && !c.lacksStatement(s.Through, begins)
		}
		if g.missing == 0 || c.options.purpose == reconciling ||
			c.books.wasConfirmed(g.flowKey) && slices.ContainsFunc(g.book.Statements, precedes) {
			notes[g.flowKey] = fmt.Sprintf("the file's balance is %s away from the books, and is "+
				"not compared, because %s", bookfile.Money(g.excess.Abs(), g.currency),
				g.balance.Unproven)
		}
	}
	return notes
}

// settleEarlier decides which entries the statements before the file have cleared. A statement that
// the file continues (chain.go) counts as earlier even if it ends on the file's first day.
func (c *checker) settleEarlier(g *register) {
	before := g.from
	for _, s := range g.book.Statements {
		if c.chained[s.Index] == precedes {
			before = max(before, addDays(s.Through, 1))
		}
	}
	g.book.Settle(before)
}

// explain calls imports.Book.Explain, which looks for items whose status accounts for an excess,
// and returns zero if it finds them. It may clear the open items up to each of the days in through.
// A late balance may include rows that a later file will bring, so it clears no open item.
func (g *register) explain(excess juno.Amount, through ...journal.Date) juno.Amount {
	if g.balance.Late {
		through = nil
	}
	return g.book.Explain(excess, through...)
}

// settleOpening finds the entries that the file's opening balance already includes, so that the
// file's rows are not taken for them. It sets g.opened and g.repeats, and the items' fields apart,
// presumed and beforeGap.
func (c *checker) settleOpening(g *register) {
	c.settleEarlier(g)
	before := addDays(g.from, -1)
	// excess will be the amount by which the cleared balance before the first row exceeds the
	// opening balance.
	excess := g.book.ClearedOn(before)
	// A download can begin within a day, so the first day needs care. sameDay has the rows of that
	// day that only other downloads have. A row of a preceding statement is certainly before the
	// file, and so is part of its opening balance.
	var sameDay []*item // a download can begin within a day
	for _, it := range g.items {
		it.apart = it.stated() && c.chained[it.By] != 0
		switch {
		case !it.stated() || it.claimed:
		// An opening entry is no row of another download, and precedes the rows of its day.
		case isOpening(it.Reference) && it.Status == imports.Posted:
			it.apart = true
			if it.Day == g.from {
				excess = plus(excess, it.Amount)
			}
		case it.Day != g.from:
		case !it.apart:
			sameDay = append(sameDay, it)
		case c.chained[it.By] == precedes:
			excess = plus(excess, it.Amount)
		}
	}
	if g.balance != nil {
		excess = minus(plus(excess, g.prepended), g.balance.Amount)
		// The file's opening balance may include some rows of its first day. rest is the excess if
		// it includes sameDay. If rest is zero, the file begins after those rows. If rest becomes
		// zero only with the entries that the file's first rows have claimed, the file begins after
		// these too, so its first rows are further payments that look the same (g.repeats).
		rest := plus(excess, sumOf(sameDay))
		g.repeats = g.knownFirst.Sign() != 0 && plus(rest, g.knownFirst).Sign() == 0
		if excess.Sign() != 0 && rest.Sign() == 0 {
			excess = zero
			for _, it := range sameDay {
				it.apart = true
			}
		}
		g.opened = g.explain(excess, before).Sign() == 0
	}
	// Without an opening balance that the books explain, an open item may have cleared on days
	// whose statement was never imported. covered is the day from which no statement is missing.
	var covered journal.Date
	if !g.opened && c.options.Match != matchAll {
		covered = g.book.CoveredSince(g.from, c.lacksStatement)
	}
	for _, it := range g.items {
		it.presumed = it.Status == imports.Presumed
		it.beforeGap = it.isOpen() && it.Day < covered && it.Source == "" && !it.isCheque()
	}
}

// lacksStatement reports whether a statement is missing between the last day of one (through) and
// the first day of the next (from). A larger --match-days allows a larger gap.
func (c *checker) lacksStatement(through, from journal.Date) bool {
	return from > addDays(through, max(bookfile.StatementGapDaysMax, c.options.days()))
}

// settle computes g.excess: the amount by which the cleared balance would exceed the bank's, if the
// rows of matches were linked and all other missing rows were posted.
func (c *checker) settle(g *register, matches []*evidence) {
	g.matches = matches
	for _, it := range g.items {
		it.Matched = it.claimed
	}
	posted := g.missing
	for _, e := range matches {
		posted -= len(e.rows)
		for _, it := range e.entries {
			it.Matched = true
		}
	}
	// A correction with the same amount clears together with the reversed entry that a row has
	// matched.
	for _, it := range g.items {
		if next := it.correction; it.Matched && next != nil && next.Date <= g.through &&
			next.Amount.Equal(it.Amount) {
			next.Matched = true
		}
	}
	c.settleEarlier(g)
	if g.balance == nil {
		return
	}
	// The last day can be shared with other downloads. sameDay sums the rows of that day that only
	// other downloads have. The rows of a statement that continues the file are not in the file's
	// closing balance.
	excess, sameDay := minus(g.clearedOn(g.through), g.closing), zero
	for _, it := range g.items {
		switch {
		case it.Day != g.through:
		case it.isStray():
			sameDay = plus(sameDay, it.Amount)
		case it.apart && c.chained[it.By] == follows && !isOpening(it.Reference):
			excess = minus(excess, it.Amount)
		}
	}
	// A download can end within a day, whose other rows a later download has brought. They explain
	// the excess if nothing is left to post and the file does not claim to cover the whole day.
	if posted == 0 && excess.Equal(sameDay) &&
		(g.balance.Through == 0 || c.lastStatement().Interim) || c.isContinuedBy(g, excess) {
		excess = zero
	}
	g.excess = g.explain(excess, addDays(g.from, -1), g.through)
}

// isContinuedBy reports whether the last rows of other downloads within the file's days add up to
// amount, and follow the file's closing balance. That holds for the rows of a statement that the
// books agree with, provided that the import keeps that agreement. If the import only repeats
// such a statement, it also holds for the rows that later imports have added to the last day.
func (c *checker) isContinuedBy(g *register, amount juno.Amount) bool {
	if c.changeOf(g).Sign() != 0 {
		return false
	}
	hasRows := func(s imports.Statement) bool { return s.Index == g.knownBy }
	repeats := g.missing == 0 && c.options.purpose != reconciling &&
		slices.ContainsFunc(g.agreed, hasRows)
	for _, it := range slices.Backward(g.items) {
		if amount.Sign() == 0 || !it.isStray() || it.Day > g.through {
			continue
		}
		vouches := func(s imports.Statement) bool {
			return s.Index == it.By && s.Through >= g.through
		}
		if slices.ContainsFunc(g.agreed, vouches) ||
			repeats && it.Day == g.through && it.By > g.knownBy {
			amount = minus(amount, it.Amount)
		}
	}
	return amount.Sign() == 0
}

// clearedOn returns the cleared balance at the end of a day of the statement, after the import. On
// the last day all rows of the file count, because a row's date can be later than that day.
func (g *register) clearedOn(day journal.Date) juno.Amount {
	// The file's own effect is added to the book's figure: its known rows that clear later, its new
	// rows, and its links.
	sum, rowsThrough := g.book.ClearedOn(day), day
	if day == g.through {
		sum, rowsThrough = plus(sum, g.early), lastDate
	}
	sum = plus(sum, g.postedThrough(rowsThrough))
	for _, it := range g.items {
		if g.needsLink(it) && it.Date <= rowsThrough {
			sum = plus(sum, it.Amount)
		}
	}
	// A matched row counts on its own date and with its own amount. Whatever the book has already
	// counted for its entries is taken out, so that nothing counts twice.
	for _, e := range g.matches {
		for _, l := range e.rows {
			if l.date <= rowsThrough && len(e.entries) > 0 {
				sum = plus(sum, l.amount)
			}
		}
		for _, it := range e.entries {
			if it.stated() {
				sum = minus(sum, it.ClearedOn(day))
			}
			// An uncorrected reversed entry no longer has the row's money once its reversal is
			// booked.
			if it.isUncorrected() && !it.Reversal.Matched && it.Reversal.Date <= day {
				sum = minus(sum, it.Amount)
			}
		}
	}
	return sum
}

// needsLink reports whether an item accounts for a known row, although no import has posted or
// linked it. It must still count on the statement's last day: it is open, has a correction, or is
// reversed only later.
func (g *register) needsLink(it *item) bool {
	return it.claimed && (it.Status == imports.Open || it.correction != nil ||
		it.Reversal != nil && it.Reversal.Date > g.through)
}

// postedThrough returns the sum of the rows through a day that the import posts.
func (g *register) postedThrough(day journal.Date) (sum juno.Amount) {
	for date, amount := range g.missingSums {
		if date <= day {
			sum = plus(sum, amount)
		}
	}
	for _, e := range g.matches {
		for _, l := range e.rows {
			if l.date <= day {
				sum = minus(sum, l.amount)
			}
		}
	}
	return sum
}

// openItems returns the entries through the statement's last day that the bank lacks by then, each
// with the amount that is open.
func (g *register) openItems() (all []*item) {
	openOn := g.book.OpenOn(g.through)
	for _, it := range g.items {
		// Skip the later entries, and the entries that a row of this import clears.
		if it.Date > g.through || it.Matched && (!it.isVoid() || it.Reversal != nil) &&
			it.ClearedOn(g.through).Sign() == 0 {
			continue
		}
		if open := openOn(&it.Item); open.Sign() != 0 {
			all = append(all, new(*it))
			all[len(all)-1].Amount = open
		}
	}
	return all
}

// compareBalances compares the closing balances of the file with the books, for the accounts in the
// client's scope. It refuses a file that differs, or that would falsify a later balance.
func (c *checker) compareBalances() error {
	for _, g := range c.registerList {
		if !c.books.limit.Covers(g.account) {
			continue
		}
		if g.balance != nil {
			text, differs := c.compare(g)
			if differs {
				return errors.New(text)
			}
			c.Balances = append(c.Balances, text)
		}
		if err := c.checkLaterBalances(g); err != nil {
			return err
		}
	}
	return nil
}

// compare describes how a register's closing balance relates to the books, and reports whether they
// differ.
func (c *checker) compare(g *register) (text string, differs bool) {
	money := func(a juno.Amount) string { return bookfile.Money(a, g.currency) }
	text = c.quoteBalance(g)
	open, apart := g.openItems(), ""
	if len(open) == 1 {
		apart = " apart from 1 open item of " + money(sumOf(open))
	} else if len(open) > 1 {
		apart = fmt.Sprintf(" apart from %d open items of %s", len(open), money(sumOf(open)))
	}
	// later is the amount that the bank has by the last day, and that the books have only on later
	// days.
	booked := plus(g.book.BookedOn(g.through), g.postedThrough(g.through))
	later := minus(plus(g.clearedOn(g.through), sumOf(open)), booked)
	if apart != "" && later.Sign() != 0 {
		apart += ", and " + money(later) + " that are booked on a later day"
	}
	// A row that is posted beside its open item leaves the cleared balance right. So that case is
	// tested first, and its difference includes the open items.
	difference, since, cause := plus(g.excess, sumOf(open)), g.first, ""
	switch twice := c.firstDoubled(g); {
	case twice != nil && difference.Sign() != 0:
		since, apart = max(since, twice.entries[0].Day), ""
		cause = fmt.Sprintf("line %s may be booked twice, also as %s", c.lineOf(twice.rows[0].cell),
			twice.entries[0].name())
	// A late balance may be of another day than the books, so its difference has no first day.
	case g.excess.Sign() != 0 && g.balance.Late && !g.repeats:
		_, cause = c.likelyCause(g)
		return fmt.Sprintf("%s, and the books are %s away; %s", text, money(g.excess.Abs()),
			cause), true
	case g.excess.Sign() != 0:
		difference = g.excess
		since, cause = c.likelyCause(g)
	case g.assumed:
		return text + "; " + assumedNote, false
	default:
		return text + ", and the books agree" + apart, false
	}
	way := "more"
	if difference.Sign() < 0 {
		way = "less"
	}
	return fmt.Sprintf("%s, and the books have %s %s%s; they differ from %s on: %s", text,
		money(difference.Abs()), way, apart, since, cause), true
}

// quoteBalance says what the last balance of a file is, with no figure or date that the file lacks.
// Rows may follow that balance, so it need not be the register's closing balance.
func (c *checker) quoteBalance(g *register) string {
	last, source, when := g.balance.Last, "the file has", ""
	if last.Amount.Abs().Equal(g.closing.Abs()) {
		last.Amount = g.closing // a debt is negative, however the file writes it
	}
	if c.options.givesBalance {
		source = "--balance gives"
	}
	switch {
	case last.Opening:
		when = " before its rows"
	case last.Date != 0:
		when = " on " + last.Date.String()
	case !g.balance.Late:
		when = " on " + g.through.String()
	}
	return fmt.Sprintf("%s %s for %s%s", source, bookfile.Money(last.Amount, g.currency),
		g.account, when)
}

// firstDoubled returns the first evidence of a row that is posted although it is
// in the books already, because --match none has overruled strong evidence.
func (c *checker) firstDoubled(g *register) *evidence {
	for _, e := range c.evidence {
		overruled := e.verdict == verdictPost && e.reason.certainty <= disputed
		if e.register == g && len(e.entries) > 0 && e.reason != unlinked &&
			!e.isCancelled() && overruled {
			return e
		}
	}
	return nil
}

// likelyCause guesses why the cleared balance differs from the bank's, and from which date.
func (c *checker) likelyCause(g *register) (journal.Date, string) {
	if g.repeats {
		return g.first, "the first rows equal entries that the file's balance includes already, " +
			"so they are further payments: import a download that has all rows of that day"
	}
	for _, it := range g.items {
		switch {
		case it.Status == imports.Revoked && it.Index != it.Reversed && it.Day <= g.through &&
			it.Amount.Equal(g.excess):
			return it.Day, fmt.Sprintf("%s has reversed the row of entry %d: post its correction, "+
				"or import the row with --repost", it.name(), it.Reversed)
		case it.isStray() && g.spans(it.Day):
			return it.Day, it.name() + " is from another statement and not in this one, so a row " +
				"may be booked twice: import a download that has all rows of that day, or " +
				"reverse the entry if the bank has withdrawn it"
		}
	}
	// The remaining causes depend on whether the books explain the opening balance. books is the
	// opening balance that the books imply.
	books := plus(g.balance.Amount, g.excess)
	text := fmt.Sprintf("before that day the file implies %s and the books have %s",
		bookfile.Money(g.balance.Amount, g.currency), bookfile.Money(books, g.currency))
	switch {
	case g.balance.Late:
		text = g.balance.Unproven + "; if it does, give the bank's balance of the last day in " +
			"those flags, or " + c.file.ColumnsFlag("balance=-") + " to import only the rows; a " +
			"statement or the opening balance may be missing too"
	case g.balance.Unproven != "":
		text += "; " + g.balance.Unproven
	case g.opened:
		text = "a row is skipped, or its entry is reversed or is not as the file has it"
	case g.lost:
		text += ", so a statement may be missing, or an entry before the ledger's snapshot " +
			"has no reference" + c.openingRemedy(g)
	case g.book.First >= g.from:
		text += ", so the opening balance is missing or wrong" + c.openingRemedy(g)
	default:
		text += ", so there is a gap: import the missing statement first" + g.sharedDayRemedy() +
			g.redatingRemedy() + c.openingRemedy(g)
	}
	return g.first, text
}

// redatingRemedy names an imported row shortly before the file whose amount is the whole excess.
// The bank may have moved it to a later day, so that the file has it again.
func (g *register) redatingRemedy() string {
	for _, it := range slices.Backward(g.items) {
		if it.isStray() && it.Status == imports.Posted && it.Day < g.first &&
			it.Amount.Equal(g.excess) {
			reversal := journal.Statement{Verb: journal.Reverse}
			reversal.Entry.Reverses, reversal.Entry.Date = it.Reference, it.Date
			return fmt.Sprintf("; or, if the bank has moved %s of %s into this file, run: %s",
				it.name(), it.Day, reversal.String())
		}
	}
	return ""
}
