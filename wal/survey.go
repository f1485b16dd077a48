package wal

import (
	"errors"
	"fmt"
	"slices"

	"juno"
)

// survey builds a region by reading what is left of its segments, in order. It has two problems to
// solve. Entries do not carry their index, so the entries after a hole must be placed, which means
// finding their indexes (place.go). And a hole may hide a truncate, so the entries before it may be
// dead.
type survey struct {
	*region
	options *Options
	before  []*segment // the log's segments before the region
	end     juno.Pos   // the base of the segment after the region; zero if there is none

	// These fields describe the segment that is being read.
	file int32 // its index in region.segments
	b    []byte
	seed seed
	// summary is nil if it is lost, or once the survey has passed the bytes that it covers. In the
	// last segment it may cover only a prefix.
	summary     *summary
	runs        []run                // the summary's runs that have not begun yet
	checkpoints map[int64]checkpoint // the checkpoints of its index, by offset; nil if that is lost

	placed bool // whether the next entry's index is known to be hi+1
	timed  bool // whether the term and time of entry hi are known
	// truncateLost says that a hole since the last placed item may hide a truncate. The field
	// committed is then the lowest index to which that truncate can have gone.
	truncateLost bool
	committed    juno.Index
	passed       int64      // the bytes since the last placed item
	counted      bool       // whether all holes in those bytes are plain, so entries is exact
	entries      juno.Index // the entries counted in those bytes

	// certainUpTo is the last entry that no lost truncate can have discarded, but at most the
	// region's base. If it is below that base, isolate extends the region backward.
	certainUpTo juno.Index
	holes       []recordHole // the holes that may hide history records
	states      []stateAt    // the newest state record of each kind
	err         error
}

// stateAt is a state record with its location.
type stateAt struct {
	juno.Record
	extent
}

// slotsPerSegmentMax bounds what a wrong index can make a survey allocate.
const slotsPerSegmentMax = SegmentBytesMax / 32

// surveyRegion surveys segments[from:to]. The first has a known base.
func surveyRegion(o *Options, segments []*segment, from, to int) (*survey, error) {
	base := segments[from].header.base
	s := &survey{
		region:  &region{lo: base.Index, hi: base.Index, slots: []slot{{hash: base.Hash}}},
		options: o, before: segments[:from], placed: true, certainUpTo: base.Index,
	}
	if to < len(segments) {
		s.end = segments[to].header.base
	}
	for _, member := range segments[from:to] {
		plain := *member
		plain.region = nil
		s.segments = append(s.segments, &plain)
	}
	for n, member := range s.segments {
		if n > 0 && member.header.base.Hash != noHash {
			s.resume(member.header.base)
		}
		s.file = int32(n)
		if err := s.segment(member); err != nil {
			return nil, err
		}
	}
	if s.end.Hash != noHash {
		s.resume(s.end)
	}
	s.findGaps(segments[to:])
	s.b = nil
	return s, s.err
}

// segment surveys one segment of the region.
func (s *survey) segment(member *segment) (err error) {
	if s.b, err = readRemains(s.options.FS, member.path); err != nil {
		return err
	}
	s.seed, s.summary, s.runs, s.checkpoints = member.seed, member.summary, nil, nil
	end := max(int64(len(s.b)), segmentHeaderBytes)
	var index *segmentIndex
	if s.summary != nil {
		end, s.runs = s.summary.indexOffset, s.summary.runs
		index = s.readFooter(member)
	}
	if member.dataEnd > 0 {
		end = member.dataEnd
	}
	// Without a seed or any bytes, the whole segment is one hole.
	items := []item{{offset: segmentHeaderBytes, end: end}}
	if !member.seedLost && len(s.b) > 0 {
		items = scan(s.b, s.seed, end)
		if h, err := parseSegmentHeader(s.b); err != nil || h != member.header {
			s.cause(0, "the header is damaged")
		}
	}
	// A segment that is not the last normally has a footer. If none was found and the file ends
	// with an intact item, an empty hole stands for the missing rest.
	endsWithHole := len(items) > 0 && items[len(items)-1].mark == 0
	if s.summary == nil && member.dataEnd == 0 && !endsWithHole {
		items = append(items, item{offset: end, end: end})
	}
	// Process each hole, and each section of intact items between holes.
	for len(items) > 0 {
		n := 1
		if items[0].mark == 0 {
			s.hole(items[0], index)
		} else {
			for n < len(items) && items[n].mark != 0 {
				n++
			}
			s.section(items[:n])
		}
		items = items[n:]
	}
	s.follow(end)
	return nil
}

