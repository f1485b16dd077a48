package sql

import (
	"errors"
	"io"
	"io/fs"
	"sync"
	"sync/atomic"
)

// Disk is where a statement puts the rows that it sorts and groups once they exceed its memory. Its
// methods may be called from many goroutines at once.
type Disk interface {
	// Create returns an empty file that no other user can read. Nothing is left of it once it is
	// closed, or the process has ended in any way.
	Create() (DiskFile, error)
	// FreeBytes returns how much statements may still write. It excludes the space that other users
	// of the same disk need to stay free.
	FreeBytes() (int64, error)
}

// DiskFile is a temporary file, written and read at any place. Bytes that were never written, or
// were cut off by Truncate, read as zeros. One goroutine uses it at a time.
type DiskFile interface {
	io.ReaderAt
	io.WriterAt
	io.Closer
	// Truncate sets the length in bytes.
	Truncate(size int64) error
}

const (
	// diskBytesMaxDefault is the default limit for all temporary files together. One statement may
	// take half of it. That is enough to group about 150 million transfers, of 20 to 50 bytes each.
	diskBytesMaxDefault = 16 << 30
	// diskShare divides that limit: one statement may take one share, so that it leaves some to
	// others.
	diskShare = 2
	// diskLookBytes is how much is written until the disk is asked again for its free space.
	diskLookBytes = 16 << 20
)

// diskUse counts the bytes that all statements of an engine have in temporary files.
type diskUse struct {
	Disk     // nil: everything stays in memory
	bytesMax int64
	inMemory atomic.Int64 // see execute.Host.InUse
	kept     keptCells

	mu        sync.Mutex // guards what follows
	bytes     int64
	unchecked int64 // bytes that may be taken before the disk is asked again
}

// take reserves n more bytes for a statement. The argument had is what the statement has reserved
// so far.
func (d *diskUse) take(n, had int64) error {
	if most := d.bytesMax / diskShare; had+n > most {
		return refuseAs(stateResources,
			"narrow it with a condition on log_index, or sort and group fewer columns",
			"the statement needs more than the %d MiB of temporary files that one may take",
			most>>20)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.bytes+n > d.bytesMax {
		return refuseAs(stateResources,
			"try it again when others have ended",
			"all statements together need more than the %d MiB of temporary files they may take",
			d.bytesMax>>20)
	}
	if d.unchecked < n {
		free, err := d.FreeBytes()
		if err != nil {
			return refuseDisk(err)
		}
		if free < diskLookBytes {
			return refuseAs(stateResources,
				"free some space there, or narrow it with a condition on log_index",
				"the statement needs temporary files, and the disk has no room for them")
		}
		d.unchecked = diskLookBytes
	}
	d.unchecked -= n
	d.bytes += n
	return nil
}

// release gives n bytes back.
func (d *diskUse) release(n int64) {
	d.mu.Lock()
	d.bytes -= n
	d.mu.Unlock()
}

// refuseDisk returns the error of a statement whose temporary file failed. It leaves out the file's
// path, which is no business of the client.
func refuseDisk(err error) error {
	var path *fs.PathError
	if errors.As(err, &path) {
		err = path.Err
	}
	return refuseAs(stateResources,
		"look at the disk of the node, or narrow it with a condition on log_index",
		"a temporary file of the statement failed: %v", err)
}
