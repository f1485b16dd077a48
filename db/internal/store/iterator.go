package store

import (
	"cmp"
	"runtime/debug"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/y"
)

// rawIterator is a badger iterator with its transaction. It silently skips damaged blocks.
type rawIterator struct {
	*badger.Iterator
	txn *badger.Txn
}

// Close releases the iterator and its transaction.
func (it *rawIterator) Close() {
	it.Iterator.Close()
	it.txn.Discard()
}

// iterator is a badger iterator that cannot skip damage unnoticed. Before it shows a record, it
// verifies the blocks of all tables from the position of the last seek up to that record. Before it
// reports its end, it verifies the blocks up to the end of its prefix. Badger has read each of
// these blocks by then.
type iterator struct {
	raw rawIterator
	s   *Store
	// set has the tables that the iterator began with.
	set *tableSet
	// version is the newest version that the iterator shows.
	version uint64
	// end is the position after the last record that it may show.
	end place
	// err is the error that has ended the iteration, or nil.
	err error
	// merge adds the records of the store's loan. It is nil in a store without one.
	merge *loanMerge

	// cursors has the next unverified block of each run of tables.
	cursors []blockCursor
	// horizon is the least first key of those blocks, or empty if there are none. Nothing needs to
	// be verified until badger reaches it.
	horizon []byte

	// These arrays save allocations for the cursors, the horizon and a temporary key.
	inlineCursors [LevelZeroTables + 8]blockCursor
	inlineKeys    [2][keyBytesInline]byte
}

// iterate returns an iterator over the records with o.Prefix, as of a version. It must be closed.
func (s *Store) iterate(version uint64, o badger.IteratorOptions) (*iterator, error) {
	end := placeAfter(o.Prefix)
	return s.iterateBy(end, version, o.AllVersions, func(txn *badger.Txn) *badger.Iterator {
		return txn.NewIterator(o)
	})
}

// iterateKey returns an iterator over the versions of one key, up to a version. It must be closed.
func (s *Store) iterateKey(key []byte, version uint64) (*iterator, error) {
	return s.iterateBy(place{key: key}, version, true, func(txn *badger.Txn) *badger.Iterator {
		return txn.NewKeyIterator(key, badger.IteratorOptions{})
	})
}

// iterateBy wraps the badger iterator that open creates. An iterator keeps the tables that it began
// with, so they need to be complete only at this moment.
func (s *Store) iterateBy(
	end place, version uint64, allVersions bool, open func(*badger.Txn) *badger.Iterator,
) (*iterator, error) {
	it := &iterator{raw: rawIterator{txn: s.begin(version)}, s: s, version: version, end: end}
	it.cursors, it.horizon = it.inlineCursors[:0], it.inlineKeys[0][:0]
	set, panicked, err := s.readWhole(func() {
		if it.raw.Iterator != nil {
			it.raw.Iterator.Close()
		}
		it.raw.Iterator = open(it.raw.txn)
	})
	if err == nil {
		err = s.failIfPanicked(panicked)
	}
	if err != nil {
		if it.raw.Iterator != nil {
			// The transaction is not discarded, because it may have counted an iterator that was
			// never created.
			it.raw.Iterator.Close()
		}
		return nil, err
	}
	it.set = set
	if s.loan != nil {
		it.merge = &loanMerge{it: it, allVersions: allVersions}
	}
	return it, nil
}

// Close releases the iterator.
func (it *iterator) Close() { it.raw.Close() }

// Valid reports whether the iterator is positioned at a record. If it is not, it.err is nil at the
// regular end.
func (it *iterator) Valid() bool {
	if it.merge != nil {
		return it.err == nil && it.merge.shown != nil
	}
	return it.err == nil && it.raw.Valid()
}

// Item returns the current record, which is valid until the iterator moves.
func (it *iterator) Item() item {
	if it.merge != nil {
		return it.merge.shown
	}
	return it.raw.Item()
}

