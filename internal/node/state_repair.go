package node

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"juno"
	"juno/db"
	"juno/wal"
)

// A running node replaces a damaged state in the same way as a start does, and replays the log up
// to where the old state was. Execution waits meanwhile, and queries fail. Juno's own consensus
// goes on, because it needs only the log.

const (
	// repairsMax limits the rebuilds within one call of withSoundState. If the disk damages each
	// new state, the call fails, which stops a node that was executing entries.
	repairsMax = 3
	// logRepairPause is how often a rebuild tries again to read entries that peers have to repair.
	logRepairPause = time.Second
)

// derivedRepairs holds the bookkeeping for repairs of the data that is derived from the log.
type derivedRepairs struct {
	// ctx ends when the ledger is closed. Most background work uses it.
	ctx    context.Context
	cancel context.CancelFunc
	// resuming is true after a rebuild, while the new state may be before or beyond the next entry
	// that the node will execute. backfill.executing guards it.
	resuming bool
	// baseLost is set when the state was rebuilt from the archive, because no snapshot was usable.
	// If that happens during Open, Open requests a scrub, which replaces the missing snapshot.
	baseLost atomic.Bool
}

// noteColumnDamage implements db.Options.Rebuilding. The state calls it when a file of its column
// blocks, which serve queries, is damaged. It rebuilds those blocks by itself, so the damage and
// its repair are recorded together.
func (l *Ledger) noteColumnDamage(file string) {
	// A reader often sees only a part of a block that is being written, which is no damage.
	if l.reader == nil {
		l.damage.note(file, file+" is damaged")
		l.damage.noteRepair(file, file+" was damaged; its column blocks are rebuilt from the log")
	}
}

// damaged reports whether the state of a view has to be replaced.
func (v *view) damaged() bool { return errors.Is(v.state.Err(), db.ErrDamaged) }

// failure returns the error that has stopped the state of a view, unless that is damage, which a
// rebuild repairs. A state that was closed because another has replaced it has no failure.
func (v *view) failure() error {
	if err := v.state.Err(); errors.Is(err, db.ErrFailed) && !errors.Is(err, db.ErrDamaged) {
		return err
	}
	return nil
}

// damageOf returns the damage in the failure of a state, without the advice to stop the process.
func damageOf(failure error) error {
	if joined, ok := failure.(interface{ Unwrap() []error }); ok {
		if parts := joined.Unwrap(); parts[0] == db.ErrFailed {
			return parts[1]
		}
	}
	return failure
}

// withSoundState runs call. If that fails because the state is damaged, it rebuilds the state and
// runs call again, at most repairsMax times. Only a reader and a ledger that may repair rebuild it.
func (l *Ledger) withSoundState(call func() error) error {
	for repairs := 0; ; repairs++ {
		v := l.view.Load()
		err := call()
		mayRebuild := l.repairs || l.reader != nil
		if err == nil || !v.damaged() || !mayRebuild || repairs == repairsMax {
			return err
		}
		if err := l.repairState(v); err != nil {
			return err
		}
	}
}

// repairState replaces the damaged state of v, unless another goroutine has already done so. A
// failure stops the node, unless the ledger is being closed. It is remembered in v, and not tried
// again.
func (l *Ledger) repairState(v *view) error {
	b := &l.backfill
	b.control.Lock()
	defer b.control.Unlock()
	if l.view.Load() != v {
		return nil
	}
	if v.repairFailed != nil {
		return v.repairFailed
	}
	b.stop()
	b.executing.Lock()
	defer b.executing.Unlock()
	// The backfill has replaced the state just before it was stopped.
	if l.view.Load() != v {
		return nil
	}
	cause := damageOf(v.state.Err())
	if err := l.replaceState(v, cause); err != nil {
		v.repairFailed = fmt.Errorf("%w; computing the state again: %w", cause, err)
		if l.derived.ctx.Err() == nil {
			l.fatal(v.repairFailed)
		}
		return v.repairFailed
	}
	l.derived.resuming = true
	l.noteRebuilt()
	select {
	case <-l.started:
		l.backfill.start()
	default: // The ledger is read-only, or Open has yet to start the node and the backfill.
	}
	return nil
}

// noteRebuilt reports the repair of the state, if it was damaged.
func (l *Ledger) noteRebuilt() {
	if l.damage.has(l.wholePath()) {
		l.damage.noteRepair(l.wholePath(), fmt.Sprintf(
			"%s was damaged, and is rebuilt up to entry %d", l.statePath(), l.db().Applied()))
	}
}

