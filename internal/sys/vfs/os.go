package vfs

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"syscall"

	"juno/internal/sys/owner"
)

// OS is the file system of the machine.
type OS struct{}

var _ FS = OS{}

// lockFileName is the file with the id of the process that has locked a directory, for the error
// message of a second process. The file is locked too, for systems that cannot lock a directory.
const lockFileName = "LOCK"

// lockFileBytesMax bounds what Lock reads to find the holder: a process id and a newline.
const lockFileBytesMax = 32

// Create makes a new empty file.
func (OS) Create(name string) (File, error) {
	return openOS(name, os.O_RDWR|os.O_CREATE|os.O_EXCL)
}

// Open opens a file for reading.
func (OS) Open(name string) (File, error) { return openOS(name, os.O_RDONLY) }

// OpenReadWrite opens a file that exists for reading and writing.
func (OS) OpenReadWrite(name string) (File, error) { return openOS(name, os.O_RDWR) }

// OpenLocked opens a file that exists, and takes the lock on it, which ends with the file.
func (OS) OpenLocked(name string) (File, error) {
	f, err := openFile(name, os.O_RDWR)
	if err != nil {
		return nil, err
	}
	held, err := lockFile(f)
	if err == nil && held {
		err = &LockedError{Dir: name}
	}
	if err != nil {
		_ = f.Close() // nothing was read or written
		return nil, err
	}
	return lockedFile{osFile{f}}, nil
}

// lockedFile is a file whose lock this process holds.
type lockedFile struct{ osFile }

// Close releases the lock and closes the file.
func (f lockedFile) Close() error { return closeLocked(f.File) }

// closeLocked releases the lock of a file, if it has one, and closes it. Closing alone does not
// release the lock while a copy of the descriptor exists, and a child that any goroutine has forked
// has a copy until its exec.
func closeLocked(f *os.File) error {
	unlockFile(f)
	return f.Close()
}

// Rename renames a file or directory within its directory.
func (OS) Rename(oldName, newName string) error {
	if err := sameDir(oldName, newName); err != nil {
		return err
	}
	return os.Rename(oldName, newName)
}

// Remove removes a file or an empty directory.
func (OS) Remove(name string) error { return os.Remove(name) }

// MkdirAll makes a directory and its parents. It makes them one at a time, so that each can get the
// owner of the data directory.
func (o OS) MkdirAll(dir string) error {
	dir = filepath.Clean(dir)
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return os.MkdirAll(dir, 0o700) // fails if it is not a directory
	}
	if parent := filepath.Dir(dir); parent != dir {
		if err := o.MkdirAll(parent); err != nil {
			return err
		}
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return inherit(dir)
}

// inherit gives a file that root has created the owner of its data directory; see the package
// comment.
func inherit(name string) error { return Patiently(func() error { return owner.Inherit(name) }) }

// List returns the sorted names in a directory.
func (OS) List(dir string) ([]string, error) {
	d, err := openWithRetry(dir, os.O_RDONLY)
	if err != nil {
		return nil, err
	}
	names, err := d.Readdirnames(-1)
	if closeErr := d.Close(); err == nil {
		err = closeErr
	}
	sort.Strings(names)
	return names, err
}

// Stat describes a file or directory.
func (OS) Stat(name string) (Info, error) {
	st, err := os.Stat(name)
	if err != nil {
		return Info{}, err
	}
	if st.IsDir() {
		return Info{IsDir: true}, nil
	}
	return Info{Bytes: st.Size(), Shared: st.Mode().Perm()&0o077 != 0}, nil
}

// SyncDir makes the names in a directory durable, with fsync on the directory where there is one.
func (OS) SyncDir(dir string) error {
	if !syncsDirs {
		return nil
	}
	d, err := openWithRetry(dir, os.O_RDONLY)
	if err != nil {
		return err
	}
	err = d.Sync()
	if closeErr := d.Close(); err == nil {
		err = closeErr
	}
	return err
}

// Lock takes an exclusive lock on the directory itself, because a lock file could be removed while
// it is held. It also writes the process id into the directory's file LOCK. The lock belongs to the
// open directory, so a second Lock in the same process fails too, and the operating system releases
// it when the process dies. If the directory is locked already, Lock changes nothing.
func (OS) Lock(dir string) (io.Closer, error) {
	d, err := openWithRetry(dir, os.O_RDONLY)
	if err != nil {
		return nil, err
	}
	name := filepath.Join(dir, lockFileName)
	// Windows and some network file systems cannot lock a directory. There the lock on the file
	// must suffice, so an error is ignored.
	if held, err := lockFile(d); err == nil && held {
		return nil, errors.Join(&LockedError{Dir: dir, PID: readPID(name)}, d.Close())
	}
	f, err := lockNamed(dir, name)
	if err != nil {
		_ = closeLocked(d) // the first error is the one to report
		return nil, err
	}
	return &osLock{directory: d, file: f}, nil
}

// lockNamed locks the file name, which is the file LOCK of dir, and writes the process id into it.
func lockNamed(dir, name string) (*os.File, error) {
	f, err := openFile(name, os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, err
	}
	held, err := lockFile(f)
	if err == nil && held {
		err = &LockedError{Dir: dir, PID: readPID(name)}
	}
	if err == nil {
		err = f.Truncate(0)
	}
	if err == nil {
		_, err = f.WriteAt([]byte(strconv.Itoa(os.Getpid())+"\n"), 0)
	}
	if err != nil {
		_ = closeLocked(f) // the first error is the one to report
		return nil, err
	}
	return f, nil
}

