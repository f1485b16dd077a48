package store

import (
	"bytes"
	"fmt"
	"slices"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/internal/history"
	"juno/db/internal/references"
	"juno/db/state"
)

// Element returns the value of an element right after the entry at, and the index of the entry that
// gave it that value. The value is nil if the element did not exist. It must not be modified.
func (s *Store) Element(key []byte, at juno.Index) (value []byte, changed juno.Index, err error) {
	if s.overlay != nil {
		return s.overlay.element(key, at)
	}
	if IsBalance(key) {
		c, err := s.Balances.Latest(key, at)
		return c.Value, c.Index, err
	}
	if f, filed := FileSetOf(key); filed {
		return s.filedElement(f, key, at)
	}
	value, found, err := s.Get(key, Version(at))
	if err != nil || value == nil {
		return nil, 0, err
	}
	// Newer changes may have been spilled to keys of their own (spill.go).
	later := spills{s: s}
	defer later.close()
	c, err := later.latest(key, Change{IndexOf(found), value}, at)
	return c.Value, c.Index, err
}

// manyVersions is the number of versions of a key at which seeking to the next key becomes cheaper
// than stepping over them. A seek costs about as much as two dozen steps.
const manyVersions = 24

// Walk iterates over keys in byte order, and returns the newest version of each as of an index.
//
// It asks badger for all versions and skips the older ones itself. Badger would step over them one
// by one, even if an element has a thousand versions.
type Walk struct {
	s     *Store
	at    juno.Index
	it    *iterator
	later spills
	// At most one of the next three fields is set. The iterator w.it is then nil.
	merge      *mergeWalk // for a store with an overlay
	balances   *balanceCursor
	references *references.Cursor
	// refused is the error that prevented the creation of the iterator.
	refused error

	// Key and Value are the current record, and are valid until the walk moves. Changed is the
	// entry that wrote the value.
	Key     []byte
	Value   []byte
	Changed juno.Index
	steps   int
	tagged  bool // whether later changes may be spilled after badger's current record
}

// NewWalk returns a walk over the keys that begin with prefix, which is not empty. It must be
// closed.
func (s *Store) NewWalk(prefix []byte, at juno.Index) *Walk {
	if s.overlay != nil {
		return s.overlay.newWalk(prefix, at)
	}
	if IsBalance(prefix) {
		return &Walk{s: s, at: at, balances: &balanceCursor{prefix: bytes.Clone(prefix)}}
	}
	if f, filed := FileSetOf(prefix); filed {
		return &Walk{s: s, at: at, references: s.files[f].State(prefix, at)}
	}
	return s.NewRecordWalk(prefix, at)
}

// balanceCursor is a walk over the history of balances.
type balanceCursor struct {
	prefix []byte
	*history.Cursor
}

// NewRecordWalk returns a walk over badger's own records whose keys begin with prefix. It ignores
// the history of balances and the sorted files.
func (s *Store) NewRecordWalk(prefix []byte, at juno.Index) *Walk {
	w := &Walk{s: s, at: at}
	w.later.s = s
	all := badger.IteratorOptions{AllVersions: true, Prefix: prefix}
	w.it, w.refused = s.iterate(Version(at), all)
	return w
}

// Close releases the walk.
func (w *Walk) Close() {
	if w.merge != nil {
		w = w.merge.under
	}
	w.later.close()
	if w.it != nil {
		w.it.Close()
	}
	if w.references != nil {
		w.references.Close()
	}
}

// Seek goes to the first key at or after key, and reports whether there is one.
func (w *Walk) Seek(key []byte) (bool, error) {
	if w.merge != nil {
		return w.merge.seek(w, key)
	}
	if b := w.balances; b != nil {
		b.Cursor = w.s.Balances.State(b.prefix, key, w.at)
		return w.nextBalance()
	}
	if w.references != nil {
		w.references.Seek(key)
		return w.nextReference()
	}
	if w.refused != nil {
		return false, w.refused
	}
	w.it.Seek(key)
	return w.take()
}

// Next goes to the next key, and reports whether there is one. On a new walk it goes to the first
// key.
func (w *Walk) Next() (bool, error) { return w.NextPassing(nil) }

