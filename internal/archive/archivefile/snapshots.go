package archivefile

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"juno"
	"juno/internal/archive/objects"
	"juno/snapshot"
)

// Snapshot is a file with a snapshot that spares a restore the execution of the earlier entries. It
// is an attachment (package snapshot), and no part: the archive is complete without it. Newer ones
// replace it, so it is kept below tail/, where an archiver may delete.
type Snapshot struct {
	Ledger juno.ClusterID
	// Pos is the position that the file's name claims.
	Pos juno.Pos
}

func snapshotsFolder(ledger juno.ClusterID) string { return "tail/snapshots/" + ledger.String() }

// Name returns the name of the file: tail/snapshots/LEDGER/INDEX-HASH.
func (s Snapshot) Name() string {
	return fmt.Sprintf("%s/%012d-%s", snapshotsFolder(s.Ledger), s.Pos.Index, s.Pos.Hash)
}

// Snapshots lists the snapshots of a ledger, of all its timelines, oldest first.
func Snapshots(
	ctx context.Context, at objects.Store, ledger juno.ClusterID,
) (all []Snapshot, _ error) {
	folder := snapshotsFolder(ledger)
	err := scan(ctx, at, folder, folder, func(name string) bool {
		digits, hash, _ := strings.Cut(strings.TrimPrefix(name, folder+"/"), "-")
		// A name that does not parse differs from the one that is built again.
		index, _ := strconv.ParseUint(digits, 10, 63)
		s := Snapshot{ledger, juno.Pos{Index: juno.Index(index)}}
		s.Pos.Hash, _ = juno.ParseHash(hash)
		if s.Name() == name {
			all = append(all, s)
		}
		return true
	})
	return all, err
}

// Open opens the file. Its errors name it.
func (s Snapshot) Open(ctx context.Context, at objects.Store) (opened *snapshot.Stream, err error) {
	file, err := unwrap(at).Open(ctx, s.Name(), BytesMax)
	if err != nil {
		return nil, err
	}
	size, err := file.Size()
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	if opened, err = snapshot.OpenAttachment(ctx, file, size); opened == nil && err == nil {
		err = fmt.Errorf("%w: it has no snapshot", snapshot.ErrCorrupt)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.Name(), err)
	}
	return opened, nil
}

// PutSnapshot uploads a snapshot of the ledger g.
func PutSnapshot(
	ctx context.Context, at objects.Store, g *juno.Genesis, s *snapshot.Snapshot,
) error {
	w, err := at.Create(ctx, Snapshot{g.ID(), s.Manifest.Pos}.Name())
	if err != nil {
		return err
	}
	defer w.Abort()
	if err := snapshot.Attach(ctx, w, g, s); err != nil {
		return err
	}
	return w.Commit()
}
