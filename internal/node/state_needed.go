package node

import (
	"errors"
	"fmt"
	"io/fs"

	"juno"
	"juno/db"
	"juno/internal/archive/outage"
	"juno/internal/archive/statecopy"
)

// Once the log has dropped entries, the state may be the only copy of their history. Such a state
// is replaced only if an archive can rebuild it, or with Options.AcceptLoss.

// ErrHistoryLost is returned for a missing or unusable state that had history which neither the log
// nor an archive has. Options.AcceptLoss gives that history up.
var ErrHistoryLost = statecopy.ErrHistoryLost

// FirstState returns the first entry after which the state can be read. It is before
// Ledger.FirstEntry if the log has dropped entries that the state has executed.
func (i internals) FirstState() juno.Index {
	if i.LacksHistory() {
		return 1
	}
	first, _ := i.l.db().Held()
	return first
}

// noteStateNeeded records whether the state has history that the log has dropped. A failure is only
// a warning, because dropping entries must be able to free a full disk.
func (l *Ledger) noteStateNeeded() {
	if l.reader != nil || l.view.Load() == nil {
		return
	}
	needed := l.Internal().FirstState() < l.Dropped()
	if err := statecopy.SetNeeded(l.fsys, l.dir.Path, needed); err != nil {
		l.warn(fmt.Sprintf("note whether the log can rebuild the state: %v", err))
	}
}

// needsState reports whether replacing the state would lose history, unless an archive has it.
func (l *Ledger) needsState() bool {
	if l.reader != nil || l.Dropped() == 0 || !statecopy.IsNeeded(l.fsys, l.dir.Path) {
		return false
	}
	// The consent does not cover an archive that may only be out of reach.
	return !l.acceptsLoss || outage.CheckAll(l.derived.ctx, l.dir, l.settings.Archive) != nil
}

// openNeededState opens the stored state, and never begins a new one. If the state is unusable, it
// returns ErrHistoryLost, or nil and no error if an archive can rebuild the state.
func (l *Ledger) openNeededState() (opened *db.Ledger, err error) {
	o := l.dbOptions()
	missing := fmt.Errorf("%s is missing or empty", o.Dir)
	o.Base = func() (*db.Base, error) { return nil, missing }
	// db.Open would create the folder, and be in the way of the operator who puts it back.
	if _, err = l.fsys.Stat(o.Dir); errors.Is(err, fs.ErrNotExist) {
		err = missing
	} else if opened, err = db.Open(o); err == nil {
		return l.setAside(opened)
	}
	// Such a state is not replaced. It stays in its folder until the backfill can read the entries
	// that it needs, and an interim state serves meanwhile.
	if errors.Is(err, db.ErrIncomplete) && errors.Is(err, db.ErrBehind) {
		return nil, nil
	}
	divergedByLoss := errors.Is(err, db.ErrDiverged) && l.log.wal().TailLost()
	if !errors.Is(err, missing) && !errors.Is(err, db.ErrDamaged) &&
		!errors.Is(err, db.ErrBehind) && !divergedByLoss {
		return nil, l.explainState(err)
	}
	if l.archive == nil {
		l.borrowArchive()
	}
	return nil, l.requireArchivedHistory(err)
}

// requireArchivedHistory returns ErrHistoryLost unless the archive has the dropped entries. cause
// says why the state cannot be used.
func (l *Ledger) requireArchivedHistory(cause error) error {
	return statecopy.CheckLoss(l.derived.ctx, l.dir, &l.settings, l.Dropped(), cause)
}

// CheckStateKept returns ErrHistoryLost for a reader that could not use the directory's state,
// although nothing else has its earlier history. Such a reader still answers for the present, which
// it has computed from a snapshot.
func (i internals) CheckStateKept() error {
	l := i.l
	if !l.lacksKeptHistory() {
		return nil
	}
	return l.requireArchivedHistory(
		fmt.Errorf("%s is missing, damaged or too old", l.dir.StatePath()))
}

// lacksKeptHistory reports whether the state of a reader begins after the dropped entries, although
// the directory's state had their history.
func (l *Ledger) lacksKeptHistory() bool {
	return l.reader.needsState && l.Dropped() > 0 && l.Internal().FirstState() >= l.Dropped()
}

// releaseState runs before an open ledger replaces a damaged state. A running node of a cluster
// goes on without its earlier history, because the other nodes answer for it.
func (l *Ledger) releaseState() error {
	if !l.needsState() {
		return nil
	}
	if l.readOnly || l.isOnlyVoter() {
		if err := l.requireArchivedHistory(fmt.Errorf("%s is kept", l.statePath())); err != nil {
			return err
		}
	}
	// Without the mark, the next start completes a rebuild that a crash has interrupted.
	return statecopy.SetNeeded(l.fsys, l.dir.Path, false)
}
