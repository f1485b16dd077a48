package db

import (
	"juno"
	"juno/db/internal/decoded"
	"juno/db/internal/store"
	"juno/db/state"
)

const (
	// batchEntriesMin is the number of entries at which a batch is handed to the projector while
	// Apply still has entries to execute, as soon as a client's batch ends. It makes the store's
	// fixed cost per batch negligible.
	batchEntriesMin = 2048
	// batchBytesMax is the size at which a batch is handed over even inside a client's batch.
	batchBytesMax = 2 << 20
	// batchArenaMin and batchArenaMax bound the size of the arena that keep allocates, unless a
	// single key or value is longer. The minimum is enough for one transfer, and the maximum for
	// batchEntriesMin transfers.
	batchArenaMin = 1 << 10
	batchArenaMax = batchEntriesMin * 160
)

// batch holds the effects of consecutive entries. The applying goroutine fills it, and the
// projector writes it to the store. It is not a client's batch: it may hold many client batches, or
// a part of one.
type batch struct {
	// first and last are the indexes of the first and the last entry.
	first, last juno.Index
	// time is the commit time of the last entry.
	time juno.Millis
	// quiet is true if no client's batch continues after the last entry.
	quiet bool
	// partial is true if an atomic batch continues after the last entry.
	partial bool
	// exempt is true if the batch does not count towards the projector's lag (see
	// tentative.commit).
	exempt bool
	// bytes is the approximate size of the batch's contents.
	bytes int
	// gas is the total gas of the results.
	gas uint64

	// writes are the changes of all elements but session elements, in order. The entry indexes[i]
	// made writes[i].
	writes  []state.Write
	indexes []juno.Index
	// others are records that are not elements, such as results and request anchors.
	others []store.Record
	// times has the commit time of each entry.
	times []juno.Millis

	// annotated has the numbers of the blocks (store.BlockOf) in which an entry needs records in
	// the indexes of dates and tags, in ascending order.
	annotated []uint64
	// moves has the encoded journal entries, for those indexes and for the column blocks.
	moves decoded.Records

	// touched are the session elements that have changed while the batch is being filled.
	touched []*session
	// sessions are the same elements, with their values at the end of the batch.
	sessions []state.Element

	// sample, if not nil, marks an empty batch that only asks for the state hash. The projector
	// calls it after it has projected all earlier batches, unless they end inside an atomic batch
	// or the log cannot give their position.
	sample func(juno.Pos, juno.Hash)
	// point, if not nil, marks an empty batch that only asks for a sync point at the last entry of
	// the batch before it.
	point *request

	// arena holds the keys and values that writes and sessions point to.
	arena []byte
}

// successor returns an empty batch with a little more capacity than b has used. Slices that grew
// from nothing would allocate five times their final size.
func (b *batch) successor() *batch {
	return &batch{
		writes: emptyLike(b.writes), indexes: emptyLike(b.indexes), times: emptyLike(b.times),
		moves: emptyLike(b.moves), arena: make([]byte, 0, min(b.bytes, batchArenaMax)),
	}
}

// emptyLike returns an empty slice with capacity for an eighth more elements than list has.
func emptyLike[T any](list []T) []T { return make([]T, 0, len(list)*9/8) }

// entries returns how many entries are in the batch.
func (b *batch) entries() int { return len(b.times) }

// reset empties the batch and keeps its memory.
func (b *batch) reset() {
	clear(b.writes)
	clear(b.others)
	clear(b.touched)
	clear(b.sessions)
	*b = batch{
		writes: b.writes[:0], indexes: b.indexes[:0], others: b.others[:0], times: b.times[:0],
		touched: b.touched[:0], sessions: b.sessions[:0], arena: b.arena[:0],
		annotated: b.annotated[:0], moves: b.moves[:0],
	}
}

// keep copies p into the arena, and returns the copy.
func (b *batch) keep(p []byte) []byte {
	if cap(b.arena)-len(b.arena) < len(p) {
		// Earlier copies stay valid, because they keep pointing to the old arena.
		b.arena = make([]byte, 0,
			max(batchArenaMin, min(2*cap(b.arena), batchArenaMax), len(p)))
	}
	start := len(b.arena)
	b.bytes += len(p)
	b.arena = append(b.arena, p...)
	return b.arena[start:len(b.arena):len(b.arena)]
}

// write adds a copy of a write that the entry at index made.
func (b *batch) write(w *state.Write, index juno.Index) {
	kept := state.Write{Key: b.keep(w.Key), After: b.keep(w.After)}
	if w.Before != nil {
		kept.Before = b.keep(w.Before)
	}
	b.writes = append(b.writes, kept)
	b.indexes = append(b.indexes, index)
}

// entry adds the time and the result of an entry, after its writes. The plain accepted result is
// not stored.
func (b *batch) entry(e *juno.Entry, r *juno.Result) {
	if len(b.times) == 0 {
		b.first = e.Index
	}
	b.last, b.time = e.Index, e.Time
	b.times = append(b.times, e.Time)
	if *r != store.Accepted {
		// Reserve space for the result's numbers and hash too, so that the value need not grow.
		const fixedBytes = 64
		value := store.AppendResult(make([]byte, 0, store.ResultBytes(r)+fixedBytes), r)
		key := store.AppendResultKey(nil, e.Index)
		b.others = append(b.others, store.RecordAt(key, value, e.Index))
		b.bytes, b.gas = b.bytes+len(value), b.gas+r.Gas
	}
}

// session adds the value that a session element has at the end of the batch.
func (b *batch) session(key string, value []byte) {
	b.sessions = append(b.sessions, state.Element{
		Key: b.keep([]byte(key)), Value: b.keep(value),
	})
}
