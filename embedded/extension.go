package embedded

import (
	"cmp"
	"errors"
	"fmt"
	"os"

	"juno"
	"juno/datadir"
	"juno/internal/known"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/executor"
	"juno/internal/storage/halt"
	"juno/internal/storage/relay"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/vfs"
	"juno/wal"
)

const (
	// stagedSuffix names the log of an extension, beside the ledger's.
	stagedSuffix = ".staged"
	// stagedSegmentBytes is how much of it is on the disk twice while it is appended.
	stagedSegmentBytes = 4 << 20
)

// extension is an importer of the entries that continue a directory's log. It stages them in a log
// of its own until the verdict is known, so a source is read once, and a bad one appends nothing.
type extension struct {
	*importer
	own *wal.Log // nil if the directory has lost it
	// source is the newest position up to start that the source has certified.
	source juno.Pos
}

var _ relay.Receiver = (*extension)(nil)

// newExtension returns the receiver of the entries after a position of a log. The caller continues
// its audit, and calls discard.
func newExtension(
	fsys vfs.FS, dir *datadir.Directory, own *wal.Log, after juno.Pos, o files.Options,
) (*extension, error) {
	x := &extension{own: own, importer: &importer{
		fsys: fsys, dir: dir, start: after, audit: files.NewExportAudit(o),
		logPath:      dir.LogPath() + stagedSuffix,
		segmentBytes: stagedSegmentBytes, info: ImportInfo{Cluster: dir.Genesis.ID()},
	}}
	epochs, err := salvage.Epochs(dir, own)
	if err == nil {
		err = errors.Join(x.audit.Genesis(dir.Genesis), os.RemoveAll(x.logPath))
	}
	for i := 0; i < len(epochs) && err == nil; i++ {
		err = x.audit.Epoch(&epochs[i])
	}
	if err == nil {
		x.room, err = newRoom(fsys, dir.Path)
	}
	return x, err
}

func (x *extension) discard() error { return errors.Join(x.close(), os.RemoveAll(x.logPath)) }

// After implements relay.Receiver.
func (x *extension) After() juno.Pos { return x.start }

// hashAt returns the chain hash of one of the directory's own entries.
func (x *extension) hashAt(index juno.Index) (juno.Hash, bool) {
	if index >= x.start.Index {
		return x.start.Hash, index == x.start.Index
	}
	at, err := x.own.Pos(index)
	return at.Hash, err == nil
}

// checkSame returns an error if the directory has another entry at a position of the source.
func (x *extension) checkSame(at juno.Pos) error {
	if own, held := x.hashAt(at.Index); held && at.Index > 0 && own != at.Hash {
		return fmt.Errorf("%w: %w: its entry %d is %s, and that of the copy %s", ErrNotProven,
			known.ErrContradicted, at.Index, at.Hash, own)
	}
	return nil
}

// Genesis implements snapshot.Receiver.
func (x *extension) Genesis(g *juno.Genesis) error {
	_, err := verify.FromGenesis(g, x.info.Cluster)
	return err
}

// Epoch implements snapshot.Receiver.
func (x *extension) Epoch(e *juno.EpochChange) error {
	end := juno.Pos{Index: e.Entry.Index, Hash: e.Entry.ChainHash(e.Prev)}
	return errors.Join(x.checkSame(end), x.audit.Epoch(e))
}

// Manifest implements snapshot.Receiver. The directory's own state is used instead.
func (x *extension) Manifest(m *snapshot.Manifest) error {
	if m.Pos.Index > x.start.Index {
		return fmt.Errorf("%w whether it continues the copy: it has a state in the place of %s; "+
			"use an archive, or an export that was made with --whole", known.ErrUndecided,
			salvage.Entries(x.start.Index+1, m.Pos.Index))
	}
	x.source = m.Pos
	return nil
}

// Element implements snapshot.Receiver.
func (*extension) Element(snapshot.Element) error { return nil }

// ManifestEnd implements snapshot.Receiver.
func (*extension) ManifestEnd() error { return nil }

// Entries implements snapshot.Receiver.
func (x *extension) Entries(all []juno.Entry) error {
	for len(all) > 0 && all[0].Index <= x.start.Index {
		all = all[1:]
	}
	if len(all) == 0 {
		return nil
	}
	return x.importer.Entries(all)
}

