package columns

import (
	"encoding/binary"
	"errors"
	"math/bits"
	"slices"
)

// These are the encodings of a list of integers; the first byte of a list says which it has. The
// number of integers is not stored, because the header of the block has it. To pack values is to
// write their minimum, and then each distance from it with the same number of bits (appendPacked).
// Numbers in parentheses are sizes in bytes. Arithmetic wraps around.
const (
	encodingPacked = iota // the values, packed
	encodingDelta         // the first value (8), and the differences, packed
	encodingRuns          // the number of runs (4), their values, packed, and their lengths, packed
)

const (
	// packedHeadBytes is the minimum (8) and the width in bits (1) before packed values.
	packedHeadBytes = 9
	// widthMax is the widest value that one load of eight bytes reaches at every bit offset. Wider
	// ones take 64 bits.
	widthMax = 56
)

// errMalformed means that some bytes are not a valid block or dictionary record, or not the block
// that was expected.
var errMalformed = errors.New("columns: damaged block")

var little = binary.LittleEndian

// integer lists the types into which a list of integers can be decoded.
type integer interface{ int64 | uint32 }

// resize returns a slice of n elements of any value, in the memory of s if that suffices.
func resize[T any](s []T, n int) []T { return slices.Grow(s[:0], n)[:n] }

// fill sets all items of s to v, with copies that double in length.
func fill[T any](s []T, v T) {
	if len(s) == 0 {
		return
	}
	s[0] = v
	for n := 1; n < len(s); n *= 2 {
		copy(s[n:], s[:n])
	}
}

// bounds returns the least and the greatest value, or zeros if there is none.
func bounds(values []int64) (lo, hi int64) {
	if len(values) == 0 {
		return 0, 0
	}
	lo, hi = values[0], values[0]
	for _, v := range values {
		lo, hi = min(lo, v), max(hi, v)
	}
	return lo, hi
}

// widthOf returns the number of bits in which values between lo and hi are packed.
func widthOf(lo, hi int64) int {
	if width := bits.Len64(uint64(hi - lo)); width <= widthMax {
		return width
	}
	return 64
}

// intEncoder holds the memory for encoding lists of integers.
type intEncoder struct{ values, lengths []int64 }

// append appends values in the encoding that it estimates to be the shortest.
func (e *intEncoder) append(b []byte, values []int64) []byte {
	lo, hi := bounds(values)
	// Equal values are packed with a width of 0, so only their minimum is stored.
	if lo == hi {
		return appendPacked(append(b, encodingPacked), nil, lo, hi)
	}
	n, runs := len(values), 1
	e.values = resize(e.values, n-1)
	for i := range e.values {
		d := values[i+1] - values[i]
		e.values[i] = d
		// The top bit of d|-d is set unless d is 0, so this counts the runs without a branch.
		runs += int(uint64(d|-d) >> 63)
	}
	stepLo, stepHi := bounds(e.values)
	packedBits, deltaBits := n*widthOf(lo, hi), 64+(n-1)*widthOf(stepLo, stepHi)
	runBits := 8*(4+packedHeadBytes) + runs*(widthOf(lo, hi)+bits.Len(uint(n)))
	switch min(packedBits, deltaBits, runBits) {
	case packedBits:
		return appendPacked(append(b, encodingPacked), values, lo, hi)
	case deltaBits:
		b = little.AppendUint64(append(b, encodingDelta), uint64(values[0]))
		return appendPacked(b, e.values, stepLo, stepHi)
	}
	e.values, e.lengths = e.values[:0], e.lengths[:0]
	for i, v := range values {
		if i == 0 || v != values[i-1] {
			e.values, e.lengths = append(e.values, v), append(e.lengths, 0)
		}
		e.lengths[len(e.lengths)-1]++
	}
	b = appendPacked(little.AppendUint32(append(b, encodingRuns), uint32(runs)), e.values, lo, hi)
	lo, hi = bounds(e.lengths)
	return appendPacked(b, e.lengths, lo, hi)
}

// appendPacked appends values between lo and hi as their distances from lo, lowest bit first.
func appendPacked(b []byte, values []int64, lo, hi int64) []byte {
	width := uint(widthOf(lo, hi))
	b = append(little.AppendUint64(b, uint64(lo)), byte(width))
	var word uint64
	var used uint
	for _, v := range values {
		u := uint64(v - lo)
		word |= u << (used & 63)
		if used += width; used >= 64 {
			b = little.AppendUint64(b, word)
			used -= 64
			word = u >> (width - used)
		}
	}
	// Of the last word, only the bytes that hold bits are kept.
	return little.AppendUint64(b, word)[:len(b)+int(used+7)/8]
}

