package store

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"runtime"
	"slices"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"

	"juno/internal/sys/workers"
)

// CheckLookups checks that a lookup finds every record in the tables of a closed store, using all
// cores. A lookup goes through a table's Bloom filter and index, which an iterator does not. So a
// table with correct checksums could hide a record from lookups alone. The error for that is
// ErrDamaged.
func CheckLookups(ctx context.Context, dir string) error {
	m, err := readManifest(dir)
	if err != nil {
		return err
	}
	changes := m.changes(0)
	listed := changes.remaining()
	ids := slices.Sorted(maps.Keys(listed))
	errs := make([]error, len(ids))
	var next atomic.Int64
	var group workers.Group
	for range runtime.GOMAXPROCS(0) {
		group.Go(func() {
			for i := int(next.Add(1)) - 1; i < len(ids) && ctx.Err() == nil; {
				errs[i] = checkLookupsIn(dir, listed[ids[i]])
				i = int(next.Add(1)) - 1
			}
		})
	}
	group.Wait()
	err = cmp.Or(ctx.Err(), cmp.Or(errs...))
	if errors.As(err, new(*tableDamage)) || errors.Is(err, os.ErrNotExist) {
		return Damaged(dir, err)
	}
	return err
}

// checkLookupsIn reads one table into memory, and checks its lookups.
func checkLookupsIn(dir string, listed listedTable) (err error) {
	t := &tableCheck{file: table.NewFilename(listed.id, dir)}
	data, err := os.ReadFile(t.file)
	if err != nil {
		return err
	}
	defer t.blame(&err)
	rest, checksum := cutLast(data)
	rest, index := cutLast(rest)
	if rest == nil || !hasChecksum(index, checksum) {
		return errTableEnd
	}
	t.index = fb.GetRootAsTableIndex(index, 0)
	opened, err := table.OpenInMemoryTable(data, listed.id, readOptions(listed.compression))
	if err != nil {
		return err
	}
	return t.checkLookups(opened)
}

// checkLookups checks that the records of a table are in order, and that its Bloom filter has each
// of them. The index sends all keys from the first key of one block up to the first key of the next
// to the same block. So it is enough to look up the first and the last record of each block.
func (t *tableCheck) checkLookups(opened *table.Table) error {
	all, lookup := opened.NewIterator(0), opened.NewIterator(0)
	defer all.Close()
	defer lookup.Close()
	finds := func(key []byte) bool {
		lookup.Seek(key)
		return lookup.Valid() && bytes.Equal(lookup.Key(), key)
	}
	hidden := func(key []byte) error {
		return fmt.Errorf("record %.80q is hidden", y.ParseKey(key))
	}
	// before is the key of the previous record. Below, begins is true for the first record of a
	// block, and before is then the last record of the previous block.
	var before []byte
	block, blocks := 0, t.index.OffsetsLength()
	first := t.uncheckedEntry(0).key // the first key of that block
	for all.Rewind(); all.Valid(); all.Next() {
		key := all.Key()
		begins := bytes.Equal(key, first)
		// The first case finds a table that does not begin where its index says, a record that is
		// out of order or missing from the Bloom filter, and a first record that a lookup misses.
		switch {
		case before == nil && !begins, before != nil && y.CompareKeys(before, key) >= 0,
			opened.DoesNotHave(y.Hash(y.ParseKey(key))), begins && !finds(key):
			return hidden(key)
		case begins && before != nil && !finds(before):
			return hidden(before)
		}
		if begins {
			block++
			first = t.uncheckedEntry(min(block, blocks-1)).key
		}
		before = append(before[:0], key...)
	}
	if block != blocks || !bytes.Equal(before, opened.Biggest()) {
		return errors.New("its blocks are damaged, or are not those of its index")
	}
	if !finds(before) {
		return hidden(before)
	}
	return nil
}
