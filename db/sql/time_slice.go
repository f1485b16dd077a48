package sql

import (
	"context"
	"sync"
	"time"

	"juno"
	"juno/internal/access/budget"
)

// Statements share the slots of a lane in time slices. Equal reports therefore end together, and
// not one after another. docs/internals/DECISIONS.md gives the reasons.

const (
	// timeSlice is how long a statement computes before it offers its slot to others.
	timeSlice = 10 * time.Millisecond
	// A statement queues as if it had arrived later, by delayFactor times the time that it has
	// computed. So short statements go first.
	delayFactor = 100
	// restTime is how long a slot stays unused after a slice while writes lack CPU time.
	restTime = 8 * timeSlice
	// lingerTime is how long a slot is kept while the reader encodes a batch of rows, which can
	// cost more than computing them.
	lingerTime = 5 * time.Millisecond
	// writingTime is how long after a new entry the ledger counts as being written.
	writingTime = 250 * time.Millisecond
)

// turn is one statement's use of a lane, over all its time slices. The statement holds a slot while
// it computes. After each slice it offers the slot to waiting statements (answer.yield) and queues
// again. The longer it has computed, the further back it queues.
type turn struct {
	lane
	of   *Engine
	held bool // whether it holds the lane's slots
	// last is the fixed due time of a statement that lets all others go first; otherwise zero.
	last time.Time

	began     time.Time     // when the current slice began
	used      time.Duration // the time of the earlier slices
	slices    int           // how many slices it has used up
	lingering *time.Timer   // leaves the lane; nil unless the slot is kept for the reader
}

// newTurn returns the turn of a statement that has entered a lane.
func (e *Engine) newTurn(in lane) *turn {
	return &turn{lane: in, of: e, held: true, began: time.Now()}
}

// due returns the statement's place in the queue for a slot: waiters with an earlier due time are
// preferred. Unless the due time is fixed (t.last), the delay ends at budget.Horizon, within which
// a waiter cannot starve.
func (t *turn) due(now time.Time) time.Time {
	if !t.last.IsZero() {
		return t.last
	}
	return now.Add(min(delayFactor*t.used, budget.Horizon))
}

// nextLane returns the lane of the next slice. While the ledger is being written, long statements
// must leave half of the cores to the writes. A statement of a node's client always does, through
// the client's slots. A statement without a client gets the slots besideWrites in their place, once
// it has used a whole slice.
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

// isOver reports whether the statement should release its slot and queue again. If the current
// slice is used up, it also begins the next one. A statement in the quick lane is never suspended.
func (t *turn) isOver() bool {
	if !t.held || time.Since(t.began) < timeSlice || t.engine == t.of.quick {
		return false
	}
	now := time.Now()
	t.used, t.began = t.used+now.Sub(t.began), now
	t.slices++
	// Give way to a waiting statement that is due within the horizon, or before this one's fixed
	// due time. Also switch lanes if the ledger has begun or ceased to be written.
	before := now.Add(budget.Horizon)
	if t.last.After(before) {
		before = t.last
	}
	return t.awaited(before) || t.nextLane(now) != t.lane
}

// rest leaves the slot unused for restTime, to give the CPU to writes. It does so only if all of
// these hold: other statements are waiting, the ledger is being written, the process gets less than
// one core, and this statement has used two slices. The half of the cores that nextLane leaves to
// writes then does not really exist, as with a CPU quota, or several nodes on one host.
func (t *turn) rest(ctx context.Context) {
	e, now := t.of, time.Now()
	if !t.awaited(now.Add(budget.Horizon)) || !e.writes.recent(e.source.Head().Index, now) ||
		!e.load.starved(now, budget.CPUTime()) || t.slices < 2 {
		return
	}
	select {
	case <-time.After(restTime):
	case <-ctx.Done():
	}
	t.began = time.Now()
	e.load.skip(t.began, budget.CPUTime())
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

// linger frees the slot after lingerTime, unless acquire follows before that. The slot cannot
// simply be kept: a reader may take any time, or wait for another statement.
func (t *turn) linger() {
	if t.held {
		t.held, t.lingering = false, time.AfterFunc(lingerTime, t.lane.leave)
	}
}

// stopLingering takes the slot back from linger, unless the timer has already freed it.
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
	a.timer.Stop()
	left := time.Until(a.deadline)
	if left <= 0 {
		a.cancel(a.engine.late)
	}
	t.rest(a.run.ctx)
	t.release()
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
	// The head moved at some time after the previous call. Assume the earliest.
	if head != w.head {
		w.moved = w.seen
	}
	w.head, w.seen = head, now
	return now.Sub(w.moved) < writingTime
}

// loadWatch notices that the process gets less than one core although statements queue.
type loadWatch struct {
	mu        sync.Mutex
	seen      time.Time
	cpu       time.Duration // the process's CPU time at the time seen
	shortfall time.Duration // by how much recent slices got less than most of one core
}

// starved records the process's CPU time at the end of a slice, and reports whether the process has
// recently had less than most of one core.
func (w *loadWatch) starved(now time.Time, cpu time.Duration) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	// Accumulate by how much the CPU time fell short of 90% of the time passed, with older slices
	// fading. A long gap and an unknown CPU time (0) are ignored.
	if passed := now.Sub(w.seen); passed < writingTime && cpu != 0 {
		w.shortfall = w.shortfall*7/8 + passed*9/10 - (cpu - w.cpu)
	}
	w.seen, w.cpu = now, cpu
	return w.shortfall > 0
}

// skip makes starved ignore the time since its last call.
func (w *loadWatch) skip(now time.Time, cpu time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.seen, w.cpu = now, cpu
}
