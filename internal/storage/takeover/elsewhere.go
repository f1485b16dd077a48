package takeover

import (
	"context"
	"fmt"
	"slices"

	"juno/internal/storage/archivefile"
)

// A standby can be promoted while its archive's address leads elsewhere: to a stale duplicate of
// the archive, or to an empty mount point. When the real archive returns, it lacks the new
// primary's entries, and so looks like an outdated duplicate, to which a round normally refuses to
// write. But the old primary that reads it is not fenced yet. This file deals with that case.

// Reclaim is for a round whose archive lacks entries that earlier rounds have stored. It reports
// whether the round must go on, because the archive is not just outdated: it has the entries of
// another writer, or it still needs a promotion record. The round then replaces that writer, or
// reports the fence or the fork.
//
// If the comparison shows no such reason, and the archive has files but lacks the directory's
// timeline, Reclaim uploads the record of that timeline, so that only one directory writes. An
// archive that is just outdated loses no file by that.
func (g *Guard) Reclaim(ctx context.Context, r Round) (proceed bool, _ error) {
	c := g.Compare(ctx, r.Address)
	if c.fenced() || c.alone && (c.Fork > 0 || c.awaitsRecord()) {
		return true, nil
	}
	if !c.LacksOwnTimeline() {
		return false, nil
	}
	if _, err := g.enter(ctx, r, c.timeline); err != nil {
		return false, err
	}
	// Only a listing that has the record shows the files that the record abandons.
	t, err := archivefile.Winner(ctx, r.Store, g.Ledger, c.timeline.Record)
	if err != nil {
		return false, err
	}
	abandoned, err := t.Abandoned(ctx, r.Store)
	proceed = slices.ContainsFunc(abandoned, func(a archivefile.Abandoned) bool {
		return a.First > c.timeline.Record.BranchPoint()
	})
	if proceed {
		// A duplicate of the archive from before a promotion that has abandoned entries looks the
		// same, so the operator should check the location.
		r.Note(fmt.Sprintf("%s lacked the timeline of %s, which is archived there again. Make "+
			"sure that the standbys read this location", c.archive, g.Dir))
	}
	return proceed, err
}

// LacksOwnTimeline reports whether the archive has files of the ledger, but none of the timeline
// that the directory's promotion has begun.
func (c *Comparison) LacksOwnTimeline() bool {
	return c.alone && c.HasFiles() && c.isBranched() && c.order.Writer.First > 0 &&
		c.own.MayInclude(c.timeline.Writer()) && c.Claimed <= c.timeline.Record.BranchPoint()
}
