package wal

import (
	"errors"
	"fmt"
	"io/fs"

	"juno"
	"juno/internal/sys/vfs"
)

// newSegment is a segment that was just created, with the state that the writer needs to append to
// it.
type newSegment struct {
	segment   *segment
	encoder   encoder
	allocated int64
}

// createSegment creates a segment whose first batch holds the given state records. The file gets
// its name only when all of it is durable. A crash before that leaves a temporary file, which Open
// removes.
func createSegment(o *Options, h *segmentHeader, states []juno.Record) (*newSegment, error) {
	path := segmentPath(o.Dir, h.number)
	g := &newSegment{segment: &segment{path: path, header: *h, seed: seedOf(h.salt)}}
	g.encoder = encoder{seed: g.segment.seed, end: segmentHeaderBytes, tip: h.base}
	b := appendSegmentHeader(nil, h)
	b = g.encoder.batch(b, &Batch{Records: states}, h.base, 0)
	g.allocated = max(min(allocateBytes, o.SegmentBytes), int64(len(b)))

	temporary := path + temporarySuffix
	if err := o.FS.Remove(temporary); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	f, err := o.FS.Create(temporary)
	if err != nil {
		return nil, err
	}
	err = f.Allocate(g.allocated)
	if err == nil {
		_, err = f.WriteAt(b, 0)
	}
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	if err := o.FS.Rename(temporary, path); err != nil {
		return nil, err
	}
	return g, o.FS.SyncDir(o.Dir)
}

// roll seals the last segment and begins the next. oldest goes into the new header as the oldest
// segment of the log; Drop raises it.
func (l *Log) roll(oldest uint64) error {
	if l.durableEnd != l.encoder.end {
		if err := l.sync(); err != nil {
			return err
		}
	}
	if err := l.seal(); err != nil {
		return err
	}
	// The next segment must not be begun in a directory that has replaced this one.
	if err := checkPath(l.options.FS, l.file.file); err != nil {
		return err
	}
	return l.begin(oldest)
}

// seal writes the footer, which is the index and the summary, after the last batch. A crash during
// seal leaves all batches and perhaps part of the footer, which Open removes. A crash after seal
// leaves a sealed segment without a successor, and Open then begins one.
func (l *Log) seal() error {
	end := l.encoder.end
	footer := appendFooter(nil, l.encoder.seed, end, &l.encoder.index, l.encoder.tip)
	if _, err := l.file.file.WriteAt(footer, end); err != nil {
		return err
	}
	// Free the preallocated space: readers find the summary at the end of the file.
	if err := l.file.file.Truncate(end + int64(len(footer))); err != nil {
		return err
	}
	return l.file.file.Sync()
}

// begin creates the segment after the last one, which is sealed, and directs writes to it.
func (l *Log) begin(oldest uint64) error {
	last := l.view.Load().last()
	sealed, err := readSealed(l.options.FS, last.path)
	if l.options.Tolerant && l.unrecovered == nil && (err != nil || sealed.header != last.header) {
		// The sealed file does not read back as it was written. Take its summary from the encoder
		// instead, so that writing can continue. A scrub will find the damage. This does not apply
		// while Mend recovers the log, during which l.unrecovered is still set. A failure to read
		// the file then fails Mend.
		sealed, err = last.sealedBy(&l.encoder), nil
	}
	if err != nil {
		return err
	}
	if sealed.summary.tip != l.encoder.tip {
		panic(fmt.Sprintf("wal: sealed %s at %v, read back %v",
			sealed.path, l.encoder.tip, sealed.summary.tip))
	}
	return l.beginAfter(sealed, oldest)
}

// sealedBy returns a copy of s as it is after sealing, computed from the encoder without reading
// the file.
func (s *segment) sealedBy(e *encoder) *segment {
	sealed := *s
	sealed.summary = e.index.summarize(e.end, e.tip)
	sealed.bytes = e.end + int64(len(appendFooter(nil, e.seed, e.end, &e.index, e.tip)))
	sealed.summaryOffset = sealed.bytes - int64(len(appendSummary(nil, e.seed, 0, sealed.summary)))
	return &sealed
}

// beginAfter does the work of begin, given the last segment, which is sealed or damaged.
func (l *Log) beginAfter(sealed *segment, oldest uint64) error {
	v := *l.view.Load()
	salt, err := l.options.salt()
	if err != nil {
		return err
	}
	h := segmentHeader{
		number: sealed.number() + 1, oldest: oldest, cluster: l.cluster,
		base: l.encoder.tip, salt: salt, fences: max(l.options.fences(), sealed.header.fences),
	}
	g, err := createSegment(&l.options, &h, v.stateRecords())
	if err != nil {
		return err
	}
	// Keep the sealed segment's index in memory. There is no open file if the segment was found
	// damaged at Open.
	if l.file != nil {
		index := l.encoder.index
		l.file.setIndex(&index)
		l.files.dropIndexes(sealed.number())
		l.files.release(l.file)
	}
	if err := l.openForWriting(g.segment, g.encoder, g.allocated); err != nil {
		return err
	}
	l.firstBatchEnd, l.durableEnd = g.encoder.end, g.encoder.end

	// Older views share the slice of segments, so build a new one.
	segments := make([]*segment, 0, len(v.segments)+1)
	segments = append(segments, v.segments[:len(v.segments)-1]...)
	v.segments = append(segments, sealed, g.segment)
	// The run that was being appended to has ended with its segment.
	if v.growing.first != 0 {
		v.spans = appendSpan(v.spans, v.growing)
	}
	v.index = segmentIndex{}
	v.grow(&l.encoder)
	l.view.Store(&v)
	// Sync TIP, which names the new segment. Otherwise the loss of the new file would look like a
	// crash before the file had its name.
	return l.storeTip(false)
}

