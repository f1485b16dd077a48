package sql

import (
	"context"
	"sync/atomic"

	"juno/internal/budget"
)

// allowance is what one statement may use of time and memory. Whatever works for a statement draws
// on it: the virtual machine (progress), scans, SQLite's memory (package heap), and every function
// and aggregate in Go. Those tick before each call; one whose work grows faster than its arguments
// counts its steps, and one that keeps values takes their bytes.
type allowance struct {
	stop     atomic.Bool // the time is over, or the caller gave up
	steps    int
	memory   *budget.Account // shared with SQLite
	borrowed int64           // by the function that is being called
	fileUse
}

// stepsPerLook is how many steps of a function lie between two looks at the clock. A step takes
// some nanoseconds.
const stepsPerLook = 1 << 16

// stopped reports whether the statement must end.
func (r *run) stopped() bool { return r.stop.Load() }

// tick returns why the statement must end, nil if it may go on. Without a statement it may.
func (r *run) tick() error {
	if r != nil && r.stop.Load() {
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

// resize makes a buffer of the statement count as n bytes.
func (r *run) resize(b *budget.Buffer, n int) error {
	if r == nil {
		return nil
	}
	b.Account = r.memory
	return b.Resize(int64(n))
}

// borrow takes n bytes until the function that is being called returns. Little is not counted.
func (r *run) borrow(n int) error {
	if r == nil || n < smallBytes {
		return nil
	}
	err := r.take(int64(n))
	if err == nil {
		r.borrowed += int64(n)
	}
	return err
}

// smallBytes is the memory that a step may use for a moment without counting it.
const smallBytes = 64 << 10
