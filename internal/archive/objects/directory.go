package objects

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"strings"
	"sync"

	"juno/internal/archive/storefault"
	"juno/internal/sys/owner"
	"juno/internal/sys/vfs"
)

const (
	// writeBytes is how much is written to a file at a time.
	writeBytes = 1 << 20
	// A file that is being written has the name .NAME.part. Programs that read a whole directory
	// skip names that begin with a dot.
	partPrefix = "."
	partSuffix = ".part"
)

// directory is a Store in a folder of a file system.
type directory struct {
	fsys vfs.FS
	path string
	lock *dirLock
}

// dirLock holds the lock on a directory as long as this store has unfinished Writers, so that no
// other process creates files there meanwhile.
type dirLock struct {
	mu      sync.Mutex
	writers int
	held    io.Closer
}

func (l *dirLock) acquire(d *directory) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.writers == 0 {
		err := vfs.MkdirAllSync(d.fsys, d.path)
		if err == nil {
			l.held, err = d.fsys.Lock(d.path)
		}
		if err != nil {
			return err
		}
		if err := d.inherit("LOCK"); err != nil {
			return errors.Join(err, l.held.Close())
		}
	}
	l.writers++
	return nil
}

func (l *dirLock) release() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.writers--; l.writers == 0 {
		// An error does not matter, because the lock ends with the process at the latest.
		_ = l.held.Close()
	}
}

// inherit gives each element of a name to the owner of the directory, if root has created it.
// Otherwise one command with sudo would lock out the service that uses the store.
func (d *directory) inherit(name string) error {
	if _, onDisk := d.fsys.(vfs.OS); !onDisk {
		return nil
	}
	made := d.path
	for element := range strings.SplitSeq(name, "/") {
		made = filepath.Join(made, element)
		if err := owner.InheritInArchive(made); err != nil {
			return err
		}
	}
	return nil
}

// String implements Store.
func (d *directory) String() string { return d.path }

// file checks a name, and returns its path. call names the operation for package storefault, with
// which tests make it fail.
func (d *directory) file(call, name string) (string, error) {
	if err := checkName(name); err != nil {
		return "", err
	}
	return filepath.Join(d.path, filepath.FromSlash(name)), storefault.Before(d.path, call, name)
}

// Create implements Store.
func (d *directory) Create(_ context.Context, name string) (Writer, error) {
	return d.create(name, false)
}

// CreateNew implements Store.
func (d *directory) CreateNew(_ context.Context, name string) (Writer, error) {
	return d.create(name, true)
}

// create begins a file, whose bytes go to .NAME.part until Commit. If exclusive is true, Commit
// fails if the name exists.
func (d *directory) create(name string, exclusive bool) (_ Writer, err error) {
	path, err := d.file("create", name)
	if err != nil {
		return nil, err
	}
	if err := d.lock.acquire(d); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			d.lock.release()
		}
	}()
	if err := vfs.MkdirAllSync(d.fsys, filepath.Dir(path)); err != nil {
		return nil, err
	}
	part := filepath.Join(filepath.Dir(path), partPrefix+filepath.Base(path)+partSuffix)
	// A stopped process may have left a partial file. Earlier releases named it without the dot.
	for _, left := range []string{part, path + partSuffix} {
		if err := d.fsys.Remove(left); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	f, err := d.fsys.Create(part)
	if err != nil {
		return nil, err
	}
	return &fileWriter{
		Writer: bufio.NewWriterSize(f, writeBytes), fsys: d.fsys, file: f, path: path,
		exclusive: exclusive, lock: d.lock,
	}, nil
}

// Open implements Store.
func (d *directory) Open(_ context.Context, name string, bytesMax int64) (Reader, error) {
	path, err := d.file("open", name)
	if err != nil {
		return nil, err
	}
	f, err := d.fsys.Open(path)
	if err != nil {
		return nil, err
	}
	size, err := f.Size()
	if err = errors.Join(err, checkSize(path, size, bytesMax)); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// Remove implements Store.
func (d *directory) Remove(_ context.Context, name string) error {
	path, err := d.file("remove", name)
	if err != nil {
		return err
	}
	err = d.fsys.Remove(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, d.fsys.SyncDir(filepath.Dir(path)))
}

// fileWriter writes a file under another name, until Commit.
type fileWriter struct {
	*bufio.Writer
	fsys vfs.FS
	file vfs.File
	path string
	// exclusive is true if the name must not exist yet.
	exclusive bool
	lock      *dirLock
	ended     bool
}

// Commit implements Writer. After a crash before the rename, the name still has its old file, or
// none.
func (w *fileWriter) Commit() error {
	w.ended = true
	defer w.lock.release()
	err := w.Flush()
	if err == nil {
		err = w.file.Sync()
	}
	err = errors.Join(err, w.file.Close())
	if err == nil && w.exclusive {
		if _, there := w.fsys.Stat(w.path); there == nil {
			err = fmt.Errorf("%s: %w", w.path, fs.ErrExist)
		}
	}
	if err == nil {
		err = w.fsys.Rename(w.file.Name(), w.path)
	}
	if err != nil {
		return errors.Join(err, w.fsys.Remove(w.file.Name()))
	}
	err = w.fsys.SyncDir(filepath.Dir(w.path))
	// Remove a new file whose name could not be synced. Otherwise a retry would find it, and take
	// it for durable.
	if err != nil && w.exclusive {
		err = errors.Join(err, w.fsys.Remove(w.path))
	}
	return err
}

// Abort implements Writer. A partial file that cannot be removed now is removed when the name is
// written again.
func (w *fileWriter) Abort() {
	if !w.ended {
		w.ended = true
		_ = w.file.Close()
		_ = w.fsys.Remove(w.file.Name())
		w.lock.release()
	}
}
