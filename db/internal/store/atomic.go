package store

import (
	"cmp"
	"fmt"

	"juno"
)

// The commands of an atomic batch are executed and stored one by one, as others are. No reader
// sees a part of them, because the ledger publishes no position inside such a batch, and reads the
// end of the batch for an index inside it.

// AppendAtomicKey appends the key of the atomic batch that ends with an entry.
func AppendAtomicKey(b []byte, last juno.Index) []byte {
	return juno.AppendU64(append(b, spaceAtomic), uint64(last))
}

// AtomicBatch returns the first atomic batch that ends at or after an entry, among those whose head
// is at or before upto; zeros if there is none.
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
