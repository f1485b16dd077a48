package db

import (
	"bytes"
	"context"
	"slices"

	"juno"
	"juno/db/state"
)

// Execution scans ranges of the state, for example the daily sums of an account for Assert. If each
// scan waited until the store has all executed entries, execution and projection would alternate
// instead of running side by side. So a scan usually reads the store as it is, and lays the later
// writes over it.

// A scan searches at most searchedWritesMax writes, and sorts at most overlaidWritesMax of them.
// With more, the next scans would repeat that work, and it is cheaper to wait for the projector.
const searchedWritesMax, overlaidWritesMax = 64 << 10, 256

// withUnprojected returns a scan of the keys with a prefix, as of the newest executed entry. newest
// are the writes of the executed entries that were not handed to the projector yet. It returns nil
// if the caller should rather wait for the projector. Only the applying goroutine may call it.
func (l *Ledger) withUnprojected(prefix []byte, newest []state.Write) state.ScanFunc {
	// One command or atomic batch may scan thousands of times, so its second scan waits.
	if l.scanned == l.executed {
		return nil
	}
	l.scanned = l.executed
	found := foundWrites{prefix: prefix}
	at := l.projector.unprojected(found.search)
	found.search(newest)
	if found.tooMany() {
		return nil
	}
	return state.ScanOver(func(prefix, from []byte, yield func(key, value []byte) bool) error {
		return l.store.ScanFrom(prefix, from, at, yield)
	}, found.newest())
}

// scanProjected waits until the executed entries are projected, and scans the store. They must all
// have been handed to the projector.
func (l *Ledger) scanProjected(prefix, from []byte, yield func(key, value []byte) bool) error {
	if err := l.projector.await(context.Background(), l.executed); err != nil {
		return err
	}
	return l.store.ScanFrom(prefix, from, l.executed, yield)
}

// unprojected returns the newest projected entry, and calls visit with the later writes that were
// handed over, in order. Their keys and values stay valid until the applying goroutine next adds to
// a batch, because only that goroutine overwrites the arena of a recycled batch.
func (p *projector) unprojected(visit func([]state.Write)) juno.Index {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, b := range p.behind {
		visit(b.writes)
	}
	return p.head
}

// foundWrites collects the writes to the keys with a prefix.
type foundWrites struct {
	prefix   []byte
	searched int
	all      []*state.Element // oldest first
}

func (f *foundWrites) tooMany() bool {
	return f.searched > searchedWritesMax || len(f.all) > overlaidWritesMax
}

// search adds each of the next writes that has the prefix, until there are too many.
func (f *foundWrites) search(writes []state.Write) {
	f.searched += len(writes)
	for i := 0; i < len(writes) && !f.tooMany(); i++ {
		if w := &writes[i]; bytes.HasPrefix(w.Key, f.prefix) {
			f.all = append(f.all, &state.Element{Key: w.Key, Value: w.After})
		}
	}
}

// newest ends the search, and returns the newest value of each key, in the order of the keys.
func (f *foundWrites) newest() []*state.Element {
	slices.Reverse(f.all)
	slices.SortStableFunc(f.all, func(a, b *state.Element) int {
		return bytes.Compare(a.Key, b.Key)
	})
	return slices.CompactFunc(f.all, func(a, b *state.Element) bool {
		return bytes.Equal(a.Key, b.Key)
	})
}
