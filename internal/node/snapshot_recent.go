package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/internal/directory/interim"
	"juno/internal/keys/keyfile"
	"juno/internal/recovery/intake"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

// batchEndWithin is how long a reader waits for the directory's node to end a client's batch,
// inside which there can be no snapshot.
const batchEndWithin = 2 * time.Second

// RecentSnapshot opens a proven snapshot for a backup or an archive, with which a restore can
// begin. It takes a stored one if that is recent, and otherwise writes a new one to folder, while
// commands go on. If it cannot, it warns, and takes the newest stored one.
//
// The result may be nil. It always is for a short ledger, and for a cluster, because no restore of
// those would use it. The ledger may be from OpenLog.
func (i internals) RecentSnapshot(ctx context.Context, folder string) *snapshot.Snapshot {
	l, head := i.l, i.l.Head().Index
	if head < interim.EntriesMin || len(l.Membership().Voters) > 1 {
		return nil
	}
	stored := l.openNewestProven(ctx, l.dir.SnapshotsPath())
	if stored != nil && interim.IsRecent(stored.Manifest.Pos.Index, head) || !l.signs() {
		return stored
	}
	taken, err := l.takeRecent(ctx, folder)
	if err != nil && ctx.Err() == nil {
		l.warn(fmt.Sprintf("the copy gets no new snapshot, so its restore will be slower: %v", err))
	}
	if taken == nil {
		return stored
	}
	if stored != nil {
		_ = stored.Close() // it was only read
	}
	return taken
}

// HasPresentKey is salvage.HasPresentKey for the ledger's memberships.
func (i internals) HasPresentKey(index juno.Index) bool {
	members, err := salvage.Members(i.l.dir, i.l.log.wal())
	return err == nil && salvage.HasPresentKey(members, index)
}

// openNewestProven opens the newest intact snapshot in a folder that a restore would accept, or
// returns nil.
func (l *Ledger) openNewestProven(ctx context.Context, folder string) *snapshot.Snapshot {
	all, _ := l.bases(folder) // the scrub reports what cannot be read
	for _, b := range slices.Backward(all) {
		if !b.Portable || b.Err != nil || !l.Internal().HasPresentKey(b.Index) {
			continue
		}
		if s, err := snapshot.Open(ctx, b.Listed, nil); err == nil {
			return s
		}
	}
	return nil
}

// takeRecent writes a snapshot of the present state to a folder, and opens it. It returns nil if
// the node's signature does not prove that state, as right after a change of its key.
func (l *Ledger) takeRecent(ctx context.Context, folder string) (_ *snapshot.Snapshot, err error) {
	if err := l.checkSignsUnasked(); err != nil {
		return nil, err
	}
	if l.logOnly() {
		if l, err = OpenPresent(l.dir.Path, Options{Context: ctx}); err != nil {
			return nil, err
		}
		defer l.Close()
	}
	err = errors.Join(l.awaitBatchEnd(), l.checkNotAbandoned(ctx, l.Head().Index),
		vfs.MkdirAllSync(vfs.OS{}, folder))
	if err != nil {
		return nil, err
	}
	// The folder may be on the disk of a running node, which stops if that is full.
	space, err := intake.NewSpaceLimit(vfs.OS{}, folder)
	if err != nil {
		return nil, err
	}
	limited, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	counted := 0
	_, err = l.takeSnapshot(limited, folder, func(elements, _ int) {
		if err := space.Take(0, (elements-counted)*elementBytes); err != nil {
			cancel(err)
		}
		counted = elements
	})
	if err != nil {
		return nil, errors.Join(context.Cause(limited), err)
	}
	return l.openNewestProven(ctx, folder), nil
}

// checkSignsUnasked returns an error unless the node's key can be read without a question. Backups
// and archivers run unattended.
func (l *Ledger) checkSignsUnasked() error {
	if l.node != nil {
		return nil
	}
	if f, err := keyfile.Load(l.fsys, l.dir.NodeKeyPath()); err == nil && f.NeedsPrompt() {
		return fmt.Errorf("the node's key is encrypted; name the file with its passphrase in %s",
			keyfile.PassphraseVariable)
	}
	_, _, err := l.secret()
	return err
}

// awaitBatchEnd refreshes a reader until its head is not inside a client's batch. The snapshot of a
// node waits for that by itself.
func (l *Ledger) awaitBatchEnd() error {
	for began := time.Now(); l.node == nil; <-time.After(historyPoll) {
		progress, err := progressOf(l.db())
		if err != nil || progress.BatchLeft == 0 {
			return err
		}
		if time.Since(began) > batchEndWithin {
			return fmt.Errorf("%w: the log ends inside a batch", juno.ErrBusy)
		}
		if err := l.Refresh(); err != nil {
			return err
		}
	}
	return nil
}
