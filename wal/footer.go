package wal

import (
	"encoding/binary"
	"fmt"

	"juno"
)

// A segment that is full, or long when the log is closed, is sealed by an index and a summary after
// the last batch, and ends there. [Log.Drop], [Log.Fence] and the handling of damage can seal a
// segment too:
//
//	index   0 1 0xEA
//	        1 4 length of the body
//	          m body: the checkpoints of each run: for each run, number of checkpoints (uvarint)
//	            and for each: index and offset (uvarint each, minus the previous one in
//	            the run) and the chain hash before its entry (32);
//	            then the history records: number of kinds (uvarint), for each kind, ascending:
//	            kind (1), number of records (uvarint), for each: index and offset (uvarint each,
//	            minus the previous one of the kind)
//	          4 checksum of all before
//	summary   m body: offset of the index (4), index and chain hash of the tip (8, 32),
//	            number of runs (uvarint) and for each, first and last index and offset of its
//	            first and after its last entry (uvarint each);
//	            state records: number (uvarint), for each, ascending by kind: kind (1), offset
//	            (uvarint); history: number of kinds (uvarint), for each, ascending: kind (1),
//	            index of the first and of the last record (uvarint each)
//	          4 length of the body
//	          4 checksum of body and length
//	          1 0xFE
//
// A run is a sequence of entries in one segment without a truncate between them. Its first index
// tells how far the log had been truncated before it.

// appendFooter appends the index and the summary that end a sealed segment. base is the offset of
// b[0] in the segment.
func appendFooter(b []byte, s seed, base int64, x *segmentIndex, tip juno.Pos) []byte {
	from := len(b)
	b = append(b, markIndex, 0, 0, 0, 0)
	b = appendIndexBody(b, x)
	binary.BigEndian.PutUint32(b[from+1:], uint32(len(b)-from-indexFrameBytes))
	b = s.appendSum(b, from, base)

	return appendSummary(b, s, base, x.summarize(base+int64(from), tip))
}

func appendSummary(b []byte, s seed, base int64, sum *summary) []byte {
	from := len(b)
	b = appendSummaryBody(b, sum)
	b = juno.AppendU32(b, uint32(len(b)-from))
	return append(s.appendSum(b, from, base), markSummaryEnd)
}

// appendIndexBody appends the checkpoints of each run, and then the locations of the history
// records. Indexes and offsets are stored as differences from the previous ones.
func appendIndexBody(b []byte, x *segmentIndex) []byte {
	for _, r := range x.runs() {
		b = juno.AppendUvarint(b, uint64(len(r.checkpoints)))
		var before checkpoint
		for _, c := range r.checkpoints {
			b = juno.AppendUvarint(b, uint64(c.index-before.index))
			b = juno.AppendUvarint(b, uint64(c.offset-before.offset))
			b = append(b, c.before[:]...)
			before = c
		}
	}
	return appendHistory(b, &x.history)
}

func appendHistory(b []byte, history *[historyKinds][]mark) []byte {
	kinds := 0
	for _, marks := range history {
		if len(marks) > 0 {
			kinds++
		}
	}
	b = juno.AppendUvarint(b, uint64(kinds))
	for k, marks := range history {
		if len(marks) == 0 {
			continue
		}
		b = append(b, byte(k)+byte(juno.RecordHistoryMin))
		b = juno.AppendUvarint(b, uint64(len(marks)))
		var before mark
		for _, m := range marks {
			b = juno.AppendUvarint(b, uint64(m.index-before.index))
			b = juno.AppendUvarint(b, uint64(m.offset-before.offset))
			before = m
		}
	}
	return b
}

