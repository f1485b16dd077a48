package node

import (
	"errors"
	"fmt"
	"os"

	"juno/db"
	"juno/internal/archive/statecopy"
	"juno/internal/sys/owner"
	"juno/internal/sys/tempdir"
)

// An import that begins with a snapshot lacks the history before it. ImportOptions.Earlier supplies
// that history as a state. No entries are left to prove it, but every version from the snapshot on
// must be the one that the imported log gives.

// adoptEarlier replaces the state of the imported ledger l by ImportOptions.Earlier, unless l has
// that history already. It returns the ledger that the caller must close, or nil after an error.
func (i *importer) adoptEarlier(l *Ledger, o Options) (*Ledger, error) {
	if i.earlier == nil || l.Internal().FirstState() <= i.earlier.First {
		return l, nil
	}
	if err := errors.Join(i.compareEarlier(l), l.Close()); err != nil {
		return nil, err
	}
	for _, path := range []string{l.markerPath(), l.interimPath(), l.wholePath()} {
		if err := os.RemoveAll(path); err != nil {
			return nil, err
		}
	}
	path := l.wholePath()
	if err := db.CopyState(i.earlier.Path, path); err != nil {
		return nil, err
	}
	if err := errors.Join(owner.Inherit(path), owner.InheritAll(path)); err != nil {
		return nil, err
	}
	return i.open(o)
}

// compareEarlier compares the earlier state with a replay of the imported log, as juno verify does.
func (i *importer) compareEarlier(l *Ledger) (err error) {
	scratch, err := tempdir.New()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	o := db.Options{
		Genesis: l.dir.Genesis, Log: l.queryHistory().local(), Base: l.oldestBase,
		FreeBytes: l.fsys.FreeBytes,
	}
	f, err := db.CompareWithReplay(i.ctx, i.earlier.Path, scratch.Path, i.info.Tip.Index,
		func() (db.Options, error) { return o, nil })
	if err == nil && !f.OK {
		err = fmt.Errorf("it differs from the restored entries at entry %d", f.FirstBad)
	}
	if err != nil && i.ctx.Err() == nil {
		return fmt.Errorf("%w: %w", statecopy.ErrUnfit, err)
	}
	return err
}
