package gateway

import (
	"context"
	"sync"

	"juno"
	"juno/internal/health"
)

// tailBytesMax is how much of the log is kept for those who follow it: some seconds of the highest
// load.
const tailBytesMax = 16 << 20

// tail keeps the newest entries as they are sent. The first follower that needs an entry reads it
// from the ledger, and the others get it from here, so that many cost little more than one.
type tail struct {
	ledger   Ledger
	form     lineForm
	bytesMax int
	turn     chan struct{} // has room for the one that reads the ledger

	mu    sync.Mutex
	first juno.Index // the entry of the first line
	lines [][]byte   // nobody changes a line, or the place of one
	bytes int
	// generation is the ledger's health.Verdict.Generation from before the lines were read.
	generation uint64
}

func newTail(l Ledger, form lineForm) *tail {
	return &tail{ledger: l, form: form, bytesMax: tailBytesMax, turn: make(chan struct{}, 1)}
}

// from returns the lines from an entry on, which the log has: some of them. It returns none if the
// entry is older than what is kept.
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

// kept returns the lines from an entry on. What is older than all lines is known not to be there.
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
	return t.lines[next-t.first:], true
}

// read adds the entries from one on. The caller has the turn.
func (t *tail) read(ctx context.Context, next juno.Index) error {
	to := min(t.ledger.Head().Index+1, next+rangeEntriesMax)
	generation := health.Of(t.ledger).Generation
	var lines [][]byte
	size := 0
	err := readEntries(ctx, t.ledger, next, to, t.form, func(line []byte) error {
		lines = append(lines, append([]byte(nil), line...))
		size += len(line)
		return nil
	})
	t.mu.Lock()
	defer t.mu.Unlock()
	// The old lines go if nobody has followed for a while, or if they may be wrong.
	if next != t.first+juno.Index(len(t.lines)) || generation != t.generation {
		t.first, t.lines, t.bytes, t.generation = next, nil, 0, generation
	}
	t.lines, t.bytes = append(t.lines, lines...), t.bytes+size
	drop := 0
	for t.bytes > t.bytesMax && drop < len(t.lines)-1 {
		t.bytes -= len(t.lines[drop])
		drop++
	}
	t.first, t.lines = t.first+juno.Index(drop), t.lines[drop:]
	return err
}
