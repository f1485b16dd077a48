package takeover

import "errors"

// Outlook is what the first write to a directory would do. For example, the outlook of Monday's
// backup of a ledger that was archived on Tuesday is CatchesUp.
type Outlook int

// The outlooks.
const (
	// Writes means that the write is admitted, or that it first tries to append later entries of
	// the archive that are not proven yet. A copy is refused if that attempt fails.
	Writes Outlook = iota
	// CatchesUp means that the directory first appends the archive's later entries.
	CatchesUp
	// WaitsForResume means that the write is refused, but juno resume would succeed.
	WaitsForResume
	// Refuses means that the write is refused, and so is juno resume.
	Refuses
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
		// If the archive names later files that prove nothing yet, the write tries to catch up too.
		// That may add no entry, so the outlook does not promise any.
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
