package sql

import (
	"errors"
	"io"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

const (
	// blockBytes is the part of a temporary file that is in memory or on disk as a whole. SQLite
	// sorts up to 2 MB without a file.
	blockBytes = 1 << 20
	// fileShare is the part of a statement's memory that its temporary files take before they go to
	// disk: what needs less is as fast as without a disk. It is also the part of the whole memory
	// that those of all statements take.
	fileShare = 4
)

// Where a block is, if not at an address in memory.
const (
	blockAbsent uintptr = iota // nothing was written there
	blockOnDisk
)

// temporaryFile is a file of SQLite that has no name: rows being sorted, or a table that lives as
// long as its statement. Its first blocks are in memory, those that come when the statement has
// enough of them on disk.
type temporaryFile struct {
	tls       *libc.TLS // nil: all blocks are on disk
	run       *run      // nil: the file is closed
	size      int64
	blocks    []uintptr
	disk      DiskFile // nil as long as no block is there
	diskBytes int64    // taken for the blocks there
}

// fileUse is what the temporary files of a statement take.
type fileUse struct {
	disk             *diskUse
	inMemory, onDisk int64
}

// parts calls do for each block that [offset, offset+len(b)) touches, with the index of the block,
// the place in it, and the bytes.
func parts(b []byte, offset int64, do func(block int, at int64, part []byte) error) error {
	for len(b) > 0 {
		at := offset % blockBytes
		n := min(int64(len(b)), blockBytes-at)
		if err := do(int(offset/blockBytes), at, b[:n]); err != nil {
			return err
		}
		b, offset = b[n:], offset+n
	}
	return nil
}

// write writes b at offset, which may be behind the end.
func (f *temporaryFile) write(b []byte, offset int64) error {
	if err := f.run.tick(); err != nil {
		return err
	}
	err := parts(b, offset, func(block int, at int64, part []byte) error {
		for block >= len(f.blocks) {
			f.blocks = append(f.blocks, blockAbsent)
		}
		if f.blocks[block] == blockAbsent {
			if err := f.place(block); err != nil {
				return err
			}
		}
		if p := f.blocks[block]; p != blockOnDisk {
			copy(libc.GoBytes(p, blockBytes)[at:], part)
			return nil
		}
		if _, err := f.disk.WriteAt(part, int64(block)*blockBytes+at); err != nil {
			return refuseDisk(err)
		}
		return nil
	})
	if err == nil {
		f.size = max(f.size, offset+int64(len(b)))
	}
	return err
}

// read fills b from offset on, with zeros behind the end, and returns whether all of it was there.
func (f *temporaryFile) read(b []byte, offset int64) (whole bool, err error) {
	if err := f.run.tick(); err != nil {
		return false, err
	}
	there := max(0, min(int64(len(b)), f.size-offset))
	clear(b[there:])
	return there == int64(len(b)), parts(b[:there], offset,
		func(block int, at int64, part []byte) error {
			switch p := f.blocks[block]; p {
			case blockAbsent:
				clear(part)
			case blockOnDisk:
				n, err := f.disk.ReadAt(part, int64(block)*blockBytes+at)
				if err != nil && !errors.Is(err, io.EOF) {
					return refuseDisk(err)
				}
				clear(part[n:])
			default:
				copy(part, libc.GoBytes(p, blockBytes)[at:])
			}
			return nil
		})
}

// place finds room for a block. Where the disk gives none, the statement goes on in the memory that
// it has left.
func (f *temporaryFile) place(block int) error {
	r := f.run
	if r.disk.Disk == nil {
		if !f.allocate(block) {
			return r.memory.Refusal()
		}
		return nil
	}
	if r.inMemory < r.options.statementBytes()/fileShare &&
		r.disk.inMemory.Load() < r.disk.inMemoryMax && f.allocate(block) {
		return nil
	}
	err := f.takeDisk()
	if err == nil {
		f.blocks[block] = blockOnDisk
	} else if f.allocate(block) {
		err = nil
	}
	return err
}

// allocate puts a block into memory, if there is some for it.
func (f *temporaryFile) allocate(block int) bool {
	if f.tls == nil {
		return false
	}
	p := lite.Xsqlite3_malloc(f.tls, blockBytes)
	if p == 0 {
		return false
	}
	clear(libc.GoBytes(p, blockBytes))
	f.run.inMemory += blockBytes
	f.run.disk.inMemory.Add(blockBytes)
	f.blocks[block] = p
	return true
}

// takeDisk takes a block's worth of the disk.
func (f *temporaryFile) takeDisk() error {
	r := f.run
	if err := r.disk.take(blockBytes, r.onDisk); err != nil {
		return err
	}
	f.diskBytes += blockBytes
	r.onDisk += blockBytes
	if f.disk == nil {
		disk, err := r.disk.Create()
		if err != nil {
			return refuseDisk(errors.Join(err, f.leaveDisk()))
		}
		f.disk = disk
	}
	return nil
}

// truncate cuts off what is behind size. Blocks on disk stay taken until the file is closed.
func (f *temporaryFile) truncate(size int64) error {
	if size >= f.size {
		return nil
	}
	f.size = size
	for i, p := range f.blocks {
		from := max(0, min(blockBytes, size-int64(i)*blockBytes))
		if p != blockAbsent && p != blockOnDisk {
			clear(libc.GoBytes(p, blockBytes)[from:])
		}
	}
	if f.disk != nil {
		if err := f.disk.Truncate(size); err != nil {
			return refuseDisk(err)
		}
	}
	return nil
}

// close gives everything back.
func (f *temporaryFile) close() error {
	r := f.run
	for _, p := range f.blocks {
		if p != blockAbsent && p != blockOnDisk {
			lite.Xsqlite3_free(f.tls, p)
			r.inMemory -= blockBytes
			r.disk.inMemory.Add(-blockBytes)
		}
	}
	err := f.leaveDisk()
	*f = temporaryFile{tls: f.tls, blocks: f.blocks[:0]}
	return err
}

// leaveDisk gives back what the file has on disk. Its memory may be in any state.
func (f *temporaryFile) leaveDisk() error {
	if f.diskBytes == 0 {
		return nil
	}
	disk, taken := f.disk, f.diskBytes
	f.disk, f.diskBytes = nil, 0
	f.run.onDisk -= taken
	f.run.disk.release(taken)
	if disk == nil { // it could not be made
		return nil
	}
	return disk.Close()
}
