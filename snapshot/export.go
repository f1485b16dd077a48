package snapshot

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"

	"juno"
)

// recordBytesMax bounds a record: a certificate, or a membership with one.
const recordBytesMax = certificateBytesMax

// Cargo holds the contents of an export file.
type Cargo struct {
	Genesis *juno.Genesis
	// Epochs are the ends of all epochs up to the last entry, in order. They tell a reader which
	// voters may sign for which entries, so that it need not trust the exported state for that.
	Epochs []juno.EpochChange
	// Snapshot is the state that the entries continue. It is nil if they begin with entry 1, or
	// continue another export.
	Snapshot *Snapshot
	// After is the last entry of the export that this one continues; 0 if it stands alone.
	After   juno.Index
	Entries iter.Seq2[juno.Entry, error]
	// Records are the proofs of the entries, in the order of their indexes.
	Records iter.Seq2[juno.Record, error]
	// Fenced marks the file as format 3. That format has the layout of format 2, but releases that
	// cannot execute the rules version juno.RulesJournal refuse it. A ledger whose genesis has that
	// rules version or a later one gets format 3 in any case.
	Fenced bool
	// Checkpoints are the state hashes that voters have signed for these entries, in ascending
	// order. A verifier compares them with the hashes that it gets by executing the entries. If
	// they take more than 8 MiB, the oldest are left out.
	Checkpoints []*juno.CheckpointCertificate
}

// Export writes an export file to w. It makes many small writes, so the caller should buffer w, and
// must make the file durable. The iterators may reuse the memory of entries and records. After an
// error, the output has no end frame, and Import refuses it.
func Export(ctx context.Context, w io.Writer, c Cargo) error {
	return ExportWithProgress(ctx, w, c, func(uint64) {})
}

// ExportWithProgress is like Export, and reports to progress how many elements and entries it has
// written.
func ExportWithProgress(ctx context.Context, w io.Writer, c Cargo, progress func(n uint64)) error {
	magic := exportMagic
	// Genesis.Contracts is the version of the rules with which the ledger began.
	if c.Fenced || c.Genesis.Contracts >= juno.RulesJournal {
		magic = exportMagic3
	}
	f, err := newFrameWriter(w, string(appendCheckpoints([]byte(magic), c.Checkpoints)))
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	e := &exporter{ctx: ctx, frames: f, progress: progress, next: c.After + 1}
	if c.Snapshot != nil && c.Snapshot.Manifest.Cluster != c.Genesis.ID() {
		err = fmt.Errorf("snapshot of ledger %s, genesis of %s",
			c.Snapshot.Manifest.Cluster.Short(), c.Genesis.ID().Short())
	}
	if err == nil {
		err = f.write(frameGenesis, juno.AppendGenesis(nil, c.Genesis))
	}
	for i := 0; err == nil && i < len(c.Epochs); i++ {
		err = f.write(frameEpoch, juno.AppendEpochChange(nil, &c.Epochs[i]))
	}
	if err == nil && c.Snapshot != nil {
		err = e.snapshot(c.Snapshot)
	}
	if err == nil {
		next, stop := iter.Pull2(c.Records)
		err = e.entries(c.Entries, next)
		stop()
	}
	if err == nil {
		err = f.end(e.elementCount, e.entryCount)
	}
	if err != nil {
		f.abort()
		return fmt.Errorf("export: %w", err)
	}
	return nil
}

// exporter holds the state of writing one export file.
type exporter struct {
	ctx          context.Context
	frames       *frameWriter
	progress     func(uint64)
	buffer       []byte     // the body of the frame that is being filled
	next         juno.Index // the index that the next entry must have
	elementCount uint64
	entryCount   uint64
}

// flush writes the buffer as a frame of type t, if it has reached the target size. If last is true,
// no more data of that type follows, and flush writes the buffer unless it is empty.
func (e *exporter) flush(t frameType, last bool) error {
	if len(e.buffer) == 0 || (!last && len(e.buffer) < frameBytesTarget) {
		return nil
	}
	err := errors.Join(e.ctx.Err(), e.frames.write(t, e.buffer))
	e.buffer = e.buffer[:0]
	e.progress(e.elementCount + e.entryCount)
	return err
}

func (e *exporter) snapshot(s *Snapshot) error {
	if err := e.frames.write(frameManifest, s.Manifest.Bytes()); err != nil {
		return err
	}
	e.next = s.Manifest.Pos.Index + 1
	for element, err := range s.Elements() {
		if err != nil {
			return err
		}
		e.elementCount++
		e.buffer = juno.AppendBytes(juno.AppendBytes(e.buffer, element.Key), element.Value)
		if err := e.flush(frameElements, false); err != nil {
			return err
		}
	}
	return e.flush(frameElements, true)
}

// entries writes the entries. After each frame of entries, it writes the records that concern the
// entries so far. record pulls the next record.
func (e *exporter) entries(
	all iter.Seq2[juno.Entry, error], record func() (juno.Record, error, bool),
) error {
	r, err, more := record()
	records := func() error {
		for ; more && err == nil && r.Index < e.next; r, err, more = record() {
			if err := e.record(r); err != nil {
				return err
			}
		}
		return err
	}
	for entry, err := range all {
		if err != nil {
			return err
		}
		if entry.Index != e.next {
			return fmt.Errorf("entry %d, want %d", entry.Index, e.next)
		}
		e.next++
		e.entryCount++
		e.buffer = juno.AppendEntry(e.buffer, &entry)
		if err := e.flush(frameEntries, false); err != nil {
			return err
		}
		// An empty buffer means that a frame was just written.
		if len(e.buffer) == 0 {
			if err := records(); err != nil {
				return err
			}
		}
	}
	if err := e.flush(frameEntries, true); err != nil {
		return err
	}
	if err := records(); err != nil {
		return err
	}
	if more {
		return fmt.Errorf("%s record of entry %d, the last entry is %d", r.Kind, r.Index, e.next-1)
	}
	return nil
}

func (e *exporter) record(r juno.Record) error {
	if len(r.Bytes) > recordBytesMax {
		return fmt.Errorf("%s record at %d: %d bytes, at most %d", r.Kind, r.Index, len(r.Bytes),
			recordBytesMax)
	}
	b := juno.AppendU64([]byte{byte(r.Kind)}, uint64(r.Index))
	return e.frames.write(frameRecord, append(b, r.Bytes...))
}
