package store

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"juno/internal/sys/owner"
	"juno/vfs"
)

// After a failed sync Linux keeps the pages readable and never writes them. The next process would
// find a whole store, and build a sync point on files that have holes on the disk. Badger lists a
// table only after its own sync has succeeded (audit.go is about one that it then omits). The
// other files are protected twice:
//
//   - a store that has failed gets the file failedName, and is never opened again;
//   - that may not be possible on a failing disk, and the process may die first. So every start
//     rewrites those files before badger reads them.
const failedName = "FAILED"

// Sync makes durable what was written. A failure is final.
func (s *Store) Sync() error {
	if s.memory != nil {
		return s.log.err()
	}
	if err := s.syncFiles(); err != nil {
		s.log.fail(err)
	}
	// Also badger's own failures: a table in memory may be gone although the list of tables that
	// names its successor is not on the disk.
	if err := s.log.err(); err != nil {
		return fmt.Errorf("db: sync %s: %w", s.dir, err)
	}
	return nil
}

// syncFiles does more than badger's own Sync, which leaves out the tables in memory that wait to be
// turned into files: after a power failure they could be missing while later ones are there. One
// that is gone has become a table, which badger syncs before it removes the file.
func (s *Store) syncFiles() error {
	if err := s.CheckPath(); err != nil {
		return err
	}
	var errSync error
	err := s.withMemTable(func() { errSync = s.badger.Sync() })
	if err := errors.Join(err, errSync); err != nil {
		return err
	}
	names, err := filesOf(vfs.OS{}, s.dir, MemTableSuffix)
	if err != nil {
		return err
	}
	s.noticeFiles()
	for _, name := range append(names, filepath.Join(s.dir, FingerprintsName), s.dir) {
		if err := syncFile(name); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return s.keepOwner()
}

// syncFile syncs a file or directory by its name. What was written through a mapping of another
// descriptor is part of the file's dirty pages, so it is synced too.
func syncFile(name string) error {
	var f *os.File
	err := vfs.Patiently(func() (err error) {
		f, err = os.Open(name)
		return err
	})
	if err != nil {
		return err
	}
	defer f.Close()
	return f.Sync()
}

// keepOwner gives the files that badger has created to the owner of the directory.
func (s *Store) keepOwner() error {
	return vfs.Patiently(func() error { return owner.InheritAll(s.dir) })
}

// CheckPath returns an error if the directory is not the one that was opened. Badger creates and
// removes files by their paths, and would do so in another store.
func (s *Store) CheckPath() error {
	if s.memory != nil {
		return nil
	}
	now, err := os.Stat(s.dir)
	if err == nil && !os.SameFile(now, s.opened) {
		err = errors.New("the directory was replaced while it was open")
	}
	return err
}

// markFailed keeps later processes from using the store, and reports whether the disk allowed it.
func (s *Store) markFailed() bool {
	if s.memory != nil || s.CheckPath() != nil {
		return false
	}
	f, err := vfs.OS{}.Create(filepath.Join(s.dir, failedName))
	if err == nil {
		_ = f.Close()
	}
	return (err == nil || errors.Is(err, fs.ErrExist)) && vfs.OS{}.SyncDir(s.dir) == nil
}

// filesOf returns the paths of the files in a directory whose names have one of some ends.
func filesOf(fsys vfs.FS, dir string, suffixes ...string) (paths []string, err error) {
	names, err := fsys.List(dir)
	for _, name := range names {
		for _, suffix := range suffixes {
			if strings.HasSuffix(name, suffix) {
				paths = append(paths, filepath.Join(dir, name))
			}
		}
	}
	return paths, err
}

// rewriteLogs makes the files that badger appends to durable as they can be read now. After a
// clean shutdown that is a few kilobytes.
func rewriteLogs(fsys vfs.FS, dir string) error {
	paths, err := filesOf(fsys, dir, MemTableSuffix, valueLogSuffix, ManifestName, registryName)
	if err != nil || len(paths) == 0 {
		return err
	}
	for _, path := range paths {
		if err = rewrite(fsys, path); errors.Is(err, fs.ErrPermission) {
			return openError(dir, err) // left by a process of root's that was killed
		} else if err != nil {
			return fmt.Errorf("db: make the store durable: %w", err)
		}
	}
	return fsys.SyncDir(dir)
}

const rewriteBlockBytes = 64 << 10

// rewrite makes the pages of a file dirty, and syncs it. It skips zeros: the files are sparse, and
// only ever appended to.
func rewrite(fsys vfs.FS, path string) (err error) {
	f, err := fsys.OpenReadWrite(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	block, zeros := make([]byte, rewriteBlockBytes), make([]byte, rewriteBlockBytes)
	for at := int64(0); ; at += rewriteBlockBytes {
		n, err := f.ReadAt(block, at)
		if err != nil && err != io.EOF {
			return err
		}
		if !bytes.Equal(block[:n], zeros[:n]) {
			if _, err := f.WriteAt(block[:n], at); err != nil {
				return err
			}
		}
		if n < len(block) {
			return f.Sync()
		}
	}
}
