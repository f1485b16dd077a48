package wal

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/sys/vfs"
)

// rewriteBatchBytes is the length of the batches in a rewritten segment. Each batch ends with a
// chain hash, so short batches limit the reach of later damage.
const rewriteBatchBytes = 32 << 10

// share is the content of one rewritten segment: its part of the live entries and history records.
type share struct {
	old     *segment    // the segment that it replaces
	last    juno.Index  // its last entry; it begins after the previous share's
	history []recordRef // its history records, if old is in a region
}

// repairable finds the first region that can be rewritten, and returns a share for each segment to
// rewrite, or nil.
//
// A rewritten segment leaves out dead entries. If a region ends with dead entries, the next segment
// has a base that will no longer exist. So that segment is rewritten too, and so are the following
// ones, up to the one with the truncate.
func (v *view) repairable(segmentBytes int64) []share {
	for _, r := range v.regions() {
		var shares []share
		// whole says that no entry or hash is missing in the regions so far. live says that the
		// base of segment n is a live entry, so the rewrite can stop before that segment.
		whole, live := true, true
		for n := r.first(); whole && (n == r.first() || !live) && n <= v.last().number(); {
			s := v.segment(n)
			if s.region == nil {
				shares = append(shares, share{old: s, last: v.liveBefore(n + 1)})
				n++
			} else {
				more := s.region.shares(v, segmentBytes)
				shares, whole = append(shares, more...), more != nil
				n += uint64(len(s.region.segments))
			}
			live = n <= v.last().number() && v.segment(n).header.base.Index == v.liveBefore(n)
		}
		if whole {
			return shares
		}
	}
	return nil
}

// shares divides a region's live entries and records among its segments. It returns nil if an entry
// or a hash is still missing. An entry that was not taken from an offer stays in its segment, so
// that a crash between two renames loses nothing.
func (r *region) shares(v *view, segmentBytes int64) []share {
	r.mu.RLock()
	defer r.mu.RUnlock()
	live, total := v.live(r), int64(0)
	// An entry that is intact in a file stays in that file, and the entries must stay in order. So
	// limit[i-r.lo] is the last segment that entry i may go to: the segment of the first entry from
	// i on that is intact in a file. An offered entry (s.spilled) is in no segment yet.
	limit := make([]int32, live-r.lo+2)
	limit[live-r.lo+1] = int32(len(r.segments) - 1)
	for i := live; i > r.lo; i-- {
		s := r.slot(i)
		if s.state != slotReadable || s.hash == noHash || r.slot(i-1).hash == noHash {
			return nil
		}
		total += int64(s.bytes)
		limit[i-r.lo] = s.file
		if s.spilled {
			limit[i-r.lo] = limit[i-r.lo+1]
		}
	}
	// An offered entry goes into the present segment until that is full, and then into the next, as
	// far as limit allows.
	shares := make([]share, len(r.segments))
	segmentBytes = max(segmentBytes, total/int64(len(shares)))
	file, filled := int32(0), int64(0)
	for i := r.lo + 1; i <= live; i++ {
		if s, next := r.slot(i), limit[i-r.lo]; !s.spilled && next > file {
			file, filled = next, 0
		} else if filled >= segmentBytes && next > file {
			file, filled = file+1, 0
		}
		filled += int64(r.slot(i).bytes)
		shares[file].last = i
	}
	// A segment that got no entry ends where the previous one does.
	last := v.liveBefore(r.first())
	for n := range shares {
		last = max(last, shares[n].last)
		shares[n].old, shares[n].last = v.segment(r.first()+uint64(n)), last
	}
	for _, notes := range r.history {
		shareHistory(shares, notes)
	}
	return shares
}

// shareHistory distributes the history records of one kind among the shares, keeping their order.
// An intact record stays in its segment. An offered record goes to the segment that has its entry,
// as far as the neighbouring records allow.
func shareHistory(shares []share, notes []recordRef) {
	// The first pass goes backward, and chooses a segment for each record. limit is the last
	// segment that the record may go to. The second pass goes forward, and moves a record to a
	// later segment where the order requires it.
	files, limit := make([]int32, len(notes)), int32(len(shares)-1)
	for n, at := range slices.Backward(notes) {
		if !at.spilled {
			limit = at.file
		}
		for at.spilled && limit > 0 && shares[limit-1].last >= at.index {
			limit--
		}
		files[n] = limit
		if !at.spilled {
			files[n] = at.file
		}
	}
	file := int32(0)
	for n, at := range notes {
		file = max(file, files[n])
		shares[file].history = append(shares[file].history, at)
	}
}

