package db

import (
	"juno"
	"juno/db/internal/decoded"
	"juno/db/internal/store"
	"juno/db/state"
)

const (
	// batchEntriesMin is from how many entries on a batch is handed to the projector while more
	// are being applied: enough that the store's price per batch disappears.
	batchEntriesMin = 2048
	// batchBytesMax is from how many bytes on it is handed over even inside a client's batch.
	batchBytesMax = 2 << 20
	// batchArenaMin and batchArenaMax bound the memory that a batch takes at once: what one entry
	// needs, and what a transfer for each of that many does.
	batchArenaMin = 1 << 10
	batchArenaMax = batchEntriesMin * 160
)

// batch is what a run of entries did: made by the applying goroutine, consumed by the projector.
type batch struct {
	first, last juno.Index
	time        juno.Millis // of the last entry
	quiet       bool        // the last entry is not inside a client's batch
	partial     bool        // the last entry is inside an atomic batch
	exempt      bool        // it does not count as lag; see tentative.commit
	bytes       int         // of the writes, results and moves
	gas         uint64      // of the results

	writes  []state.Write  // of elements that are no session elements, in order
	indexes []juno.Index   // of the entry of each write
	others  []store.Record // results, request anchors
	times   []juno.Millis  // one per entry

	annotated []uint64        // the blocks with entries for the indexes, ascending
	moves     decoded.Records // for the indexes and the column blocks

	touched  []*session      // while it is filled
	sessions []state.Element // touched ones, with their values at the end of the batch

	// sample, if not nil, makes this an empty batch that asks for the state hash.
	sample func(juno.Pos, juno.Hash)

	arena []byte // what the slices above point to
}

// successor returns an empty batch with room for a little more than b has. Lists that grow from
// nothing would allocate five times their size.
func (b *batch) successor() *batch {
	return &batch{
		writes: roomLike(b.writes), indexes: roomLike(b.indexes), times: roomLike(b.times),
		moves: roomLike(b.moves), arena: make([]byte, 0, min(b.bytes, batchArenaMax)),
	}
}

func roomLike[T any](list []T) []T { return make([]T, 0, len(list)*9/8) }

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

// keep copies p into the arena.
func (b *batch) keep(p []byte) []byte {
	if cap(b.arena)-len(b.arena) < len(p) {
		// What was handed out goes on pointing to the old arena.
		b.arena = make([]byte, 0,
			max(batchArenaMin, min(2*cap(b.arena), batchArenaMax), len(p)))
	}
	start := len(b.arena)
	b.bytes += len(p)
	b.arena = append(b.arena, p...)
	return b.arena[start:len(b.arena):len(b.arena)]
}

// write notes a changed element.
func (b *batch) write(w *state.Write, index juno.Index) {
	kept := state.Write{Key: b.keep(w.Key), After: b.keep(w.After)}
	if w.Before != nil {
		kept.Before = b.keep(w.Before)
	}
	b.writes = append(b.writes, kept)
	b.indexes = append(b.indexes, index)
}

// entry ends the effects of an entry.
func (b *batch) entry(e *juno.Entry, r *juno.Result) {
	if len(b.times) == 0 {
		b.first = e.Index
	}
	b.last, b.time = e.Index, e.Time
	b.times = append(b.times, e.Time)
	if *r != store.Accepted {
		key, value := store.AppendResultKey(nil, e.Index), store.AppendResult(nil, r)
		b.others = append(b.others, store.RecordAt(key, value, e.Index))
		b.bytes, b.gas = b.bytes+len(value), b.gas+r.Gas
	}
}

// session notes the value of a session element at the end of the batch.
func (b *batch) session(key string, value []byte) {
	b.sessions = append(b.sessions, state.Element{
		Key: b.keep([]byte(key)), Value: b.keep(value),
	})
}
