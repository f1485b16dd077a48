package db

import (
	"bytes"
	"hash/maphash"
	"math/bits"

	"juno/internal/command/journal"
)

// writtenSums is a Bloom filter of the keys of daily sums. Most postings begin a new sum, and the
// store takes longer to find that it lacks one than the rest of the entry takes. Only a ledger that
// has executed every entry itself, as in a rebuild or a verification, knows all keys; the zero
// value passes any. Like the cache, it is changed by the applying goroutine alone.
type writtenSums struct {
	seed  maphash.Seed
	size  int
	words []uint64 // nil until there is a sum
}

// writtenSumsShare is how many times smaller than the cache the filter is.
const writtenSumsShare = 16

func newWrittenSums(cacheBytes int) writtenSums {
	return writtenSums{seed: maphash.MakeSeed(), size: cacheBytes / writtenSumsShare / 8}
}

func (w *writtenSums) covers(key []byte) bool {
	return w.size > 0 && bytes.HasPrefix(key, []byte(journal.DailyPrefix))
}

func (w *writtenSums) place(key []byte) (word *uint64, mask uint64) {
	hash := maphash.Bytes(w.seed, key)
	at, _ := bits.Mul64(hash, uint64(w.size))
	return &w.words[at], 1<<(hash%64) | 1<<(hash>>6%64) | 1<<(hash>>12%64)
}

// add notes the key of any element that is written.
func (w *writtenSums) add(key []byte) {
	if !w.covers(key) {
		return
	}
	if w.words == nil {
		w.words = make([]uint64, w.size)
	}
	word, mask := w.place(key)
	*word |= mask
}

// lacks reports whether a key is that of a sum that was never written.
func (w *writtenSums) lacks(key []byte) bool {
	if !w.covers(key) {
		return false
	}
	if w.words == nil {
		return true
	}
	word, mask := w.place(key)
	return *word&mask != mask
}
