package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"juno"
	"juno/db"
	"juno/internal/sys/stored"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

const (
	// damagedSuffix ends the names of the files of a snapshot that is set aside. Nothing reads
	// them.
	damagedSuffix = ".damaged"
	// snapshotPartBytes is how much of a snapshot a scrub reads at a time.
	snapshotPartBytes = 1 << 20
)

// snapshotScrubBytes estimates what a pass of scrubSnapshot reads.
func (l *Ledger) snapshotScrubBytes() int64 { return filesBytes(vfs.OS{}, l.dir.SnapshotsPath()) }

// scrubSnapshot rereads the first snapshot at or after the index in cursor, and replaces it if it
// is damaged. It returns the next cursor. The cursor is nil at the beginning of a pass, and the
// next one is nil at its end.
func (l *Ledger) scrubSnapshot(
	ctx context.Context, cursor []byte, pace func(bytes int64) error,
) ([]byte, error) {
	s, err := l.snapshotFrom(juno.Index(juno.NewDecoder(cursor).U64()))
	if err != nil {
		return nil, err
	}
	if s == nil {
		return nil, l.replaceMissingBase(ctx)
	}
	next := juno.AppendU64(nil, uint64(s.Index)+1)
	// file is nil if the snapshot's file is missing.
	file, _ := os.Stat(s.Path)
	damage, err := verifySnapshot(s, pace)
	if damage == nil {
		return next, err
	}
	// The snapshot was read without the lock, so a concurrent write may have looked like damage.
	// Look at it again under the lock.
	l.snapshots.mu.Lock()
	defer l.snapshots.mu.Unlock()
	now, err := l.snapshotFrom(s.Index)
	if err != nil || now == nil || now.Index != s.Index {
		// The snapshot may have been pruned meanwhile.
		return next, err
	}
	fileNow, _ := os.Stat(s.Path)
	// If the files are still the same, the damage is real. Otherwise they are read once more.
	mayBeRewritten := s.Err != nil || now.Err != nil || !os.SameFile(file, fileNow) ||
		!bytes.Equal(s.Manifest.Bytes(), now.Manifest.Bytes())
	if mayBeRewritten {
		damage, err = verifySnapshot(now, func(int64) error { return ctx.Err() })
		if damage == nil {
			return next, err
		}
	}
	return next, l.repairSnapshot(ctx, now, damage)
}

// replaceMissingBase takes a snapshot if the log is shortened and there is none at or after its
// start. A ledger that may not repair only records the damage.
func (l *Ledger) replaceMissingBase(ctx context.Context) error {
	l.snapshots.mu.Lock()
	defer l.snapshots.mu.Unlock()
	start, dir := l.Dropped(), l.dir.SnapshotsPath()
	if s, err := l.snapshotFrom(start); start == 0 || s != nil || err != nil {
		return err
	}
	missing := fmt.Sprintf("%s has no snapshot of entry %d or a later one", dir, start)
	l.damage.note(dir, missing)
	if !l.repairs {
		return nil
	}
	point, err := l.db().Checkpoint(ctx)
	if err != nil {
		return err
	}
	if _, err := l.writeSnapshot(ctx, point); err != nil {
		return err
	}
	l.damage.noteRepair(dir, fmt.Sprintf("snapshot %d replaces the missing one", point.Pos.Index))
	return nil
}

// snapshotFrom returns the first snapshot at or after an index, or nil.
func (l *Ledger) snapshotFrom(index juno.Index) (*snapshot.Listed, error) {
	all, err := l.listSnapshots()
	i := slices.IndexFunc(all, func(s snapshot.Listed) bool { return s.Index >= index })
	if i >= 0 {
		return &all[i], nil
	}
	return nil, err
}

func manifestPathOf(s *snapshot.Listed) string {
	return strings.TrimSuffix(s.Path, ".state") + ".manifest"
}

