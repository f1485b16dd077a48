package importer

import (
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/bookfile/bankfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A statement lists every payment of the notifications and interim reports of its days, often with
// other texts and ids. So a row of the one and a row of the other with the same day and amount are
// one payment. They are called counterparts.

// isCounterpart reports whether a line is from a statement and an item from an interim report of
// the same bank account, or the reverse. Among a bank's own formats, a recorded statement without
// balances is taken for a report.
func (s *search) isCounterpart(l *line, it *item) bool {
	if l.statement == nil || !it.stated() || s.c.file.BankAccount == "" {
		return false
	}
	isReport := l.statement.Interim && l.statement.Closing == nil
	// The line must be from a report without a closing balance, or from a final statement with an
	// opening balance.
	if !isReport && (l.statement.Interim || l.statement.Opening == nil) {
		return false
	}
	// An entry counts as a statement's once any statement has it, and else as a report's.
	inStatement, inReport := false, false
	for _, b := range s.book.Statements {
		isLinker := func(l imports.Link) bool { return l.By == b.Index }
		if (b.Index == it.By || slices.ContainsFunc(it.Links, isLinker)) && b.BankAccount != "" &&
			sameBankAccount(b.BankAccount, s.c.file.BankAccount) {
			inStatement, inReport = inStatement || b.HasBalance, inReport || !b.HasBalance
		}
	}
	// A statement that was imported together with a report has the report's payments in place of
	// their total. Those entries are therefore counterparts of a later statement's row too, if the
	// pair is a sum.
	isItemized := (l.parts != nil || l.items != nil) && bookfile.IsDerived(it.Reference)
	return inStatement && (isReport || isItemized) || inReport && !inStatement && !isReport
}

// pairValueDates pairs rows with their counterparts if the two have different dates, because the
// report has only the value date, from which an amount earns interest, and the statement has the
// booking date. The file may be either of the two.
func (s *search) pairValueDates(lines []*line) (err error) {
	// Keep the rows of a statement that have a value date other than their date, and the rows of a
	// report that have none. A report that tells value dates from booking dates needs no such
	// search.
	lines = slices.DeleteFunc(lines, func(l *line) bool {
		return l.statement == nil || l.statement.Interim == (l.valueDate != 0)
	})
	buckets := s.buckets(lines)
	var valued map[usedAt]juno.Value
	if len(buckets) > 0 && s.c.lastStatement().Interim {
		valued, err = s.c.books.tagValues(bankfile.ValueDateTag,
			addDays(s.first, -s.days), addDays(s.last, s.days))
	}
	for _, b := range buckets {
		byDay, byValueDate := queues[journal.Date]{}, queues[journal.Date]{}
		for _, it := range b.items {
			if day := dateOf(valued[it.claimKey()]); it.stated() {
				byDay[it.Day] = append(byDay[it.Day], it)
				byValueDate[day] = append(byValueDate[day], it)
			}
		}
		for _, l := range b.lines {
			// A statement's value date is compared with the entry's day, and a report's date with
			// the entry's value date.
			q, day := byDay, l.valueDate
			if l.statement.Interim {
				q, day = byValueDate, l.date
			}
			it := q.take(day, l.ordinal-s.days, l.ordinal+s.days)
			if it != nil && !l.isTaken() && s.isCounterpart(l, it) {
				l.prove(it, byReport)
			}
		}
	}
	return err
}

// isReported reports whether a line and all its items are counterparts on the same day. A sum of
// scattered parts may be chance, and does not count.
func (s *search) isReported(l *line) bool {
	other := func(it *item) bool { return it.Day != l.date || !s.isCounterpart(l, it) }
	return l.reason != scatteredSum && !other(l.item) && !slices.ContainsFunc(l.items, other)
}
