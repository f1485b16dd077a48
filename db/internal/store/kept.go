package store

import (
	"fmt"
	"iter"
	"sync/atomic"

	"juno"
)

// keptVersion is the version of the record KeyKept.
const keptVersion = 1

// Kept gives access to copies of log entries in the store. The times and the indexes of a block are
// written when the block is complete, and until then are computed from its entries. A state that
// was rebuilt from an archive can have a log that begins within that block. For example, if the
// block begins at 512 and the log at 520, the store keeps the entries 512 to 519.
//
// Each copy is a record W | index (8) with the entry as juno.AppendEntry writes it. The record
// KeyKept is written last. It has keptVersion (1), and the positions before the first copy and of
// the last one (40 each). The hash chain between them lets Load verify the copies.
//
// A Kept is safe for concurrent use. A nil Kept has no entries.
type Kept struct {
	store *Store
	// span has the position before the first copy, and the position of the last. It is nil if there
	// are no copies.
	span atomic.Pointer[[2]juno.Pos]
}

// NewKept returns a Kept that has no entries until Load or Save is called.
func NewKept(s *Store) *Kept { return &Kept{store: s} }

// Range returns the kept entries [from, to). Both are 0 if there are none.
func (k *Kept) Range() (from, to juno.Index) {
	if k == nil {
		return 0, 0
	}
	span := k.span.Load()
	if span == nil {
		return 0, 0
	}
	return span[0].Index + 1, span[1].Index + 1
}

// Load finds the copies that the incomplete block after the sync point at needs, if there are any.
// It checks them against the log, which begins after start and whose positions pos returns.
func (k *Kept) Load(at, start juno.Index, pos func(juno.Index) (juno.Pos, error)) error {
	value, _, err := k.store.Get(KeyKept, Version(at))
	if err != nil || value == nil {
		return err
	}
	d := juno.NewDecoder(value)
	d.Version(keptVersion, "record of kept entries")
	span := [2]juno.Pos{d.Pos(), d.Pos()}
	if err := d.Done(); err != nil {
		return k.store.Damaged(err)
	}
	if last := span[1].Index; last < start || BlockOf(last) != BlockOf(at+1) {
		return nil
	}
	want, err := pos(span[1].Index)
	if err != nil {
		return fmt.Errorf("db: compare the kept entries with the log: %w", err)
	}
	got := span[0]
	for got.Index < want.Index {
		e, err := k.Entry(got.Index + 1)
		if err != nil {
			return err
		}
		got = juno.Pos{Index: e.Index, Hash: e.ChainHash(got.Hash)}
	}
	if got != want {
		return k.store.Damaged(fmt.Errorf("the kept entries lead to %s, the log has %s", got, want))
	}
	k.span.Store(&span)
	return nil
}

// Save durably stores copies of the consecutive entries that follow the position before. It returns
// an error of entries unchanged.
func (k *Kept) Save(before juno.Pos, entries iter.Seq2[juno.Entry, error]) error {
	last := before
	for e, err := range entries {
		if err != nil {
			return err
		}
		record := RecordAt(keptKey(e.Index), juno.AppendEntry(nil, &e), e.Index)
		if err := k.store.Write([]Record{record}); err != nil {
			return err
		}
		last = juno.Pos{Index: e.Index, Hash: e.ChainHash(last.Hash)}
	}
	// The copies must be durable before the record that refers to them is written.
	if err := k.store.Sync(); err != nil {
		return err
	}
	value := juno.AppendPos(juno.AppendPos([]byte{keptVersion}, before), last)
	if err := k.store.Write([]Record{RecordAt(KeyKept, value, last.Index)}); err != nil {
		return err
	}
	if err := k.store.Sync(); err != nil {
		return err
	}
	k.span.Store(&[2]juno.Pos{before, last})
	return nil
}

// Entry returns the copy of an entry in Range.
func (k *Kept) Entry(index juno.Index) (juno.Entry, error) {
	value, _, err := k.store.Get(keptKey(index), Version(index))
	if err != nil {
		return juno.Entry{}, err
	}
	d := juno.NewDecoder(value)
	e := d.Entry()
	if err = d.Done(); err == nil && e.Index != index {
		err = fmt.Errorf("it has the index %d", e.Index)
	}
	if err != nil {
		return juno.Entry{}, k.store.Damaged(fmt.Errorf("kept entry %d: %w", index, err))
	}
	return e, nil
}

func keptKey(index juno.Index) []byte { return juno.AppendU64([]byte{SpaceKept}, uint64(index)) }
