package wal

import (
	"errors"
	"sync"

	"juno/internal/sys/vfs"
)

// filesOpenMax is how many segments are kept open for reading, with their indexes. That takes about
// 35 MiB of memory, and few enough file descriptors for any machine.
const filesOpenMax = 64

// indexesWritten is how many of the newest sealed segments keep the writer's index in memory. An
// older segment's index is loaded by a read, and dropped when the next segment is sealed.
const indexesWritten = 2

// files is a cache of open segment files, which evicts the least recently used. It is safe for
// concurrent use.
type files struct {
	fsys vfs.FS

	mu     sync.Mutex // guards the fields below, and refs and used of every handle
	open   map[uint64]*handle
	clock  uint64 // counts uses
	closed bool
	// editions counts, by segment number, how often Repair has replaced the file. acquire refuses a
	// segment of an older edition, whose offsets would not match the file.
	editions map[uint64]int
}

// handle is an open segment.
type handle struct {
	number uint64
	file   vfs.File
	refs   int    // counts the users, the writer too; the file stays open while it has any
	used   uint64 // clock at the last use

	mu    sync.Mutex    // guards index
	index *segmentIndex // a sealed segment's index; nil while it is not in memory
}

func newFiles(fsys vfs.FS) *files {
	return &files{fsys: fsys, open: map[uint64]*handle{}, editions: map[uint64]int{}}
}

// acquire returns the open file of a segment. The caller gives it back with release.
func (f *files) acquire(s *segment) (*handle, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.closed {
		return nil, ErrClosed
	}
	if s.edition != f.editions[s.number()] {
		return nil, errReplaced
	}
	h := f.open[s.number()]
	if h == nil {
		if err := f.evict(); err != nil {
			return nil, err
		}
		file, err := f.fsys.Open(s.path)
		if err != nil {
			return nil, err
		}
		h = &handle{number: s.number(), file: file}
		f.open[h.number] = h
	}
	f.clock++
	h.refs, h.used = h.refs+1, f.clock
	return h, nil
}

// adopt adds a file that the caller has opened for writing, in place of any handle for reading, and
// acquires it.
func (f *files) adopt(number uint64, file vfs.File) (*handle, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	err := f.evict()
	if old := f.open[number]; old != nil {
		err = errors.Join(err, f.forget(old))
	}
	f.clock++
	h := &handle{number: number, file: file, refs: 1, used: f.clock}
	f.open[number] = h
	return h, err
}

// release gives a handle back, and closes it if it has left the cache and has no other user. An
// error from closing is ignored, because it could lose no write.
func (f *files) release(h *handle) {
	f.mu.Lock()
	defer f.mu.Unlock()
	h.refs--
	if h.refs == 0 && f.open[h.number] != h {
		_ = h.file.Close()
	}
}

// evict closes the file that was not used for the longest time, if there are too many. The
// caller holds mu.
func (f *files) evict() error {
	if len(f.open) < filesOpenMax {
		return nil
	}
	var oldest *handle
	for _, h := range f.open {
		if h.refs == 0 && (oldest == nil || h.used < oldest.used) {
			oldest = h
		}
	}
	if oldest == nil {
		return nil // all are in use; exceed the limit rather than make a reader wait
	}
	return f.forget(oldest)
}

// forget removes a handle from the cache, and closes it if nobody uses it. The caller holds mu.
func (f *files) forget(h *handle) error {
	delete(f.open, h.number)
	if h.refs > 0 {
		return nil // release closes it
	}
	return h.file.Close()
}

// drop forgets a segment that is about to be removed.
func (f *files) drop(number uint64) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if h := f.open[number]; h != nil {
		return f.forget(h)
	}
	return nil
}

// replace makes acquire refuse the present edition of a segment that is about to be replaced, and
// returns the new edition. Readers that have the old file open keep it.
func (f *files) replace(number uint64) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	if h := f.open[number]; h != nil {
		_ = f.forget(h) // nothing unsynced was written through it
	}
	f.editions[number]++
	return f.editions[number]
}

// dropIndexes forgets the indexes of all segments but the newest sealed ones. Readers that have one
// keep it.
func (f *files) dropIndexes(sealed uint64) {
	var old []*handle
	f.mu.Lock()
	for number, h := range f.open {
		if number+indexesWritten <= sealed {
			old = append(old, h)
		}
	}
	f.mu.Unlock()
	for _, h := range old {
		h.setIndex(nil)
	}
}

// close closes all files that nobody uses; the others are closed by the last release.
func (f *files) close() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.closed = true
	var err error
	for _, h := range f.open {
		err = errors.Join(err, f.forget(h))
	}
	return err
}

// indexOf returns the index of a sealed segment, and reads it if need be.
func (h *handle) indexOf(s *segment) (*segmentIndex, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.index == nil {
		x, err := s.readIndex(h.file)
		if err != nil {
			return nil, err
		}
		h.index = x
	}
	return h.index, nil
}

// setIndex sets the cached index of a sealed segment; nil drops it.
func (h *handle) setIndex(x *segmentIndex) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.index = x
}
