package importer

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// A row without an id may be in the ledger under an id from another download, and its reference
// gives no way to look that entry up. So the entries of its day are read, once for the whole file,
// and indexed by their date, memo and amounts. The same index finds the entries that have a row
// under another id (twins.go).

const (
	// daysApartMax is the largest gap between the days that one query reads.
	daysApartMax = 7
	// comparisonsMax bounds the digests that are computed to tell rows from entries before a
	// snapshot. A digest covers the reference, so each pair needs one.
	comparisonsMax = 1 << 20
)

// equals is the index of entries that rows without an id may be.
type equals struct {
	// days, texts and prefixes describe the rows that seekEqual has noted. days counts them by
	// date, texts has the hashes of their dates and memos, and prefixes has the beginnings of the
	// references that ids would have given them.
	days     map[journal.Date]int
	texts    map[uint64]bool
	prefixes map[string]bool

	// byContent has the unclaimed entries of the log that have the date and memo of such a row, by
	// contentHash.
	byContent map[uint64][]equal
	// byFoldedID has the entries of byContent and unread by their ids, in the form of foldedID.
	byFoldedID map[string][]foldedEqual
	// unread has the unclaimed entries before the snapshot whose references may come from ids.
	// tooMany is set if comparing each of them with each row would exceed comparisonsMax.
	unread  []*candidate
	tooMany bool
	// renoted has the rows that equal none of the entries in unread, but might if their notes or
	// ids have changed (renoted.go).
	renoted map[datedMoney]renoted
}

// equal is an entry of the ledger that has an id.
type equal struct {
	usedAt
	numbered bool // the id is a number
}

func (q *equals) hasAny() bool { return len(q.byContent)+len(q.unread) > 0 || q.tooMany }

// lacksID reports whether nothing but its content identifies an entry of the file. A row number is
// no id.
func (c *checker) lacksID(e *bookfile.Entry) bool {
	return !c.file.Exported && e.Derived && (e.ID == "" || e.Counted) &&
		(e.PaymentID == "" || e.PaymentID == e.ID)
}

// seekEqual notes a row that the first pass did not find, so that findEquals reads the entries of
// its day. A row of an export is found by its position instead.
func (c *checker) seekEqual(r *row) {
	if !c.books.references || (c.file.Exported || r.IsOpening()) && !c.mayHaveTwin(r.Entry) {
		return
	}
	q := &c.equals
	q.days[r.Date]++
	q.prefixes[c.file.IDPrefix(r.Entry)] = true
	for _, text := range c.textsOf(r) {
		q.texts[text] = true
	}
}

// textsOf returns the hashes of a row's date and memo, with and without its notes.
func (c *checker) textsOf(r *row) [2]uint64 {
	date := r.Date.String()
	return [...]uint64{c.textHash(date, r.Memo), c.textHash(date, r.Description())}
}

func (c *checker) textHash(date, memo string) uint64 {
	return maphash.Comparable(c.seed, [...]string{date, strings.Join(strings.Fields(memo), " ")})
}

// contentHash extends text, the hash of a date and a memo, by the changes that sameMoney compares.
func (c *checker) contentHash(text uint64, postings []journal.Posting) uint64 {
	changes := map[flowKey]juno.Amount{}
	for _, p := range postings {
		if c.file.Shape != bookfile.Statement || p.Account == postings[0].Account {
			key := flowKey{p.Account, p.Currency}
			changes[key] = plus(changes[key], p.Change())
		}
	}
	for key, change := range changes { // a sum does not depend on the order
		text += maphash.Comparable(c.seed, [...]string{key.account, key.currency, change.String()})
	}
	return text
}

// findEquals indexes the unclaimed entries that the rows noted by seekEqual may be.
func (c *checker) findEquals() error {
	days := slices.Sorted(maps.Keys(c.equals.days))
	if len(days) == 0 {
		return nil
	}
	first, err := c.books.firstHeld()
	if err == nil {
		err = c.findUnread(days, first)
	}
	// Days that are close together are read by one query.
	for err == nil && len(days) > 0 {
		n := 1
		for n < len(days) && daysBetween(days[n-1], days[n]) <= daysApartMax {
			n++
		}
		err = c.indexDays(days[0], days[n-1], first)
		days = days[n:]
	}
	return err
}

