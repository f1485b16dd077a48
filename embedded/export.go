package embedded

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

	"juno"
	"juno/internal/access/scope"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/walport"
	"juno/snapshot"
	"juno/vfs"
)

// ExportInfo says what an export file holds.
type ExportInfo struct {
	From, To juno.Index // entries [From, To)
	State    juno.Index // of the snapshot that they continue; 0 if they begin with 1
	Bytes    int64
}

// Export writes the ledger to one file, which must not exist: all history that is held if whole is
// set, otherwise a snapshot whose state is proven, and the entries after it. The only voter of a
// ledger takes that snapshot now, and its signature proves it. In a cluster it is the newest one
// that a quorum has certified; while there is none, the file holds all history. An entry from
// before rules version 4 that is still dated ahead is in the file too, with all after it. Commands
// go on meanwhile; the file holds what was final and proven when it began. It needs nothing but to
// read the directory, so it works beside a node that runs, see OpenReader.
func (l *Ledger) Export(ctx context.Context, path string, whole bool) (ExportInfo, error) {
	return l.export(ctx, whole, func(c snapshot.Cargo) (int64, error) {
		return writeCarrier(ctx, l.fsys, path, c)
	})
}

// ExportTo is Export to a writer, such as a pipe to another machine.
func (l *Ledger) ExportTo(ctx context.Context, w io.Writer, whole bool) (ExportInfo, error) {
	return l.export(ctx, whole, func(c snapshot.Cargo) (int64, error) {
		out := &countingWriter{w: w}
		err := snapshot.Export(ctx, out, c)
		return out.bytes, err
	})
}

// ExportPart writes the entries after one that an earlier part ended with, up to another, as a
// carrier that continues the one before. The first part, after 0, begins with entry 1 or with the
// oldest snapshot whose state is proven. The last entry is to be at most what Certified returned.
func (l *Ledger) ExportPart(ctx context.Context, w io.Writer, after, to juno.Index) (err error) {
	if err := scope.Refuse(ctx, "an export"); err != nil {
		return err
	}
	epochs, err := l.epochsBefore(to + 1)
	if err != nil {
		return err
	}
	c := snapshot.Cargo{
		Genesis: l.dir.Genesis, Epochs: epochs, After: after, Fenced: l.log.wal().Fenced(),
	}
	h, records := l.history(ctx), after+1
	if start := h.Start().Index; after > 0 && after+1 < h.first() {
		return fmt.Errorf("export: entries %d to %d are not held here any more; take them from "+
			"an archive", after+1, start)
	} else if after == 0 && start > 0 {
		if c.Snapshot, err = l.oldestSnapshot(ctx); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, c.Snapshot.Close()) }()
		if after = c.Snapshot.Manifest.Pos.Index; after > to {
			return fmt.Errorf("export: the state at %d is newer than entry %d: try again", after,
				to)
		}
		h, records = h.local(), after // they prove that entry
	}
	c.Entries, c.Records = h.Entries(after+1, to+1), h.proofs(records, to+1)
	c.Checkpoints = walport.Checkpoints(h.Log, after+1, to+1)
	return snapshot.Export(ctx, w, c)
}

// ExportAfter is ExportPart for whoever keeps a copy: it waits for the entry upto, and ends with
// the first certificate from there on. It has the records of the entry after too, and begins with a
// state only if not even the archive has entry 1.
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
	if _, err := h.Entry(after + 1); err != nil && after < h.Start().Index {
		return l.ExportPart(ctx, w, after, proof.Pos.Index)
	}
	end := proof.Pos.Index + 1
	return snapshot.Export(ctx, w, snapshot.Cargo{
		Genesis: l.dir.Genesis, After: after, Fenced: h.Fenced(),
		Entries: h.Entries(after+1, end), Records: h.proofs(after, end),
		Checkpoints: walport.Checkpoints(h.Log, after+1, end),
	})
}

