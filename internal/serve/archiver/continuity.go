package archiver

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/lineage"
	"juno/vfs"
)

// A standby reads the archive from another machine, and a switch-over relies on the exit code of
// the primary's last round. The address alone does not show that both see the same files: here it
// may lead to an empty mount point, to another bucket, or to an older copy. So a round first looks
// for the entry with which the previous round has ended, and writes nothing if that is missing.
//
// This applies to a directory from the first time that a service archives it. For other
// directories, juno archive begins an emptied archive again, as scripts expect of it.

// needsContinuity reports whether the destination must have the files of the earlier rounds.
func (a *Archiver) needsContinuity() bool {
	return a.to.is(a.to.settings.Archive) && (a.inService || a.tracker.Last().Reached > 0)
}

// expectedEntry returns an entry that the archive must have, or 0 if none is known.
func (a *Archiver) expectedEntry() juno.Index {
	if a.accept || !a.needsContinuity() {
		return 0
	}
	last := a.tracker.Last()
	expected := last.Reached
	if expected == 0 && !last.Restarted && len(last.Had) > 0 {
		expected = last.Had[len(last.Had)-1].Last
	}
	if order := lineage.ReadOrder(vfs.OS{}, a.to.dir.Path); order.Promoted &&
		order.Writer.First > expected {
		// A promotion has examined the archive since, and may replace a timeline that ends earlier.
		return 0
	}
	return expected
}

// checkContinuity fails if the destination lacks an entry that an earlier round has left there.
func (a *Archiver) checkContinuity(ctx context.Context, expected juno.Index) error {
	if expected == 0 {
		return nil
	}
	l, err := archivefile.ListAround(ctx, a.guard.View(a.store, a.to.address), a.o.ID, expected)
	holds := func(p archivefile.Part) bool { return p.From <= expected && expected < p.To }
	if err != nil || slices.ContainsFunc(l.Parts, holds) {
		return err
	}
	if a.guard.Compare(ctx, a.to.address).IsFenced() {
		// A promotion has abandoned the entry. The round goes on to store and report the fence.
		return nil
	}
	return fmt.Errorf("%s lacks entry %d, which was archived before, so it may not be the archive "+
		"that a standby reads. Nothing is archived, and a promotion of a standby cannot be seen. "+
		"Is it mounted, and is it the right location? If the files are gone for good, and no "+
		"standby was promoted: %s", a.store, expected, a.tracker.AcceptCommand())
}

// confirmContinuity ends a round that has archived the entries up to last. It checks again, because
// the archive may have been unmounted during the round.
func (a *Archiver) confirmContinuity(ctx context.Context, expected, last juno.Index) error {
	if !a.needsContinuity() {
		return nil
	}
	if a.tracker.Last().Restarted {
		return errors.New(a.tracker.Warning())
	}
	if last > expected {
		if err := a.checkContinuity(ctx, expected); err != nil {
			return err
		}
	}
	return a.tracker.Reach(last)
}