func appendSummaryBody(b []byte, s *summary) []byte {
	b = juno.AppendU32(b, uint32(s.indexOffset))
	b = juno.AppendPos(b, s.tip)
	b = juno.AppendUvarint(b, uint64(len(s.runs)))
	for _, r := range s.runs {
		b = juno.AppendUvarint(b, uint64(r.first))
		b = juno.AppendUvarint(b, uint64(r.last))
		b = juno.AppendUvarint(b, uint64(r.start))
		b = juno.AppendUvarint(b, uint64(r.end))
	}
	states := 0
	for _, offset := range s.states {
		if offset != 0 {
			states++
		}
	}
	b = juno.AppendUvarint(b, uint64(states))
	for k, offset := range s.states {
		if offset != 0 {
			b = append(b, byte(k)+byte(juno.RecordKindMin))
			b = juno.AppendUvarint(b, uint64(offset))
		}
	}
	kinds := 0
	for _, h := range s.history {
		if h.present {
			kinds++
		}
	}
	b = juno.AppendUvarint(b, uint64(kinds))
	for k, h := range s.history {
		if h.present {
			b = append(b, byte(k)+byte(juno.RecordHistoryMin))
			b = juno.AppendUvarint(b, uint64(h.first))
			b = juno.AppendUvarint(b, uint64(h.last))
		}
	}
	return b
}

// parseSummaryFrame reads the last bytes of a sealed segment, and returns the length of the
// summary body before them.
func parseSummaryFrame(b []byte) (bodyBytes int, err error) {
	if len(b) != summaryFrameBytes {
		return 0, fmt.Errorf("summary of %d bytes", len(b))
	}
	if end := b[summaryFrameBytes-1]; end != markSummaryEnd {
		return 0, fmt.Errorf("segment ends with %#02x, want %#02x", end, markSummaryEnd)
	}
	return int(binary.BigEndian.Uint32(b)), nil
}

// parseSummary reads a summary with its frame. offset is the offset of b[0] in the segment.
func parseSummary(b []byte, s seed, offset int64) (*summary, error) {
	n := len(b) - summaryFrameBytes
	if n < 0 {
		return nil, fmt.Errorf("summary of %d bytes", len(b))
	}
	bodyBytes, err := parseSummaryFrame(b[n:])
	if err != nil {
		return nil, err
	}
	if bodyBytes != n {
		return nil, fmt.Errorf("summary of %d bytes says that it has %d", n, bodyBytes)
	}
	if err := s.check(offset, b, n+4); err != nil {
		return nil, fmt.Errorf("summary: %w", err)
	}
	d := juno.NewDecoder(b[:n])
	sum := parseSummaryBody(d, offset)
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("summary: %w", err)
	}
	return sum, nil
}

// parseSummaryBody reads the body of a summary that begins at offset in its segment.
func parseSummaryBody(d *juno.Decoder, offset int64) *summary {
	sum := &summary{indexOffset: int64(d.U32()), tip: d.Pos()}
	if sum.indexOffset > offset {
		d.Fail("index at %d, after the summary at %d", sum.indexOffset, offset)
	}
	// Runs must lie between the segment's header and its index, in order and without overlap. at is
	// where the previous run ends.
	at := int64(segmentHeaderBytes)
	for range d.Count(d.Rest()) {
		r := run{first: juno.Index(d.Uvarint()), last: juno.Index(d.Uvarint())}
		r.start, r.end = int64(d.Uvarint()), int64(d.Uvarint())
		if r.first == 0 || r.first > r.last || r.start < at || r.end <= r.start ||
			r.end > sum.indexOffset {
			d.Fail("run of entries %d to %d at bytes %d to %d", r.first, r.last, r.start, r.end)
		}
		if d.Err() != nil {
			break
		}
		at = r.end
		sum.runs = append(sum.runs, r)
	}
	parseStates(d, sum)
	parseHistoryRanges(d, sum)
	return sum
}

// parseStates reads the offsets of the state records in a summary. Their kinds must ascend.
func parseStates(d *juno.Decoder, sum *summary) {
	before := juno.RecordKindMin - 1
	for range d.Count(stateKinds) {
		kind, offset := juno.RecordKind(d.U8()), d.Uvarint()
		if kind <= before || kind >= juno.RecordHistoryMin || offset == 0 ||
			offset >= uint64(sum.indexOffset) {
			d.Fail("state record of %v at byte %d", kind, offset)
		}
		if d.Err() != nil {
			return
		}
		sum.states[kind-juno.RecordKindMin], before = int64(offset), kind
	}
}

