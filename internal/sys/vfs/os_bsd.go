//go:build darwin || dragonfly || freebsd

package vfs

// syncData uses os.File.Sync, which on darwin also flushes the drive's own cache. A plain fsync
// does not.
func syncData(f osFile) error { return f.File.Sync() }

// allocate lengthens the file. A full disk is found by the write.
func allocate(f osFile, offset, length int64) error { return f.Truncate(offset + length) }
