package intake

import (
	"cmp"
	"errors"
	"fmt"
	"os"

	"juno"
	"juno/datadir"
	"juno/db/executor"
	"juno/internal/archive/halt"
	"juno/internal/directory/walport"
	"juno/internal/query/known"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/wal"
)

const (
	// stagedSuffix is added to the path of a directory's log, to name the log of staged entries.
	stagedSuffix = ".staged"
	// stagedSegmentBytes is the size of a staged segment. AppendTo drops the segments that it has
	// copied, so small ones keep the disk from holding everything twice.
	stagedSegmentBytes = 4 << 20
)

// Extension is a receiver of the entries that continue a directory's log. It stages them in a log
// of its own until the verdict is known, so a source is read once, and a bad one appends nothing.
type Extension struct {
	Writer
	// Verdict is the result of the audit. Tip is the position of the last staged entry, or Start if
	// there is none. Conclude sets both, but Tip only if the audit accepts the entries.
	Verdict *verify.Verdict
	Tip     juno.Pos

	// own is the directory's log, or nil if the directory has lost it.
	own *wal.Log
	// Source is the newest position up to Start for which the source has a certificate or a
	// snapshot. With it the caller can compare a source that has no new entries.
	Source juno.Pos
	// SourceProof is the source's certificate for Start, or nil. It is not verified.
	SourceProof *juno.QuorumCertificate
}

var _ snapshot.Receiver = (*Extension)(nil)

// NewExtension returns a receiver for the entries that follow the position after in the log
// own. The caller must make the audit continue from that position, with Audit.Continue,
// and must call Discard in the end.
func NewExtension(
	fsys vfs.FS, dir *datadir.Directory, own *wal.Log, after juno.Pos, o files.Options,
) (*Extension, error) {
	x := &Extension{own: own, Writer: Writer{Audit: files.NewExportAudit(o)}}
	errBegin := x.Begin(fsys, dir, after)
	x.Options.Dir, x.Options.SegmentBytes = dir.LogPath()+stagedSuffix, stagedSegmentBytes
	epochs, err := salvage.Epochs(dir, own)
	if err = cmp.Or(errBegin, err); err == nil {
		err = errors.Join(x.Audit.Genesis(dir.Genesis), os.RemoveAll(x.Options.Dir))
	}
	for i := 0; i < len(epochs) && err == nil; i++ {
		err = x.Audit.Epoch(&epochs[i])
	}
	return x, err
}

// Discard removes the staged entries.
func (x *Extension) Discard() error { return errors.Join(x.Close(), os.RemoveAll(x.Options.Dir)) }

// After implements snapshot.Receiver.
func (x *Extension) After() juno.Pos { return x.Start }

// HashAt returns the chain hash of one of the directory's own entries, which are the entries up
// to Start. It reports false for a later entry, and for one that the log lacks.
func (x *Extension) HashAt(index juno.Index) (juno.Hash, bool) {
	if index >= x.Start.Index {
		return x.Start.Hash, index == x.Start.Index
	}
	at, err := x.own.Pos(index)
	return at.Hash, err == nil
}

// CheckSame returns an error if the directory has another entry at a position of the source.
func (x *Extension) CheckSame(at juno.Pos) error {
	if own, held := x.HashAt(at.Index); held && at.Index > 0 && own != at.Hash {
		return fmt.Errorf("%w: %w: its entry %d is %s, and that of the copy %s", ErrNotProven,
			known.ErrContradicted, at.Index, at.Hash, own)
	}
	return nil
}

// Genesis implements snapshot.Receiver. It only checks that the source is of the directory's
// ledger, because NewExtension has given the audit the directory's own genesis.
func (x *Extension) Genesis(g *juno.Genesis) error {
	_, err := verify.FromGenesis(g, x.Options.Cluster)
	return err
}

// Epoch implements snapshot.Receiver.
func (x *Extension) Epoch(e *juno.EpochChange) error {
	end := juno.Pos{Index: e.Entry.Index, Hash: e.Entry.ChainHash(e.Prev)}
	return errors.Join(x.CheckSame(end), x.Audit.Epoch(e))
}

// Manifest implements snapshot.Receiver. The snapshot is ignored, because the directory has its
// own state. A snapshot after Start is an error, because the source then lacks the entries that
// would connect it to the log.
func (x *Extension) Manifest(m *snapshot.Manifest) error {
	if m.Pos.Index > x.Start.Index {
		return fmt.Errorf("%w whether it continues the copy: it has a state in the place of %s; "+
			"use an archive, or an export that was made with --whole", known.ErrUndecided,
			salvage.Entries(x.Start.Index+1, m.Pos.Index))
	}
	x.Source = m.Pos
	return nil
}

// Element implements snapshot.Receiver.
func (*Extension) Element(snapshot.Element) error { return nil }

// ManifestEnd implements snapshot.Receiver.
func (*Extension) ManifestEnd() error { return nil }

// Entries implements snapshot.Receiver.
func (x *Extension) Entries(all []juno.Entry) error {
	for len(all) > 0 && all[0].Index <= x.Start.Index {
		all = all[1:]
	}
	if len(all) == 0 {
		return nil
	}
	return x.Writer.Entries(all)
}

