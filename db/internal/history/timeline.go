package history

import (
	"bytes"
	"slices"
	"sort"

	"juno"
)

// chunkChanges is about how many changes of a key a Timeline reads at a time.
const chunkChanges = 256

// Timeline reads the changes of one key, in the order of the log or in reverse. It reads a chunk of
// them at a time from one source, which is a segment or a buffer, and narrows [from, to) as it
// goes.
type Timeline struct {
	h          *History
	key        []byte
	from, to   juno.Index // the entries that are left to read
	descending bool
	chunk      []Change // the changes read ahead, in the order in which they are returned
	used       int      // how many of them have been returned
}

// Timeline returns the changes that the entries [from, to) made to a key.
func (h *History) Timeline(key []byte, from, to juno.Index, descending bool) *Timeline {
	from = max(from, h.layers.Load().sources[0].begin())
	return &Timeline{h: h, key: key, from: from, to: to, descending: descending}
}

// Next returns the next change; its value is nil at the end.
func (t *Timeline) Next() (Change, error) {
	for t.used == len(t.chunk) {
		if t.from >= t.to {
			return Change{}, nil
		}
		t.chunk, t.used = t.chunk[:0], 0
		load := t.loadOldest
		if t.descending {
			load = t.loadNewest
		}
		if err := load(t.h.layers.Load()); err != nil {
			return Change{}, err
		}
	}
	t.used++
	return t.chunk[t.used-1], nil
}

// loadNewest fills t.chunk with the newest changes in [from, to), or skips entries that have none.
func (t *Timeline) loadNewest(l *layers) error {
	s := l.sources[l.sourceAt(t.to-1)]
	// The call appends the key's newest change up to and including t.to-1 to the chunk, preceded by
	// some of the changes directly before it.
	if _, err := s.before(t.key, t.to-1, &t.chunk); err != nil {
		return err
	}
	if len(t.chunk) == 0 {
		// This source has no change left. Continue at the newest change before it. If there is
		// none, c.Index is 0 and the range becomes empty.
		c, err := l.latest(t.key, s.begin()-1)
		t.to = min(c.Index+1, s.begin())
		return err
	}
	t.to = t.chunk[0].Index
	t.chunk = slices.DeleteFunc(t.chunk, func(c Change) bool { return c.Index < t.from })
	slices.Reverse(t.chunk)
	return nil
}

// loadOldest fills t.chunk with the oldest changes in [from, to), or skips entries that have none.
func (t *Timeline) loadOldest(l *layers) error {
	i := l.sourceAt(t.from)
	changes := l.sources[i].cursor(&scan{
		prefix: t.key, start: t.key, from: t.from, upto: t.to - 1, single: true,
	})
	for len(t.chunk) < chunkChanges {
		c, err := changes.next()
		if err != nil {
			return err
		}
		if c == nil || !bytes.Equal(c.Key, t.key) {
			return t.leave(l, i)
		}
		t.chunk, t.from = append(t.chunk, Change{t.key, c.Index, c.Value}), c.Index+1
	}
	return nil
}

// leave moves t.from past the source at the given position in l.sources. If that source had no
// change of the key and ends at an image, leave also uses the later images to skip the entries in
// which the key did not change. So a rarely used account does not cost a read of every segment.
func (t *Timeline) leave(l *layers, source int) (err error) {
	if source+1 == len(l.sources) {
		t.from = t.to
		return nil
	}
	t.from = l.sources[source+1].begin()
	// later has the images at the entries [t.from, t.to).
	later := l.images[l.imagesUpto(t.from-1):max(l.imagesUpto(t.to-1), l.imagesUpto(t.from-1))]
	// Search the images only if an image ends exactly where the source does, and the source has
	// added nothing to the chunk.
	if len(t.chunk) > 0 || l.imageAt(t.from-1).last != t.from-1 {
		return nil
	}
	// Each image has the key's newest change up to its entry. As long as that change is before
	// t.from, the key has not changed since. A binary search counts the images for which that
	// holds, and the timeline continues after the last of them.
	unchanged := sort.Search(len(later), func(i int) bool {
		var c Change
		if err == nil {
			c, err = later[i].before(t.key, later[i].last, nil)
		}
		return c.Index >= t.from
	})
	if unchanged > 0 {
		t.from = later[unchanged-1].last + 1
	}
	return err
}