// parseHistoryRanges reads, for each kind of history record in a summary, its first and last index.
// The kinds must ascend.
func parseHistoryRanges(d *juno.Decoder, sum *summary) {
	before := juno.RecordHistoryMin - 1
	for range d.Count(historyKinds) {
		kind := juno.RecordKind(d.U8())
		h := historyRange{true, juno.Index(d.Uvarint()), juno.Index(d.Uvarint())}
		if kind <= before || kind > juno.RecordKindMax || h.first > h.last {
			d.Fail("history of %v from %d to %d", kind, h.first, h.last)
		}
		if d.Err() != nil {
			return
		}
		sum.history[kind-juno.RecordHistoryMin], before = h, kind
	}
}

// parseIndex reads the index of a sealed segment. b holds the bytes from sum.indexOffset up to the
// summary.
func parseIndex(b []byte, s seed, sum *summary) (*segmentIndex, error) {
	n := len(b) - checksumBytes
	if n < indexFrameBytes || b[0] != markIndex ||
		int64(binary.BigEndian.Uint32(b[1:])) != int64(n-indexFrameBytes) {
		return nil, fmt.Errorf("no index of %d bytes", len(b))
	}
	if err := s.check(sum.indexOffset, b, n); err != nil {
		return nil, fmt.Errorf("index: %w", err)
	}
	d := juno.NewDecoder(b[indexFrameBytes:n])
	x := &segmentIndex{states: sum.states}
	for _, r := range sum.runs {
		r.checkpoints = parseCheckpoints(d, &r)
		// Close the previous run, so that the last one ends up as the open run.
		x.truncate()
		x.open = r
	}
	for range d.Count(historyKinds) {
		kind := juno.RecordKind(d.U8())
		if !kind.Valid() || !kind.History() || x.history[kind-juno.RecordHistoryMin] != nil {
			d.Fail("history of %v", kind)
			break
		}
		x.history[kind-juno.RecordHistoryMin] = parseMarks(d, sum.indexOffset)
	}
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("index: %w", err)
	}
	return x, nil
}

// checkpointBytesMin is the smallest size of a checkpoint in an index.
const checkpointBytesMin = 2 + juno.HashBytes

// parseCheckpoints reads the checkpoints of the run r from an index.
func parseCheckpoints(d *juno.Decoder, r *run) []checkpoint {
	count := d.Count(d.Rest() / checkpointBytesMin)
	list := make([]checkpoint, 0, count)
	var c checkpoint
	for range count {
		c.index += juno.Index(d.Uvarint())
		c.offset += int64(d.Uvarint())
		c.before = d.Hash()
		// The first checkpoint must be the run's first entry, and the others must ascend.
		good := c.index > r.first && c.offset > r.start
		if len(list) == 0 {
			good = c.index == r.first && c.offset == r.start
		} else if last := &list[len(list)-1]; c.index <= last.index || c.offset <= last.offset {
			good = false
		}
		if !good || c.index > r.last || c.offset >= r.end {
			d.Fail("checkpoint at entry %d, byte %d", c.index, c.offset)
			return nil
		}
		list = append(list, c)
	}
	if count == 0 {
		d.Fail("run of entries %d to %d without a checkpoint", r.first, r.last)
	}
	return list
}

// parseMarks reads the locations of the history records of one kind from an index. Their offsets
// must ascend, and lie before end. Each takes at least two bytes.
func parseMarks(d *juno.Decoder, end int64) []mark {
	count := d.Count(d.Rest() / 2)
	list := make([]mark, 0, count)
	var m mark
	for range count {
		m.index += juno.Index(d.Uvarint())
		step := d.Uvarint()
		if step == 0 || step >= uint64(end-m.offset) {
			d.Fail("record at byte %d after %d", step, m.offset)
			return nil
		}
		m.offset += int64(step)
		list = append(list, m)
	}
	return list
}
