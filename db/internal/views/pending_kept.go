package views

import (
	"slices"
	"sync"
	"time"

	"juno"
	"juno/db/state"
)

// A node keeps the writes of long transactions between their trials, so that a trial does not
// execute all earlier commands again. This is a cache: after a miss the caller sends all commands.

const (
	// keptBytesMax bounds the memory of the whole cache, for all ledgers of the process together.
	keptBytesMax = 128 << 20
	// keptEntryBytes is the memory counted for a cache entry besides its writes and its modules.
	keptEntryBytes = 1 << 20
	// keptFor is how long a cache entry waits for the next trial. Entries must expire, because no
	// message tells the node that a transaction has ended.
	keptFor = time.Minute
)

// kept is the cache of the process.
var kept keptCache

// keptName identifies kept writes by their ledger, by the hash of the trials that made them, and by
// the reader's scope.
type keptName struct {
	ledger *Ledger
	trials juno.Hash
	reader trialReader
}

// keptWrites is one entry of the cache.
type keptWrites struct {
	name         keptName
	writes       state.View     // nil before the first trial
	steps, bytes int            // the number of steps executed, and the entry's memory
	machine      *state.Machine // has already checked the modules in loaded
	// triedName names the writes including the steps that the trial has reported, and tried counts
	// those steps. The name is zero if one of them was refused.
	triedName keptName
	tried     int
	// loaded has the length of each module that machine has read, as View.loaded does.
	loaded map[string]int
	expiry *time.Timer
}

// keptCache has the entries in the order of their last use. The zero value is empty.
type keptCache struct {
	mu      sync.Mutex
	entries []*keptWrites
	bytes   int
}

// take removes an entry and returns it, or nil.
func (c *keptCache) take(name keptName) *keptWrites {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := slices.IndexFunc(c.entries, func(k *keptWrites) bool {
		return k.name == name || k.triedName == name
	})
	if i < 0 {
		return nil
	}
	return c.remove(i)
}

func (c *keptCache) remove(i int) *keptWrites {
	k := c.entries[i]
	k.expiry.Stop()
	c.entries, c.bytes = slices.Delete(c.entries, i, i+1), c.bytes-k.bytes
	return k
}

// put adds an entry, and evicts the least recently used ones if necessary. On entry k.bytes counts
// only the writes; put adds the rest.
func (c *keptCache) put(k *keptWrites) {
	k.bytes += keptEntryBytes
	for _, n := range k.loaded { // order: a sum
		k.bytes += typedFactor * n
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	k.expiry = time.AfterFunc(keptFor, func() { c.take(k.name) })
	c.entries, c.bytes = append(c.entries, k), c.bytes+k.bytes
	for c.bytes > keptBytesMax {
		c.remove(0)
	}
}
