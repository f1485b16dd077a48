package wal

import (
	"errors"
	"io"
	"syscall"

	"juno/vfs"
)

// storedReader is a file that can be read past the page cache.
type storedReader interface {
	ReadStoredAt(p []byte, offset int64) (int, error)
}

// storedEnd syncs a segment, and returns up to where it holds the last one of c durably.
//
// A successful sync does not prove that. If the writer's sync has failed, the batches after DURABLE
// are readable and clean, and only Mend writes them again. They cannot simply be left out either:
// after a power failure DURABLE is behind what was acknowledged. So they are compared with the
// device. Where that cannot be read, the sync has to do.
func (c *contents) storedEnd(fsys vfs.FS, path string) (int64, error) {
	f, err := fsys.Open(path)
	if err != nil {
		return 0, err
	}
	defer func() { _ = f.Close() }() // only read from
	// A file system that is only read refuses to sync.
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

// keepStored leaves out the batches that a power failure would take back.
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
