package vfs

import (
	"errors"
	"os"
	"syscall"
	"unsafe"
)

const (
	noFollow  = 0     // there is no such flag, and creating a link needs a privilege
	syncsDirs = false // a directory is not synced; NTFS journals the changes of names
)

var (
	kernel       = syscall.NewLazyDLL("kernel32.dll")
	lockFileEx   = kernel.NewProc("LockFileEx")
	getFreeSpace = kernel.NewProc("GetDiskFreeSpaceExW")
)

// syncData makes a file durable. Windows cannot sync a handle that is open for reading only, so
// syncData then opens a second one for writing. If the file may not be written, it returns EROFS.
func syncData(f osFile) error {
	err := f.File.Sync()
	if !errors.Is(err, syscall.ERROR_ACCESS_DENIED) {
		return err
	}
	w, err := os.OpenFile(f.Name(), os.O_RDWR, 0)
	if errors.Is(err, syscall.ERROR_ACCESS_DENIED) {
		return &os.PathError{Op: "sync", Path: f.Name(), Err: syscall.EROFS}
	}
	if err != nil {
		return err
	}
	return errors.Join(w.Sync(), w.Close())
}

// allocate lengthens the file. A full disk is found by the write.
func allocate(f osFile, offset, length int64) error { return f.Truncate(offset + length) }

// These constants are for LockFileEx.
const (
	lockExclusive   = 2
	lockAtOnce      = 1
	lockedElsewhere = syscall.Errno(33) // ERROR_LOCK_VIOLATION
	// lockOffset is the position of the one locked byte. It is far beyond the end of the file,
	// because a locked byte cannot be read.
	lockOffset = 1 << 30
)

// lockFile tries to take an exclusive lock without waiting. held means that somebody else has it.
// The lock ends when the file is closed. It fails on a directory.
func lockFile(f *os.File) (held bool, err error) {
	at := syscall.Overlapped{Offset: lockOffset}
	ok, _, err := lockFileEx.Call(f.Fd(), lockExclusive|lockAtOnce, 0, 1, 0,
		uintptr(unsafe.Pointer(&at)))
	switch {
	case ok != 0:
		return false, nil
	case err == lockedElsewhere:
		return true, nil
	}
	return false, &os.PathError{Op: "lock", Path: f.Name(), Err: err}
}

// unlockFile leaves the lock to Close: a child process does not inherit the handle.
func unlockFile(*os.File) {}

func freeBytes(dir string) (n int64, err error) {
	name, err := syscall.UTF16PtrFromString(dir)
	if err != nil {
		return 0, err
	}
	ok, _, err := getFreeSpace.Call(uintptr(unsafe.Pointer(name)), uintptr(unsafe.Pointer(&n)),
		0, 0)
	if ok == 0 {
		return 0, err
	}
	return n, nil
}
