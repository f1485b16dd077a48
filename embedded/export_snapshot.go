package embedded

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"juno"
	"juno/snapshot"
)

// provenSnapshot opens the newest snapshot whose state others can prove; nil if there is none yet,
// and all history is held. It passes over one from which today's reports cannot be computed, if the
// log allows that.
func (l *Ledger) provenSnapshot(ctx context.Context) (*snapshot.Snapshot, error) {
	dir := l.dir.SnapshotsPath()
	if len(l.Membership().Voters) == 1 && l.signs() && l.Head().Index <= l.provable() {
		if _, _, err := l.secret(); err != nil {
			return nil, err
		}
		if _, err := l.takeSnapshot(ctx, nil); err != nil {
			return nil, err
		}
		dir = l.snapshotsPath()
	}
	all, err := l.provenSnapshots(dir)
	if err != nil {
		return nil, err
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

// oldestSnapshot is provenSnapshot for an archive, which is to get as much of the log as it can.
func (l *Ledger) oldestSnapshot(ctx context.Context) (*snapshot.Snapshot, error) {
	switch all, err := l.provenSnapshots(l.dir.SnapshotsPath()); {
	case err != nil:
		return nil, err
	case len(all) > 0:
		return snapshot.Open(ctx, all[0], nil)
	case l.logOnly():
		return nil, errors.New("export: the snapshots have changed: open the ledger again")
	}
	return l.provenSnapshot(ctx)
}

// provable returns the newest entry whose state could be proven.
func (l *Ledger) provable() juno.Index {
	if l.node == nil {
		return l.proven()
	}
	return math.MaxInt64
}

// provenSnapshots returns those in a folder that others can prove and that the log continues,
// oldest first.
func (l *Ledger) provenSnapshots(dir string) (all []snapshot.Listed, _ error) {
	bases, err := l.bases(dir)
	for _, b := range bases {
		if b.Err == nil && b.Portable && b.Index <= l.provable() {
			all = append(all, b.Listed)
		}
	}
	return all, err
}

// reportsWithout reports whether today's reports need no entry up to an index. They need one that
// is dated after today and was applied before rules version 4.
func (l *Ledger) reportsWithout(ctx context.Context, last juno.Index) (bool, error) {
	store := l.db()
	lo, _ := store.Held()
	head := store.Head()
	if head.Index < lo {
		return true, nil
	}
	v, err := store.View(ctx, min(max(last, lo), head.Index))
	if err != nil {
		return false, err
	}
	defer v.Close()
	return v.(reporter).ReportsAt(head.Time)
}

// reporter is a view of package db for a reader without a scope.
type reporter interface {
	ReportsAt(t juno.Millis) (bool, error)
}
