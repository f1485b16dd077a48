package node

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/directory/walport"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

// ExportInfo describes the contents of an export file.
type ExportInfo struct {
	// The file has the entries [From, To).
	From, To juno.Index
	// State is the index of the snapshot that the entries follow, or 0 if they begin with entry 1.
	State juno.Index
	// Bytes is the size of the file.
	Bytes int64
	// Attached is the index of the snapshot that is attached to the whole history, or 0.
	Attached juno.Index
}

// Export writes the ledger to one file, which must not exist. If whole is set, the file has the
// entire history, or Export fails. Otherwise it normally has a snapshot whose state is proven, and
// the entries after it. The only voter of a ledger takes that snapshot now if it can prove it with
// its signature. A cluster uses the newest snapshot that a quorum has certified.
//
// A snapshot is passed over if today's reports need an entry that it replaces: one from before
// rules version 4 that is still dated in the future. If no suitable snapshot is left and the log
// begins with entry 1, the file has the entire history. With a shortened log, Export uses the
// newest proven snapshot anyway, and fails if there is none.
//
// Commands go on meanwhile. The file ends with the newest entry that is proven once the snapshot is
// ready. With OpenReader, Export only reads the directory, so it works beside a running node. A
// reader writes its snapshot to the system's directory for temporary files, or beside the file if
// that fails.
func (l *Ledger) Export(ctx context.Context, path string, whole bool) (info ExportInfo, err error) {
	return l.exportFile(ctx, path, exportOptions{whole: whole})
}

// exportOptions are the options of one export.
type exportOptions struct {
	whole bool
	// attach adds a snapshot to the whole history, with which a restore can begin.
	attach bool
	// spare, unless empty, is the folder to which a reader writes its snapshot if that fails in
	// TMPDIR.
	spare string
	// snapshotting counts the elements of a new snapshot, and writing counts the elements and
	// entries of the export. Both may be nil.
	snapshotting, writing juno.Progress
}

func (l *Ledger) exportFile(
	ctx context.Context, path string, o exportOptions,
) (info ExportInfo, err error) {
	if err := scope.Refuse(ctx, "an export"); err != nil {
		return info, err
	}
	o.spare = path + ".snapshot.part"
	err = writeNewFile(l.fsys, path, func(w io.Writer) (err error) {
		// An export that was killed may have left the folder.
		_ = os.RemoveAll(o.spare)
		defer os.RemoveAll(o.spare)
		info, err = l.exportTo(ctx, w, o)
		return err
	})
	return info, err
}

// ExportPart writes the entries (after, to] as one part of a series of exports, such as an archive.
// The parameter after is the last entry of the previous part, or 0 for the first part. The first
// part begins with entry 1 or, if the log has dropped that, with the oldest snapshot whose state is
// proven. to must not exceed the result of Certified.
func (l *Ledger) ExportPart(ctx context.Context, w io.Writer, after, to juno.Index) (err error) {
	if err := scope.Refuse(ctx, "an export"); err != nil {
		return err
	}
	h := l.history(ctx)
	if start := h.Start().Index; after > 0 && after+1 < h.first() {
		return fmt.Errorf("export: entries %d to %d are not held here any more; take them from "+
			"an archive", after+1, start)
	} else if after > 0 || start == 0 {
		return h.export(w, snapshot.Cargo{After: after}, after+1, to)
	}
	// This is the first part, and the log is shortened.
	s, err := l.oldestSnapshot(ctx)
	if err != nil {
		return err
	}
	defer s.Close()
	if at := s.Manifest.Pos.Index; at > to {
		return fmt.Errorf("export: the state at %d is newer than entry %d: try again", at, to)
	}
	return h.export(w, snapshot.Cargo{Snapshot: s}, 0, to)
}

