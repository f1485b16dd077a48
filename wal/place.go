package wal

import "juno"

// place works out the position just before items. These are intact batch headers, records and
// trailers (see scan) that follow a hole, and include no truncate. Entries do not store their
// index, and the hole may have destroyed any number of them, so their indexes must be found in
// another way. The position's hash may be unknown.
//
// It tries four methods, in this order:
//   - It tests whether the items continue the chain from before the hole.
//   - It looks for an item whose offset the segment's index or summary records.
//   - It searches for the index at which a batch gives the chain hash in its trailer.
//   - It counts the entries in the hole.
//
// Throughout this file, s.hi is the last entry before the hole whose index the survey knows.
func (s *survey) place(items []item) (at juno.Pos, ok bool) {
	top := juno.Pos{Index: s.hi, Hash: s.slot(s.hi).hash}
	batches := s.batchesOf(items)
	if len(batches) > 0 && top.Hash != noHash && s.leads(top, batches[0].items, batches[0].after) {
		return top, true // the hole holds no entry
	}
	// A trailer with no entry before it states the hash at the wanted position.
	if len(batches) > 0 && batches[0].entries == 0 {
		at.Hash = batches[0].after
	}
	if at.Index, ok = s.placeByOffset(items); ok {
		return at, true
	}
	if at.Index, ok = s.placeByHash(batches); ok {
		return at, true
	}
	// The count is exact only if s.counted is set; see survey.
	at.Index = s.hi + s.entries
	return at, s.counted
}

// placeByOffset finds the index before items from an item whose index is recorded elsewhere: a
// checkpoint in the segment's index, the first or last entry of a run in its summary, or a trailer
// with the hash at which the segment after the region begins.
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
		if c, ok := s.checkpoints[it.offset]; ok {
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

// batchItems holds the items before a trailer, back to the previous trailer or hole.
type batchItems struct {
	items   []item
	entries juno.Index // the number of entries among items
	after   juno.Hash  // the chain hash in the trailer
}

// batchesOf divides items at their trailers. It leaves out the items after the last trailer.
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

// headers returns the headers of the entries among items. It returns false if an entry does not
// parse, or if the first is in the short form, which depends on an earlier entry.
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

// leads reports whether the entries among items extend the chain from the position from to the hash
// to.
func (s *survey) leads(from juno.Pos, items []item, to juno.Hash) bool {
	headers, ok := s.headers(items)
	return ok && chainHash(from, headers) == to
}

// chainHash returns the chain hash after appending entries with these headers to from.
func chainHash(from juno.Pos, headers []juno.EntryHeader) juno.Hash {
	for _, h := range headers {
		from.Index++
		from.Hash = h.Chain(from.Hash, from.Index)
	}
	return from.Hash
}

const (
	// entryRecordBytesMin is the smallest size of an entry in a segment.
	entryRecordBytesMin = 3 + checksumBytes
	// placeHashesMax bounds the search for the index of a batch: about a second.
	placeHashesMax = 1 << 22
)

// placeByHash finds the index before batches by trial. It takes the shortest batch with entries
// between two trailers, whose hashes before and after are therefore known. The index is part of the
// chain hash, so only the right index leads from the one hash to the other.
func (s *survey) placeByHash(batches []batchItems) (juno.Index, bool) {
	// best is the chosen batch, or 0 if there is none: the first batch has no trailer before it.
	// before is the number of entries in the batches that precede best.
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
		return chainHash(from, headers) == batches[best].after
	}
	// Search outward from s.hi in both directions: lost entries make the index higher, and a lost
	// truncate makes it lower. up is the greatest distance upward that needs trying. It is the
	// number of the smallest entries that fit in the bytes since s.hi. A lost file has no bytes, so
	// the distance to the end of the region counts too.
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
