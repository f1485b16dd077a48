// Package vfs is the file system interface of the packages that write files. It has three
// implementations: the real file system, one in memory that can simulate a power failure, and a
// wrapper that injects errors into either. Read vfs.go first.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Concepts
//
// An [FS] names, opens, renames and removes files. A [File] is one open file. [OS] is the machine's
// own file system. [Mem] keeps everything in memory and remembers what was synced: [Mem.CrashClone]
// is the disk that a machine finds after a power failure. [Fault] wraps an FS, counts the
// operations that change or sync it, and makes one of them fail, or the disk full.
//
// Some files have optional methods, which callers find by a type assertion: ReadStoredAt reads past
// the page cache, CheckName checks that the file is still at its path, and SyncParked implements
// the function [SyncParked].
//
// # What is durable when
//
// The interface promises only what POSIX does, and Mem loses as much as that allows:
//
//   - bytes written to a file, and its length, are durable after [File.Sync] on that file;
//   - a name (created, renamed, removed) is durable after [FS.SyncDir] on its directory, and a
//     synced file under a name that is not durable may be gone;
//   - unsynced writes survive a crash or not, each on its own, whole, as a prefix torn at any
//     byte, or with some of their 512-byte sectors missing; bytes that were never written read as
//     zeros. Unsynced names survive or not, each on its own; a rename is never half done;
//   - a process that is killed without a power failure loses nothing ([Mem.Clone]).
//
// After a failed Sync the state of the file on disk is unknown. Linux marks the dirty pages clean:
// they stay readable, also for the next process, and no later Sync writes them unless they are
// written to again. Mem does the same when a Fault fails a Sync. So the process must stop, and
// recovery must rewrite whatever it keeps and does not know to be durable. [WriteFile] gives a name
// only to synced bytes, but the name itself may not be durable after a failure or a kill. Code that
// finds a file and relies on it must therefore sync its directory first.
//
// On Windows, [OS.SyncDir] does nothing, and relies on the journal of NTFS. On Unix, what root
// creates in a data directory through [OS] gets the owner of that directory, if root may change
// owners.
//
// The package does not buffer, log, or start goroutines. It repeats only what failed for want of a
// file descriptor (see [Patiently]), or was interrupted by a signal.
package vfs

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"syscall"
)

// FS is a file system. Names are paths in the syntax of path/filepath. Every implementation is
// safe for concurrent use by many goroutines. Errors satisfy errors.Is with fs.ErrNotExist,
// fs.ErrExist, fs.ErrClosed, and [ErrNoSpace] where they apply, and name the operation and path.
type FS interface {
	// Create makes a new empty file for reading and writing; fs.ErrExist if the name is taken.
	Create(name string) (File, error)
	// Open opens a file for reading only. Only a regular file is opened: no pipe, no device, and on
	// Unix no link that leads out of the file's directory.
	Open(name string) (File, error)
	// OpenReadWrite opens a file that exists for reading and writing.
	OpenReadWrite(name string) (File, error)
	// OpenLocked is OpenReadWrite for one holder at a time: until the file is closed, or the
	// process ends, it gives everybody else a *LockedError. Open and OpenReadWrite do not look at
	// the lock.
	OpenLocked(name string) (File, error)
	// Rename gives a file or directory another name in the same directory, atomically, replacing
	// a file that has it. Across directories it is refused.
	Rename(oldName, newName string) error
	// Remove removes a file, or a directory that is empty.
	Remove(name string) error
	// MkdirAll makes a directory and its parents; nil if it is there. The names it makes are
	// durable after SyncDir on each parent, see MkdirAllSync.
	MkdirAll(dir string) error
	// List returns the names in a directory, sorted, without the directory's own path.
	List(dir string) ([]string, error)
	// Stat describes a file or directory.
	Stat(name string) (Info, error)
	// SyncDir makes the names in a directory durable.
	SyncDir(dir string) error
	// Lock locks a directory for this process until the lock is closed, or the process ends. If the
	// directory is locked already, the error is a *LockedError. Where the system can lock the
	// directory itself, that holds even if the files in it have been changed or removed. The
	// directory must exist.
	Lock(dir string) (io.Closer, error)
	// FreeBytes returns how many bytes can still be written below dir.
	FreeBytes(dir string) (int64, error)
}

// File is an open file. ReadAt, WriteAt, Size and Sync may be called concurrently; Write, which
// moves the file's own position, and Close may not.
type File interface {
	io.ReaderAt
	io.WriterAt
	// Writer writes at the file's own position, which begins at 0 and which only Write moves.
	io.Writer
	// Sync makes the bytes written so far, and the length, durable. It need not sync other
	// metadata, such as the modification time.
	Sync() error
	// Truncate sets the length; what is beyond it is gone, what is added reads as zeros.
	Truncate(size int64) error
	// Allocate lengthens the file to size with zeros. Where the system can reserve space, those
	// bytes can then be written without the disk being found full. It never shortens. Writes into
	// allocated space sync faster, because a sync then has no new length to write down.
	Allocate(size int64) error
	// Size returns the length in bytes.
	Size() (int64, error)
	// Name returns the path that the file was opened under.
	Name() string
	// Close releases the file. It does not sync.
	Close() error
}

