package wal

import (
	"math/bits"
	"slices"

	"juno"
)

// proveRegion makes readable the entries of a region that it can prove from its intact entries and
// the offers. An entry is proven if it is on a chain that leads to a known hash, since that hash
// covers all entries before it. proveRegion returns the sources that turned out to be wrong.
func (l *Log) proveRegion(v *view, r *region) (wrong []string, err error) {
	live := v.live(r)
	// Later truncates have discarded all entries of the region, or it has none.
	if live == r.lo {
		return nil, nil
	}
	// The neighbouring segments may know the hashes at the region's ends.
	start, _ := l.posIn(v, r.lo)
	end := l.hashBefore(v, live+1)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.listed = nil
	if r.slot(r.lo).hash == noHash {
		r.slot(r.lo).hash = start.Hash
	}
	if r.slot(live).hash == noHash {
		r.slot(live).hash = end
	}
	// Go backward through the ranges (from, to] between known hashes. Skip a range that is a single
	// readable entry with both hashes known.
	p := prover{region: r, log: l}
	for to := live; to > r.lo && p.err == nil; {
		from := to - 1
		for from > r.lo && r.slot(from).hash == noHash {
			from--
		}
		last := r.slot(to)
		complete := from == to-1 && last.state == slotReadable && r.slot(from).hash != noHash
		if last.hash != noHash && !complete {
			p.proveRange(from, to)
		}
		to = from
	}
	return p.wrong, p.err
}

// hashBefore returns the chain hash before entry i, as the segment or region of entry i states it.
// i must be the first entry of a span, or follow the tip. It returns noHash if damage hides that
// hash too, or if the read fails.
func (l *Log) hashBefore(v *view, i juno.Index) juno.Hash {
	if i > v.tip.Index {
		return v.tip.Hash
	}
	if r := v.regionOf(i); r != nil {
		p, _ := r.pos(i - 1)
		return p.Hash
	}
	at, err := l.locate(v, i)
	if err != nil {
		return noHash
	}
	defer l.files.release(at.handle)
	return at.run.checkpoints[0].before
}

// prover proves ranges of a region's entries. The caller holds the region's lock. A set of sources
// is a bit mask over region.offers.
type prover struct {
	*region
	log   *Log
	own   map[juno.Index]juno.EntryHeader // caches the headers of entries read from the segments
	wrong []string                        // the sources found to be wrong
	err   error                           // the first error of a read
}

// proveRange tries to prove the entries (from, to]. The hash at to is known, and no hash between
// from and to is.
func (p *prover) proveRange(from, to juno.Index) {
	p.own = map[juno.Index]juno.EntryHeader{}
	start := juno.Pos{Index: from, Hash: p.slot(from).hash}
	if start.Hash != noHash && p.search(start, to) {
		return
	}
	// The whole range cannot be proven, so try its end. A chain that leads to a known hash also
	// proves the hash at which it begins, so a source's claim can serve as the start. Work
	// backward, from the highest claim.
	var claims []juno.Pos
	for _, o := range p.offers {
		for i, hash := range o.before {
			if from <= i && i < to && p.slot(i).hash == noHash {
				claims = append(claims, juno.Pos{Index: i, Hash: hash})
			}
		}
	}
	slices.SortStableFunc(claims, func(a, b juno.Pos) int { return int(int64(b.Index - a.Index)) })
	for _, claim := range claims {
		if claim.Index < to && p.search(claim, to) {
			to = claim.Index
		}
	}
}

// search looks for a set of sources whose entries lead from the position from to the known hash at
// to, and accepts that chain. It tries the largest set first. Smaller sets are needed too, because
// the entries of a wrong source can hide the right entries of the others.
func (p *prover) search(from juno.Pos, to juno.Index) bool {
	all := uint(1)<<len(p.offers) - 1
	for size := len(p.offers); size >= 0; size-- {
		for set := range all + 1 {
			if bits.OnesCount(set) != size || !p.covers(set, from.Index, to) {
				continue
			}
			if p.chain(set, from, to, nil) == p.slot(to).hash {
				p.accept(set, from, to)
				return true
			}
			// Blame a single source only if the starting hash is known, not merely claimed.
			if size == 1 && p.err == nil && p.slot(from.Index).hash == from.Hash {
				p.blame(p.offers[bits.TrailingZeros(set)], from.Index, to)
			}
		}
	}
	return false
}