// osLock is a directory that is locked.
type osLock struct{ directory, file *os.File }

// Close gives the lock back. The file stays: another process may be about to lock it.
func (l *osLock) Close() error { return errors.Join(closeLocked(l.file), closeLocked(l.directory)) }

// readPID returns the process that a LOCK file names, 0 if there is none to be read.
func readPID(name string) int {
	b, err := ReadFile(OS{}, name, lockFileBytesMax)
	if err != nil {
		return 0
	}
	pid, err := strconv.Atoi(strings.TrimSpace(string(b)))
	if err != nil {
		return 0
	}
	return pid
}

// FreeBytes returns the bytes that an unprivileged process can still write below dir.
func (OS) FreeBytes(dir string) (int64, error) {
	n, err := freeBytes(dir)
	if err != nil {
		return 0, &os.PathError{Op: "free space", Path: dir, Err: err}
	}
	return n, nil
}

type osFile struct{ *os.File }

func openOS(name string, flag int) (File, error) {
	f, err := openFile(name, flag)
	if err != nil {
		return nil, err
	}
	return osFile{f}, nil
}

// openWithRetry opens a file, and retries while the process is out of file descriptors.
func openWithRetry(name string, flag int) (f *os.File, err error) {
	err = Patiently(func() error {
		f, err = os.OpenFile(name, flag, 0o600)
		return err
	})
	return f, err
}

// openFile opens a regular file, and refuses anything else. The directory may be a copy of a ledger
// from an untrusted party: a pipe in it would block for ever, a device might have side effects, and
// a link could make us read or overwrite a file elsewhere. A link within the directory is followed,
// and on Windows any link is.
func openFile(name string, flag int) (*os.File, error) {
	// O_NONBLOCK keeps the open of a pipe from blocking. noFollow makes the open of a link fail, so
	// that its target can be checked first.
	f, err := openWithRetry(name, flag|noFollow|syscall.O_NONBLOCK)
	if err != nil {
		target, linked := insideLink(name)
		if !linked {
			return nil, err
		}
		if target == "" {
			return nil, &os.PathError{Op: "open", Path: name, Err: errLink}
		}
		if f, err = openWithRetry(target, flag|syscall.O_NONBLOCK); err != nil {
			return nil, err
		}
	}
	st, err := f.Stat()
	if err == nil && !st.Mode().IsRegular() {
		err = &os.PathError{Op: "open", Path: name, Err: fmt.Errorf("%w, it is %s", errNoFile,
			kindOf(st.Mode()))}
	}
	if err == nil && flag&os.O_CREATE != 0 {
		err = inherit(name)
	}
	if err != nil {
		_ = f.Close() // nothing was read or written
		return nil, err
	}
	return f, nil
}

var (
	errOtherFile = errors.New("another file has this name now")
	errNoFile    = errors.New("want a regular file")
	errLink      = errors.New("it is a link out of its directory: put the file itself there, " +
		"or link the whole directory")
)

func kindOf(mode fs.FileMode) string {
	switch {
	case mode.IsDir():
		return "a directory"
	case mode&fs.ModeNamedPipe != 0:
		return "a pipe"
	}
	return "a device or socket"
}

// insideLink reports whether a name is a symbolic link, and where it leads. The target is empty if
// the link cannot be resolved, or does not lead into the directory that the name is in, or below
// it.
func insideLink(name string) (target string, linked bool) {
	if st, err := os.Lstat(name); err != nil || st.Mode()&fs.ModeSymlink == 0 {
		return "", false
	}
	dir, err := filepath.EvalSymlinks(filepath.Dir(name))
	if err != nil {
		return "", true
	}
	if target, err = filepath.EvalSymlinks(name); err != nil {
		return "", true
	}
	if inside, err := filepath.Rel(dir, target); err != nil || !filepath.IsLocal(inside) {
		return "", true
	}
	return target, true
}

// Sync makes the contents durable, with fdatasync where there is one.
func (f osFile) Sync() error { return syncData(f) }

// Allocate reserves space up to size, with fallocate where there is one.
func (f osFile) Allocate(size int64) error {
	now, err := f.Size()
	if err != nil || now >= size {
		return err
	}
	return allocate(f, now, size-now)
}

// Size returns the length in bytes.
func (f osFile) Size() (int64, error) {
	st, err := f.Stat()
	if err != nil {
		return 0, err
	}
	return st.Size(), nil
}

// CheckName returns an error if the file's name no longer leads to it.
func (f osFile) CheckName() error {
	named, err := os.Stat(f.Name())
	if err != nil {
		return err
	}
	opened, err := f.Stat()
	if err == nil && !os.SameFile(named, opened) {
		err = pathError("stat", f.Name(), errOtherFile)
	}
	return err
}

// control runs a system call on the file, again as long as a signal interrupts it.
func (f osFile) control(op string, call func(fd int) error) error {
	conn, err := f.SyscallConn()
	if err != nil {
		return err
	}
	var callErr error
	err = conn.Control(func(fd uintptr) {
		for callErr = syscall.EINTR; callErr == syscall.EINTR; {
			callErr = call(int(fd))
		}
	})
	if err != nil {
		callErr = fs.ErrClosed // Control fails only for a closed file, with an unexported error
	}
	if callErr != nil {
		return &os.PathError{Op: op, Path: f.Name(), Err: callErr}
	}
	return nil
}
