package postgres

import (
	"context"
	"sync"
	"time"

	"juno"
)

// answer is the result of a portal's query, which the client may fetch in parts. If the client
// pauses between two parts, the rows are closed. The query then runs again at the same log entry,
// which gives the same rows, and the rows that were already returned are skipped. A query of the
// catalog is not tied to a log entry, so its portal keeps the rows instead; see keptRows.
type answer struct {
	// ask runs the query. It is nil until the portal is first executed.
	ask  func(context.Context) (rows, error)
	seen int64 // how many rows next has returned
	// over is true once the rows have ended, or the answer is closed.
	over bool

	// mu guards the following fields against the timer of pause.
	mu sync.Mutex
	// rows is nil while the query is not open.
	rows   rows
	cancel context.CancelCauseFunc
	ctx    context.Context
	paused *time.Timer
}

// context returns the context in which the query runs, and the function that cancels it. It stops
// the timer of pause, so the rows stay open while the caller uses them. If the rows are closed, it
// derives a new context from the session's.
func (a *answer) context(session context.Context) (context.Context, context.CancelCauseFunc) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.paused != nil {
		a.paused.Stop()
		a.paused = nil
	}
	if a.rows == nil {
		a.ctx, a.cancel = context.WithCancelCause(session)
	}
	return a.ctx, a.cancel
}

// resume runs the query unless it is open or the answer is over, and skips the rows that next has
// already returned.
func (a *answer) resume(ctx context.Context) error {
	if a.rows != nil || a.over {
		return nil
	}
	rows, err := a.ask(ctx)
	if err != nil {
		a.cancel(nil)
		return err
	}
	a.rows = rows
	for range a.seen {
		if _, ok := rows.Next(); !ok {
			return rows.Err()
		}
	}
	return nil
}

// next returns the next row, which is valid until the next call. After false, err says whether the
// rows ended early.
func (a *answer) next() ([]juno.Value, bool) {
	if a.over {
		return nil, false
	}
	row, ok := a.rows.Next()
	if ok {
		a.seen++
	} else {
		a.over = true
	}
	return row, ok
}

// err returns the error that ended the rows early, if any, and closes them.
func (a *answer) err() error {
	if a.rows == nil {
		return nil
	}
	err := a.rows.Err()
	a.release()
	return err
}

// rewind makes the first row the next one.
func (a *answer) rewind() {
	a.release()
	a.seen, a.over = 0, false
}

// pause closes the rows after the time keep, unless the client continues before then. An open query
// of the ledger would run into its time limit, and occupies one of the slots that all sessions
// share.
func (a *answer) pause(keep time.Duration) {
	a.mu.Lock()
	defer a.mu.Unlock()
	var this *time.Timer
	this = time.AfterFunc(keep, func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		if a.paused == this { // it has not been resumed meanwhile
			a.releaseLocked()
		}
	})
	a.paused = this
}

func (a *answer) release() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.releaseLocked()
}

func (a *answer) releaseLocked() {
	if a.rows != nil {
		// Any error of the rows is reported by their method Err.
		_ = a.rows.Close()
		a.cancel(nil)
		a.rows = nil
	}
}

// close ends the answer.
func (a *answer) close() {
	a.release()
	a.over = true
}
