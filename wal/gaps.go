package wal

import (
	"math"

	"juno"
)

// recordHole is a hole that may hide history records.
type recordHole struct {
	cause int32
	// next is, for each kind, how many records of the region stand before the hole.
	next [historyKinds]int
	// within is what the index or the summary says of the records in it; nil if neither is there.
	within *[historyKinds]historyRange
	exact  bool // it is from the index
}

// noteHole remembers a hole for findGaps. covered says that the summary tells of it.
func (s *survey) noteHole(h item, cause int32, covered bool, index *segmentIndex) {
	hole := recordHole{cause: cause, exact: index != nil}
	for k := range hole.next {
		hole.next[k] = len(s.notes[k])
	}
	switch {
	case index != nil:
		hole.within = new([historyKinds]historyRange)
		for k, marks := range index.history {
			for _, m := range marks {
				if r := &hole.within[k]; h.offset <= m.offset && m.offset < h.end {
					if !r.present {
						r.present, r.first = true, m.index
					}
					r.last = m.index
				}
			}
		}
	case covered:
		hole.within = &s.summary.history
	}
	s.holes = append(s.holes, hole)
}

// findGaps works out which history records each hole may hide: those between its neighbours.
func (s *survey) findGaps(after []*segment) {
	for _, h := range s.holes {
		for k, notes := range s.notes {
			g := HistoryGap{Kind: juno.RecordHistoryMin + juno.RecordKind(k), Last: s.hi}
			previous, seen := newestNote(s.before, g.Kind)
			if n := h.next[k]; n > 0 {
				previous, seen = notes[n-1].index, true
			}
			if seen {
				g.First = previous + 1
			}
			next, more := oldestNote(after, k)
			if n := h.next[k]; n < len(notes) {
				next, more = notes[n].index, true
			}
			possible := seen || more || g.Kind <= juno.RecordEvidence
			if h.within != nil {
				w := h.within[k]
				possible, g.First, g.Last = w.present, max(g.First, w.first), w.last
			}
			if h.exact {
				g.First = h.within[k].first
			} else if more {
				possible, g.Last = possible && next > 0, min(g.Last, next-1)
			}
			if possible && g.First <= g.Last {
				s.gaps = append(s.gaps, gap{g, h.cause})
			}
		}
	}
}

// fitting returns the history records that belong after those before a region, and before those
// after it.
func (v *view) fitting(r *region, records []juno.Record) (fit []juno.Record) {
	from := r.first() - v.segments[0].number()
	before, after := v.segments[:from], v.segments[from+uint64(len(r.segments)):]
	for _, record := range records {
		if !record.Kind.Valid() || !record.Kind.History() {
			continue
		}
		k := int(record.Kind - juno.RecordHistoryMin)
		previous, seen := newestNote(before, record.Kind)
		next, _ := oldestNote(after, k)
		if marks := v.index.history[k]; len(marks) > 0 {
			next = min(next, marks[0].index)
		}
		if (!seen || previous < record.Index) && record.Index < next {
			fit = append(fit, record)
		}
	}
	return fit
}

// oldestNote returns the index of the oldest history record of a kind in segments that are sealed
// or in a region.
func oldestNote(segments []*segment, k int) (juno.Index, bool) {
	for _, s := range segments {
		if s.region != nil {
			notes := s.region.notesOf(juno.RecordHistoryMin + juno.RecordKind(k))
			if len(notes) > 0 {
				return notes[0].index, true
			}
		} else if s.summary != nil && s.summary.history[k].present {
			return s.summary.history[k].first, true
		}
	}
	return math.MaxUint64, false
}
