package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"path/filepath"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/db"
	"juno/db/audit"
	"juno/db/state"
	"juno/internal/recovery/intake"
	"juno/internal/recovery/salvage"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify/files"
)

// states implements cluster.States, with which the node makes checkpoints, sends states to its
// peers, and receives states from them.
type states Ledger

var _ cluster.States = (*states)(nil)

// Certified implements cluster.States.
func (s *states) Certified(k *juno.CheckpointCertificate) {
	// Faster voters may have certified a checkpoint that this node is still making. Its snapshot
	// must be queued before the job that adds the certificate.
	s.checkpointer.await()
	s.snapshots.certified(k)
}

// Elements implements cluster.States. The history of the state holds every checkpoint since its
// beginning.
func (s *states) Elements(index juno.Index) (iter.Seq2[cluster.Element, error], error) {
	l := (*Ledger)(s)
	if lo, hi := l.db().Held(); index < lo || index >= hi {
		return nil, fmt.Errorf("no state at index %d: those at %d to %d are held", index, lo, hi-1)
	}
	return func(yield func(cluster.Element, error) bool) {
		store, release := l.borrow()
		defer release()
		for e, err := range store.Elements(index) {
			if !yield(cluster.Element(e), err) {
				return
			}
		}
	}, nil
}

// Receive implements cluster.States.
func (s *states) Receive(wanted *consensus.SnapshotRequest) (cluster.Incoming, error) {
	l, k := (*Ledger)(s), wanted.Checkpoint
	if err := l.proves(wanted); err != nil {
		return nil, err
	}
	m := snapshot.Manifest{
		Cluster: l.cluster, Pos: k.Pos(), StateHash: k.StateRoot, Node: l.id,
		Checkpoint: juno.AppendCheckpointCertificate(nil, k),
	}
	return l.receive(m)
}

// receive begins to receive the state that a proven manifest describes. The elements cannot be
// verified until all of them have arrived, so their use of disk and memory is limited.
func (l *Ledger) receive(m snapshot.Manifest) (*receiving, error) {
	disk, err := intake.NewSpaceLimit(l.fsys, l.dir.Path)
	if err != nil {
		return nil, err
	}
	r := &receiving{
		ledger: l, manifest: m, space: disk, memory: audit.NewMemory(files.StateBytesDefault),
	}
	r.file = relay.NewSink(func(elements iter.Seq2[snapshot.Element, error]) error {
		l.snapshots.mu.Lock()
		defer l.snapshots.mu.Unlock()
		_, err := snapshot.Create(context.Background(), l.dir.SnapshotsPath(), m, elements,
			l.signSnapshot)
		return err
	})
	return r, nil
}

// proves returns an error unless the checkpoint in the core's request is certified by a membership
// that is proven from the genesis on.
func (l *Ledger) proves(wanted *consensus.SnapshotRequest) error {
	m, err := salvage.Members(l.dir, l.log.wal())
	for i := 0; err == nil && i < len(wanted.Epochs); i++ {
		err = m.ExtendAll([]juno.EpochChange{wanted.Epochs[i].Change()})
	}
	if err == nil {
		_, err = m.Checkpoint(wanted.Checkpoint)
	}
	return err
}

// receiving is a state that is being received from peers. It becomes a snapshot of this node if its
// hash is the one that a quorum has signed.
type receiving struct {
	ledger   *Ledger
	manifest snapshot.Manifest
	// set is the state hash of the elements so far.
	set state.SetHash
	// space refuses elements that would fill the disk.
	space *intake.SpaceLimit
	// memory has the elements that state.LoadPrefix needs.
	memory *audit.Memory
	// file passes the elements to the goroutine that writes the snapshot.
	file *relay.Sink[snapshot.Element]
}

// check returns an error unless the received elements have the state hash of the checkpoint.
func (r *receiving) check() error {
	if got := r.set.Hash(); got != r.manifest.StateHash {
		return fmt.Errorf("the elements give state hash %s, the checkpoint at %s has %s",
			got.Short(), r.manifest.Pos, r.manifest.StateHash.Short())
	}
	return nil
}

// Put implements cluster.Incoming.
func (r *receiving) Put(e cluster.Element) error {
	if err := r.space.Take(1, len(e.Key)+len(e.Value)); err != nil {
		return err
	}
	r.set.Add(e.Key, e.Value)
	// Keep in memory the elements that decide which entries may be appended, such as keys and
	// request numbers. Finish loads the validator from them.
	if state.KindOf(e.Key).Admits() {
		if err := r.memory.Put(bytes.Clone(e.Key), bytes.Clone(e.Value)); err != nil {
			return err
		}
	}
	return r.file.Put(e.Key, e.Value)
}

// Finish implements cluster.Incoming. It completes the snapshot if the state hash is right, and
// returns the validator for the entries after it.
func (r *receiving) Finish() (cluster.Validator, error) {
	if err := r.file.End(r.check()); err != nil {
		return nil, err
	}
	prefix, err := state.LoadPrefix(r.memory)
	if err != nil {
		return nil, err
	}
	prefix.Inherit(r.ledger.dir.Genesis)
	return prefix, nil
}

// Abort implements cluster.Incoming.
func (r *receiving) Abort() { _ = r.file.End(relay.ErrIncomplete) }

// Install implements cluster.States. It replaces the state by the received snapshot. The log
// already begins at that snapshot. So a crash in here leaves a state that is behind the log, and
// Open then builds a new one from the snapshot.
func (s *states) Install(juno.Pos) error {
	l := (*Ledger)(s)
	l.checkpointer.await()
	// The position in the file "held" belongs to the old log.
	err := l.fsys.Remove(filepath.Join(l.dir.Path, heldName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	l.backfill.control.Lock()
	defer l.backfill.control.Unlock()
	l.backfill.stop()
	l.backfill.retired.finish()
	old := l.view.Load()
	if err := errors.Join(old.engine.Close(), old.state.Close()); err != nil && !old.damaged() {
		return err
	}
	// With an archive, the new state is an interim one. The old history stays in state/, and the
	// backfill continues it.
	if l.archive != nil {
		if err := l.markInterim(); err != nil {
			return err
		}
	}
	opened, err := db.Rebuild(l.dbOptions())
	if err != nil {
		return err
	}
	if err := l.serveState(opened); err != nil {
		return err
	}
	l.backfill.start()
	return nil
}
