package store

import (
	"bytes"
	"cmp"
	"sort"

	"github.com/dgraph-io/badger/v4/y"
)

// place is a position in badger's order: by key, and then the newest version first. With version 0
// it is after all records of its key, and with wide set after all that begin with it.
type place struct {
	key     []byte
	version uint64
	wide    bool
}

func placeOf(
	stored []byte,
) place {
	return place{key: y.ParseKey(stored), version: y.ParseTs(stored)}
}

// placeAfter returns the place after all records whose keys have a prefix.
func placeAfter(prefix []byte) place { return place{key: prefix, wide: true} }

// compare orders a key with its version, as a table has it, relative to the place.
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

// blockCursor stands on the next block of a run of tables that a read has not verified.
type blockCursor struct {
	tables []*tableCheck // the block is in the first; empty at the end
	block  int
}

// tablesFrom returns the tables of a run from the one in which badger looks for a place, and none
// if that begins after end.
func tablesFrom(run []*tableCheck, from, end place) []*tableCheck {
	i := sort.Search(len(run), func(i int) bool { return from.compare(run[i].last) >= 0 })
	if i == len(run) || end.compare(run[i].first) > 0 {
		return nil
	}
	return run[i:]
}

// seek goes to the block of the first table in which badger begins to look for a place. The search
// may pass through damaged entries. Its result is right if the two that enclose the place are
// sound, and advance verifies both.
func (c *blockCursor) seek(p place) (err error) {
	t := c.tables[0]
	defer t.blame(&err)
	after := sort.Search(len(t.entrySums), func(i int) bool {
		return p.compare(t.uncheckedEntry(i).key) > 0
	})
	c.block = max(after, 1) - 1
	_, err = t.entry(c.block)
	return err
}

// advance verifies the blocks that begin at or before a place. It appends the first key of the next
// one to b, or nothing at the end of the run.
func (c *blockCursor) advance(upto place, b []byte) (next []byte, err error) {
	for ; len(c.tables) > 0; c.tables, c.block = c.tables[1:], 0 {
		if next, err = c.advanceInTable(upto, b); err != nil || len(next) > len(b) {
			return next, err
		}
	}
	return b, nil
}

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

// keyBytesInline is the length of a key with its version up to which verifying allocates nothing.
const keyBytesInline = 128

// verifyKey verifies all that decides what a lookup of a key at a version finds.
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
		if err == nil && bytes.Equal(y.ParseKey(next), key) { // the version may begin that block
			_, err = c.advance(placeOf(next), next[len(next):])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
