package db

import (
	"hash/maphash"
	"math/bits"

	"juno/db/state"
)

// writtenKeys is a Bloom filter of the keys of all elements except references and session elements.
// It saves reads of keys that do not exist: the store takes longer to find that it lacks a new
// account or daily sum than the rest of the entry takes.
//
// Only a ledger that has executed every entry itself, as in a rebuild or a verification, knows all
// keys. Any other ledger has the zero value, which excludes no key. As with the cache, only the
// applying goroutine changes the filter.
type writtenKeys struct {
	seed maphash.Seed
	// words are the bits of the filter. Each key sets up to three bits of one word.
	words []uint64
	// added counts the keys in the filter, and wordsMax is the length at which words stops growing.
	added, wordsMax int
}

const (
	// The filter takes at most 1/writtenKeysShare of the cache size.
	writtenKeysShare = 16
	// The filter begins small, so that a small ledger takes little memory, and grows twice by the
	// factor writtenKeysGrowth. Growing does not lower the share of set bits, so it must happen
	// early: as soon as there are fewer than writtenKeysWords words for each key.
	writtenKeysGrowth, writtenKeysWords = 16, 4
)

func newWrittenKeys(cacheBytes int) writtenKeys {
	const growth = writtenKeysGrowth * writtenKeysGrowth
	n := max(cacheBytes/writtenKeysShare/8/growth, 1)
	return writtenKeys{seed: maphash.MakeSeed(), words: make([]uint64, n), wordsMax: n * growth}
}

// loadWrittenKeys creates the filter if the ledger is opened at the genesis.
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

// place returns the word and the bits that stand for a key.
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

// grow enlarges the filter. The keys are not known any more, so it copies each word to all
// positions that the word's keys may have in the larger filter.
func (w *writtenKeys) grow() {
	words := make([]uint64, len(w.words)*writtenKeysGrowth)
	for i := range words {
		words[i] = w.words[i/writtenKeysGrowth]
	}
	w.words = words
}

// lacks reports whether it is certain that no element has a key.
func (w *writtenKeys) lacks(key []byte) bool {
	if w.words == nil {
		return false
	}
	word, mask := w.place(key)
	return *word&mask != mask
}
