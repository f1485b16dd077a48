package references

import (
	"context"
	"slices"

	"juno"
	"juno/internal/sys/stored"
)

const (
	// scrubBytes is about how much one step of a scrub reads.
	scrubBytes = 1 << 20
	// recordsPerLook is how many records are read between two checks for cancellation.
	recordsPerLook = 1024
)

// Check reads every record, and verifies that a lookup would find it.
func (s *Set) Check(ctx context.Context) error {
	all := s.Changes(nil)
	defer all.Close()
	for n := 0; n%recordsPerLook != 0 || ctx.Err() == nil; n++ {
		if r, err := all.Next(); r == nil {
			return err
		}
	}
	return ctx.Err()
}

// Place is the position that a scrub has reached. A scrub is a pass that rereads all runs in steps,
// to find damage on the disk. A Place stays valid across merges and restarts.
type Place struct {
	Upto        juno.Index // runs that begin after this entry are left out, so that a pass ends
	First, Last juno.Index // entries of the run that is being read; zero at the beginning
	Partition   uint64     // the next one of that run
}

// Scrub rereads the next partitions from the disk, and advances p. It returns the number of bytes
// read, which is 0 at the end of a pass. It skips the rest of a run that has been merged, because
// the merge verified it.
func (s *Set) Scrub(p *Place) (read int64, err error) {
	r := s.runAt(p)
	if r == nil {
		return 0, nil
	}
	from := int(p.Partition)
	to := from + 1
	for to < len(r.partitions) && r.partitions[to].offset-r.partitions[from].offset < scrubBytes {
		to++
	}
	// After the last partition, the place names only the first entry of the next run.
	if p.Partition = uint64(to); to == len(r.partitions) {
		p.First, p.Last, p.Partition = r.last.Index+1, 0, 0
	}
	read, err = s.scrubPartitions(r, from, to)
	s.mu.RLock()
	defer s.mu.RUnlock()
	switch {
	case s.closed:
		return 0, ErrClosed
	case !slices.Contains(s.runs, r): // a merge has removed the file
		return read, nil
	}
	return read, err
}

// runAt returns the run that a scrub goes on with, and moves the place there.
func (s *Set) runAt(p *Place) *run {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, r := range s.runs {
		first := r.after.Index + 1
		if first < p.First || first > p.Upto {
			continue
		}
		// The place is not inside this run: the pass begins, the previous run has ended, or a merge
		// has changed the runs.
		if first != p.First || r.last.Index != p.Last || p.Partition >= uint64(len(r.partitions)) {
			// The run that was being read has been merged with later ones, which has verified it.
			if first == p.First && p.Last != 0 {
				continue
			}
			p.First, p.Last, p.Partition = first, r.last.Index, 0
		}
		return r
	}
	return nil
}

// scrubPartitions verifies the checksums of the partitions [from, to) of a run, and with the last
// partition also the root and the footer. It opens the file again by its name, as the next start
// will.
func (s *Set) scrubPartitions(r *run, from, to int) (read int64, err error) {
	start, end := r.partitions[from].offset, r.size
	if to < len(r.partitions) {
		end = r.partitions[to].offset
	}
	b := make([]byte, end-start)
	if err := s.readStored(r, b, start); err != nil {
		return end - start, err
	}
	verify := func(e extent) error { return r.verify(b[e.offset-start:][:e.length], e) }
	for i := from; i < to && err == nil; i++ {
		p := &r.partitions[i]
		if err = verify(p.filter); err == nil {
			err = verify(p.index)
		}
		index, next := b[p.index.offset-start:][:p.index.length], block{}
		for next.offset = p.offset; err == nil && len(index) > 0; {
			if next, index, err = r.cutBlock(p, index, next.end()); err == nil {
				err = verify(next.extent)
			}
		}
	}
	if err == nil && end == r.size {
		err = verify(r.tail)
	}
	return end - start, err
}

func (s *Set) readStored(r *run, b []byte, offset int64) error {
	if err := s.o.CheckDir(); err != nil {
		return err
	}
	f, err := s.o.FS.Open(r.path)
	if err != nil {
		return r.readError(err)
	}
	defer f.Close()
	if size, err := f.Size(); err == nil && size != r.size {
		return r.corrupt(min(size, r.size), "the file has another length")
	}
	if n, err := stored.ReadAt(f, b, offset); n < len(b) {
		return r.readError(err)
	}
	return nil
}
