package node

import (
	"context"
	"fmt"
	"path/filepath"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// ErrReadOnly is returned by an operation that needs a running node, if the ledger has none. For
// example, the ledger was opened by OpenReader, or the directory lacks the node's key, as after an
// import without keys.
var ErrReadOnly = juno.ErrReadOnly

// notWritable returns the error that explains why the ledger is read-only.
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

// Status returns a recent status of the node. A ledger without a node reports its own log and head,
// with the role of an observer.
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
	l.check.loadRejection()
	return l.check.annotate(s)
}

// Role returns the name of the node's role. If the node runs in another process or not at all, that
// is "voter" or "observer", because the directory does not show who leads.
func (l *Ledger) Role() string {
	s := l.Status()
	if s.Config != nil && l.node == nil {
		if _, votes := s.Config.Voter(s.ID); votes {
			return "voter"
		}
	}
	return s.Role.String()
}

// Failed returns a channel that is closed when the node has stopped by itself, for example because
// its disk failed. Err then returns the cause. For a read-only ledger the channel is nil.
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

// Alive returns nil once the node's loop has answered a request. It returns ErrReadOnly for a
// ledger without a node.
func (l *Ledger) Alive(ctx context.Context) error {
	if l.node == nil {
		return ErrReadOnly
	}
	answered := make(chan error, 1)
	// This goroutine ends when the node stops, at the latest.
	go func() {
		_, err := l.node.Highest("") // only the loop can answer for a client without requests
		answered <- err
	}()
	select {
	case err := <-answered:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Watch waits until the function until returns true for the node's status.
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

// StateHash returns the position and the hash of the state. Correct nodes have the same hash at the
// same position.
func (l *Ledger) StateHash(ctx context.Context) (juno.Pos, juno.Hash, error) {
	return l.db().StateHash(ctx)
}

// ProjectedHash is like StateHash, but does not wait for executed entries that are not in the
// stored state yet. So even a very busy node can report it.
func (l *Ledger) ProjectedHash(ctx context.Context) (juno.Pos, juno.Hash, error) {
	return l.db().Projected(ctx)
}

// DiskBytes returns the sizes of the log, the state and the snapshots on the disk.
func (l *Ledger) DiskBytes() (log, state, snapshots int64) {
	return filesBytes(l.fsys, l.dir.LogPath()), filesBytes(l.fsys, l.dir.StatePath()),
		filesBytes(l.fsys, l.dir.SnapshotsPath())
}

// DiskFreeBytes returns the free space on the directory's disk, or -1 if that is not known.
func (l *Ledger) DiskFreeBytes() int64 {
	free, err := l.fsys.FreeBytes(l.dir.Path)
	if err != nil {
		return -1
	}
	return free
}

// filesBytes returns the total size of the files directly in a folder. Files that cannot be
// examined count as empty.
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