// replaceState closes a damaged state and builds a new one. The new state serves only once it has
// every entry that readers may have seen in the old one.
func (l *Ledger) replaceState(old *view, cause error) error {
	if err := l.derived.ctx.Err(); err != nil {
		return err
	}
	l.backfill.retired.finish()
	// Close returns the damage, which is already known.
	_ = old.state.Close()
	opened, err := l.beginState(cause)
	if err != nil {
		return err
	}
	if err := l.replayNotingHashes(opened, old); err != nil {
		return errors.Join(err, opened.Close())
	}
	if err := l.serveState(opened); err != nil {
		return err
	}
	return old.engine.Close()
}

// beginState returns the successor of a damaged state, before the replay.
func (l *Ledger) beginState(cause error) (*db.Ledger, error) {
	if l.reader != nil {
		return l.recomputeState(cause)
	}
	if err := l.releaseState(); err != nil {
		return nil, err
	}
	opened, err := l.rebuildState(l.dbOptions(), cause)
	if err != nil {
		return nil, err
	}
	return l.setAside(opened)
}

// replayRebuilt executes the log in a new state up to the entry to. If it meets a damaged entry, it
// waits for the peers to repair it. A ledger that cannot have peers asks its sources instead, and
// fails if the same entry is still damaged. A ledger that may not repair fails at once.
func (l *Ledger) replayRebuilt(s *db.Ledger, to juno.Index) error {
	// asked is the text of the failure for which the sources have already been asked.
	var asked string
	for ctx := l.derived.ctx; ; {
		err := l.replay(ctx, s, to, nil, nil)
		if !errors.Is(err, wal.ErrCorrupt) || !l.repairs || s.Err() != nil || err.Error() == asked {
			return err
		}
		if l.alone() {
			asked = err.Error()
			if failure := l.repairer.Fill(ctx); failure != nil {
				return errors.Join(err, failure)
			}
			continue
		}
		select {
		case <-time.After(logRepairPause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// execute executes the node's committed entries with apply, which is db.Ledger.Apply or
// applySampling. It rebuilds a damaged state on the way.
func (l *Ledger) execute(
	entries []juno.Entry, apply func(*db.Ledger, []juno.Entry) ([]juno.Result, error),
) (results []juno.Result, err error) {
	err = l.withSoundState(func() error {
		l.backfill.executing.Lock()
		defer l.backfill.executing.Unlock()
		if !l.derived.resuming || len(entries) == 0 {
			results, err = apply(l.db(), entries)
			return err
		}
		if results, err = l.resume(entries); err != nil {
			return err
		}
		rest, err := apply(l.db(), entries[len(results):])
		results = append(results, rest...)
		return err
	})
	if err != nil {
		return nil, err
	}
	return results, nil
}

// resume lines up a rebuilt state with the node's next entries. It replays any earlier entries that
// the state lacks.
//
// The state may also have some of the given entries already, and resume returns their results. That
// happens if the damaged state had executed them before it failed. It also happens if they end an
// atomic batch, because a replay does not stop inside one.
func (l *Ledger) resume(entries []juno.Entry) (results []juno.Result, err error) {
	s := l.db()
	if before := entries[0].Index - 1; before > s.Applied() {
		if err := s.Replay(l.derived.ctx, before, nil); err != nil {
			return nil, err
		}
	}
	for i := 0; i < len(entries) && entries[i].Index <= s.Applied(); i++ {
		r, err := s.Result(entries[i].Index)
		if err != nil {
			return nil, err
		}
		results = append(results, r)
	}
	// If the state had all of these entries, it may have some of the next ones too.
	l.derived.resuming = len(results) == len(entries)
	return results, nil
}

// stateScrubBytes estimates what a pass of scrubState reads.
func (l *Ledger) stateScrubBytes() int64 { return l.db().ScrubBytes() }

// scrubState runs one step of db.Ledger.Scrub. If it finds the state damaged and the ledger may
// repair, it rebuilds the state, which ends this part of the pass.
func (l *Ledger) scrubState(
	ctx context.Context, cursor []byte, pace func(bytes int64) error,
) ([]byte, error) {
	v := l.view.Load()
	v.readers.Add(1)
	defer v.readers.Add(-1)
	next, err := v.state.Scrub(ctx, cursor, pace)
	if err != nil && v.damaged() && l.repairs {
		return nil, l.repairState(v)
	}
	return next, err
}
