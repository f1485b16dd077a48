package wal

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"juno"
	"juno/internal/sys/vfs"
)

// readEnd reads the last segment of a damaged log, and decides whether the tip and the state are
// known. If they may be incomplete, it sets tailLost.
func (d *damagedLoad) readEnd() error {
	s := d.last()
	b, err := readRemains(d.options.FS, s.path)
	if err != nil {
		return err
	}
	// A TIP that describes another segment says nothing about this one.
	if d.tip != nil && d.tip.header != s.header {
		d.tip = nil
	}
	d.bytes = int64(len(b))
	// If both TIP and DURABLE are lost, nothing would reveal that the end of this file, or a later
	// file, is missing. At this point, sideDamage can only be damage to DURABLE.
	d.tailLost = d.tip == nil && len(d.sideDamage) > 0
	// The damage may be confined to earlier segments. If the last one is intact, load it as usual.
	if p, err := newParser(b, visitor{}); err == nil && !s.headerLost && p.header == s.header {
		d.parser = p
		if d.readLast() == nil && !d.contradicts(d.tip) {
			d.spans = layout(d.segments[:len(d.segments)-1])
			return nil
		}
	}
	// The last segment is damaged. Find where its batches end, and survey it. The summary in TIP
	// stands in for the footer that it does not have.
	sure := d.measure(s, b)
	if d.tip != nil {
		s.summary = d.tip.summary
	}
	var found *survey
	cause := Damage{File: s.path, Reason: "the segment is damaged"}
	d.segments, found, err = isolate(d.options, d.segments, len(d.segments)-1, cause)
	if err != nil {
		return err
	}
	// The tail is lost if later batches or state records may be missing, if the indexes of the last
	// entries are unknown, or if the chain hash at the last entry is unknown.
	if !sure || !found.placed || found.slot(found.hi).hash == noHash {
		d.tailLost = true
		found.endAtKnown()
	}
	d.states = d.newestStates(found)
	// Make up the parser state that the callers expect, from what the survey found.
	d.parser = &parser{header: s.header, b: b}
	d.parser.tip = juno.Pos{Index: found.hi, Hash: found.slot(found.hi).hash}
	d.parser.end = min(s.dataEnd, d.bytes)
	d.parser.firstBatchEnd = min(segmentHeaderBytes, d.parser.end)
	d.tornBytes, d.spans = 0, layout(d.segments)
	if d.parser.tip.Hash == noHash {
		return s.corrupt(0, errors.New("no position of the segment is left"))
	}
	return found.err
}

// measure sets s.dataEnd to the end of the last segment's batches, without a torn tail. b holds the
// file's bytes. It reports whether that is certainly the end, and no state record is lost.
func (d *damagedLoad) measure(s *segment, b []byte) (sure bool) {
	s.dataEnd = segmentHeaderBytes
	// copied is the offset up to which TIP describes the segment. fresh says that nothing was
	// synced beyond it.
	copied, fresh := s.dataEnd, false
	if d.tip != nil {
		copied, fresh = d.tip.summary.indexOffset, d.tip.fresh(d.options, d.marker)
	}
	if s.seedLost {
		return false
	}
	// The segment reaches at least as far as TIP, DURABLE or any intact batch header says that it
	// was durable.
	items := scan(b, s.seed, int64(len(b)))
	s.dataEnd = copied
	if d.marker.segment == s.number() {
		s.dataEnd = max(s.dataEnd, d.marker.offset)
	}
	for _, it := range items {
		if it.mark == markBatch {
			h, _ := parseBatchHeader(b[it.offset:], s.seed, it.offset) // the scan has parsed it
			s.dataEnd = max(s.dataEnd, h.durable)
		}
	}
	if !s.passUnproven(b, items, fresh) {
		s.dataEnd = max(s.dataEnd, int64(len(b)))
		return false
	}
	items = scan(b, s.seed, s.dataEnd)
	// hides reports whether an item is a hole that may hide more than one batch header, one trailer
	// or one entry.
	hides := func(it item) bool { return it.mark == 0 && !it.plain }
	// A hole beyond the part that TIP describes may hide a newer state record.
	if slices.ContainsFunc(items, func(it item) bool { return hides(it) && it.end > copied }) {
		return false
	}
	// Unless TIP is current, damage that reaches the last known batch may have destroyed later
	// batches too.
	return fresh || len(items) > 0 && !hides(items[len(items)-1])
}

