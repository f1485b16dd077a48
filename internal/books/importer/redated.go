package importer

import (
	"cmp"
	"slices"

	"juno/internal/command/imports"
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
// only if the file has a known row, which shows an overlap.
func (s *search) mayBeRedated(l *line, it *item) bool {
	row, memo := l.wording(), it.wording()
	if !slices.Equal(row.Words, memo.Words) && !row.agrees(memo) {
		return false
	}
	coversRow := func(earlier imports.Statement) bool {
		return earlier.Index == it.By && earlier.From < l.date && l.date < earlier.Through
	}
	return s.first < it.Day && it.Day < s.last || s.knownBy != 0 &&
		(s.spans(it.Day) || s.isNear(l, it) && slices.ContainsFunc(s.book.Statements, coversRow))
}