// constant returns the value of an encoded list that is packed with a width of 0, which means that
// all its values are equal.
func constant(b []byte) (v int64, ok bool) {
	if len(b) != 1+packedHeadBytes || b[0] != encodingPacked || b[packedHeadBytes] != 0 {
		return 0, false
	}
	return int64(little.Uint64(b[1:])), true
}

// decodeInts fills dst from the start of b, and returns the rest of b. It overwrites scratch.
func decodeInts[T integer](dst []T, b []byte, scratch *[]int64) (rest []byte, err error) {
	switch {
	case len(b) > 0 && b[0] == encodingPacked:
		return unpack(dst, b[1:])
	case len(b) > 8 && b[0] == encodingDelta && len(dst) > 0:
		dst[0] = T(little.Uint64(b[1:]))
		rest, err = unpack(dst[1:], b[9:])
		var sum T
		for i, d := range dst {
			sum += d
			dst[i] = sum
		}
		return rest, err
	case len(b) > 4 && b[0] == encodingRuns && uint64(little.Uint32(b[1:])) <= uint64(len(dst)):
		runs := int(little.Uint32(b[1:]))
		*scratch = resize(*scratch, 2*runs)
		values, lengths := (*scratch)[:runs], (*scratch)[runs:]
		if rest, err = unpack(values, b[5:]); err == nil {
			rest, err = unpack(lengths, rest)
		}
		for i, n := range lengths {
			if err != nil || uint64(n) > uint64(len(dst)) {
				return nil, errMalformed
			}
			fill(dst[:n], T(values[i]))
			dst = dst[n:]
		}
		if len(dst) == 0 {
			return rest, err
		}
	}
	return nil, errMalformed
}

// unpack is the inverse of appendPacked.
func unpack[T integer](dst []T, b []byte) (rest []byte, err error) {
	if len(b) < packedHeadBytes {
		return nil, errMalformed
	}
	lo, width := T(little.Uint64(b)), uint(b[8])
	b, size := b[packedHeadBytes:], (len(dst)*int(width)+7)/8
	if width > widthMax && width != 64 || size > len(b) {
		return nil, errMalformed
	}
	if width == 0 {
		fill(dst, lo)
		return b, nil
	}
	mask := ^uint64(0) >> (64 - width)
	done := unpackWords(dst, b, lo, width, mask)
	for i := done; i < len(dst); i++ {
		var word [8]byte
		at := uint(i) * width
		copy(word[:], b[at/8:])
		dst[i] = lo + T(little.Uint64(word[:])>>(at%8)&mask)
	}
	return b[size:], nil
}

// unpackWords is the fast path of unpack. It unpacks the leading values that eight-byte loads reach
// without passing the end of b, several per load where they fit, and returns their number.
func unpackWords[T integer](dst []T, b []byte, lo T, width uint, mask uint64) (i int) {
	if len(b) < 8 {
		return 0
	}
	dst = dst[:min(len(dst), (len(b)-8)*8/int(width))]
	at, shift := uint(0), width&63
	switch {
	case 4*width <= widthMax:
		for ; i+4 <= len(dst); i, at = i+4, at+4*width {
			w, d := little.Uint64(b[at/8:at/8+8])>>(at%8), dst[i:i+4:i+4]
			d[0] = lo + T(w&mask)
			w >>= shift
			d[1] = lo + T(w&mask)
			w >>= shift
			d[2] = lo + T(w&mask)
			d[3] = lo + T(w>>shift&mask)
		}
	case 2*width <= widthMax:
		for ; i+2 <= len(dst); i, at = i+2, at+2*width {
			w, d := little.Uint64(b[at/8:at/8+8])>>(at%8), dst[i:i+2:i+2]
			d[0], d[1] = lo+T(w&mask), lo+T(w>>shift&mask)
		}
	default:
		for ; i < len(dst); i, at = i+1, at+width {
			dst[i] = lo + T(little.Uint64(b[at/8:at/8+8])>>(at%8)&mask)
		}
	}
	return i
}
