package views

import (
	"errors"
	"slices"
	"sync"

	"juno"
)

// The stored index of events lacks the entries of earlier rules, and uncommitted ones. Their events
// are found in the stored results. The ledger keeps what it has found in each whole chunk of the
// log, in the form of the index, so that only the first query pays for the search.

// searchedEvents has the []eventEntry of each searched chunk, by its first held entry.
// Nothing modifies those slices.
type searchedEvents struct{ sync.Map }

// addSearched adds the entries of a range that the index does not cover.
func (s *eventScan) addSearched(in span) error {
	for from := in.from; from < in.to; {
		first := from - from%chunkEntries
		wanted := span{from, min(first+chunkEntries, in.to)}
		var found []eventEntry
		var err error
		if s.v.mayShare(first + chunkEntries - 1) {
			found, err = s.ofChunk(first)
		} else {
			found, err = s.v.emittingEntries(wanted)
		}
		if err != nil {
			return err
		}
		for _, e := range found {
			if wanted.from <= e.index && e.index < wanted.to {
				s.found = append(s.found, e)
			}
		}
		from = wanted.to
	}
	return s.v.ctx.Err()
}

// ofChunk returns the held entries with events in the chunk that begins at first.
func (s *eventScan) ofChunk(first juno.Index) ([]eventEntry, error) {
	const chunkBytes = 128
	cache := &s.v.l.shared.events
	chunks := cache.Load()
	if chunks == nil {
		chunks = new(searchedEvents)
		cache.Store(chunks, 0)
	}
	held := span{max(first, s.first), first + chunkEntries}
	if known, ok := chunks.Load(held.from); ok {
		found, _ := known.([]eventEntry)
		return found, nil
	}
	candidates, err := s.v.emittingEntries(held)
	if err != nil {
		return nil, err
	}
	var found []eventEntry
	for _, c := range candidates {
		e, err := s.read(c.index)
		if err != nil {
			return nil, err
		}
		if ops := e.appendOperations(nil); slices.ContainsFunc(ops, isEvent) {
			c.record, _ = encodeEvents(&emitted{e.Time, e.command.Key, ops})
			found = append(found, c)
		}
	}
	if _, raced := chunks.LoadOrStore(held.from, found); !raced {
		cache.Grow(chunks, chunkBytes+eventsBytes(found))
	}
	return found, nil
}

// emittingEntries returns a superset of the entries that have emitted an event, in a range of at
// most one chunk. Searching the results is cheaper than reading the log, because the store has none
// for plain payments.
func (v *View) emittingEntries(in span) (found []eventEntry, _ error) {
	d := v.newDecoder(depthResult)
	d.bytesMax = chunkBytesScarce
	results, err := d.results(in.from, in.to)
	// Such long results mostly come from programs, so the search would save little.
	long := errors.Is(err, errChunkTooLong)
	if err != nil && !long {
		return nil, err
	}
	for index := in.from; index < in.to; index++ {
		if r := results[index]; long || mayEmit(&r) {
			found = append(found, eventEntry{index: index})
		}
	}
	return found, v.ctx.Err()
}
