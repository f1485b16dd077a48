package wal

import (
	"bytes"
	"fmt"
	"path/filepath"

	"juno"
)

// show verifies what was loaded as far as Options.Held asks, and makes it what readers see.
func (l *Log) show(c *contents) error {
	v := c.view()
	if err := l.verifyHeld(c, v); err != nil {
		return err
	}
	l.view.Store(v)
	l.durable.Store(&v.tip)
	if l.lock != nil {
		// Kept, not read again: the kernel may evict pages that never reached the disk.
		c.unsynced = bytes.Clone(c.parser.b[c.durableEnd():c.parser.end])
	}
	c.parser.b, c.parser.entry = nil, juno.Entry{} // 32 MiB and more, which Mend does not need
	l.unmended = c
	return nil
}

// verifyHeld verifies the hash chain as far as Options.Held asks, and compares what the caller
// holds. It changes nothing on the disk.
func (l *Log) verifyHeld(c *contents, v *view) error {
	held := l.options.Held
	if held.Index > v.tip.Index {
		return fmt.Errorf("%w: the log in %s ends at entry %d, the caller holds entry %d",
			ErrDiverged, l.options.Dir, v.tip.Index, held.Index)
	}
	// The last segment was verified when it was loaded.
	var jobs []*segment
	for _, s := range v.segments[:len(v.segments)-1] {
		if held.Index == 0 || s.summary.tip.Index > held.Index {
			jobs = append(jobs, s)
		}
	}
	w := verifier{files: l.files, view: v}
	if err := w.run(jobs); err != nil {
		return err
	}
	if err := w.checkCuts(c.last(), c.parser); err != nil {
		return located(c.last().path, err)
	}
	if held == (juno.Pos{}) || held.Index < v.start.Index {
		return nil // nothing here to compare it with
	}
	got, err := l.posIn(v, held.Index)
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
	p := c.parser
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
	for k := range l.newest {
		l.newest[k] = c.newest(k)
	}
	l.durableEnd, l.firstBatchEnd = p.end, p.firstBatchEnd
	return l.openMarker(c)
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
	if err := l.marker.sync(); err != nil {
		return err
	}
	if c.parser.sealed {
		return l.begin(c.last().header.oldest)
	}
	return nil
}
