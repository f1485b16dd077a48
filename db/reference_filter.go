package db

import (
	"bytes"
	"hash/maphash"
	"math/bits"

	"juno"
	"juno/db/state"
	"juno/internal/journal"
)

// referenceFilter is a Bloom filter over the keys of references. Nearly every reference that a
// command looks up is new, and a miss in the store costs more than the rest of the command. Only
// the applying goroutine uses it. It takes 1.5 to 3 bytes for each reference.
//
// The references that the store held when it was opened are added a slice at a time, as new ones
// are looked up, so that opening costs nothing. Until then the filter excludes nothing.
type referenceFilter struct {
	seed   maphash.Seed
	layers [][]filterBlock // each twice as long as the one before; keys go into the last
	free   int             // keys that the last layer still takes

	opened  juno.Index
	unread  []byte // first key that is still to be read from the store; nil when all were
	lookups int
}

// filterBlock is one cache line. A key sets one bit in each word of one block.
type filterBlock [8]uint64

const (
	filterBlocksFirst  = 1 << 10
	filterKeysPerBlock = 40 // gives 0.3 % of false positives in a full layer
	// Every filterSliceEvery lookups, filterSliceKeys stored references are read: about 1 ms.
	filterSliceEvery = 128
	filterSliceKeys  = 4096
)

var referencePrefix = []byte{journal.ReferenceKind}

func isReference(key []byte) bool { return state.KindOf(key) == journal.ReferenceKind }

func newReferenceFilter(opened juno.Index) *referenceFilter {
	return &referenceFilter{seed: maphash.MakeSeed(), opened: opened, unread: referencePrefix}
}

// hash returns what selects the block of a key, and its bits there.
func (f *referenceFilter) hash(key []byte) (place uint64, mask filterBlock) {
	place = maphash.Bytes(f.seed, key)
	hi, lo := bits.Mul64(place, 0x9e3779b97f4a7c15)
	for i, h := 0, hi^lo; i < len(mask); i, h = i+1, h>>8 {
		mask[i] = 1 << (h & 63)
	}
	return place, mask
}

func (f *referenceFilter) add(key []byte) {
	if f.free == 0 {
		blocks := filterBlocksFirst << len(f.layers)
		f.layers, f.free = append(f.layers, make([]filterBlock, blocks)), blocks*filterKeysPerBlock
	}
	f.free--
	place, mask := f.hash(key)
	layer := f.layers[len(f.layers)-1]
	block := &layer[place&uint64(len(layer)-1)]
	for i := range block {
		block[i] |= mask[i]
	}
}

// excludes reports whether the state certainly has no reference with that key.
func (f *referenceFilter) excludes(s *store, key []byte) (bool, error) {
	if f.unread != nil {
		return false, f.readSlice(s)
	}
	place, mask := f.hash(key)
	for _, layer := range f.layers {
		block, missing := &layer[place&uint64(len(layer)-1)], uint64(0)
		for i := range block {
			missing |= mask[i] &^ block[i]
		}
		if missing == 0 {
			return false, nil
		}
	}
	return true, nil
}

// readSlice adds the next stored references, if it is time to.
func (f *referenceFilter) readSlice(s *store) error {
	if f.lookups++; f.lookups%filterSliceEvery != 0 {
		return nil
	}
	var next []byte
	left := filterSliceKeys
	err := s.scanFrom(referencePrefix, f.unread, f.opened, func(key, _ []byte) bool {
		if left--; left < 0 {
			next = bytes.Clone(key)
			return false
		}
		f.add(key)
		return true
	})
	if err == nil {
		f.unread = next
	}
	return err
}
