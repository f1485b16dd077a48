package bookroot

import (
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// writersWithin bounds the wait for a program that keeps a token file open for writing, so that it
// cannot prevent a revocation.
const writersWithin = 2 * time.Second

// swap puts a staged file in the place of another, and returns the last content of that one. It
// fails with an fs.ErrNotExist if there is no such file, and so never opens a book that was closed.
func swap(staged, path string) (displaced []byte, _ error) {
	err := unix.Renameat2(unix.AT_FDCWD, staged, unix.AT_FDCWD, path, unix.RENAME_EXCHANGE)
	if errors.Is(err, unix.EINVAL) || errors.Is(err, unix.ENOSYS) {
		return readAndRename(staged, path)
	} else if err != nil {
		return nil, &os.PathError{Op: "replace", Path: path, Err: err}
	}
	awaitWriters(staged)
	return readRegular(staged)
}

// awaitWriters waits until no program has a file open for writing, as a shell has during
// "juno token … >> tokens". The kernel grants a read lease only then.
func awaitWriters(path string) {
	file, err := os.OpenFile(path, os.O_RDONLY|unix.O_NONBLOCK, 0)
	if err != nil {
		return // the caller's read reports it
	}
	defer file.Close()
	for began := time.Now(); time.Since(began) < writersWithin; time.Sleep(5 * time.Millisecond) {
		_, err := unix.FcntlInt(file.Fd(), unix.F_SETLEASE, unix.F_RDLCK)
		if !errors.Is(err, unix.EAGAIN) {
			// Closing would not end the lease while a forked child has a copy of the descriptor.
			_, _ = unix.FcntlInt(file.Fd(), unix.F_SETLEASE, unix.F_UNLCK)
			return
		}
	}
}
