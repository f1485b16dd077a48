package sql

import (
	"context"
	"errors"
	"slices"
	"time"
	"unsafe"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/query"
)

// A few slow statements must not keep everybody from reading one account. Neither the text of a
// statement nor its sender tells beforehand whether it is quick, so it is tried. A statement that
// finds all slots taken runs in a quick slot, of which there is one per core, and in which it is
// cancelled after quickTime. If it ends there with a small answer, that answer is returned.
// Otherwise it begins again once an ordinary slot is free, which is safe because nobody has seen a
// row of it yet. Time slices do not replace this, because a report, an audit or pg_sleep cannot be
// suspended.

const (
	// quickTime is how long a statement is tried. Reading an account takes less than a millisecond,
	// but up to 200 ms if slow statements keep all cores busy. A slow statement wastes this time
	// once.
	quickTime = 250 * time.Millisecond
	// quickBytesMax bounds the answer of a tried statement, which is buffered for its reader: some
	// hundred rows. The slot is free by then, so any number of readers may take their time.
	quickBytesMax = 256 << 10
)

// errNotQuick ends the try of a statement.
var errNotQuick = errors.New("sql: the statement is not quick")

// startLater starts a statement for which there is no slot. It waits for an ordinary slot or a
// quick one, whichever comes first. In the quick lane the statement is tried, and if it is not
// quick, it waits for an ordinary slot.
func (e *Engine) startLater(
	ctx context.Context, q *request, running, quick lane,
) (juno.Rows, error) {
	now := time.Now()
	first, err := acquireEither(ctx, running.first(), quick.first())
	switch {
	case err != nil:
	case first == quick.first():
		err = quick.enterRest(ctx, now)
	case running.tryRest():
		return e.start(ctx, q, e.newTurn(running))
	// The client had an ordinary slot, but the engine has none. tryRest has released the client's
	// slot, and the statement is tried in the quick lane.
	default:
		err = quick.enter(ctx, now)
	}
	if err != nil {
		return nil, err
	}
	rows, err := e.try(ctx, q, quick)
	if !errors.Is(err, errNotQuick) {
		return rows, err
	}
	if err := running.enter(ctx, now); err != nil {
		return nil, err
	}
	return e.start(ctx, q, e.newTurn(running))
}

// acquireEither takes a slot of a or b, whichever is free first, and returns which of the two it
// is.
func acquireEither(ctx context.Context, a, b *budget.Slots) (*budget.Slots, error) {
	budget.Waiting.Add(1)
	defer budget.Waiting.Add(-1)
	now := time.Now()
	ofA, ofB := a.Request(now), b.Request(now)
	select {
	case <-ofA.Granted:
		ofB.Withdraw()
		return a, nil
	case <-ofB.Granted:
		ofA.Withdraw()
		return b, nil
	case <-ctx.Done():
		ofA.Withdraw()
		ofB.Withdraw()
		return nil, context.Cause(ctx)
	}
}

// try runs a statement to its end in the quick lane, and then releases the slot. It returns
// errNotQuick if the statement takes too long, or its answer is too large.
func (e *Engine) try(ctx context.Context, q *request, quick lane) (juno.Rows, error) {
	short, cancel := context.WithTimeoutCause(ctx, quickTime, errNotQuick)
	defer cancel()
	rows, err := e.start(short, q, e.newTurn(quick))
	if err != nil {
		if context.Cause(short) == errNotQuick {
			err = errNotQuick // whichever error the timeout caused
		}
		return nil, err
	}
	defer rows.Close()
	kept := &keptRows{Partial: rows}
	size := 0
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		for i := range row {
			size += int(unsafe.Sizeof(row[i])) + len(row[i].Text) + len(row[i].Blob)
		}
		if size > quickBytesMax {
			return nil, errNotQuick
		}
		kept.rows = append(kept.rows, slices.Clone(row))
	}
	if rows.Err() != nil && context.Cause(short) == errNotQuick {
		return nil, errNotQuick
	}
	return kept, nil
}

// keptRows is the answer of a statement that has ended.
type keptRows struct {
	query.Partial
	rows [][]juno.Value
}

// Next implements juno.Rows.
func (k *keptRows) Next() ([]juno.Value, bool) {
	if len(k.rows) == 0 {
		return nil, false
	}
	row := k.rows[0]
	k.rows = k.rows[1:]
	return row, true
}

// Err implements juno.Rows.
func (k *keptRows) Err() error {
	if len(k.rows) > 0 {
		return nil
	}
	return k.Partial.Err()
}

// Warnings implements query.Warned.
func (k *keptRows) Warnings() []string { return query.Wrap(k.Partial).Warnings() }

// WarningNotes implements query.Warned.
func (k *keptRows) WarningNotes() []query.Note { return query.Wrap(k.Partial).WarningNotes() }

// Close implements juno.Rows.
func (k *keptRows) Close() error {
	k.rows = nil
	return nil
}