// repairOne rewrites the segments that repairable returns, and returns their damage. It returns nil
// if nothing can be rewritten.
func (l *Log) repairOne(v *view, keep []juno.Record) (repaired []Damage, err error) {
	if _, err := l.offer(v, Patch{Records: keep}); err != nil {
		return nil, err
	}
	shares := v.repairable(l.options.SegmentBytes)
	if shares == nil {
		return nil, nil
	}
	// The last segment cannot be replaced while it is appended to, so seal it first.
	if shares[len(shares)-1].old == v.last() {
		roll := func() error { return l.roll(l.view.Load().last().header.oldest) }
		if err := l.change(roll); err != nil {
			return nil, err
		}
		return l.repairOne(l.view.Load(), keep)
	}
	var fresh []*segment
	defer func() {
		for _, s := range fresh {
			if err != nil {
				// If this fails, the next Open removes the file.
				_ = l.options.FS.Remove(s.path + temporarySuffix)
			}
		}
	}()
	base, after := shares[0].old.header.base, v.liveBefore(shares[0].old.number())
	for _, sh := range shares {
		// Until the rewrite succeeds, the old segment stands in for the new one, so that the
		// deferred function also removes a half-written file.
		fresh = append(fresh, sh.old)
		s, err := l.rewrite(v, sh, base, after)
		if err != nil {
			return nil, err
		}
		fresh[len(fresh)-1], base, after = s, s.summary.tip, sh.last
		if r := sh.old.region; r != nil && r.first() == sh.old.number() {
			repaired = append(repaired, r.found...)
		}
	}
	if next := v.segment(fresh[len(fresh)-1].number() + 1); base != next.header.base {
		return nil, fmt.Errorf("%w: the repaired segment ends at %v, and %s begins at %v",
			ErrDiverged, base, next.path, next.header.base)
	}
	return repaired, l.install(shares, fresh)
}

// install renames the rewritten segments over the old ones, from the last to the first. That order
// is safe against a crash in between: an old segment whose successor begins below its end counts as
// truncated there, and as damaged.
func (l *Log) install(shares []share, fresh []*segment) error {
	l.writing.Lock()
	defer l.writing.Unlock()
	if err := l.usable(); err != nil {
		return err
	}
	v, fsys := l.view.Load(), l.options.FS
	// Start over if the segments have changed while they were rewritten.
	from := slices.Index(v.segments, shares[0].old)
	for n, sh := range shares {
		if from < 0 || v.segments[from+n] != sh.old {
			return errReplaced
		}
	}
	segments := slices.Clone(v.segments)
	for n, s := range slices.Backward(fresh) {
		s.edition = l.files.replace(s.number())
		segments[from+n] = s
		if err := fsys.Rename(s.path+temporarySuffix, s.path); err != nil {
			return l.fail(err)
		}
		if err := fsys.SyncDir(l.options.Dir); err != nil {
			return l.fail(err)
		}
	}
	l.replaceView(v.with(segments))
	return nil
}

// rewrite writes a share as a sealed segment that begins at base, under its temporary name. after
// is the last live entry before the share. If it is below base, the segment begins with a truncate.
func (l *Log) rewrite(v *view, sh share, base juno.Pos, after juno.Index) (*segment, error) {
	records, err := l.recordsOf(v, sh)
	if err != nil {
		return nil, err
	}
	cut := base
	if after < base.Index {
		if cut, err = l.cutAt(v, after); err != nil {
			return nil, err
		}
	}
	h := sh.old.header
	h.base = base
	l.writing.Lock() // the writer reads from the same Options.Entropy
	h.salt, err = l.options.salt()
	l.writing.Unlock()
	if err != nil {
		return nil, err
	}
	f, err := createAnew(l.options.FS, sh.old.path+temporarySuffix)
	if err != nil {
		return nil, err
	}
	w := segmentWriter{file: f, records: records}
	w.begin(&h, v.stateRecords(), cut)
	if after < sh.last {
		err = l.ascend(v, after+1, sh.last+1, false, w.add)
	}
	if err = errors.Join(err, w.seal(), f.Close()); err != nil {
		return nil, err
	}
	s, err := readSealed(l.options.FS, f.Name())
	if err != nil {
		return nil, err
	}
	s.path = sh.old.path
	return s, nil
}

