package store

import (
	"cmp"
	"errors"
	"fmt"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
)

// Get returns the newest version of key that is not above version, and that version. It returns
// nil if there is none. The value is the caller's.
func (s *Store) Get(key []byte, version uint64) (value []byte, at uint64, err error) {
	txn, err := s.read(key, version)
	if err != nil {
		return nil, 0, err
	}
	defer txn.Discard()
	var item *badger.Item
	errWhole := s.readWhole(func() { item, err = txn.Get(key) })
	if err := cmp.Or(errWhole, s.confirm()); err != nil {
		return nil, 0, err
	}
	if errors.Is(err, badger.ErrKeyNotFound) {
		return nil, 0, nil
	}
	if err == nil {
		value, err = s.value(item, nil)
	}
	if err != nil {
		return nil, 0, fmt.Errorf("db: read %.40q of %s: %w", key, s.dir, err)
	}
	return value, item.Version(), nil
}

// iterator is an iterator of badger's with its transaction.
type iterator struct {
	*badger.Iterator
	txn *badger.Txn
}

// Close releases both.
func (it *iterator) Close() {
	it.Iterator.Close()
	it.txn.Discard()
}

// iterate returns an iterator over the records with o.Prefix, as of a version. It must be closed.
func (s *Store) iterate(version uint64, o badger.IteratorOptions) (*iterator, error) {
	return s.iterateBy(o.Prefix, version, func(txn *badger.Txn) *badger.Iterator {
		return txn.NewIterator(o)
	})
}

// iterateBy is iterate for an iterator that open makes. An iterator keeps the tables that it began
// with, so they need to be whole only then.
func (s *Store) iterateBy(
	prefix []byte, version uint64, open func(*badger.Txn) *badger.Iterator,
) (*iterator, error) {
	txn, err := s.read(prefix, version)
	if err != nil {
		return nil, err
	}
	it := &iterator{txn: txn}
	err = s.readWhole(func() {
		if it.Iterator != nil {
			it.Iterator.Close()
		}
		it.Iterator = open(txn)
	})
	if err != nil {
		if it.Iterator != nil {
			it.Iterator.Close() // not the transaction: it may count one that was never made
		}
		return nil, err
	}
	return it, nil
}

// LastWritten returns the newest entry of which the store has any record.
func (s *Store) LastWritten() juno.Index { return IndexOf(max(s.badger.MaxVersion(), 1)) }
