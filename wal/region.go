package wal

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"

	"juno"
)

// region is one damaged segment, or several whose borders are lost, and what can be read of them.
// It stands in for their indexes until Repair has rewritten them.
type region struct {
	segments []*segment // as they were known before they were surveyed
	// It holds the entries (lo, hi] as they were at its end. Later segments may have cut them back.
	lo, hi juno.Index
	causes []Damage // without ranges
	gaps   []gap

	mu      sync.RWMutex // guards the fields below
	slots   []slot       // slots[i] is about entry lo+i; the first has only a hash
	notes   [historyKinds][]note
	found   []Damage // as of the survey
	listed  []Damage // what damage(listedAt) returned; nil after a change
	listAt  juno.Index
	spill   *spill
	offers  []*offer
	retired bool // it is in no current view
}

// slotState says how much is known of an entry.
type slotState uint8

const (
	slotLost slotState = iota
	// slotRelative is intact, but has its term and time from an entry that is lost.
	slotRelative
	// slotDoubted is intact, but a truncate that is lost may have replaced it.
	slotDoubted
	slotReadable
)

// extent is where a record stands: in a segment of the region, or in its spill file.
type extent struct {
	offset  int64
	bytes   int32
	file    int32 // which segment of the region it is in, or belongs into
	spilled bool
}

// slot is what a region knows of one entry.
type slot struct {
	extent
	hash  juno.Hash // chain hash at it; zero if that is not known
	term  juno.Term
	time  juno.Millis // of a relative one: since the entry before
	cause int32       // why it cannot be read
	state slotState
	// doubted says of an entry in slotRelative what slotDoubted says of others.
	doubted bool
}

// note is a history record of a region.
type note struct {
	extent
	index juno.Index
}

// gap is a HistoryGap and its cause.
type gap struct {
	HistoryGap
	cause int32
}

var noHash juno.Hash

// knownError is the error of a read in a range that is known to be damaged.
type knownError struct{ *CorruptError }

// Unwrap returns the CorruptError.
func (e knownError) Unwrap() error { return e.CorruptError }

// errReplaced is the error of a read through a view whose segment was surveyed or rewritten since.
var errReplaced = errors.New("wal: the segment was replaced while it was read")

func (r *region) first() uint64 { return r.segments[0].number() }

func (r *region) slot(i juno.Index) *slot { return &r.slots[i-r.lo] }

func (r *region) corrupt(cause int32, i juno.Index) error {
	d := &r.causes[cause]
	return knownError{&CorruptError{File: d.File, Offset: d.Offset, Index: i, Reason: d.Reason}}
}

// entry returns an entry of the region, with its chain hash if that is wanted.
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

// pos returns the position of an entry of the region, which may be known although it is lost.
func (r *region) pos(i juno.Index) (juno.Pos, error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if hash := r.slot(i).hash; hash != noHash {
		return juno.Pos{Index: i, Hash: hash}, nil
	}
	return juno.Pos{}, r.unreadable(i)
}

// unreadable returns the error for an entry that cannot be read, or whose hash one before it hides.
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

// readNote reads a history record.
func (r *region) readNote(l *Log, n note) (record juno.Record, err error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	err = r.record(l, n.extent, func(kind byte, body []byte) (err error) {
		record, err = parseNote(juno.RecordKind(kind), body)
		return err
	})
	return record, err
}

// notesOf returns the records of a kind of history. The slice is not changed afterwards.
func (r *region) notesOf(k juno.RecordKind) []note {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.notes[k-juno.RecordHistoryMin]
}

// records visits the records of a kind about lo or above, and the gaps among them below hi, until
// visit returns false.
func (r *region) records(
	l *Log, k juno.RecordKind, lo, hi juno.Index, visit func(juno.Record, error) bool,
) (done bool, err error) {
	gaps := slices.DeleteFunc(slices.Clone(r.gaps), func(g gap) bool {
		return g.Kind != k || g.Last < lo || hi != 0 && g.First >= hi
	})
	for _, n := range r.notesOf(k) {
		if n.index < lo {
			continue
		}
		for ; len(gaps) > 0 && max(gaps[0].First, lo) < n.index; gaps = gaps[1:] {
			if !visit(juno.Record{}, r.corrupt(gaps[0].cause, 0)) {
				return true, nil
			}
		}
		record, err := r.readNote(l, n)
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

// damage lists the damage of a region whose entries count up to live.
func (r *region) damage(live juno.Index) []Damage {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.listed != nil && r.listAt == live {
		return r.listed
	}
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

// retire ends a region that no current view has, and removes its spill file.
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

// regionOf returns the region that holds an entry between start and tip, nil if it is in none.
func (v *view) regionOf(i juno.Index) *region { return v.segment(v.spanOf(i).segment).region }

func (v *view) segment(number uint64) *segment { return v.segments[number-v.segments[0].number()] }

// liveBefore returns the last entry that counts in the segments below a number.
func (v *view) liveBefore(number uint64) juno.Index {
	last := v.start.Index
	for _, s := range v.spans {
		if s.segment < number {
			last = s.last
		}
	}
	return last
}

// live returns up to which entry those of a region count; r.lo if none does.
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

// with returns a view of the same log in which other segments stand for some.
func (v *view) with(segments []*segment) *view {
	w := *v
	w.segments, w.index, w.edition = segments, segmentIndex{}, v.edition+1
	e := encoder{tip: v.tip}
	if w.last().region == nil {
		segments = segments[:len(segments)-1]
		e.index, e.end = v.index, v.end
	}
	w.spans = layout(segments)
	w.grow(&e)
	return &w
}

// newestNote returns the index of the newest history record of a kind in segments that are sealed
// or in a region.
func newestNote(segments []*segment, k juno.RecordKind) (juno.Index, bool) {
	for _, s := range slices.Backward(segments) {
		if s.region != nil {
			if notes := s.region.notesOf(k); len(notes) > 0 {
				return notes[len(notes)-1].index, true
			}
		} else if s.summary != nil && s.summary.history[k-juno.RecordHistoryMin].present {
			return s.summary.history[k-juno.RecordHistoryMin].last, true
		}
	}
	return 0, false
}

func errTooLong(path string, entries juno.Index) error {
	return corruptAt(path, 0, fmt.Errorf("%d entries are missing, more than it can hold", entries))
}
