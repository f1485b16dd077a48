package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"time"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/db"
	"juno/snapshot"
)

// snapshotter writes snapshots at checkpoints in the background, and adds the quorum's certificates
// to them.
type snapshotter struct {
	// mu is held while a snapshot is written or certified, also outside of the snapshotter.
	mu sync.Mutex
	// work queues the jobs, which one goroutine runs in order. cancel stops that goroutine, which
	// then closes done.
	work   chan func(context.Context)
	cancel context.CancelFunc
	done   chan struct{}
	// beside counts the goroutines that jobs have started, so as not to hold up the queue.
	beside sync.WaitGroup
	ledger *Ledger
	// awaitedMax is snapshotAwaitedBytesMax, unless a test changes it.
	awaitedMax int64
	// Only the goroutine that runs the jobs uses the following fields; see wanted.
	pauseUntil time.Time // when the next automatic snapshot may begin
	// last is the index of the newest snapshot that a job of due has written, or 0.
	last juno.Index
}

// snapshotsWaiting is one less than the number of jobs that may wait while an earlier snapshot is
// written. A checkpoint queues two, for its snapshot and its certificate. If the queue is full,
// some checkpoints get no snapshot.
const snapshotsWaiting = 4

// snapshotAwaitedBytesMax is the size of the largest state whose snapshot may delay a stop even
// though nothing depends on it. That is about 400,000 payments, and a second or two.
const snapshotAwaitedBytesMax = 128 << 20

// prepare creates the queue, because the node may add jobs before start is called. It also queues
// the snapshot that the last run may have missed.
func (s *snapshotter) prepare(l *Ledger) {
	s.ledger, s.work = l, make(chan func(context.Context), snapshotsWaiting+1)
	s.awaitedMax = snapshotAwaitedBytesMax
	if newest, found := l.log.newestBefore(juno.RecordCheckpoint, 0); found {
		s.put(func(ctx context.Context) { s.report(ctx, s.writeMissed(ctx, newest)) })
	}
}

func (s *snapshotter) start() {
	ctx, cancel := context.WithCancel(context.Background())
	s.cancel, s.done = cancel, make(chan struct{})
	go func() {
		defer close(s.done)
		for {
			select {
			case <-ctx.Done():
				return
			case run := <-s.work:
				run(ctx)
			}
		}
	}()
}

// put queues a job, or drops it if the queue is full.
func (s *snapshotter) put(run func(context.Context)) {
	select {
	case s.work <- run:
	default:
	}
}

// due queues the snapshot of a checkpoint. The job skips it unless it is wanted.
func (s *snapshotter) due(point db.Point) {
	s.put(func(ctx context.Context) {
		s.mu.Lock()
		defer s.mu.Unlock()
		wanted, err := s.wanted(point.Pos.Index)
		if wanted {
			begun := time.Now()
			var info juno.SnapshotInfo
			info, err = s.ledger.writeSnapshot(ctx, point)
			s.pauseUntil = time.Now().Add(pauseAfter(info.Elements, time.Since(begun)))
			s.last = max(s.last, info.Index)
		}
		s.report(ctx, err)
	})
}

func (s *snapshotter) report(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil && !errors.Is(err, cluster.ErrStopped) {
		s.ledger.warn(fmt.Sprintf("automatic snapshot: %v", err))
	}
}

// writeMissed writes or certifies the snapshot of a certified checkpoint, if an earlier run has
// ended without doing so.
func (s *snapshotter) writeMissed(ctx context.Context, checkpoint juno.Record) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.ledger
	k, err := juno.ParseCheckpointCertificate(checkpoint.Bytes)
	if err != nil {
		return err
	}
	there, err := l.snapshotFrom(k.Index)
	if err != nil {
		return err
	}
	// If a newer snapshot exists, this one is not written: it might be pruned, and then be written
	// again at every start.
	if there != nil {
		if there.Index == k.Index && there.Err == nil && len(there.Manifest.Checkpoint) == 0 {
			return l.certifySnapshot(k)
		}
		return nil
	}
	if wanted, err := s.wanted(k.Index); !wanted || err != nil {
		return err
	}
	// Nothing is written unless the state has a sync point there, with the certified hash.
	m, err := l.manifestAgain(&snapshot.Listed{Index: k.Index})
	if err != nil || m == nil || m.StateHash != k.StateRoot {
		return err
	}
	point := db.Point{Pos: m.Pos, Time: m.Time, StateHash: m.StateHash}
	if _, err := l.writeSnapshot(ctx, point); err != nil {
		return err
	}
	return l.certifySnapshot(k)
}

// certified queues a job that adds a checkpoint certificate to the snapshot at its index, if there
// is one.
func (s *snapshotter) certified(k *juno.CheckpointCertificate) {
	s.put(func(ctx context.Context) {
		s.mu.Lock()
		defer s.mu.Unlock()
		err := s.ledger.certifySnapshot(k)
		if err != nil && ctx.Err() == nil && !errors.Is(err, fs.ErrNotExist) {
			s.ledger.warn(fmt.Sprintf("certify snapshot %d: %v", k.Index, err))
		}
	})
}

func (l *Ledger) certifySnapshot(k *juno.CheckpointCertificate) error {
	ring, err := l.nodeKeys()
	if err != nil {
		return err
	}
	_, err = snapshot.Certify(l.dir.SnapshotsPath(), k.Index, ring,
		juno.AppendCheckpointCertificate(nil, k), l.signSnapshot)
	return err
}

// stopNode stops the snapshotter and the node. If the snapshot of the newest certified checkpoint
// is left unfinished, the next start may write it; see writeMissed.
func (l *Ledger) stopNode() error {
	if l.node == nil {
		return nil
	}
	// Wait for a checkpoint that is still being completed, so that the node signs it and its
	// snapshot is queued.
	l.checkpointer.await()
	if !l.awaitsSnapshots() {
		l.snapshots.stop()
		return l.node.Stop()
	}
	// Writing a snapshot needs the node, so the queue is drained before the node stops.
	l.snapshots.drain()
	err := l.node.Stop()
	// The certificate of the last checkpoint may have been queued meanwhile.
	l.snapshots.drain()
	l.snapshots.stop()
	return err
}

// awaitsSnapshots reports whether a stop first finishes the snapshots that are due. Only a ledger
// with one voter does. Its process may never run for longer than one command, and without snapshots
// it drops no entries. If it keeps all entries anyway, nothing depends on a snapshot, so it
// finishes only small ones.
func (l *Ledger) awaitsSnapshots() bool {
	if len(l.Membership().Voters) > 1 || l.node.Err() != nil {
		return false
	}
	return l.settings.LogKept != datadir.KeepAll || l.stateScrubBytes() <= l.snapshots.awaitedMax
}

// drain waits for the jobs that have been queued so far.
func (s *snapshotter) drain() {
	if s.cancel == nil {
		return
	}
	reached := make(chan struct{})
	s.work <- func(context.Context) { close(reached) }
	<-reached
}

func (s *snapshotter) stop() {
	if s.cancel != nil {
		s.cancel()
		<-s.done
		s.beside.Wait()
	}
}