// epochsBefore returns the ends of all epochs that ended before an entry.
func (l *Ledger) epochsBefore(end juno.Index) ([]juno.EpochChange, error) {
	epochs, err := l.Epochs(0)
	for len(epochs) > 0 && epochs[len(epochs)-1].Entry.Index >= end {
		epochs = epochs[:len(epochs)-1]
	}
	return epochs, err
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

func (l *Ledger) export(
	ctx context.Context, whole bool, write func(snapshot.Cargo) (int64, error),
) (info ExportInfo, err error) {
	if err := scope.Refuse(ctx, "an export"); err != nil {
		return ExportInfo{}, err
	}
	h := l.history(ctx)
	if whole && h.first() > 1 {
		return info, fmt.Errorf("export: entries before %d are not held here", h.first())
	}
	var s *snapshot.Snapshot
	if !whole {
		if s, err = l.provenSnapshot(ctx); err != nil {
			return info, err
		}
	}
	if s != nil {
		defer func() { err = errors.Join(err, s.Close()) }()
		h, info.State = h.local(), s.Manifest.Pos.Index
	}
	certified, proofs, err := l.provenUpTo(ctx, h, info.State)
	if err != nil {
		return info, err
	}
	info.From, info.To = info.State+1, certified+1
	if info.To < info.From || info.To == 1 {
		return info, errors.New("export: no entry is committed yet")
	}
	epochs, err := l.epochsBefore(info.To)
	if err != nil {
		return info, err
	}
	cargo := snapshot.Cargo{
		Genesis: l.dir.Genesis, Epochs: epochs, Snapshot: s, Fenced: l.log.wal().Fenced(),
		Entries: h.Entries(info.From, info.To), Records: proofs,
		Checkpoints: walport.Checkpoints(h.Log, info.From, info.To),
	}
	info.Bytes, err = write(cargo)
	return info, err
}

// provenUpTo returns the newest entry that can be proven, and the records that prove the entries
// from one on.
func (l *Ledger) provenUpTo(
	ctx context.Context, h history, from juno.Index,
) (juno.Index, iter.Seq2[juno.Record, error], error) {
	certified, err := l.Certified(ctx)
	if err != nil {
		return 0, nil, err
	}
	stored := h.proofs(from, certified+1)
	head, err := l.certifyHead()
	if err != nil {
		l.warn(fmt.Sprintf("the entries after %d are left out: %v", certified, err))
	}
	if head == nil {
		return certified, stored, nil
	}
	last := func(yield func(juno.Record, error) bool) { yield(head.Record(), nil) }
	return head.Pos.Index, mergeRecords(stored, last), nil
}

// certifyHead is salvage.CertifyTail for a ledger without a node. To start the node for a
// certificate would append an entry, which forks a copy from its original.
func (l *Ledger) certifyHead() (*juno.QuorumCertificate, error) {
	if l.node != nil || !l.log.ownEngine {
		return nil, nil
	}
	return salvage.CertifyTail(l.dir, l.log.wal(), l.proven(), l.Head().Index)
}

// proven returns the newest entry that a certificate in the log covers, or where the log begins.
func (l *Ledger) proven() juno.Index { return l.log.lastProven() }

// proofs yields the records of [from, to) that prove entries, in the order of their indexes.
func (h history) proofs(from, to juno.Index) iter.Seq2[juno.Record, error] {
	return mergeRecords(h.Records(juno.RecordProof, from, to),
		h.Records(juno.RecordEpoch, from, to))
}

// mergeRecords yields certificates and ends of epochs in the order of their indexes.
func mergeRecords(proofs, epochs iter.Seq2[juno.Record, error]) iter.Seq2[juno.Record, error] {
	return func(yield func(juno.Record, error) bool) {
		proof, stop := iter.Pull2(proofs)
		defer stop()
		epoch, stop := iter.Pull2(epochs)
		defer stop()
		p, errP, moreP := proof()
		e, errE, moreE := epoch()
		for moreP || moreE {
			if moreP && (!moreE || p.Index <= e.Index) {
				if !yield(p, errP) || errP != nil {
					return
				}
				p, errP, moreP = proof()
				continue
			}
			if !yield(e, errE) || errE != nil {
				return
			}
			e, errE, moreE = epoch()
		}
	}
}

// writeCarrier writes a carrier to path, durably, under another name until it is complete.
func writeCarrier(
	ctx context.Context, fsys vfs.FS, path string, c snapshot.Cargo,
) (size int64, err error) {
	if _, err := os.Stat(path); err == nil {
		return 0, fmt.Errorf("export to %s: %w", path, os.ErrExist)
	}
	part := path + ".part"
	if err := os.Remove(part); err != nil && !errors.Is(err, os.ErrNotExist) {
		return 0, fmt.Errorf("export: %w", err)
	}
	f, err := fsys.Create(part)
	if err != nil {
		return 0, fmt.Errorf("export: %w", err)
	}
	out := bufio.NewWriterSize(f, 1<<20)
	err = snapshot.Export(ctx, out, c)
	if err == nil {
		err = out.Flush()
	}
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return 0, errors.Join(err, fsys.Remove(part))
	}
	if err := fsys.Rename(part, path); err != nil {
		return 0, fmt.Errorf("export: %w", err)
	}
	info, err := fsys.Stat(path)
	return info.Bytes, errors.Join(err, fsys.SyncDir(filepath.Dir(path)))
}
