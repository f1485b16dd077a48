package takeover

import (
	"errors"

	"juno/internal/directory/copymark"
)

// Outlook returns a warning about what the last comparison means for the directory's next start,
// or "". For a copy, that start is its takeover. catchesUp says that the start first appends the
// archive's later entries, as the promotion of Monday's backup does if the ledger was archived on
// Tuesday.
func (g *Guard) Outlook() (warning string, catchesUp bool) {
	c := g.Last()
	if copymark.IsSet(g.FS, g.Dir) && g.Alone() {
		if c.Behind() && !c.differs() && c.Other.First == 0 {
			return c.Describe() + ". juno promote copies the missing entries from there", true
		}
		return c.Describe(), false
	}
	next, err := g.next(c, false, nil)
	// If the archive names later files that prove nothing yet, the start tries to catch up too.
	// That may add no entry, so the outlook does not promise any.
	if next == catchUp && c.Behind() {
		return c.Describe() + ". The missing entries are copied from there before the first write",
			true
	}
	// Other messages report a directory that is retired, or the backup of a voter.
	if refused, explained := errors.AsType[*refusal](err); explained {
		return refused.reason, false
	}
	return c.Describe(), false
}
