package importer

import (
	"cmp"
	"fmt"
	"slices"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// A person may already have moved a row out of its account, by posting an entry by hand. Nothing
// links that entry to the row, so moving the row again would count it twice.

// corrections has the postings that no import has made, by account and then by amount and currency.
// They may have moved a row. They are not the corrections of reversed entries (item.correction).
type corrections map[string]queues[string]

// takeCorrection returns an entry that was posted by hand and has already made the posting p of a
// planned move, or nil. s is the row's entry, and must have a posting to the account of p. The
// entry by hand must be dated on the day of s or later, and is returned only once.
func (c *checker) takeCorrection(s *entry, p *bookfile.Posting) (*item, error) {
	has := func(q journal.Posting) bool { return q.Account == p.Account }
	if c.options.Match == matchNone || !slices.ContainsFunc(s.postings, has) {
		return nil, nil
	}
	if c.corrections[p.Account] == nil {
		found, err := c.books.loadCorrections(p.Account)
		if err != nil {
			return nil, err
		}
		c.corrections[p.Account] = found
	}
	it := c.corrections[p.Account].take(p.Amount.String()+p.Currency, ordinalOf(s.date), anyDays)
	if it != nil {
		// Giving the item a line marks it as taken.
		it.line = new(line)
	}
	return it, nil
}

// loadCorrections returns the standing postings to an account that no import has made. A key is the
// amount, as debits less credits, followed by the currency.
func (b *books) loadCorrections(account string) (queues[string], error) {
	found := queues[string]{}
	err := b.eachEntry(selection{account, firstDate, lastDate}, func(e *entry) {
		// An undo, which is no import, can post opening entries.
		if e.reversed != 0 || b.runAt(e.index, e.actor) != nil || bookfile.IsDerived(e.reference) ||
			isOpening(e.reference) {
			return
		}
		for _, p := range e.postings {
			it, key := itemOf(e, p.Currency), p.Change().Neg().String()+p.Currency
			it.ordinal, found[key] = ordinalOf(e.date), append(found[key], it)
		}
	})
	for _, all := range found {
		slices.SortStableFunc(all, func(p, q *item) int { return cmp.Compare(p.Date, q.Date) })
	}
	return found, err
}

// correctionWarnings returns a note if a person posted to suspense while some of these entries were
// in it. One such entry may have moved several rows, or parts of one. Entries that takeCorrection
// has returned are accounted for, and cause no note.
func correctionWarnings(suspense queues[string], entries []*entry) []string {
	// since is the log index of the first of the entries that posts to suspense, and first is the
	// index of the first entry by hand after it.
	var since, first int64
	for _, s := range entries {
		if s.hasSuspense() {
			since = min(cmp.Or(since, s.index), s.index)
		}
	}
	for _, all := range suspense {
		for _, it := range all {
			if it.line == nil && it.Index > since {
				first = min(cmp.Or(first, it.Index), it.Index)
			}
		}
	}
	if since == 0 || first == 0 {
		return nil
	}
	return []string{fmt.Sprintf("entry %d was posted to %s by hand after some of these rows; if "+
		"it has moved them, reverse it, or they count twice", first,
		bookfile.DefaultCounterAccount)}
}

func (e *entry) hasSuspense() bool {
	return slices.ContainsFunc(e.postings, func(p journal.Posting) bool {
		return p.Account == bookfile.DefaultCounterAccount
	})
}
