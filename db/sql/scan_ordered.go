package sql

import (
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/execute"
)

// orderedRows reads a page of a table of the log in the order of references, as for ORDER BY
// reference LIMIT n. It follows the index of references, and opens a scan for one reference at a
// time, until the page has enough rows. The executor still sorts them. Unless a bounded range of
// references runs out first, it ends in one of two ways:
//   - If that takes too many scans, or only rows without a reference are left, it reads the
//     remaining rows in one full scan. The executor may then rank the column blocks instead.
//   - Once the page is full, it returns a few more rows, called witnesses, so that the sort can
//     warn that text order differs from numeric order (see skipToWitness).
//
// It also reads a descending page of a table with an ordered key, such as accounts, which can only
// be scanned forward. The table is then its own index, and its keys stand for the references.
type orderedRows struct {
	// reader reads the rows of the reference in the field last. It may be nil.
	reader
	table *tableInfo
	scan  scan
	page  *execute.Page
	// keys is the range of scan that bounds the references, and place is their column.
	keys  *keyRange
	place int
	// rest is set once reader is the full scan.
	rest  bool
	view  *openView
	index Cursor[books.Reference]
	ahead *books.Reference // the next reference of the index; nil at its end
	last  string           // the reference that was opened last
	left  int              // how many more references may be opened before a full scan is faster
	// passed counts the references that needed no scan.
	passed int
	// forward counts down the rows that nextForward may return. before is how many of them have met
	// the query's conditions; they do not count for the page.
	forward int
	before  int64
	// These fields serve the witnesses. series is the page's last reference without its trailing
	// digits, such as "INV-". witnessed is page.Found at the last skip, and 0 before the first.
	series    string
	witnessed int64
}

// passesPerLookup is how many references of the index cost as much as the scan for one of them.
const passesPerLookup = 8

// followsIndex reports whether a page of a scan should be read as orderedRows.
func (s *scan) followsIndex(t *tableInfo, page *execute.Page) bool {
	if page == nil || page.Wanted == 0 || s.run.limits.ListMin == 0 {
		return false
	}
	// If history is missing, any row may show that, and so all are read.
	if t.pagesByKey {
		return page.Descending && s.name == "" && s.run.first <= 1
	}
	// The index serves only a page of a long range of the log. It lacks the rows without a
	// reference, so those must not come first. If another condition has an index, that is used
	// instead.
	return t.ofLog() && s.To >= s.From+s.run.limits.EntriesMin &&
		(!page.NullsFirst || s.references != keyRange{}) && !s.looksUp()
}

