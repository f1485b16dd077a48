package sql

import (
	"context"
	"sync"
	"time"

	"juno"
)

// Statements share the slots of a lane in time slices; see docs/adr/0128-time-slices.md.

const (
	// timeSlice is how long a statement computes before it offers its slot to others.
	timeSlice = 10 * time.Millisecond
	// A statement queues as if it had come later, by delayFactor times what it has computed. So
	// short ones go first, and delayMax keeps them from starving a long one.
	delayFactor, delayMax = 4, 2 * time.Second
	// lingerTime is how long a slot is kept while the reader encodes a batch of rows, which can
	// cost more than computing them.
	lingerTime = 5 * time.Millisecond
	// writingTime is how long after a new entry the ledger counts as being written.
	writingTime = 250 * time.Millisecond
)

// turn is the hold of one statement on a lane.
type turn struct {
	lane
	of   *Engine
	held bool
	// last is the fixed due time of a statement that lets all others go first; otherwise zero.
	last time.Time

	began     time.Time     // the current slice
	used      time.Duration // by earlier slices
	lingering *time.Timer   // leaves the lane; nil unless the slot is kept for the reader
}

// newTurn returns the turn of a statement that has entered a lane.
func (e *Engine) newTurn(in lane) *turn {
	return &turn{lane: in, of: e, held: true, began: time.Now()}
}

func (t *turn) due(now time.Time) time.Time {
	if !t.last.IsZero() {
		return t.last
	}
	return now.Add(min(delayFactor*t.used, delayMax))
}

// nextLane returns the lane of the next slice. While the ledger is being written, the long
// statements of this process keep to half of the cores, as those of a node's client always do.
func (t *turn) nextLane(now time.Time) lane {
	next, e := t.lane, t.of
	if next.client == e.besideWrites {
		next.client = nil
	}
	if next.client == nil && next.engine == e.slots && t.used >= timeSlice &&
		e.writes.recent(e.source.Head().Index, now) {
		next.client = e.besideWrites
	}
	return next
}

// isOver reports whether the statement should release its slot and queue again.
func (t *turn) isOver() bool {
	if !t.held || time.Since(t.began) < timeSlice || t.engine == t.of.quick {
		return false
	}
	now := time.Now()
	t.used, t.began = t.used+now.Sub(t.began), now
	return t.awaited(t.due(now)) || t.nextLane(now) != t.lane
}

// acquire waits for a slot, unless the statement has kept one.
func (t *turn) acquire(ctx context.Context) error {
	t.stopLingering()
	if t.held {
		return nil
	}
	now := time.Now()
	t.lane = t.nextLane(now)
	err := t.enter(ctx, t.due(now))
	t.held, t.began = err == nil, time.Now()
	return err
}

// release frees the slot, if the statement has one.
func (t *turn) release() {
	t.stopLingering()
	if t.held {
		t.held, t.used = false, t.used+time.Since(t.began)
		t.leave()
	}
}

// linger frees the slot unless acquire follows soon: a reader may take any time, or wait for
// another statement.
func (t *turn) linger() {
	if t.held {
		t.held, t.lingering = false, time.AfterFunc(lingerTime, t.lane.leave)
	}
}

func (t *turn) stopLingering() {
	if t.lingering == nil {
		return
	}
	t.held, t.lingering = t.lingering.Stop(), nil
	if !t.held {
		t.used += timeSlice // the time since began includes the reader's pause
	}
}

// yield lets other statements compute if the time slice is over. The wait does not count towards
// Options.Timeout, or reports that would succeed one after another could all fail together.
func (a *answer) yield() error {
	t := a.run.turn
	if !t.isOver() {
		return nil
	}
	t.release()
	a.timer.Stop()
	left := time.Until(a.deadline)
	if left <= 0 {
		a.cancel(a.engine.late)
	}
	err := t.acquire(a.run.ctx)
	a.deadline = t.began.Add(left)
	a.timer.Reset(left)
	return err
}

// writeWatch notices that the head of a ledger moves.
type writeWatch struct {
	mu          sync.Mutex
	head        juno.Index
	seen, moved time.Time
}

// recent reports whether the head has moved within about writingTime.
func (w *writeWatch) recent(head juno.Index, now time.Time) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if head != w.head {
		w.moved = w.seen
	}
	w.head, w.seen = head, now
	return now.Sub(w.moved) < writingTime
}
