package importer

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// A row may have left its account already, by an entry that a person has posted. Nothing links the
// two, so a move of the row would count it twice.

// corrections has the postings that no import has made, by account and then by amount and currency.
type corrections map[string]queues[string]

// takeCorrection returns an entry that has done what a move would do to an account of a row's
// entry, on its day or later. Each is returned once.
func (c *checker) takeCorrection(s *stored, p *bookfile.Posting) (*item, error) {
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
	it := c.corrections[p.Account].take(p.Amount.String()+p.Currency, s.date)
	if it != nil {
		it.line = new(line)
	}
	return it, nil
}

func (b *books) loadCorrections(account string) (queues[string], error) {
	first, err := b.firstHeld()
	if err != nil {
		return nil, err
	}
	found, void := queues[string]{}, map[place]bool{}
	var indexes []int64
	query := fmt.Sprintf("SELECT log_index, entry, reference, actor, date, side, amount, currency "+
		"FROM postings WHERE account = ? AND log_index >= %d ORDER BY date, log_index", first)
	err = b.each(query, func(row []juno.Value) error {
		if b.runAt(row[0].Integer, row[3].Text) != nil || bookfile.IsDerived(row[2].Text) {
			return nil
		}
		key := debitOf(row[5], row[6]).String() + row[7].Text
		at := placeOf(row[0].Integer, row[1].Integer, row[2].Text)
		found[key] = append(found[key], &item{place: at, day: dateOf(row[4])})
		indexes = append(indexes, at.index)
		return nil
	}, account)
	if err != nil {
		return nil, err
	}
	query = "SELECT log_index, entry, reference FROM journal WHERE (reversed_by IS NOT NULL OR " +
		"reverses IS NOT NULL) AND log_index"
	err = b.eachHeld(query, indexes, func(row []juno.Value) error {
		void[placeOf(row[0].Integer, row[1].Integer, row[2].Text)] = true
		return nil
	})
	for key := range found {
		found[key] = slices.DeleteFunc(found[key], func(it *item) bool { return void[it.place] })
	}
	return found, err
}

// doubtCorrections returns a note if some entries were in suspense when a person posted to it. One
// entry may have moved several rows, or parts of one. Those that were taken are accounted for.
func doubtCorrections(suspense queues[string], entries []*stored) []string {
	var since, first int64
	for _, s := range entries {
		if s.hasSuspense() {
			since = min(cmp.Or(since, s.index), s.index)
		}
	}
	for _, all := range suspense {
		for _, it := range all {
			if it.line == nil && it.index > since {
				first = min(cmp.Or(first, it.index), it.index)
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

func (s *stored) hasSuspense() bool {
	return slices.ContainsFunc(s.postings, func(p journal.Posting) bool {
		return p.Account == bookfile.DefaultCounterAccount
	})
}