// choose returns entry i from the first source in the set that has it. It returns false if none
// has, or if the entry is readable already.
func (p *prover) choose(set uint, i juno.Index) (candidate, bool) {
	for n, o := range p.offers {
		if c, ok := o.entries[i]; ok && set>>n&1 == 1 && p.slot(i).state != slotReadable {
			return c, true
		}
	}
	return candidate{}, false
}

// covers reports whether the sources of a set and the segments have all of (from, to].
func (p *prover) covers(set uint, from, to juno.Index) bool {
	for i := to; i > from; i-- {
		state := p.slot(i).state
		_, ok := p.choose(set, i)
		// A short-form entry at the start has no predecessor to take its term and time from.
		if !ok && (state == slotLost || state == slotRelative && i == from+1) {
			return false
		}
	}
	return true
}

// chain computes the hash at to, starting from the position at. It takes each entry from the set of
// sources if possible, and otherwise from the segments. visit, unless nil, is called with each
// entry and its position.
func (p *prover) chain(
	set uint, at juno.Pos, to juno.Index, visit func(candidate, juno.Pos),
) juno.Hash {
	var before juno.EntryHeader
	for at.Index < to {
		at.Index++
		c, ok := p.choose(set, at.Index)
		if !ok {
			s := p.slot(at.Index)
			c = candidate{p.header(at.Index), s.extent}
			if s.state == slotRelative {
				c.header.Term, c.header.Time = before.Term, before.Time+s.time
			}
		}
		at.Hash, before = c.header.Chain(at.Hash, at.Index), c.header
		if visit != nil {
			visit(c, at)
		}
	}
	return at.Hash
}

// header returns the header of an entry whose bytes the region has. For an entry in slotRelative,
// the caller must correct the term and the time. A failed read sets p.err.
func (p *prover) header(i juno.Index) juno.EntryHeader {
	header, ok := p.own[i]
	if !ok && p.err == nil {
		var e juno.Entry
		e, p.err = p.read(p.log, i)
		header = e.Header()
		p.own[i] = header
	}
	return header
}

// accept makes a proven chain readable, and reports the sources that have sent different entries.
func (p *prover) accept(set uint, from juno.Pos, to juno.Index) {
	p.slot(from.Index).hash = from.Hash
	p.chain(set, from, to, func(c candidate, at juno.Pos) {
		s := p.slot(at.Index)
		// An offered entry is in the spill file, but keeps the segment that its slot belongs to.
		if c.spilled {
			c.file = s.file
		}
		*s = slot{
			extent: c.extent, hash: at.Hash, term: c.header.Term, time: c.header.Time,
			state: slotReadable,
		}
		for _, o := range p.offers {
			if other, ok := o.entries[at.Index]; ok && other.header != c.header {
				p.reportWrong(o)
			}
			delete(o.entries, at.Index)
			delete(o.before, at.Index-1)
		}
	})
}

// blame reports a source whose entries have failed to lead from one known hash to the next. It does
// so only if the source sent an entry, and all other entries in the range are certain.
func (p *prover) blame(o *offer, from, to juno.Index) {
	sent := false
	for i := from + 1; i <= to; i++ {
		_, ok := o.entries[i]
		s := p.slot(i)
		certain := s.state == slotReadable || (s.state == slotRelative && !s.suspect)
		if !ok && !certain {
			return
		}
		sent = sent || ok
	}
	if sent {
		p.reportWrong(o)
	}
}

func (p *prover) reportWrong(o *offer) {
	if !o.reported {
		o.reported = true
		p.wrong = append(p.wrong, o.source)
	}
}
