// Package stored reads files as the device has them.
//
// The page cache can hold a sound copy of a page that is damaged on the disk, until the page is
// evicted or the machine restarts. A scrub that read the cache would find nothing. Where the
// file system has no direct I/O, reads are ordinary ones.
package stored

import (
	"errors"
	"io"
	"io/fs"
	"syscall"

	"juno/internal/sys/vfs"
)

// ReadAt is f.ReadAt past the page cache. A call is expensive, so it should read much.
func ReadAt(f vfs.File, p []byte, offset int64) (int, error) {
	if direct, ok := f.(interface {
		ReadStoredAt(p []byte, offset int64) (int, error)
	}); ok {
		if n, err := direct.ReadStoredAt(p, offset); !errors.Is(err, errors.ErrUnsupported) {
			return n, err
		}
	}
	return f.ReadAt(p, offset)
}

// ShowsDamage reports whether the error of a read is about the file, and not about the process.
func ShowsDamage(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, fs.ErrNotExist) ||
		errors.Is(err, syscall.EIO) || errors.Is(err, syscall.EBADMSG)
}
