package statecopy

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/outage"
)

// ErrHistoryLost means that a state is missing or unusable, and had history that neither the log
// nor an archive has.
var ErrHistoryLost = errors.New("a new state would lack the earlier history")

// CheckLoss decides whether a directory can do without its state. Its log has dropped the entries
// up to dropped, and cause says why the state cannot be used. The result is nil if the archive of
// the settings can rebuild the state, and otherwise an ErrHistoryLost that names the remedies.
func CheckLoss(
	ctx context.Context, dir *datadir.Directory, s *datadir.Settings, dropped juno.Index,
	cause error,
) error {
	if isArchived(ctx, s, dir.Genesis.ID(), dropped) {
		return nil
	}
	if err := outage.CheckAll(ctx, dir, s.Archive); err != nil {
		return fmt.Errorf("%w; %w, because the log has dropped entries 1 to %d, and %w", cause,
			ErrHistoryLost, dropped, err)
	}
	return fmt.Errorf("%w; %w, because the log has dropped entries 1 to %d. Replace that folder "+
		"by state/ of a recent backup, or let the setting archive name a reachable archive with "+
		"those entries. To give the history up, run: juno scrub %s --accept-loss", cause,
		ErrHistoryLost, dropped, dir.Path)
}

// isArchived reports whether the archive of the settings can rebuild a state from entry 1 on, for
// a log that has dropped the entries up to dropped.
//
// Under log_kept = archived, the entries were read back before they were dropped. That archive is
// not asked, because a node waits for it until an operator gives its entries up.
func isArchived(
	ctx context.Context, s *datadir.Settings, ledger juno.ClusterID, dropped juno.Index,
) bool {
	if s.Archive == "" || s.LogKept == datadir.KeepUnarchived {
		return s.Archive != ""
	}
	store, err := archivefile.Open(s.Archive)
	if err != nil {
		return false
	}
	l, err := archivefile.List(ctx, store, ledger, 0)
	l.Parts = slices.DeleteFunc(l.Parts, func(p archivefile.Part) bool { return p.State })
	return err == nil && l.Covers(1, dropped)
}
