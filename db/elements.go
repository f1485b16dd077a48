package db

import (
	"bytes"
	"fmt"
	"slices"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/internal/history"
	"juno/db/state"
)

// element returns the value of an element right after the entry at index, and the index of the
// entry that gave it that value; nil if it did not exist. The value must not be modified.
func (s *store) element(key []byte, at juno.Index) (value []byte, changed juno.Index, err error) {
	if s.overlay != nil {
		return s.overlay.element(key, at)
	}
	if isBalance(key) {
		c, err := s.balances.Latest(key, at)
		return c.Value, c.Index, err
	}
	value, found, err := s.get(key, version(at))
	if err != nil || value == nil {
		return nil, 0, err
	}
	later := spills{s: s}
	defer later.close()
	c, err := later.latest(key, change{indexOf(found), value}, at)
	return c.value, c.index, err
}

// manyVersions is from how many versions of a key on it is cheaper to seek to the next key than to
// step over them: a seek costs about as much as two dozen steps.
const manyVersions = 24

// walk iterates over the newest versions of keys at an index, in byte order.
//
// It asks badger for all versions and steps over the older ones itself: otherwise badger would,
// one by one, even where an element has a thousand of them.
type walk struct {
	s     *store
	at    juno.Index
	it    *iterator
	later spills
	// At most one of these is set, in the place of it.
	merge    *mergeWalk // where the store has an overlay
	balances *balanceCursor
	// refused is why there is no iterator.
	refused error

	key     []byte
	value   []byte
	changed juno.Index
	steps   int
}

// newWalk returns a walk over the keys that begin with prefix, which is not empty. It must be
// closed.
func (s *store) newWalk(prefix []byte, at juno.Index) *walk {
	if s.overlay != nil {
		return s.overlay.newWalk(prefix, at)
	}
	if isBalance(prefix) {
		return &walk{s: s, at: at, balances: &balanceCursor{prefix: bytes.Clone(prefix)}}
	}
	return s.newRecordWalk(prefix, at)
}

// balanceCursor is a walk over the history of balances.
type balanceCursor struct {
	prefix []byte
	*history.Cursor
}

// newRecordWalk returns a walk over what badger has under keys that begin with prefix.
func (s *store) newRecordWalk(prefix []byte, at juno.Index) *walk {
	w := &walk{s: s, at: at}
	w.later.s = s
	all := badger.IteratorOptions{AllVersions: true, Prefix: prefix}
	w.it, w.refused = s.iterate(version(at), all)
	return w
}

// close releases the walk.
func (w *walk) close() {
	if w.merge != nil {
		w = w.merge.under
	}
	w.later.close()
	if w.it != nil {
		w.it.Close()
	}
}

// seek goes to the first key at or after key, and reports whether there is one.
func (w *walk) seek(key []byte) (bool, error) {
	if w.merge != nil {
		return w.merge.seek(w, key)
	}
	if b := w.balances; b != nil {
		b.Cursor = w.s.balances.State(b.prefix, key, w.at)
		return w.nextBalance()
	}
	if w.refused != nil {
		return false, w.refused
	}
	w.it.Seek(key)
	return w.take()
}

// next goes to the next key, and reports whether there is one. It begins at the first.
func (w *walk) next() (bool, error) {
	if w.merge != nil {
		return w.merge.next(w)
	}
	if w.balances != nil {
		return w.nextBalance()
	}
	if w.key == nil {
		return w.seek(nil)
	}
	for w.steps = 0; w.steps < manyVersions; w.steps++ {
		w.it.Next()
		if !w.it.Valid() || !bytes.Equal(w.it.Item().Key(), w.key) {
			return w.take()
		}
	}
	return w.seek(append(bytes.Clone(w.key), 0))
}

func (w *walk) nextBalance() (bool, error) {
	if w.balances.Cursor == nil {
		return w.seek(nil)
	}
	c, err := w.balances.Next()
	if c != nil {
		w.key, w.value, w.changed = c.Key, c.Value, c.Index
	}
	return c != nil, err
}

// take reads the item that the iterator stands on.
func (w *walk) take() (bool, error) {
	if err := w.s.confirm(); err != nil || !w.it.Valid() {
		return false, err
	}
	item := w.it.Item()
	w.key = append(w.key[:0], item.Key()...)
	var err error
	if w.value, err = w.s.value(item, w.value[:0]); err != nil {
		return false, fmt.Errorf("db: read %.40q of %s: %w", w.key, w.s.dir, err)
	}
	c, err := w.later.latest(w.key, change{indexOf(item.Version()), w.value}, w.at)
	if err != nil {
		return false, err
	}
	w.value, w.changed = append(w.value[:0], c.value...), c.index
	return true, nil
}

// scan calls yield for every element under prefix right after the entry at index, in byte order.
func (s *store) scan(
	prefix []byte, at juno.Index, yield func(key, value []byte, changed juno.Index) bool,
) error {
	w := s.newWalk(prefix, at)
	defer w.close()
	for {
		ok, err := w.next()
		if err != nil || !ok || !yield(w.key, w.value, w.changed) {
			return err
		}
	}
}

// scanFrom is scan from a key on, which may stand before the first one with the prefix.
func (s *store) scanFrom(
	prefix, from []byte, at juno.Index, yield func(key, value []byte) bool,
) error {
	w := s.newWalk(prefix, at)
	defer w.close()
	ok, err := w.seek(slices.MaxFunc([][]byte{prefix, from}, bytes.Compare))
	for ok && err == nil && yield(w.key, w.value) {
		ok, err = w.next()
	}
	return err
}

// parsed reads an element and parses it; a zero T and false if it did not exist.
func parsed[T any](
	s *store, key []byte, at juno.Index, parse func([]byte) (T, error),
) (v T, found bool, err error) {
	value, _, err := s.element(key, at)
	if err != nil || value == nil {
		return v, false, err
	}
	if v, err = parse(value); err != nil {
		return v, false, s.damaged(fmt.Errorf("element %.80q: %w", key, err))
	}
	return v, true, nil
}

// keyOfElement takes the key of an element from the store apart.
func (s *store) keyOfElement(key []byte) (state.ElementKey, error) {
	k, err := state.ParseKey(key)
	if err != nil {
		return k, s.damaged(err)
	}
	return k, nil
}
