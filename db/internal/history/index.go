package history

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"sort"
	"sync"
	"sync/atomic"

	"juno"
)

// fence is the key and the log index of the first change of a page or of an index block.
type fence struct {
	key   []byte
	index juno.Index
}

func (f *fence) compare(key []byte, index juno.Index) int {
	return cmp.Or(bytes.Compare(f.key, key), cmp.Compare(f.index, index))
}

// index is a root or an index block. A root has a fence for each index block, and an index block
// has one for each of its pages.
type index struct {
	fences []fence
	filter []byte
	blocks []atomic.Pointer[index] // in a root: the index blocks that are cached
	bytes  int                     // the memory that the index takes
}

func appendFence(b []byte, c *Change) []byte {
	return juno.AppendUvarint(juno.AppendBytes(b, c.Key), uint64(c.Index))
}

// encodeIndex returns an index with count encoded fences, and a Bloom filter of the given account
// hashes.
func encodeIndex(count int, fences []byte, hashes []uint64) []byte {
	b := append(juno.AppendUvarint(nil, uint64(count)), fences...)
	start := len(b)
	b = append(b, make([]byte, (len(hashes)+accountsPerWord-1)/accountsPerWord*8)...)
	for _, hash := range hashes {
		word, mask := filterBits(b[start:], hash)
		binary.LittleEndian.PutUint64(word, binary.LittleEndian.Uint64(word)|mask)
	}
	return b
}

var errIndex = errors.New("malformed index")

// parseIndex returns an index that shares the bytes of b.
func parseIndex(b []byte) (*index, error) {
	// These estimate the memory of a fence and of an index, apart from the bytes of b.
	const fenceBytes, indexBytes = 40, 128
	count, rest := cutUvarint(b)
	if count > uint64(len(rest)) {
		return nil, errIndex
	}
	x := &index{fences: make([]fence, count), bytes: indexBytes + len(b) + int(count)*fenceBytes}
	for i := range x.fences {
		var at uint64
		x.fences[i].key, rest = cutBytes(rest)
		at, rest = cutUvarint(rest)
		x.fences[i].index = juno.Index(at)
	}
	if x.filter = rest; rest == nil || len(rest)%8 != 0 {
		return nil, errIndex
	}
	return x, nil
}

// find returns the last fence that is not after a position, or -1.
func (x *index) find(key []byte, at juno.Index) int {
	return sort.Search(len(x.fences), func(i int) bool {
		return x.fences[i].compare(key, at) > 0
	}) - 1
}

// accountsPerWord is the number of accounts for each 64-bit word of a Bloom filter. It gives about
// 1 % of false positives.
const accountsPerWord = 5

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// accountHash returns the hash of the account at the start of a key or prefix. It reports false if
// the prefix ends before the account's name does. The hash is part of the format, because the Bloom
// filters are stored. The multiplications spread the 32-bit checksum over 64 bits.
func accountHash(key []byte) (uint64, bool) {
	end := bytes.IndexByte(key, 0)
	h := uint64(crc32.Checksum(key[:end+1], castagnoli)) * 0x9e3779b97f4a7c15
	return (h ^ h>>32) * 0xbf58476d1ce4e5b9, end >= 0
}

// filterBits returns the word of a filter that a hash selects, and its bits there. The upper half
// of the hash selects the word, and five groups of six bits in the lower half each select a bit.
func filterBits(filter []byte, hash uint64) (word []byte, mask uint64) {
	for shift := 2; shift < 32; shift += 6 {
		mask |= 1 << (hash >> shift & 63)
	}
	return filter[(hash>>32)*uint64(len(filter)/8)>>32*8:], mask
}

// excludes reports whether the pages of an index block certainly lack the account with a hash.
func (x *index) excludes(hash uint64) bool {
	if len(x.filter) == 0 {
		return false
	}
	word, mask := filterBits(x.filter, hash)
	return binary.LittleEndian.Uint64(word)&mask != mask
}

// indexCache bounds the memory of the indexes that tables point to. The oldest is dropped first.
type indexCache struct {
	mu              sync.Mutex
	held            []*atomic.Pointer[index]
	bytes, bytesMax int
}

// add stores an index in its place, unless another reader has done so.
func (c *indexCache) add(place *atomic.Pointer[index], x *index) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !place.CompareAndSwap(nil, x) {
		return
	}
	c.held = append(c.held, place)
	c.bytes += x.bytes
	c.shrink(c.bytesMax)
}

// clear drops all indexes.
func (c *indexCache) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.shrink(0)
}

func (c *indexCache) shrink(bytes int) {
	for ; c.bytes > bytes; c.held = c.held[1:] {
		c.bytes -= c.held[0].Swap(nil).bytes
		c.held[0] = nil
	}
}
