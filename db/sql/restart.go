package sql

import (
	"context"
	"errors"
	"time"

	"juno"
)

const (
	// A restarted statement queues as if it had arrived restartDelay later. So the statements that
	// hold the memory finish first.
	restartDelay = 5 * time.Minute
	// readingTime is how long a restarted statement waits for the reader of another answer. The
	// wait must be bounded, because that reader may be the caller itself.
	readingTime = time.Second
)

// restart starts a statement again after it has failed with juno.ErrBusy.
//
// Queuing behind the other statements is not always enough. A statement gives up its slot when it
// has computed its rows, but keeps its memory until its reader closes the answer. So if the restart
// fails too, and another answer is closed within readingTime, the statement starts a last time.
func (e *Engine) restart(ctx context.Context, q *request, in lane) (juno.Rows, error) {
	// Ask before the start, since the other answer may be closed just after the failure.
	freed := e.nextFreed()
	rows, err := e.startBehindOthers(ctx, q, in)
	if !errors.Is(err, juno.ErrBusy) || !e.mayFreeMemory(freed) {
		return rows, err
	}
	select {
	case <-freed:
		return e.startBehindOthers(ctx, q, in)
	case <-time.After(readingTime):
	case <-ctx.Done():
	}
	return nil, err
}

// startBehindOthers starts a statement that lets all others in its lane go first.
func (e *Engine) startBehindOthers(ctx context.Context, q *request, in lane) (juno.Rows, error) {
	t := &turn{lane: in, of: e, used: timeSlice, last: time.Now().Add(restartDelay)}
	if err := t.acquire(ctx); err != nil {
		return nil, err
	}
	return e.start(ctx, q, t)
}

// nextFreed returns the channel Engine.freed.
func (e *Engine) nextFreed() <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.freed == nil {
		e.freed = make(chan struct{})
	}
	return e.freed
}

// mayFreeMemory reports whether the channel freed is closed, or an open answer may still close it.
// It returns false at Options.OpenMax, because a statement is then refused without waiting.
func (e *Engine) mayFreeMemory(freed <-chan struct{}) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	isClosed := e.freed != freed
	return (isClosed || len(e.running) > 0) && len(e.running) < e.options.OpenMax
}