// readFooter checks the footer of a segment whose summary is known, and returns its index if that
// is intact.
func (s *survey) readFooter(member *segment) *segmentIndex {
	from, to := s.summary.indexOffset, member.summaryOffset
	if to == 0 {
		return nil // it was never sealed
	}
	size := int64(len(s.b))
	// If the file ends before the footer, the hole at its end is the cause, and the footer gets
	// none of its own.
	if _, err := parseSummary(s.b[min(to, size):], s.seed, to); err != nil && size > from {
		s.cause(min(to, size), "the summary is damaged")
	}
	x, err := parseIndex(s.b[min(from, size):min(to, size)], s.seed, s.summary)
	if err != nil {
		if size >= from {
			s.cause(from, "the index is damaged")
		}
		return nil
	}
	s.checkpoints = map[int64]checkpoint{}
	for _, r := range x.runs() {
		for _, c := range r.checkpoints {
			s.checkpoints[c.offset] = c
		}
	}
	return x
}

// cause records a fault in the segment that is being read, and returns its index in causes. The
// entries found lost from then on are attributed to it.
func (s *survey) cause(offset int64, reason string) int32 {
	d := Damage{File: s.segments[s.file].path, Offset: offset, Reason: reason}
	s.causes = append(s.causes, d)
	return int32(len(s.causes) - 1)
}

// lastCause returns the index of the newest cause. If there is none yet, the entries are missing
// although all bytes are intact, and it records that as the cause.
func (s *survey) lastCause() int32 {
	if len(s.causes) == 0 {
		s.cause(0, "the segment does not end where the next one begins")
	}
	return int32(len(s.causes) - 1)
}

// hole records a range of bytes that cannot be read, and what it may hide. index is the segment's
// index, or nil if that is lost or the hole is an item that take has refused.
func (s *survey) hole(h item, index *segmentIndex) {
	s.follow(h.offset)
	size := int64(len(s.b))
	// footer says that the hole is only a damaged footer: it begins with an index mark right after
	// a batch, and reaches to the end of the file.
	footer := s.summary == nil && h.offset < size && s.b[h.offset] == markIndex && h.end == size &&
		s.b[h.offset-1] == markBatchEnd
	offset, reason := h.offset, fmt.Sprintf("%d bytes fail their checksums", h.end-h.offset)
	switch {
	case size == 0:
		offset, reason = 0, "the file is missing or empty"
	case s.segments[s.file].seedLost:
		offset, reason = 0, "the file is not recognized as this segment"
	case footer:
		reason = "index or summary is damaged"
	case h.end > size || h.offset == size:
		reason = fmt.Sprintf("the file ends early, at byte %d", size)
	case h.end == size && s.summary == nil:
		reason = "the rest of the file is damaged or missing"
	}
	cause := s.cause(offset, reason)
	// The index of the next entry is unknown from here on. Count what lies between the last placed
	// item and the next one, for the method place.
	if s.placed {
		s.passed, s.counted, s.entries = 0, true, 0
	}
	s.placed, s.timed = false, false
	s.passed += h.end - h.offset
	s.counted = s.counted && h.plain
	if h.oneEntry {
		s.entries++
	}
	if h.plain {
		return
	}
	// A summary lists every run, so a hole that it covers hides no unknown truncate.
	covered := s.summary != nil && h.end <= s.summary.indexOffset
	if !covered {
		s.follow(h.end)
		s.assumeTruncateLost()
	}
	if !footer {
		s.noteHole(h, cause, covered, index)
	}
}

