package wal

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"

	"juno"
)

// publishLoaded verifies the loaded contents as far as Options.Held asks, and publishes their view
// to readers.
func (l *Log) publishLoaded(c *contents) error {
	c.batchesEnd = c.parser.end - c.parser.footerBytes
	v, err := l.verifyTolerating(c)
	if err != nil {
		return err
	}
	l.view.Store(v)
	l.tailLost.Store(c.tailLost)
	l.durable.Store(&v.tip)
	if l.lock != nil {
		// Keep a copy for Mend to write again. Reading the bytes later would not do, because the
		// kernel may evict pages that never reached the disk.
		c.unsynced = bytes.Clone(c.parser.b[c.durableEnd():c.parser.end])
	}
	c.parser.b, c.parser.entry = nil, juno.Entry{} // Mend does not need the segment's bytes
	l.unrecovered = c
	return nil
}

// verifyTolerating runs verifyHeld and returns the view of the loaded contents. In a Tolerant log,
// it turns each segment in which that finds damage into a region, and tries again.
func (l *Log) verifyTolerating(c *contents) (*view, error) {
	v := c.view()
	verified := &sync.Map{}
	for {
		err := l.verifyHeld(c, v, verified)
		cause, damaged := damageIn(err)
		n := slices.IndexFunc(v.segments, func(s *segment) bool { return s.path == cause.File })
		if err == nil {
			break
		}
		if !l.options.Tolerant || !damaged || n < 0 || v.segments[n].region != nil {
			return nil, err
		}
		segments, _, err := isolate(&l.options, v.summarized(n, c.batchesEnd), n, cause)
		if err != nil {
			return nil, err
		}
		v = v.with(segments)
	}
	// Go backward, because what is proven of a region gives the hash at the end of the one before.
	for _, r := range slices.Backward(v.regions()) {
		l.proveNewRegion(v, r)
	}
	return v, nil
}

// verifyHeld verifies the hash chain of the segments with entries after Options.Held, and checks
// that the log passes through that position. It changes nothing on the disk. verified collects the
// numbers of the good segments, which a repeated call skips.
func (l *Log) verifyHeld(c *contents, v *view, verified *sync.Map) error {
	held := l.options.Held
	if held.Index > v.tip.Index {
		return fmt.Errorf("%w: the log in %s ends at entry %d, the caller holds entry %d",
			ErrDiverged, l.options.Dir, v.tip.Index, held.Index)
	}
	// The last segment was verified when it was loaded.
	var jobs []*segment
	for _, s := range v.segments[:len(v.segments)-1] {
		if _, done := verified.Load(s.number()); done || s.region != nil {
			continue
		}
		// Without Held, verify every segment. Otherwise trust those that end at or before it.
		if held.Index == 0 || s.summary.tip.Index > held.Index {
			jobs = append(jobs, s)
		}
	}
	w := verifier{files: l.files, view: v, verified: verified}
	if err := w.run(jobs); err != nil {
		return err
	}
	// Loading could not check the last segment's truncates into earlier segments. If that segment
	// is in a region, its faults are known already.
	if err := w.checkCuts(v.last(), c.parser); err != nil && v.last().region == nil {
		return located(c.last().path, err)
	}
	if held == (juno.Pos{}) || held.Index < v.start.Index {
		return nil // the log has no position to compare
	}
	got, err := l.posIn(v, held.Index)
	// Known damage hides the hash, so it cannot be compared.
	if errors.As(err, new(knownError)) {
		return nil
	}
	if err != nil {
		return err
	}
	if got != held {
		return fmt.Errorf("%w: entry %d has hash %v in %s, the caller holds %v",
			ErrDiverged, got.Index, got.Hash, l.options.Dir, held.Hash)
	}
	return nil
}

// Mend makes a log from OpenUnmended ready for writing. It removes temporary files and a torn tail,
// and makes the remaining batches durable: a killed process may have written them without syncing,
// and new batches are about to follow them. After an error the log can only be closed.
func (l *Log) Mend() error {
	l.writing.Lock()
	defer l.writing.Unlock()
	c := l.unrecovered
	switch {
	case l.closed:
		return ErrClosed
	case l.lock == nil:
		return ErrReadOnly
	case c == nil:
		return nil
	}
	if err := l.recoverFiles(c); err != nil {
		return err
	}
	l.unrecovered = nil
	l.recovered.Store(true)
	return nil
}

// recoverFiles does the work of Mend.
func (l *Log) recoverFiles(c *contents) error {
	o := &l.options
	if err := removeAll(o, c.temporary); err != nil {
		return err
	}
	for _, number := range c.dropped {
		if err := o.FS.Remove(segmentPath(o.Dir, number)); err != nil {
			return err
		}
	}
	if err := l.noteDamage(c); err != nil {
		return err
	}
	v := l.view.Load()
	for k := range l.newest {
		l.newest[k] = v.newest(k)
	}
	recoverLast := l.recoverLast
	if v.last().region != nil {
		recoverLast = l.recoverDamaged
	}
	if err := recoverLast(c); err != nil {
		return err
	}
	if err := l.openMarker(c); err != nil {
		return err
	}
	// The previous process sealed the last segment, but did not begin the next.
	if c.parser.sealed && v.last().region == nil {
		if err := l.begin(v.last().header.oldest); err != nil {
			return err
		}
	}
	return l.openTip()
}

// recoverLast removes the torn tail of an undamaged last segment, makes the rest durable, and opens
// it for appending.
func (l *Log) recoverLast(c *contents) error {
	o, p := &l.options, c.parser
	if err := l.openForWriting(c.last(), p.encoder, c.bytes); err != nil {
		return err
	}
	if c.tornBytes > 0 || p.sealed && c.bytes > p.end {
		// Remove the bytes after the end before new batches are written there. After another crash,
		// the old bytes could be taken for remains of the new batches.
		if err := l.file.file.Truncate(p.end); err != nil {
			return err
		}
		l.allocated = p.end
	}
	// If the previous process's sync failed, these bytes are readable from the page cache, but no
	// sync will write them until they are dirty again.
	if len(c.unsynced) > 0 {
		if _, err := l.file.file.WriteAt(c.unsynced, c.durableEnd()); err != nil {
			return err
		}
	}
	if err := l.file.file.Sync(); err != nil {
		return err
	}
	if err := o.FS.SyncDir(o.Dir); err != nil {
		return err
	}
	l.durableEnd, l.firstBatchEnd = p.end, p.firstBatchEnd
	return nil
}

// openMarker opens DURABLE for writing, and durably records the recovered end of the log.
func (l *Log) openMarker(c *contents) error {
	f, err := l.options.FS.OpenReadWrite(filepath.Join(l.options.Dir, markerName))
	if err != nil {
		return err
	}
	l.marker = c.marker
	l.marker.file = f
	if err := l.marker.rewrite(l.file.number, l.durableEnd); err != nil {
		return err
	}
	return l.marker.sync()
}
