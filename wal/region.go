package wal

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"

	"juno"
)

// With [Options.Tolerant], a log opens even if it is damaged, unless too little is left to tell,
// for example, where it begins. [Log.Damage] lists the damage that Open found, and what reads and
// [Log.Scrub] find later. [Log.Offer] takes replacement entries from any source, and accepts them
// if they lead to a chain hash that the log holds: such entries are proven. [Log.Repair] then
// rewrites the segment. Damage to framing, indexes, DURABLE or dead entries normally needs no
// source. Nothing is appended to a damaged segment: the log begins the next one.
//
// A record that fails its checksum is lost. A lost entry also makes the short-form entries after it
// unreadable, at most 31, until it is offered, because they take their term and time from it. A
// hole is a range of bytes that cannot be read. Entries carry no index, so the indexes of the
// entries after a hole must be worked out, for example from the segment's index, from its summary,
// or by finding the one index at which a batch gives its chain hash. If the summary is lost, a hole
// may hide a truncate. The entries between the last proof record and the hole then count as damaged
// too, unless a chain hash after the hole confirms them. This relies on the writer never truncating
// below a proof record, or below [Options.Held].
//
// The code for damage uses these terms:
//   - A region stands in for one or more damaged segments, with one slot for each entry. To isolate
//     damage is to make a region for its segment.
//   - A survey reads what is left of damaged files, and builds their region. It works on items: the
//     intact batch headers, records and trailers of a file, and the holes between them. To place
//     the items after a hole is to find the indexes of their entries.
//   - An offer holds the entries that one source has sent for a region, and that are not proven
//     yet. Their bytes are in the region's spill file.
//   - An edition is a counter by which a reader notices that segments were isolated or replaced.

// region describes a damaged segment, and what can still be read of it. It has a slot for each
// entry, which says whether the entry is readable and where its bytes are. It covers several
// consecutive segments if the positions at their borders are lost or uncertain. Reads use the
// region instead of the segments' indexes until Repair has rewritten them.
type region struct {
	segments []*segment // copies without the field region, as known before the survey
	// The region holds the entries (lo, hi], as of the end of its last segment. Later segments may
	// have truncated some of them; see view.live.
	lo, hi juno.Index
	causes []Damage // each fault found, without First, Last, Proof and History
	gaps   []gap    // the history records that may be lost

	mu      sync.RWMutex              // guards the fields below
	slots   []slot                    // slots[i] describes entry lo+i; slots[0] has only a hash
	history [historyKinds][]recordRef // the readable history records of each kind, in order
	found   []Damage                  // the damage when the region was made, which Repair reports
	listed  []Damage                  // caches the result of damage(listAt); nil after a change
	listAt  juno.Index
	spill   *spill   // the file for offered data; nil until it is needed
	offers  []*offer // the unproven offers, one for each source, oldest first
	retired bool     // whether the region has left the current view, or the log is closed
}

// slotState says how much is known of an entry.
type slotState uint8

const (
	// slotLost means that the entry's bytes are damaged or missing.
	slotLost slotState = iota
	// slotRelative means that the entry is intact, but is in the short form and takes its term and
	// time from a lost entry.
	slotRelative
	// slotSuspect means that the entry is intact, but may not be the live one: a lost truncate may
	// have discarded it, or it does not lead to a stated chain hash.
	slotSuspect
	// slotReadable means that the entry can be returned. Its chain hash may still be unknown.
	slotReadable
)

// extent locates a record, in a segment of the region or in its spill file.
type extent struct {
	offset  int64
	bytes   int32
	file    int32 // an index into region.segments: where the record is, or belongs
	spilled bool  // whether offset refers to the spill file
}

// slot holds what a region knows of one entry.
type slot struct {
	extent
	hash  juno.Hash // the chain hash at the entry; zero if unknown
	term  juno.Term
	time  juno.Millis // in slotRelative, the milliseconds since the previous entry
	cause int32       // an index into region.causes, unless the entry is readable
	state slotState
	// suspect is set if an entry in slotRelative also qualifies for slotSuspect.
	suspect bool
}

// recordRef locates a history record of a region.
type recordRef struct {
	extent
	index juno.Index
}

// gap is a HistoryGap with its cause, an index into region.causes.
type gap struct {
	HistoryGap
	cause int32
}

// noHash stands for an unknown chain hash.
var noHash juno.Hash

// knownError is the error of a read in a range that is already known to be damaged. Unlike a plain
// CorruptError, it does not start another survey.
type knownError struct{ *CorruptError }

// Unwrap returns the CorruptError.
func (e knownError) Unwrap() error { return e.CorruptError }

