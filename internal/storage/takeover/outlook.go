package takeover

import "errors"

// Outlook is what the first write to a directory would do. For example, Monday's backup of a ledger
// that was archived on Tuesday CatchesUp.
type Outlook int

// The outlooks.
const (
	Writes         Outlook = iota
	CatchesUp              // it first appends the archive's later entries
	WaitsForResume         // it is refused, and juno resume is not
	Refuses                // it is refused, and so is juno resume
)

// FirstWrite predicts the first write after the last comparison, by the same decision that admits
// that write. resumes says that the write is a resume. The text is a warning, or "".
func (g *Guard) FirstWrite(resumes bool) (Outlook, string) {
	c, ordered := g.Last(), resumes || g.ordered()
	next, err := g.next(c, facts{ordered: ordered}, Ordinary, nil)
	switch {
	case next == catchUp && c.Behind():
		return CatchesUp, c.Describe() + ". The missing entries are copied from there before " +
			"the first write"
	case next != refuse:
		// Later files that prove nothing yet are tried too, but that promises no entry.
		return Writes, c.Describe()
	}
	refused, explained := errors.AsType[*refusal](err)
	if !explained {
		// The directory is retired, or the backup of a voter. Other messages report that.
		return Refuses, c.Describe()
	}
	if resumed, _ := g.next(c, facts{ordered: true}, Resume, nil); resumed != refuse {
		return WaitsForResume, refused.reason
	}
	return Refuses, refused.reason
}
