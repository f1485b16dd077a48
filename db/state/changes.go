package state

import (
	"bytes"
	"encoding/binary"
	"math/bits"

	"juno/db/internal/sethash"
)

// Changes gathers what a run of entries did to the state, so that an element that many of them
// changed is hashed twice and not twice per entry: its value before the run goes out of the set,
// its value after the run comes in. The zero Changes is empty and ready.
//
// It holds no pointer per element and keeps its memory, so an element that changes only once costs
// little more than its hashes.
type Changes struct {
	byKey map[uint64]int // the place in list of the newest change, by the fingerprint of its key
	list  []change
	arena []byte
}

// change is one element: its key and its first value lie side by side in the arena.
type change struct {
	keyAt, afterAt        int
	keyBytes, beforeBytes int32 // beforeBytes is -1 if there was no element
	afterBytes, afterCap  int32
}

const (
	changesElementsMax = 128 << 10
	changesBytesMax    = 8 << 20
	// changeSlackBytes lets a number in a value grow in place.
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
		// Of two keys with one fingerprint, the later displaces the earlier, whose next write then
		// begins another change. The sum is the same: the value in between comes and goes.
		if !known || !bytes.Equal(c.key(&c.list[at]), w.Key) {
			at = len(c.list)
			c.byKey[id] = at
			c.begin(w)
		}
		c.setAfter(&c.list[at], w.After)
	}
}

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

// fingerprint is a fast hash of a key. Whoever finds collisions gains no more than by changing
// other elements each time.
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

// Len returns how many elements changed.
func (c *Changes) Len() int { return len(c.list) }

// Full reports whether the changes should be flushed, which keeps them to some 20 MiB.
func (c *Changes) Full() bool {
	return len(c.list) >= changesElementsMax || len(c.arena) >= changesBytesMax
}

// Flush brings h up to date and empties the changes.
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
	if cap(c.arena) > 2*changesBytesMax { // after a batch of very large values
		c.arena = nil
	}
}
