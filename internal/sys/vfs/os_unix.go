//go:build linux || darwin || dragonfly || freebsd

package vfs

import (
	"os"
	"syscall"
)

const (
	// noFollow is the flag that makes opening a symbolic link fail.
	noFollow = syscall.O_NOFOLLOW
	// syncsDirs says that names are durable after fsync on their directory.
	syncsDirs = true
)

// lockFile tries to take an exclusive lock without waiting. held means that somebody else has it.
func lockFile(f *os.File) (held bool, err error) {
	err = osFile{f}.control("lock", func(fd int) error {
		return syscall.Flock(fd, syscall.LOCK_EX|syscall.LOCK_NB)
	})
	if pathErr, ok := err.(*os.PathError); ok && pathErr.Err == syscall.EWOULDBLOCK {
		return true, nil
	}
	return false, err
}

// unlockFile ignores a failure, after which the lock still ends with the last descriptor.
func unlockFile(f *os.File) {
	_ = osFile{f}.control("unlock", func(fd int) error {
		return syscall.Flock(fd, syscall.LOCK_UN)
	})
}

func freeBytes(dir string) (int64, error) {
	var st syscall.Statfs_t
	if err := syscall.Statfs(dir, &st); err != nil {
		return 0, err
	}
	return int64(st.Bavail) * int64(st.Bsize), nil
}
