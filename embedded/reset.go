package embedded

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/internal/storage/interim"
	"juno/vfs"
	"juno/wal"
)

// Reset throws away what a node holds of the ledger, so that it gets everything from the others
// again. Identity, keys and settings stay. Only an engine that remembers elsewhere what a node has
// promised can do so: the log of Juno's own consensus holds promises, too. After a crash on the way
// it can be called again.
func Reset(path string) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return err
	}
	if settings.Engine == datadir.OwnEngine {
		return fmt.Errorf("reset %s: %w: give it a new directory and key with juno node recover",
			path, ErrPromises)
	}
	lock, err := dir.Lock()
	if err != nil {
		return err
	}
	defer lock.Close()
	for _, name := range []string{
		filepath.Join(path, heldName), dir.SnapshotsPath(), dir.StatePath(), dir.LogPath(),
		filepath.Join(path, interim.WholeName), filepath.Join(path, interim.MarkerName),
	} {
		if err := os.RemoveAll(name); err != nil {
			return fmt.Errorf("reset %s: %w", path, err)
		}
	}
	g := dir.Genesis
	log, err := wal.Create(wal.Options{
		FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: g.ID(), Origin: g.Origin(),
		Fenced: fencedFromStart(g),
	}, juno.Pos{Hash: g.Origin()})
	if err != nil {
		return errors.Join(fmt.Errorf("reset %s", path), err)
	}
	return log.Close()
}
