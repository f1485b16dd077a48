package vector

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"

	"juno/internal/sql/types"
)

// sorted is a group that is being sorted. high and low together hold a part: twelve bytes that
// stand for a value of one key, or for a piece of a long text. Parts are ordered as groupSorter
// orders their values.
type sorted struct {
	high       uint64
	low, group uint32
}

func (s sorted) compare(other sorted) int {
	if s.high != other.high {
		return cmp.Compare(s.high, other.high)
	}
	return cmp.Compare(s.low, other.low)
}

// The part of a text holds up to partBytes of its bytes, padded with zeros, and then a last byte.
// That byte is the number of bytes plus one, or the constant continues if the text goes on after
// the part. So "ab" ends in 3, and sorts before "ab\x00", which ends in 4. The last byte is 0 for
// NULL, and 1 for a number.
const partBytes, continues = 11, partBytes + 2

// setPart sets the part of a value that begins at a byte offset. All values of a key have one
// class.
func (s *sorted) setPart(v types.Value, offset int) {
	const sign = 1 << 63
	switch v.Class {
	case types.Null:
		s.high, s.low = 0, 0
	case types.Integer:
		s.high, s.low = uint64(v.Int)^sign, 1
	case types.Float:
		// Flip the sign bit, and all bits of a negative number, so that the order is the same as
		// for unsigned integers.
		bits := math.Float64bits(v.Float)
		s.high, s.low = bits^(uint64(int64(bits)>>63)|sign), 1
	default:
		var part [partBytes + 1]byte
		part[partBytes] = byte(1 + copy(part[:], v.Text[offset:]))
		s.high, s.low = binary.BigEndian.Uint64(part[:]), binary.BigEndian.Uint32(part[8:])
	}
}

// groupSorter orders groups by their keys: NULL first, and texts by their bytes. A numeric counts
// as a text.
type groupSorter struct {
	*groups
	spare []sorted
}

// order returns the groups in the order of the result: by their first rows for Distinct, and
// otherwise by their keys.
func (g *groups) order() []sorted {
	all, s := grown[sorted](g.w, nil, g.count), groupSorter{groups: g}
	for i := range all {
		all[i].group = uint32(i)
	}
	for i, first := range g.firsts {
		all[i].high = first
	}
	if g.w.Kind == Distinct {
		s.byParts(all)
	} else {
		s.byKeys(all, 0, 0)
	}
	return all
}

// byKeys sorts groups that are equal up to a byte offset in the key with the given number. It sorts
// part by part, because names share long prefixes, which a comparison of whole keys would read
// again and again.
func (s *groupSorter) byKeys(list []sorted, key, offset int) {
	if len(list) < 2 || key == len(s.keys) {
		return
	}
	for i := range list {
		list[i].setPart(s.keys[key].value(list[i].group), offset)
	}
	s.byParts(list)
	// Sort each run of equal parts further: by the rest of the text, or else by the next key.
	for len(list) > 0 {
		n := 1
		for n < len(list) && list[n].compare(list[0]) == 0 {
			n++
		}
		if byte(list[0].low) == continues {
			s.byKeys(list[:n], key, offset+partBytes)
		} else {
			s.byKeys(list[:n], key+1, 0)
		}
		list = list[n:]
	}
}

// byParts sorts groups by their current parts. It uses a radix sort unless the list is short, or so
// long that a second copy would take too much memory.
func (s *groupSorter) byParts(list []sorted) {
	check(s.w.Work(len(list)))
	if len(list) < chunkRows || len(list) > presortMax {
		slices.SortFunc(list, sorted.compare)
		return
	}
	s.spare = grown(s.w, s.spare, len(list))
	copy(list, presorted(list, s.spare[:len(list)]))
}

// presortMax bounds the groups for which presorted may double the memory.
const presortMax = 1 << 18

// presorted is a radix sort by high and low. It returns one of its two slices.
func presorted(list, spare []sorted) []sorted {
	// differing has the bits in which any two parts differ. A byte without such a bit needs no
	// pass.
	var differing sorted
	for _, s := range list {
		differing.high |= s.high ^ list[0].high
		differing.low |= s.low ^ list[0].low
	}
	for shift := 0; shift < 96; shift += 8 {
		digit := func(s sorted) byte {
			if shift < 32 {
				return byte(s.low >> shift)
			}
			return byte(s.high >> (shift - 32))
		}
		if digit(differing) == 0 {
			continue
		}
		var starts [257]int
		for _, s := range list {
			starts[1+int(digit(s))]++
		}
		for i := range 256 {
			starts[i+1] += starts[i]
		}
		for _, s := range list {
			spare[starts[digit(s)]] = s
			starts[digit(s)]++
		}
		list, spare = spare, list
	}
	return list
}
