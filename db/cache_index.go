package db

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"math/bits"
)

const (
	// A bucket fills one line of the CPU cache, and has bucketWays positions for records, called
	// ways. In a full cache, bucketLoad of them are used on average.
	bucketWays, bucketLoad, bucketBytes = 12, 10, 64
	// ringPerBucket is the number of bytes in the ring, the circular buffer of the cache's records,
	// for each bucket. It assumes records of four units, the size of a balance with a short name.
	ringPerBucket = bucketLoad * 4 * recordUnitBytes
	// A cache begins with at most bucketsFirst buckets, and multiplies them by bucketsGrowth as it
	// fills. A lookup mostly waits for memory, and a small table stays in the CPU cache.
	bucketsFirst, bucketsGrowth = 1 << 10, 4
)

// bucket is a part of the hash table that finds the records of the ring. The high bits of a key's
// hash choose its first bucket. If that bucket is full, the record goes into the next bucket with a
// free way.
type bucket struct {
	// tags has 8 bits of the hash of each way's key, or 0 for a free way.
	tags [bucketWays]byte
	// passed counts the records that found this bucket full and went on to a later one. A lookup
	// ends at a bucket where the count is 0.
	passed uint32
	// at has the offset of each way's record in the ring, in units of recordUnitBytes.
	at [bucketWays]uint32
}

// home returns the first bucket and the tag for the hash of a key. The multiplication scales the
// upper 32 bits of the hash to the number of buckets. The tag is never 0, which marks a free way.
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

// search returns the record of a key, the number of its bucket and its way. The record is nil if
// the key is not found.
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

// waysOf returns a mask with bit i set if way i has the given tag. It compares the twelve tags as
// two overlapping words.
func (b *bucket) waysOf(tag byte) uint {
	const ones, last = 0x0101_0101_0101_0101, bucketWays - 8
	tags := ones * uint64(tag)
	return zeroBytes(binary.LittleEndian.Uint64(b.tags[:])^tags) |
		zeroBytes(binary.LittleEndian.Uint64(b.tags[last:])^tags)<<last
}

// zeroBytes returns a mask with bit i set if byte i of a word is zero. Adding 0x7f to the lower
// seven bits of a byte carries into its top bit unless they are all zero.
func zeroBytes(word uint64) uint {
	const low = 0x7f7f_7f7f_7f7f_7f7f
	tops := ^(word&low + low | word | low)
	// The multiplication gathers the top bit of each byte in the highest byte.
	return uint(tops * 0x0002_0408_1020_4081 >> 56)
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

// unlink removes a key from the buckets. The key must be present.
func (c *cache) unlink(key []byte) {
	hash := maphash.Bytes(c.seed, key)
	_, found, way := c.search(key, hash)
	c.buckets[found].tags[way] = 0
	for i, _ := c.home(hash); i != found; i = c.nextBucket(i) {
		c.buckets[i].passed--
	}
}

// reserveWay makes sure that the buckets can take one more record. It enlarges the table while it
// may grow, and otherwise evicts records.
func (c *cache) reserveWay() {
	if len(c.buckets) < c.bucketsMax && c.held >= len(c.buckets)*bucketWays*2/3 {
		c.grow()
	}
	for c.held >= len(c.buckets)*bucketLoad {
		c.evict()
	}
}

// grow replaces the buckets by a larger table, and links all live records again.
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

// touch loads the records of some keys, given by their hashes, into the CPU cache. Within each of
// its loops no load depends on another, so the loads wait for memory in parallel. It overwrites the
// hashes. The cache must not be empty.
func (c *cache) touch(hashes []uint64) {
	var sum byte
	for _, hash := range hashes {
		i, _ := c.home(hash)
		sum += c.buckets[i].tags[0]
	}
	// Find the record that each hash probably belongs to. Without a matching tag, some other record
	// is loaded, which is harmless.
	for n, hash := range hashes {
		i, tag := c.home(hash)
		b := &c.buckets[i]
		hashes[n] = uint64(b.at[bits.TrailingZeros(b.waysOf(tag))%bucketWays])
	}
	for _, at := range hashes {
		r := c.record(int(at) * recordUnitBytes)
		sum += r[0] + r[min(4*recordUnitBytes, len(r))-1]
	}
	// Storing the sum keeps the compiler from removing the loads.
	c.touched += sum
}
