package controlfile

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"

	"juno/internal/sys/vfs"
)

// Replace is like [vfs.WriteFile], for a file that several processes write without a common lock,
// as a node and juno archive do. Each call has a temporary file of its own, because a writer could
// otherwise rename the unfinished file of another. The last writer's contents stay.
func Replace(fsys vfs.FS, path string, data []byte) error {
	temporary := fmt.Sprintf("%s.%d.tmp", path, rand.Uint64())
	f, err := fsys.Create(temporary)
	if err != nil {
		return err
	}
	if _, err = f.Write(data); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err == nil {
		err = fsys.Rename(temporary, path)
	}
	if err != nil {
		// A full disk must not leave a file for each attempt.
		_ = fsys.Remove(temporary)
		return err
	}
	return fsys.SyncDir(filepath.Dir(path))
}
