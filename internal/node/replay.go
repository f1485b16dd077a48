package node

import (
	"cmp"
	"context"
	"slices"

	"juno"
	"juno/db"
	"juno/db/executor"
	"juno/db/state"
	"juno/internal/directory/walport"
)

// replay executes the log in the state s up to the entry to. It serves the start, rebuilds, the
// backfill and readers; a running node executes through machine instead.
//
// Except in a reader, it makes a sync point at each checkpoint, because only the state at a sync
// point can be sent to peers. It then also passes the certificates of the checkpoints, and its own
// state hashes there, to compared, which compares them. progress and compared may be nil.
func (l *Ledger) replay(
	ctx context.Context, s *db.Ledger, to juno.Index, progress juno.Progress,
	compared *executor.Checkpoints,
) error {
	from := s.Applied()
	upTo := func(end juno.Index) error {
		return s.Replay(ctx, max(end, s.Applied()), func(_, _ juno.Index) {
			if progress != nil {
				progress(int(s.Applied()-from), int(to-from))
			}
		})
	}
	// A reader's state is temporary, so it needs no sync points.
	if l.reader != nil {
		return upTo(to)
	}
	compared = cmp.Or(compared, &executor.Checkpoints{})
	// The replay stops for a sync point at three kinds of entries: the base of the state that
	// serves, the newest checkpoints of this process, which may have no certificate yet, and the
	// certified checkpoints in the log.
	l.backfill.mu.Lock()
	stops := append([]juno.Index{l.db().FirstEntry() - 1}, l.backfill.checkpoints...)
	l.backfill.mu.Unlock()
	for _, k := range walport.Checkpoints(l.log.wal(), from, to+1) {
		compared.Add(k)
		stops = append(stops, k.Index)
	}
	slices.Sort(stops)
	for _, stop := range slices.Compact(stops) {
		if stop < max(from, 1) || stop > to {
			continue
		}
		if err := upTo(stop); err != nil {
			return err
		}
		point, made, err := syncPoint(ctx, s)
		// Inside a client's batch there is no sync point, but the hash can still be compared.
		if err == nil && !made {
			point.Pos, point.StateHash, err = s.StateHash(ctx)
		}
		if err != nil {
			return err
		}
		compared.Reached(point.Pos, point.StateHash)
	}
	return upTo(to)
}

// syncPoint makes a sync point, unless the state is inside a client's batch.
func syncPoint(ctx context.Context, s *db.Ledger) (point db.Point, made bool, _ error) {
	progress, err := progressOf(s)
	if err != nil || progress.BatchLeft > 0 {
		return point, false, err
	}
	point, err = s.Checkpoint(ctx)
	return point, err == nil, err
}

// progressOf returns the progress record of a state, which shows whether it is inside a client's
// batch.
func progressOf(s *db.Ledger) (state.Progress, error) {
	value, err := s.State().Get(state.ProgressKey())
	if err != nil {
		return state.Progress{}, err
	}
	return state.ParseProgress(value)
}
