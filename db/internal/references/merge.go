package references

import (
	"errors"
	"fmt"
	"slices"

	"juno/internal/sys/vfs"
)

const (
	// A merge has at least mergedRuns inputs, and its output is at least mergeGrowth times as large
	// as any of them. So a record is rewritten a logarithmic number of times.
	mergedRuns, mergeGrowth = 4, 3
	// closingBytes is how much a merge may have left to write when the set is closed, without being
	// abandoned. That takes a fraction of a second.
	closingBytes = 64 << 20
	// With more than runsTolerated runs, Close waits for all merges. Otherwise a series of
	// short-lived processes would never finish a large one.
	runsTolerated = 32
)

var errGivenUp = errors.New("the merge was given up")

// startMerges starts a goroutine for each merge that is due. Merges run in parallel, so that small
// runs need not wait for a long merge of large ones.
func (s *Set) startMerges() {
	spare := s.o.SpareBytes()
	s.mu.Lock()
	defer s.mu.Unlock()
	for {
		inputs, size := dueRuns(s.runs, spare)
		if inputs == nil {
			return
		}
		for _, r := range inputs {
			r.merging = true
		}
		spare -= size
		s.workers.Go(func() {
			switch err := s.merge(inputs, size); {
			case err == nil:
				s.startMerges()
			// The merge can be tried again once another run has been written.
			case errors.Is(err, errGivenUp), errors.Is(err, vfs.ErrNoSpace):
			default:
				s.o.Failed(fmt.Errorf("db: merge references: %w", err))
			}
		})
	}
}

// dueRuns returns the longest sequence of consecutive runs that is worth merging and fits in spare
// bytes of disk, and its size.
func dueRuns(runs []*run, spare int64) (inputs []*run, size int64) {
	for from := range runs {
		var sum, largest int64
		for to := from; to < len(runs) && !runs[to].merging && !runs[to].borrowed; to++ {
			sum, largest = sum+runs[to].size, max(largest, runs[to].size)
			if n := to + 1 - from; n >= mergedRuns && n > len(inputs) &&
				sum >= mergeGrowth*largest && sum <= spare {
				inputs, size = runs[from:to+1], sum
			}
		}
	}
	return slices.Clone(inputs), size
}

// merge replaces consecutive runs, whose total size is size bytes, by one run, and removes their
// files. It returns errGivenUp if Close does not wait for it.
func (s *Set) merge(inputs []*run, size int64) error {
	records := &Cursor{}
	for _, r := range inputs {
		records.addRun(r, false)
	}
	covered := span{s.o.Base, inputs[0].after, inputs[len(inputs)-1].last}
	merged, err := writeRun(&s.o, covered, records, func(written int64) error {
		if size-written > s.mergeBytesLeftMax.Load() {
			return errGivenUp
		}
		return nil
	})
	records.Close()
	s.mu.Lock()
	for _, r := range inputs {
		r.merging = false
	}
	if err == nil {
		from := slices.Index(s.runs, inputs[0])
		s.setRuns(slices.Replace(s.runs, from, from+len(inputs), merged))
	}
	s.mu.Unlock()
	if err != nil {
		return err
	}
	for _, r := range inputs {
		r.release()
		if s.o.CheckDir() == nil {
			_ = s.o.FS.Remove(r.path) // or else the next Open does
		}
	}
	return nil
}
