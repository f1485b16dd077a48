package history

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"sort"
	"sync"
)

// unsortedMax is how many of the newest keys of a buffer a scan looks at one by one.
const unsortedMax = 512

// keyOrder is the byte order of the first keys of a buffer. Readers extend it when they need it, so
// adding a change costs nothing here.
type keyOrder struct {
	mu   sync.Mutex
	keys []uint32 // replaced, never modified
}

// sortedKeys is the keys of a scan, in two sorted lists.
type sortedKeys struct{ older, newer []uint32 }

// take appends the next keys, up to the capacity of the list.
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

// search returns the place of the first of some sorted keys that is not before a name.
func (c *contents) search(keys []uint32, name []byte) int {
	return sort.Search(len(keys), func(i int) bool {
		return bytes.Compare(c.name(keys[i]), name) >= 0
	})
}

// extendOrder returns the order of all keys, given that of the first ones.
func (c *contents) extendOrder(older []uint32) []uint32 {
	newer := make([]sortItem, len(c.keys)-len(older))
	for i := range newer {
		newer[i].key = uint32(len(older) + i)
	}
	c.sortFrom(newer, 0)
	all := make([]uint32, 0, len(c.keys))
	for _, item := range newer {
		if len(older) > 0 {
			n := c.search(older, c.name(item.key))
			all, older = append(all, older[:n]...), older[n:]
		}
		all = append(all, item.key)
	}
	return append(all, older...)
}

// sortItem is a key with eight of its bytes, so that a comparison follows no offset.
type sortItem struct {
	word uint64
	key  uint32
}

// sortFrom sorts keys that agree in their first bytes, eight bytes at a time.
func (c *contents) sortFrom(items []sortItem, offset int) {
	ended := true
	for i := range items {
		var word [8]byte
		if name := c.name(items[i].key); offset < len(name) {
			copy(word[:], name[offset:])
			ended = false
		}
		items[i].word = binary.BigEndian.Uint64(word[:])
	}
	if ended { // they differ in the number of zeros at their ends
		slices.SortFunc(items, func(a, b sortItem) int {
			return cmp.Compare(len(c.name(a.key)), len(c.name(b.key)))
		})
		return
	}
	slices.SortFunc(items, func(a, b sortItem) int { return cmp.Compare(a.word, b.word) })
	for len(items) > 0 {
		n := 1
		for n < len(items) && items[n].word == items[0].word {
			n++
		}
		if n > 1 {
			c.sortFrom(items[:n], offset+8)
		}
		items = items[n:]
	}
}
