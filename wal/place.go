package wal

import "juno"

// place finds the position before intact items that follow a hole and hold no truncate. Its hash
// may be unknown.
func (s *survey) place(items []item) (at juno.Pos, ok bool) {
	top := juno.Pos{Index: s.hi, Hash: s.slot(s.hi).hash}
	batches := s.batchesOf(items)
	if len(batches) > 0 && top.Hash != noHash && s.leads(top, batches[0].items, batches[0].after) {
		return top, true // the hole holds no entry
	}
	if len(batches) > 0 && batches[0].entries == 0 {
		at.Hash = batches[0].after
	}
	if at.Index, ok = s.placeByOffset(items); ok {
		return at, true
	}
	if at.Index, ok = s.placeByHash(batches); ok {
		return at, true
	}
	at.Index = s.hi + s.entries
	return at, s.counted
}

// placeByOffset looks for an item of which the index, the summary or the next segment tells.
func (s *survey) placeByOffset(items []item) (juno.Index, bool) {
	entries := juno.Index(0)
	for _, it := range items {
		if it.mark == markTrailer && s.trailer(it) == s.end.Hash && entries <= s.end.Index {
			return s.end.Index - entries, true
		}
		if !isEntry(it.mark) {
			continue
		}
		entries++
		if c, ok := s.known[it.offset]; ok {
			return c.index - entries, true
		}
		if s.summary == nil {
			continue
		}
		for _, r := range s.summary.runs {
			if r.start == it.offset {
				return r.first - entries, true
			}
			if r.end == it.end {
				return r.last - entries, true
			}
		}
	}
	return 0, false
}

// batchItems is the items up to a trailer.
type batchItems struct {
	items   []item
	entries juno.Index
	after   juno.Hash
}

func (s *survey) batchesOf(items []item) (all []batchItems) {
	from, entries := 0, juno.Index(0)
	for n, it := range items {
		if isEntry(it.mark) {
			entries++
		} else if it.mark == markTrailer {
			all = append(all, batchItems{items[from:n], entries, s.trailer(it)})
			from, entries = n+1, 0
		}
	}
	return all
}

// headers returns those of the entries among items; false if the first is in the short form.
func (s *survey) headers(items []item) (all []juno.EntryHeader, ok bool) {
	var e juno.Entry
	for _, it := range items {
		if !isEntry(it.mark) {
			continue
		}
		if all == nil && it.mark&^typeEntryMask != typeLong ||
			parseEntryRecord(&e, it.mark, s.body(it)) != nil {
			return nil, false
		}
		all = append(all, e.Header())
	}
	return all, true
}

func (s *survey) leads(from juno.Pos, items []item, to juno.Hash) bool {
	headers, ok := s.headers(items)
	return ok && roll(from, headers) == to
}

func roll(from juno.Pos, headers []juno.EntryHeader) juno.Hash {
	for _, h := range headers {
		from.Index++
		from.Hash = h.Chain(from.Hash, from.Index)
	}
	return from.Hash
}

const (
	// entryRecordBytesMin is the least that an entry takes in a segment.
	entryRecordBytesMin = 3 + checksumBytes
	// placeHashesMax bounds the search for the index of a batch: about a second.
	placeHashesMax = 1 << 22
)

// placeByHash takes the shortest batch between two trailers, and tries the indexes at which it can
// stand: the index is part of the chain hash.
func (s *survey) placeByHash(batches []batchItems) (juno.Index, bool) {
	best, before, entries := 0, juno.Index(0), juno.Index(0)
	for n, b := range batches {
		if n > 0 && b.entries > 0 && (best == 0 || b.entries < batches[best].entries) {
			best, before = n, entries
		}
		entries += b.entries
	}
	if best == 0 {
		return 0, false
	}
	headers, ok := s.headers(batches[best].items)
	fits := func(base juno.Index) bool {
		from := juno.Pos{Index: base + before, Hash: batches[best-1].after}
		return roll(from, headers) == batches[best].after
	}
	// A lost truncate makes it lower, and a lost file higher by more than the bytes passed tell.
	up := juno.Index(s.passed / entryRecordBytesMin)
	if s.end.Index > s.hi {
		up = max(up, s.end.Index-s.hi)
	}
	for step := range placeHashesMax / batches[best].entries {
		if !ok || step > up && step > s.hi {
			break
		}
		if fits(s.hi + step) {
			return s.hi + step, true
		}
		if step <= s.hi && fits(s.hi-step) {
			return s.hi - step, true
		}
	}
	return 0, false
}
