package archiver

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/interim"
	"juno/internal/node"
	"juno/internal/sys/tempdir"
)

// An archive has a recent snapshot beside its parts, with which a restore begins. The archiver
// replaces it as the ledger grows, and keeps the previous one until the archive has the entry of
// the new one.

// snapshotPauseFactor times the duration of a snapshot must pass before the next one, so that a
// busy ledger spends at most a twentieth of its time on them.
const snapshotPauseFactor = 19

// snapshotTurn lets one archiver of the process at a time make a snapshot, however many books it
// has.
var snapshotTurn = make(chan struct{}, 1)

// snapshotKeeper is the state of an archiver's work on snapshots.
type snapshotKeeper struct {
	// running is set while a job runs in the background. Only that job then uses the last three
	// fields.
	running atomic.Bool
	job     sync.WaitGroup
	cancel  context.CancelFunc

	// settled is the entry for which the archive was last found to have the best snapshot that it
	// can get. No job begins before notBefore.
	settled   juno.Index
	notBefore time.Time
	// warned says that the warning about old snapshots that stay has been printed.
	warned bool
}

// RoundWithSnapshot is Round, and then renews the archive's snapshot if that is no longer recent.
// If further rounds follow, it does so in the background, and the caller must call Stop. The
// archive is complete without a snapshot, so a failure is only a warning.
func (a *Archiver) RoundWithSnapshot(ctx context.Context) error {
	if err := a.Round(ctx); err != nil {
		return err
	}
	k, last, ledger := &a.snapshots, a.shown, a.ledger
	if k.running.Load() || last < interim.EntriesMin || interim.IsRecent(k.settled, last) ||
		time.Now().Before(k.notBefore) || len(ledger.Membership().Voters) > 1 {
		return nil
	}
	if !a.repeats {
		// A running node has gone on since the round, and the snapshot needs its entry.
		if a.keepSnapshot(ctx, ledger, last) > last && ledger.Refresh() == nil {
			return a.Round(ctx)
		}
		return nil
	}
	a.Stop()
	ctx, k.cancel = context.WithCancel(ctx)
	k.running.Store(true)
	k.job.Go(func() {
		defer k.running.Store(false)
		a.keepSnapshotBeside(ctx, ledger, last)
	})
	return nil
}

// Stop ends the work that RoundWithSnapshot has begun in the background.
func (a *Archiver) Stop() {
	if k := &a.snapshots; k.cancel != nil {
		k.cancel()
		k.job.Wait()
	}
}

// keepSnapshotBeside is keepSnapshot while rounds go on. Those refresh a reader, which nobody else
// may use meanwhile.
func (a *Archiver) keepSnapshotBeside(
	ctx context.Context, ledger *node.Ledger, last juno.Index,
) {
	select {
	case snapshotTurn <- struct{}{}:
		defer func() { <-snapshotTurn }()
	case <-ctx.Done():
		return
	}
	if !a.inService {
		log, err := node.OpenLog(a.to.dir.Path, node.Options{Warn: a.output.Warn})
		if err != nil { // the next round reports it
			return
		}
		defer log.Close()
		ledger = log
	}
	a.keepSnapshot(ctx, ledger, last)
}

// keepSnapshot renews the snapshot of an archive that ends with the entry last. It returns the
// index of the snapshot that it has uploaded, or 0.
func (a *Archiver) keepSnapshot(
	ctx context.Context, ledger *node.Ledger, last juno.Index,
) juno.Index {
	k, began := &a.snapshots, time.Now()
	uploaded, err := a.renewSnapshot(ctx, ledger, last)
	k.notBefore = time.Now().Add(snapshotPauseFactor * time.Since(began))
	if err != nil && ctx.Err() == nil {
		a.output.Warn("the archive gets no new snapshot, so its restore will be slower: " +
			juno.Clean(err.Error()))
	}
	return uploaded
}

func (a *Archiver) renewSnapshot(
	ctx context.Context, ledger *node.Ledger, last juno.Index,
) (uploaded juno.Index, err error) {
	newest, stuck, err := a.pruneSnapshots(ctx, ledger, last)
	if err != nil {
		return 0, err
	}
	// If old snapshots cannot be deleted, each must have twice the entries of the previous one.
	// All of them together are then about twice as large as the newest.
	if interim.IsRecent(newest, last) || stuck && last < 2*newest {
		a.snapshots.settled = newest
		return 0, nil
	}
	scratch, err := tempdir.New()
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	if s := ledger.Internal().RecentSnapshot(ctx, scratch.Path); s != nil {
		defer s.Close()
		if at := s.Manifest.Pos.Index; at > newest {
			if err := archivefile.PutSnapshot(ctx, a.store, a.to.dir.Genesis, s); err != nil {
				return 0, err
			}
			uploaded = at
		}
	}
	a.snapshots.settled = last
	_, _, err = a.pruneSnapshots(ctx, ledger, last)
	return uploaded, err
}

// pruneSnapshots deletes the snapshots of other histories or earlier keys, and those that a newer
// one up to the entry last has replaced. It returns the index of the newest one that is left, or 0,
// and whether a deletion has failed.
func (a *Archiver) pruneSnapshots(
	ctx context.Context, ledger *node.Ledger, last juno.Index,
) (newest juno.Index, stuck bool, _ error) {
	all, err := archivefile.Snapshots(ctx, a.store, a.to.dir.Genesis.ID())
	if err != nil {
		return 0, false, err
	}
	replaced := false
	for i := len(all) - 1; i >= 0; i-- {
		at := all[i].Pos
		if !replaced && isOwn(ledger, at, last) && ledger.Internal().HasPresentKey(at.Index) {
			newest, replaced = max(newest, at.Index), at.Index <= last
			continue
		}
		if err := a.store.Remove(ctx, all[i].Name()); err != nil {
			stuck = true
			if !a.snapshots.warned && ctx.Err() == nil {
				a.snapshots.warned = true
				a.output.Warn(fmt.Sprintf("the archive's old snapshots stay, so it gets new ones "+
					"less often: %s", juno.Clean(err.Error())))
			}
		}
	}
	return newest, stuck, nil
}

// isOwn reports whether a position may be in the ledger's history. The log cannot tell for a
// dropped entry. It may also lack the entry of a snapshot that a newer reader has just taken, which
// is then a little beyond last, the end of the archive.
func isOwn(ledger *node.Ledger, at juno.Pos, last juno.Index) bool {
	if at.Index <= ledger.Dropped() {
		return true
	}
	own, err := ledger.Position(at.Index)
	return own == at || err != nil && at.Index <= 2*last
}
