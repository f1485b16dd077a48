package wal

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/vfs"
)

// Append writes a batch after the last one, in one write. Readers see it at once; it is durable
// after the next Sync. An empty batch is nothing.
//
// ErrBatch and ErrFloor refuse it before anything is written, and the log goes on. Any other
// error is ErrFailed, and final.
func (l *Log) Append(b *Batch) error {
	if l.options.Tolerant && b.Truncate {
		// Before the lock: damage that is met here is isolated, and checkCut reports what is left.
		_, _ = l.Pos(b.TruncateTo)
	}
	l.writing.Lock()
	defer l.writing.Unlock()
	if err := l.usable(); err != nil {
		return err
	}
	v := l.view.Load()
	cut, err := l.checkCut(v, b)
	if err != nil {
		return err
	}
	b = l.withoutOvertaken(v, b)
	newest := l.newest
	bytesMax, err := checkBatch(b, v.tip, &newest)
	if err != nil {
		return err
	}
	if cut == v.tip && len(b.Entries) == 0 && len(b.Records) == 0 {
		return refuseTip(b, v.tip)
	}
	if l.encoder.end+bytesMax > l.options.SegmentBytes && l.encoder.end > l.firstBatchEnd {
		// Before the batch is encoded: it must know at which offset of which segment it stands.
		if err := l.roll(v.last().header.oldest); err != nil {
			return l.fail(err)
		}
	}
	before := l.encoder
	buf := l.encoder.batch(slices.Grow(l.buf[:0], int(bytesMax)), b, cut, l.durableEnd)
	l.buf = buf[:0]
	if err := refuseTip(b, l.encoder.tip); err != nil {
		l.encoder = before
		return err
	}
	if err := l.write(buf, before.end); err != nil {
		return l.fail(err)
	}
	l.newest = newest
	l.publish(b)
	return nil
}

// withoutOvertaken leaves out the certificates that are older than one which the log has held, once
// it has met damage. A writer that could not read the newer one reaches them again, and the indices
// of records must not decrease: the summary of a damaged segment may still name it.
func (l *Log) withoutOvertaken(v *view, b *Batch) *Batch {
	overtaken := func(r juno.Record) bool {
		if r.Kind != juno.RecordProof && r.Kind != juno.RecordCheckpoint {
			return false
		}
		k := int(r.Kind - juno.RecordHistoryMin)
		return r.Index < max(l.newest[k], v.newest(k)) // a repair may have brought a newer one
	}
	if v.edition == 0 || !slices.ContainsFunc(b.Records, overtaken) {
		return b
	}
	rest := *b
	rest.Records = slices.DeleteFunc(slices.Clone(b.Records), overtaken)
	return &rest
}

// refuseTip says so if the caller expects another position after the batch.
func refuseTip(b *Batch, tip juno.Pos) error {
	if b.Tip == (juno.Pos{}) || b.Tip == tip {
		return nil
	}
	return fmt.Errorf("%w: ends at %d/%v, the caller says %d/%v",
		ErrBatch, tip.Index, tip.Hash, b.Tip.Index, b.Tip.Hash)
}

// checkCut returns the position to which the batch cuts back the log, the tip if it does not.
func (l *Log) checkCut(v *view, b *Batch) (juno.Pos, error) {
	switch to, floor := b.TruncateTo, juno.Index(l.floor.Load()); {
	case !b.Truncate:
		return v.tip, nil
	case to < floor:
		return juno.Pos{}, fmt.Errorf("%w: cut to entry %d, committed up to %d",
			ErrFloor, to, floor)
	case to < v.start.Index || to > v.tip.Index:
		return juno.Pos{}, fmt.Errorf("%w: cut to entry %d of a log of entries %d to %d",
			ErrBatch, to, v.start.Index+1, v.tip.Index)
	default:
		p, err := l.posIn(v, to)
		if l.options.Tolerant && errors.Is(err, ErrCorrupt) && b.TruncateHash != noHash {
			return juno.Pos{Index: to, Hash: b.TruncateHash}, nil
		}
		return p, err
	}
}

// write puts a batch into the file, into space that was allocated before.
func (l *Log) write(b []byte, offset int64) error {
	end := offset + int64(len(b))
	if end > l.allocated {
		size := (end + l.allocateBytes() - 1) / l.allocateBytes() * l.allocateBytes()
		err := l.file.file.Allocate(size)
		if errors.Is(err, vfs.ErrNoSpace) {
			size = end // perhaps the disk holds this one
			err = l.file.file.Allocate(size)
		}
		if err != nil {
			return err
		}
		l.allocated = size
	}
	_, err := l.file.file.WriteAt(b, offset)
	return err
}

