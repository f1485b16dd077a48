package store

import (
	"cmp"
	"runtime/debug"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/y"
)

// rawIterator is an iterator of badger's with its transaction. It skips what is damaged.
type rawIterator struct {
	*badger.Iterator
	txn *badger.Txn
}

// Close releases both.
func (it *rawIterator) Close() {
	it.Iterator.Close()
	it.txn.Discard()
}

// iterator shows a record only after it has verified the blocks of all tables from where it was
// sought up to that record, and its end after those up to the end of its prefix. Badger has read
// each of them by then.
type iterator struct {
	raw     rawIterator
	s       *Store
	set     *tableSet
	version uint64
	end     place
	err     error      // why it is not valid
	merge   *loanMerge // nil in a store without a loan

	cursors []blockCursor
	horizon []byte // the least first key of the blocks of the cursors; empty if there is none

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

// iterateKey is iterate over all versions of one key.
func (s *Store) iterateKey(key []byte, version uint64) (*iterator, error) {
	return s.iterateBy(place{key: key}, version, true, func(txn *badger.Txn) *badger.Iterator {
		return txn.NewKeyIterator(key, badger.IteratorOptions{})
	})
}

// iterateBy is iterate for an iterator that open makes. An iterator keeps the tables that it began
// with, so they need to be whole only then.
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
		err = s.judgePanic(panicked)
	}
	if err != nil {
		if it.raw.Iterator != nil {
			it.raw.Iterator.Close() // not the transaction: it may count one that was never made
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

// Valid reports whether the iterator stands on a record. If not, err says whether it is at its end.
func (it *iterator) Valid() bool {
	if it.merge != nil {
		return it.err == nil && it.merge.shown != nil
	}
	return it.err == nil && it.raw.Valid()
}

// Item returns the record, until the iterator moves.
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
	// The indexes come first, because badger ends the process at some damage to them.
	it.cursors = it.cursors[:0]
	for _, run := range it.set.runs {
		c := blockCursor{tables: tablesFrom(run, from, it.end)}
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

// begin seeks with a cursor. An iterator over one key leaves out a table by its Bloom filter.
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

func (it *iterator) nextOwn() {
	if it.err = cmp.Or(it.err, it.s.verifier.err()); it.err != nil {
		return
	}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	panicked := catch(it.raw.Next)
	if panicked != nil || len(it.horizon) > 0 && it.reached().compare(it.horizon) <= 0 {
		it.verify(panicked)
	}
}

// reached returns up to where badger says that there is no other record.
func (it *iterator) reached() place {
	if !it.raw.Valid() {
		return it.end
	}
	item := it.raw.Item()
	return place{key: item.Key(), version: item.Version()}
}

// verify advances the cursors to where badger stands. After a panic it looks for the cause.
func (it *iterator) verify(panicked error) {
	upto := it.end
	if panicked == nil {
		upto = it.reached()
	}
	it.horizon = it.horizon[:0]
	for i := 0; i < len(it.cursors) && it.err == nil; {
		c := &it.cursors[i]
		next, found := c.advance(upto, it.inlineKeys[1][:0])
		if !it.passes(c, found) {
			continue
		}
		if len(next) > 0 && (len(it.horizon) == 0 || placeOf(it.horizon).compare(next) < 0) {
			it.horizon = append(it.horizon[:0], next...)
		}
		i++
	}
	if it.err == nil {
		it.err = it.s.judgePanic(panicked)
	}
}

// passes reports whether a cursor has found nothing. Otherwise it sets err, or moves the cursor
// past a table that badger has deleted: the iterator would have kept one of its own.
func (it *iterator) passes(c *blockCursor, found error) bool {
	if found == nil {
		return true
	}
	it.err = it.s.judge(found)
	c.tables, c.block = c.tables[1:], 0
	return false
}
