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
}

// Latest returns the newest change of a key up to an entry; its value is nil if there is none. The
// caller owns the bytes of the value.
func (s *Set) Latest(key []byte, at juno.Index) (Record, error) {
	hash, p := slotHash(key), probeFor(key)
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.closed {
		return Record{}, ErrClosed
	}
	for _, b := range slices.Backward(s.buffers) {
		if found := b.latest(key, hash, at); found.Value != nil {
			return found, nil
		}
	}
	for _, c := range s.appendCandidates(make([]candidate, 0, 16), key, at) {
		if found, err := c.latest(key, at, p); found.Value != nil || err != nil {
			return found, err
		}
	}
	return Record{}, nil
}

// AbsenceFilter finds out for many keys at once which of them are certainly absent from a Set.
// Nearly every step of a lookup waits for memory, and in a loop without other work the waits
// overlap. An AbsenceFilter reuses its memory; the zero value is ready for use.
type AbsenceFilter struct {
	excluded   []bool
	candidates []candidate
	probes     []probe // the probe of each candidate's key
	touched    uint64  // receives prefetched values, so that the loads are kept
}

// Exclude reports for each key whether it is certain to have no change up to an entry. It reads no
// file, so Latest decides the others. The result is valid until the next call.
func (v *AbsenceFilter) Exclude(s *Set, keys [][]byte, at juno.Index) []bool {
	v.excluded = v.excluded[:0]
	for some := range slices.Chunk(keys, overlapped) {
		v.excludeSome(s, some, at)
	}
	return v.excluded
}

func (v *AbsenceFilter) excludeSome(s *Set, keys [][]byte, at juno.Index) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var hashes [overlapped]uint32
	var starts [overlapped + 1]int // where the candidates of each key begin in all
	all, probes := v.candidates[:0], v.probes[:0]
	for i, key := range keys {
		all = s.appendCandidates(all, key, at)
		hashes[i], starts[i+1] = slotHash(key), len(all)
		for p := probeFor(key); len(probes) < len(all); {
			probes = append(probes, p)
		}
	}
	// These two loops only prefetch the memory that the third one reads.
	for _, b := range s.buffers {
		v.touched += b.touchSlots(hashes[:len(keys)])
	}
	for n, p := range probes {
		if f := all[n].filter; f != nil {
			v.touched += uint64(f.line(p)[0])
		}
	}
	for i, key := range keys {
		// A key is excluded if no buffer has it, and the filter of every candidate is in memory and
		// rejects it.
		excluded := !s.closed
		for _, b := range s.buffers {
			excluded = excluded && *b.slot(key, hashes[i]) == 0
		}
		for n := starts[i]; n < starts[i+1] && excluded; n++ {
			excluded = all[n].filter != nil && !all[n].filter.passes(probes[n])
		}
		v.excluded = append(v.excluded, excluded)
	}
	clear(all) // they would keep the filters of merged runs in memory
	v.candidates, v.probes = all, probes
}

// appendCandidates appends the partition of each run that could hold the key, newest run first. The
// caller holds s.mu for reading.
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

// readFilter reads the filter from the file. If the partition is within the run's share of memory,
// the filter is cached. Otherwise it is read into spare.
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

// lookup holds the reusable buffers for the reads of one lookup.
type lookup struct {
	runCursor
	filter filter
}

var lookups = sync.Pool{New: func() any { return new(lookup) }}
