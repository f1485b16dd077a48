package node

import (
	"errors"
	"io/fs"
	"path/filepath"
	"strconv"
	"sync/atomic"

	"juno"
	"juno/db/sql"
	"juno/internal/sys/vfs"
)

// temporaryFiles implements sql.Disk: it has the files in which statements sort and group rows that
// do not fit into memory. Its folder is created when the first statement needs it.
type temporaryFiles struct {
	fsys vfs.FS
	dir  string
	// count is the number of files created so far, and gives each file its name.
	count atomic.Uint64
}

var _ sql.Disk = (*temporaryFiles)(nil)

// newTemporaryFiles first removes the files that a killed process has left, as happens on systems
// that cannot remove open files. A file that is still in use is left to the next start.
func newTemporaryFiles(fsys vfs.FS, dir string) *temporaryFiles {
	names, err := fsys.List(dir)
	if err == nil {
		for _, name := range names {
			_ = fsys.Remove(filepath.Join(dir, name))
		}
	}
	return &temporaryFiles{fsys: fsys, dir: dir}
}

// Create implements sql.Disk. It unlinks the file at once, so that nobody finds it and no crash
// leaves it. Windows cannot remove an open file, so there it is removed when it is closed.
func (t *temporaryFiles) Create() (sql.DiskFile, error) {
	name := filepath.Join(t.dir, strconv.FormatUint(t.count.Add(1), 10))
	f, err := t.fsys.Create(name)
	if errors.Is(err, fs.ErrNotExist) {
		if err = t.fsys.MkdirAll(t.dir); err == nil {
			f, err = t.fsys.Create(name)
		}
	}
	if err != nil {
		return nil, err
	}
	if t.fsys.Remove(name) == nil {
		return f, nil
	}
	return &namedFile{f, t.fsys}, nil
}

// FreeBytes implements sql.Disk. It subtracts juno.DiskLowBytes, so that statements neither cause
// the warning about a low disk nor take the space that the ledger needs.
func (t *temporaryFiles) FreeBytes() (int64, error) {
	free, err := t.fsys.FreeBytes(filepath.Dir(t.dir))
	return free - juno.DiskLowBytes, err
}

// namedFile is a temporary file that still has its name.
type namedFile struct {
	vfs.File
	fsys vfs.FS
}

// Close removes the file.
func (f *namedFile) Close() error { return errors.Join(f.File.Close(), f.fsys.Remove(f.Name())) }