// passUnproven advances s.dataEnd over the batches that are not known to be synced, and stops at a
// torn tail. b holds the file's bytes, and items is their scan. fresh says that TIP is current, so
// nothing after s.dataEnd was synced.
//
// It returns false if it meets a damaged batch header that it cannot take for a torn tail. The
// length of that batch is then unknown, and so is the end of the segment.
func (s *segment) passUnproven(b []byte, items []item, fresh bool) bool {
	for s.dataEnd < int64(len(b)) && b[s.dataEnd] != markIndex {
		// The first batch cannot be torn: it was synced before the file got its name.
		first := s.dataEnd == segmentHeaderBytes
		t := tail{b: b, seed: s.seed, start: s.dataEnd}
		h, err := parseBatchHeader(b[s.dataEnd:], s.seed, s.dataEnd)
		if err != nil {
			return fresh || !first && t.looksTorn()
		}
		end := s.dataEnd + batchHeaderBytes + int64(h.bodyBytes) + trailerBytes
		// Find the first hole in or after this batch.
		for len(items) > 0 && (items[0].mark != 0 || items[0].end <= s.dataEnd) {
			items = items[1:]
		}
		t.cause = &parseError{offset: int64(len(b))}
		if len(items) > 0 {
			t.cause.offset = items[0].offset
		}
		// Stop at a batch with a hole if it is a torn tail: either it was never synced, or it has
		// the shape that a crash leaves. Any other batch is kept, even a damaged one.
		if t.cause.offset < end && !first && (fresh || t.looksTorn()) {
			break
		}
		s.dataEnd = end
	}
	return true
}

// endAtKnown shortens the last region of a log whose tail is lost, so that it ends at the newest
// entry whose chain hash is known. If Options.Held is later, the region is extended to that
// position instead, with lost entries.
func (s *survey) endAtKnown() {
	for s.hi > s.lo && s.slot(s.hi).hash == noHash {
		s.slots, s.hi = s.slots[:len(s.slots)-1], s.hi-1
	}
	if held := s.options.Held; held.Index > s.hi {
		s.assumeTruncateLost()
		s.resume(held)
	}
}

// newestStates collects the state records that are left, oldest source first, so that later records
// replace earlier ones. With TIP, the sources are TIP and the part of the last segment that was
// written after it. Without TIP, they are the previous segment and the damaged region.
func (d *damagedLoad) newestStates(found *survey) (states []juno.Record) {
	copied := int64(0)
	if n := len(d.segments) - 2; d.tip != nil {
		states, copied = d.tip.states, d.tip.summary.indexOffset
	} else if n >= 0 && d.segments[n].summary != nil {
		s := d.segments[n]
		b, _ := readRemains(d.options.FS, s.path) // needed only if the tail counts as lost
		for _, offset := range s.summary.states {
			if offset > 0 && itemBytes(b, s.seed, offset) > 0 && isStateOrHistory(b[offset]) {
				kind, body, _, _ := parseRecord(b[offset:], s.seed, offset)
				if r, err := parseRecordBody(juno.RecordKind(kind), body); err == nil {
					states = append(states, r)
				}
			}
		}
	}
	for _, r := range found.states {
		// found.states has the newest record of each kind in the region. With TIP, take only those
		// that are newer than TIP.
		if d.tip == nil || int(r.file) == len(found.segments)-1 && r.offset >= copied {
			states = append(states, r.Record)
		}
	}
	return states
}

// recoverDamaged removes the torn tail of a damaged last segment, makes the rest durable, and
// begins the next segment.
func (l *Log) recoverDamaged(c *contents) error {
	o, v := &l.options, l.view.Load()
	s, end := v.last(), c.parser.end
	f, err := o.FS.OpenReadWrite(s.path)
	if errors.Is(err, fs.ErrNotExist) {
		f, err = o.FS.Create(s.path)
	}
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // all that is written is synced
	if err := f.Truncate(end); err != nil {
		return err
	}
	// Write the unsynced bytes again, for the reason given in recoverLast.
	if len(c.unsynced) > 0 {
		if _, err := f.WriteAt(c.unsynced, c.durableEnd()); err != nil {
			return err
		}
	}
	if err := f.Sync(); err != nil {
		return err
	}
	l.encoder.tip = v.tip
	if err := l.beginAfter(s, s.header.oldest); err != nil {
		return err
	}
	// TIP will no longer describe the damaged segment, so save its summary in the file, as a footer
	// without an index, and restore the header. This must wait until the next segment exists: Open
	// would take such a footer for garbage in the last segment. It is skipped if the summary does
	// not describe the whole segment.
	if s.summary == nil || s.summary.tip != v.tip || s.dataEnd > s.summary.indexOffset {
		return nil
	}
	at := s.summary.indexOffset
	if _, err := f.WriteAt(appendSummary(nil, s.seed, at, s.summary), at); err != nil {
		return err
	}
	if _, err := f.WriteAt(appendSegmentHeader(nil, &s.header), 0); err != nil {
		return err
	}
	return f.Sync()
}

// noteDamage makes two changes that must be durable before recovery changes a damaged log. It
// creates TAIL_LOST if the tail is lost, and replaces a damaged DURABLE with an empty one.
func (l *Log) noteDamage(c *contents) error {
	o := &l.options
	if c.tailLost {
		if err := vfs.WriteFile(o.FS, filepath.Join(o.Dir, tailLostName), nil); err != nil {
			return err
		}
	}
	if len(c.sideDamage) > 0 {
		return createMarker(o.FS, o.Dir)
	}
	return nil
}
