package references

import "juno"

// generationBytes is the size from which the newer generation of a Recent may become the older one.
const generationBytes = 128 << 10

// Recent holds the changes that the ledger has executed and that may not be in the Set yet, so that
// the next commands can find them. It keeps them in two buffers, the older and the newer
// generation, and drops a whole generation at a time. So it usually stays small enough for the
// CPU's cache. One goroutine uses it.
type Recent struct {
	older, newer *buffer
	// olderEnd and newerEnd are the entries of their last changes.
	olderEnd, newerEnd juno.Index
	dropped            juno.Index // the entry of the last change that was dropped
}

// NewRecent returns an empty Recent.
func NewRecent() *Recent {
	return &Recent{older: newBuffer(&contents{}), newer: newBuffer(&contents{})}
}

// Put adds a copy of a change. index must not be lower than in the previous call, unless Truncate
// has dropped that change.
func (r *Recent) Put(key, value []byte, index juno.Index) {
	r.newer.add(&Record{key, value, index})
	r.newerEnd = index
}

// Get returns a copy of the newest value of a key, or nil.
func (r *Recent) Get(key []byte) []byte {
	hash := slotHash(key)
	if found := r.newer.latest(key, hash, r.newerEnd); found.Value != nil {
		return found.Value
	}
	return r.older.latest(key, hash, r.olderEnd).Value
}

// Touch brings the slots of the first few of some keys into the processor's cache.
func (r *Recent) Touch(keys [][]byte) {
	hashes := make([]uint32, 0, overlapped)
	for _, key := range keys[:min(len(keys), overlapped)] {
		hashes = append(hashes, slotHash(key))
	}
	r.newer.touched += r.newer.touchSlots(hashes) + r.older.touchSlots(hashes)
}

// Truncate drops the changes after the entry last. Forget must not have been called since the first
// of those changes was put.
func (r *Recent) Truncate(last juno.Index) {
	b := r.newer
	for len(b.starts) > 0 && b.at(b.starts[len(b.starts)-1]).Index > last {
		b.dropLast()
	}
	r.newerEnd = min(r.newerEnd, last)
}

// Covers reports whether r still has every change that it was given for the entries after the given
// one.
func (r *Recent) Covers(after juno.Index) bool { return r.dropped <= after }

// Forget allows r to drop the changes up to the entry upto. It drops the older generation if all
// its changes are that old and the newer generation is large enough.
func (r *Recent) Forget(upto juno.Index) {
	if r.olderEnd > upto || len(r.newer.records) < generationBytes {
		return
	}
	// The memory of the dropped generation serves the next one, unless a burst has made it much
	// larger than is needed now.
	free := r.older
	if cap(free.records) > 4*len(r.newer.records) { // a burst is over
		free = newBuffer(&r.newer.contents)
	}
	clear(free.slots)
	free.records, free.starts, free.older = free.records[:0], free.starts[:0], free.older[:0]
	r.older, r.newer, r.dropped, r.olderEnd = r.newer, free, r.olderEnd, r.newerEnd
}
