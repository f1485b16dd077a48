package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"math"
	"runtime/debug"
	"slices"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/y"
)

// pinnedTables is the store as it was before a compaction committed. If a compaction cannot create
// one of its tables, badger still commits the others and deletes the inputs (audit.go). But it
// deletes no table that an iterator uses, so the lost records can be copied back from this
// iterator.
type pinnedTables struct {
	tables []badger.TableInfo
	it     rawIterator
}

// pinTables pins the current tables, without verifying them. It returns nil if the store cannot be
// read.
func (s *Store) pinTables() *pinnedTables {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	p := &pinnedTables{it: rawIterator{txn: s.begin(math.MaxUint64)}}
	panicked := catch(func() {
		p.it.Iterator = p.it.txn.NewIterator(badger.IteratorOptions{AllVersions: true})
		p.tables = s.badger.Tables()
	})
	if p.it.Iterator == nil {
		return nil
	}
	if panicked != nil || s.memTableError() != nil {
		p.close()
		return nil
	}
	return p
}

func (p *pinnedTables) close() {
	if p != nil {
		p.it.Close()
	}
}

// restore writes the records that a compaction has lost again, and returns when they have been
// flushed to tables. The argument missing is the number of tables that the compaction has failed to
// create. An error wraps ErrDamaged.
func (s *Store) restore(c *compaction, missing int) error {
	loss := lostTables(missing)
	// The tables could not be pinned before the commit, so there is nothing to copy from.
	if c.inputs == nil {
		return s.Damaged(loss)
	}
	after := s.pinTables()
	if after == nil {
		return s.Damaged(loss)
	}
	defer after.close()
	r := &restorer{s: s, loader: s.badger.NewKVLoader(writesPending)}
	var err error
	for _, gap := range lostRanges(c.inputs.tables, after.tables) {
		if err == nil {
			err = r.copyMissing(&c.inputs.it, &after.it, gap)
		}
	}
	// Take the count now, because flush adds filler records to it.
	restored := r.records
	if err == nil {
		err = r.flush()
	}
	if err == nil {
		err = s.finishLoad(r.loader)
	}
	// The copy is complete only if the inputs that it was read from are undamaged.
	if err := cmp.Or(err, s.verifyTables(s.tables.replaced(), nil), s.log.err()); err != nil {
		return s.Damaged(fmt.Errorf("%w, and restoring their records failed: %w", loss, err))
	}
	if restored > 0 {
		s.warn(fmt.Sprintf("%s: %v, and its %d records were restored; check the disk, and the "+
			"limits of open files and memory", s.dir, loss, restored))
	}
	return nil
}

// keyRange is the keys from first to last, both included.
type keyRange struct{ first, last []byte }

// lostRanges returns the ranges of keys in which a compaction may have lost records, given the
// tables before and after it. They are the gaps that its outputs leave in the range of its inputs.
// For example, inputs from a to z and outputs from a to f and from p to z give the ranges a to a, f
// to p, and z to z. Outputs in level 0 are ignored, because they look like flushes.
func lostRanges(before, after []badger.TableInfo) []keyRange {
	inputs := tablesNotIn(before, after)
	if len(inputs) == 0 {
		return nil
	}
	whole := keyRange{y.ParseKey(inputs[0].Left), nil}
	for _, t := range inputs {
		if last := y.ParseKey(t.Right); bytes.Compare(last, whole.last) > 0 {
			whole.last = last
		}
	}
	var gaps []keyRange
	for _, t := range tablesNotIn(after, before) {
		if t.Level > 0 {
			gaps = append(gaps, keyRange{whole.first, y.ParseKey(t.Left)})
			whole.first = y.ParseKey(t.Right)
		}
	}
	return append(gaps, whole)
}

// tablesNotIn returns the tables that are not among others, in the order of their first keys.
func tablesNotIn(tables, others []badger.TableInfo) (rest []badger.TableInfo) {
	known := make(map[uint64]bool, len(others))
	for i := range others {
		known[others[i].ID] = true
	}
	for _, t := range tables {
		if !known[t.ID] {
			rest = append(rest, t)
		}
	}
	slices.SortFunc(rest, func(a, b badger.TableInfo) int { return y.CompareKeys(a.Left, b.Left) })
	return rest
}

// restorer writes records back exactly as they were stored.
type restorer struct {
	s      *Store
	loader *badger.KVLoader
	// last is the record that was written last.
	last *pb.KV
	// records and bytes count what was written.
	records int
	bytes   int64
	// checkAt is the value of bytes at which the free space is checked next.
	checkAt int64
}

// copyMissing writes the records in a range that before has and after lacks.
func (r *restorer) copyMissing(before, after *rawIterator, gap keyRange) error {
	after.Seek(gap.first)
	for before.Seek(gap.first); before.Valid(); before.Next() {
		item := before.Item()
		if bytes.Compare(item.Key(), gap.last) > 0 {
			break
		}
		for after.Valid() && compareItems(after.Item(), item) < 0 {
			after.Next()
		}
		if after.Valid() && compareItems(after.Item(), item) == 0 {
			continue
		}
		value, err := item.ValueCopy(nil)
		if err != nil {
			return err
		}
		r.last = &pb.KV{
			Key: item.KeyCopy(nil), Value: value, Version: item.Version(),
			UserMeta: []byte{item.UserMeta()},
		}
		if err := r.writeLast(); err != nil {
			return err
		}
	}
	return nil
}

// compareItems orders records as iterators do: by key, and then the newest first.
func compareItems(a, b item) int {
	return cmp.Or(bytes.Compare(a.Key(), b.Key()), cmp.Compare(b.Version(), a.Version()))
}

// writeLast writes r.last. At intervals it first checks that badger can take more records.
func (r *restorer) writeLast() error {
	if r.bytes >= r.checkAt {
		r.checkAt = r.bytes + r.s.memTable/8
		// Once level 0 has levelZeroStall tables, badger would stall the write until the next
		// compaction, which cannot run before this one ends.
		if r.s.badger.Levels()[0].NumTables >= levelZeroStall-flushedAfter {
			return errors.New("too many tables wait for a compaction")
		}
		if err := cmp.Or(r.s.checkFreeSpace(), r.s.awaitDescriptor()); err != nil {
			return err
		}
	}
	r.records++
	r.bytes += int64(len(r.last.Key) + len(r.last.Value))
	return r.s.load(r.loader, r.last)
}

// flushedAfter is the amount of further writes, in memtables, after which a record is certain to be
// in a table. Badger blocks a write while memTables memtables wait, one is being flushed and one is
// full, and a memtable can exceed its size by 15 %.
const flushedAfter = memTables + 3

// flush forces the restored records into tables, so that a Copy of the store has them too. While it
// runs, badger flushes only full memtables, so flush fills them by repeating the last record.
func (r *restorer) flush() error {
	for end := r.bytes + flushedAfter*r.s.memTable; r.last != nil && r.bytes < end; {
		if err := r.writeLast(); err != nil {
			return err
		}
	}
	return nil
}
