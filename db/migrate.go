package db

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"slices"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/internal/history"
	"juno/db/state"
)

// Up to version 3 a store has each change of a balance as a version of a key:
//
//	b…          the balance's own key: its changes 1 to 1024, and 1025, 2049, 3073, …
//	B b… 0 n(4) a bucket: the changes 1024n+2 to 1024n+1024
//
// A record is one value, or a run at the version of its first change: runTag, and for each change
// the entries since the one before (uvarint) and the value (length, bytes).
const (
	spaceBucket   = 'B'
	bucketChanges = 1024
	runTag        = 0x80 // begins no balance
)

func appendBucketKey(b, balanceKey []byte, bucket uint64) []byte {
	b = append(append(append(b, spaceBucket), balanceKey...), 0)
	return binary.BigEndian.AppendUint32(b, uint32(bucket))
}

// balanceOptions say how the history of balances is kept.
type balanceOptions struct {
	Layout history.Layout
	// PointEvery returns the entries between two sync points of a store with that many balances.
	PointEvery func(balances int) int
	// Migrating, if not nil, is called often while balances are converted.
	Migrating juno.Progress
	// Stopped ends the waiting of a write for a compaction.
	Stopped <-chan struct{}
}

// openBalances opens the history of balances at a sync point. Those of an older store are converted
// first, without the log. The old records are removed after the new ones are durable and have the
// state hash of the sync point, so a crash at any time loses nothing: the next call begins again,
// or goes on removing.
func (s *store) openBalances(o *balanceOptions, held *identity, point *syncPoint) error {
	base, at := held.base.Index, point.Pos.Index
	p := &pages{s: s, stopped: o.Stopped}
	converted, err := history.Exists(p, base)
	old := [][]byte{{byte(state.KindBalance)}, {spaceBucket}}
	migrating := !converted || slices.ContainsFunc(old, s.holds)
	if err == nil && migrating {
		err = s.check() // badger would skip what is damaged
	}
	if err == nil && !converted {
		err = s.convertBalances(o, held, at)
	}
	if err == nil {
		s.balances, err = history.Open(p, o.Layout, base, at)
	}
	if err == nil {
		err = s.upgrade(held)
	}
	if err != nil || !migrating {
		return err
	}
	if err := cmp.Or(s.checkHash(context.Background(), point), s.room()); err != nil {
		return err
	}
	if err := s.dropPrefixes(old...); err != nil {
		return fmt.Errorf("db: remove the converted balances of %s: %w", s.dir, err)
	}
	return s.sync()
}

// holds reports whether there may be a record with a prefix: also where a block is damaged.
func (s *store) holds(prefix []byte) bool {
	w := s.newRecordWalk(prefix, ^juno.Index(0)-1)
	defer w.close()
	found, err := w.next()
	return found || err != nil
}

func (s *store) convertBalances(o *balanceOptions, held *identity, at juno.Index) error {
	total := 0
	err := s.eachOldBalance(at, func([]byte, []change) error { total++; return nil })
	if err != nil {
		return err
	}
	b := history.NewBuilder(&pages{s: s}, o.Layout, held.base.Index, at, o.PointEvery(total), total)
	done := 0
	err = s.eachOldBalance(at, func(key []byte, own []change) error {
		if o.Migrating != nil {
			o.Migrating(done, total)
		}
		done++
		return s.convertBalance(b, key, own, at)
	})
	if err == nil {
		err = s.upgrade(held) // from here on no older program moves the sync point
	}
	if err == nil {
		err = b.Finish()
	}
	if err == nil && o.Migrating != nil {
		o.Migrating(total, total)
	}
	return err
}

// convertBalance adds all changes of a balance, given those under its own key.
func (s *store) convertBalance(b *history.Builder, key []byte, own []change, at juno.Index) error {
	var last change
	for i := range own {
		changes := own[i : i+1 : i+1]
		if bucket := (changesOf(own[i].value) - 1) / bucketChanges; bucket > 0 {
			bucketKey := appendBucketKey(nil, key, bucket)
			err := s.eachOldKey(bucketKey, at, func(_ []byte, later []change) error {
				changes = append(changes, later...)
				return nil
			})
			if err != nil {
				return err
			}
		}
		for _, c := range changes {
			if last.value != nil &&
				(c.index <= last.index || changesOf(c.value) != changesOf(last.value)+1) {
				return s.damaged(fmt.Errorf("balance %.80q lacks the change after entry %d",
					key, last.index))
			}
			if err := b.Add(history.Change{Key: key, Index: c.index, Value: c.value}); err != nil {
				return err
			}
			last = c
		}
	}
	return nil
}

func (s *store) eachOldBalance(at juno.Index, visit func(key []byte, own []change) error) error {
	return s.eachOldKey([]byte{byte(state.KindBalance)}, at, visit)
}

// eachOldKey visits the keys with a prefix in order, each with its changes up to an entry,
// ascending.
func (s *store) eachOldKey(
	prefix []byte, at juno.Index, visit func(key []byte, changes []change) error,
) (err error) {
	w := s.newRecordWalk(prefix, at)
	defer w.close()
	if w.refused != nil {
		return w.refused
	}
	var key []byte
	var changes []change
	for w.it.Rewind(); w.it.Valid() && err == nil; {
		key, changes = w.it.Item().KeyCopy(key), changes[:0]
		// A crash leaves runs that overlap newer records, which say the same.
		for end := at + 1; w.it.Valid() && bytes.Equal(w.it.Item().Key(), key); w.it.Next() {
			if changes, err = s.appendOldRecord(changes, w.it.Item(), end); err != nil {
				return err
			}
			end = indexOf(w.it.Item().Version())
		}
		slices.Reverse(changes)
		err = visit(key, changes)
	}
	return err
}

// appendOldRecord appends the changes of a record before the entry end, newest first.
func (s *store) appendOldRecord(
	all []change, item *badger.Item, end juno.Index,
) ([]change, error) {
	value, err := s.value(item, nil)
	if err != nil {
		return nil, fmt.Errorf("db: read %.40q of %s: %w", item.Key(), s.dir, err)
	}
	changes, err := parseRun(value, indexOf(item.Version()))
	if err != nil {
		return nil, s.damaged(fmt.Errorf("changes of %.80q: %w", item.Key(), err))
	}
	for _, c := range slices.Backward(changes) {
		if c.index < end {
			all = append(all, c)
		}
	}
	return all, nil
}

// parseRun returns the changes of a record that begins at an entry, ascending.
func parseRun(value []byte, index juno.Index) (all []change, err error) {
	if len(value) == 0 || value[0] != runTag {
		all = []change{{index, value}}
	} else {
		d := juno.NewDecoder(value[1:])
		for len(all) == 0 || d.Rest() > 0 && d.Err() == nil {
			index += juno.Index(d.Uvarint())
			all = append(all, change{index, d.Bytes(d.Rest())})
		}
		err = d.Done()
	}
	if slices.ContainsFunc(all, func(c change) bool { return changesOf(c.value) == 0 }) {
		return nil, fmt.Errorf("%.80x is no balance", value)
	}
	return all, err
}
