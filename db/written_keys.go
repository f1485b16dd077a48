package db

import (
	"hash/maphash"
	"math/bits"

	"juno/db/state"
)

// writtenKeys is a Bloom filter of the keys of all elements but references and session elements.
// The store takes longer to find that it lacks a new account or daily sum than the rest of the
// entry takes. Only a ledger that has executed every entry itself, as in a rebuild or a
// verification, knows all keys; the zero value passes any. Like the cache, it is changed by the
// applying goroutine alone.
type writtenKeys struct {
	seed            maphash.Seed
	words           []uint64
	added, wordsMax int
}

const (
	// writtenKeysShare is how many times smaller than the cache the filter is.
	writtenKeysShare = 16
	// It grows twice by writtenKeysGrowth, so that a small ledger takes little memory. The share of
	// the bits that are set stays, so it grows while there are writtenKeysWords for each key.
	writtenKeysGrowth, writtenKeysWords = 16, 4
)

func newWrittenKeys(cacheBytes int) writtenKeys {
	const growth = writtenKeysGrowth * writtenKeysGrowth
	n := max(cacheBytes/writtenKeysShare/8/growth, 1)
	return writtenKeys{seed: maphash.MakeSeed(), words: make([]uint64, n), wordsMax: n * growth}
}

// loadWrittenKeys begins the filter if the ledger begins with the genesis.
func (l *Ledger) loadWrittenKeys() error {
	if l.executed > 0 {
		return nil
	}
	l.written = newWrittenKeys(l.options.CacheBytes)
	elements, err := state.Genesis(l.options.Genesis)
	for _, e := range elements {
		l.written.add(e.Key)
	}
	return err
}

func (w *writtenKeys) place(key []byte) (word *uint64, mask uint64) {
	hash := maphash.Bytes(w.seed, key)
	at, _ := bits.Mul64(hash, uint64(len(w.words)))
	return &w.words[at], 1<<(hash%64) | 1<<(hash>>6%64) | 1<<(hash>>12%64)
}

// add notes the key of an element.
func (w *writtenKeys) add(key []byte) {
	if !w.lacks(key) {
		return
	}
	w.added++
	if len(w.words) < min(w.added*writtenKeysWords, w.wordsMax) {
		w.grow()
	}
	word, mask := w.place(key)
	*word |= mask
}

// grow copies each word to all places that its keys may have afterwards.
func (w *writtenKeys) grow() {
	words := make([]uint64, len(w.words)*writtenKeysGrowth)
	for i := range words {
		words[i] = w.words[i/writtenKeysGrowth]
	}
	w.words = words
}

// lacks reports whether a key is known to be that of no element.
func (w *writtenKeys) lacks(key []byte) bool {
	if w.words == nil {
		return false
	}
	word, mask := w.place(key)
	return *word&mask != mask
}
