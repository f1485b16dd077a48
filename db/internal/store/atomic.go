package store

import (
	"cmp"
	"fmt"

	"juno"
)

// The commands of an atomic batch are consecutive entries of the log, the first of which is the
// batch's head. They are stored one by one, like other commands. Still no reader sees a part of the
// batch: the ledger publishes no position inside it, and a read at an index inside it, after the
// head, gets the state at its end. The records in this file let the ledger find that end.

// AppendAtomicKey appends the key of the atomic batch that ends with an entry.
func AppendAtomicKey(b []byte, last juno.Index) []byte {
	return juno.AppendU64(append(b, spaceAtomic), uint64(last))
}

// AtomicBatch returns the head and the last entry of the first atomic batch that ends at or after
// the entry from. It considers only the batches whose head is at or before upto, and returns zeros
// if there is none.
func (s *Store) AtomicBatch(from, upto juno.Index) (head, last juno.Index, err error) {
	w := s.NewWalk([]byte{spaceAtomic}, upto)
	defer w.Close()
	if ok, err := w.Seek(AppendAtomicKey(nil, from)); err != nil || !ok {
		return 0, 0, err
	}
	key, value := juno.NewDecoder(w.Key[1:]), juno.NewDecoder(w.Value)
	head, last = juno.Index(value.U64()), juno.Index(key.U64())
	if err := cmp.Or(key.Done(), value.Done()); err != nil {
		return 0, 0, s.Damaged(fmt.Errorf("atomic batch %.80q: %w", w.Key, err))
	}
	return head, last, nil
}