// Record implements snapshot.Receiver. It stages the records of the new entries. A proof of an
// entry that the directory has already only advances Source.
func (x *Extension) Record(r juno.Record) error {
	if r.Index > x.Start.Index || x.lacksEndOfEpoch(r) {
		return x.Writer.Record(r)
	}
	if r.Kind != juno.RecordProof {
		return nil
	}
	c, err := juno.ParseProof(r.Bytes)
	if err == nil && x.Source.Index <= c.Pos.Index && c.Pos.Index <= x.Start.Index {
		x.Source = c.Pos
	}
	if err == nil && c.Pos == x.Start {
		x.SourceProof = c
	}
	return err
}

// lacksEndOfEpoch reports whether r ends an epoch at the directory's last entry, and the
// directory's log lacks that record. This happens if the directory was copied after the entry
// was written, but before the record was.
func (x *Extension) lacksEndOfEpoch(r juno.Record) bool {
	if r.Kind != juno.RecordEpoch || r.Index != x.Start.Index || x.own == nil {
		return false
	}
	_, err := x.own.Find(juno.RecordEpoch, r.Index)
	return errors.Is(err, wal.ErrNoRecord)
}

// Conclude ends the audit, given the error of reading the source. It returns nil if the staged
// entries may be appended.
func (x *Extension) Conclude(read error) (err error) {
	if x.Verdict, err = x.Audit.Verdict(read); err != nil {
		return err
	}
	if err := Refusal(x.Verdict); err != nil {
		return fmt.Errorf("%w: %w", ErrNotProven, cmp.Or(read, err))
	}
	err = x.flush()
	x.Tip = x.Log.Tip()
	return err
}

// AppendTo moves the staged entries to the directory's log. They replace any uncertified entries
// that the log has after Start. Batches end at a certificate unless they grow too large, so a crash
// leaves a shorter, valid history. alone says that the directory belongs to the only voter and has
// its key.
func (x *Extension) AppendTo(log *wal.Log, alone bool) error {
	if x.Tip == x.Start {
		return nil
	}
	checkpoints, err := x.signedCheckpoints(x.Start.Index + 1)
	if err == nil {
		err = log.Mend()
	}
	for from := x.Start.Index + 1; from <= x.Tip.Index && err == nil; {
		var b *wal.Batch
		if b, err = x.stagedBatch(from, alone); err != nil {
			return err
		}
		// The batch may have a new hard state, which must keep the halt or resume of the log.
		halt.Keep(log, b.Records)
		b.Truncate, b.TruncateTo = log.LastIndex() >= from, from-1
		from = b.Tip.Index + 1
		for ; len(checkpoints) > 0 && checkpoints[0].Index < from; checkpoints = checkpoints[1:] {
			b.Records = append(b.Records, checkpoints[0])
		}
		// Entries that may raise the rules version need the log to be marked first, so that an
		// earlier release refuses to open it.
		if err = walport.FenceBefore(log, x.Dir.Genesis, b.Entries); err == nil {
			err = log.AppendSync(b)
		}
		// Free the space of the staged entries that have been copied.
		if err == nil && from <= x.Tip.Index {
			x.Log.SetFloor(from - 1)
			err = x.Log.Drop(from)
		}
	}
	if err != nil {
		return err
	}
	return x.noteEpochs()
}

// stagedBatch returns the next batch of staged entries, beginning with from, and their records. A
// batch ends at the first certificate after importBatchBytes, or at half of the log's limit for a
// batch. It does not end inside an atomic batch of commands. With alone, a batch that ends at a
// certificate also gets the records of PromisesAt.
func (x *Extension) stagedBatch(from juno.Index, alone bool) (_ *wal.Batch, err error) {
	b, size := &wal.Batch{}, 0
	var atomicEnd juno.Index
	// proof is the next proof from the current entry on. It is looked up only once the batch is
	// long enough, or has reached the last staged entry.
	var proof juno.Record
	for e, err := range x.Log.Chain(from, x.Tip.Index+1) {
		size += juno.EntryBytes(&e.Entry)
		last := e.Index == x.Tip.Index
		if err == nil && proof.Index < e.Index && (size >= importBatchBytes || last) {
			proof, err = x.Log.Find(juno.RecordProof, e.Index)
		}
		if err != nil {
			return nil, err
		}
		b.Entries, b.Tip = append(b.Entries, e.Entry), e.Pos()
		atomicEnd = max(atomicEnd, executor.AtomicEnd(&e.Entry))
		if e.Index >= atomicEnd && (e.Index == proof.Index || size > wal.BatchBytesMax/2) {
			break
		}
	}
	if from == x.Start.Index+1 {
		// The first batch also takes a staged record for the entry at Start; see
		// lacksEndOfEpoch.
		from--
	}
	b.Records, err = walport.Collect(x.Log, from, b.Tip.Index+1, juno.RecordProof, juno.RecordEpoch)
	if err != nil || !alone || proof.Index != b.Tip.Index {
		return b, err
	}
	c, err := juno.ParseProof(proof.Bytes)
	b.Records = append(b.Records, PromisesAt(c)...)
	return b, err
}
