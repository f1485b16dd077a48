package gateway

import (
	"context"
	"errors"
	"slices"
	"sync"

	"juno"
	"juno/internal/health"
)

// tailBytesMax limits the cached lines. It holds some seconds of the log at the highest load.
const tailBytesMax = 16 << 20

// takenBytes is the size from which a follower gets no further lines at once. A follower that has
// stopped reading keeps its lines in memory after the cache has dropped them.
const takenBytes = 64 << 10

// errTailFull ends a read of the ledger whose lines fill the cache.
var errTailFull = errors.New("the cache is full")

// tail caches the feed's lines for the newest entries. The first follower that needs an entry reads
// it from the ledger, and the others get it from here, so that many cost little more than one.
type tail struct {
	ledger   Ledger
	form     lineForm
	bytesMax int
	// turn is a lock, of capacity 1, for the follower that reads the ledger.
	turn chan struct{}

	mu    sync.Mutex
	first juno.Index // the entry of the first line
	// The bytes of a line are never modified, so followers use them without the lock.
	lines [][]byte
	bytes int
	// generation is the ledger's health.Verdict.Generation from before the lines were read. It
	// changes when the node's state is rejected or restored. The lines may then be wrong, and are
	// read again.
	generation uint64
}

func newTail(l Ledger, form lineForm) *tail {
	return &tail{ledger: l, form: form, bytesMax: tailBytesMax, turn: make(chan struct{}, 1)}
}

// from returns some consecutive lines that begin at the entry next, which must be in the log. It
// returns none if that entry is older than the cache.
func (t *tail) from(ctx context.Context, next juno.Index) ([][]byte, error) {
	if lines, known := t.kept(next); known {
		return lines, nil
	}
	select {
	case t.turn <- struct{}{}:
		defer func() { <-t.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if lines, known := t.kept(next); known {
		return lines, nil // somebody else has read it meanwhile
	}
	if err := t.read(ctx, next); err != nil {
		return nil, err
	}
	lines, _ := t.kept(next)
	return lines, nil
}

// kept returns the cached lines from the entry next on. The result known is false if the ledger
// must be read. For an entry that is older than the cache it is true, and there are no lines.
func (t *tail) kept(next juno.Index) (lines [][]byte, known bool) {
	generation := health.Of(t.ledger).Generation
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case generation != t.generation:
		// The lines may have the results of a state that the other nodes have contradicted since.
		return nil, false
	case len(t.lines) == 0 || next >= t.first+juno.Index(len(t.lines)):
		return nil, false
	case next < t.first:
		return nil, true
	}
	lines = t.lines[next-t.first:]
	count := 0
	for size := 0; count < len(lines) && size < takenBytes; count++ {
		size += len(lines[count])
	}
	return slices.Clone(lines[:count]), true
}

// read adds lines to the cache, beginning at the entry next. The caller holds t.turn.
func (t *tail) read(ctx context.Context, next juno.Index) error {
	to := min(t.ledger.Head().Index+1, next+rangeEntriesMax)
	generation := health.Of(t.ledger).Generation
	var lines [][]byte
	size := 0
	err := readEntries(ctx, t.ledger, next, to, t.form, func(line []byte) error {
		if len(lines) > 0 && size+len(line) > t.bytesMax {
			return errTailFull
		}
		lines = append(lines, append([]byte(nil), line...))
		size += len(line)
		return nil
	})
	if errors.Is(err, errTailFull) {
		err = nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	// The old lines are dropped if the new ones do not continue them, as when nobody has followed
	// for a while, or if they may be wrong.
	if next != t.first+juno.Index(len(t.lines)) || generation != t.generation {
		t.first, t.lines, t.bytes, t.generation = next, nil, 0, generation
	}
	t.lines, t.bytes = append(t.lines, lines...), t.bytes+size
	// Drop the oldest lines beyond the limit, but keep the newest one even if it is larger.
	drop := 0
	for t.bytes > t.bytesMax && drop < len(t.lines)-1 {
		t.bytes -= len(t.lines[drop])
		drop++
	}
	clear(t.lines[:drop]) // or the slice's array would keep them in memory
	t.first, t.lines = t.first+juno.Index(drop), t.lines[drop:]
	return err
}
