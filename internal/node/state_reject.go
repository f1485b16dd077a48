package node

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/cluster"
	"juno/cluster/statecheck"
	"juno/db"
	"juno/internal/access/optional"
	"juno/internal/node/health"
)

// A node whose state the voters contradict refuses requests. On Juno's own engine it replaces the
// state as if it were damaged. The quarantine ends when the new state has the voters' hash.

var _ optional.StateRebuilder = (*states)(nil)

// RebuildState implements optional.StateRebuilder. The node calls it if the voters have signed
// another hash at a checkpoint. It leaves the verdict for watchStates, and returns false if a
// rebuild has already failed to help.
func (s *states) RebuildState(at juno.Pos, own, agreed juno.Hash) bool {
	if s.check.incurable.Load() {
		return false
	}
	s.check.checkpoint.CompareAndSwap(nil, &statecheck.Verdict{
		Own: statecheck.Sample{Pos: at, State: own}, Agreed: agreed,
	})
	return true
}

// obeyVerdict acts on a comparison with the voters. If they confirm the state, it ends any
// quarantine. If they contradict the state, there are three cases:
//
//   - The node is in quarantine already, so its state has been rebuilt. It stays in quarantine.
//   - On another engine, the node records the quarantine and stops.
//   - Otherwise the node begins a quarantine, and rebuilds the state.
func (l *Ledger) obeyVerdict(ctx context.Context, v *statecheck.Verdict) {
	c, cause := &l.check, v.Err()
	switch {
	case cause == nil:
		if v.Own.Pos.Index != c.confirmed {
			c.confirmed, c.disputed = v.Own.Pos.Index, 0
		}
		l.compareOutcomes()
		l.endQuarantine()
	case c.quarantine.Load() != nil: // a second rebuild would give the same state
		c.incurable.Store(true)
		c.setQuarantine(new(fmt.Errorf("%w, also after a rebuild", cause)))
	case !l.log.ownEngine: // the engine has stored the wrong hash, too
		c.setQuarantine(&cause)
		l.recordRejection(v.Own.Pos.Index, v.Agreed)
		l.storeOutcomes(l.writeDown(cause.Error()))
		l.fatal(cause)
	default:
		c.setQuarantine(&cause)
		l.recordRejection(v.Own.Pos.Index, v.Agreed)
		l.rebuildRejected(ctx, v, cause)
	}
}

// rebuildRejected replaces the state of a quarantined node, and compares the new one with the hash
// that the voters have agreed on.
func (l *Ledger) rebuildRejected(ctx context.Context, v *statecheck.Verdict, cause error) {
	l.check.setQuarantine(new(fmt.Errorf("%w; it is being rebuilt", cause)))
	if node, ok := l.node.(optional.ResigningNode); ok {
		l.watching.Go(func() { _ = node.Resign(ctx) }) // it fails unless the node leads
	}
	l.storeOutcomes(l.writeDown(cause.Error()))
	v.Own.State = l.rejectState(ctx, v.Own.Pos.Index, cause)
	// If either hash is not known, the next samples decide.
	if v.Own.State != (juno.Hash{}) && v.Agreed != (juno.Hash{}) {
		l.obeyVerdict(ctx, v)
	}
}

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
	l.check.rebuilt = old.state.Applied()
	// This node's samples are from the rejected state.
	l.check.mu.Lock()
	delete(l.check.samples, l.id)
	l.check.mu.Unlock()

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
		if l.spoil != nil {
			l.spoil(&hash)
		}
		old.rebuiltHashes[at.Index] = hash
	}
	return l.replayRebuilt(s, old.state.Applied())
}

// setQuarantine begins a quarantine or changes its cause, or ends it if cause is nil.
func (c *stateCheck) setQuarantine(cause *error) {
	if cause != c.quarantine.Load() {
		// The generation changes first, so that no request after the quarantine sees the old one.
		c.generation.Add(1)
		c.quarantine.Store(cause)
	}
}

// refusal returns the error for the requests that need the state during a quarantine, or nil.
func (c *stateCheck) refusal() error {
	if c.quarantine.Load() != nil {
		return health.ErrQuarantined
	}
	return nil
}

// annotate adds the quarantine to an engine's status.
func (c *stateCheck) annotate(s cluster.Status) cluster.Status {
	if cause := c.quarantine.Load(); cause != nil && s.Quarantine == "" {
		s.Quarantine = (*cause).Error()
	}
	return s
}

// answerFunc is Options.Answer.
type answerFunc = func(juno.Term, juno.Pos, []juno.Entry, []juno.Result)

// withhold wraps Options.Answer so that it gets no entries or results during a quarantine. The
// results of a contradicted state are then not signed.
func (c *stateCheck) withhold(answer answerFunc) answerFunc {
	if answer == nil {
		return nil
	}
	return func(term juno.Term, upto juno.Pos, entries []juno.Entry, results []juno.Result) {
		if c.refusal() != nil {
			entries, results = nil, nil
		}
		answer(term, upto, entries, results)
	}
}
