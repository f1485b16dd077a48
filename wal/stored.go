package wal

import (
	"errors"
	"io"
	"syscall"

	"juno/internal/sys/vfs"
)

// storedReader is a file that can be read from the device, bypassing the page cache.
type storedReader interface {
	ReadStoredAt(p []byte, offset int64) (int, error)
}

// storedEnd syncs the file at path, and returns the offset up to which the device holds the bytes
// of c's last segment. The file is that segment, or the file that it was copied from.
//
// A successful sync does not prove that the device holds them all. If the writer's sync has failed,
// the kernel has marked the pages clean without writing them. The batches after the offset in
// DURABLE are then readable, but only Mend writes them again. Nor can those batches simply be left
// out: after a power failure, DURABLE lags behind what was acknowledged. So they are compared with
// the device. If the device cannot be read directly, the sync has to suffice.
func (c *contents) storedEnd(fsys vfs.FS, path string) (int64, error) {
	f, err := fsys.Open(path)
	if err != nil {
		return 0, err
	}
	defer func() { _ = f.Close() }() // only read from
	// A read-only file system may refuse to sync.
	err = f.Sync()
	if err != nil && !errors.Is(err, syscall.EINVAL) && !errors.Is(err, syscall.EROFS) {
		return 0, err
	}
	from, end := c.durableEnd(), c.parser.end
	device, ok := f.(storedReader)
	if !ok || from == end {
		return end, nil
	}
	stored := make([]byte, end-from)
	n, err := device.ReadStoredAt(stored, from)
	if errors.Is(err, errors.ErrUnsupported) {
		return end, nil
	}
	if errors.Is(err, syscall.EIO) {
		return from, nil // how ext4 answers for blocks that it has failed to write
	}
	if err != nil && err != io.EOF {
		return 0, err
	}
	same := 0
	for same < n && stored[same] == c.parser.b[from+int64(same)] {
		same++
	}
	return from + int64(same), nil
}

// keepStored removes from c the batches that are not on the device, which a power failure would
// take back. It leaves a damaged last segment as it is.
func (c *contents) keepStored(fsys vfs.FS) error {
	if c.last().region != nil {
		return nil
	}
	end, err := c.storedEnd(fsys, c.last().path)
	if err != nil || end == c.parser.end {
		return err
	}
	if c.parser, err = newParser(c.parser.b[:end], visitor{}); err != nil {
		return err
	}
	return c.readLast()
}
