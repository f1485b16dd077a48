package embedded

import (
	"context"
	"fmt"
	"path/filepath"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/internal/storage/copymark"
	"juno/internal/storage/takeover"
	"juno/vfs"
)

// ErrReadOnly is returned where the ledger would have to go on and cannot: it was opened by
// OpenReader, or the node's key is not in the directory, as in one that was imported without keys.
var ErrReadOnly = juno.ErrReadOnly

// notWritable says why nothing can be written.
func (l *Ledger) notWritable() error {
	if l.reader != nil {
		return fmt.Errorf("%w: it was opened for reading", ErrReadOnly)
	}
	if l.damagedKey != nil {
		return fmt.Errorf("%w: %w", ErrReadOnly, l.damagedKey)
	}
	if copymark.Read(l.fsys, l.dir.Path).Rewound {
		return fmt.Errorf("%w: it was restored to a point in time; juno recover continues it "+
			"under a new identity", ErrReadOnly)
	}
	if err := l.checkVoter(); err != nil && l.repairs {
		return err
	}
	if err := takeover.CheckRetired(l.fsys, l.dir.Path); err != nil {
		return fmt.Errorf("%w: %w", ErrReadOnly, err)
	}
	return fmt.Errorf("%w: this directory has no node key", ErrReadOnly)
}

// ReadOnly reports whether the ledger can only be read.
func (l *Ledger) ReadOnly() bool { return l.readOnly }

// Status returns a picture of the node. A ledger that can only be read observes itself.
func (l *Ledger) Status() cluster.Status {
	if l.node != nil {
		return l.check.annotate(l.node.Status())
	}
	head := l.db().Head()
	s := cluster.Status{Applied: head.Pos}
	s.ID, s.Config = l.id, l.Membership()
	s.Role, s.Last, s.Committed = consensus.Observer, l.log.wal().Tip(), head.Pos
	if newest, err := l.log.wal().Entry(s.Last.Index); err == nil {
		s.Term, s.TermKnown = newest.Term, true
	}
	l.loadRejection()
	return l.check.annotate(s)
}

// Role says what the node is. Of one that runs elsewhere, or not at all, no more is known than that
// it votes.
func (l *Ledger) Role() string {
	s := l.Status()
	if s.Config != nil && l.node == nil {
		if _, votes := s.Config.Voter(s.ID); votes {
			return "voter"
		}
	}
	return s.Role.String()
}

// Failed is closed when the ledger has stopped by itself, because its disk failed; Err says why.
// It is nil, and never closed, for a ledger that can only be read.
func (l *Ledger) Failed() <-chan struct{} {
	if l.node == nil {
		return nil
	}
	return l.node.Failed()
}

// Err returns why the ledger stopped by itself, or nil.
func (l *Ledger) Err() error {
	if l.node == nil {
		return l.db().Err()
	}
	return l.node.Err()
}

// Alive returns nil once the node's loop has answered.
func (l *Ledger) Alive(ctx context.Context) error {
	if l.node == nil {
		return ErrReadOnly
	}
	answered := make(chan error, 1)
	go func() { // it ends with the node at the latest
		_, err := l.node.Highest("")
		answered <- err
	}()
	select {
	case err := <-answered:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Watch waits until the node's status is what somebody waits for.
func (l *Ledger) Watch(ctx context.Context, until func(*cluster.Status) bool) error {
	if l.node == nil {
		return l.notWritable()
	}
	return l.node.Watch(ctx, func(s *cluster.Status) bool {
		if l.check.refusal() != nil {
			s = new(l.check.annotate(*s))
		}
		return until(s)
	})
}

// StateHash returns the hash of the state with its position. Two nodes at the same position have
// the same.
func (l *Ledger) StateHash(ctx context.Context) (juno.Pos, juno.Hash, error) {
	return l.db().StateHash(ctx)
}

// ProjectedHash is StateHash without waiting for what is executed and cannot be queried yet: a node
// that has much to do can still say how it is.
func (l *Ledger) ProjectedHash(ctx context.Context) (juno.Pos, juno.Hash, error) {
	return l.db().Projected(ctx)
}

// DiskBytes returns how much the log, the computed state and the snapshots take on the disk.
func (l *Ledger) DiskBytes() (log, state, snapshots int64) {
	return filesBytes(l.fsys, l.dir.LogPath()), filesBytes(l.fsys, l.dir.StatePath()),
		filesBytes(l.fsys, l.dir.SnapshotsPath())
}

// DiskFreeBytes returns what can still be written to the disk of the directory; -1 if that is not
// known.
func (l *Ledger) DiskFreeBytes() int64 {
	free, err := l.fsys.FreeBytes(l.dir.Path)
	if err != nil {
		return -1
	}
	return free
}

// filesBytes sums up the files of a directory. What cannot be read takes nothing.
func filesBytes(fsys vfs.FS, dir string) int64 {
	names, err := fsys.List(dir)
	if err != nil {
		return 0
	}
	sum := int64(0)
	for _, name := range names {
		if info, err := fsys.Stat(filepath.Join(dir, name)); err == nil && !info.IsDir {
			sum += info.Bytes
		}
	}
	return sum
}
