package takeover

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/outage"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
)

// This file has the marks with which a directory changes its role beside an archive's tail.

// IsBound reports whether a directory may write only through the tail of its archive.
func IsBound(fsys vfs.FS, dir string) bool { return tail.ReadState(fsys, dir).Binds() }

// WasPrimary reports whether a directory has claimed the tail of its archive, and is no duplicate
// of one that has. Once it is replaced, such a directory becomes a standby by itself.
func WasPrimary(fsys vfs.FS, dir string) bool {
	s := tail.ReadState(fsys, dir)
	return s.Binds() && (len(s.Sessions) > 0 || s.Damage != nil) && !copymark.IsDisplaced(fsys, dir)
}

// Demote durably marks the directory as a standby. The mark of a backup also keeps it from voting,
// if the ledger grows to a cluster.
func (g *Guard) Demote() error {
	notes := copymark.Read(g.FS, g.Dir)
	if notes.Backup {
		return nil
	}
	notes.Backup = true
	return copymark.Write(g.FS, g.Dir, notes)
}

// RefuseReplaced returns the refusal of a directory whose start has demoted it.
func (g *Guard) RefuseReplaced() error {
	if err := g.ExplainForeign(); err != nil {
		return &refusal{replaced: true, reason: fmt.Sprintf("%v. Restore a new standby from the "+
			"archive", err)}
	}
	return &refusal{replaced: true, reason: fmt.Sprintf("another copy has taken over, so %s is a "+
		"standby now. To make it the primary again: juno promote %[1]s", g.Dir)}
}

// Forget clears all that the directory remembers of an archive that it leaves, except that the
// early entries of a shortened log can be read there.
func (g *Guard) Forget() error {
	k, _ := lineage.ReadKnown(g.FS, g.Dir) // a damaged file is replaced
	k = lineage.Known{Original: k.Original, Archives: k.Archives, Lost: k.Lost}
	return errors.Join(k.Write(g.FS, g.Dir), g.rememberTimeline(&archivefile.Timeline{}))
}

// CheckTail looks at the newest object of a bound directory's tail, and verifies no signature. It
// returns a tail.ErrLost if the archive lacks what the directory has seen there, and a
// tail.ErrTaken if another directory has replaced this one, which has not started since. Any other
// error means that the archive cannot be read. A bucket has only a few seconds to answer.
func (g *Guard) CheckTail(ctx context.Context) error {
	_, err := g.TailEnd(ctx)
	return err
}

// TailEnd is like CheckTail, and also returns the last entry of the tail. That is 0 for a directory
// that is bound to none.
func (g *Guard) TailEnd(ctx context.Context) (juno.Index, error) {
	// A running primary stores a number, and logs an entry, only after the archive has it.
	state := tail.ReadState(g.FS, g.Dir)
	_, tip := g.Committed()
	if g.Archive == "" || !state.Binds() || state.Beginning {
		return 0, nil
	}
	store, err := archivefile.Open(g.Archive)
	if err != nil {
		return 0, err
	}
	if archivefile.IsBucket(g.Archive) {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, archivefile.AnswerWithin)
		defer cancel()
	}
	t := tail.In(store, g.Ledger)
	last, err := t.LastFrom(ctx, state.Number)
	if err != nil && outage.IsGivenUp(g.FS, g.Dir, g.Archive) {
		err = tail.ErrNone // a lost bucket may never answer
	} else if errors.Is(err, tail.ErrNone) {
		if _, err := t.Folder.Names(ctx, ""); errors.Is(err, objects.ErrNoFolder) {
			return 0, missingFolder{err, g.Dir}
		}
	}
	switch {
	case errors.Is(err, tail.ErrNone), err == nil && !last.Ends() && last.End().Index < tip:
		return 0, fmt.Errorf("%w: %s lacks what %s has committed there, so writes are refused. %s",
			tail.ErrLost, outage.Location(g.Archive), g.Dir, tail.LostRemedy(g.Dir))
	case err != nil:
		return 0, err
	case copymark.IsSet(g.FS, g.Dir):
	// The state is read twice, because a primary that starts meanwhile begins a new session.
	case !state.Owns(last.Session) && !tail.ReadState(g.FS, g.Dir).Owns(last.Session):
		return 0, replacedAtRest(g.Dir)
	}
	return last.End().Index, nil
}

// missingFolder is the tail.ErrLost of a directory whose archive may only be unmounted. It reads
// like the error of a running primary, which waits for the folder.
type missingFolder struct {
	cause error
	dir   string
}

// Error implements error.
func (e missingFolder) Error() string {
	return fmt.Sprintf("%v: %v. %s", tail.ErrUnavailable, e.cause, tail.OutageRemedy(e.dir))
}

// Is serves errors.Is.
func (missingFolder) Is(target error) bool { return target == tail.ErrLost }

// replacedAtRest is the tail.ErrTaken of the directory with this path.
type replacedAtRest string

// Error implements error.
func (dir replacedAtRest) Error() string {
	return "another copy has taken over, so " + string(dir) + " becomes a standby as soon as " +
		"its gateway notices that, or starts"
}

// Is serves errors.Is.
func (replacedAtRest) Is(target error) bool { return target == tail.ErrTaken }

// IsOnlyBackup reports whether the archive of the settings has answered, and no primary commits its
// entries there: it has never had a tail, or that has ended.
func (g *Guard) IsOnlyBackup(ctx context.Context) bool {
	store, err := archivefile.Open(g.Archive)
	if err != nil {
		return false
	}
	last, err := tail.In(store, g.Ledger).Last(ctx)
	if errors.Is(err, tail.ErrNone) {
		t, err := archivefile.Winner(ctx, store, g.Ledger, nil)
		return err == nil && !t.HasTail() && !IsBound(g.FS, g.Dir)
	}
	return err == nil && last.Ends()
}
