package query

// View is what a view of package db has for the options of a request. The released sql.View cannot
// get these methods. S is sql.Source.
type View[S any] interface {
	// Rules returns the rules version, which every view also has among its settings.
	Rules() (uint8, error)
	// WithPending returns a source that ends with an entry for each step, right after the view.
	WithPending(w *Writes) (S, error)
	// Report calls add for each row of a report, until that returns an error.
	Report(w *Writes, r *Report, add func(row []string) error) error
	// UseBlocks lets the view read column blocks. Until then it reads the log, so a wrapper that
	// hides this method cannot defeat Request.FromLog.
	UseBlocks()
	// UseTransit gives the view the rows of Request.Transit. It is called before any is read.
	UseTransit()
}
