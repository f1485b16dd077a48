// Package keysort sorts many keys that lie apart in memory, such as the keys of a write buffer.
//
// It copies eight bytes of each key at a time and sorts these words by radix, so that it seldom
// waits for memory or compares keys. A sort takes 32 bytes for each key.
//
// The package is pure.
package keysort

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
)

const (
	// comparedMax is the greatest number of items that are always sorted by comparing their whole
	// keys.
	comparedMax = 4
	// radixMin is the number of items from which a radix sort is faster than comparing their words.
	radixMin = 96
)

// item is a number with eight bytes of its key.
type item struct {
	word   uint64
	number uint32
}

type sorter struct {
	key   func(uint32) []byte
	tie   func(a, b uint32) int
	spare []item
}

// Sort sorts numbers by the bytes of their keys, and those with equal keys by tie.
func Sort(numbers []uint32, key func(uint32) []byte, tie func(a, b uint32) int) {
	items := make([]item, 2*len(numbers))
	for i, n := range numbers {
		items[i].number = n
	}
	s := sorter{key, tie, items[len(numbers):]}
	s.sortFrom(items[:len(numbers)], 0)
	for i := range numbers {
		numbers[i] = items[i].number
	}
}

// Order returns the numbers [lo, hi) in the order of their keys. The sort is stable.
func Order(lo, hi int, key func(uint32) []byte) []uint32 {
	numbers := make([]uint32, hi-lo)
	for i := range numbers {
		numbers[i] = uint32(lo + i)
	}
	Sort(numbers, key, cmp.Compare[uint32])
	return numbers
}

// Head returns the first eight bytes of a key, padded with zeros, as a big-endian number. A key
// with a smaller head is the smaller key. Keys with equal heads may still differ.
func Head(key []byte) uint64 {
	if len(key) >= 8 {
		return binary.BigEndian.Uint64(key)
	}
	var padded [8]byte
	copy(padded[:], key)
	return binary.BigEndian.Uint64(padded[:])
}

// sortFrom sorts items whose keys agree before an offset.
func (s *sorter) sortFrom(items []item, offset int) {
	longest := 0
	for i := 0; i < len(items) && len(items) > comparedMax; i++ {
		key := s.key(items[i].number)
		items[i].word, longest = Head(key[min(offset, len(key)):]), max(longest, len(key))
	}
	// Compare the whole keys if the items are few, in which case the loop above has not run. Do so
	// too if no key has bytes left, so that the keys differ at most in trailing zeros.
	if longest <= offset {
		slices.SortFunc(items, s.compare)
		return
	}
	s.sortWords(items)
	for len(items) > 0 {
		n := 1
		for n < len(items) && items[n].word == items[0].word {
			n++
		}
		if n > 1 {
			s.sortFrom(items[:n], offset+8)
		}
		items = items[n:]
	}
}

func (s *sorter) compare(a, b item) int {
	if order := bytes.Compare(s.key(a.number), s.key(b.number)); order != 0 {
		return order
	}
	return s.tie(a.number, b.number)
}

// sortWords sorts items by their words. The radix sort makes one pass for each byte in which the
// words differ, beginning with the lowest.
func (s *sorter) sortWords(items []item) {
	if len(items) < radixMin {
		slices.SortFunc(items, func(a, b item) int { return cmp.Compare(a.word, b.word) })
		return
	}
	var differing uint64
	for _, it := range items {
		differing |= it.word ^ items[0].word
	}
	from, to := items, s.spare[:len(items)]
	for shift := uint(0); shift < 64; shift += 8 {
		if byte(differing>>shift) != 0 {
			distribute(to, from, shift)
			from, to = to, from
		}
	}
	copy(items, from)
}

// distribute is a counting sort by one byte of the words.
func distribute(to, from []item, shift uint) {
	var next [256]uint32
	for _, it := range from {
		next[byte(it.word>>shift)]++
	}
	start := uint32(0)
	for b, count := range &next {
		next[b], start = start, start+count
	}
	for _, it := range from {
		b := byte(it.word >> shift)
		to[next[b]] = it
		next[b]++
	}
}
