package importer

import (
	"cmp"
	"fmt"
	"slices"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// A row may have left its account already, by an entry that a person has posted. Nothing links the
// two, so a move of the row would count it twice.

// corrections has the postings that no import has made, by account and then by amount and currency.
type corrections map[string]queues[string]

// takeCorrection returns an entry that has done what a move would do to an account of a row's
// entry, on its day or later. Each is returned once.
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
		it.line = new(line)
	}
	return it, nil
}

func (b *books) loadCorrections(account string) (queues[string], error) {
	found := queues[string]{}
	err := b.eachEntry(selection{account, firstDate, lastDate}, func(e *entry) {
		if e.reversed != 0 || b.runAt(e.index, e.actor) != nil || bookfile.IsDerived(e.reference) {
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

// doubtCorrections returns a note if some entries were in suspense when a person posted to it. One
// entry may have moved several rows, or parts of one. Those that were taken are accounted for.
func doubtCorrections(suspense queues[string], entries []*entry) []string {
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
