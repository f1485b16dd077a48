package node

import (
	"context"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"slices"

	"juno"
	"juno/snapshot"
)

// provenSnapshot opens the snapshot with which an export begins: the newest one whose state a third
// party can verify. The only voter takes a new one first, if it can sign it and the head is not
// after provable.
//
// It skips a snapshot if today's reports need entries before it. If no suitable snapshot is left
// and the log begins with entry 1, it returns nil, and the export has the entire history. With a
// shortened log it then uses the newest proven snapshot anyway, or fails if there is none.
func (l *Ledger) provenSnapshot(ctx context.Context, o exportOptions) (*snapshot.Snapshot, error) {
	var all []snapshot.Listed
	// The only voter takes a new snapshot if it has its key, and the log has a certificate for the
	// head or a running node can write one.
	if len(l.Membership().Voters) == 1 && l.signs() && l.Head().Index <= l.provable() {
		taken, err := l.takeSnapshotToExport(ctx, o)
		if err == nil {
			all, err = l.provenSnapshots(filepath.Dir(taken.Path))
		}
		if err != nil {
			return nil, err
		}
	}
	if len(all) == 0 {
		// Even the only voter's new snapshot is not proven if the head is a recovery or a change of
		// its key, because the previous key had to sign that state. A stored snapshot serves then.
		var err error
		if all, err = l.provenSnapshots(l.dir.SnapshotsPath()); err != nil {
			return nil, err
		}
	}
	for _, s := range slices.Backward(all) {
		if ok, err := l.reportsWithout(ctx, s.Index); err != nil {
			return nil, err
		} else if ok {
			return snapshot.Open(ctx, s, nil)
		}
	}
	switch start := l.log.Start().Index; {
	case start == 0:
		return nil, nil
	case len(all) == 0:
		return nil, fmt.Errorf("export: entries before %d are not held here, and there is no "+
			"snapshot of a later one whose state is proven", start+1)
	}
	return snapshot.Open(ctx, all[len(all)-1], nil)
}

// takeSnapshotToExport writes a signed snapshot of the current state. A reader tries TMPDIR first,
// because the disk of the output may have space for just the export, which is much smaller.
func (l *Ledger) takeSnapshotToExport(
	ctx context.Context, o exportOptions,
) (juno.SnapshotInfo, error) {
	if _, _, err := l.secret(); err != nil {
		return juno.SnapshotInfo{}, err
	}
	taken, err := l.takeSnapshot(ctx, l.snapshotsPath(), o.snapshotting)
	// Only a reader has another folder to try. It would not help if the call was cancelled or the
	// state has failed.
	if err == nil || l.reader == nil || ctx.Err() != nil || l.db().Err() != nil {
		return taken, err
	}
	if o.spare == "" {
		return taken, fmt.Errorf("%w; set TMPDIR to a disk with room for a snapshot", err)
	}
	l.warn(fmt.Sprintf("TMPDIR cannot take the snapshot, so it is written to %s: %v", o.spare, err))
	return l.takeSnapshot(ctx, o.spare, o.snapshotting)
}

// oldestSnapshot opens the oldest proven snapshot, so that a new archive gets as much of the log as
// possible. If none is stored, it falls back on provenSnapshot, which needs the state.
func (l *Ledger) oldestSnapshot(ctx context.Context) (*snapshot.Snapshot, error) {
	switch all, err := l.provenSnapshots(l.dir.SnapshotsPath()); {
	case err != nil:
		return nil, err
	case len(all) > 0:
		return snapshot.Open(ctx, all[0], nil)
	case l.logOnly():
		return nil, errors.New("export: the snapshots have changed: open the ledger again")
	}
	return l.provenSnapshot(ctx, exportOptions{})
}

// provable returns the newest entry whose state could be proven. There is no limit while the node
// runs, because it can write a certificate on request.
func (l *Ledger) provable() juno.Index {
	if l.node == nil {
		return l.proven()
	}
	return math.MaxInt64
}

// provenSnapshots returns the snapshots in a folder that a third party can verify and that the log
// continues, oldest first.
func (l *Ledger) provenSnapshots(dir string) (all []snapshot.Listed, _ error) {
	bases, err := l.bases(dir)
	for _, b := range bases {
		if b.Err == nil && b.Portable && b.Index <= l.provable() {
			all = append(all, b.Listed)
		}
	}
	return all, err
}

// reportsWithout reports whether today's reports, such as the balance sheet, can be computed
// without the entries up to last. They cannot if one of those entries was applied before rules
// version 4, and has an accounting date after today. Here today means the day of the head.
func (l *Ledger) reportsWithout(ctx context.Context, last juno.Index) (bool, error) {
	store := l.db()
	lo, _ := store.Held()
	head := store.Head()
	// The ledger has no entry yet.
	if head.Index < lo {
		return true, nil
	}
	// The state can be read only from lo up to the head.
	v, err := store.View(ctx, min(max(last, lo), head.Index))
	if err != nil {
		return false, err
	}
	defer v.Close()
	return v.(reporter).ReportsAt(head.Time)
}

// reporter is implemented by the views that package db returns to a reader without a scope.
type reporter interface {
	ReportsAt(t juno.Millis) (bool, error)
}
