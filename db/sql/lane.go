package sql

import (
	"cmp"
	"context"
	"time"

	"juno/internal/access/budget"
)

// lane bounds how many statements compute at once. A statement takes a slot of its client first and
// then one of the engine. The backlog of one client therefore waits for that client's own slots,
// and does not fill the engine's queue.
type lane struct {
	client *budget.Slots // nil: only the engine's slots bound it
	engine *budget.Slots
}

// lanes returns the lane in which the statements of a client run, and the lane in which they are
// tried when that is full (quick.go).
func (e *Engine) lanes(c *budget.Client) (running, quick lane) {
	running.engine, quick.engine = e.slots, e.quick
	if c != nil {
		running.client, quick.client = c.Running, c.Quick
	}
	return running, quick
}

// first returns the slots that a statement waits for first.
func (l lane) first() *budget.Slots { return cmp.Or(l.client, l.engine) }

// tryEnter enters the lane if that needs no waiting.
func (l lane) tryEnter() bool { return l.first().TryAcquire() && l.tryRest() }

// tryRest is tryEnter for a caller that already has the first slot. It releases that slot if it
// fails.
func (l lane) tryRest() bool {
	if l.client == nil || l.engine.TryAcquire() {
		return true
	}
	l.client.Release()
	return false
}

// enter waits for the lane's slots. due is the statement's place in the queue: waiters with an
// earlier due time are preferred (see budget.Slots).
func (l lane) enter(ctx context.Context, due time.Time) error {
	if err := l.first().Acquire(ctx, due); err != nil {
		return err
	}
	return l.enterRest(ctx, due)
}

// enterRest is enter for a caller that already has the first slot.
func (l lane) enterRest(ctx context.Context, due time.Time) error {
	if l.client == nil {
		return nil
	}
	err := l.engine.Acquire(ctx, due)
	if err != nil {
		l.client.Release()
	}
	return err
}

// awaited reports whether a waiting statement is due before a time.
func (l lane) awaited(before time.Time) bool {
	return l.engine.Awaited(before) || l.client != nil && l.client.Awaited(before)
}

func (l lane) leave() {
	l.engine.Release()
	if l.client != nil {
		l.client.Release()
	}
}
