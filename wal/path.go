package wal

import (
	"fmt"

	"juno/internal/sys/vfs"
)

// CheckPath returns an error if the segment that is being written is not at its path: it was
// removed, or a directory above it was renamed or replaced. The next Open would not find what is
// written to it. Every sync of new batches checks this. The owner of an idle log should call it now
// and then, from any goroutine. It costs a stat and an fstat.
func (l *Log) CheckPath() error {
	s := l.view.Load().last()
	h, err := l.files.acquire(s)
	if err == nil {
		err = checkPath(l.options.FS, h.file)
		l.files.release(h)
	}
	if l.view.Load().last().number() != s.number() {
		return nil // it was sealed meanwhile, and may have been dropped
	}
	return err
}

// checkPath returns an error unless the name of the open file f still leads to it. If f has no
// method CheckName, it can only check that some file has that name.
func checkPath(fsys vfs.FS, f vfs.File) (err error) {
	if named, ok := f.(interface{ CheckName() error }); ok {
		err = named.CheckName()
	} else {
		_, err = fsys.Stat(f.Name())
	}
	if err != nil {
		return fmt.Errorf("the open log segment was removed, moved or replaced: %w", err)
	}
	return nil
}