// NextPassing is like Next, and gives earlier versions of the key that it leaves to passed, which
// may be nil. They come newest first and without gaps, but may end anywhere, because the walk reads
// only those that it steps over anyway. passed owns their values.
func (w *Walk) NextPassing(passed func(Change)) (bool, error) {
	if w.merge != nil {
		return w.merge.next(w)
	}
	if w.balances != nil {
		return w.nextBalance()
	}
	if w.references != nil {
		return w.nextReference()
	}
	if w.Key == nil {
		return w.Seek(nil)
	}
	for w.steps = 0; w.steps < manyVersions; w.steps++ {
		w.it.Next()
		if !w.it.Valid() || !bytes.Equal(w.it.Item().Key(), w.Key) {
			return w.take()
		}
		if passed == nil || w.tagged {
			continue
		}
		item := w.it.Item()
		value, err := w.s.value(item, nil)
		if err != nil {
			return false, fmt.Errorf("db: read %.40q of %s: %w", w.Key, w.s.dir, err)
		}
		// The changes that were spilled after a tagged record would be a gap.
		if w.tagged = tagsSpill(w.Key, value); !w.tagged {
			passed(Change{IndexOf(item.Version()), value})
		}
	}
	// The key has many versions. Seek to the smallest key after it.
	return w.Seek(append(bytes.Clone(w.Key), 0))
}

func (w *Walk) nextBalance() (bool, error) {
	if w.balances.Cursor == nil {
		return w.Seek(nil)
	}
	c, err := w.balances.Next()
	if c != nil {
		w.Key, w.Value, w.Changed = c.Key, c.Value, c.Index
	}
	return c != nil, err
}

// take copies the iterator's current record into the walk, or a newer spilled change of its key.
func (w *Walk) take() (bool, error) {
	if !w.it.Valid() {
		return false, w.it.err
	}
	item := w.it.Item()
	w.Key = append(w.Key[:0], item.Key()...)
	var err error
	if w.Value, err = w.s.value(item, w.Value[:0]); err != nil {
		return false, fmt.Errorf("db: read %.40q of %s: %w", w.Key, w.s.dir, err)
	}
	w.tagged = tagsSpill(w.Key, w.Value)
	c, err := w.later.latest(w.Key, Change{IndexOf(item.Version()), w.Value}, w.at)
	if err != nil {
		return false, err
	}
	w.Value, w.Changed = append(w.Value[:0], c.Value...), c.Index
	return true, nil
}

// Scan calls yield for every element with a prefix as of the entry at, in byte order, until yield
// returns false.
func (s *Store) Scan(
	prefix []byte, at juno.Index, yield func(key, value []byte, changed juno.Index) bool,
) error {
	w := s.NewWalk(prefix, at)
	defer w.Close()
	for {
		ok, err := w.Next()
		if err != nil || !ok || !yield(w.Key, w.Value, w.Changed) {
			return err
		}
	}
}

// ScanFrom is like Scan, but begins at the key from, which may precede the first key with the
// prefix.
func (s *Store) ScanFrom(
	prefix, from []byte, at juno.Index, yield func(key, value []byte) bool,
) error {
	w := s.NewWalk(prefix, at)
	defer w.Close()
	ok, err := w.Seek(slices.MaxFunc([][]byte{prefix, from}, bytes.Compare))
	for ok && err == nil && yield(w.Key, w.Value) {
		ok, err = w.Next()
	}
	return err
}

// Parsed reads an element and parses it. It returns a zero T and false if the element did not
// exist, and ErrDamaged if parse fails.
func Parsed[T any](
	s *Store, key []byte, at juno.Index, parse func([]byte) (T, error),
) (v T, found bool, err error) {
	value, _, err := s.Element(key, at)
	if err != nil || value == nil {
		return v, false, err
	}
	if v, err = parse(value); err != nil {
		return v, false, s.Damaged(fmt.Errorf("element %.80q: %w", key, err))
	}
	return v, true, nil
}

// KeyOfElement parses the key of a stored element. A malformed key is ErrDamaged.
func (s *Store) KeyOfElement(key []byte) (state.ElementKey, error) {
	k, err := state.ParseKey(key)
	if err != nil {
		return k, s.Damaged(err)
	}
	return k, nil
}

// KeyRecords returns the records of the clients' signing keys as of an entry, in the order of their
// ids.
func (s *Store) KeyRecords(at juno.Index) ([]juno.KeyRecord, error) {
	var all []juno.KeyRecord
	var failed error
	err := s.Scan([]byte{byte(state.KindKey)}, at, func(key, value []byte, _ juno.Index) bool {
		r, err := state.ParseKeyRecord(value)
		if err != nil {
			failed = s.Damaged(fmt.Errorf("key record %.80q: %w", key, err))
			return false
		}
		all = append(all, r)
		return true
	})
	if failed != nil {
		return nil, failed
	}
	return all, err
}

// State is the stored state right after an entry. It implements state.View.
type State struct {
	store *Store
	at    juno.Index
}

// StateAt returns the state right after an entry. Only a sync point has session elements.
func (s *Store) StateAt(at juno.Index) State { return State{s, at} }

// Get returns the value of an element.
func (v State) Get(key []byte) ([]byte, error) {
	value, _, err := v.store.Element(key, v.at)
	return value, err
}

// Scan calls yield for the elements under a prefix.
func (v State) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	return v.store.ScanFrom(prefix, from, v.at, yield)
}
