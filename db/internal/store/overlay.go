package store

import (
	"bytes"
	"cmp"
	"slices"
	"sort"

	"juno"
)

// Overlay holds the writes of uncommitted entries, on top of a store. A store with an overlay is
// read-only. Up to the entry head it shows the committed state. After head it shows the overlay,
// and ignores any entries that were really committed there.
type Overlay struct {
	committed *Store
	head      juno.Index
	// Results has the results of the uncommitted entries, except those that equal Accepted, the
	// plain result of a command that succeeded.
	Results map[juno.Index]juno.Result
	// Records has all versions of the changed elements under their own keys, and records of the
	// indexes. After Sort they ascend by key and version.
	Records []Record
}

// NewOverlay returns an empty overlay on the state right after an entry.
func (s *Store) NewOverlay(head juno.Index) *Overlay {
	return &Overlay{committed: s, head: head, Results: make(map[juno.Index]juno.Result)}
}

// Store returns a store that reads through the overlay.
func (o *Overlay) Store() *Store { return &Store{dir: o.committed.dir, overlay: o} }

// Sort sorts the records, and must be called before the overlay is read. If one entry has changed a
// balance several times, only the last change is kept.
func (o *Overlay) Sort() {
	slices.SortFunc(o.Records, func(a, b Record) int {
		if order := compareRecords(a, b); order != 0 {
			return order
		}
		// Put the change with the highest counter (see ChangesOf) first, because CompactFunc keeps
		// the first.
		return cmp.Compare(ChangesOf(b.Value), ChangesOf(a.Value))
	})
	o.Records = slices.CompactFunc(o.Records, func(a, b Record) bool {
		return a.Version == b.Version && bytes.Equal(a.Key, b.Key)
	})
}

func compareRecords(a, b Record) int {
	if order := bytes.Compare(a.Key, b.Key); order != 0 {
		return order
	}
	return cmp.Compare(a.Version, b.Version)
}

func (r *Record) change() Change { return Change{IndexOf(r.Version), r.Value} }

// Search returns the position in Records of the first record at or after a key and an index.
func (o *Overlay) Search(key []byte, index juno.Index) int {
	wanted := Record{Key: key, Version: Version(index)}
	i, _ := slices.BinarySearchFunc(o.Records, wanted, compareRecords)
	return i
}

// between returns the versions of a key in the entries [from, to), oldest first.
func (o *Overlay) between(key []byte, from, to juno.Index) []Record {
	if to <= max(from, o.head+1) {
		return nil
	}
	return o.Records[o.Search(key, from):o.Search(key, to)]
}

// element implements Store.Element for a store with this overlay.
func (o *Overlay) element(key []byte, at juno.Index) ([]byte, juno.Index, error) {
	// The record before the first one after at is the key's newest change, if the overlay has any.
	if at > o.head {
		if i := o.Search(key, at+1) - 1; i >= 0 && bytes.Equal(o.Records[i].Key, key) {
			return bytes.Clone(o.Records[i].Value), IndexOf(o.Records[i].Version), nil
		}
	}
	return o.committed.Element(key, min(at, o.head))
}

// versions implements Store.Versions for a store with this overlay.
func (o *Overlay) versions(
	all []Change, key []byte, from, to juno.Index, wanted func(Change) bool,
) ([]Change, error) {
	for _, r := range slices.Backward(o.between(key, from, to)) {
		if c := r.change(); wanted == nil || wanted(c) {
			all = append(all, c)
		}
	}
	return o.committed.Versions(all, key, from, min(to, o.head+1), wanted)
}

// countedResults implements Store.CountedResults for a store with this overlay.
func (o *Overlay) countedResults(
	from, to juno.Index, count func(bytes int) error,
) (map[juno.Index]juno.Result, error) {
	all, err := o.committed.CountedResults(from, min(to, o.head+1), count)
	for index := max(from, o.head+1); index < to && err == nil; index++ {
		if r, ok := o.Results[index]; ok {
			if all == nil {
				all = make(map[juno.Index]juno.Result)
			}
			all[index], err = r, count(ResultBytes(&r))
		}
	}
	return all, err
}

// newWalk implements Store.NewWalk for a store with this overlay.
func (o *Overlay) newWalk(prefix []byte, at juno.Index) *Walk {
	if at <= o.head {
		return o.committed.NewWalk(prefix, at)
	}
	return &Walk{merge: &mergeWalk{
		Overlay: o, prefix: bytes.Clone(prefix), at: at, under: o.committed.NewWalk(prefix, o.head),
	}}
}

// mergeWalk merges the keys of an overlay with the committed keys. If both have a key, the
// overlay's value is shown.
type mergeWalk struct {
	*Overlay
	prefix []byte
	at     juno.Index
	// under is the walk over the committed keys.
	under *Walk
	// begun is set by the first seek.
	begun bool
	// more is true while under is positioned at a key.
	more bool
	// own is the overlay's next record to show, or nil at the overlay's end.
	own *Record
	// rest are the overlay's records of the keys after own.
	rest []Record
}

// seek implements Walk.Seek, and sets the current record of w.
func (m *mergeWalk) seek(w *Walk, key []byte) (_ bool, err error) {
	if bytes.Compare(key, m.prefix) < 0 {
		key = m.prefix
	}
	m.begun = true
	m.rest = m.Records[m.Search(key, 0):]
	m.advance()
	if m.more, err = m.under.Seek(key); err != nil {
		return false, err
	}
	return m.next(w)
}

// next implements Walk.Next, and sets the current record of w.
func (m *mergeWalk) next(w *Walk) (_ bool, err error) {
	if !m.begun {
		return m.seek(w, m.prefix)
	}
	// order compares the overlay's next key with the next committed key. A side that has ended
	// counts as the greater.
	order := 1
	if m.own != nil {
		if order = -1; m.more {
			order = bytes.Compare(m.own.Key, m.under.Key)
		}
	} else if !m.more {
		return false, nil
	}
	key, value, changed := m.under.Key, m.under.Value, m.under.Changed
	if order <= 0 {
		key, value, changed = m.own.Key, m.own.Value, IndexOf(m.own.Version)
		m.advance()
	}
	w.Key, w.Value, w.Changed = append(w.Key[:0], key...), append(w.Value[:0], value...), changed
	// The committed key was either shown, or hidden by the overlay's record of the same key.
	if order >= 0 {
		m.more, err = m.under.Next()
	}
	return err == nil, err
}

// advance sets m.own to the newest version of the overlay's next key, as of the walk's index. It
// passes over the keys that have only later versions.
func (m *mergeWalk) advance() {
	for m.own = nil; m.own == nil && len(m.rest) > 0 && bytes.HasPrefix(m.rest[0].Key, m.prefix); {
		// n is the number of versions of the next key.
		all, n := m.rest, 1
		if len(all) > 1 && bytes.Equal(all[1].Key, all[0].Key) { // most keys have one version
			key := all[0].Key
			n = sort.Search(len(all), func(i int) bool { return !bytes.Equal(all[i].Key, key) })
		}
		if i := sort.Search(n, func(i int) bool { return all[i].Version > Version(m.at) }); i > 0 {
			m.own = &all[i-1]
		}
		m.rest = all[n:]
	}
}
