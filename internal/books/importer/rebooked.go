package importer

import (
	"cmp"
	"fmt"
	"hash/maphash"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// The reference of a journal's entry is derived from all its postings. With any part of it
// changed, or after a statement with the same payment, it is therefore missing, and posted.

// movement is what an entry does to an account.
type movement struct {
	date                      journal.Date
	account, currency, amount string
}

// heading is the first line of an entry.
type heading struct {
	date journal.Date
	memo string
}

// noteRebooked reports the missing entries of a journal that have the heading or a movement of an
// imported entry for which no entry of the file accounts.
func (c *checker) noteRebooked() error {
	if c.file.Shape != bookfile.Journal || !c.atomic || c.Known == c.Entries ||
		len(c.books.runs) == 0 && !c.books.derived || c.options.Match == matchNone {
		return nil
	}
	first, last, days := lastDate, journal.Date(0), c.options.days()
	err := c.eachMissing(func(e *bookfile.Entry) {
		first, last = min(first, journal.Date(e.Date)), max(last, journal.Date(e.Date))
	})
	if err != nil {
		return err
	}
	free, err := c.freeMovements(addDays(first, -days), addDays(last, days))
	if err != nil || len(free) == 0 {
		return err
	}
	var found tally
	var other int64
	err = c.eachMissing(func(e *bookfile.Entry) {
		index := free[maphash.Comparable(c.seed, heading{journal.Date(e.Date), e.Memo})]
		for _, p := range e.Postings {
			m := movement{account: p.Account, currency: p.Currency, amount: p.Amount.String()}
			for away := -days; index == 0 && away <= days; away++ {
				m.date = addDays(journal.Date(e.Date), away)
				index = free[maphash.Comparable(c.seed, m)]
			}
		}
		if index != 0 {
			found.add(e)
			other = cmp.Or(other, index)
		}
	})
	switch {
	case err != nil || found.count == 0:
	case c.options.Strict:
		return fmt.Errorf("line %d may be entry %d with another date, account or amount: "+
			"reverse that entry, or give --match none", c.lineOf(found.first), other)
	default:
		what := fmt.Sprintf("is posted, and may be entry %d with another date, account or amount",
			other)
		c.noteTally(found, what, "; if so, reverse the older entry")
	}
	return err
}

func (c *checker) eachMissing(visit func(*bookfile.Entry)) error {
	n := -1
	return c.file.Each(func(e *bookfile.Entry) error {
		if n++; !c.known[n] {
			visit(e)
		}
		return nil
	})
}

// freeMovements returns the indexes of the imported entries of some days that no entry of the file
// has claimed, by the hashes of their movements and headings.
func (c *checker) freeMovements(first, last journal.Date) (map[uint64]int64, error) {
	free, dates := map[uint64]int64{}, map[usedAt]journal.Date{}
	var indexes []int64
	query := storedWhere + "reversed_by IS NULL AND date BETWEEN ? AND ?"
	err := c.books.each(query, readStored(func(s *stored) {
		imported := bookfile.IsDerived(s.reference) || c.books.runAt(s.index, s.actor) != nil
		if !imported || isMove(s.reference) || c.isClaimed(s.usedAt) {
			return
		}
		dates[s.usedAt], indexes = s.date, append(indexes, s.index)
		for _, p := range s.postings {
			m := movement{s.date, p.Account, p.Currency, p.Change().Neg().String()}
			free[maphash.Comparable(c.seed, m)] = s.index
		}
	}), first.String(), last.String())
	if err != nil {
		return nil, err
	}
	const memos = "SELECT log_index, reference, memo FROM journal WHERE memo <> '' AND log_index"
	return free, c.books.eachHeld(memos, indexes, func(row []juno.Value) error {
		if date, ok := dates[usedAt{row[0].Integer, row[1].Text}]; ok {
			free[maphash.Comparable(c.seed, heading{date, row[2].Text})] = row[0].Integer
		}
		return nil
	})
}
