package vfs

import "syscall"

func syncData(f osFile) error { return f.control("sync", syscall.Fdatasync) }

// SyncParked is the optional method that the function SyncParked looks for.
func (f osFile) SyncParked() error { return f.control("sync", syncs.sync) }

// allocate lengthens the file with unwritten extents: they read as zeros until they are written,
// also after a crash, and cost no writing now. On a file system without fallocate the file is
// lengthened only; then a full disk is found by the write.
func allocate(f osFile, offset, length int64) error {
	return f.control("allocate", func(fd int) error {
		err := syscall.Fallocate(fd, 0, offset, length)
		if err == syscall.EOPNOTSUPP || err == syscall.ENOSYS {
			return syscall.Ftruncate(fd, offset+length)
		}
		return err
	})
}
