package gateway

import (
	"context"
	"errors"
	"slices"
	"sync"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/node/health"
	"juno/internal/write/typed"
)

// tailBytesMax limits the lines of one cache. It holds about a second of the log at a high load,
// and leaves most of the memory of all caches to others.
const tailBytesMax = 8 << 20

// takenBytes is the size from which a follower gets no further lines at once. A follower that has
// stopped reading keeps its lines in memory after the cache has dropped them.
const takenBytes = 64 << 10

// errTailFull ends a read of the ledger whose lines fill the cache.
var errTailFull = errors.New("the cache is full")

// tail caches the feed's lines for the newest entries. The first follower that needs an entry reads
// it from the ledger, and the others get it from here, so that many cost little more than one.
type tail struct {
	rules    typed.Rules
	ledger   Ledger
	form     lineForm
	bytesMax int
	// turn is a lock, of capacity 1, for the follower that reads the ledger.
	turn chan struct{}

	// cached counts against the memory of the process, which all books share. mu guards its value.
	mu     sync.Mutex
	cached budget.Cache[tailLines]
}

// tailLines are the lines of consecutive entries.
type tailLines struct {
	first juno.Index // the entry of the first line
	// The bytes of a line are never modified, so followers use them without the lock.
	lines [][]byte
	bytes int
	// generation is the ledger's health.Verdict.Generation from before the lines were read. It
	// changes when the node's state is rejected or restored. The lines may then be wrong, and are
	// read again.
	generation uint64
}

// end returns the entry after the last line.
func (l *tailLines) end() juno.Index { return l.first + juno.Index(len(l.lines)) }

func newTail(l Ledger, form lineForm) *tail {
	return &tail{ledger: l, form: form, bytesMax: tailBytesMax, turn: make(chan struct{}, 1)}
}

// from returns some consecutive lines that begin at the entry next, which must be in the log. It
// returns none if that entry is older than the cache, or if there is no memory for a cache.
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
	c := t.cached.Load()
	switch {
	case c == nil || len(c.lines) == 0 || next >= c.end():
		return nil, false
	case generation != c.generation:
		// The lines may have the results of a state that the other nodes have contradicted since.
		return nil, false
	case next < c.first:
		return nil, true
	}
	lines = c.lines[next-c.first:]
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
	err := readEntries(ctx, t.ledger, &t.rules, next, to, t.form, func(line []byte) error {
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
	c := t.cached.Load()
	if c == nil || next != c.end() || generation != c.generation {
		c = &tailLines{first: next, generation: generation}
	}
	c.lines, c.bytes = append(c.lines, lines...), c.bytes+size
	// Drop the oldest lines beyond the limit, but keep the newest one even if it is larger.
	drop := 0
	for c.bytes > t.bytesMax && drop < len(c.lines)-1 {
		c.bytes -= len(c.lines[drop])
		drop++
	}
	clear(c.lines[:drop]) // or the slice's array would keep them in memory
	c.first, c.lines = c.first+juno.Index(drop), c.lines[drop:]
	t.cached.Store(c, int64(c.bytes))
	return err
}
