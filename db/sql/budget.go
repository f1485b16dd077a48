package sql

import (
	"context"

	"juno/internal/access/budget"
)

// The memory that a statement keeps, in SQLite and in Go, counts against three limits: the
// statement's, the process's and, if the context names a client, that client's (package budget). It
// counts while the statement is planned (meter.go) and while it runs (budget.go). The statements of
// one client are scheduled on that client's share of the cores (lane.go).
//
// An operator that has a quarter of the statement's memory spills to temporary files on the [Disk]
// of the engine, within quotas (temporary.go). It spills earlier while the operators of all the
// engine's statements together have more than half of that memory. Without a Disk, or if it has no
// free space, the rows take the rest of the memory, and a statement that needs more is refused.

// allowance tracks the time, memory and disk that one statement uses. It is embedded in run, which
// has the methods. The executor, scans, SQLite's memory (package heap), and the functions and
// aggregates in Go draw on it. A function is counted in three ways:
//   - The executor calls tick after a call (see Returned), to notice a cancellation.
//   - A function whose work grows faster than its arguments counts its steps with work.
//   - It counts the bytes that it keeps with take, and temporary ones with borrow.
type allowance struct {
	steps     int             // steps since the last check for cancellation
	memory    *budget.Account // shared with SQLite
	borrowed  int64           // bytes counted for the function that is being called
	uncounted int             // bytes that it has borrowed and that are not counted yet
	disk      *diskUse
	onDisk    int64 // the quota that its temporary files have taken
}

// stepsPerLook is how many steps of a function lie between two checks for cancellation. A step
// takes some nanoseconds.
const stepsPerLook = 1 << 16

// stopped reports whether the statement must end: its time is over, or the caller gave up. It costs
// one atomic load.
func (r *run) stopped() bool { return r.ctx != nil && r.ctx.Err() != nil }

// tick returns why the statement must end, or nil if it may go on. r may be nil.
func (r *run) tick() error {
	if r != nil && r.stopped() {
		return context.Cause(r.ctx)
	}
	return nil
}

// work counts steps of a function, and ticks now and then.
func (r *run) work(steps int) error {
	if r == nil {
		return nil
	}
	if r.steps += steps; r.steps < stepsPerLook {
		return nil
	}
	r.steps = 0
	return r.tick()
}

// take counts n bytes of Go's memory against the budget, until drop releases them.
func (r *run) take(n int64) error {
	if r == nil {
		return nil
	}
	if err := r.tick(); err != nil {
		return err
	}
	return r.memory.Take(n)
}

func (r *run) drop(n int64) {
	if r != nil {
		r.memory.Drop(n)
	}
}

// borrow counts n bytes until the function that is being called returns. Small requests are added
// up, and reach the memory account only once they total smallBytes.
func (r *run) borrow(n int) error {
	if r == nil {
		return nil
	}
	if r.uncounted += n; r.uncounted < smallBytes {
		return nil
	}
	n, r.uncounted = r.uncounted, 0
	err := r.take(int64(n))
	if err == nil {
		r.borrowed += int64(n)
	}
	return err
}

// giveBack releases the memory that borrow has counted.
func (r *run) giveBack() {
	r.uncounted = 0
	if r.borrowed != 0 {
		r.drop(r.borrowed)
		r.borrowed = 0
	}
}

// smallBytes is the memory that a step may use for a moment without counting it.
const smallBytes = 64 << 10

// Work implements types.Budget.
func (r *run) Work(steps int) error { return r.work(steps) }

// Borrow implements types.Budget.
func (r *run) Borrow(bytes int) error { return r.borrow(bytes) }

// Keep implements types.Budget. A negative number releases nothing.
func (r *run) Keep(bytes int) error { return r.take(int64(max(bytes, 0))) }
