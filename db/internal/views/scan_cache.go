package views

import (
	"juno"
	"juno/internal/access/budget"
)

// A long scan meets the same accounts, balances and pending entries again and again, and a lookup
// in the store costs as much as twenty rows. So a scan keeps what it has read, in a scanCache. What
// it keeps may change along the log, which versioned follows.

const (
	// scanCacheBytesMax bounds the memory of one scanCache. It allows for about 170,000 balances.
	scanCacheBytesMax = 32 << 20
	// scanCacheStepBytes is by how much a scanCache grows before it asks the budget again.
	scanCacheStepBytes = 64 << 10
)

// scanCache holds values that can be read again, while the statement has memory to spare. Its owner
// must release held.
type scanCache[K comparable, V any] struct {
	// The values are behind pointers, so that updating one does not assign to the map. That would
	// replace the map's own copy of the key with strings that are part of an entry, and keep that
	// buffer of the log in memory.
	items          map[K]*cacheItem[V]
	held           budget.Buffer
	bytes, counted int64 // the memory of items, and how much of it held counts
}

type cacheItem[V any] struct {
	value V
	bytes int64
}

// get returns the value of a key, or nil.
func (c *scanCache[K, V]) get(key K) *V {
	if item := c.items[key]; item != nil {
		return &item.value
	}
	return nil
}

// put adds a value, which takes about the given memory with its key. The key must be new, and must
// not share the bytes of a log entry.
func (c *scanCache[K, V]) put(key K, value V, bytes int) *V {
	if c.items == nil {
		c.items = make(map[K]*cacheItem[V])
	}
	item := &cacheItem[V]{value, int64(bytes)}
	c.items[key] = item
	c.bytes += item.bytes
	return &item.value
}

// resize sets the memory of a key's value.
func (c *scanCache[K, V]) resize(key K, bytes int) {
	if item := c.items[key]; item != nil {
		c.bytes, item.bytes = c.bytes+int64(bytes)-item.bytes, int64(bytes)
	}
}

func (c *scanCache[K, V]) remove(key K) {
	c.resize(key, 0)
	delete(c.items, key)
}

// trim counts the memory of the new values. If that is not possible, it drops values until the rest
// fit in the memory that is already counted, and returns true. It keeps the rest, because a sort or
// a join over the scan soon leaves no memory to spare.
func (c *scanCache[K, V]) trim() (dropped bool) {
	if c.bytes < c.counted+scanCacheStepBytes {
		return false
	}
	if c.bytes <= scanCacheBytesMax && c.held.Account.Spare() && c.held.Resize(c.bytes) == nil {
		c.counted = c.bytes
		return false
	}
	for key := range c.items { // order: any value can be read again
		if c.bytes <= c.counted {
			break
		}
		c.remove(key)
	}
	return true
}

// reset drops all values.
func (c *scanCache[K, V]) reset() {
	if max(c.bytes, c.counted) >= scanCacheStepBytes {
		c.items = nil // a cleared map keeps its size
	}
	clear(c.items)
	c.held.Release()
	c.bytes, c.counted = 0, 0
}

// versioned is a value that follows from the state, as it was right after each entry of span. For
// example, an account that was opened at entry 7 and frozen at entry 90 has one version for [7, 90)
// and another from 90 on.
type versioned[T any] struct {
	value T
	span
	// ahead is the entry that seek tries first, unless it precedes the wanted one.
	ahead juno.Index
}

// covers reports whether c.value is the value right after an entry.
func (c *versioned[T]) covers(index juno.Index) bool { return c.from <= index && index < c.to }

// seek sets c to the value right after an entry. last is the last entry that may be read. read
// returns the value right after an entry, and an entry since which it has been the same.
//
// The store tells when a version began, but not when it ended. So seek first reads later entries,
// going back from last: if the version there began early enough, it serves all rows in between.
func (c *versioned[T]) seek(
	index, last juno.Index, read func(at juno.Index) (_ T, since juno.Index, _ error),
) (err error) {
	const triesAhead = 2
	if index < c.from {
		c.ahead = c.from - 1
	} else if c.ahead < index {
		c.ahead = last
	}
	for try := 0; ; try++ {
		at := c.ahead
		// An error at a later entry, such as a guard that is too costly, does not concern index.
		if try == triesAhead || err != nil {
			at = index
		}
		c.value, c.from, err = read(at)
		c.to = at + 1
		if err != nil {
			c.span = span{}
		}
		if c.covers(index) || at == index {
			return err
		}
		if err == nil {
			c.ahead = c.from - 1
		}
	}
}
