package store

import (
	"bytes"
	"cmp"
	"slices"
	"sort"

	"juno"
)

// Overlay is what uncommitted entries would write, on top of a store. A store that has one only
// reads: up to head what is committed, and after it the overlay, whatever was really committed
// there and later.
type Overlay struct {
	committed *Store
	head      juno.Index
	Results   map[juno.Index]juno.Result // those that are more than OK
	// records are all versions of the changed elements under their own keys, and records of the
	// indexes. After sort they ascend by key and version.
	Records []Record
}

// NewOverlay returns an empty overlay on the state right after an entry.
func (s *Store) NewOverlay(head juno.Index) *Overlay {
	return &Overlay{committed: s, head: head, Results: make(map[juno.Index]juno.Result)}
}

// Store returns a store that reads through the overlay.
func (o *Overlay) Store() *Store { return &Store{dir: o.committed.dir, overlay: o} }

// Sort makes the records readable. Of several changes of a balance at one index the last stays.
func (o *Overlay) Sort() {
	slices.SortFunc(o.Records, func(a, b Record) int {
		if order := compareRecords(a, b); order != 0 {
			return order
		}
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

// Search returns the place of the first record at or after a key and an index.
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

// element is Store.Element.
func (o *Overlay) element(key []byte, at juno.Index) ([]byte, juno.Index, error) {
	if at > o.head {
		if i := o.Search(key, at+1) - 1; i >= 0 && bytes.Equal(o.Records[i].Key, key) {
			return bytes.Clone(o.Records[i].Value), IndexOf(o.Records[i].Version), nil
		}
	}
	return o.committed.Element(key, min(at, o.head))
}

// versions is Store.Versions.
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

// countedResults is Store.CountedResults.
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

// newWalk is Store.NewWalk.
func (o *Overlay) newWalk(prefix []byte, at juno.Index) *Walk {
	if at <= o.head {
		return o.committed.NewWalk(prefix, at)
	}
	return &Walk{merge: &mergeWalk{
		Overlay: o, prefix: bytes.Clone(prefix), at: at, under: o.committed.NewWalk(prefix, o.head),
	}}
}

// mergeWalk walks an overlay and the committed keys side by side.
type mergeWalk struct {
	*Overlay
	prefix []byte
	at     juno.Index
	under  *Walk
	begun  bool
	more   bool     // under stands on a key
	own    *Record  // of the next key of the overlay; nil at the end
	rest   []Record // of the keys after it
}

// seek is Walk.Seek for w.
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

// next is Walk.Next for w.
func (m *mergeWalk) next(w *Walk) (_ bool, err error) {
	if !m.begun {
		return m.seek(w, m.prefix)
	}
	order := 1 // of the next record against the next committed key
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
	if order >= 0 {
		m.more, err = m.under.Next()
	}
	return err == nil, err
}

// advance moves own to the next key that the overlay has at the index of the walk.
func (m *mergeWalk) advance() {
	for m.own = nil; m.own == nil && len(m.rest) > 0 && bytes.HasPrefix(m.rest[0].Key, m.prefix); {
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
