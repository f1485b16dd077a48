package sql

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// closingEntry is a journal entry with the tag closing, or one that reverses such an entry.
type closingEntry struct {
	index, reversedBy juno.Index
	place             uint32
	reference         string
	mayBeReversed     bool
}

func closingEntryOf(e *books.Entry) closingEntry {
	inPart := e.Reference != "" && (e.Refunded == nil || e.Refunded.Sign() != 0)
	return closingEntry{
		e.LogIndex, e.ReversedBy, e.Entry, strings.Clone(e.Reference), e.ReversedBy != 0 || inPart,
	}
}

func isClosing(e *books.Entry) bool {
	return slices.ContainsFunc(e.Tags,
		func(t journal.Tag) bool { return t.Key == books.ClosingTag })
}

// Closing implements books.Ledger.
func (l *reportLedger) Closing(p books.Period) ([]books.Movement, error) {
	if err := l.checkLostClosing(p); err != nil {
		return nil, err
	}
	if l.closing != nil {
		return *l.closing, nil
	}
	var entries []closingEntry
	tagged, err := l.books.Journal(Range{From: 1, To: l.at + 1},
		books.EntryScan{TagKey: books.ClosingTag, Tagged: true})
	err = forEach(tagged, err, func(e *books.Entry) error {
		if isClosing(e) {
			entries = append(entries, closingEntryOf(e))
		}
		return l.keep(len(e.Reference))
	})
	if err != nil {
		return nil, err
	}
	all, entries, err := l.addReversals(entries)
	for i := 0; i < len(entries) && err == nil; i++ {
		all, err = l.appendMovements(all, entries[i])
	}
	if err == nil {
		l.closing = &all
	}
	return all, err
}

// addReversals adds the entries that reverse some others, which have no tags of theirs. The
// reversal of a whole group also has other postings, so of that it returns the movements.
func (l *reportLedger) addReversals(
	entries []closingEntry,
) (ofGroups []books.Movement, _ []closingEntry, _ error) {
	first := slices.IndexFunc(entries, func(c closingEntry) bool { return c.mayBeReversed })
	if first < 0 {
		return nil, entries, nil
	}
	byIndex := map[juno.Index][]closingEntry{}
	for _, c := range entries {
		byIndex[c.index] = append(byIndex[c.index], c)
	}
	later, err := l.books.Journal(Range{From: entries[first].index, To: l.at + 1},
		books.EntryScan{})
	err = forEach(later, err, func(e *books.Entry) (err error) {
		reversed := byIndex[e.Reverses]
		if len(reversed) == 0 || isClosing(e) {
			return nil
		}
		if slices.ContainsFunc(reversed, func(c closingEntry) bool {
			// A limited reader gets no reference of a group.
			return c.reference != "" && c.reference == e.ReversesReference
		}) {
			c := closingEntryOf(e)
			entries, byIndex[c.index] = append(entries, c), append(byIndex[c.index], c)
			return l.keep(len(e.Reference))
		}
		for _, c := range reversed {
			if c.reversedBy == e.LogIndex && err == nil {
				ofGroups, err = l.appendReversed(ofGroups, c, e.Date)
			}
		}
		return err
	})
	return ofGroups, entries, err
}

// appendReversed appends the opposite of the postings of an entry, with another date.
func (l *reportLedger) appendReversed(
	all []books.Movement, c closingEntry, date string,
) ([]books.Movement, error) {
	day, errDate := journal.ParseDate(date)
	own, err := l.appendMovements(nil, c)
	for _, m := range own {
		m.Stored, m.Date = m.Stored.Neg(), day
		all = append(all, m)
	}
	return all, cmp.Or(errDate, err)
}

func (l *reportLedger) appendMovements(
	all []books.Movement, c closingEntry,
) ([]books.Movement, error) {
	postings, err := l.view.Postings(PostingScan{
		Range: Range{From: c.index, To: c.index + 1}, Entry: int(c.place) + 1, NoBalance: true,
	})
	err = forEach(postings, err, func(p *PostingRow) error {
		m, err := l.movement(p)
		all = append(all, m)
		return err
	})
	return all, err
}
