package archiver

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/archive/outage"
	"juno/internal/archive/tail"
	"juno/internal/directory/lineage"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

// A standby reads the archive from another machine, and a switch-over relies on the exit code of
// the primary's last round. The address alone does not show that both see the same files: here it
// may lead to an empty mount point, to another bucket, or to an older copy. So a round first looks
// for the entry with which the previous round has ended, and writes nothing if that is missing.
//
// This check is called continuity. It applies to the archive that a directory's settings name, from
// the first time that a service (a gateway or a node) archives that directory. Before that, a
// round refuses only an archive that is empty; see coverage.ErrEmptied.

// hasWritten reports whether a directory or its original has sent a round to an archive, and has
// not given that archive up.
func hasWritten(dir *datadir.Directory, address string) bool {
	k, _ := lineage.ReadKnown(vfs.OS{}, dir.Path) // a damaged file names no archive
	tracker := coverage.Tracker{FS: vfs.OS{}, Dir: dir, Archive: address}
	return (len(tracker.Last().Had) > 0 || slices.ContainsFunc(k.Archives, outage.Is(address))) &&
		!slices.ContainsFunc(k.Lost, outage.Is(address))
}

// checkEmptied refuses a destination that has lost all its files. The tracker does that for the
// archive of its answer, but a directory can have any number of others.
func (a *Archiver) checkEmptied(ctx context.Context, regular bool) error {
	if regular && len(a.tracker.Last().Had) > 0 || a.accept || !hasWritten(a.to.dir, a.to.address) {
		return nil
	}
	if has, err := outage.HasFiles(ctx, a.to.address, a.to.dir.Genesis); has || err != nil {
		return err
	}
	return fmt.Errorf("%s: %w. Nothing is archived. %s", a.store, coverage.ErrEmptied,
		tail.OutageAdvice)
}

// needsContinuity reports whether the destination must have the files of the earlier rounds. The
// tracker's Reached is the last entry of the previous such round, or 0 if there was none.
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
	// No round has recorded its end yet, so use the last entry that the archive is known to have
	// had, unless the archive was begun again since.
	if expected == 0 && !last.Restarted && len(last.Had) > 0 {
		expected = last.Had[len(last.Had)-1].Last
	}
	return expected
}

// checkContinuity fails if the destination lacks the expected entry, which an earlier round has
// left there. The tracker records the result.
func (a *Archiver) checkContinuity(ctx context.Context, expected juno.Index) error {
	if expected == 0 {
		return nil
	}
	accepted, err := a.hasEntry(ctx, expected)
	if err != nil {
		return err
	}
	if accepted {
		return a.tracker.NoteLacking(0)
	}
	return errors.Join(a.explainLacking(ctx, expected), a.tracker.NoteLacking(expected))
}

func (a *Archiver) hasEntry(ctx context.Context, index juno.Index) (bool, error) {
	l, err := archivefile.ListAround(ctx, a.guard.View(a.store, a.to.address), a.o.ID, index)
	return err == nil && l.Covers(index, index), err
}

// explainLacking returns the error of a refused round, with the harmless remedy first.
func (a *Archiver) explainLacking(ctx context.Context, expected juno.Index) error {
	if err := a.guard.CheckTail(ctx); errors.Is(err, tail.ErrLost) {
		return err
	} else if a.tracker.MayBeUnmounted() {
		return fmt.Errorf("%s lacks entry %d, which was archived before. Nothing is archived. %s",
			a.store, expected, tail.OutageAdvice)
	}
	return fmt.Errorf("%s lacks entry %d, which was archived before, so it may not be the archive "+
		"that a standby reads. Nothing is archived. First mount the folder or correct the "+
		"address; the next round then succeeds. If you accept this location instead, standbys "+
		"that read the old location get nothing more, and promoting one of them loses the later "+
		"payments. Only if the files are gone for good, and no standby was promoted: %s", a.store,
		expected, a.tracker.AcceptCommand())
}

// Lacking returns an error if the archive of a ledger's settings lacks the entry with which the
// previous round has ended. It writes nothing, and does not check a copy. An archive that cannot be
// listed is no error here, because the ledger's report names that outage.
func Lacking(ctx context.Context, ledger *node.Ledger) error {
	address := ledger.Internal().Guard().Archive
	tracker := ledger.Internal().Coverage()
	if address == "" || tracker.Last().Reached == 0 || backend.IsCopy(ledger.Directory().Path) {
		return nil
	}
	store, err := archivefile.Open(address)
	if err != nil {
		return nil
	}
	a, err := New(ledger, Options{Address: address, Store: store})
	if err != nil {
		return nil // a retired directory has no rounds
	}
	a.tracker = tracker
	expected := a.expectedEntry()
	if expected == 0 {
		return nil
	}
	if has, err := a.hasEntry(ctx, expected); has || err != nil {
		return nil
	}
	return a.explainLacking(ctx, expected)
}

// confirmContinuity ends a round that has archived the entries up to last, and records last as the
// entry that the next round expects. It fails if the archive was found empty and begun again. If
// the round has added entries, it looks for the expected entry once more, because the archive may
// have been unmounted during the round. It does nothing if needsContinuity reports false.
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
