package history

import (
	"bytes"
	"slices"
	"sort"
	"sync"

	"juno/db/internal/keysort"
)

// unsortedMax is the number of keys of a buffer that may be missing from its keyOrder. Each scan of
// a range of keys filters and sorts those keys itself. If there are more, it extends the order.
const unsortedMax = 512

// keyOrder lists the numbers of a buffer's older keys, sorted by the bytes of the keys. Readers
// extend it when they need it, so adding a change costs nothing here.
type keyOrder struct {
	mu   sync.Mutex
	keys []uint32 // replaced, never modified
}

// sortedKeys has the numbers of the keys that a scan has yet to read, in two sorted lists: older
// comes from the buffer's keyOrder, and newer has the keys that were added since.
type sortedKeys struct{ older, newer []uint32 }

// take removes the least keys from s and appends them to keys, until that slice is at its capacity
// or s is empty.
func (s *sortedKeys) take(keys []uint32, c *contents) []uint32 {
	for len(keys) < cap(keys) && len(s.older)+len(s.newer) > 0 {
		list := &s.older
		if len(s.older) == 0 ||
			len(s.newer) > 0 && bytes.Compare(c.name(s.newer[0]), c.name(s.older[0])) < 0 {
			list = &s.newer
		}
		keys, *list = append(keys, (*list)[0]), (*list)[1:]
	}
	return keys
}

// sorted returns the keys from start on that have a prefix. start is not before the prefix.
func (b *buffer) sorted(start, prefix []byte) (s sortedKeys) {
	b.order.mu.Lock()
	b.mu.RLock()
	c := b.contents // the names of these keys do not change
	b.mu.RUnlock()
	all := b.order.keys
	if len(c.keys)-len(all) > unsortedMax {
		all = c.extendOrder(all)
		b.order.keys = all
	}
	b.order.mu.Unlock()
	for key := uint32(len(all)); int(key) < len(c.keys); key++ {
		if name := c.name(key); bytes.HasPrefix(name, prefix) && bytes.Compare(name, start) >= 0 {
			s.newer = append(s.newer, key)
		}
	}
	slices.SortFunc(s.newer, func(a, b uint32) int { return bytes.Compare(c.name(a), c.name(b)) })
	all = all[c.search(all, start):]
	s.older = all[:sort.Search(len(all), func(i int) bool {
		return !bytes.HasPrefix(c.name(all[i]), prefix)
	})]
	return s
}

// search returns the position of the first of the sorted keys that is not before name.
func (c *contents) search(keys []uint32, name []byte) int {
	return sort.Search(len(keys), func(i int) bool {
		return bytes.Compare(c.name(keys[i]), name) >= 0
	})
}

// extendOrder returns the numbers of all keys in sorted order. older is the sorted list of the keys
// that were added first.
func (c *contents) extendOrder(older []uint32) []uint32 {
	all := make([]uint32, 0, len(c.keys))
	for _, key := range keysort.Order(len(older), len(c.keys), c.name) {
		if len(older) > 0 {
			n := c.search(older, c.name(key))
			all, older = append(all, older[:n]...), older[n:]
		}
		all = append(all, key)
	}
	return append(all, older...)
}
