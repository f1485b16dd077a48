package store

import (
	"bytes"
	"cmp"
	"sort"

	"github.com/dgraph-io/badger/v4/y"
)

// This file finds the blocks of badger's tables on which the result of a read depends, and verifies
// them (damage.go explains why).

// place is a position in badger's order of records, which is by key and then with the newest
// version first. With version 0, the position is after all records of its key. With wide set, it is
// after all records whose keys begin with key.
type place struct {
	key     []byte
	version uint64
	wide    bool
}

// placeOf returns the position of a key as a table stores it, with its version appended.
func placeOf(
	stored []byte,
) place {
	return place{key: y.ParseKey(stored), version: y.ParseTs(stored)}
}

// placeAfter returns the place after all records whose keys have a prefix.
func placeAfter(prefix []byte) place { return place{key: prefix, wide: true} }

// compare returns a negative number if a stored key with its version is before the position, and a
// positive number if it is after it. It returns 0 at the position itself or, if wide is set, for
// any key with the prefix.
func (p place) compare(stored []byte) int {
	key := y.ParseKey(stored)
	if p.wide {
		return compareToPrefix(key, p.key)
	}
	if order := bytes.Compare(key, p.key); order != 0 {
		return order
	}
	return cmp.Compare(p.version, y.ParseTs(stored))
}

// blockCursor points to the next block of a run of tables that a read has not verified yet.
type blockCursor struct {
	// tables is the rest of the run, and is empty at its end. block is the number of the block in
	// tables[0].
	tables []*tableCheck
	block  int
}

// tablesFrom returns the tables of a run, beginning with the one in which badger looks for the
// position from. It returns nil if that table begins after end.
func tablesFrom(run []*tableCheck, from, end place) []*tableCheck {
	i := sort.Search(len(run), func(i int) bool { return from.compare(run[i].last) >= 0 })
	if i == len(run) || end.compare(run[i].first) > 0 {
		return nil
	}
	return run[i:]
}

// seek goes to the block of c.tables[0] in which badger begins to look for a position. The binary
// search reads entries of the table's index without verifying them. Its result is right if the two
// entries that enclose the position are sound, and advance verifies both.
func (c *blockCursor) seek(p place) (err error) {
	t := c.tables[0]
	defer t.blame(&err)
	// The position is in the last block that begins at or before it, or else in the first block.
	after := sort.Search(len(t.entrySums), func(i int) bool {
		return p.compare(t.uncheckedEntry(i).key) > 0
	})
	c.block = max(after, 1) - 1
	_, err = t.entry(c.block)
	return err
}

// advance verifies the blocks that begin at or before the position upto. It appends the first key
// of the next block to b, or nothing at the end of the run.
func (c *blockCursor) advance(upto place, b []byte) (next []byte, err error) {
	for ; len(c.tables) > 0; c.tables, c.block = c.tables[1:], 0 {
		if next, err = c.advanceInTable(upto, b); err != nil || len(next) > len(b) {
			return next, err
		}
	}
	return b, nil
}

// advanceInTable does the work of advance within c.tables[0].
func (c *blockCursor) advanceInTable(upto place, b []byte) (next []byte, err error) {
	t := c.tables[0]
	defer t.blame(&err)
	for ; c.block < len(t.entrySums); c.block++ {
		e, err := t.entry(c.block)
		if err != nil {
			return b, err
		}
		if upto.compare(e.key) > 0 {
			return append(b, e.key...), nil
		}
		if err := t.verifyBytes(c.block, e.of(t.data)); err != nil {
			return b, err
		}
	}
	return b, nil
}

// keyBytesInline is the size of the buffers in which verifying keeps keys with their versions, so
// that short keys need no allocation.
const keyBytesInline = 128

// verifyKey verifies the Bloom filters, index entries and blocks that decide the result of a lookup
// of a key at a version.
func (set *tableSet) verifyKey(key []byte, version uint64) error {
	at, hash := place{key: key, version: version}, y.Hash(key)
	var buffer [keyBytesInline]byte
	for _, run := range set.runs {
		if run = tablesFrom(run, at, place{key: key}); run == nil {
			continue
		}
		if excluded, err := run[0].excludes(hash); excluded {
			continue
		} else if err != nil {
			return err
		}
		c := blockCursor{tables: run[:1]}
		if err := c.seek(at); err != nil {
			return err
		}
		next, err := c.advance(at, buffer[:0])
		// The wanted version may be the first record of the next block, so verify that block too.
		if err == nil && bytes.Equal(y.ParseKey(next), key) {
			_, err = c.advance(placeOf(next), next[len(next):])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
