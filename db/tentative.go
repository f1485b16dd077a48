package db

import (
	"bytes"
	"context"
	"iter"
	"slices"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
)

const (
	// tentativeShare is how many times smaller than the cache the effects of an atomic batch must
	// be for it to be executed once.
	tentativeShare = 2
	// batchWriteBytes is what a write takes in a batch besides its key and its values.
	batchWriteBytes = 80
)

// tentative is the state inside an atomic batch that is executed in place before it is known to
// apply. Only the memory of the applying goroutine changes, and Ledger.executed stays before the
// batch. Readers and the projector learn of it in commit.
//
// It is the batchKeeper of state.Machine.Decide. Everything before the batch is handed over.
type tentative struct {
	*liveView
	results   []juno.Result // of the entries so far; none after Discard
	full      []*batch      // their effects, which continue in Ledger.batch
	fullBytes int
	previous  []state.Element // values that session elements had, oldest first
}

func (t *tentative) ledger() *Ledger { return (*Ledger)(t.liveView) }

func (t *tentative) batches() []*batch { return append(slices.Clip(t.full), t.batch) }

// Keep notes the effects of the next entry, and reports whether there is memory for more.
func (t *tentative) Keep(e *juno.Entry, result *juno.Result, fx *state.Effects) (bool, error) {
	l := t.ledger()
	for i := len(fx.Writes) - 1; i >= 0 && state.KindOf(fx.Writes[i].Key).Session(); i-- {
		w := &fx.Writes[i]
		if s := l.session(w.Key); s == nil || !s.touched {
			t.previous = append(t.previous,
				state.Element{Key: bytes.Clone(w.Key), Value: bytes.Clone(w.Before)})
		}
	}
	if err := l.keep(e, result, fx); err != nil {
		return false, err
	}
	t.results = append(t.results, *result)
	size := t.fullBytes + l.batch.bytes + batchWriteBytes*len(l.batch.writes)
	if l.batch.bytes >= batchBytesMax {
		t.full, t.fullBytes = append(t.full, l.endBatch()), size
	}
	return size <= max(l.options.CacheBytes, cacheBytesMin)/tentativeShare, nil
}

// Kept yields the writes so far, in order.
func (t *tentative) Kept() iter.Seq[[]state.Write] {
	return func(yield func([]state.Write) bool) {
		for _, b := range t.batches() {
			if !yield(b.writes) {
				return
			}
		}
	}
}

// Discard returns to the state before the batch.
func (t *tentative) Discard() {
	l := t.ledger()
	for _, b := range slices.Backward(t.batches()) {
		for _, w := range slices.Backward(b.writes) {
			if !store.IsReference(w.Key) {
				l.cacheWrite(w.Key, w.Before, l.executed)
			}
		}
	}
	l.references.Truncate(l.executed)
	for _, e := range slices.Backward(t.previous) {
		if key := string(e.Key); e.Value == nil {
			delete(l.sessions, key)
		} else {
			l.sessions[key] = &session{key: key, value: e.Value}
		}
	}
	l.progress, l.recentWindow = nil, nil
	l.batch.reset()
	*t = tentative{liveView: t.liveView}
}

// Scan reads the state before the batch.
func (t *tentative) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	if err := t.projector.await(context.Background(), t.executed); err != nil {
		return err
	}
	return t.store.ScanFrom(prefix, from, t.executed, yield)
}

// commit makes the entries that were kept executed ones.
func (t *tentative) commit() error {
	l := t.ledger()
	for _, b := range t.batches() {
		if err := l.announce(b, 0); err != nil {
			return err
		}
	}
	// The effects are in memory already, so waiting for the projector would only delay other
	// writers. Only one atomic batch is exempt at a time, which bounds that memory.
	exempt := l.projector.projected() == l.executed
	l.executed += juno.Index(len(t.results))
	for i, b := range t.full {
		b.exempt = exempt
		if err := l.deliver(b); err != nil {
			return err
		}
		t.full[i] = nil // its memory is free once it is projected
	}
	return nil
}
