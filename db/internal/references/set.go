package references

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"juno"
	"juno/internal/sys/vfs"
)

// ErrClosed is the error of a read after Close.
var ErrClosed = errors.New("db: the references are closed")

// Layout has the sizes of a set. Files of any layout can be read.
type Layout struct {
	BlockBytes    int // the size at which a block ends
	PartitionKeys int // the greatest number of records in a partition
	BufferBytes   int // the size at which a buffer becomes a run; there are up to two buffers
	FilterBytes   int // the memory for filters; the others are read for each lookup
}

// LayoutFor returns the layout for about that many bytes of memory: two thirds for the filters, and
// a sixth for each of the two buffers, which have a minimum and a maximum size. 64 MiB hold the
// filters of 20 million references.
func LayoutFor(memory int) Layout {
	return Layout{
		BlockBytes: 4 << 10, PartitionKeys: filterKeys,
		BufferBytes: min(max(memory/6, 256<<10), 64<<20), FilterBytes: memory / 3 * 2,
	}
}

// Options gives the location of a set, and connects it to its log. Any goroutine may call the
// functions.
type Options struct {
	Layout
	FS     vfs.FS
	Dir    string     // may have other files too
	Suffix string     // the suffix of its file names; the constant Suffix if empty
	Base   juno.Index // the entry whose state the history begins with
	// Prefix begins every key of the set, and no key of another set in the same directory.
	Prefix []byte
	// Borrowed is true if the runs that Open finds belong to another store, and are read in place.
	// They are kept out of merges, which would copy them.
	Borrowed bool
	// Pos returns the log position of an entry, or a zero position if the log ends before it. Open
	// calls it for the end of a run that reaches beyond the mark.
	Pos func(juno.Index) (juno.Pos, error)
	// CheckDir returns an error if Dir is no longer the directory that was opened.
	CheckDir func() error
	// SpareBytes returns how much of the disk a merge may take.
	SpareBytes func() int64
	// Failed is called with the error if a run cannot be written, except for a merge that was
	// abandoned or has run out of disk space. The existing files are intact unless the error is
	// ErrCorrupt.
	Failed func(error)
}

// Set holds the references of a store. One goroutine at a time calls Add and Save, and any number
// read beside it.
type Set struct {
	o Options

	mu      sync.RWMutex
	runs    []*run    // oldest first
	buffers []*buffer // oldest first; all but the last are being written
	closed  bool

	workers sync.WaitGroup
	// mergeBytesLeftMax is the most bytes that a merge may have left to write; a merge with more is
	// abandoned. It is unlimited until Close lowers it.
	mergeBytesLeftMax atomic.Int64

	// Owned by the goroutine that adds.
	end     juno.Pos     // where the newest run ends; that run may not be written yet
	mark    juno.Pos     // the position of the newest entry that has changed a reference
	flushed func() error // waits until the newest run is written
}

// Open opens the runs up to a mark that Save returned, and removes all other runs. The mark is zero
// for an empty set. The newest run may reach beyond the mark; Add then ignores the changes that
// this run already has.
func Open(o *Options, mark juno.Pos) (*Set, error) {
	s := &Set{
		o: *o, buffers: []*buffer{newBuffer(&contents{})}, mark: mark,
		flushed: func() error { return nil },
	}
	s.mergeBytesLeftMax.Store(math.MaxInt64)
	names, err := o.FS.List(o.Dir)
	if err == nil {
		err = s.openRuns(names)
	}
	if err == nil {
		err = s.removeOthers(names)
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	s.setRuns(s.runs)
	return s, nil
}

// setRuns replaces the runs, and divides the memory for filters among them. The newest runs get
// their share first. They are usually the smallest, and a lookup tests one filter of each run, so
// their filters save the most reads. The caller must hold s.mu, unless the set is being opened.
func (s *Set) setRuns(runs []*run) {
	s.runs = runs
	left := s.o.FilterBytes / filterBytes
	for _, r := range slices.Backward(runs) {
		cached := min(len(r.filters), left)
		for i := cached; i < r.cached; i++ {
			r.filters[i].Store(nil)
		}
		r.cached, left = cached, left-cached
	}
}

// Add copies changes into the set. They must be all the changes of some log entries, in log order,
// after those added before. last is the log position of the last change. Add waits while both
// buffers are full.
func (s *Set) Add(changes []Record, last juno.Pos) error {
	s.mark = last
	s.mu.Lock()
	live := s.buffers[len(s.buffers)-1]
	for some := range slices.Chunk(changes, overlapped) {
		live.touch(some)
		for i := range some {
			if some[i].Index > s.end.Index {
				live.add(&some[i])
			}
		}
	}
	s.mu.Unlock()
	if len(live.records) < s.o.BufferBytes {
		return nil
	}
	return s.seal()
}

// Save begins to make the added changes durable. Once wait, which any goroutine may call, has
// returned nil, Open accepts the mark. The mark is the position of the newest added change or, if
// none was added, the mark given to Open. So it does not depend on where the runs end.
func (s *Set) Save() (mark juno.Pos, wait func() error, err error) {
	err = s.seal()
	return s.mark, s.flushed, err
}

// seal begins to write the newest buffer as a run in the background, if it has records. It first
// waits for the previous run, so there are at most two buffers.
func (s *Set) seal() error {
	if s.mark.Index <= s.end.Index {
		return nil
	}
	if err := s.flushed(); err != nil {
		return err
	}
	full := s.buffers[0] // no other goroutine changes the buffers now
	next := newBuffer(&full.contents)
	s.mu.Lock()
	s.buffers = []*buffer{full, next}
	s.mu.Unlock()
	covered, done := span{s.o.Base, s.end, s.mark}, make(chan error, 1)
	s.end, s.flushed = s.mark, sync.OnceValue(func() error { return <-done })
	s.workers.Go(func() {
		err := s.flush(full, covered)
		if err != nil {
			err = fmt.Errorf("db: write references: %w", err)
			s.o.Failed(err)
		}
		done <- err
	})
	return nil
}

// flush replaces the oldest buffer by a run.
func (s *Set) flush(b *buffer, covered span) error {
	records := &Cursor{}
	records.addBuffer(b.inOrder(b.contents))
	r, err := writeRun(&s.o, covered, records, nil)
	if err != nil {
		return err
	}
	s.mu.Lock()
	s.buffers = []*buffer{s.buffers[1]}
	s.setRuns(append(s.runs, r))
	s.mu.Unlock()
	s.startMerges()
	return nil
}

// Stored returns the size of all runs, and the last entry that they cover.
func (s *Set) Stored() (bytes int64, last juno.Index) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, r := range s.runs {
		bytes, last = bytes+r.size, r.last.Index
	}
	return bytes, last
}

// AwaitIdle waits until no run is being written. Add and Save must not run meanwhile.
func (s *Set) AwaitIdle() { s.workers.Wait() }

// Close lets short merges end, abandons the others, and closes the files. With more than
// runsTolerated runs it waits for all merges. Changes that were not saved may be lost. Add and Save
// must not run meanwhile; Close may be called again.
func (s *Set) Close() {
	s.mu.Lock()
	if len(s.runs) <= runsTolerated {
		s.mergeBytesLeftMax.Store(closingBytes)
	}
	s.mu.Unlock()
	s.AwaitIdle()
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.runs {
		r.release()
	}
	s.runs, s.closed = nil, true
}
