package references

import "encoding/binary"

const (
	// A filter consists of lines, each the size of a cache line of the processor.
	lineBytes, lineWords = 64, 8
	filterLines          = 64
	filterBytes          = filterLines * lineBytes
	// filterKeys is how many keys a filter holds. It then has 0.1 % of false positives.
	filterKeys = 32 * filterLines
)

// filter is the Bloom filter of a partition.
type filter [filterBytes]byte

// probe encodes the bits that a key sets in any filter: one line, and one bit in each word of it.
type probe uint64

// probeFor returns the probe of a key: the key's checksum, mixed by the finalizer of SplitMix64.
// The highest six bits select the line, and the six bits from bit 6i on select the bit in word i.
//
// The hash need not resist attacks. A key that is crafted to pass the filter costs a lookup in the
// file, and a client can cause that anyway by repeating a reference.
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
		// The words are little-endian, so the upper three of the six bits select a byte of word i,
		// and the lower three a bit in that byte.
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