// assumeTruncateLost records that a hole may hide a truncate, and works out how far back that could
// go. Committed entries are never truncated, so it cannot go below the entry of an earlier proof
// record, or below Options.Held if the region already passes through that position.
func (s *survey) assumeTruncateLost() {
	s.placed = false
	if s.truncateLost {
		return
	}
	s.truncateLost = true
	s.committed, _ = newestHistory(s.before, juno.RecordProof)
	if proofs := s.history[juno.RecordProof-juno.RecordHistoryMin]; len(proofs) > 0 {
		s.committed = proofs[len(proofs)-1].index
	}
	if held := s.options.Held; s.holds(held) {
		s.committed = max(s.committed, held.Index)
	}
}

// holds reports whether the region is known to pass through the position p.
func (s *survey) holds(p juno.Pos) bool {
	return p.Hash != noHash && s.lo <= p.Index && p.Index <= s.hi && s.slot(p.Index).hash == p.Hash
}

// follow uses the positions that the summary states for the bytes up to offset. The summary has the
// offset and the first index of each run, and the tip at the end of the batches. follow calls
// resume for each of those positions that the survey has now reached.
//
// If offset is after a hole, such a position places the next entry only if it lies exactly at
// offset. Otherwise more entries may be lost between the position and offset.
func (s *survey) follow(offset int64) {
	placed := s.placed
	for ; len(s.runs) > 0 && s.runs[0].start <= offset; s.runs = s.runs[1:] {
		r := &s.runs[0]
		s.resume(juno.Pos{Index: r.first - 1, Hash: s.checkpoints[r.start].before})
		s.placed, s.counted = placed || r.start == offset, false
	}
	if s.summary != nil && offset >= s.summary.indexOffset {
		s.resume(s.summary.tip)
		s.placed, s.counted = placed || offset == s.summary.indexOffset, false
		s.summary = nil
	}
}

// resume continues the survey at a position, whose hash may be unknown. It drops the slots after
// that position, which are dead, and adds lost slots if entries before it are missing.
func (s *survey) resume(at juno.Pos) {
	// If the position's hash matches what the region has there, no lost truncate has changed the
	// entries up to it. Otherwise all uncommitted entries are suspect.
	if s.truncateLost && !s.holds(at) {
		s.certainUpTo = min(s.certainUpTo, s.committed)
		s.markSuspect(s.committed)
	}
	s.truncateLost, s.placed = false, true
	switch {
	case at.Index < s.lo:
		// A truncate has gone below the region, so the region now begins there.
		s.lo, s.slots = at.Index, []slot{{}}
	case at.Index-s.lo > juno.Index(len(s.segments))*slotsPerSegmentMax:
		s.err = errTooLong(s.segments[s.file].path, at.Index-s.lo)
		return
	case at.Index <= s.hi:
		// The position is within the region, so the slots after it are dead.
		s.slots = s.slots[:at.Index-s.lo+1]
	default:
		// The entries up to the position are missing.
		lost := slot{cause: s.lastCause(), extent: extent{file: s.file}}
		s.slots = append(s.slots, slices.Repeat([]slot{lost}, int(at.Index-s.hi))...)
	}
	s.hi = at.Index
	s.anchor(at.Hash)
}

// anchor sets the hash of the last slot to one that the segment states, unless that is zero. If the
// entries gave another hash, all entries of the region become suspect.
func (s *survey) anchor(hash juno.Hash) {
	if hash == noHash {
		return
	}
	if have := s.slot(s.hi).hash; have != noHash && have != hash {
		s.cause(0, fmt.Sprintf("its entries do not lead to the chain hash at entry %d", s.hi))
		s.markSuspect(s.lo)
	}
	s.slot(s.hi).hash = hash
}

