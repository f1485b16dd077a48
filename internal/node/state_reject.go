package node

import (
	"context"
	"fmt"

	"juno"
	"juno/cluster"
	"juno/cluster/statecheck"
	"juno/cluster/unfit"
)

// A node whose state the voters contradict refuses requests. On Juno's own engine it replaces the
// state as if it were damaged. The quarantine ends when the new state has the voters' hash.

// RebuildState implements cluster.States. The node calls it if the voters have signed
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
func (c *stateCheck) obeyVerdict(ctx context.Context, v *statecheck.Verdict) {
	cause := v.Err()
	switch {
	case cause == nil:
		if v.Own.Pos.Index != c.confirmed {
			c.confirmed, c.disputed = v.Own.Pos.Index, 0
		}
		c.compareOutcomes()
		c.endQuarantine()
	case c.quarantine.Load() != nil: // a second rebuild would give the same state
		c.incurable.Store(true)
		c.setQuarantine(new(fmt.Errorf("%w, also after a rebuild", cause)))
	case !c.log().ownEngine: // the engine has stored the wrong hash, too
		c.setQuarantine(&cause)
		c.recordRejection(v.Own.Pos.Index, v.Agreed)
		c.storeOutcomes(c.writeDown(cause.Error()))
		c.fatal(cause)
	default:
		c.setQuarantine(&cause)
		c.recordRejection(v.Own.Pos.Index, v.Agreed)
		c.rebuildRejected(ctx, v, cause)
	}
}

// rebuildRejected replaces the state of a quarantined node, and compares the new one with the hash
// that the voters have agreed on.
func (c *stateCheck) rebuildRejected(ctx context.Context, v *statecheck.Verdict, cause error) {
	c.setQuarantine(new(fmt.Errorf("%w; it is being rebuilt", cause)))
	if node, ok := c.node().(ResigningNode); ok {
		c.watching.Go(func() { _ = node.Resign(ctx) }) // it fails unless the node leads
	}
	c.storeOutcomes(c.writeDown(cause.Error()))
	v.Own.State = c.rejectState(ctx, v.Own.Pos.Index, cause)
	// If either hash is not known, the next samples decide.
	if v.Own.State != (juno.Hash{}) && v.Agreed != (juno.Hash{}) {
		c.obeyVerdict(ctx, v)
	}
}

// forgetState discards what is known of a rejected state, whose last entry was last.
func (c *stateCheck) forgetState(last juno.Index) {
	c.rebuilt = last
	// This node's samples are from the rejected state.
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.samples, c.id())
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
		return unfit.ErrQuarantined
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