// Record implements snapshot.Receiver.
func (x *extension) Record(r juno.Record) error {
	if r.Index > x.start.Index || x.lacksEndOfEpoch(r) {
		return x.importer.Record(r)
	}
	if r.Kind != juno.RecordProof {
		return nil
	}
	c, err := juno.ParseProof(r.Bytes)
	if err == nil && x.source.Index <= c.Pos.Index && c.Pos.Index <= x.start.Index {
		x.source = c.Pos
	}
	return err
}

// lacksEndOfEpoch reports whether a record ends an epoch at the last entry of the directory, which
// was copied before that record was written.
func (x *extension) lacksEndOfEpoch(r juno.Record) bool {
	if r.Kind != juno.RecordEpoch || r.Index != x.start.Index || x.own == nil {
		return false
	}
	_, err := x.own.Find(juno.RecordEpoch, r.Index)
	return errors.Is(err, wal.ErrNoRecord)
}

// conclude returns why the staged entries must not be appended, given how the reading has ended.
func (x *extension) conclude(read error) (err error) {
	if x.info.Verdict, err = x.audit.Verdict(read); err != nil {
		return err
	}
	if err := x.accept(); err != nil {
		return fmt.Errorf("%w: %w", ErrNotProven, cmp.Or(read, err))
	}
	err = x.flush()
	x.info.Tip = x.log.Tip()
	return err
}

// appendTo moves the staged entries to the directory's log, in the place of the uncertified ones
// that it may end with. Each batch ends with a certificate, so a kill leaves a shorter history that
// is whole. alone says that the directory is that of the only voter, with its key.
func (x *extension) appendTo(log *wal.Log, alone bool) error {
	if x.info.Tip == x.start {
		return nil
	}
	epochs, errEpochs := salvage.LoggedEpochs(x.log)
	checkpoints, err := x.signedCheckpoints()
	if err = cmp.Or(err, errEpochs); err == nil {
		err = log.Mend()
	}
	for from := x.start.Index + 1; from <= x.info.Tip.Index && err == nil; {
		var b *wal.Batch
		if b, err = x.stagedBatch(from, alone, epochs); err != nil {
			return err
		}
		halt.Keep(log, b.Records)
		b.Truncate, b.TruncateTo = log.LastIndex() >= from, from-1
		from = b.Tip.Index + 1
		for ; len(checkpoints) > 0 && checkpoints[0].Index < from; checkpoints = checkpoints[1:] {
			b.Records = append(b.Records, checkpoints[0])
		}
		if err = fenceBefore(log, x.dir.Genesis, b.Entries); err == nil {
			err = log.AppendSync(b)
		}
		if err == nil && from <= x.info.Tip.Index {
			x.log.SetFloor(from - 1)
			err = x.log.Drop(from)
		}
	}
	if err != nil {
		return err
	}
	return x.noteEpochs()
}

// stagedBatch returns the staged entries from one on, up to a certificate, with their records.
func (x *extension) stagedBatch(
	from juno.Index, alone bool, epochs []juno.EpochChange,
) (*wal.Batch, error) {
	b, size := &wal.Batch{}, 0
	var atomicEnd juno.Index
	var proof juno.Record // the next one, once the batch is long enough
	for e, err := range x.log.Chain(from, x.info.Tip.Index+1) {
		size += juno.EntryBytes(&e.Entry)
		last := e.Index == x.info.Tip.Index
		if err == nil && proof.Index < e.Index && (size >= importBatchBytes || last) {
			proof, err = x.log.Find(juno.RecordProof, e.Index)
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
	if from == x.start.Index+1 {
		from-- // see lacksEndOfEpoch
	}
	for r, err := range (history{Log: x.log}).proofs(from, b.Tip.Index+1, epochRecords(epochs)) {
		if err != nil {
			return nil, err
		}
		b.Records = append(b.Records, r)
	}
	if !alone || proof.Index != b.Tip.Index {
		return b, nil
	}
	c, err := juno.ParseProof(proof.Bytes)
	b.Records = append(b.Records, promisesAt(c)...)
	return b, err
}