// errReplaced is the error of a read or a repair through an outdated view, whose segment has since
// been surveyed or rewritten. tolerate then retries with the current view. A read of a region also
// gets it after Drop or Close has retired that region.
var errReplaced = errors.New("wal: the segment was replaced while it was read")

func (r *region) first() uint64 { return r.segments[0].number() }

func (r *region) slot(i juno.Index) *slot { return &r.slots[i-r.lo] }

// corrupt returns the error for reading entry i, which r.causes[cause] has made unreadable. i is 0
// for a history record.
func (r *region) corrupt(cause int32, i juno.Index) error {
	return knownError{r.causes[cause].errorAt(i)}
}

// entry returns an entry of the region. If hash is set, it fails unless the chain hash is known
// too.
func (r *region) entry(l *Log, i juno.Index, hash bool) (c juno.Chained, err error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	s := r.slot(i)
	if s.state != slotReadable || hash && s.hash == noHash {
		return c, r.unreadable(i)
	}
	c.Entry, err = r.read(l, i)
	c.Hash = s.hash
	return c, err
}

// pos returns the position of an entry of the region. It may be known even if the entry is lost.
func (r *region) pos(i juno.Index) (juno.Pos, error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if hash := r.slot(i).hash; hash != noHash {
		return juno.Pos{Index: i, Hash: hash}, nil
	}
	return juno.Pos{}, r.unreadable(i)
}

// unreadable returns the error for an entry that cannot be read, or whose chain hash is unknown. In
// the second case, the error names the nearest unreadable entry before it. The caller holds mu.
func (r *region) unreadable(i juno.Index) error {
	if r.retired {
		return errReplaced
	}
	for i > r.lo+1 && r.slot(i).state == slotReadable {
		i--
	}
	return r.corrupt(r.slot(i).cause, i)
}

// read reads an entry that is not lost. The caller holds mu.
func (r *region) read(l *Log, i juno.Index) (juno.Entry, error) {
	s, e := r.slot(i), juno.Entry{Index: i}
	err := r.record(l, s.extent, func(kind byte, body []byte) error {
		return parseEntryRecord(&e, kind, body)
	})
	e.Term, e.Time = s.term, s.time
	return e, err
}

// record reads a record and gives it to parse. The caller holds mu.
func (r *region) record(l *Log, at extent, parse func(kind byte, body []byte) error) error {
	if r.retired {
		return errReplaced
	}
	s := r.segments[at.file]
	var b []byte
	var err error
	sum := s.seed
	if at.spilled {
		b, err = readRange(r.spill.file, at.offset, at.offset+int64(at.bytes))
		sum = spillSeed
	} else {
		var h *handle
		if h, err = l.acquire(s); err != nil {
			return err
		}
		b, err = readRange(h.file, at.offset, at.offset+int64(at.bytes))
		l.files.release(h)
	}
	if err != nil {
		return err
	}
	kind, body, _, err := parseRecord(b, sum, at.offset)
	if err == nil {
		err = parse(kind, body)
	}
	if err != nil {
		return s.corrupt(at.offset, err)
	}
	return nil
}

// readHistory reads a history record.
func (r *region) readHistory(l *Log, n recordRef) (record juno.Record, err error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	err = r.record(l, n.extent, func(kind byte, body []byte) (err error) {
		record, err = parseRecordBody(juno.RecordKind(kind), body)
		return err
	})
	return record, err
}

// historyOf returns the region's history records of a kind. The slice is not changed afterwards.
func (r *region) historyOf(k juno.RecordKind) []recordRef {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.history[k-juno.RecordHistoryMin]
}

// records calls visit for the region's records of a kind with index lo or above, and with an error
// for each gap among them that begins below hi. It stops, and sets done, when visit returns false.
func (r *region) records(
	l *Log, k juno.RecordKind, lo, hi juno.Index, visit func(juno.Record, error) bool,
) (done bool, err error) {
	gaps := slices.DeleteFunc(slices.Clone(r.gaps), func(g gap) bool {
		return g.Kind != k || g.Last < lo || hi != 0 && g.First >= hi
	})
	for _, n := range r.historyOf(k) {
		if n.index < lo {
			continue
		}
		// Report the gaps that begin before this record first, to keep the order of indexes.
		for ; len(gaps) > 0 && max(gaps[0].First, lo) < n.index; gaps = gaps[1:] {
			if !visit(juno.Record{}, r.corrupt(gaps[0].cause, 0)) {
				return true, nil
			}
		}
		record, err := r.readHistory(l, n)
		if err != nil || !visit(record, nil) {
			return err == nil, err
		}
	}
	for _, g := range gaps {
		if !visit(juno.Record{}, r.corrupt(g.cause, 0)) {
			return true, nil
		}
	}
	return false, nil
}

