package importer

import (
	"encoding/json"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// A candidate is an entry of the ledger that has one of the references which a row could have. It
// is free until a row claims it. Its digest is the ledger's hash of its content, including the
// reference. An entry is standing if it is not reversed. An imported entry that a person has
// reversed is cancelled: its row still counts as known (reversed.go), unless Options.Repost is set,
// a decision posts the row again, or the row is renewed (renewed.go). None of these three applies
// to a wallet's payment (Plan.Wallets).

// use is a client's use of a reference. References are unique for each client, so several clients
// can have used the same one.
type use struct {
	own      bool // the importing client used it
	index    int64
	digest   string
	reversed bool
	undone   bool // its import was undone
	// cancelled says that the entry was reversed by hand, and can still account for its row.
	cancelled bool
}

// candidate is an entry of the ledger under a reference that a row can have.
type candidate struct {
	use
	reference string

	// The following fields have only empty values for an entry before the ledger's snapshot. held
	// is the entry as the log has it. tags are its tags with an id, a row number or a reference
	// column (isIdentifying). key and id are the key and the value of the tag that has its id or
	// row number.
	held    entry
	tags    []journal.Tag
	key, id string
}

// readable reports whether the log still has the entry, so that k.held is set.
func (k *candidate) readable() bool { return k.held.date != 0 }

func (k *candidate) at() usedAt { return usedAt{k.index, k.reference} }

// row is an entry of the file that is compared with candidates.
type row struct {
	*bookfile.Entry
	bookfile.Identities
	n  int // its place in the file
	st journal.Statement
	// released is the row as release eb8a9c4 posts it, if that differs.
	released *row
}

func (c *checker) rowOf(e *bookfile.Entry, n int) *row {
	r := &row{Entry: e, Identities: c.file.Identities(e), n: n}
	c.statement(e, &r.st)
	if e.Released != nil {
		r.released = &row{Entry: e.Released}
		c.statement(e.Released, &r.released.st)
	}
	return r
}

// series returns the series of references that the row's identities give.
func (r *row) series() []bookfile.Series {
	all := []bookfile.Series{r.Plain}
	for _, name := range r.Names {
		all = append(all, name.Given, name.Derived)
	}
	return all
}

// siblingsMin is how many references of an id's series are read once the ledger has one of them.
// Earlier releases left a gap in the series for each row that they knew by its content.
const siblingsMin = 32

// candidatesOf returns the entries that the ledger has under the identities of some rows.
func (c *checker) candidatesOf(rows []*row) (map[bookfile.Series][]*candidate, error) {
	var series []bookfile.Series
	for _, r := range rows {
		series = append(series, r.series()...)
	}
	return c.candidatesIn(series)
}

// candidatesIn returns the entries that the ledger has in some series, with the cancelled ones
// last. A series has no known end. So it is read beyond the number of the file's rows in it, and
// the range is doubled until its second half is empty.
func (c *checker) candidatesIn(series []bookfile.Series) (map[bookfile.Series][]*candidate, error) {
	// A span is the numbers of a series' references that the next query asks for.
	type span struct{ from, to int }
	spans := map[bookfile.Series]span{}
	for _, s := range series {
		if s.Derived && !c.books.derived {
			continue
		}
		// Skip a series that has only one row in the file if the filter shows that its first two
		// references are unused.
		first := s.Reference(1)
		if n := c.repeats[first]; n > 0 || !c.isUnused(first) || !c.isUnused(s.Reference(2)) {
			spans[s] = span{1, max(2, n+1)}
		}
	}
	found := map[bookfile.Series][]*candidate{}
	var all []*candidate
	for len(spans) > 0 {
		var references []string
		for s, span := range spans {
			for n := span.from; n <= span.to; n++ {
				references = append(references, s.Reference(n))
			}
		}
		uses, err := c.usesOf(references)
		if err != nil {
			return nil, err
		}
		next := map[bookfile.Series]span{}
		for s, asked := range spans {
			for n := asked.from; n <= asked.to && len(uses) > 0; n++ {
				reference := s.Reference(n)
				for _, u := range uses[reference] {
					k := &candidate{use: u, reference: reference}
					found[s], all = append(found[s], k), append(all, k)
					if !s.Derived && asked.to < siblingsMin {
						next[s] = span{asked.to + 1, siblingsMin}
					} else if 2*n > asked.to {
						next[s] = span{asked.to + 1, 2 * asked.to}
					}
				}
			}
		}
		spans = next
	}
	for _, of := range found {
		slices.SortStableFunc(of, standingFirst)
	}
	return found, c.books.describe(all)
}

// describe reads the postings and the tags of candidates.
func (b *books) describe(all []*candidate) error {
	var indexes []int64
	for _, k := range all {
		indexes = append(indexes, k.index)
	}
	entries, err := b.heldAt(indexes)
	if err != nil {
		return err
	}
	tags := map[usedAt]map[string]string{}
	const query = "SELECT log_index, reference, tags FROM journal WHERE tags IS NOT NULL AND " +
		"log_index"
	err = b.eachHeld(query, indexes, func(row []juno.Value) error {
		var of map[string]string
		err := json.Unmarshal([]byte(row[2].Text), &of)
		tags[usedAt{row[0].Integer, row[1].Text}] = of
		return err
	})
	for _, k := range all {
		k.held = entries[k.at()]
		for _, key := range [...]string{bookfile.IDTag, bookfile.RowTag, bookfile.ReferenceTag} {
			value := tags[k.at()][key]
			k.tags = append(k.tags, journal.Tag{Key: key, Value: value})
			if value != "" && key != bookfile.ReferenceTag {
				k.key, k.id = key, value
			}
		}
	}
	return err
}

// countChanged adds to c.Changed the rows that differ from the entries which account for them. The
// key of rows is that entry.
func (c *checker) countChanged(rows map[usedAt]*row) error {
	var references []string
	for at := range rows {
		references = append(references, at.reference)
	}
	uses, err := c.usesOf(references)
	if err != nil {
		return err
	}
	var all []*candidate
	for reference, found := range uses {
		for _, u := range found {
			if k := (&candidate{use: u, reference: reference}); rows[k.at()] != nil {
				all = append(all, k)
			}
		}
	}
	err = c.books.describe(all)
	for _, k := range all {
		if !rows[k.at()].isSame(k) {
			c.Changed++
		}
	}
	return err
}

// usesWhere begins the query that useOf reads.
const usesWhere = "SELECT reference, actor, log_index, digest, reversed_by FROM entry_references " +
	"WHERE "

// useOf reads a row of a query that begins with usesWhere. It also records a reversed entry with
// addReversed.
func (c *checker) useOf(row []juno.Value) use {
	u := use{own: row[1].Text == c.books.client, index: row[2].Integer, digest: row[3].Text}
	u.reversed, u.undone = row[4].Kind != juno.Null, c.books.isUndone(u.index, row[1].Text)
	// A refund from an import reverses its payment too. But that payment is still a row of the
	// file, and nobody has cancelled it, so it does not count as reversed, unless its own import
	// was undone.
	u.reversed = u.reversed && (u.undone || !c.books.isImportedRefund(row[4].Integer))
	if u.reversed {
		u.cancelled = c.addReversed(usedAt{u.index, row[0].Text}, u.undone)
	}
	return u
}

// usesOf returns the ledger's uses of the given references.
func (c *checker) usesOf(references []string) (map[string][]use, error) {
	uses := map[string][]use{}
	references = slices.DeleteFunc(references, c.isUnused)
	slices.Sort(references)
	references = slices.Compact(references)
	// For a long list, the ledger hashes the table instead of looking up each reference. The bounds
	// keep it from reading the whole table for every list.
	const query = usesWhere + "reference BETWEEN ? AND ? AND reference" + inList
	err := eachList(references, func(part []string, list string) error {
		return c.books.each(query, func(row []juno.Value) error {
			uses[row[0].Text] = append(uses[row[0].Text], c.useOf(row))
			return nil
		}, part[0], part[len(part)-1], list)
	})
	return uses, err
}
