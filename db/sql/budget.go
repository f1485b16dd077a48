package sql

import (
	"context"

	"juno/internal/sys/budget"
)

// allowance is what one statement may use of time and memory. Whatever works for a statement draws
// on it: the executor, scans, SQLite's memory (package heap), and every function
// and aggregate in Go. Those tick after each call; one whose work grows faster than its arguments
// counts its steps, and one that keeps values takes their bytes.
type allowance struct {
	steps    int
	memory   *budget.Account // shared with SQLite
	borrowed int64           // by the function that is being called
	lent     int             // what it has borrowed without counting
	disk     *diskUse
	onDisk   int64 // of its temporary files
}

// stepsPerLook is how many steps of a function lie between two looks at the clock. A step takes
// some nanoseconds.
const stepsPerLook = 1 << 16

// stopped reports whether the statement must end: its time is over, or the caller gave up. It costs
// one atomic load.
func (r *run) stopped() bool { return r.ctx != nil && r.ctx.Err() != nil }

// tick returns why the statement must end, nil if it may go on. Without a statement it may.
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

// take takes n bytes of Go's memory, which drop gives back.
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

// borrow takes n bytes until the function that is being called returns. Little is not counted.
func (r *run) borrow(n int) error {
	if r == nil {
		return nil
	}
	if r.lent += n; r.lent < smallBytes {
		return nil
	}
	n, r.lent = r.lent, 0
	err := r.take(int64(n))
	if err == nil {
		r.borrowed += int64(n)
	}
	return err
}

// giveBack returns what was borrowed.
func (r *run) giveBack() {
	if r.lent = 0; r.borrowed != 0 {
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

// Keep implements types.Budget.
func (r *run) Keep(bytes int) error { return r.take(int64(max(bytes, 0))) }
