package views

import (
	"sync/atomic"
	"unsafe"

	"juno"
	"juno/db/internal/store"
	"juno/internal/access/budget"
)

// Most entries have no stored result, and looking for one costs a third of a scattered read. So the
// statements share one bit for each entry of the blocks in which they often read.

const (
	// resultBlocksMax is how many blocks a resultCache knows. They have 4 million entries.
	resultBlocksMax = 1 << 14
	// lookupsPerBits is about how many lookups of single results cost as much as reading the bits
	// of a block. The bits are read only after so many, so that a few reads never pay for them.
	lookupsPerBits = 3
)

// resultCache knows which entries have a stored result. It has the blocks (store.BlockOf) by their
// number modulo resultBlocksMax.
type resultCache struct{ budget.Cache[resultBlocks] }

type resultBlocks [resultBlocksMax]atomic.Pointer[resultBlock]

// resultBlock is immutable. It has its bits if lookups is greater than lookupsPerBits.
type resultBlock struct {
	number  uint64
	lookups int
	bits    store.ResultBits
}

// lacks reports whether the entries [from, to) are known to have no stored results. They must be in
// one block, all of whose entries are committed and projected.
func (c *resultCache) lacks(s *store.Store, from, to juno.Index) (bool, error) {
	all := c.Load()
	if all == nil {
		all = new(resultBlocks)
		c.Store(all, int64(unsafe.Sizeof(*all)))
	}
	number := store.BlockOf(from)
	place, lookups := &all[number%resultBlocksMax], 0
	if known := place.Load(); known != nil && known.number == number {
		if lookups = known.lookups; lookups > lookupsPerBits {
			return !known.bits.Any(from, to), nil
		}
	}
	next := &resultBlock{number: number, lookups: lookups + 1}
	if next.lookups > lookupsPerBits {
		var err error
		if next.bits, err = s.ResultBits(number); err != nil {
			return false, err
		}
	}
	if place.Swap(next) == nil {
		c.Grow(all, int64(unsafe.Sizeof(*next)))
	}
	return next.lookups > lookupsPerBits && !next.bits.Any(from, to), nil
}
