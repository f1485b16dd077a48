package archiver

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/coverage"
	"juno/internal/archive/outage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// checkRegular reports whether the destination counts as the regular archive. If it does,
// checkRegular creates the tracker on the first call. Otherwise it warns, but only once.
func (a *Archiver) checkRegular() bool {
	objection := a.to.objection(a.o.To.String())
	if objection != "" && !a.warned {
		a.warned = true
		a.output.Warn(objection)
	}
	if objection == "" && a.tracker == nil {
		a.tracker = &coverage.Tracker{
			FS: vfs.OS{}, Dir: a.to.dir, Archive: a.to.address, LogKept: a.to.settings.LogKept,
			Stores: func() bool { return true }, GivenUp: a.accept,
		}
		a.o.Track(a.tracker)
	}
	return objection == ""
}

// checkAccepting refuses Options.AcceptLoss in an outage, and for a directory that commits in its
// archive. A round cannot bring back a lost tail, so it would end the warnings while writes stay
// refused.
func (a *Archiver) checkAccepting(ctx context.Context) error {
	path := a.to.dir.Path
	if !a.accept {
		return nil
	} else if !takeover.IsBound(vfs.OS{}, path) {
		if !hasWritten(a.to.dir, a.to.address) {
			return nil
		}
		return outage.Check(ctx, a.to.dir, a.to.address)
	}
	refusal := fmt.Sprintf("nothing was given up, because %s commits its entries in its archive",
		path)
	if err := a.guard.CheckTail(ctx); err != nil {
		return fmt.Errorf("%s: %w", refusal, err)
	}
	return fmt.Errorf("%s. That still works. To give up older files that are lost, stop the "+
		"primary's gateway, and run beside it: %s", refusal,
		a.ledger.Internal().Coverage().AcceptCommand())
}

// permitsAccepting reports whether the error of an update, which may be nil, leaves it known which
// entries the archive lacks. After any other error, such as an outage, no entries are given up.
func permitsAccepting(err error) bool {
	return err == nil || errors.Is(err, archive.ErrAhead) || errors.Is(err, coverage.ErrEndsEarly)
}

// acceptLoss gives up the entries that are in neither the log nor the archive. It then updates the
// archive again, which continues it with a snapshot after the gap.
func (a *Archiver) acceptLoss(ctx context.Context) (last juno.Index, _ error) {
	lost, err := a.tracker.Accept(ctx, a.o.To, a.o.Ledger.Dropped())
	if err != nil {
		return 0, err
	}
	if len(lost) > 0 {
		fmt.Fprintf(a.output.Results, "%s are given up\n", lost)
	}
	a.o.Resume(0, time.Now()) // only a complete listing shows a gap
	return a.update(ctx)
}

// conclude returns the outcome of a round, given the error of its update, which may be nil. If the
// node drops archived entries, it first reads the archive back. For the regular archive it also
// prints the tracker's warning, and fails while entries are lost and not given up.
func (a *Archiver) conclude(ctx context.Context, regular bool, err error) error {
	if a.to.drops() && !errors.Is(err, coverage.ErrEmptied) {
		noted := a.readBack(ctx, regular)
		if noted == nil && errors.Is(err, archive.ErrAhead) {
			// Another node archives there too, and all certified entries of this node were read
			// back.
			err = nil
		}
		err = errors.Join(err, noted)
	}
	if !regular {
		return err
	}
	a.noteEmptied(err)
	warning := a.tracker.Warning()
	if warning != "" && warning != a.warning && !errors.Is(err, coverage.ErrEmptied) {
		a.output.Warn(warning)
	}
	a.warning = warning
	if loss := a.tracker.Loss(); loss != "" {
		return errors.Join(err, errors.New(loss))
	}
	return err
}

// noteEmptied records whether a round with the result err has found its archive empty. That is for
// juno status, which does not ask an archive that no setting names.
func (a *Archiver) noteEmptied(err error) {
	// An archiver needs no write access to the directory.
	had := a.tracker.Last().Had
	if errors.Is(err, coverage.ErrEmptied) && a.to.settings.Archive == "" && len(had) > 0 {
		_ = a.tracker.NoteLacking(had[len(had)-1].Last)
	} else if err == nil {
		_ = a.tracker.NoteLacking(0)
	}
}

// readBack reads the archived entries back, and fails if the archive does not return all that were
// certified before the upload. For the regular archive it also lets the node drop the entries that
// were read, unless the tracker distrusts that archive, for example because it has lost entries.
func (a *Archiver) readBack(ctx context.Context, regular bool) error {
	o, dir := a.o, a.to.dir
	after, to, err := archive.Held(ctx, o)
	if err != nil {
		return err
	}
	if regular && !a.tracker.Last().Distrusted() {
		if err := a.permit(datadir.Archived{After: after, To: to}); err != nil {
			return err
		}
	}
	last := max(after, to.Index)
	if last >= o.Goal() {
		return nil
	}
	return fmt.Errorf("%s does not give back the entries after %d, so %s keeps them: juno verify "+
		"%[1]s --ledger %[4]s says more", o.To, last, dir.Path, dir.Genesis.ID())
}

// permit records in the directory that the node may drop the given entries.
func (a *Archiver) permit(held datadir.Archived) error {
	if held.To.Index > 0 { // a mistyped address that holds nothing must not become the regular one
		if err := a.to.save(); err != nil {
			return err
		}
	}
	dir := a.to.dir
	before, _ := dir.Archived() // a file that is damaged is written again
	if err := dir.SetArchived(held); err != nil {
		return err
	}
	if held.To != before.To {
		fmt.Fprintf(a.output.Results, "%s may drop entries up to %d, which were read back\n",
			dir.Path, held.To.Index)
	}
	return nil
}
