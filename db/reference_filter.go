package db

import (
	"bytes"
	"hash/maphash"
	"math/bits"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/journal"
)

// referenceFilter is a Bloom filter over the keys of references. Nearly every reference that a
// command looks up is new, and a miss in the store costs more than the rest of the command. Only
// the applying goroutine uses it. Its memory is bounded: with more than a reference for
// every two bytes it excludes fewer and fewer keys, and at last it is given up.
//
// The references that the store held when it was opened are added a slice at a time, as new ones
// are looked up, so that opening costs nothing. Until then the filter excludes nothing.
type referenceFilter struct {
	seed   maphash.Seed
	layers [][]filterBlock // each longer than the one before; keys go into the last
	free   int             // keys that the last layer still takes
	spare  int             // blocks that further layers may have
	full   bool            // it was given up

	opened  juno.Index
	unread  []byte // first key that is still to be read from the store; nil when all were
	lookups int
}

// filterBlock is one cache line. A key sets one bit in each word of one block.
type filterBlock [8]uint64

const (
	filterBlocksFirst  = 1 << 10
	filterKeysPerBlock = 40 // gives 0.3 % of false positives in a full layer
	// filterKeysMax is where half of all absent keys pass a block.
	filterKeysMax = 160
	// filterGrowth is how many times longer a layer is than the one before. The last one has all
	// the memory that is left.
	filterGrowth, filterLayers = 16, 3
	// filterShare is how many times smaller than Options.CacheBytes the filter is.
	filterShare = 8
	// Every filterSliceEvery lookups, filterSliceKeys stored references are read: about 1 ms.
	filterSliceEvery = 128
	filterSliceKeys  = 4096
)

var referencePrefix = []byte{journal.ReferenceKind}

func isReference(key []byte) bool { return state.KindOf(key) == journal.ReferenceKind }

func newReferenceFilter(opened juno.Index, bytes int) *referenceFilter {
	return &referenceFilter{
		seed: maphash.MakeSeed(), opened: opened, unread: referencePrefix,
		spare: max(bytes/(8*len(filterBlock{})), filterBlocksFirst),
	}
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

// blockAt returns the block of a layer that a hash selects.
func blockAt(layer []filterBlock, place uint64) *filterBlock {
	i, _ := bits.Mul64(place, uint64(len(layer)))
	return &layer[i]
}

// grow adds a layer, or gives the filter up.
func (f *referenceFilter) grow() {
	if f.spare == 0 {
		f.layers, f.unread, f.full = nil, nil, true
		return
	}
	blocks := filterBlocksFirst
	if n := len(f.layers); n > 0 {
		blocks = len(f.layers[n-1]) * filterGrowth
	}
	f.free = blocks * filterKeysPerBlock
	if len(f.layers) == filterLayers-1 || f.spare < 2*blocks {
		blocks, f.free = f.spare, f.spare*filterKeysMax
	}
	f.layers, f.spare = append(f.layers, make([]filterBlock, blocks)), f.spare-blocks
}

func (f *referenceFilter) add(key []byte) {
	if f.free == 0 {
		if f.grow(); f.full {
			return
		}
	}
	f.free--
	place, mask := f.hash(key)
	block := blockAt(f.layers[len(f.layers)-1], place)
	for i := range block {
		block[i] |= mask[i]
	}
}

// excludes reports whether the state certainly has no reference with that key.
func (f *referenceFilter) excludes(s *store.Store, key []byte) (bool, error) {
	if f.full {
		return false, nil
	}
	if f.unread != nil {
		return false, f.readSlice(s)
	}
	place, mask := f.hash(key)
	for _, layer := range f.layers {
		block, missing := blockAt(layer, place), uint64(0)
		for i := range block {
			missing |= mask[i] &^ block[i]
		}
		if missing == 0 {
			return false, nil
		}
	}
	return true, nil
}

// readSlice adds the next stored references, if it is time to. While the store is being verified it
// is not: a scan would wait for all blocks with references.
func (f *referenceFilter) readSlice(s *store.Store) error {
	if f.lookups++; f.lookups%filterSliceEvery != 0 || !s.Verified() {
		return nil
	}
	var next []byte
	left := filterSliceKeys
	err := s.ScanFrom(referencePrefix, f.unread, f.opened, func(key, _ []byte) bool {
		if left--; left < 0 {
			next = bytes.Clone(key)
			return false
		}
		f.add(key)
		return !f.full
	})
	if err == nil {
		f.unread = next
	}
	return err
}
