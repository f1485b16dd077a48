package references

import (
	"cmp"
	"slices"
)

// newerMax is from how many records on the newer list is merged into the older one.
const newerMax = 4096

// sortedLists are the records of a buffer in two lists, each with its starts in order. With one, a
// scan after each write would copy all of it. The lists are replaced, and never modified.
type sortedLists struct{ older, newer contents }

// inOrder returns at least the records of a copy of the contents, sorted. It sorts only those that
// no earlier call has, and needs no other lock.
func (b *buffer) inOrder(now contents) sortedLists {
	b.sorting.Lock()
	defer b.sorting.Unlock()
	s := &b.sorted
	if known := len(s.older.starts) + len(s.newer.starts); known < len(now.starts) {
		s.older.records = now.records // lets go of memory that the buffer has outgrown
		s.newer = now.merge(s.newer.starts, now.sort(now.starts[known:]))
		if len(s.newer.starts) >= newerMax {
			*s = sortedLists{older: now.merge(s.older.starts, s.newer.starts)}
		}
	}
	return *s
}

// merge returns the records of two sorted lists as one.
func (c *contents) merge(old, added []uint32) contents {
	if len(old) == 0 {
		return contents{c.records, added}
	}
	all := make([]uint32, 0, len(old)+len(added))
	for _, start := range added {
		r := c.at(start)
		n := c.search(old, r.Key, r.Index)
		all, old = append(append(all, old[:n]...), start), old[n:]
	}
	return contents{c.records, append(all, old...)}
}

// sortKey stands for a record while it is sorted, with eight bytes of its key.
type sortKey struct {
	head  uint64
	start uint32
}

func (c *contents) sort(starts []uint32) []uint32 {
	keys, sorted := make([]sortKey, len(starts)), make([]uint32, len(starts))
	for i, start := range starts {
		keys[i].start = start
	}
	c.sortFrom(keys, 0)
	for i := range keys {
		sorted[i] = keys[i].start
	}
	return sorted
}

// sortFrom sorts records whose keys agree in their first bytes, eight bytes at a time.
func (c *contents) sortFrom(keys []sortKey, offset int) {
	const few = 4
	longest := 0
	for i := 0; i < len(keys) && len(keys) > few; i++ {
		key := c.at(keys[i].start).Key
		keys[i].head, longest = head(key[min(offset, len(key)):]), max(longest, len(key))
	}
	if longest <= offset { // they are few, or differ only in trailing zeros and in their entries
		slices.SortFunc(keys, func(a, b sortKey) int {
			first, second := c.at(a.start), c.at(b.start)
			return first.compare(second.Key, second.Index)
		})
		return
	}
	slices.SortFunc(keys, func(a, b sortKey) int { return cmp.Compare(a.head, b.head) })
	for len(keys) > 0 {
		n := 1
		for n < len(keys) && keys[n].head == keys[0].head {
			n++
		}
		if n > 1 {
			c.sortFrom(keys[:n], offset+8)
		}
		keys = keys[n:]
	}
}