// Rewind goes to the first record.
func (it *iterator) Rewind() { it.Seek(nil) }

// Seek goes to the first record at or after a key.
func (it *iterator) Seek(key []byte) {
	if it.err = cmp.Or(it.err, it.s.verifier.err()); it.err != nil {
		return
	}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	from := place{key: key, version: it.version}
	if len(key) == 0 {
		from.key = it.end.key
	}
	// Verify the entries of the tables' indexes before badger seeks, because some damage to them
	// makes badger end the process.
	it.cursors = it.cursors[:0]
	for _, run := range it.set.runs {
		c := blockCursor{tables: tablesFrom(run, from, it.end)}
		// If the cursor fails in a table that badger has deleted, try the rest of the run.
		for c.tables != nil && it.err == nil && !it.passes(&c, it.begin(&c, from)) {
			c.tables = tablesFrom(c.tables, from, it.end)
		}
		if c.tables != nil {
			it.cursors = append(it.cursors, c)
		}
	}
	if it.err == nil {
		it.verify(catch(func() { it.raw.Seek(key) }))
	}
	if it.err == nil && it.merge != nil {
		it.merge.seek(key)
	}
}

// begin positions a cursor at from. For an iterator over one key, it empties the cursor instead if
// the Bloom filter of the table excludes that key.
func (it *iterator) begin(c *blockCursor, from place) error {
	if !it.end.wide {
		excluded, err := c.tables[0].excludes(y.Hash(it.end.key))
		if excluded {
			c.tables = nil
		}
		if excluded || err != nil {
			return err
		}
	}
	return c.seek(from)
}

// Next goes to the next record.
func (it *iterator) Next() {
	if it.merge != nil {
		it.merge.next()
	} else {
		it.nextOwn()
	}
}

// nextOwn goes to the next record in the store's own badger, ignoring a loan.
func (it *iterator) nextOwn() {
	if it.err = cmp.Or(it.err, it.s.verifier.err()); it.err != nil {
		return
	}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	panicked := catch(it.raw.Next)
	// Nothing is left to verify until badger's position has reached the horizon.
	if panicked != nil || len(it.horizon) > 0 && it.reached().compare(it.horizon) <= 0 {
		it.verify(panicked)
	}
}

// reached returns badger's position. Badger claims that it has skipped no record before it.
func (it *iterator) reached() place {
	if !it.raw.Valid() {
		return it.end
	}
	item := it.raw.Item()
	return place{key: item.Key(), version: item.Version()}
}

// verify verifies the blocks up to badger's position, and sets the next horizon. If badger has
// panicked, it verifies the blocks up to the iterator's end, to find the cause.
func (it *iterator) verify(panicked error) {
	upto := it.end
	if panicked == nil {
		upto = it.reached()
	}
	it.horizon = it.horizon[:0]
	for i := 0; i < len(it.cursors) && it.err == nil; {
		c := &it.cursors[i]
		next, found := c.advance(upto, it.inlineKeys[1][:0])
		// If badger has deleted the table, the same cursor continues in its next table. Any other
		// error ends the loop.
		if !it.passes(c, found) {
			continue
		}
		if len(next) > 0 && (len(it.horizon) == 0 || placeOf(it.horizon).compare(next) < 0) {
			it.horizon = append(it.horizon[:0], next...)
		}
		i++
	}
	if it.err == nil {
		it.err = it.s.failIfPanicked(panicked)
	}
}

// passes takes found, the result of a cursor's verification, and reports whether it is nil.
//
// After an error it moves the cursor to its next table. It also sets it.err, unless the error is in
// a table that badger has deleted. Badger deletes no table that an iterator uses, so this iterator
// does not read that table, and the error is ignored.
func (it *iterator) passes(c *blockCursor, found error) bool {
	if found == nil {
		return true
	}
	it.err = it.s.failIfDamaged(found)
	c.tables, c.block = c.tables[1:], 0
	return false
}
