package db

import (
	"bytes"
	"cmp"
	"slices"
	"sort"

	"juno"
)

// overlay is what uncommitted entries would write, on top of a store. A store that has one only
// reads: up to head what is committed, and after it the overlay, whatever was really committed
// there and later.
type overlay struct {
	committed *store
	head      juno.Index
	results   map[juno.Index]juno.Result // those that are more than OK
	// records are all versions of the changed elements under their own keys, and records of the
	// indexes. After sort they ascend by key and version.
	records []record
}

// newOverlay returns an empty overlay on the state right after an entry.
func (s *store) newOverlay(head juno.Index) *overlay {
	return &overlay{committed: s, head: head, results: make(map[juno.Index]juno.Result)}
}

// asStore returns a store that reads through the overlay.
func (o *overlay) asStore() *store { return &store{dir: o.committed.dir, overlay: o} }

// sort makes the records readable. Of several changes of a balance at one index the last stays.
func (o *overlay) sort() {
	slices.SortFunc(o.records, func(a, b record) int {
		if order := compareRecords(a, b); order != 0 {
			return order
		}
		return cmp.Compare(changesOf(b.value), changesOf(a.value))
	})
	o.records = slices.CompactFunc(o.records, func(a, b record) bool {
		return a.version == b.version && bytes.Equal(a.key, b.key)
	})
}

func compareRecords(a, b record) int {
	if order := bytes.Compare(a.key, b.key); order != 0 {
		return order
	}
	return cmp.Compare(a.version, b.version)
}

func (r *record) change() change { return change{indexOf(r.version), r.value} }

// search returns the place of the first record at or after a key and an index.
func (o *overlay) search(key []byte, index juno.Index) int {
	wanted := record{key: key, version: version(index)}
	i, _ := slices.BinarySearchFunc(o.records, wanted, compareRecords)
	return i
}

// between returns the versions of a key in the entries [from, to), oldest first.
func (o *overlay) between(key []byte, from, to juno.Index) []record {
	if to <= max(from, o.head+1) {
		return nil
	}
	return o.records[o.search(key, from):o.search(key, to)]
}

// element is store.element.
func (o *overlay) element(key []byte, at juno.Index) ([]byte, juno.Index, error) {
	if at > o.head {
		if i := o.search(key, at+1) - 1; i >= 0 && bytes.Equal(o.records[i].key, key) {
			return bytes.Clone(o.records[i].value), indexOf(o.records[i].version), nil
		}
	}
	return o.committed.element(key, min(at, o.head))
}

// versions is store.versions.
func (o *overlay) versions(
	all []change, key []byte, from, to juno.Index, wanted func(change) bool,
) ([]change, error) {
	for _, r := range slices.Backward(o.between(key, from, to)) {
		if c := r.change(); wanted == nil || wanted(c) {
			all = append(all, c)
		}
	}
	return o.committed.versions(all, key, from, min(to, o.head+1), wanted)
}

// countedResults is store.countedResults.
func (o *overlay) countedResults(
	from, to juno.Index, count func(bytes int) error,
) (map[juno.Index]juno.Result, error) {
	all, err := o.committed.countedResults(from, min(to, o.head+1), count)
	for index := max(from, o.head+1); index < to && err == nil; index++ {
		if r, ok := o.results[index]; ok {
			if all == nil {
				all = make(map[juno.Index]juno.Result)
			}
			all[index], err = r, count(resultBytes(&r))
		}
	}
	return all, err
}

// newWalk is store.newWalk.
func (o *overlay) newWalk(prefix []byte, at juno.Index) *walk {
	if at <= o.head {
		return o.committed.newWalk(prefix, at)
	}
	return &walk{merge: &mergeWalk{
		overlay: o, prefix: bytes.Clone(prefix), at: at, under: o.committed.newWalk(prefix, o.head),
	}}
}

// mergeWalk walks an overlay and the committed keys side by side.
type mergeWalk struct {
	*overlay
	prefix []byte
	at     juno.Index
	under  *walk
	begun  bool
	more   bool     // under stands on a key
	own    *record  // of the next key of the overlay; nil at the end
	rest   []record // of the keys after it
}

// seek is walk.seek for w.
func (m *mergeWalk) seek(w *walk, key []byte) (_ bool, err error) {
	if bytes.Compare(key, m.prefix) < 0 {
		key = m.prefix
	}
	m.begun = true
	m.rest = m.records[m.search(key, 0):]
	m.advance()
	if m.more, err = m.under.seek(key); err != nil {
		return false, err
	}
	return m.next(w)
}

// next is walk.next for w.
func (m *mergeWalk) next(w *walk) (_ bool, err error) {
	if !m.begun {
		return m.seek(w, m.prefix)
	}
	order := 1 // of the next record against the next committed key
	if m.own != nil {
		if order = -1; m.more {
			order = bytes.Compare(m.own.key, m.under.key)
		}
	} else if !m.more {
		return false, nil
	}
	key, value, changed := m.under.key, m.under.value, m.under.changed
	if order <= 0 {
		key, value, changed = m.own.key, m.own.value, indexOf(m.own.version)
		m.advance()
	}
	w.key, w.value, w.changed = append(w.key[:0], key...), append(w.value[:0], value...), changed
	if order >= 0 {
		m.more, err = m.under.next()
	}
	return err == nil, err
}

// advance moves own to the next key that the overlay has at the index of the walk.
func (m *mergeWalk) advance() {
	for m.own = nil; m.own == nil && len(m.rest) > 0 && bytes.HasPrefix(m.rest[0].key, m.prefix); {
		all, n := m.rest, 1
		if len(all) > 1 && bytes.Equal(all[1].key, all[0].key) { // most keys have one version
			key := all[0].key
			n = sort.Search(len(all), func(i int) bool { return !bytes.Equal(all[i].key, key) })
		}
		if i := sort.Search(n, func(i int) bool { return all[i].version > version(m.at) }); i > 0 {
			m.own = &all[i-1]
		}
		m.rest = all[n:]
	}
}
