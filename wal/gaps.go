package wal

import (
	"math"

	"juno"
)

// recordHole is a hole (a range of bytes that cannot be read) that may hide history records.
type recordHole struct {
	cause int32 // an index into region.causes
	// next holds, for each kind, the number of the region's history records before the hole.
	next [historyKinds]int
	// within holds, for each kind, the range of records that may be in the hole, according to the
	// segment's index or summary. It is nil if neither describes the hole.
	within *[historyKinds]historyRange
	exact  bool // within is from the index, and so describes the hole alone
}

// noteHole remembers a hole for findGaps. cause is an index into region.causes. covered says that
// the segment's summary describes the bytes of the hole. index is the segment's index, or nil if
// that is lost.
func (s *survey) noteHole(h item, cause int32, covered bool, index *segmentIndex) {
	hole := recordHole{cause: cause, exact: index != nil}
	for k := range hole.next {
		hole.next[k] = len(s.history[k])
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

// findGaps works out which history records each hole may hide, and adds them to s.gaps. after holds
// the segments that follow the region.
//
// For each kind, the gap lies between the nearest readable records on both sides of the hole. For
// example, if the proof records of entries 40 and 90 surround a hole, the gap is 41 to 89. The
// segment's summary can narrow that range, and its index gives it exactly.
func (s *survey) findGaps(after []*segment) {
	for _, h := range s.holes {
		for k, notes := range s.history {
			g := HistoryGap{Kind: juno.RecordHistoryMin + juno.RecordKind(k), Last: s.hi}
			// previous is the index of the nearest record before the hole, if seen is set. It is in
			// the region, or else in an earlier segment. next and more are the same for the record
			// after the hole.
			previous, seen := newestHistory(s.before, g.Kind)
			if n := h.next[k]; n > 0 {
				previous, seen = notes[n-1].index, true
			}
			if seen {
				g.First = previous + 1
			}
			next, more := oldestHistory(after, k)
			if n := h.next[k]; n < len(notes) {
				next, more = notes[n].index, true
			}
			// Without an index or a summary, assume that the hole may hide any kind that Juno
			// defines, or that the log is seen to use.
			possible := seen || more || g.Kind <= juno.RecordEvidence
			if h.within != nil {
				w := h.within[k]
				possible, g.First, g.Last = w.present, max(g.First, w.first), w.last
			}
			// The segment's index gives the exact range. Otherwise the gap ends before the next
			// readable record.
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

// fitting returns the records that may go into a region without breaking the order of history
// records. Their index must be above the records of their kind before the region, and below the
// records after it.
func (v *view) fitting(r *region, records []juno.Record) (fit []juno.Record) {
	from := r.first() - v.segments[0].number()
	before, after := v.segments[:from], v.segments[from+uint64(len(r.segments)):]
	for _, record := range records {
		if !record.Kind.Valid() || !record.Kind.History() {
			continue
		}
		k := int(record.Kind - juno.RecordHistoryMin)
		previous, seen := newestHistory(before, record.Kind)
		next, _ := oldestHistory(after, k)
		if marks := v.index.history[k]; len(marks) > 0 {
			next = min(next, marks[0].index)
		}
		if (!seen || previous < record.Index) && record.Index < next {
			fit = append(fit, record)
		}
	}
	return fit
}

// oldestHistory returns the index of the oldest history record of the kind juno.RecordHistoryMin+k,
// in segments that are sealed or in a region. If there is none, it returns the highest possible
// index and false.
func oldestHistory(segments []*segment, k int) (juno.Index, bool) {
	for _, s := range segments {
		if s.region != nil {
			notes := s.region.historyOf(juno.RecordHistoryMin + juno.RecordKind(k))
			if len(notes) > 0 {
				return notes[0].index, true
			}
		} else if s.summary != nil && s.summary.history[k].present {
			return s.summary.history[k].first, true
		}
	}
	return math.MaxUint64, false
}
