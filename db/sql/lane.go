package sql

import (
	"context"

	"juno/internal/sys/budget"
)

// lane bounds how many statements compute at once. A statement takes a slot of its client first and
// then one of the engine, so one client's backlog never stands before another's statement.
type lane struct {
	client chan struct{} // nil: the caller is no client of a node
	engine chan struct{}
}

// lanes returns where the statements of a client run, and where they are tried (quick.go).
func (e *Engine) lanes(c *budget.Client) (running, quick lane) {
	running.engine, quick.engine = e.slots, e.quick
	if c != nil {
		running.client, quick.client = c.Running, c.Quick
	}
	return running, quick
}

// first returns the slots that a statement waits for first.
func (l lane) first() chan struct{} {
	if l.client != nil {
		return l.client
	}
	return l.engine
}

// tryEnter enters the lane if that needs no waiting.
func (l lane) tryEnter() bool {
	select {
	case l.first() <- struct{}{}:
		return l.tryRest()
	default:
		return false
	}
}

// tryRest is tryEnter for who has the first slot; it gives that back if it fails.
func (l lane) tryRest() bool {
	if l.client == nil {
		return true
	}
	select {
	case l.engine <- struct{}{}:
		return true
	default:
		<-l.client
		return false
	}
}

// enter waits for its turn, in order of arrival.
func (l lane) enter(ctx context.Context) error {
	if l.tryEnter() { // which is faster than to listen to two channels
		return nil
	}
	select {
	case l.first() <- struct{}{}:
		return l.enterRest(ctx)
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// enterRest is enter for who has the first slot.
func (l lane) enterRest(ctx context.Context) error {
	if l.client == nil {
		return nil
	}
	select {
	case l.engine <- struct{}{}:
		return nil
	case <-ctx.Done():
		<-l.client
		return context.Cause(ctx)
	}
}

func (l lane) leave() {
	if <-l.engine; l.client != nil {
		<-l.client
	}
}
