package vfs

import (
	"bytes"
	"errors"
	"io"
)

// pageBytes is the unit in which the kernel tracks what must be written to the disk.
const pageBytes = 4096

// dropDirtyPages does to a file of a Mem what Linux does after a failed sync. It leaves other
// files alone.
func dropDirtyPages(file File) {
	switch f := file.(type) {
	case *faultFile:
		dropDirtyPages(f.File)
	case *lockedMemFile:
		dropDirtyPages(f.File)
	case *memFile:
		f.m.mu.Lock()
		defer f.m.mu.Unlock()
		f.node.dropDirtyPages()
	}
}

// dropDirtyPages marks the dirty pages clean without writing them. The length is metadata: the
// next sync still makes it durable.
func (n *memNode) dropDirtyPages() {
	if n.dropped == nil {
		n.dropped = map[int64]bool{}
	}
	var lengths []memWrite
	for _, op := range n.pending {
		if op.truncate {
			lengths = append(lengths, op)
		}
		for page, end := op.pages(); page < end; page++ {
			n.dropped[page] = true
		}
	}
	// Of the pending operations, keep only the changes of length, and end with the present length.
	n.pending = append(lengths, memWrite{offset: int64(len(n.data)), truncate: true})
}

// dirtyAgain handles a write to pages that a failed sync has dropped. The kernel writes whole
// pages, so the next sync stores all of such a page, including the bytes that were dropped.
func (n *memNode) dirtyAgain(op memWrite) {
	for page, end := op.pages(); page < end && len(n.dropped) > 0; page++ {
		if n.dropped[page] {
			delete(n.dropped, page)
			from := page * pageBytes
			data := bytes.Clone(n.data[from:min(from+pageBytes, int64(len(n.data)))])
			n.pending = append(n.pending, memWrite{offset: from, data: data})
		}
	}
}

// pages returns the first page that a write touches, and the one after the last.
func (op memWrite) pages() (first, end int64) {
	if len(op.data) == 0 {
		return 0, 0
	}
	return op.offset / pageBytes, (op.offset+int64(len(op.data))-1)/pageBytes + 1
}

// ReadStoredAt is like ReadAt, but reads the durable bytes plus the writes that a sync would still
// store. It omits the writes that a failed sync has dropped.
func (f *memFile) ReadStoredAt(p []byte, offset int64) (int, error) {
	f.m.mu.Lock()
	defer f.m.mu.Unlock()
	if err := f.check("read", false, offset); err != nil {
		return 0, err
	}
	stored := bytes.Clone(f.node.durable)
	for _, op := range f.node.pending {
		stored = op.apply(stored)
	}
	if n := copy(p, stored[min(offset, int64(len(stored))):]); n < len(p) {
		return n, io.EOF
	}
	return len(p), nil
}

// ReadStoredAt calls the wrapped file's ReadStoredAt, if it has one.
func (w *faultFile) ReadStoredAt(p []byte, offset int64) (int, error) {
	if f, ok := w.File.(interface {
		ReadStoredAt([]byte, int64) (int, error)
	}); ok {
		return f.ReadStoredAt(p, offset)
	}
	return 0, errors.ErrUnsupported
}
