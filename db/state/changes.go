package state

import (
	"bytes"
	"encoding/binary"
	"math/bits"

	"juno/db/internal/sethash"
)

// Changes collects the changes that consecutive entries make to the state, for updating a SetHash.
// An element that many of them change is then hashed twice in all, and not twice per entry: its
// first value is removed from the set, and its last value is added. The zero value is empty and
// ready to use.
//
// Changes holds no pointer per element and reuses its memory, so an element that changes only once
// costs little more than its hashes.
type Changes struct {
	// byKey maps the fingerprint of a key to the position of its newest change in list.
	byKey map[uint64]int
	list  []change
	arena []byte
}

// change is the change of one element. Its key is at the offset keyAt of the arena, and its first
// value follows the key. Its newest value is at afterAt, where there is space for afterCap bytes.
type change struct {
	keyAt, afterAt        int
	keyBytes, beforeBytes int32 // beforeBytes is -1 if there was no element
	afterBytes, afterCap  int32
}

// Full reports true at these numbers of elements and bytes.
const (
	changesElementsMax = 128 << 10
	changesBytesMax    = 8 << 20
	// changeSlackBytes is extra space after a value, so that a number in it can grow in place.
	changeSlackBytes = 4
)

// Fold adds the effects of the next entry.
func (c *Changes) Fold(fx *Effects) {
	if c.byKey == nil {
		c.byKey = make(map[uint64]int)
	}
	for i := range fx.Writes {
		w := &fx.Writes[i]
		id := fingerprint(w.Key)
		at, known := c.byKey[id]
		// If two keys have the same fingerprint, the later one displaces the earlier one from the
		// map. The next write of the earlier key then begins a second change. The hash is the same,
		// because the value in between is added and removed again.
		if !known || !bytes.Equal(c.key(&c.list[at]), w.Key) {
			at = len(c.list)
			c.byKey[id] = at
			c.begin(w)
		}
		c.setAfter(&c.list[at], w.After)
	}
}

// begin appends a change for the element of a write, with the write's old value.
func (c *Changes) begin(w *Write) {
	e := change{keyAt: len(c.arena), keyBytes: int32(len(w.Key)), beforeBytes: -1}
	if w.Before != nil {
		e.beforeBytes = int32(len(w.Before))
	}
	c.arena = append(append(c.arena, w.Key...), w.Before...)
	c.list = append(c.list, e)
}

func (c *Changes) setAfter(e *change, value []byte) {
	e.afterBytes = int32(len(value))
	if e.afterBytes <= e.afterCap {
		copy(c.arena[e.afterAt:], value)
		return
	}
	e.afterAt, e.afterCap = len(c.arena), e.afterBytes+changeSlackBytes
	c.arena = append(append(c.arena, value...), make([]byte, changeSlackBytes)...)
}

func (c *Changes) key(e *change) []byte { return c.arena[e.keyAt:][:e.keyBytes] }

// fingerprint is a fast hash of a key. It need not resist collisions: an attacker gains no more
// from them than from changing a different element each time.
func fingerprint(key []byte) uint64 {
	mix := func(x uint64) uint64 {
		high, low := bits.Mul64(x, 0x9e37_79b9_7f4a_7c15)
		return high ^ low
	}
	sum := mix(uint64(len(key)))
	for ; len(key) > 8; key = key[8:] {
		sum = mix(sum ^ binary.LittleEndian.Uint64(key))
	}
	var last [8]byte
	copy(last[:], key)
	return sum ^ binary.LittleEndian.Uint64(last[:])
}

// Len returns the number of changed elements.
func (c *Changes) Len() int { return len(c.list) }

// Full reports whether the changes should be flushed, which keeps their memory to about 20 MiB.
func (c *Changes) Full() bool {
	return len(c.list) >= changesElementsMax || len(c.arena) >= changesBytesMax
}

// Flush applies the changes to h, and empties them.
func (c *Changes) Flush(h *SetHash) {
	if len(c.list) == 0 {
		return
	}
	var delta sethash.Delta
	for i := range c.list {
		e := &c.list[i]
		key, after := c.key(e), c.arena[e.afterAt:][:e.afterBytes]
		if e.beforeBytes >= 0 {
			before := c.arena[e.keyAt+len(key):][:e.beforeBytes]
			if bytes.Equal(before, after) {
				continue
			}
			delta.Remove(key, before)
		}
		delta.Add(key, after)
	}
	after, _ := ParseSetHash(delta.Take(h)) // it has the right length
	*h = *after
	clear(c.byKey)
	c.list, c.arena = c.list[:0], c.arena[:0]
	// Free an arena that very large values have enlarged.
	if cap(c.arena) > 2*changesBytesMax {
		c.arena = nil
	}
}
