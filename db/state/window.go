package state

import (
	"bytes"
	"encoding/binary"
	"math/bits"

	"juno"
	"juno/internal/command/cost"
)

// WindowRequests is the number of a client's latest request ids that are remembered one by one. An
// id that is this much or more below the highest one is too old to be used, whether or not it was
// used before (docs/internals/SPECIFICATION.md, C1).
const WindowRequests = cost.WindowRequests

const windowBytesMax = WindowRequests / 8

// Window records which request ids of one client are used. No id above the highest is used. Below
// it, all ids are used except those that were skipped. A client that counts up has a window of a
// few bytes.
//
// A Window is immutable: no method changes the bytes that it holds.
type Window struct {
	highest juno.RequestID
	// skipped is a bit string. Bit k, counted from the low end of byte 0, is set if the id
	// highest-k was not used. The last byte is never zero.
	skipped []byte
}

// Highest returns the highest id that was used, 0 for none.
func (w Window) Highest() juno.RequestID { return w.highest }

// Fits reports whether a request with an id may still be accepted: the id is unused, and has not
// left the window.
func (w Window) Fits(id juno.RequestID) bool {
	if id > w.highest {
		return true
	}
	return id != 0 && w.highest-id < WindowRequests && w.skips(w.highest-id)
}

// Old reports whether the id has left the window. The id 0 is never valid, and counts as old.
func (w Window) Old(id juno.RequestID) bool {
	return id == 0 || (id < w.highest && w.highest-id >= WindowRequests)
}

// skips reports whether the id highest-k was skipped.
func (w Window) skips(k juno.RequestID) bool {
	return k/8 < juno.RequestID(len(w.skipped)) && w.skipped[k/8]>>(k%8)&1 == 1
}

// Use returns the window after id was used. The id must fit.
func (w Window) Use(id juno.RequestID) Window {
	switch {
	case id == w.highest+1 && len(w.skipped) == 0:
		return Window{highest: id}
	case id > w.highest:
		return w.advance(id)
	}
	// The id is below the highest, and was skipped. Clear its bit in a copy.
	k := w.highest - id
	skipped := bytes.Clone(w.skipped)
	skipped[k/8] &^= 1 << (k % 8)
	return Window{highest: w.highest, skipped: trim(skipped)}
}

// advance shifts the bit string to a new highest id, and marks the ids in between as skipped.
func (w Window) advance(id juno.RequestID) Window {
	// A longer shift has the same result: all old bits leave the window.
	by := min(id-w.highest, WindowRequests)
	size := min(windowBytesMax, (int(by)+7)/8+len(w.skipped))
	// The extra capacity lets the loop below shift whole words.
	skipped := make([]byte, size, size+7)
	byteShift, bitShift := int(by/8), by%8
	copy(skipped[byteShift:], w.skipped)
	for b, carry := skipped[byteShift:cap(skipped)], uint64(0); len(b) >= 8; b = b[8:] {
		word := binary.LittleEndian.Uint64(b)
		binary.LittleEndian.PutUint64(b, word<<bitShift|carry)
		carry = word >> (64 - bitShift)
	}
	// Bit 0 is the new highest id, and bit by is the previous one. The ids between them are unused.
	for k := juno.RequestID(1); k < by; k++ {
		skipped[k/8] |= 1 << (k % 8)
	}
	return Window{highest: id, skipped: trim(skipped)}
}

func trim(b []byte) []byte { return bytes.TrimRight(b, "\x00") }

// AppendWindow appends the canonical bytes of w: version (1), highest (uvarint), skipped
// (length-prefixed, at most 512 bytes, bit k of it set if id highest-k is unused; bit 0 is clear,
// and so are the bits of ids below 1; no zero byte at the end).
func AppendWindow(b []byte, w Window) []byte {
	b = juno.AppendUvarint(append(b, valueVersion), uint64(w.highest))
	return juno.AppendBytes(b, w.skipped)
}

// ParseWindow reads what AppendWindow wrote. The window aliases value.
func ParseWindow(value []byte) (w Window, err error) {
	d := juno.NewDecoder(value)
	d.Version(valueVersion, "window")
	w.highest, w.skipped = juno.RequestID(d.Uvarint()), d.Bytes(windowBytesMax)
	if n := len(w.skipped); n > 0 {
		// oldest is the number of the highest bit that is set. It must stand for an id of at least
		// 1.
		oldest := juno.RequestID(8*n - bits.LeadingZeros8(w.skipped[n-1]) - 1)
		if w.skipped[n-1] == 0 || w.skipped[0]&1 != 0 || oldest >= w.highest {
			d.Fail("window up to %d that skips %x", w.highest, w.skipped)
		}
	}
	return w, done(d, "window")
}
