package postgres

import (
	"context"
	"sync"
	"time"

	"juno"
)

// answer is that of a portal, from its first row to its last. Between two parts of it the client
// may take any time: then the rows are given back, and the question is asked again, at the same
// entry of the log and so with the same rows, of which those are left out that came before.
type answer struct {
	ask  func(context.Context) (rows, error) // nil: nobody has asked yet
	seen int64                               // how many rows next has returned
	over bool                                // the last one came before

	mu     sync.Mutex // guards what follows, against the end of a pause
	rows   rows       // nil: they were given back
	cancel context.CancelCauseFunc
	ctx    context.Context
	paused *time.Timer
}

// context returns the context of the rows, and what cancels them.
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

// resume makes the rows ready to be read where the client is.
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

// next returns the next row, valid until the next call; false: that was all, or err says more.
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

// err returns what ended the rows early, and gives them back.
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

// pause says that the client may take its time now. After so long the rows are given back: an
// answer that stays open ends with the time of its statement, and all sessions share a number of
// them.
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
		_ = a.rows.Close() // they have said what went wrong before
		a.cancel(nil)
		a.rows = nil
	}
}

// close ends the answer.
func (a *answer) close() {
	a.release()
	a.over = true
}