// allocateBytes is how much space is allocated at a time: no more than a segment needs.
func (l *Log) allocateBytes() int64 { return min(allocateBytes, l.options.SegmentBytes) }

// publish lets readers see what the encoder has written, and the newest state.
func (l *Log) publish(b *Batch) {
	v := *l.view.Load()
	if b.Truncate && l.options.Tolerant {
		v.cuts = &cutList{b.TruncateTo, v.cuts}
	}
	v.noteStates(b.Records)
	v.grow(&l.encoder)
	l.view.Store(&v)
}

// grow makes the view end where the encoder does.
func (v *view) grow(e *encoder) {
	number, closed := v.last().number(), len(e.index.closed)
	for i := len(v.index.closed); i < closed; i++ {
		// The run that was open in v, and runs that began and ended since.
		r := &e.index.closed[i]
		v.spans = appendSpan(v.spans, span{r.first, r.last, number, i})
	}
	v.growing = span{}
	if open := &e.index.open; open.first != 0 {
		v.spans = cutSpans(v.spans, open.first-1)
		v.growing = span{open.first, open.last, number, closed}
	} else {
		v.spans = cutSpans(v.spans, e.tip.Index)
	}
	v.index, v.tip, v.end = e.index, e.tip, e.end
}

// busySyncs is for how many syncs a node counts as busy, from one with several entries on. Of a
// node with a few clients not each sync has several.
const busySyncs = 32

// Sync makes everything that was appended durable, with one fdatasync. Its error is ErrFailed.
func (l *Log) Sync() error {
	l.writing.Lock()
	defer l.writing.Unlock()
	return l.syncAppended()
}

func (l *Log) syncAppended() error {
	if err := l.usable(); err != nil {
		return err
	}
	if l.durableEnd == l.encoder.end {
		return nil
	}
	if err := l.sync(); err != nil {
		return l.fail(err)
	}
	return nil
}

func (l *Log) sync() error {
	if l.encoder.tip.Index > l.durable.Load().Index+1 {
		l.busySyncs = busySyncs
	}
	sync := vfs.SyncParked
	if l.busySyncs > 0 {
		l.busySyncs--
		sync = vfs.File.Sync
	}
	if err := sync(l.file.file); err != nil {
		return err
	}
	// After the sync: what is acknowledged was in the log at some moment after it was written.
	if err := checkPath(l.options.FS, l.file.file); err != nil {
		return err
	}
	l.durableEnd = l.encoder.end
	tip := l.encoder.tip
	l.durable.Store(&tip)
	// Not synced: it is evidence for the case that only the process dies.
	if err := l.writeTip(false); err != nil {
		return err
	}
	return l.marker.write(l.file.number, l.durableEnd)
}

// AppendSync is Append and Sync.
func (l *Log) AppendSync(b *Batch) error {
	if err := l.Append(b); err != nil {
		return err
	}
	return l.Sync()
}

// MarkDurable syncs the note in DURABLE of how far the log was synced. Call it when there was
// nothing to append for a second or so: from then on even a power failure leaves evidence that
// damage to the last batch is damage. Its error is ErrFailed.
func (l *Log) MarkDurable() error {
	l.writing.Lock()
	defer l.writing.Unlock()
	return l.markDurable()
}

func (l *Log) markDurable() error {
	if err := l.syncAppended(); err != nil {
		return err
	}
	if err := errors.Join(l.marker.sync(), l.syncTip()); err != nil {
		return l.fail(err)
	}
	return nil
}

// SetFloor says that the entries up to i are committed: Append refuses to cut below it. It never
// goes down. The log does not remember it; the caller sets it again after Open. One goroutine may
// call it while another one writes.
func (l *Log) SetFloor(i juno.Index) { l.floor.Store(max(l.floor.Load(), uint64(i))) }

// usable returns why the log can not be written.
func (l *Log) usable() error {
	switch {
	case l.closed:
		return ErrClosed
	case l.unmended != nil:
		return ErrReadOnly
	}
	return l.failed
}

// change calls f as the writer. Its error is final.
func (l *Log) change(f func() error) error {
	l.writing.Lock()
	defer l.writing.Unlock()
	if err := l.usable(); err != nil {
		return err
	}
	if err := f(); err != nil && l.failed == nil {
		return l.fail(err)
	}
	return l.failed
}

// fail makes err the answer to every writing call from now on.
func (l *Log) fail(err error) error {
	l.failed = fmt.Errorf("%w: %w", ErrFailed, err)
	return l.failed
}