// markSuspect forgets the hashes of the entries after an index, and makes those entries unreadable
// until they are proven.
func (s *survey) markSuspect(after juno.Index) {
	for i := max(after, s.lo) + 1; i <= s.hi; i++ {
		at := s.slot(i)
		at.hash, at.suspect = noHash, at.state == slotRelative
		if at.state == slotReadable {
			at.state, at.cause = slotSuspect, s.lastCause()
		}
	}
}

// section processes intact items with no hole between them. After a hole, it first tries to place
// them.
func (s *survey) section(items []item) {
	s.follow(items[0].offset)
	if !s.placed {
		// A truncate states its own position, so only the items before it need placing.
		n := 0
		for n < len(items) && items[n].mark != typeTruncate {
			n++
		}
		if at, ok := s.place(items[:n]); ok {
			s.resume(at)
		}
	}
	for _, it := range items {
		s.follow(it.offset)
		if err := s.take(it); err != nil {
			s.hole(item{offset: it.offset, end: it.end}, nil)
		}
	}
}

// take processes one intact item. It returns an error if the writer cannot have written the item,
// which then counts as a hole.
func (s *survey) take(it item) error {
	at := extent{offset: it.offset, bytes: int32(it.end - it.offset), file: s.file}
	if !s.placed {
		s.passed += int64(at.bytes)
	}
	switch {
	case it.mark == markTrailer && s.placed:
		s.anchor(s.trailer(it))
	case it.mark == typeTruncate:
		d := juno.NewDecoder(s.body(it))
		to := d.Pos()
		if err := d.Done(); err != nil {
			return err
		}
		s.resume(to)
	case isStateOrHistory(it.mark):
		return s.takeRecord(it, at)
	case isEntry(it.mark) && s.placed:
		return s.takeEntry(it, at)
	case isEntry(it.mark):
		s.entries++
	}
	return nil
}

func (s *survey) trailer(it item) juno.Hash { return juno.Hash(s.b[it.offset+1:]) }

func (s *survey) body(it item) []byte {
	_, head := uvarint(s.b[it.offset+1:])
	return s.b[it.offset+1+int64(head) : it.end-checksumBytes]
}

// takeRecord adds an intact state or history record to the survey.
func (s *survey) takeRecord(it item, at extent) error {
	r, err := parseRecordBody(juno.RecordKind(it.mark), s.body(it))
	if err != nil {
		return err
	}
	if !r.Kind.History() {
		s.states = slices.DeleteFunc(s.states, func(old stateAt) bool { return old.Kind == r.Kind })
		r.Bytes = slices.Clone(r.Bytes)
		s.states = append(s.states, stateAt{r, at})
		return nil
	}
	notes := &s.history[r.Kind-juno.RecordHistoryMin]
	if n := len(*notes); n > 0 && (*notes)[n-1].index > r.Index {
		return errors.New("record out of order")
	}
	*notes = append(*notes, recordRef{at, r.Index})
	return nil
}

// takeEntry adds a slot for an intact entry whose index is known to be s.hi+1.
func (s *survey) takeEntry(it item, at extent) error {
	// If the entry is a checkpoint, the segment's index has the hash before it. Otherwise the
	// lookup gives zero, which anchor ignores.
	s.anchor(s.checkpoints[it.offset].before)
	before := s.slot(s.hi)
	e := juno.Entry{Index: s.hi + 1}
	// Without a known term and time before it, a short-form entry is parsed against zero. Its time
	// is then the distance from the previous entry, as slotRelative requires.
	if s.timed {
		e.Term, e.Time = before.term, before.time
	}
	if err := parseEntryRecord(&e, it.mark, s.body(it)); err != nil {
		return err
	}
	s.timed = s.timed || it.mark&^typeEntryMask == typeLong
	next := slot{extent: at, term: e.Term, time: e.Time, state: slotReadable}
	if !s.timed {
		next.state, next.cause = slotRelative, s.lastCause()
	} else if before.hash != noHash {
		next.hash = e.ChainHash(before.hash)
	}
	s.slots, s.hi = append(s.slots, next), e.Index
	return nil
}
