package wal

import (
	"bytes"
	"fmt"
	"iter"
	"slices"
	"sort"

	"juno"
)

// Newest returns the newest state record of a kind, durable or not, and whether there is one. It
// does no I/O. The bytes are shared and must not be changed.
func (l *Log) Newest(k juno.RecordKind) (juno.Record, bool) {
	if !k.Valid() || k.History() {
		return juno.Record{}, false
	}
	v := l.view.Load()
	return v.states[k-juno.RecordKindMin], v.hasState[k-juno.RecordKindMin]
}

// Find returns the first history record of a kind whose index is i or above, or ErrNoRecord. For
// proof records, that is the certificate that covers entry i. It costs one pread, one more if the
// record is longer than 2 KiB, and one more if the segment's index is not in memory.
func (l *Log) Find(k juno.RecordKind, i juno.Index) (juno.Record, error) {
	for r, err := range l.Records(k, i, 0) {
		return r, err
	}
	return juno.Record{}, fmt.Errorf("%w: %v at %d or above", ErrNoRecord, k, i)
}

// Records returns the history records of a kind whose indexes are in [lo, hi), ascending; hi 0
// means no upper limit. Records with the same index come in the order in which they were appended.
// An error ends the sequence, except for the gaps of a Tolerant log (see Options.Tolerant). It sees
// the log as it is at the call, unless new damage or a repair makes it continue in a newer view.
func (l *Log) Records(k juno.RecordKind, lo, hi juno.Index) iter.Seq2[juno.Record, error] {
	v := l.view.Load()
	return func(yield func(juno.Record, error) bool) {
		if !k.Valid() || !k.History() {
			yield(juno.Record{}, fmt.Errorf("%w: %v is no kind of history", ErrNoRecord, k))
			return
		}
		// If it meets new damage, tolerate repeats the read, which must yield no record twice. from
		// is the index of the last record yielded, and seen counts the records yielded with that
		// index. The repeat resumes at from, and skips that many.
		from, seen := lo, 0
		err := l.tolerate(v, func(v *view) error {
			skip := seen
			return l.records(v, k, from, hi, func(r juno.Record, err error) bool {
				switch {
				case err != nil:
					return yield(r, err)
				case r.Index == from && skip > 0:
					skip--
					return true
				case r.Index != from:
					from, seen = r.Index, 0
				}
				seen++
				return (hi == 0 || r.Index < hi) && yield(r, nil)
			})
		})
		if err != nil {
			yield(juno.Record{}, err)
		}
	}
}

// records calls visit for the records of a kind with index lo or above, and with an error for each
// gap among them that begins below hi, until visit returns false.
func (l *Log) records(
	v *view, k juno.RecordKind, lo, hi juno.Index, visit func(juno.Record, error) bool,
) (err error) {
	done := false
	for _, s := range v.segments {
		switch r := s.region; {
		case r != nil && r.first() == s.number():
			done, err = r.records(l, k, lo, hi, visit)
		case r != nil:
			// The region was visited at its first segment.
		case s == v.last() || s.summary.history[k-juno.RecordHistoryMin].reaches(lo):
			done, err = l.segmentRecords(v, s, k, lo, func(r juno.Record) bool {
				return visit(r, nil)
			})
		}
		if done || err != nil {
			break
		}
	}
	return err
}

func (h historyRange) reaches(i juno.Index) bool { return h.present && h.last >= i }

// segmentRecords calls visit for a segment's records of a kind with index lo or above. It stops,
// and sets done, when visit returns false.
func (l *Log) segmentRecords(
	v *view, s *segment, k juno.RecordKind, lo juno.Index, visit func(juno.Record) bool,
) (done bool, err error) {
	h, err := l.acquire(s)
	if err != nil {
		return false, err
	}
	defer l.files.release(h)
	index, end := &v.index, v.end
	if s != v.last() {
		if index, err = h.indexOf(s); err != nil {
			return false, err
		}
		end = s.summary.indexOffset
	}
	marks := index.history[k-juno.RecordHistoryMin]
	n := sort.Search(len(marks), func(n int) bool { return marks[n].index >= lo })
	for _, m := range marks[n:] {
		r, err := s.readRecord(h, k, m.offset, end)
		if err != nil {
			return false, err
		}
		if r.Index != m.index {
			return false, s.corrupt(m.offset,
				fmt.Errorf("%v record about %d, the index says %d", k, r.Index, m.index))
		}
		if !visit(r) {
			return true, nil
		}
	}
	return false, nil
}

// recordReadBytes is the size of the first read of a record, whose length is not known yet. Most
// records are shorter.
const recordReadBytes = 2 << 10

// readRecord reads the record of kind k at offset. end is the offset at which the segment's batches
// end.
func (s *segment) readRecord(h *handle, k juno.RecordKind, offset, end int64) (juno.Record, error) {
	b, err := readRange(h.file, offset, min(offset+recordReadBytes, end))
	if err != nil {
		return juno.Record{}, err
	}
	kind, body, n, err := parseRecord(b, s.seed, offset)
	// The record is longer than the first read, so read it again in full.
	if n > len(b) && int64(n) <= end-offset {
		if b, err = readRange(h.file, offset, offset+int64(n)); err != nil {
			return juno.Record{}, err
		}
		kind, body, _, err = parseRecord(b, s.seed, offset)
	}
	if err == nil && kind != byte(k) {
		err = fmt.Errorf("record of type %#02x, the index says %v", kind, k)
	}
	var r juno.Record
	if err == nil {
		r, err = parseRecordBody(k, body)
	}
	if err != nil {
		return juno.Record{}, s.corrupt(offset, err)
	}
	return r, nil
}

// noteStates copies the state records among records into the view, replacing older ones.
func (v *view) noteStates(records []juno.Record) {
	for _, r := range records {
		if !r.Kind.History() {
			r.Bytes = bytes.Clone(r.Bytes)
			v.states[r.Kind-juno.RecordKindMin], v.hasState[r.Kind-juno.RecordKindMin] = r, true
		}
	}
}

// stateRecords returns the newest state record of each kind.
func (v *view) stateRecords() []juno.Record {
	var records []juno.Record
	for k, has := range v.hasState {
		if has {
			records = append(records, v.states[k])
		}
	}
	return slices.Clip(records)
}
