package sql

import (
	"errors"

	"juno/db/internal/execute"
	"juno/internal/access/budget"
)

// quotaBytes is how much of the disk's quota a temporary file takes at once.
const quotaBytes = 1 << 20

// temporaryFile implements execute.File within the quotas of the disk.
type temporaryFile struct {
	run         *run
	disk        DiskFile // nil until the first write
	size, taken int64    // the bytes written, and the bytes of quota reserved for them
}

// TemporaryFile implements execute.Database.
func (r *run) TemporaryFile() execute.File { return &temporaryFile{run: r} }

// Append implements execute.File. The kept cells give way to a statement that needs their space.
func (f *temporaryFile) Append(b []byte) error {
	err := f.append(b)
	if err != nil && f.run.disk.kept.drop() {
		return f.append(b)
	}
	return err
}

func (f *temporaryFile) append(b []byte) error {
	r := f.run
	if r.disk.Disk == nil {
		return errors.ErrUnsupported
	}
	for f.size+int64(len(b)) > f.taken {
		if err := r.disk.take(quotaBytes, r.onDisk); err != nil {
			return err
		}
		f.taken, r.onDisk = f.taken+quotaBytes, r.onDisk+quotaBytes
	}
	if f.disk == nil {
		disk, err := r.disk.Create()
		if err != nil {
			return refuseDisk(err)
		}
		f.disk = disk
		budget.Spills.Add(1)
	}
	if _, err := f.disk.WriteAt(b, f.size); err != nil {
		return refuseDisk(err)
	}
	f.size += int64(len(b))
	budget.SpilledBytes.Add(int64(len(b)))
	return nil
}

// ReadAt implements io.ReaderAt.
func (f *temporaryFile) ReadAt(b []byte, offset int64) (int, error) {
	if n, err := f.disk.ReadAt(b, offset); n < len(b) {
		return n, refuseDisk(err)
	}
	return len(b), nil
}

// Close implements io.Closer.
func (f *temporaryFile) Close() error {
	f.run.onDisk -= f.taken
	f.run.disk.release(f.taken)
	if f.disk == nil {
		return nil
	}
	return f.disk.Close()
}
