package importer

import (
	"cmp"
	"errors"
	"slices"
	"sort"

	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A bank can change the date of a row between two downloads, as when a card payment moves from the
// day of the purchase to the day of its booking. Without ids and balances, the only sign is that
// one download lacks a row which it should have, while a new row has that amount and text.

// pairRedated pairs each such row of another download with the nearest of the new rows.
func (s *search) pairRedated(b *bucket) {
	for i := 0; s.balance == nil && i < len(b.items); i++ {
		it := b.items[i]
		if !it.stated() || it.line != nil || isOpening(it.Reference) {
			continue
		}
		at, _ := slices.BinarySearchFunc(b.lines, it.ordinal, func(l *line, day int) int {
			return l.ordinal - day
		})
		near := b.lines[max(0, at-textCandidatesMax):min(len(b.lines), at+textCandidatesMax)]
		near = without(near, func(l *line) bool { return l.isTaken() || !s.mayBeRedated(l, it) })
		if len(near) > 0 {
			slices.MinFunc(near, func(p, q *line) int {
				return cmp.Compare(distance(p, it), distance(q, it))
			}).prove(it, lateAmount)
		}
	}
}

// mayBeRedated reports whether a new row has the text of another download's row, and one of the two
// downloads covers both their days. A download can begin or end within a day, so those days count
// only if the file has a known row, which shows an overlap. If a new layout may have other dates,
// the days show nothing about an overlap, and a near row is enough.
func (s *search) mayBeRedated(l *line, it *item) bool {
	row, memo := l.wording(), it.wording()
	if !slices.Equal(row.Words, memo.Words) && !row.agrees(memo) {
		return false
	}
	if s.isNear(l, it) && s.c.mayDateOtherwise(l, it) {
		return true
	}
	coversRow := func(earlier imports.Statement) bool {
		return earlier.Index == it.By && earlier.From < l.date && l.date < earlier.Through
	}
	return s.first < it.Day && it.Day < s.last || s.knownBy != 0 &&
		(s.spans(it.Day) || s.isNear(l, it) && slices.ContainsFunc(s.book.Statements, coversRow))
}

// mayDateOtherwise reports whether the import that has an item may have taken its dates from
// another column than the file does. An earlier release has stored no reading, so its column is
// unknown. The layout has then rarely changed, and two different ids are taken for two payments.
func (c *checker) mayDateOtherwise(l *line, it *item) bool {
	var readings []bookfile.Reading
	if r := c.books.runAround(it.By + 1); r != nil {
		readings = readingsIn(r.recorded)
	}
	if len(readings) == 0 && (l.id == "" || bookfile.IsDerived(it.Reference)) {
		readings = []bookfile.Reading{{}}
	}
	return slices.ContainsFunc(readings, func(r bookfile.Reading) bool {
		return c.file.Redated(r) != nil
	})
}

// dateQuestion returns the question which date column of a new layout continues the account's
// dates, or nil. Balances would show a row that is posted twice, so a file with balances gets the
// question only if some fact favours another column.
func (c *checker) dateQuestion() error {
	if !slices.ContainsFunc(c.books.runs, func(r *run) bool { return r.isOf(c.account) }) {
		return nil
	}
	err := c.file.DateQuestion(c.isImportedOn)
	if q, ok := errors.AsType[*bookfile.Error](err); ok && q.Undecided &&
		!slices.ContainsFunc(c.registerList, func(g *register) bool { return g.balance == nil }) {
		return nil
	}
	return err
}

// isImportedOn reports whether the books have an imported row with the amount of row n on a day.
func (c *checker) isImportedOn(e *bookfile.Entry, n int, day journal.Date) bool {
	own := &e.Postings[0]
	items := c.registerOf(own.Account, own.Currency).items
	at := sort.Search(len(items), func(i int) bool { return items[i].Day >= day })
	for ; at < len(items) && items[at].Day == day; at++ {
		if items[at].stated() && items[at].Amount.Equal(own.Amount) {
			return true
		}
	}
	return day == e.Date && n < len(c.known) && c.known[n]
}