// openForWriting makes s the segment that is appended to. e is the state at its end, and allocated
// is the size of its file.
func (l *Log) openForWriting(s *segment, e encoder, allocated int64) error {
	f, err := l.options.FS.OpenReadWrite(s.path)
	if err != nil {
		return err
	}
	l.encoder, l.allocated = e, allocated
	l.file, err = l.files.adopt(s.number(), f)
	return err
}

// Drop removes the oldest segments that hold only entries below before, with the history records in
// them. It keeps the segment that is being written, and drops a damaged region only as a whole. The
// log then starts at the position before its oldest remaining entry, which may be below before.
// Only committed entries can be dropped: before must not exceed the floor plus one.
func (l *Log) Drop(before juno.Index) error {
	l.writing.Lock()
	defer l.writing.Unlock()
	if err := l.usable(); err != nil {
		return err
	}
	if floor := juno.Index(l.floor.Load()); before > floor+1 {
		return fmt.Errorf("%w: drop the entries below %d, committed up to %d",
			ErrFloor, before, floor)
	}
	oldest := l.view.Load().oldestFor(before)
	if oldest == l.view.Load().segments[0].number() {
		return nil
	}
	// The commit point is the creation of a new segment, whose header names the oldest segment.
	// After a crash from then on, Open removes the older files that remain.
	if err := l.roll(oldest); err != nil {
		return l.fail(err)
	}
	v := *l.view.Load()
	gone := int(oldest - v.segments[0].number())
	dropped := v.segments[:gone]
	v.segments = v.segments[gone:]
	v.start = v.segments[0].header.base
	for len(v.spans) > 0 && v.spans[0].segment < oldest {
		v.spans = v.spans[1:]
	}
	l.replaceView(&v)
	for _, s := range dropped {
		if err := l.files.drop(s.number()); err != nil {
			return l.fail(err)
		}
		if err := l.options.FS.Remove(s.path); err != nil && !l.tolerates(err) {
			return l.fail(err)
		}
	}
	if err := l.options.FS.SyncDir(l.options.Dir); err != nil {
		return l.fail(err)
	}
	return nil
}

// tolerates reports whether err only says that a file is missing, and the log is Tolerant.
func (l *Log) tolerates(err error) bool {
	return l.options.Tolerant && errors.Is(err, fs.ErrNotExist)
}

// oldestFor returns the newest segment at which the log can begin and still hold the entries from
// before on. A segment qualifies only if its base is the last live entry of the segments before it.
// That is not so if a later truncate went below its base.
func (v *view) oldestFor(before juno.Index) uint64 {
	oldest := v.segments[0].number()
	for _, s := range v.segments[1:] {
		base := s.header.base.Index
		if s.region != nil && s.region.first() != s.number() {
			continue // a region is dropped as a whole or not at all
		}
		if base >= before {
			continue // keep looking: after a truncate, a later base can be lower
		}
		if v.liveBefore(s.number()) == base {
			oldest = s.number()
		}
	}
	return oldest
}

// Close syncs the log and DURABLE, frees the preallocated space, and unlocks the directory. From
// then on, a read that needs a file gets ErrClosed. If the log has failed, Close writes nothing and
// returns that failure. It also writes nothing to a log from OpenReadOnly, or to one from
// OpenUnmended that Mend has not recovered.
func (l *Log) Close() error {
	l.repairing.Lock()
	defer l.repairing.Unlock()
	l.writing.Lock()
	defer l.writing.Unlock()
	if l.closed {
		return ErrClosed
	}
	err := l.failed
	if err == nil && l.unrecovered == nil {
		err = l.closeClean()
		if err == nil {
			// Mark TIP as closed, which tells the next Open that it is current.
			err = l.storeTip(true)
		}
	}
	for _, r := range l.view.Load().regions() {
		r.retire()
	}
	l.closed = true
	err = errors.Join(err, l.closeFiles())
	if l.lock != nil {
		err = errors.Join(err, l.lock.Close())
	}
	return err
}

func (l *Log) closeFiles() error {
	if l.file != nil {
		l.files.release(l.file)
	}
	err := l.files.close()
	if l.tipFile != nil {
		err = errors.Join(err, l.tipFile.Close())
	}
	if l.marker != nil {
		err = errors.Join(err, l.marker.file.Close())
	}
	return err
}

// sealOnCloseBytes is the length, not counting the first batch, from which Close seals the last
// segment. That keeps the next Open fast, because Open reads all of an unsealed segment.
const sealOnCloseBytes = 4 << 20

// closeClean does the writing for Close: it syncs the log and DURABLE, seals a long last segment,
// and frees the preallocated space.
func (l *Log) closeClean() error {
	if err := l.markDurable(); err != nil {
		return err
	}
	if l.encoder.end-l.firstBatchEnd >= sealOnCloseBytes {
		err := l.roll(l.view.Load().last().header.oldest)
		if errors.Is(err, vfs.ErrNoSpace) {
			return nil // all batches are durable, and Open removes an unfinished footer
		}
		if err != nil {
			return l.fail(err)
		}
		if err := l.markDurable(); err != nil {
			return err
		}
	}
	if l.allocated == l.encoder.end {
		return nil
	}
	if err := l.file.file.Truncate(l.encoder.end); err != nil {
		return l.fail(err)
	}
	if err := l.file.file.Sync(); err != nil {
		return l.fail(err)
	}
	return nil
}

// Droppable returns the index that Start would have after Drop(before).
func (l *Log) Droppable(before juno.Index) juno.Index {
	v := l.view.Load()
	return v.segments[v.oldestFor(before)-v.segments[0].number()].header.base.Index
}
