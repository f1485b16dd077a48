package budget

import (
	"fmt"
	"math"
	"os"
	"runtime/debug"
	"sync/atomic"
)

const (
	// CacheBytesDefault holds a million accounts with one balance each.
	CacheBytesDefault = 192 << 20
	// CacheBytesMin and CacheBytesMax bound the setting cache_bytes.
	CacheBytesMin, CacheBytesMax = 1 << 20, 64 << 30
	// MemoryBytesMin and MemoryBytesMax bound the setting memory_bytes.
	MemoryBytesMin, MemoryBytesMax = 256 << 20, 1 << 40

	// baseHeapBytes is the heap of a busy node without its cache: the store's buffers, the
	// batches in flight, and the indexes of the log.
	baseHeapBytes = 160 << 20
	// cacheFactor is the heap that one byte of cache needs. It includes the buffers that package db
	// sizes in proportion to the cache, and their garbage.
	cacheFactor = 2
	// cacheShareMin is the smallest cache that Divide chooses by itself.
	cacheShareMin = 16 << 20
	// outsideHeapBytes is what a process without memory_bytes leaves to SQLite and to the gaps in
	// Go's heap.
	outsideHeapBytes = 512 << 20
)

// Shares are the parts of a node's memory.
type Shares struct {
	Queries int64 // all SQL statements together
	Cache   int64 // the account cache
}

// heapOf returns the part of memory_bytes that is for Go's heap. Half of the rest is for SQL
// statements.
func heapOf(total int64) int64 { return total / 4 * 3 }

// Divide returns the shares for the settings memory_bytes (total) and cache_bytes; 0 means that a
// setting is absent. Without either setting the shares have their defaults, or less if Go's soft
// memory limit is low: a node does not assume that it has a large machine to itself.
func Divide(total, cache int64) (Shares, error) {
	// most is the largest cache that is chosen automatically, and fits is the largest that the heap
	// has space for.
	heap, most := debug.SetMemoryLimit(-1), int64(CacheBytesDefault)
	s := Shares{Queries: DefaultTotal(), Cache: cache}
	if total != 0 {
		heap, s.Queries = heapOf(total), total/8
		most = min(max(most, heap/4), CacheBytesMax)
	}
	fits := max((heap-baseHeapBytes)/cacheFactor, cacheShareMin)
	if cache == 0 {
		s.Cache = min(fits, most)
	} else if total != 0 && cache > fits {
		return s, fmt.Errorf("cache_bytes = %d does not fit into memory_bytes = %d: lower it to "+
			"%d, remove it, or raise memory_bytes", cache, total, fits)
	}
	return s, nil
}

// available is the memory that the process can have, as given to OwnProcess. It stays 0 if the
// ledger is embedded in an application.
var available atomic.Int64

// OwnProcess declares that the process is one of Juno's own programs, and may thus set Go's soft
// memory limit. Unless GOMEMLIMIT is set, it derives that limit from bytes, the memory that the
// process can have, which is math.MaxInt64 if it is not known.
func OwnProcess(bytes int64) {
	available.Store(bytes)
	if bytes != math.MaxInt64 {
		limitHeap(max(bytes-outsideHeapBytes, bytes/2))
	}
}

// Confine sets Go's soft memory limit for the setting memory_bytes, 0 if that is not set. The
// process of an application is left alone: its heap has more in it than a ledger.
func Confine(total int64) error {
	most := available.Load()
	switch {
	case total == 0 || most == 0:
	case total > most:
		return fmt.Errorf("memory_bytes = %d exceeds the %d bytes that this process can have: "+
			"lower it, in juno.conf or with JUNO_MEMORY_BYTES", total, most)
	default:
		limitHeap(heapOf(total))
	}
	return nil
}

// limitHeap sets the soft memory limit, unless the environment does so in Go's own way.
func limitHeap(bytes int64) {
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(bytes)
	}
}