// damage lists the region's damage, given its last live entry. Each cause gets one Damage for each
// range of entries that it makes unreadable, or one without a range if there is none.
func (r *region) damage(live juno.Index) []Damage {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.listed != nil && r.listAt == live {
		return r.listed
	}
	// Go backward, so that proof is always the nearest known position at or after entry i.
	ranges := make([][]Damage, len(r.causes))
	var proof juno.Pos
	for i := live; i > r.lo; i-- {
		s := r.slot(i)
		if s.hash != noHash {
			proof = juno.Pos{Index: i, Hash: s.hash}
		}
		if s.state == slotReadable {
			continue
		}
		// Extend the cause's latest range if this entry is next to it. Otherwise begin a new range.
		if list := ranges[s.cause]; len(list) > 0 && list[len(list)-1].First == i+1 {
			list[len(list)-1].First = i
			continue
		}
		d := r.causes[s.cause]
		d.First, d.Last, d.Proof = i, i, proof
		ranges[s.cause] = append(ranges[s.cause], d)
	}
	r.listed, r.listAt = nil, live
	for cause, list := range ranges {
		if len(list) == 0 {
			list = []Damage{r.causes[cause]}
		}
		slices.Reverse(list)
		for _, g := range r.gaps {
			if int(g.cause) == cause {
				list[0].History = append(list[0].History, g.HistoryGap)
			}
		}
		r.listed = append(r.listed, list...)
	}
	slices.SortStableFunc(r.listed, func(a, b Damage) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Offset, b.Offset))
	})
	return r.listed
}

// retire marks a region that has left the current view or whose log is being closed, and removes
// its spill file.
func (r *region) retire() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.spill != nil && !r.retired {
		r.spill.remove()
	}
	r.retired = true
}

// regions returns the regions of a view, ascending.
func (v *view) regions() []*region { return regionsOf(v.segments) }

func regionsOf(segments []*segment) (all []*region) {
	for _, s := range segments {
		if s.region != nil && s.region.first() == s.number() {
			all = append(all, s.region)
		}
	}
	return all
}

// regionOf returns the region that holds entry i, or nil if its segment is not damaged. The entry
// must be in the view.
func (v *view) regionOf(i juno.Index) *region { return v.segment(v.spanOf(i).segment).region }

func (v *view) segment(number uint64) *segment { return v.segments[number-v.segments[0].number()] }

// liveBefore returns the last live entry in the segments below a number, or the log's start if they
// have none. It ignores v.growing.
func (v *view) liveBefore(number uint64) juno.Index {
	last := v.start.Index
	for _, s := range v.spans {
		if s.segment < number {
			last = s.last
		}
	}
	return last
}

// live returns the last live entry of a region, or r.lo if it has none. layout attributes all of a
// region's entries to its first segment.
func (v *view) live(r *region) juno.Index { return max(r.lo, v.liveBefore(r.first()+1)) }

// layout returns the spans of segments that are all sealed or in a region.
func layout(segments []*segment) (spans []span) {
	for _, s := range segments {
		switch r := s.region; {
		case r == nil:
			spans = addRuns(spans, s.number(), s.summary.runs, s.summary.tip.Index)
		case r.first() == s.number() && r.hi > r.lo:
			spans = appendSpan(spans, span{first: r.lo + 1, last: r.hi, segment: s.number()})
		case r.first() == s.number():
			spans = cutSpans(spans, r.lo)
		}
	}
	return spans
}

// with returns a view of the same entries with another list of segments, in which some are newly
// damaged or repaired.
func (v *view) with(segments []*segment) *view {
	w := *v
	w.segments, w.index, w.edition = segments, segmentIndex{}, v.edition+1
	// Rebuild the spans. An undamaged last segment has no summary for layout, so grow adds its runs
	// from the index in memory.
	e := encoder{tip: v.tip}
	if w.last().region == nil {
		segments = segments[:len(segments)-1]
		e.index, e.end = v.index, v.end
	}
	w.spans = layout(segments)
	w.grow(&e)
	return &w
}

// newestHistory returns the index of the newest history record of a kind in segments that are
// sealed or in a region.
func newestHistory(segments []*segment, k juno.RecordKind) (juno.Index, bool) {
	for _, s := range slices.Backward(segments) {
		if s.region != nil {
			if notes := s.region.historyOf(k); len(notes) > 0 {
				return notes[len(notes)-1].index, true
			}
		} else if s.summary != nil && s.summary.history[k-juno.RecordHistoryMin].present {
			return s.summary.history[k-juno.RecordHistoryMin].last, true
		}
	}
	return 0, false
}

// errTooLong is the error for a position that would make a region hold an impossible number of
// entries.
func errTooLong(path string, entries juno.Index) error {
	return corruptAt(path, 0, fmt.Errorf("%d entries are missing, more than it can hold", entries))
}
