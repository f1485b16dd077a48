package wal

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"juno"
	"juno/vfs"
)

// readEnd reads the last segment of a damaged log, and decides whether the tip and the state are
// known.
func (d *damagedLoad) readEnd() error {
	s := d.last()
	b, err := readRemains(d.options.FS, s.path)
	if err != nil {
		return err
	}
	if d.tip != nil && d.tip.header != s.header {
		d.tip = nil
	}
	d.bytes = int64(len(b))
	// Without both, nothing tells that the end of the file, or a file after it, is missing.
	d.tailLost = d.tip == nil && len(d.sideDamage) > 0
	if p, err := newParser(b, visitor{}); err == nil && !s.headless && p.header == s.header {
		d.parser = p
		if d.readLast() == nil && !d.contradicts(d.tip) {
			d.spans = layout(d.segments[:len(d.segments)-1])
			return nil
		}
	}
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
	if !sure || !found.placed || found.slot(found.hi).hash == noHash {
		d.tailLost = true
		found.endAtKnown()
	}
	d.states = d.newestStates(found)
	d.parser = &parser{header: s.header, b: b}
	d.parser.tip = juno.Pos{Index: found.hi, Hash: found.slot(found.hi).hash}
	d.parser.end = min(s.reach, d.bytes)
	d.parser.firstBatchEnd = min(segmentHeaderBytes, d.parser.end)
	d.tornBytes, d.spans = 0, layout(d.segments)
	if d.parser.tip.Hash == noHash {
		return s.corrupt(0, errors.New("no position of the segment is left"))
	}
	return found.err
}

// measure sets how far the last segment reaches, without a torn tail. It reports whether that is
// certainly its end, and no state record is lost.
func (d *damagedLoad) measure(s *segment, b []byte) (sure bool) {
	s.reach = segmentHeaderBytes
	copied, fresh := s.reach, false
	if d.tip != nil {
		copied, fresh = d.tip.summary.indexOffset, d.tip.fresh(d.options, d.marker)
	}
	if s.seedless {
		return false
	}
	items := scan(b, s.seed, int64(len(b)))
	s.reach = copied
	if d.marker.segment == s.number() {
		s.reach = max(s.reach, d.marker.offset)
	}
	for _, it := range items {
		if it.mark == markBatch {
			h, _ := parseBatchHeader(b[it.offset:], s.seed, it.offset) // the scan has parsed it
			s.reach = max(s.reach, h.durable)
		}
	}
	if !s.passUnproven(b, items, fresh) {
		s.reach = max(s.reach, int64(len(b)))
		return false
	}
	items = scan(b, s.seed, s.reach)
	hides := func(it item) bool { return it.mark == 0 && !it.plain }
	if slices.ContainsFunc(items, func(it item) bool { return hides(it) && it.end > copied }) {
		return false
	}
	// Damage that reaches the last batch known may have taken later ones, too.
	return fresh || len(items) > 0 && !hides(items[len(items)-1])
}

// passUnproven moves reach past the batches that nothing proves to be synced, up to a torn tail. It
// returns false if what follows them is not torn, and has no header to tell its length.
func (s *segment) passUnproven(b []byte, items []item, fresh bool) bool {
	for s.reach < int64(len(b)) && b[s.reach] != markIndex {
		first := s.reach == segmentHeaderBytes
		t := tail{b: b, seed: s.seed, start: s.reach}
		h, err := parseBatchHeader(b[s.reach:], s.seed, s.reach)
		if err != nil {
			return fresh || !first && t.looksTorn()
		}
		end := s.reach + batchHeaderBytes + int64(h.bodyBytes) + trailerBytes
		for len(items) > 0 && (items[0].mark != 0 || items[0].end <= s.reach) {
			items = items[1:]
		}
		t.cause = &parseError{offset: int64(len(b))}
		if len(items) > 0 {
			t.cause.offset = items[0].offset
		}
		if t.cause.offset < end && !first && (fresh || t.looksTorn()) {
			break
		}
		s.reach = end
	}
	return true
}

// endAtKnown ends the last region of a log whose tail is lost at the newest position that is known.
// That may be the one that the caller holds.
func (s *survey) endAtKnown() {
	for s.hi > s.lo && s.slot(s.hi).hash == noHash {
		s.slots, s.hi = s.slots[:len(s.slots)-1], s.hi-1
	}
	if held := s.options.Held; held.Index > s.hi {
		s.turnBlind()
		s.resume(held)
	}
}

// newestStates returns the newest state records that are left: in the segment before the last, in
// TIP, and in the last segment after what TIP knows. Later ones replace earlier ones.
func (d *damagedLoad) newestStates(found *survey) (states []juno.Record) {
	copied := int64(0)
	if n := len(d.segments) - 2; d.tip != nil {
		states, copied = d.tip.states, d.tip.summary.indexOffset
	} else if n >= 0 && d.segments[n].summary != nil {
		s := d.segments[n]
		b, _ := readRemains(d.options.FS, s.path) // the tail is lost anyway if these are needed
		for _, offset := range s.summary.states {
			if offset > 0 && itemBytes(b, s.seed, offset) > 0 && isNote(b[offset]) {
				kind, body, _, _ := parseRecord(b[offset:], s.seed, offset)
				if r, err := parseNote(juno.RecordKind(kind), body); err == nil {
					states = append(states, r)
				}
			}
		}
	}
	for _, r := range found.states {
		if d.tip == nil || int(r.file) == len(found.segments)-1 && r.offset >= copied {
			states = append(states, r.Record)
		}
	}
	return states
}

// mendDamaged ends a last segment that is damaged, and begins the next.
func (l *Log) mendDamaged(c *contents) error {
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
	// TIP is about to be overwritten. What it knows of the segment stays, as a footer without an
	// index; only now, since the next Open would take that for garbage in the last segment.
	if s.summary == nil || s.summary.tip != v.tip || s.reach > s.summary.indexOffset {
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

// noteDamage does what must be durable before a damaged log is changed.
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
