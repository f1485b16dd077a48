package db

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"math/bits"
)

const (
	// A bucket is one line of the processor's cache. A full cache has bucketLoad records in each on
	// average.
	bucketWays, bucketLoad, bucketBytes = 12, 10, 64
	ringPerBucket                       = bucketLoad * 4 * recordUnitBytes // a short balance's
	// A cache begins with at most bucketsFirst buckets, and multiplies them by bucketsGrowth as it
	// fills: a lookup takes as long as it waits for memory, and less memory is nearer.
	bucketsFirst, bucketsGrowth = 1 << 10, 4
)

// bucket finds the records whose hashes begin alike. A record whose bucket is full goes into the
// next one with a free way.
type bucket struct {
	tags [bucketWays]byte // 8 bits of the hash; 0 for a free way
	// passed counts the records that found this bucket full. A lookup ends where there are none.
	passed uint32
	at     [bucketWays]uint32 // positions in the ring, in units
}

// home returns the first bucket and the tag for the hash of a key.
func (c *cache) home(hash uint64) (i int, tag byte) {
	return int((hash >> 32) * uint64(len(c.buckets)) >> 32), max(byte(hash), 1)
}

func (c *cache) nextBucket(i int) int {
	if i+1 == len(c.buckets) {
		return 0
	}
	return i + 1
}

// find returns the record of a key, or nil.
func (c *cache) find(key []byte) record {
	r, _, _ := c.search(key, maphash.Bytes(c.seed, key))
	return r
}

// search is find that also returns the bucket and the way.
func (c *cache) search(key []byte, hash uint64) (r record, i, way int) {
	i, tag := c.home(hash)
	for range c.buckets {
		b := &c.buckets[i]
		for ways := b.waysOf(tag); ways != 0; ways &= ways - 1 {
			way = bits.TrailingZeros(ways)
			if r = c.record(int(b.at[way]) * recordUnitBytes); bytes.Equal(r.key(), key) {
				return r, i, way
			}
		}
		if b.passed == 0 {
			break
		}
		i = c.nextBucket(i)
	}
	return nil, 0, 0
}

// waysOf returns a bit for each way that has a tag.
func (b *bucket) waysOf(tag byte) uint {
	const ones, last = 0x0101_0101_0101_0101, bucketWays - 8
	tags := ones * uint64(tag)
	return zeroBytes(binary.LittleEndian.Uint64(b.tags[:])^tags) |
		zeroBytes(binary.LittleEndian.Uint64(b.tags[last:])^tags)<<last
}

// zeroBytes returns a bit for each byte of a word that is zero.
func zeroBytes(word uint64) uint {
	const low = 0x7f7f_7f7f_7f7f_7f7f
	tops := ^(word&low + low | word | low)
	return uint(tops * 0x0002_0408_1020_4081 >> 56) // which gathers the top bit of each byte
}

// link adds the record at an offset to the buckets.
func (c *cache) link(key []byte, at int) {
	for i, tag := c.home(maphash.Bytes(c.seed, key)); ; i = c.nextBucket(i) {
		b := &c.buckets[i]
		if way := bits.TrailingZeros(b.waysOf(0)); way < bucketWays {
			b.tags[way], b.at[way] = tag, uint32(at/recordUnitBytes)
			return
		}
		b.passed++
	}
}

// unlink undoes link.
func (c *cache) unlink(key []byte) {
	hash := maphash.Bytes(c.seed, key)
	_, found, way := c.search(key, hash)
	c.buckets[found].tags[way] = 0
	for i, _ := c.home(hash); i != found; i = c.nextBucket(i) {
		c.buckets[i].passed--
	}
}

// reserveWay makes room in the buckets for one more record.
func (c *cache) reserveWay() {
	if len(c.buckets) < c.bucketsMax && c.held >= len(c.buckets)*bucketWays*2/3 {
		c.grow()
	}
	for c.held >= len(c.buckets)*bucketLoad {
		c.evict()
	}
}

func (c *cache) grow() {
	c.buckets = make([]bucket, min(bucketsGrowth*len(c.buckets), c.bucketsMax))
	preferHugePages(c.buckets)
	for at, left := c.oldest, c.held; left > 0; at = c.after(at) {
		if key := c.record(at).key(); len(key) > 0 {
			c.link(key, at)
			left--
		}
	}
}

// touch brings the records of some keys, given by their hashes, into the processor's cache. No load
// of a loop depends on another of that loop, so they wait for the memory together. It overwrites
// the hashes. The cache is not empty.
func (c *cache) touch(hashes []uint64) {
	var sum byte
	for _, hash := range hashes {
		i, _ := c.home(hash)
		sum += c.buckets[i].tags[0]
	}
	for n, hash := range hashes {
		i, tag := c.home(hash)
		b := &c.buckets[i]
		hashes[n] = uint64(b.at[bits.TrailingZeros(b.waysOf(tag))%bucketWays])
	}
	for _, at := range hashes {
		r := c.record(int(at) * recordUnitBytes)
		sum += r[0] + r[min(4*recordUnitBytes, len(r))-1]
	}
	c.touched += sum
}
