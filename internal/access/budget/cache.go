package budget

import (
	"container/list"
	"sync/atomic"
)

// cacheShare limits all caches together to 1/cacheShare of the memory of all statements.
const cacheShare = 8

// caches lists the caches that have a value, the one that grew least recently first. The mutex of
// pool guards it.
var caches struct {
	list.List // of *cacheCharge
	bytes     int64
}

// Cache holds one value that statements share only to be faster, such as the decoded newest entries
// of a log. The value counts towards the memory of all statements, but never causes a refusal: it
// is evicted as soon as a statement or another cache needs its memory. A reader may go on using an
// evicted value, and must then count it as its own.
//
// The zero value is empty. A Cache is safe for concurrent use.
type Cache[T any] struct {
	value  atomic.Pointer[T]
	charge cacheCharge
}

// cacheCharge is the part of a Cache that does not depend on the type of its value.
type cacheCharge struct {
	bytes   int64
	element *list.Element // nil while the cache is empty
	clear   func()        // removes the value
}

// Load returns the value, or nil.
func (c *Cache[T]) Load() *T { return c.value.Load() }

// Store replaces the value by one that takes the given memory. The value may be evicted at once.
func (c *Cache[T]) Store(value *T, bytes int64) {
	pool.Lock()
	defer pool.Unlock()
	c.charge.evict()
	c.value.Store(value)
	c.charge.element = caches.PushBack(&c.charge)
	c.charge.clear = func() { c.value.Store(nil) }
	c.charge.grow(bytes)
}

// Grow adds to the memory of a value that has changed in place; bytes may be negative. It does
// nothing if the value has been evicted or replaced.
func (c *Cache[T]) Grow(value *T, bytes int64) {
	pool.Lock()
	defer pool.Unlock()
	if c.value.Load() == value {
		caches.MoveToBack(c.charge.element)
		c.charge.grow(bytes)
	}
}

// Take empties the cache, and returns its value or nil. No other caller of Take gets that value.
func (c *Cache[T]) Take() *T {
	pool.Lock()
	defer pool.Unlock()
	value := c.value.Load()
	c.charge.evict()
	return value
}

func (c *cacheCharge) grow(bytes int64) {
	c.bytes, caches.bytes = c.bytes+bytes, caches.bytes+bytes
	if c.bytes > cacheBytesMax() { // evicting the other caches would not help
		c.evict()
	}
	evictCaches()
}

func (c *cacheCharge) evict() {
	if c.element != nil {
		c.clear()
		caches.Remove(c.element)
		caches.bytes -= c.bytes
		*c = cacheCharge{}
	}
}

// cacheBytesMax returns the memory that the statements currently leave to the caches.
func cacheBytesMax() int64 { return min(pool.bytesMax/cacheShare, pool.bytesMax-pool.bytes) }

// evictCaches empties caches until the rest fit.
func evictCaches() {
	for caches.Len() > 0 && caches.bytes > cacheBytesMax() {
		caches.Front().Value.(*cacheCharge).evict()
	}
}

// Cached returns the memory that all caches have.
func Cached() int64 {
	pool.Lock()
	defer pool.Unlock()
	return caches.bytes
}
