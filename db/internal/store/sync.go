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
	"juno/internal/sys/vfs"
)

// failedName is the file that marks a failed store.
//
// After a failed sync, Linux may keep the pages readable and never write them. The next process
// would find a complete store, and would build a sync point on files that have holes on the disk.
// Tables are safe, because badger lists a table only after its own sync has succeeded (audit.go
// deals with a table that it then omits). The other files are protected in two ways:
//
//   - a store that has failed gets the file failedName, and is never opened again;
//   - that may not be possible on a failing disk, and the process may die first. So every start
//     rewrites those files before badger reads them.
const failedName = "FAILED"

// Sync makes everything durable that was written to badger. If it fails, the store has failed for
// good.
func (s *Store) Sync() error {
	if s.memory != nil {
		return s.log.err()
	}
	if err := s.syncFiles(); err != nil {
		s.log.fail(err)
	}
	// Report the failures that badger has logged too. A memtable may be gone although the manifest
	// that lists its table is not durable.
	if err := s.log.err(); err != nil {
		return fmt.Errorf("db: sync %s: %w", s.dir, err)
	}
	return nil
}

// syncFiles syncs the logs of badger's memtables, the fingerprints and the directory. Badger's own
// Sync leaves out the full memtables that wait to be flushed, so after a power failure they could
// be missing while later ones are there.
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
	// Bring the file of fingerprints up to date, so that it is synced too.
	s.noticeFiles()
	for _, name := range append(names, filepath.Join(s.dir, FingerprintsName), s.dir) {
		// A memtable file that is gone has become a table, which badger synced first.
		if err := syncFile(name); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return s.keepOwner()
}

// syncFile syncs a file or directory by its name. That includes the data that was written through a
// mapping of another descriptor, because it is in the file's dirty pages too.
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

// keepOwner gives the files that badger has created to the owner of the directory. If an operator
// runs a command as root, the node's own user could otherwise not open them later.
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

// markFailed creates the file that keeps later processes from using the store. It reports whether
// that file is durable.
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

// filesOf returns the paths of the files in a directory whose names have one of some suffixes.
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

// rewriteLogs makes the files that badger appends to durable, with the content that can be read
// from them now (see failedName). After a clean shutdown these files are small.
func rewriteLogs(fsys vfs.FS, dir string) error {
	paths, err := filesOf(fsys, dir, MemTableSuffix, valueLogSuffix, ManifestName, registryName)
	if err != nil || len(paths) == 0 {
		return err
	}
	for _, path := range paths {
		if err = rewrite(fsys, path); errors.Is(err, fs.ErrPermission) {
			// A process that ran as root may have been killed, and have left a file of its own.
			return openError(dir, err)
		} else if err != nil {
			return fmt.Errorf("db: make the store durable: %w", err)
		}
	}
	return fsys.SyncDir(dir)
}

// rewriteBlockBytes is the number of bytes that rewrite reads and writes at a time.
const rewriteBlockBytes = 64 << 10

// rewrite writes the content of a file again, so that its pages are dirty, and syncs it. It skips
// blocks of zeros, because the files are sparse and are only ever appended to.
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
