package execute

import "iter"

// lazyRows holds the rows of a query with effects, and computes each row only when a reader first
// asks for it. For example, WITH w AS (SELECT pg_terminate_backend(pid) …) SELECT * FROM w LIMIT 1
// ends only one session.
type lazyRows struct {
	memory
	rows matrix[value]
	// changed reports whether the query must start again.
	changed func() bool
	// compute is the query, which runs as a coroutine (iter.Pull). It calls yield after it has
	// stored a row, and resume lets it continue.
	compute step
	yield   func(struct{}) bool
	resume  func() (_ struct{}, more bool)
	// stop ends the query, if it is suspended.
	stop func()
	// err is the error that ended the query. It is raised for every reader that gets that far.
	err error
}

// newLazyRows compiles an input that puts its rows into some slots.
func (c *compiler) newLazyRows(f *facts, slots []*value, input producer) *lazyRows {
	l := &lazyRows{
		memory: memory{m: c.machine}, rows: matrix[value]{width: len(slots)},
		changed: c.watch(f), stop: func() {},
	}
	c.atEnd(func() { l.stop() })
	row := make([]value, len(slots))
	l.compute = input(func() bool {
		save(row, slots)
		l.store(&l.rows, row)
		if !l.yield(struct{}{}) {
			// The panic unwinds the query at once, so that no operator computes a further row.
			check(errClosed)
		}
		load(slots, row) // a reader may have overwritten the slots that the input still uses
		return true
	})
	return l
}

func (l *lazyRows) start() {
	l.stop()
	l.rows.reset()
	l.release()
	l.resume, l.stop = iter.Pull(func(yield func(struct{}) bool) {
		l.yield = yield
		_, l.err = attempt(l.compute)
	})
}

// replay loads the rows into some slots. Several readers may be at different rows.
func (l *lazyRows) replay(slots []*value, next step) bool {
	if l.changed() {
		l.start()
	}
	for i := 0; l.has(i); i++ {
		l.m.tick()
		load(slots, l.rows.row(i))
		if !next() {
			return false
		}
	}
	return true
}

// has reports whether there is a row at a position, and computes the rows up to there.
func (l *lazyRows) has(i int) bool {
	for i >= l.rows.rows {
		if _, more := l.resume(); !more {
			check(l.err)
			return false
		}
	}
	return true
}
