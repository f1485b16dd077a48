package db

import (
	"fmt"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/internal/history"
)

// change is one version of an element.
type change struct {
	index juno.Index
	value []byte
}

// balanceHistory iterates over the changes of one balance.
type balanceHistory struct {
	key        []byte
	count      uint64 // of changes
	committed  *history.Timeline
	pending    []record // of an overlay, until they are returned
	descending bool
}

// newHistory returns the history of a balance over the entries [from, to).
func (s *store) newHistory(
	key []byte, from, to juno.Index, descending bool,
) (*balanceHistory, error) {
	h := &balanceHistory{key: key, descending: descending}
	if from < to {
		newest, changed, err := s.element(key, to-1)
		if err != nil {
			return nil, err
		}
		before, _, err := s.element(key, max(from, 1)-1)
		if err != nil {
			return nil, err
		}
		h.count, to = changesOf(newest)-changesOf(before), changed+1
	}
	if o := s.overlay; o != nil {
		h.pending, to, s = o.between(key, from, to), min(to, o.head+1), o.committed
	}
	h.committed = s.balances.Timeline(key, from, to, descending)
	return h, nil
}

// next returns the next change, or false at the end.
func (h *balanceHistory) next() (c change, ok bool, err error) {
	if !h.descending || len(h.pending) == 0 {
		if c, err := h.committed.Next(); err != nil || c.Value != nil {
			return change{c.Index, c.Value}, err == nil, err
		}
	}
	switch last := len(h.pending) - 1; {
	case last < 0:
		return c, false, nil
	case h.descending:
		c, h.pending = h.pending[last].change(), h.pending[:last]
	default:
		c, h.pending = h.pending[0].change(), h.pending[1:]
	}
	return c, true, nil
}

// versions appends the wanted versions in [from, to) of an element that is no balance, newest
// first. wanted becomes true at most once: what comes after the wanted ones is not read.
func (s *store) versions(
	all []change, key []byte, from, to juno.Index, wanted func(change) bool,
) ([]change, error) {
	if from >= to {
		return all, nil
	}
	if s.overlay != nil {
		return s.overlay.versions(all, key, from, to, wanted)
	}
	it, err := s.iterateBy(key, version(to-1), func(txn *badger.Txn) *badger.Iterator {
		return txn.NewKeyIterator(key, badger.IteratorOptions{})
	})
	if err != nil {
		return nil, err
	}
	defer it.Close()
	met := false
	for it.Seek(key); it.Valid(); it.Next() {
		item := it.Item()
		value, err := s.value(item, nil)
		if err != nil {
			return nil, fmt.Errorf("db: read %.40q of %s: %w", key, s.dir, err)
		}
		c := change{indexOf(item.Version()), value}
		if tagsSpill(key, value) {
			c.value = value[1:]
			if all, err = s.appendSpilled(all, key, max(c.index+1, from), to); err != nil {
				return nil, err
			}
		}
		switch {
		case c.index < from:
			return all, s.confirm()
		case c.index >= to: // written twice, around a crash
		case wanted == nil || wanted(c):
			met, all = true, append(all, c)
		case met:
			return all, s.confirm()
		}
		to = min(to, c.index)
	}
	return all, s.confirm()
}
