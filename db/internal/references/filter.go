package references

import "encoding/binary"

const (
	// A line of a filter is one of the processor's cache.
	lineBytes, lineWords = 64, 8
	filterLines          = 64
	filterBytes          = filterLines * lineBytes
	// filterKeys is how many keys a filter takes: 0.1 % of the others pass it then.
	filterKeys = 32 * filterLines
)

// filter is the Bloom filter of a partition.
type filter [filterBytes]byte

// probe is what a key sets in any filter: one bit in each word of one line.
type probe uint64

// probeFor returns the finalizer of SplitMix64 of the key's checksum. Its highest six bits select
// the line, and those from 6i on the bit in word i. Who makes keys collide gains a read for each,
// as by repeating a reference.
func probeFor(key []byte) probe {
	h := uint64(checksum(key))
	h = (h ^ h>>30) * 0xbf58476d1ce4e5b9
	h = (h ^ h>>27) * 0x94d049bb133111eb
	return probe(h ^ h>>31)
}

func (f *filter) line(p probe) *[lineBytes]byte {
	return (*[lineBytes]byte)(f[p>>58*lineBytes:])
}

func (f *filter) add(p probe) {
	line := f.line(p)
	for i := range lineWords {
		line[8*i+int(p>>3&7)] |= 1 << (p & 7)
		p >>= 6
	}
}

// passes reports whether the filter may have a key.
func (f *filter) passes(p probe) bool {
	line, all := f.line(p), uint64(1)
	for i := range lineWords {
		all &= binary.LittleEndian.Uint64(line[8*i:]) >> (p & 63)
		p >>= 6
	}
	return all != 0
}
