package importer

import (
	"slices"

	"juno/internal/books/bookfile"
)

// planItemized handles an interim report that lists the payments of a bank's batch, after a
// statement has posted the batch's total to suspense. Matching has linked each payment with the
// total. planItemized moves each out of suspense, to the account of its own rule, if it has one and
// the total can still be moved.
func (c *checker) planItemized() error {
	totals, err := c.suspendedTotals()
	if len(totals) == 0 || err != nil {
		return err
	}
	// moved counts the planned moves of each total, to number them.
	moved := map[*entry]int{}
	moves, err := c.books.loadMoves()
	if err != nil {
		return err
	}
	byHand, err := c.books.loadCorrections(bookfile.DefaultCounterAccount)
	if err != nil {
		return err
	}
	var left tally
	err = c.eachRow(func(_ *register, e *bookfile.Entry, n int) error {
		total := totals[n]
		if total == nil || c.file.IsUncategorized(e) {
			return nil
		}
		// Leave the total alone if its day is closed, if a person has since posted to suspense, or
		// if it has a standing move.
		earlier := movesOf(total.usedAt, moves)
		if total.date <= c.books.closed || correctionWarnings(byHand, []*entry{total}) != nil ||
			slices.ContainsFunc(earlier, func(m *entry) bool { return m.reversedBy == 0 }) {
			left.add(e)
			return nil
		}
		postings := slices.Clone(e.Postings)
		postings[0].Account = bookfile.DefaultCounterAccount
		moved[total]++
		c.countCategory(e)
		return c.addMove(e, total, earlier, len(earlier)+moved[total], postings)
	})
	c.noteTally(left, "is not moved to the account of its rule, since the total of its batch may "+
		"have left suspense, or its day is closed", "")
	return err
}

// suspendedTotals returns the entries of batch totals in suspense, keyed by the rows of their
// payments.
func (c *checker) suspendedTotals() (map[int]*entry, error) {
	rows := map[usedAt][]*line{}
	var references []string
	for _, e := range c.evidence {
		if e.verdict == verdictLink && len(e.rows) > 1 &&
			e.entries[0].stated() && e.rows[0].statement != nil && e.rows[0].statement.Interim {
			rows[e.entries[0].claimKey()] = e.rows
			references = append(references, e.entries[0].Reference)
		}
	}
	totals := map[int]*entry{}
	return totals, c.books.storedUnder(references, func(s *entry) {
		for _, l := range rows[s.usedAt] {
			if len(s.postings) == 2 && s.hasSuspense() {
				totals[l.n] = s
			}
		}
	})
}