// ExportAfter is like ExportPart, for a caller that keeps a copy of the ledger up to date. It waits
// until the entry upto is executed, and ends with the first entry from upto on that has a
// certificate. The export also includes the records, such as the certificate, at the index after.
// It begins with a snapshot only if after is 0, and entry 1 can be read from neither the log nor
// the archive.
func (l *Ledger) ExportAfter(ctx context.Context, w io.Writer, after, upto juno.Index) error {
	if err := scope.Refuse(ctx, "an export"); err != nil {
		return err
	}
	if err := l.AwaitExecuted(ctx, upto); err != nil {
		return err
	}
	proof, err := l.Proof(ctx, upto)
	if proof == nil {
		return cmp.Or(err, fmt.Errorf("%w: entry %d has no certificate yet", juno.ErrBusy, upto))
	}
	h := l.history(ctx)
	// If the next entry has been dropped and cannot be read, ExportPart begins a first part with a
	// snapshot, and fails for any other part.
	if _, err := h.Entry(after + 1); err != nil && after < h.Start().Index {
		return l.ExportPart(ctx, w, after, proof.Pos.Index)
	}
	return h.export(w, snapshot.Cargo{After: after}, after, proof.Pos.Index)
}

// export writes the entries that follow c.After or c.Snapshot, up to last. Without a snapshot, the
// parameter records is the first entry whose records are included.
func (h history) export(w io.Writer, c snapshot.Cargo, records, last juno.Index) error {
	var more []juno.Record
	// A reader may have signed the certificate of the last entry itself (reader_tail.go).
	if tail := h.ledger.tailProof(); tail != nil && tail.Pos.Index == last {
		more = append(more, tail.Record())
	}
	if err := h.load(&c, records, last, more); err != nil {
		return err
	}
	return snapshot.Export(h.ctx, w, c)
}

// load fills in the rest of c: the genesis, the membership changes, and the entries, records and
// checkpoints up to last. The parameter records is as in export. more has further records, which
// the log lacks.
func (h history) load(c *snapshot.Cargo, records, last juno.Index, more []juno.Record) (err error) {
	first := c.After + 1
	if c.Snapshot != nil {
		// The records begin at the snapshot's own entry, because they prove that entry.
		h, records = h.local(), c.Snapshot.Manifest.Pos.Index
		first = records + 1
	}
	if c.Epochs, err = h.ledger.Epochs(0); err != nil {
		return err
	}
	c.Epochs = slices.DeleteFunc(c.Epochs, func(e juno.EpochChange) bool {
		return e.Entry.Index > last
	})
	c.Genesis, c.Fenced, c.Entries = h.ledger.dir.Genesis, h.Fenced(), h.Entries(first, last+1)
	c.Records = h.proofs(records, last+1, append(epochRecords(c.Epochs), more...))
	c.Checkpoints = walport.Checkpoints(h.Log, first, last+1)
	return nil
}

type countingWriter struct {
	w     io.Writer
	bytes int64
}

// Write implements io.Writer.
func (c *countingWriter) Write(b []byte) (int, error) {
	n, err := c.w.Write(b)
	c.bytes += int64(n)
	return n, err
}

// ExportTo is like Export, but writes to w, which may be a pipe to another machine.
func (l *Ledger) ExportTo(
	ctx context.Context, w io.Writer, whole bool,
) (info ExportInfo, err error) {
	return l.exportTo(ctx, w, exportOptions{whole: whole})
}

