package execute

import (
	"fmt"
	"time"
)

// actual is what EXPLAIN ANALYZE has measured of a step, for example 12 rows in 3 loops. Rows are
// counted as they leave the step, after the reader's scope and the conditions have been applied.
// The time includes the step's input, but not its consumer. A nil actual measures nothing, and adds
// no work to a row.
type actual struct {
	rows, loops int
	took        time.Duration
	since       time.Time
}

// newActual returns nil unless the statement is analyzed.
func (c *compiler) newActual() *actual {
	if !c.plan.statement.Analyze {
		return nil
	}
	return &actual{}
}

// hidesHandovers reports whether the plan must keep reading rows instead of handing over to a
// method that hasBlocks or readWithPartners offers. The moment of a handover depends on rows
// outside the reader's scope, and the counts of EXPLAIN ANALYZE would reveal it.
func (c *compiler) hidesHandovers() bool { return c.Scoped && c.plan.statement.Analyze }

func (a *actual) resume() { a.since = time.Now() }

// begin begins a loop, which pause ends.
func (a *actual) begin() {
	if a != nil {
		a.loops++
		a.resume()
	}
}

func (a *actual) pause() {
	if a != nil {
		a.took += time.Since(a.since)
	}
}

func (a *actual) count() {
	if a != nil {
		a.rows++
	}
}

// counting wraps the consumer of the step, to count the rows and to stop the clock meanwhile.
func (a *actual) counting(next step) step {
	if a == nil {
		return next
	}
	return func() bool {
		a.rows++
		a.pause()
		defer a.resume() // an error of the consumer may become a value
		return next()
	}
}

// timing wraps the step itself, to count its loops and measure their time.
func (a *actual) timing(run step) step {
	if a == nil {
		return run
	}
	return func() bool {
		a.begin()
		defer a.pause()
		return run()
	}
}

// wrap replaces *run by a.timing(*run). It is meant to be deferred, with a named result.
func (a *actual) wrap(run *step) { *run = a.timing(*run) }

// String returns what follows the step in its line.
func (a *actual) String() string {
	switch {
	case a == nil:
		return ""
	case a.loops == 0:
		return " (never executed)"
	}
	return fmt.Sprintf(" (actual rows=%d loops=%d time=%d.%03d ms)", a.rows, a.loops,
		a.took.Milliseconds(), a.took.Microseconds()%1000)
}
