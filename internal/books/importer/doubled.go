package importer

import (
	"cmp"
	"slices"

	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A row that was posted beside its open item leaves the cleared balance right and the books wrong.
// To find such duplicates, the rows that imports have posted are matched with the open items again,
// as if they were new. This is done for plans, decisions and reconciliations.

// doubled is evidence that the entries of some posted rows repeat open items.
type doubled struct {
	*evidence
	posted []*item // the entry of each row
}

// review is an import that has examined a row and left no suspected duplicate: its log index, and
// the last day of its statement. The zero review means that no import has.
type review struct {
	index   int64
	through journal.Date
}

// reviewOf returns the last review of the row that posted an item, or the zero review. A statement
// reviews its own new rows (NewReviewed), or all rows of its days (AllReviewed).
func (g *register) reviewOf(it *item) (last review) {
	for _, s := range g.book.Statements {
		if s.Index > last.index && (s.NewReviewed && s.Index == it.By ||
			s.AllReviewed && s.Index > it.By && s.From <= it.Day && it.Day <= s.Through) {
			last = review{s.Index, s.Through}
		}
	}
	return last
}

// findDoubled returns the posted rows that may repeat an open item, through the last day of the
// file. It groups the rows by their last review, and searches each group only among the items that
// its review has not seen.
func (c *checker) findDoubled(g *register) (all []doubled, err error) {
	var open []*item
	for _, it := range g.items {
		// Collect the entries that a posted row may repeat: the open items, and the reversed
		// entries that never had a row.
		if (it.Status == imports.Open || it.Reversal != nil) && !it.Matched && it.Date <= g.last {
			it.presumed, open = false, append(open, it)
		}
	}
	if len(open) == 0 {
		return nil, nil
	}
	// posted has the entries that rows have posted, as far back as a search from the oldest open
	// item can reach.
	from := addDays(open[0].Date, -max(namedDaysMax, c.transferDays()))
	posted := without(g.items, func(it *item) bool {
		return it.Status != imports.Posted || it.Day < from || it.Day > g.last
	})
	if slices.ContainsFunc(open, func(it *item) bool { return it.Source != "" }) {
		if err := c.loadAccounts(posted); err != nil {
			return nil, err
		}
	}
	lines := map[review][]*line{}
	var reviews []review
	for n, it := range posted {
		r := g.reviewOf(it)
		if lines[r] == nil {
			reviews = append(reviews, r)
		}
		lines[r] = append(lines[r], postedLine(it, n))
	}
	for _, r := range reviews {
		// A review has seen the entries that existed at its time. Of later entries, only a
		// backdated one or a transfer can repeat its rows.
		reach := addDays(r.through, c.options.days())
		unseen := without(open, func(it *item) bool {
			return it.isVoid() ||
				r.index != 0 && (it.Index < r.index || it.Date > reach && it.Source == "")
		})
		// Reversed entries are searched only for rows that were never reviewed.
		search := c.pairAll
		if r.index == 0 {
			search = c.pairWithReversed
		}
		found, err := search(g, lines[r], unseen)
		if err != nil {
			return nil, err
		}
		for _, e := range found {
			if !c.mayRepeat(e, posted[e.rows[0].n], r) {
				continue
			}
			d := doubled{evidence: e}
			for _, l := range e.rows {
				d.posted = append(d.posted, posted[l.n])
			}
			all = append(all, d)
		}
	}
	return all, nil
}

// mayRepeat reports whether the entries of some evidence may repeat a posted row, given the row's
// last review r. row is the entry that the row has posted.
func (c *checker) mayRepeat(e *evidence, row *item, r review) bool {
	switch it := e.entries[0]; {
	// The search itself takes the entry for another payment.
	case e.reason == otherPayment:
		return false
	case e.isCancelled(), slices.ContainsFunc(e.entries, func(it *item) bool { return it.Matched }):
		return false // reversing an entry is the remedy for a duplicate
	case it.Index > row.Index && (e.reason == correctedEntry || it.Date > e.register.last):
		// The entry was booked after the row, as a correction or for a later day. An equal payment
		// may follow such a remedy.
		return false
	case e.reason.name == laterText.name:
		// Until a later entry with the row's text is overdue, it is probably the next payment.
		return c.isOverdue(e.register, it)
	// What remains counts, unless it is a mere resemblance to a reviewed row.
	case r.index == 0 || e.reason.certainty != similar:
		return true
	case it.Source != "":
		return c.isSuspectTransfer(it)
	default: // an entry that only resembles the row of an earlier statement is a new one
		return it.Date <= r.through
	}
}

// isSuspectTransfer reports whether another account's import has posted an item, and may have left
// a suspected duplicate.
func (c *checker) isSuspectTransfer(it *item) bool {
	return it.Source != "" && slices.ContainsFunc(c.books.runAt(it.Index, it.actor).statements,
		func(s journal.BankStatement) bool { return !s.NewReviewed })
}

// findDoubledTransfers returns, for some open items, an entry with the same amount that may be the
// same transfer. One of the two was posted by an import of the other account that may have left a
// suspected duplicate (isSuspectTransfer).
func (c *checker) findDoubledTransfers(g *register) map[imports.Place]*item {
	isOpen := func(it *item) bool { return it.isOpen() && it.Date <= g.through }
	twins := map[imports.Place]*item{}
	standing := without(g.items, func(it *item) bool { return it.Reversed != 0 })
	for _, equal := range groupBy(standing, itemKey) {
		slices.SortStableFunc(equal, func(p, q *item) int { return cmp.Compare(p.Date, q.Date) })
		for _, it := range equal {
			if !c.isSuspectTransfer(it) {
				continue
			}
			day := itemDate(it)
			for _, other := range between(equal, itemDate, day-c.transferDays(), day) {
				switch {
				// That import cannot have repeated an entry that was booked after it.
				case other.Index > c.books.runAt(it.Index, it.actor).index:
				case isOpen(it):
					twins[it.Place] = other
				case isOpen(other):
					twins[other.Place] = it
				}
			}
		}
	}
	return twins
}

// postedLine reconstructs the row that has posted an entry, and gives it the number n.
func postedLine(it *item, n int) *line {
	l := &line{date: it.Day, ordinal: ordinalOf(it.Day), amount: it.Amount, words: wordsOf(it.Memo)}
	l.n, l.described, l.check = n, len(l.words), checkNumberIn(l.words)
	if len(it.accounts) > 0 {
		l.other = it.accounts[len(it.accounts)-1]
		l.counter = l.other
	}
	return l
}

// reviewKnown finds the suspected duplicates of all registers, before any decision applies.
func (c *checker) reviewKnown() error {
	c.doubledAt = map[usedAt]*evidence{}
	for _, g := range c.registerList {
		c.settle(g, without(c.evidence, func(e *evidence) bool {
			return e.register != g || e.verdict != verdictLink
		}))
		found, err := c.findDoubled(g)
		if err != nil {
			return err
		}
		for _, d := range found {
			d.verdict = verdictReview
			for _, it := range d.posted {
				c.doubledAt[it.claimKey()] = d.evidence
			}
		}
		c.doubled = append(c.doubled, found...)
	}
	return nil
}
