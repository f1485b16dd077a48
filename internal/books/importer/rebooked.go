package importer

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// The reference of an entry without an id is derived from its content. With any part of it changed,
// or after a statement with the same payment, it is therefore missing, and posted. It still shares
// some trait with the entry that the ledger has.

// movement is what an entry does to an account.
type movement struct {
	date                      journal.Date
	account, currency, amount string
}

// heading is the first line of an entry, and outside a journal the accounts that its file names.
type heading struct {
	date     journal.Date
	memo     string
	accounts [2]string
}

// traits returns the hashes of what a correction of an entry may leave as it is. The movements of a
// journal's entry are also those of some days around it. Matching compares those of a statement.
func (c *checker) traits(s *stored, memo string, days int) (all []uint64) {
	h := heading{date: s.date, memo: memo}
	switch {
	case len(s.postings) < 2:
	case c.file.Shape == bookfile.Journal:
		for _, p := range s.postings {
			m := movement{account: p.Account, currency: p.Currency, amount: p.Change().String()}
			for away := -days; away <= days; away++ {
				m.date = addDays(s.date, away)
				all = append(all, maphash.Comparable(c.seed, m))
			}
		}
	case c.file.Shape == bookfile.Statement:
		h.accounts[0] = s.postings[0].Account
	default:
		h.accounts = [...]string{s.postings[0].Account, s.postings[1].Account}
		all = append(all, c.contentHash(maphash.Comparable(c.seed, s.date), s.postings))
	}
	if memo == "" {
		return all
	}
	return slices.Insert(all, 0, maphash.Comparable(c.seed, h))
}

// noteRebooked reports the missing entries that share a trait with an imported entry for which no
// entry of the file accounts. The balance of a statement says more, if it has one.
func (c *checker) noteRebooked() error {
	isJournal := c.file.Shape == bookfile.Journal
	if c.Known == c.Entries || c.options.Match == matchNone ||
		len(c.books.runs) == 0 && !c.books.derived ||
		slices.ContainsFunc(c.registerList, func(g *register) bool { return g.opening != nil }) {
		return nil
	}
	eachUnnamed := func(visit func(*bookfile.Entry)) error {
		return c.eachMissing(func(e *bookfile.Entry) {
			if isJournal || c.lacksID(e) {
				visit(e)
			}
		})
	}
	first, last, days := lastDate, journal.Date(0), 0
	if isJournal {
		days = c.options.days()
	}
	err := eachUnnamed(func(e *bookfile.Entry) {
		first, last = min(first, journal.Date(e.Date)), max(last, journal.Date(e.Date))
	})
	if err != nil || last == 0 {
		return err
	}
	free, err := c.freeTraits(addDays(first, -days), addDays(last, days))
	if err != nil || len(free) == 0 {
		return err
	}
	var found tally
	var other int64
	var st journal.Statement
	err = eachUnnamed(func(e *bookfile.Entry) {
		c.statement(e, &st)
		row := stored{date: journal.Date(e.Date), postings: st.Entry.Postings}
		for _, trait := range c.traits(&row, e.Memo, days) {
			if index := free[trait]; index != 0 {
				found.add(e)
				other = cmp.Or(other, index)
				return
			}
		}
	})
	what := fmt.Sprintf("may be entry %d with another date, account, amount or text", other)
	switch {
	case err != nil || found.count == 0:
	case c.options.Strict:
		return fmt.Errorf("line %d %s: reverse that entry, or give --match none",
			c.lineOf(found.first), what)
	default:
		c.noteTally(found, "is posted, and "+what, "; if so, reverse the older entry")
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

// freeTraits returns the indexes of the imported entries of some days that no entry of the file has
// claimed, by their traits. It reads the log, as the state has neither memos nor older dates.
func (c *checker) freeTraits(from, to journal.Date) (map[uint64]int64, error) {
	first, err := c.books.firstHeld()
	if err != nil {
		return nil, err
	}
	isFree := func(s *stored) bool {
		imported := bookfile.IsDerived(s.reference) || c.books.runAt(s.index, s.actor) != nil
		return imported && !isMove(s.reference) && !c.isClaimed(s.usedAt)
	}
	free := map[uint64]int64{}
	add := func(s *stored, memo string) {
		for _, trait := range c.traits(s, memo, 0) {
			free[trait] = s.index
		}
	}
	const standing = "reversed_by IS NULL AND date BETWEEN ? AND ? AND log_index"
	if c.atomic && !c.books.followsSnapshot(bookfile.Date(from)) {
		query := fmt.Sprint(storedWhere, standing, " < ", first)
		err := c.books.each(query, readStored(func(s *stored) {
			if isFree(s) {
				add(s, "")
			}
		}), from.String(), to.String())
		if err != nil {
			return nil, err
		}
	}
	var indexes []int64
	memos := map[usedAt]string{}
	query := fmt.Sprint("SELECT log_index, reference, actor, memo FROM journal WHERE ",
		"reverses IS NULL AND ", standing, " >= ", first)
	err = c.books.each(query, func(row []juno.Value) error {
		s := &stored{usedAt: usedAt{row[0].Integer, row[1].Text}, actor: row[2].Text}
		if isFree(s) {
			memos[s.usedAt], indexes = row[3].Text, append(indexes, s.index)
		}
		return nil
	}, from.String(), to.String())
	if err != nil {
		return nil, err
	}
	for part := range slices.Chunk(indexes, chunkEntries) {
		entries, err := c.books.heldAt(part)
		if err != nil {
			return nil, err
		}
		for _, at := range slices.SortedFunc(maps.Keys(entries), usedAt.compare) {
			if memo, ok := memos[at]; ok {
				date, _ := journal.ParseDate(entries[at].date) // the ledger's dates are valid
				add(&stored{usedAt: at, date: date, postings: entries[at].postings}, memo)
			}
		}
	}
	return free, nil
}