// Info describes a file.
type Info struct {
	Bytes int64 // length; 0 for a directory
	IsDir bool
	// Shared says that others than the owner have some permission on the file. It is false for a
	// directory, and in a Mem. On Windows it is true for every file, because Go reports the same
	// permissions for everybody there.
	Shared bool
}

// ErrNoSpace is how a full disk is recognised: errors.Is(err, ErrNoSpace).
var ErrNoSpace error = syscall.ENOSPC

// ErrLocked matches every LockedError with errors.Is.
var ErrLocked = errors.New("directory is in use")

// LockedError says that a directory is in use, and by whom.
type LockedError struct {
	Dir string // the locked directory or file
	PID int    // process that holds it, 0 if it could not be found out
}

// Error names the directory and the holder, and what to do about it.
func (e *LockedError) Error() string {
	holder := "another process"
	if e.PID != 0 {
		holder = fmt.Sprintf("process %d", e.PID)
	}
	return fmt.Sprintf("directory %s is in use by %s: stop it first, or use another directory",
		e.Dir, holder)
}

// Is reports whether target is ErrLocked.
func (e *LockedError) Is(target error) bool { return target == ErrLocked }

// MkdirAllSync makes a directory and its parents and makes their names durable. That includes the
// name of one that is there already: an earlier call may have failed, or been killed, before its
// sync.
func MkdirAllSync(fsys FS, dir string) error {
	dir = filepath.Clean(dir)
	parent := filepath.Dir(dir)
	switch _, err := fsys.Stat(dir); {
	case err == nil:
		err := fsys.SyncDir(parent)
		if errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) ||
			errors.Is(err, syscall.EINVAL) {
			// The parent is unreadable or read-only, or its file system cannot sync a directory.
			// Somebody else is then assumed to have created dir, so there is nothing to finish.
			return nil
		}
		return err
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	if parent != dir {
		if err := MkdirAllSync(fsys, parent); err != nil {
			return err
		}
	}
	if err := fsys.MkdirAll(dir); err != nil {
		return err
	}
	return fsys.SyncDir(parent)
}

// ReadFile returns the whole contents of a file of at most bytesMax bytes. A longer one is an
// error before anything is allocated.
func ReadFile(fsys FS, name string, bytesMax int64) ([]byte, error) {
	f, err := fsys.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read from
	size, err := f.Size()
	if err != nil {
		return nil, err
	}
	if size > bytesMax {
		return nil, fmt.Errorf("read %s: %d bytes, at most %d", name, size, bytesMax)
	}
	b := make([]byte, size)
	n, err := f.ReadAt(b, 0)
	if err != nil && (err != io.EOF || n < len(b)) {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	return b, nil
}

// WriteFile makes name hold exactly data, durably and atomically: after a crash at any step it
// holds either what it held before, or data. It works through name+".tmp", which it replaces.
func WriteFile(fsys FS, name string, data []byte) error {
	temporary := name + ".tmp"
	if err := fsys.Remove(temporary); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	f, err := fsys.Create(temporary)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err == nil {
		// Synced before the rename: a durable name must never lead to missing bytes.
		err = f.Sync()
	}
	if closeErr := f.Close(); err == nil {
		err = closeErr
	}
	if err != nil {
		return err
	}
	if err := fsys.Rename(temporary, name); err != nil {
		return err
	}
	return fsys.SyncDir(filepath.Dir(name))
}

// SyncParked is like f.Sync, for a process that is mostly idle. Where the system allows it, the
// goroutine waits as it would for a socket, and holds no processor of Go's scheduler. A node that
// gets only occasional commands then wakes up far less often. In a busy process the goroutine
// notices the end of the sync late, which was measured to take two to four times as long.
func SyncParked(f File) error {
	if f, ok := f.(interface{ SyncParked() error }); ok {
		return f.SyncParked()
	}
	return f.Sync()
}

// FlipBit inverts one bit of a file, durably: bit n is bit n%8 (0 the lowest) of byte n/8.
// It is how tests and the demo damage a disk.
func FlipBit(fsys FS, name string, bit int64) error {
	f, err := fsys.OpenReadWrite(name)
	if err != nil {
		return err
	}
	var b [1]byte
	_, err = f.ReadAt(b[:], bit/8)
	if err == nil {
		b[0] ^= 1 << (bit % 8)
		_, err = f.WriteAt(b[:], bit/8)
	}
	if err == nil {
		err = f.Sync()
	}
	if closeErr := f.Close(); err == nil {
		err = closeErr
	}
	if err != nil {
		return fmt.Errorf("flip bit %d of %s: %w", bit, name, err)
	}
	return nil
}
