package history

import (
	"bytes"

	"juno"
)

// source is a table or a buffer, which holds the changes of consecutive log entries.
type source interface {
	// begin returns the first entry.
	begin() juno.Index
	// before returns the newest change of a key up to the entry at; its value is nil if there is
	// none. If all is not nil, before also appends to it, ascending, that change and some of the
	// changes directly before it.
	before(key []byte, at juno.Index, all *[]Change) (Change, error)
	// cursor returns a cursor over the changes that a scan selects.
	cursor(s *scan) cursor
}

// scan selects the changes of the log entries [from, upto] whose keys have the prefix and are not
// before start. single and newest are only hints: a cursor may return more.
type scan struct {
	prefix, start []byte
	from, upto    juno.Index
	single        bool // only the key start
	newest        bool // only the newest change of each key
}

// cursor returns changes in order of key and index, and nil at the end.
type cursor interface{ next() (*Change, error) }

// merge is a cursor that merges several sources, which cover different log entries.
type merge struct {
	heap  []head
	begun bool
}

// head is one cursor of a merge, with its current change.
type head struct {
	cursor cursor
	*Change
}

func newMerge(sources []source, s *scan) *merge {
	m := &merge{heap: make([]head, len(sources))}
	for i, from := range sources {
		m.heap[i].cursor = from.cursor(s)
	}
	return m
}

// next advances the cursor at the top of the heap. The first call advances every cursor, and so
// builds the heap.
func (m *merge) next() (_ *Change, err error) {
	advancing := min(1, len(m.heap))
	if !m.begun {
		advancing, m.begun = len(m.heap), true
	}
	for i := advancing - 1; i >= 0; i-- {
		h := &m.heap[i]
		if h.Change, err = h.cursor.next(); err != nil {
			m.heap = nil
			return nil, err
		}
		if h.Change == nil {
			*h, m.heap = m.heap[len(m.heap)-1], m.heap[:len(m.heap)-1]
		}
		m.sink(i)
	}
	if len(m.heap) == 0 {
		return nil, nil
	}
	return m.heap[0].Change, nil
}

// sink moves the head at position i down the heap, whose least change is at the top.
func (m *merge) sink(i int) {
	less := func(a, b int) bool {
		x, y := m.heap[a].Change, m.heap[b].Change
		order := bytes.Compare(x.Key, y.Key)
		return order < 0 || order == 0 && x.Index < y.Index
	}
	for child := 2*i + 1; child < len(m.heap); i, child = child, 2*child+1 {
		if child+1 < len(m.heap) && less(child+1, child) {
			child++
		}
		if !less(child, i) {
			return
		}
		m.heap[i], m.heap[child] = m.heap[child], m.heap[i]
	}
}

// Cursor reads changes in order of key and index.
type Cursor struct {
	merge  *merge
	newest bool    // return only the newest change of each key
	ahead  *Change // with newest: the first change of the next key
	last   Change
}

// Next returns the next change, which is valid until the next call, or nil at the end.
func (c *Cursor) Next() (*Change, error) { return c.next() }

func (c *Cursor) next() (_ *Change, err error) {
	if !c.newest {
		return c.merge.next()
	}
	if !c.merge.begun {
		c.ahead, err = c.merge.next()
	}
	if c.ahead == nil {
		return nil, err
	}
	c.last.Key = append(c.last.Key[:0], c.ahead.Key...)
	for c.ahead != nil && bytes.Equal(c.ahead.Key, c.last.Key) {
		c.last.Index, c.last.Value = c.ahead.Index, c.ahead.Value
		if c.ahead, err = c.merge.next(); err != nil {
			return nil, err
		}
	}
	return &c.last, nil
}

// State returns the newest change up to an entry of each key from start on that has a prefix.
func (h *History) State(prefix, start []byte, at juno.Index) *Cursor {
	l := h.layers.Load()
	return l.state(l.imageAt(at), bytes.Clone(prefix), bytes.Clone(start), at)
}

// state implements State. It starts from image, which must not be after the entry at.
func (l *layers) state(image *table, prefix, start []byte, at juno.Index) *Cursor {
	if bytes.Compare(start, prefix) < 0 {
		start = prefix
	}
	var sources []source
	if image != nil {
		sources = append(append(sources, image), l.between(image.last+1, at)...)
	}
	s := &scan{prefix: prefix, start: start, upto: at, newest: true}
	return &Cursor{merge: newMerge(sources, s), newest: true}
}

// Changes returns all changes that the log entries [from, upto] made. It reads all their segments
// at once.
func (h *History) Changes(from, upto juno.Index) *Cursor {
	sources := h.layers.Load().between(from, upto)
	return &Cursor{merge: newMerge(sources, &scan{from: from, upto: upto})}
}

// Latest returns the newest change of a key up to an entry; its value is nil if there is none.
func (h *History) Latest(key []byte, at juno.Index) (Change, error) {
	return h.layers.Load().latest(key, at)
}

func (l *layers) latest(key []byte, at juno.Index) (Change, error) {
	image := l.imageAt(at)
	if image == nil {
		return Change{}, nil
	}
	sources := l.between(image.last+1, at)
	for i := len(sources) - 1; i >= 0; i-- {
		if c, err := sources[i].before(key, at, nil); err != nil || c.Value != nil {
			return c, err
		}
	}
	return image.before(key, at, nil)
}
