package node

import (
	"errors"
	"fmt"
	"sync/atomic"

	"juno"
	"juno/db"
)

// A checkpoint has two phases. beginCheckpoint runs between two entries, and asks the state for a
// sync point there. completeCheckpoint waits until that sync point is durable, and only then gives
// out the hash to sign. Juno's own engine executes further entries during the second phase.

// checkpointer runs the second phase of one checkpoint at a time in the background.
type checkpointer struct {
	// done is closed when the newest checkpoint has ended. It is nil before the first one.
	done atomic.Pointer[chan struct{}]
}

// start runs complete in a new goroutine. The previous one must have ended.
func (c *checkpointer) start(complete func()) {
	done := make(chan struct{})
	c.done.Store(&done)
	go func() {
		defer close(done)
		complete()
	}()
}

// await waits for the checkpoint that is being completed, if there is one. The caller must hold no
// lock of the backfill, because the checkpoint may have to rebuild the state.
func (c *checkpointer) await() {
	if done := c.done.Load(); done != nil {
		<-*done
	}
}

// begunCheckpoint is a checkpoint whose sync point may not be durable yet.
type begunCheckpoint struct {
	pos juno.Pos
	// view has the state that makes the sync point, and wait waits for that sync point.
	view *view
	wait func() (db.Point, error)
}

// Checkpoint implements cluster.States. It makes a sync point, so that the state at pos can be
// written to a snapshot while execution goes on.
func (s *states) Checkpoint(pos juno.Pos) (hash juno.Hash, made bool, err error) {
	l := (*Ledger)(s)
	k, err := l.beginCheckpoint(pos)
	if k == nil {
		return juno.Hash{}, false, err
	}
	return l.completeCheckpoint(k)
}

// BeginCheckpoint implements cluster.States.
func (s *states) BeginCheckpoint(
	pos juno.Pos, done func(juno.Hash), fail func(error),
) (bool, error) {
	l := (*Ledger)(s)
	// The core needs its checkpoints in order.
	l.checkpointer.await()
	k, err := l.beginCheckpoint(pos)
	if k == nil {
		return false, err
	}
	l.checkpointer.start(func() {
		hash, made, err := l.completeCheckpoint(k)
		if err != nil {
			fail(err)
		} else if made {
			done(hash)
		}
	})
	return true, nil
}

// beginCheckpoint asks for a sync point at pos, which is the newest executed entry. It returns nil
// and no error if pos is inside a client's batch, where no sync point can be made.
func (l *Ledger) beginCheckpoint(pos juno.Pos) (k *begunCheckpoint, err error) {
	err = l.withSoundState(func() error {
		l.backfill.executing.Lock()
		defer l.backfill.executing.Unlock()
		v := l.view.Load()
		// A replay does not stop inside an atomic batch. So if pos is inside one, a state that has
		// just been rebuilt is already beyond pos.
		if l.derived.resuming && v.state.Applied() != pos.Index {
			return nil
		}
		if progress, err := progressOf(v.state); err != nil || progress.BatchLeft > 0 {
			return err
		}
		// From here on, a state that replaces this one gets a sync point at pos too, unless it
		// begins after pos.
		l.backfill.noteCheckpoint(pos.Index)
		k = &begunCheckpoint{pos, v, v.state.BeginCheckpoint()}
		return nil
	})
	return k, err
}

// completeCheckpoint waits until the state at a checkpoint is durable, queues its snapshot, and
// returns its hash. It returns false if a rebuilt state begins after the checkpoint.
func (l *Ledger) completeCheckpoint(k *begunCheckpoint) (_ juno.Hash, made bool, _ error) {
	point, err := k.wait()
	// The hash of a state that is damaged, or that the voters have rejected meanwhile, must not be
	// signed, even if its sync point has succeeded.
	if k.view.damaged() {
		point, err = l.rebuiltPointAt(k.pos.Index)
	}
	switch {
	case errors.Is(err, db.ErrNoPoint):
		return juno.Hash{}, false, nil
	case err != nil:
		return juno.Hash{}, false, err
	case point.Pos != k.pos:
		return juno.Hash{}, false, fmt.Errorf("its sync point is at %s, not %s", point.Pos, k.pos)
	}
	l.snapshots.due(point)
	// Only tests set spoil, to make this node report a wrong hash.
	l.check.spoil(&point.StateHash)
	return point.StateHash, true, nil
}

// rebuiltPointAt returns the sync point at a checkpoint from the state that replaces a damaged one.
// It rebuilds the state, unless another goroutine does.
func (l *Ledger) rebuiltPointAt(index juno.Index) (point db.Point, err error) {
	err = l.withSoundState(func() error {
		// The lock keeps a repair from closing the state while it is read.
		l.backfill.executing.Lock()
		defer l.backfill.executing.Unlock()
		if err = l.db().Err(); err == nil {
			point, err = pointAt(l.db(), index)
		}
		return err
	})
	return point, err
}
