package objects

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/sys/vfs"
)

// remounting is a file system whose volume returns right after a file was looked for.
type remounting struct {
	vfs.OS
	mount func() error
}

func (r remounting) Open(name string) (vfs.File, error) {
	f, err := r.OS.Open(name)
	_ = r.mount() // it fails if the volume is there already
	return f, err
}

// A replaced primary takes a missing object as the proof that nobody has claimed its tail.
func TestFileOfAReturningVolumeIsNotMissing(t *testing.T) {
	volume, mount := t.TempDir(), filepath.Join(t.TempDir(), "mount")
	if err := errors.Join(os.Mkdir(filepath.Join(volume, "tail"), 0o700),
		os.WriteFile(filepath.Join(volume, "tail", "claim"), []byte("x"), 0o600)); err != nil {
		t.Fatal(err)
	}
	fsys := remounting{mount: func() error { return os.Symlink(volume, mount) }}
	store, err := Open(mount, fsys)
	if err != nil {
		t.Fatal(err)
	}
	folder := FolderOf(store, "tail")
	if _, err := folder.Read(t.Context(), "claim", 1); !errors.Is(err, ErrNoFolder) {
		t.Errorf("without the volume: %v, want %v", err, ErrNoFolder)
	}
	_ = fsys.mount() // Read may have called it
	if data, err := folder.Read(t.Context(), "claim", 1); string(data) != "x" {
		t.Errorf("with the volume: %q, %v", data, err)
	}
	if _, err := folder.Read(t.Context(), "next", 1); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a free name: %v", err)
	}
}
