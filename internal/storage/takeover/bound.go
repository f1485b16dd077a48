package takeover

import (
	"context"
	"errors"
	"fmt"

	"juno/internal/storage/archivefile"
	"juno/internal/storage/copymark"
	"juno/internal/storage/lineage"
	"juno/internal/storage/tail"
	"juno/vfs"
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
	return &refusal{replaced: true, reason: fmt.Sprintf("another copy has taken over, so %s is a "+
		"standby now. To make it the primary again: juno promote %[1]s", g.Dir)}
}

// Forget clears all that the directory remembers of an archive that it leaves, except that the
// early entries of a shortened log can be read there.
func (g *Guard) Forget() error {
	k, _ := lineage.ReadKnown(g.FS, g.Dir) // a damaged file is replaced
	return errors.Join(lineage.Known{Original: k.Original}.Write(g.FS, g.Dir),
		g.rememberTimeline(&archivefile.Timeline{}))
}

// IsReplaced reports whether the newest object of the tail shows that another directory has
// replaced this one, which has not started since. It verifies no signature.
func (g *Guard) IsReplaced(ctx context.Context) (bool, error) {
	before := tail.ReadState(g.FS, g.Dir)
	if !before.Binds() || copymark.IsSet(g.FS, g.Dir) {
		return false, nil
	}
	store, err := archivefile.Open(g.Archive)
	if err != nil {
		return false, err
	}
	last, err := tail.In(store, g.Ledger).Last(ctx)
	if err != nil {
		return false, err
	}
	// The state is read twice, because a primary that starts meanwhile begins a new session.
	return !before.Owns(last.Session) && !tail.ReadState(g.FS, g.Dir).Owns(last.Session), nil
}

// Replacement returns a warning if IsReplaced is true, and otherwise "".
func (g *Guard) Replacement(ctx context.Context) string {
	if replaced, _ := g.IsReplaced(ctx); !replaced {
		return ""
	}
	return fmt.Sprintf("another copy has taken over, so %s becomes a standby at its next start",
		g.Dir)
}

// LacksTail reports whether an archive has answered, and has never had a tail of the ledger.
func (g *Guard) LacksTail(ctx context.Context, address string) bool {
	store, err := archivefile.Open(address)
	if err != nil {
		return false
	}
	t, err := archivefile.Winner(ctx, store, g.Ledger, nil)
	return err == nil && !t.HasTail()
}

// IsOnlyBackup reports whether the archive of the settings has answered, and no primary commits its
// entries there: it has never had a tail, or that has ended.
func (g *Guard) IsOnlyBackup(ctx context.Context) bool {
	store, err := archivefile.Open(g.Archive)
	if err != nil {
		return false
	}
	last, err := tail.In(store, g.Ledger).Last(ctx)
	if errors.Is(err, tail.ErrNone) {
		return !IsBound(g.FS, g.Dir) && g.LacksTail(ctx, g.Archive)
	}
	return err == nil && last.Ends()
}
