// Package tempdir makes the directories in TMPDIR in which readers and verifiers compute a state.
// They can be large, so each is locked while it is in use, and a later process removes the ones
// that killed processes have left.
//
// Nothing in such a directory is opened again after its process has ended.
package tempdir

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"juno/internal/sys/vfs"
)

const (
	// prefix is the same in every release, so that each removes the directories that others left.
	prefix = "juno-read-"
	// emptyKept is how old a directory without subdirectories must be before it is removed. A
	// younger one may just have been made, and not be locked yet.
	emptyKept = time.Hour
)

// Dir is a locked temporary directory.
type Dir struct {
	Path string
	lock io.Closer
}

// New makes a directory, and removes the abandoned ones.
func New() (*Dir, error) { return newIn(os.TempDir(), "TMPDIR") }

// NewIn is like New, but uses another parent directory than TMPDIR.
func NewIn(base string) (*Dir, error) { return newIn(base, base) }

// newIn makes a directory in base. name is how an error refers to base.
func newIn(base, name string) (*Dir, error) {
	if left, err := fs.Glob(os.DirFS(base), prefix+"*"); err == nil {
		for _, name := range left {
			removeAbandoned(filepath.Join(base, name))
		}
	}
	path, err := os.MkdirTemp(base, prefix)
	if err != nil {
		return nil, fmt.Errorf("create a directory in %s: %w", name, err)
	}
	lock, err := vfs.OS{}.Lock(path)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(path))
	}
	return &Dir{Path: path, lock: lock}, nil
}

// NewOrName is like New, for a caller that can do without files. If TMPDIR cannot be used, it
// returns a Dir whose Path is an unused name: nothing is created or locked.
func NewOrName() *Dir {
	d, err := New()
	if err != nil {
		path := filepath.Join(os.TempDir(), prefix+rand.Text())
		return &Dir{Path: path}
	}
	return d
}

// removeAbandoned removes a directory unless it is or may be in use; see emptyKept. Errors are
// ignored, because the next process tries again.
func removeAbandoned(path string) {
	info, err := os.Lstat(path)
	if err != nil || !info.IsDir() {
		return
	}
	if !hasSubdirectory(path) && time.Since(info.ModTime()) < emptyKept {
		return
	}
	if lock, err := (vfs.OS{}).Lock(path); err == nil {
		_ = os.RemoveAll(path)
		_ = lock.Close()
	}
}

// hasSubdirectory reports whether a directory has a subdirectory. If so, its owner has begun its
// work, and has therefore taken the lock before.
func hasSubdirectory(path string) bool {
	entries, _ := os.ReadDir(path)
	return slices.ContainsFunc(entries, fs.DirEntry.IsDir)
}

// Remove removes the directory. It keeps the lock meanwhile, because otherwise another process
// could take the directory for abandoned, and put its own lock file there.
func (d *Dir) Remove() error {
	if d.lock == nil { // it is only a name, unless TMPDIR has become usable since
		_ = os.RemoveAll(d.Path)
		return nil
	}
	if err := os.RemoveAll(d.Path); err == nil {
		return d.lock.Close()
	}
	// Windows does not remove the lock file while it is open.
	return errors.Join(d.lock.Close(), os.RemoveAll(d.Path))
}
