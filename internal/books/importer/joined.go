package importer

import (
	"fmt"
	"hash/maphash"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// joinable holds the missing entries of a journal whose entry numbers have more than 15 digits.
// Release 0.3.0 rounded such numbers in a workbook. Two entries of one day could then have the same
// number, and were posted as one. So the ledger may have such an entry as a part of a larger one.
type joinable struct {
	seed    maphash.Seed
	dates   map[journal.Date]bookfile.Cell // the date cell of one entry on each day
	byFirst map[uint64][]part              // by the first posting
	// named says that one of the entries has an id, so the ledger's entry that contains it may have
	// any reference.
	named bool
}

// part is a joinable entry, with the hashes of its postings.
type part struct {
	cell     bookfile.Cell
	postings []uint64
}

// hashes returns a hash for each posting of a day, which rounding does not change.
func (j *joinable) hashes(date string, postings []journal.Posting) (all []uint64) {
	for _, p := range postings {
		all = append(all, maphash.Comparable(j.seed, [...]string{
			date, bookfile.Round(p.Account), bookfile.Round(p.Change().String()), p.Currency,
		}))
	}
	return all
}

// add notes an entry, whose command is st, if it is joinable.
func (j *joinable) add(e *bookfile.Entry, st *journal.Statement) {
	if e.Joinable == 0 {
		return
	}
	if j.dates == nil {
		j.seed = maphash.MakeSeed()
		j.dates, j.byFirst = map[journal.Date]bookfile.Cell{}, map[uint64][]part{}
	}
	j.named = j.named || e.ID != ""
	j.dates[e.Date] = e.DateCell
	postings := j.hashes(e.Date.String(), st.Entry.Postings[:e.Joinable])
	j.byFirst[postings[0]] = append(j.byFirst[postings[0]], part{e.DateCell, postings})
}

// refuseJoined refuses a joinable entry if a larger entry of the ledger has its date and all its
// postings. The reference of the larger entry cannot be computed, because the file may lack the
// other part.
func (c *checker) refuseJoined() error {
	if len(c.joinable.dates) == 0 {
		return nil
	}
	var days []string
	dates := slices.Sorted(maps.Keys(c.joinable.dates))
	for _, date := range dates {
		days = append(days, date.String())
	}
	query := fmt.Sprintf("SELECT log_index FROM (SELECT log_index, CAST(date AS text) AS day "+
		"FROM postings GROUP BY 1, 2 HAVING count(*) >= %d) AS large WHERE day",
		bookfile.JoinedPostingsMin)
	var indexes []int64
	err := eachIn(c.books, query+inList, days, func(row []juno.Value) error {
		indexes = append(indexes, row[0].Integer)
		return nil
	})
	if err != nil {
		return err
	}
	entries, err := c.books.heldAt(indexes)
	if err != nil {
		return err
	}
	for _, at := range slices.SortedFunc(maps.Keys(entries), usedAt.compare) {
		if entries[at].reference == "" {
			continue
		}
		whole := c.joinable.hashes(entries[at].date.String(), entries[at].postings)
		for _, first := range whole {
			for _, p := range c.joinable.byFirst[first] {
				// Another entry adds at least two postings.
				if len(whole) > len(p.postings)+1 && includes(whole, p.postings) {
					return c.joinedError(p.cell, fmt.Sprintf("entry %d of the ledger", at.index))
				}
			}
		}
	}
	return c.refuseBeforeSnapshot(dates[0])
}

// refuseBeforeSnapshot refuses a joinable entry if imported entries before the snapshot, which
// cannot be read, may have its date. date is the earliest date of a joinable entry.
func (c *checker) refuseBeforeSnapshot(date journal.Date) error {
	const query = "SELECT 1 FROM entry_references WHERE reference LIKE ? AND " +
		"reference NOT LIKE '" + imports.Prefix + "%' AND " +
		"log_index < ifnull((SELECT log_index FROM postings ORDER BY log_index LIMIT 1), " +
		"log_index + 1) LIMIT 1"
	imported := "import:%"
	if c.joinable.named {
		imported = "%"
	}
	unread, err := c.books.exists(query, imported)
	if err != nil || !unread || c.books.followsSnapshot(date) {
		return err
	}
	return c.joinedError(c.joinable.dates[date], "an entry before the ledger's snapshot")
}

func (c *checker) joinedError(at bookfile.Cell, entry string) error {
	return c.file.Errorf(at, "%s %s may be this entry joined with another, as an earlier release "+
		"rounded entry numbers to 15 digits: remove the entry's rows if the ledger has them, or "+
		"else put a letter before its number", juno.CodeReference, entry)
}

// includes reports whether every element of part is in whole.
func includes(whole, part []uint64) bool {
	return !slices.ContainsFunc(part, func(x uint64) bool { return !slices.Contains(whole, x) })
}
