package db

import (
	"bytes"
	"slices"

	"juno"
)

// overlay is what one uncommitted entry would write, on top of a store. A store that has one only
// reads: up to the entry before index what is committed, and at index the overlay, whatever was
// really committed there and later.
type overlay struct {
	committed *store
	index     juno.Index
	result    juno.Result
	// records are the changed elements under their own keys, and records of the indexes, in order
	// of their keys.
	records []record
}

// add notes records. No key may come twice.
func (o *overlay) add(records []record) {
	o.records = append(o.records, records...)
	slices.SortFunc(o.records, func(a, b record) int { return bytes.Compare(a.key, b.key) })
}

// search returns the place of the first record at or after a key, and whether it has that key.
func (o *overlay) search(key []byte) (int, bool) {
	return slices.BinarySearchFunc(o.records, key, func(r record, key []byte) int {
		return bytes.Compare(r.key, key)
	})
}

// element is store.element.
func (o *overlay) element(key []byte, at juno.Index) ([]byte, juno.Index, error) {
	if i, ok := o.search(key); ok && at >= o.index {
		return bytes.Clone(o.records[i].value), o.index, nil
	}
	return o.committed.element(key, min(at, o.index-1))
}

// versions is store.versions.
func (o *overlay) versions(
	all []change, key []byte, from, to juno.Index, wanted func(change) bool,
) ([]change, error) {
	c := change{index: o.index}
	if i, ok := o.search(key); ok {
		c.value = o.records[i].value
	}
	if c.value != nil && from <= o.index && o.index < to && (wanted == nil || wanted(c)) {
		all = append(all, c)
	}
	return o.committed.versions(all, key, from, min(to, o.index), wanted)
}

// countedResults is store.countedResults.
func (o *overlay) countedResults(
	from, to juno.Index, count func(bytes int) error,
) (map[juno.Index]juno.Result, error) {
	all, err := o.committed.countedResults(from, min(to, o.index), count)
	if err != nil || o.index < from || o.index >= to {
		return all, err
	}
	if all == nil {
		all = make(map[juno.Index]juno.Result)
	}
	all[o.index] = o.result
	return all, count(resultBytes(&o.result))
}

// newWalk is store.newWalk.
func (o *overlay) newWalk(prefix []byte, at juno.Index) *walk {
	if at < o.index {
		return o.committed.newWalk(prefix, at)
	}
	return &walk{merge: &mergeWalk{
		overlay: o, prefix: bytes.Clone(prefix), under: o.committed.newWalk(prefix, o.index-1),
	}}
}

// mergeWalk walks an overlay and the committed keys side by side.
type mergeWalk struct {
	*overlay
	prefix []byte
	under  *walk
	begun  bool
	more   bool // under stands on a key
	place  int  // of the record that comes next
}

// seek is walk.seek for w.
func (m *mergeWalk) seek(w *walk, key []byte) (_ bool, err error) {
	if bytes.Compare(key, m.prefix) < 0 {
		key = m.prefix
	}
	m.begun = true
	m.place, _ = m.search(key)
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
	if m.place < len(m.records) && bytes.HasPrefix(m.records[m.place].key, m.prefix) {
		if order = -1; m.more {
			order = bytes.Compare(m.records[m.place].key, m.under.key)
		}
	} else if !m.more {
		return false, nil
	}
	key, value, changed := m.under.key, m.under.value, m.under.changed
	if order <= 0 {
		key, value, changed = m.records[m.place].key, m.records[m.place].value, m.index
		m.place++
	}
	w.key, w.value, w.changed = append(w.key[:0], key...), append(w.value[:0], value...), changed
	if order >= 0 {
		m.more, err = m.under.next()
	}
	return err == nil, err
}
