package query

import "juno"

// View has the methods with which a view of package db, which is the state after one entry,
// serves the options of a request. They cannot be added to sql.View, because that interface is
// released and must not change. S is sql.Source.
type View[S any] interface {
	// Rules returns the ledger's rules version at the view, which is also among its settings.
	Rules() (uint8, error)
	// WithPending returns the ledger as it would be if the writes were committed right after
	// the view, with one entry for each step.
	WithPending(w *Writes) (S, error)
	// WithDeadlines returns a source that ends with the entries that a node would append at time t
	// to expire or capture pending entries, or nil if there are none. It stops once their writes
	// take bytesMax of memory, and then reports that they are not all.
	WithDeadlines(t juno.Millis, bytesMax int) (_ S, all bool, _ error)
	// Report calls add for each row of a report, until that returns an error.
	Report(w *Writes, r *Report, add func(row []string) error) error
	// UseBlocks lets the view read column blocks, which are derived from the log. Until then
	// the view reads the log itself, so a wrapper that hides this method cannot defeat
	// Request.FromLog.
	UseBlocks()
	// UseTransit makes the view return the rows that Request.Transit asks for. It is called
	// before any row is read.
	UseTransit()
}