func (l *Ledger) exportTo(
	ctx context.Context, w io.Writer, o exportOptions,
) (info ExportInfo, err error) {
	if err := scope.Refuse(ctx, "an export"); err != nil {
		return ExportInfo{}, err
	}
	if err := l.checkNotAbandoned(ctx, l.Head().Index); err != nil {
		return info, fmt.Errorf("export: %w", err)
	}
	h := l.history(ctx)
	if o.whole && h.first() > 1 {
		return info, fmt.Errorf("export: entries before %d are not held here", h.first())
	}
	if o.whole && !o.attach {
		return h.writeExport(w, nil, o)
	}
	s, err := l.provenSnapshot(ctx, o)
	if s == nil && err == nil {
		return h.writeExport(w, nil, o)
	} else if err != nil {
		return info, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if !o.whole {
		return h.writeExport(w, s, o)
	}
	if info, err = h.writeExport(w, nil, o); err != nil {
		return info, err
	}
	out := &countingWriter{w: w}
	err = snapshot.Attach(ctx, out, l.dir.Genesis, s)
	info.Attached, info.Bytes = s.Manifest.Pos.Index, info.Bytes+out.bytes
	return info, err
}

// writeExport writes the snapshot s and the entries after it, or all entries if s is nil.
func (h history) writeExport(
	w io.Writer, s *snapshot.Snapshot, o exportOptions,
) (info ExportInfo, _ error) {
	l, ctx, elements := h.ledger, h.ctx, 0
	if s != nil {
		info.State, elements = s.Manifest.Pos.Index, int(s.Manifest.Elements)
	}
	last, err := l.Certified(ctx)
	if err != nil {
		return info, err
	}
	// A ledger without a node may have committed entries after its last certificate. The only voter
	// can certify them now.
	var tail []juno.Record
	if head, err := l.certifyHead(); err != nil {
		return info, fmt.Errorf("export: %w", err)
	} else if head != nil {
		last, tail = head.Pos.Index, []juno.Record{head.Record()}
	}
	if last < max(info.State, 1) {
		return info, errors.New("export: no entry is committed yet")
	}
	out, cargo := &countingWriter{w: w}, snapshot.Cargo{Snapshot: s}
	if err := h.load(&cargo, 0, last, tail); err != nil {
		return info, err
	}
	err = snapshot.ExportWithProgress(ctx, out, cargo, func(n uint64) {
		if o.writing != nil {
			o.writing(int(n), elements+int(last-info.State))
		}
	})
	info.From, info.To, info.Bytes = info.State+1, last+1, out.bytes
	return info, err
}

// certifyHead signs a certificate for the head, or for an earlier entry that salvage.CertifyTail
// chooses, if the ledger has no node and uses Juno's own engine. It returns nil if it has nothing
// to certify, or cannot. Starting the node to get a certificate would append an entry, which forks
// a copy from its original.
func (l *Ledger) certifyHead() (*juno.QuorumCertificate, error) {
	if l.node != nil || !l.log.ownEngine {
		return nil, nil
	}
	return salvage.CertifyTail(l.dir, l.log.wal(), l.proven(), l.Head().Index)
}

// proven returns the newest entry that a certificate in the log covers, or else the index before
// the log's first entry.
func (l *Ledger) proven() juno.Index { return l.log.lastProven() }

// proofs yields the certificates of the entries [from, to), merged with the records in others that
// are in that range. others must be sorted by index.
func (h history) proofs(from, to juno.Index, others []juno.Record) iter.Seq2[juno.Record, error] {
	return func(yield func(juno.Record, error) bool) {
		// before yields and removes the records of others that precede the index end. It returns
		// false if the consumer has stopped.
		before := func(end juno.Index) bool {
			for ; len(others) > 0 && others[0].Index < end; others = others[1:] {
				if others[0].Index >= from && !yield(others[0], nil) {
					return false
				}
			}
			return true
		}
		for r, err := range h.Records(juno.RecordProof, from, to) {
			if !before(r.Index) || !yield(r, err) || err != nil {
				return
			}
		}
		before(to)
	}
}

// writeNewFile durably writes a file that must not exist. The file has the suffix .part until it is
// complete.
func writeNewFile(fsys vfs.FS, path string, write func(io.Writer) error) error {
	if _, err := os.Stat(path); err == nil {
		return fmt.Errorf("export to %s: %w", path, os.ErrExist)
	}
	part := path + ".part"
	// If a leftover file cannot be removed, Create reports it.
	_ = os.Remove(part)
	f, err := fsys.Create(part)
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	out := bufio.NewWriterSize(f, 1<<20)
	if err := cmp.Or(write(out), out.Flush(), f.Sync(), f.Close()); err != nil {
		return errors.Join(err, fsys.Remove(part))
	}
	return cmp.Or(fsys.Rename(part, path), fsys.SyncDir(filepath.Dir(path)))
}