// indexDays indexes the entries of a period, from the first index that can be read.
func (c *checker) indexDays(from, to journal.Date, first int64) error {
	type described struct {
		equal
		text uint64
		id   string // from its reference or its tag
	}
	var all []described
	idColumn := "''" // reading tags is slow, and only a derived reference needs its id from them
	if c.books.derived {
		idColumn = tagSQL(bookfile.IDTag)
	}
	query := fmt.Sprintf("SELECT log_index, reference, date, memo, %s, reverses FROM journal "+
		"WHERE date BETWEEN ? AND ? AND log_index >= %d AND reference IS NOT NULL", idColumn, first)
	err := c.books.each(query, func(row []juno.Value) error {
		at, memo, id := usedAt{row[0].Integer, row[1].Text}, row[3].Text, row[4].Text
		// Skip reversals other than imported refunds, entries without an id, which the row's own
		// reference finds, and claimed entries.
		isCorrection := row[5].Kind != juno.Null && !c.books.isImportedRefund(at.index)
		if isCorrection || id == "" && bookfile.IsDerived(at.reference) || c.isClaimed(at) {
			return nil
		}
		entry := equal{at, c.file.EndsInNumber(at.reference)}
		for description := range bookfile.Descriptions(memo) {
			if text := c.textHash(row[2].Plain(), description); c.equals.texts[text] {
				all = append(all, described{entry, text, cmp.Or(id, c.idIn(at.reference))})
			}
		}
		return nil
	}, from.String(), to.String())
	if err != nil {
		return err
	}
	for part := range slices.Chunk(all, chunkEntries) {
		var indexes []int64
		var references []string
		for _, d := range part {
			indexes, references = append(indexes, d.index), append(references, d.reference)
		}
		// usesOf is called for its side effect: it records which of the entries are reversed.
		if _, err := c.usesOf(references); err != nil {
			return err
		}
		entries, err := c.books.heldAt(indexes)
		if err != nil {
			return err
		}
		for _, d := range part {
			content := c.contentHash(d.text, entries[d.usedAt].postings)
			c.equals.byContent[content] = append(c.equals.byContent[content], d.equal)
			c.equals.addFolded(d.id, foldedEqual{usedAt: d.usedAt, content: content})
		}
	}
	return nil
}

// findUnread reads the references from before the snapshot, if their entries can have any of the
// given days.
func (c *checker) findUnread(days []journal.Date, first int64) error {
	// rows counts the rows on the days that may have entries before the snapshot.
	q, rows := &c.equals, 0
	for _, day := range days {
		if c.books.followsSnapshot(day) {
			break
		}
		rows += q.days[day]
	}
	if rows == 0 {
		return nil
	}
	query := fmt.Sprintf("%sstarts_with(reference, ?) AND log_index < %d AND (date IS NULL OR "+
		"date BETWEEN '%s' AND '%s')", usesWhere, first, days[0], days[len(days)-1])
	for _, prefix := range slices.Sorted(maps.Keys(q.prefixes)) {
		err := c.books.each(query, func(row []juno.Value) error {
			k := &candidate{use: c.useOf(row), reference: row[0].Text}
			if !q.tooMany && !bookfile.IsDerived(k.reference) && !c.isClaimed(k.at()) {
				q.unread = append(q.unread, k)
				q.addFolded(c.idIn(k.reference), foldedEqual{usedAt: k.at(), unread: k})
				q.tooMany = rows*len(q.unread) > comparisonsMax
			}
			return nil
		}, prefix)
		if err != nil {
			return err
		}
	}
	return nil
}

// equalTo returns the unclaimed entry that equals a row without an id, or nil. It refuses a row for
// which that cannot be decided.
func (c *checker) equalTo(r *row) (*usedAt, error) {
	if !c.lacksID(r.Entry) {
		return nil, nil
	}
	k, err := c.freeEqual(r)
	switch {
	case k == nil:
		return nil, err
	// The file's ids may be row numbers or real ids. If they are real, the entry with another
	// number is another payment.
	case r.Counted && k.numbered:
		return nil, c.file.Errorf(r.ReferenceCell, undecided, juno.CodeReference, k.index,
			k.reference, "is equal, and the id "+r.ID+" may be a row number", together)
	}
	return &k.usedAt, nil
}

// freeEqual does the search of equalTo: first among the entries of the log, and then, by their
// digests, among the entries before the snapshot.
func (c *checker) freeEqual(r *row) (*equal, error) {
	q := &c.equals
	for _, text := range c.textsOf(r) {
		content := c.contentHash(text, r.st.Entry.Postings)
		for all := q.byContent[content]; len(all) > 0; all = all[1:] {
			q.byContent[content] = all[1:]
			if !c.isClaimed(all[0].usedAt) {
				return &all[0], nil
			}
		}
	}
	if len(q.unread) == 0 || c.books.followsSnapshot(r.Date) {
		return nil, nil
	}
	if q.tooMany {
		return nil, c.file.Errorf(r.DateCell, "%s the row has no id, and too many entries before "+
			"the ledger's snapshot may be this row: import the file with its ids, or in smaller "+
			"parts", juno.CodeReference)
	}
	for _, form := range c.notedForms(r) {
		for _, k := range q.unread {
			if !c.isClaimed(k.at()) && form.identical(k, r.labels()...) {
				return &equal{k.at(), c.file.EndsInNumber(k.reference)}, nil
			}
		}
	}
	c.seekByMoney(r)
	return nil, nil
}
