package query

import "juno"

// View has the methods with which a view of package db, which is the state after one entry, serves
// the options of a request. They cannot be added to sql.View, because that interface is released. S
// is sql.Source.
type View[S any] interface {
	// Rules returns the rules version, which every view also has among its settings.
	Rules() (uint8, error)
	// WithPending returns a source that ends with an entry for each step, right after the view.
	WithPending(w *Writes) (S, error)
	// WithDeadlines returns a source that ends with the entries that a node would append at time t
	// to expire or capture pending entries, or nil if there are none. It stops once their writes
	// take bytesMax of memory, and then reports that they are not all.
	WithDeadlines(t juno.Millis, bytesMax int) (_ S, all bool, _ error)
	// Report calls add for each row of a report, until that returns an error.
	Report(w *Writes, r *Report, add func(row []string) error) error
	// UseBlocks lets the view read column blocks. Until then it reads the log, so a wrapper that
	// hides this method cannot defeat Request.FromLog.
	UseBlocks()
	// UseTransit gives the view the rows of Request.Transit. It is called before any is read.
	UseTransit()
}
