package vfs

import (
	"bytes"
	"errors"
	"io"
)

const copyBlockBytes = 64 << 10

// Copy copies a file to a name that does not exist yet, and syncs the copy. The source may be
// written to meanwhile. Blocks of zeros are not written, so they take no space if the file system
// supports sparse files.
func Copy(fsys FS, from, to string) (err error) {
	in, err := fsys.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // only read from
	size, err := in.Size()
	if err != nil {
		return err
	}
	out, err := fsys.Create(to)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, out.Close()) }()
	block, zeros := make([]byte, copyBlockBytes), make([]byte, copyBlockBytes)
	for at := int64(0); at < size; {
		n, err := in.ReadAt(block[:min(copyBlockBytes, size-at)], at)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if n == 0 {
			break // it has become shorter
		}
		if !bytes.Equal(block[:n], zeros[:n]) {
			if _, err := out.WriteAt(block[:n], at); err != nil {
				return err
			}
		}
		at += int64(n)
	}
	return errors.Join(out.Truncate(size), out.Sync())
}
