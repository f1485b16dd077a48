package references

import (
	"bytes"
	"slices"
	"sync"

	"juno"
)

// candidate is the partition of a run that would have a key.
type candidate struct {
	run       *run
	partition int
	filter    *filter // nil if it is not in memory
	first     byte    // what the filter has where the probe's first bit is
}

// Latest returns the newest change of a key up to an entry; its value is nil if there is none. The
// value is the caller's.
func (s *Set) Latest(key []byte, at juno.Index) (Record, error) {
	hash, p := slotHash(key), probeFor(key)
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.closed {
		return Record{}, ErrClosed
	}
	var space [16]candidate
	all := s.appendCandidates(space[:0], key, at)
	// Each filter is a wait for memory. In a loop without other work the waits overlap.
	place, bit := p.first()
	for i := range all {
		if all[i].first = bit; all[i].filter != nil {
			all[i].first = all[i].filter[place]
		}
	}
	for _, b := range slices.Backward(s.buffers) {
		if found := b.latest(key, hash, at); found.Value != nil {
			return found, nil
		}
	}
	for i := range all {
		if c := &all[i]; c.first&bit != 0 {
			if found, err := c.latest(key, at, p); found.Value != nil || err != nil {
				return found, err
			}
		}
	}
	return Record{}, nil
}

// appendCandidates appends those of the newest run first. s.mu is held for reading.
func (s *Set) appendCandidates(all []candidate, key []byte, at juno.Index) []candidate {
	for _, r := range slices.Backward(s.runs) {
		if i := r.search(key, at); i < len(r.partitions) && r.after.Index < at {
			all = append(all, candidate{run: r, partition: i, filter: r.filters[i].Load()})
		}
	}
	return all
}

// latest is Set.Latest for one run.
func (c *candidate) latest(key []byte, at juno.Index, p probe) (Record, error) {
	if c.filter != nil && !c.filter.passes(p) {
		return Record{}, nil
	}
	l := lookups.Get().(*lookup)
	defer lookups.Put(l)
	if c.filter == nil {
		if f, err := c.readFilter(&l.filter); err != nil || !f.passes(p) {
			return Record{}, err
		}
	}
	l.runCursor = runCursor{run: c.run, indexBytes: l.indexBytes[:0], window: l.window[:0]}
	var found Record
	ok, err := l.seek(key, at, &found)
	if l.run = nil; !ok || !bytes.Equal(found.Key, key) {
		return Record{}, err
	}
	return Record{key, bytes.Clone(found.Value), found.Index}, nil
}

// readFilter reads the filter, and keeps it if it is within the run's share of memory.
func (c *candidate) readFilter(spare *filter) (*filter, error) {
	f, kept := spare, c.partition < c.run.cached
	if kept {
		f = new(filter)
	}
	_, err := c.run.read(f[:], c.run.partitions[c.partition].filter)
	if err == nil && kept {
		c.run.filters[c.partition].Store(f)
	}
	return f, err
}

// lookup is the memory for the reads of one.
type lookup struct {
	runCursor
	filter filter
}

var lookups = sync.Pool{New: func() any { return new(lookup) }}
