package node

import (
	"context"
	"maps"
	"slices"

	"juno"
	"juno/cluster/statecheck"
	"juno/db"
)

// The comparison of states (state_reject.go) has a wrong state replaced in the same way as a
// damaged one (state_repair.go). That replacement also notes the hashes of the new state, which
// show whether it has helped.

// rejectState rebuilds the state, and replaces the snapshots that were taken of the wrong one. It
// returns the new hash after the disputed entry, or zero if the rebuild has not given it.
func (l *Ledger) rejectState(ctx context.Context, disputed juno.Index, cause error) juno.Hash {
	// The rebuild fills in the right hashes at the disputed entry and at every snapshot, as far as
	// its replay passes them.
	hashes := map[juno.Index]juno.Hash{disputed: {}}
	// The lock keeps a repair from beginning before rebuiltHashes is set.
	l.backfill.control.Lock()
	// A repair that held the lock has replaced the view, so the view is loaded only now.
	old := l.view.Load()
	old.state.Reject(cause)
	snapshots, _ := l.listSnapshots() // the scrub reports what cannot be read
	for _, s := range snapshots {
		hashes[s.Index] = juno.Hash{}
	}
	old.rebuiltHashes = hashes
	l.backfill.control.Unlock()
	// repairState has already stopped the node.
	if l.repairState(old) != nil {
		return juno.Hash{}
	}
	l.check.forgetState(old.state.Applied())

	l.snapshots.mu.Lock()
	defer l.snapshots.mu.Unlock()
	for _, s := range snapshots {
		right := hashes[s.Index]
		if s.Err == nil && right != (juno.Hash{}) && right != s.Manifest.StateHash {
			l.snapshots.report(ctx, l.repairSnapshot(ctx, &s, statecheck.ErrDiffers))
		}
	}
	return hashes[disputed]
}

// replayNotingHashes replays the log into the new state s, up to the last entry of the old one. On
// the way it fills in old.rebuiltHashes.
func (l *Ledger) replayNotingHashes(s *db.Ledger, old *view) error {
	for _, index := range slices.Sorted(maps.Keys(old.rebuiltHashes)) {
		if index < s.Applied() || index > old.state.Applied() {
			continue
		}
		if err := l.replayRebuilt(s, index); err != nil {
			return err
		}
		at, hash, err := s.StateHash(l.derived.ctx)
		if err != nil {
			return err
		}
		l.check.spoil(&hash)
		old.rebuiltHashes[at.Index] = hash
	}
	return l.replayRebuilt(s, old.state.Applied())
}