// verifySnapshot rereads both files of a snapshot. It returns damage if they are wrong. It returns
// err instead if the check itself failed: it was cancelled, or lacked a permission or a resource.
func verifySnapshot(s *snapshot.Listed, pace func(int64) error) (damage, err error) {
	paced := func(bytes int64) error {
		err = pace(bytes)
		return err
	}
	if damage = s.Err; damage == nil {
		damage = verifyStoredFile(manifestPathOf(s), sha256.Sum256(s.Manifest.Bytes()), paced)
	}
	if damage == nil {
		damage = verifyStoredFile(s.Path, s.Manifest.FileHash, paced)
	}
	if err != nil || vfs.IsShortage(damage) || errors.Is(damage, fs.ErrPermission) {
		return nil, damage
	}
	return damage, nil
}

// verifyStoredFile compares the SHA-256 of a file, as the disk has it, with a hash.
func verifyStoredFile(path string, want juno.Hash, pace func(int64) error) error {
	f, err := vfs.OS{}.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	sum, part := sha256.New(), make([]byte, snapshotPartBytes)
	for at := int64(0); err != io.EOF; {
		var n int
		if n, err = stored.ReadAt(f, part, at); err != nil && err != io.EOF {
			return err
		}
		sum.Write(part[:n])
		at += int64(n)
		if err := pace(int64(n)); err != nil {
			return err
		}
	}
	if juno.Hash(sum.Sum(nil)) != want {
		return fmt.Errorf("%w: %s has another hash than was signed", snapshot.ErrCorrupt, path)
	}
	return nil
}

// repairSnapshot writes a damaged snapshot again if the log does not begin after its index and the
// state still has a sync point there, because a shortened log may need that very snapshot to
// provide its history. Otherwise it sets the snapshot aside and takes a new one. A ledger that may
// not repair only records the damage. The caller holds l.snapshots.mu.
func (l *Ledger) repairSnapshot(ctx context.Context, s *snapshot.Listed, damage error) error {
	l.damage.note(s.Path, fmt.Sprintf("snapshot %d is damaged: %v", s.Index, damage))
	if !l.repairs {
		return nil
	}
	m, err := l.manifestAgain(s)
	if err != nil {
		return err
	}
	if m != nil {
		_, err := snapshot.Create(ctx, l.dir.SnapshotsPath(), *m, l.elementsAt(s.Index, nil),
			l.signSnapshot)
		if err == nil {
			l.damage.noteRepair(s.Path, fmt.Sprintf("snapshot %d was written again", s.Index))
		}
		return err
	}
	point, err := l.db().Checkpoint(ctx)
	if err != nil {
		return err
	}
	// The manifest goes first, because without it the state file is not listed as a snapshot.
	for _, path := range []string{manifestPathOf(s), s.Path} {
		if err := os.Rename(path, path+damagedSuffix); err != nil &&
			!errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if _, err := l.writeSnapshot(ctx, point); err != nil {
		return err
	}
	l.damage.noteRepair(s.Path, fmt.Sprintf("snapshot %d is set aside as %s, and replaced by "+
		"snapshot %d", s.Index, s.Path+damagedSuffix, point.Pos.Index))
	return nil
}

// manifestAgain returns a new manifest for the index of the snapshot s, with the certificates that
// are still known. It returns nil if the log begins after that index, or if the state has no sync
// point there.
func (l *Ledger) manifestAgain(s *snapshot.Listed) (*snapshot.Manifest, error) {
	from := l.db()
	if s.Index < l.log.Start().Index || s.Index > from.Applied() {
		return nil, nil
	}
	// The hash is checked later, when the elements are read.
	point, err := pointAt(from, s.Index)
	if errors.Is(err, db.ErrNoPoint) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	// If the old manifest can be read and agrees with the state, its certificates are kept.
	if old := s.Manifest; old != nil && old.Pos == point.Pos && old.StateHash == point.StateHash {
		m := *old
		m.Node = l.id
		return &m, nil
	}
	m, err := l.manifestAt(point)
	for r, errRecord := range l.log.wal().Records(juno.RecordCheckpoint, s.Index, s.Index+1) {
		if errRecord == nil {
			m.Checkpoint = r.Bytes
		}
	}
	return &m, err
}
