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

// show verifies what was loaded as far as Options.Held asks, and makes it what readers see.
func (l *Log) show(c *contents) error {
	c.batchesEnd = c.parser.end - c.parser.footerBytes
	v, err := l.verifyTolerating(c)
	if err != nil {
		return err
	}
	l.view.Store(v)
	l.tailLost.Store(c.tailLost)
	l.durable.Store(&v.tip)
	if l.lock != nil {
		// Kept, not read again: the kernel may evict pages that never reached the disk.
		c.unsynced = bytes.Clone(c.parser.b[c.durableEnd():c.parser.end])
	}
	c.parser.b, c.parser.entry = nil, juno.Entry{} // 32 MiB and more, which Mend does not need
	l.unmended = c
	return nil
}

// verifyTolerating returns the view of what was loaded, after verifyHeld. In a Tolerant log the
// segments in which that finds damage become regions.
func (l *Log) verifyTolerating(c *contents) (*view, error) {
	v := c.view()
	sound := &sync.Map{}
	for {
		err := l.verifyHeld(c, v, sound)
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
	for _, r := range slices.Backward(v.regions()) {
		l.settleFound(v, r)
	}
	return v, nil
}

// verifyHeld verifies the hash chain as far as Options.Held asks, and compares what the caller
// holds. It changes nothing on the disk. sound has the numbers of the segments that were verified.
func (l *Log) verifyHeld(c *contents, v *view, sound *sync.Map) error {
	held := l.options.Held
	if held.Index > v.tip.Index {
		return fmt.Errorf("%w: the log in %s ends at entry %d, the caller holds entry %d",
			ErrDiverged, l.options.Dir, v.tip.Index, held.Index)
	}
	// The last segment was verified when it was loaded.
	var jobs []*segment
	for _, s := range v.segments[:len(v.segments)-1] {
		if _, done := sound.Load(s.number()); done || s.region != nil {
			continue
		}
		if held.Index == 0 || s.summary.tip.Index > held.Index {
			jobs = append(jobs, s)
		}
	}
	w := verifier{files: l.files, view: v, sound: sound}
	if err := w.run(jobs); err != nil {
		return err
	}
	if err := w.checkCuts(v.last(), c.parser); err != nil && v.last().region == nil {
		return located(c.last().path, err)
	}
	if held == (juno.Pos{}) || held.Index < v.start.Index {
		return nil // nothing here to compare it with
	}
	got, err := l.posIn(v, held.Index)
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

// Mend makes a log from OpenUnmended ready to be written. It removes what a crash left, and makes
// durable what it kept: batches that a killed process wrote and did not sync are about to be built
// upon. After an error the log can only be closed.
func (l *Log) Mend() error {
	l.writing.Lock()
	defer l.writing.Unlock()
	c := l.unmended
	switch {
	case l.closed:
		return ErrClosed
	case l.lock == nil:
		return ErrReadOnly
	case c == nil:
		return nil
	}
	if err := l.mend(c); err != nil {
		return err
	}
	l.unmended = nil
	l.mendedOnce.Store(true)
	return nil
}

func (l *Log) mend(c *contents) error {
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
	mendLast := l.mendLast
	if v.last().region != nil {
		mendLast = l.mendDamaged
	}
	if err := mendLast(c); err != nil {
		return err
	}
	if err := l.openMarker(c); err != nil {
		return err
	}
	if c.parser.sealed && v.last().region == nil {
		if err := l.begin(v.last().header.oldest); err != nil {
			return err
		}
	}
	return l.openTip()
}

// mendLast makes the last segment the one that is written.
func (l *Log) mendLast(c *contents) error {
	o, p := &l.options, c.parser
	if err := l.openForWriting(c.last(), p.encoder, c.bytes); err != nil {
		return err
	}
	if c.tornBytes > 0 || p.sealed && c.bytes > p.end {
		// Bytes after the end must be gone before others are written there: they could be
		// taken for the remains of those.
		if err := l.file.file.Truncate(p.end); err != nil {
			return err
		}
		l.allocated = p.end
	}
	// After a failed sync these bytes are readable, but no sync writes them until they are dirty.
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