// cutAt returns the position of an entry to which the log was truncated.
func (l *Log) cutAt(v *view, i juno.Index) (juno.Pos, error) {
	if hash := l.hashBefore(v, i+1); hash != noHash {
		return juno.Pos{Index: i, Hash: hash}, nil
	}
	return l.posIn(v, i)
}

// recordsOf reads the history records of a share, sorted by index.
func (l *Log) recordsOf(v *view, sh share) (all []juno.Record, err error) {
	for _, n := range sh.history {
		r, err := sh.old.region.readHistory(l, n)
		if err != nil {
			return nil, err
		}
		all = append(all, r)
	}
	// A segment outside every region is intact, so its records come from its own index.
	for k := juno.RecordHistoryMin; k <= juno.RecordKindMax && sh.old.region == nil; k++ {
		_, err := l.segmentRecords(v, sh.old, k, 0, func(r juno.Record) bool {
			r.Bytes = slices.Clone(r.Bytes) // do not keep the whole read buffer alive
			all = append(all, r)
			return true
		})
		if err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(all, func(a, b juno.Record) int { return cmp.Compare(a.Index, b.Index) })
	return all, nil
}

// segmentWriter writes a whole segment from entries and history records.
type segmentWriter struct {
	file    vfs.File
	records []juno.Record // the records still to be written, by index
	encoder encoder
	entries []juno.Entry // the entries of the next batch
	bytes   int          // an upper bound of their encoded size
	buf     []byte
	err     error
}

// begin writes the header and the first batch, which holds the state records. If cut is not the
// segment's base, it adds a batch that truncates the log to cut.
func (w *segmentWriter) begin(h *segmentHeader, states []juno.Record, cut juno.Pos) {
	w.encoder = encoder{seed: seedOf(h.salt), end: segmentHeaderBytes, tip: h.base}
	b := w.encoder.batch(appendSegmentHeader(nil, h), &Batch{Records: states}, h.base, 0)
	if cut != h.base {
		b = w.encoder.batch(b, &Batch{}, cut, w.encoder.end)
	}
	w.write(b)
}

func (w *segmentWriter) write(b []byte) {
	if w.err == nil {
		_, w.err = w.file.Write(b)
	}
	w.buf = b[:0]
}

// add collects an entry for the next batch, and writes that batch once it is long enough. It
// reports whether writing can go on.
func (w *segmentWriter) add(c juno.Chained) bool {
	w.entries = append(w.entries, c.Entry)
	w.bytes += recordBytesAtMost(len(c.Payload))
	if w.bytes >= rewriteBatchBytes {
		w.flush(c.Index)
	}
	return w.err == nil
}

// flush writes the collected entries, and the records with an index of at most upTo.
func (w *segmentWriter) flush(upTo juno.Index) {
	for {
		n, size := 0, 0
		for ; n < len(w.records) && w.records[n].Index <= upTo && size < rewriteBatchBytes; n++ {
			size += recordBytesAtMost(len(w.records[n].Bytes))
		}
		if n+len(w.entries) == 0 {
			return
		}
		b := Batch{Entries: w.entries, Records: w.records[:n]}
		w.write(w.encoder.batch(w.buf, &b, w.encoder.tip, w.encoder.end))
		w.entries, w.bytes, w.records = w.entries[:0], 0, w.records[n:]
	}
}

// seal writes the remaining entries and records and the footer, and syncs the file.
func (w *segmentWriter) seal() error {
	w.flush(^juno.Index(0))
	e := &w.encoder
	w.write(appendFooter(w.buf, e.seed, e.end, &e.index, e.tip))
	if w.err != nil {
		return w.err
	}
	return w.file.Sync()
}