// openOrdered returns nil unless a scan should be read along an index.
func (r *run) openOrdered(t *tableInfo, s *scan, page *execute.Page) (reader, error) {
	if !s.followsIndex(t, page) {
		return nil, nil
	}
	v, err := r.view(s.at)
	if err != nil {
		return nil, err
	}
	if _, ok := v.View.(listView); !ok {
		r.release(v)
		return nil, nil
	}
	c := &orderedRows{table: t, scan: *s, page: page, view: v}
	c.keys, c.place = &c.scan.references, t.column("reference")
	c.left = r.limits.ListMin + int(s.To-s.From)/entriesPerReference
	if t.pagesByKey {
		c.keys, c.place = &c.scan.keyRange, t.column(t.order[0])
		// Finding the end of the table takes about as long as reading this many rows.
		c.forward = 1 + r.limits.RowsMin/4
		c.reader, err = r.openTable(t, s)
	} else {
		err = c.start()
	}
	if err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

// start opens the index at the beginning of the page.
func (c *orderedRows) start() (err error) {
	if !c.page.Descending {
		return c.seek("")
	}
	c.index = &backwardReferences{open: c.openIndex, ranges: []unreadRange{{keyRange: *c.keys}}}
	c.ahead, err = c.index.Next()
	return err
}

// nextForward is next for the first rows of a table with an ordered key. A short table is faster to
// read whole than from its end, and the sort drops the rows that are read in vain.
func (c *orderedRows) nextForward() (bool, error) {
	if more, err := c.reader.next(); !more || err != nil {
		return false, err
	}
	cell := &c.scan.run.cell
	c.reader.column(c.place, cell)
	if c.forward > 0 || cell.Text == c.last {
		c.forward, c.last = c.forward-1, cell.Text
		return true, nil
	}
	// The keys from this one on are left to the index.
	c.keys.narrowName('g', cell.Text)
	c.reader.close()
	c.reader, c.last, c.before = nil, "", c.page.Found
	if err := c.start(); err != nil {
		return false, err
	}
	return c.next()
}

func (c *orderedRows) openIndex(keys keyRange) (Cursor[books.Reference], error) {
	if !c.table.pagesByKey {
		return c.scan.referencesIn(c.view.View.(listView), keys)
	}
	// A stored key has a zero byte after the name, so a scan must not begin behind one.
	keys.nameFrom, _, _ = strings.Cut(keys.nameFrom, "\x00")
	// The names of accounts take one walk of the state, and their rows take up to four.
	if own, ok := c.view.View.(nameView); ok && c.table.column(accountKeyColumn) >= 0 {
		names, err := c.scan.accountNamesIn(own, keys)
		return &namedKeys{Cursor: names}, err
	}
	s := c.scan
	s.keyRange, s.needs, s.RowsHint = keys, 0, shortRows+1
	rows, err := s.run.openTable(c.table, &s)
	return &tableKeys{reader: rows, place: c.place, keys: books.Keys{To: keys.nameTo}}, err
}

// namedKeys returns names as references.
type namedKeys struct {
	Cursor[string]
	row books.Reference
}

// Next implements Cursor.
func (c *namedKeys) Next() (*books.Reference, error) {
	name, err := c.Cursor.Next()
	if name == nil || err != nil {
		return nil, err
	}
	c.row.Reference = *name
	return &c.row, nil
}

// tableKeys returns a column of a table's rows as references.
type tableKeys struct {
	reader
	place int
	keys  books.Keys // the range at whose end the rows end
	cell  result
	row   books.Reference
}

// Next implements Cursor.
func (c *tableKeys) Next() (*books.Reference, error) {
	if more, err := c.next(); !more || err != nil {
		return nil, err
	}
	c.column(c.place, &c.cell)
	if c.row.Reference = c.cell.Text; c.keys.EndsBefore(c.row.Reference) {
		return nil, nil
	}
	return &c.row, nil
}

// Close implements Cursor.
func (c *tableKeys) Close() { c.close() }

// seek continues the index at the first reference that is not before from.
func (c *orderedRows) seek(from string) error {
	keys := *c.keys
	keys.narrowName('g', from)
	index, err := c.openIndex(keys)
	if err != nil {
		return err
	}
	if c.index != nil {
		c.index.Close()
	}
	c.index = index
	c.ahead, err = index.Next()
	return err
}

func (c *orderedRows) next() (bool, error) {
	if c.index == nil {
		return c.nextForward()
	}
	for !c.rest {
		if c.reader != nil {
			if more, err := c.reader.next(); more || err != nil {
				return more, err
			}
			c.reader.close()
			c.reader = nil
		}
		if more, err := c.goOn(); !more || err != nil {
			return false, err
		}
	}
	cell := &c.scan.run.cell
	for {
		if more, err := c.reader.next(); !more || err != nil {
			return false, err
		}
		// Skip the references that the index has already supplied, which are those up to c.last in
		// the direction of the page.
		c.reader.column(c.place, cell)
		if cell.IsNull() || c.last == "" ||
			cell.Text != c.last && cell.Text < c.last == c.page.Descending {
			return true, nil
		}
	}
}

// goOn opens the reader of the next rows. It reports false if no more are needed.
func (c *orderedRows) goOn() (more bool, err error) {
	c.left--
	// Once the page has enough rows, only witnesses are still read (see skipToWitness), and only as
	// long as c.left allows. After that, the empty first case ends the scan.
	switch enough := c.page.Found-c.before >= c.page.Wanted; {
	case enough && c.left < 0:
	case enough && c.page.Descending:
		more, err = c.skipToLonger()
	case enough:
		more, err = c.skipToWitness()
	// Switch to a full scan if that is faster, or if the index is used up and only the rows without
	// a reference are left.
	case c.left < 0, c.ahead == nil && *c.keys == (keyRange{}) && c.table.ofLog():
		c.rest, c.page.Whole = true, true
		c.reader, err = c.scan.run.openTable(c.table, &c.scan)
		return true, err
	default:
		more, err = c.ahead != nil, c.scan.run.tick()
	}
	if !more || err != nil {
		return false, err
	}
	return true, c.openNext()
}

// skipToWitness moves to the next witness, and reports whether there is one. Suppose that the page
// ends with INV-1000. The sort would warn of the text order if it also met INV-999, but the index
// would stop long before that. So one more row is read for each later first digit: the first from
// INV-2 on, then from INV-3 on, and so on up to INV-9. These rows sort after the page, and do not
// get into it.
func (c *orderedRows) skipToWitness() (_ bool, err error) {
	if c.witnessed == 0 {
		c.series = strings.TrimRight(c.last, "0123456789")
	}
	// Skip to the next first digit only once a row has met the query's conditions, which raises
	// page.Found. Until then, the following references are tried. A reference without trailing
	// digits has no series, and needs no witness.
	if ranked := c.page.Found; ranked > c.witnessed {
		if c.series == c.last {
			return false, nil
		}
		c.witnessed, err = ranked, c.seek(books.PrefixEnd(c.last[:len(c.series)+1]))
	}
	return c.ahead != nil && c.ahead.Reference < books.PrefixEnd(c.series+"9"), err
}

// skipToLonger is skipToWitness for a descending page. If that ends with INV-999, it reads forward
// from INV-1000, until one row has met the query's conditions.
func (c *orderedRows) skipToLonger() (_ bool, err error) {
	if c.witnessed == 0 {
		c.series, c.witnessed = strings.TrimRight(c.last, "0123456789"), c.page.Found
		c.keys.narrowName('<', c.last)
		err = c.seek(c.series + "1" + strings.Repeat("0", len(c.last)-len(c.series)))
	}
	return c.ahead != nil && c.page.Found == c.witnessed, err
}

// openNext opens the rows of the reference in c.ahead. Several clients may have used that
// reference, so the scan covers the log from the first of their entries to the last.
func (c *orderedRows) openNext() (err error) {
	from, to := c.ahead.LogIndex, juno.Index(0)
	unposted := c.table.name == "journal" || c.table.name == "postings"
	for c.last = c.ahead.Reference; c.ahead != nil && c.ahead.Reference == c.last; {
		from, to = min(from, c.ahead.LogIndex), max(to, c.ahead.LogIndex+1)
		unposted = unposted && c.ahead.Unposted
		if c.ahead, err = c.index.Next(); err != nil {
			return err
		}
	}
	// These tables have no row with the reference of a pending entry. Passing over it takes only a
	// fraction of the cost that goOn has deducted from c.left.
	if unposted {
		c.passed++
		if c.passed%passesPerLookup != 0 {
			c.left++
		}
		return nil
	}
	s := c.scan
	if c.table.pagesByKey {
		s.name, s.keyRange = c.last, keyRange{}
	} else {
		s.entries.Reference, s.From, s.To = c.last, max(s.From, from), min(s.To, to)
	}
	if s.From < s.To || c.table.pagesByKey {
		c.reader, err = s.run.openTable(c.table, &s)
	}
	return err
}

func (c *orderedRows) close() {
	if c.reader != nil {
		c.reader.close()
	}
	if c.index != nil {
		c.index.Close()
	}
	c.scan.run.release(c.view)
}
