package embedded

import (
	"context"
	"errors"
	"fmt"
	"iter"

	"juno"
	"juno/datadir"
	"juno/internal/known"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/copymark"
	"juno/internal/storage/held"
	"juno/internal/storage/relay"
	"juno/internal/storage/walport"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/vfs"
	"juno/wal"
)

// ErrNotProven is returned by Import for an export that does not prove what it holds.
var ErrNotProven = errors.New("not proven")

// ImportInfo says what an imported ledger holds.
type ImportInfo struct {
	Cluster juno.ClusterID
	State   juno.Index // history up to here is not held, but for the state at it
	Tip     juno.Pos
	// Verdict says what the export proves.
	Verdict *verify.Verdict
	// CanWrite says that the node's key was given, so that the ledger goes on from here.
	CanWrite bool
	// Kept is the last entry that the directory had before an update.
	Kept juno.Index
}

// ImportOptions say what an import wants and is given.
type ImportOptions struct {
	// Pinned is the ledger that the export must be of; zero stands for any.
	Pinned juno.ClusterID
	// Known is an entry that the export must hold, or begin after; zero for none. See
	// files.Options.
	Known juno.Pos
	// AlsoKnown are further such entries.
	AlsoKnown []juno.Pos
	// Keys, if not empty, is a ledger's directory whose keys and settings come along. With the
	// node's key the new ledger goes on where the export ends: then the old one must never be
	// written to again, or the two histories part. Without it the new ledger is for reading.
	Keys string
	// StateBytesMax bounds the state in the export, as files.Options.StateBytesMax does.
	StateBytesMax int64
	// Progress, which may be nil, is told how many elements and entries were taken in.
	Progress func(n uint64)
	// TrustState accepts a state that one node of several has signed and no quorum has certified,
	// as in the default exports of clusters of release 5d3b088. All other checks apply, and the
	// verdict goes on saying that the state is not proven.
	TrustState bool
	// Open has the options with which the new ledger is opened to compute its state, such as
	// Progress and Warn.
	Open Options
	// Prepare, if not nil, gets the new ledger for reading before its directory counts, and may add
	// files there. If it returns a change, that is logged as Options.Resume. An error ends the
	// import, and nothing is left.
	Prepare func(*Ledger) (resume *juno.ModeChange, err error)
	// Update refuses a wrong client signature or signed checkpoint too, and accepts a
	// directory that has a copy already: a backup, or an import in which no node has run. It then
	// verifies and appends only the entries after those of the copy, and does not check the earlier
	// ones of the export. An export that is forged, forked or shorter appends nothing.
	Update bool
}

func (o *ImportOptions) auditOptions() files.Options {
	return files.Options{
		Pinned: o.Pinned, Known: o.Known, AlsoKnown: o.AlsoKnown,
		SkipReplay:    !o.Update,
		StateBytesMax: o.StateBytesMax, StateKept: true,
	}
}

// Import makes a ledger of an export in path, which must be empty or absent. Everything is verified
// on the way, by the rules of verify/files. What is not proven is refused, and nothing is left. A
// wrong client signature or checkpoint is only a warning, so that it cannot prevent a recovery. The
// entries are executed, so the ledger is ready to be queried.
func Import(
	ctx context.Context, export, path string, o ImportOptions,
) (info ImportInfo, err error) {
	return ImportFrom(ctx, path, o, func(to snapshot.Receiver) error {
		return salvage.ReadExport(ctx, export, to)
	})
}

// ImportFrom is Import of what read shows the receiver that it is given.
func ImportFrom(
	ctx context.Context, path string, o ImportOptions, read func(to snapshot.Receiver) error,
) (info ImportInfo, err error) {
	if dir, err := datadir.Open(path); o.Update && err == nil {
		return updateCopy(ctx, dir, o, read)
	}
	i := &importer{
		ctx: ctx, fsys: vfs.OS{}, path: path, keys: o.Keys, trust: o.TrustState,
		audit: files.NewExportAudit(o.auditOptions()), progress: o.Progress,
	}
	i.info.Verdict, err = i.audit.Verdict(read(i))
	if err == nil && !o.Update {
		i.excuseSignatures()
	}
	if err == nil {
		err = i.finish()
	}
	if err == nil {
		err = copymark.Set(i.fsys, path)
	}
	if err = errors.Join(err, i.close()); err == nil {
		err = i.execute(&o)
	}
	if err == nil {
		err = i.dir.Finish()
	}
	if err != nil && i.dir != nil {
		err = errors.Join(err, i.dir.Abandon())
	}
	return i.info, err
}

// importer takes in an export, and shows all of it to an audit. The directory counts when the
// verdict is known.
type importer struct {
	ctx    context.Context
	fsys   vfs.FS
	path   string
	keys   string
	keyDir *datadir.Directory // of keys; nil without them
	trust  bool
	fenced bool // the genesis or the state has rules that earlier releases do not know
	audit  *files.ExportAudit
	dir    *datadir.Directory
	room   *room
	log    *wal.Log
	info   ImportInfo
	state  *relay.Sink[snapshot.Element]
	base   *snapshot.Manifest // of state
	start  juno.Pos
	proof  *juno.QuorumCertificate // the newest
	batch  wal.Batch
	size   int

	// faults are the failed checks that are only warnings.
	faults       []juno.Finding
	progress     func(uint64) // may be nil
	taken        uint64
	logPath      string
	segmentBytes int64
	checkpoints  map[juno.Index]*juno.CheckpointCertificate // not verified
}

// importBatchBytes is how much is synced at a time.
const importBatchBytes = 4 << 20

// Genesis implements snapshot.Receiver.
func (i *importer) Genesis(g *juno.Genesis) error {
	if err := i.audit.Genesis(g); err != nil {
		return err
	}
	i.info.Cluster, i.start = g.ID(), juno.Pos{Hash: g.Origin()}
	err := i.findKeys()
	if err != nil {
		return err
	}
	if i.dir, err = datadir.Begin(i.path, g); err != nil {
		return fmt.Errorf("import into %s: %w", i.path, err)
	}
	i.logPath = i.dir.LogPath()
	i.room, err = newRoom(i.fsys, i.path)
	return err
}

// Epoch implements snapshot.Receiver.
func (i *importer) Epoch(e *juno.EpochChange) error { return i.audit.Epoch(e) }

// Manifest implements snapshot.Receiver.
func (i *importer) Manifest(m *snapshot.Manifest) error {
	if err := i.audit.Manifest(m); err != nil {
		return err
	}
	if k, err := juno.ParseCheckpointCertificate(m.Checkpoint); err == nil {
		i.Checkpoint(k)
	}
	i.start, i.info.State = m.Pos, m.Pos.Index
	i.base, i.state = m, relay.NewSink(func(elements iter.Seq2[snapshot.Element, error]) error {
		made, err := snapshot.Create(i.ctx, i.dir.SnapshotsPath(), *m, elements,
			func([]byte) (juno.KeyID, juno.Signature) { return m.Key, m.Signature })
		if err == nil && made.FileHash != m.FileHash { // the audit checks only the state hash
			err = fmt.Errorf("%w: the elements give the file %s, the manifest names %s",
				snapshot.ErrCorrupt, made.FileHash.Short(), m.FileHash.Short())
		}
		return err
	})
	return nil
}

// Element implements snapshot.Receiver.
func (i *importer) Element(e snapshot.Element) error {
	err := errors.Join(i.audit.Element(e), i.take(1, len(e.Key)+len(e.Value)))
	if err != nil {
		return err
	}
	i.fenced = i.fenced || showsRaisedRules(i.dir.Genesis, e)
	return i.state.Put(e.Key, e.Value)
}

// ManifestEnd implements snapshot.Receiver.
func (i *importer) ManifestEnd() error {
	return errors.Join(i.audit.ManifestEnd(), i.state.End(nil))
}

// Entries implements snapshot.Receiver.
func (i *importer) Entries(all []juno.Entry) error {
	if err := errors.Join(i.audit.Entries(all), i.openLog()); err != nil {
		return err
	}
	size := 0
	for n := range all {
		size += juno.EntryBytes(&all[n])
	}
	if err := i.take(len(all), size); err != nil {
		return err
	}
	i.size += size
	i.batch.Entries = append(i.batch.Entries, all...)
	if i.size < importBatchBytes {
		return nil
	}
	return i.flush()
}

// take reports the progress, and requires room on the disk for some elements or entries.
func (i *importer) take(n, bytes int) error {
	i.taken += uint64(n)
	if i.progress != nil {
		i.progress(i.taken)
	}
	return i.room.take(n, bytes)
}

func (i *importer) openLog() (err error) {
	if i.log == nil {
		o := walport.Options(i.fsys, i.logPath, i.dir.Genesis, juno.Pos{})
		o.SegmentBytes, o.Fenced = i.segmentBytes, o.Fenced || i.fenced
		i.log, err = wal.Create(o, i.start)
	}
	return err
}

func (i *importer) flush() error {
	if len(i.batch.Entries) == 0 && len(i.batch.Records) == 0 {
		return nil
	}
	if err := fenceBefore(i.log, i.dir.Genesis, i.batch.Entries); err != nil {
		return err
	}
	err := i.log.AppendSync(&i.batch)
	i.batch, i.size = wal.Batch{}, 0
	return err
}

// Record implements snapshot.Receiver.
func (i *importer) Record(r juno.Record) error {
	if err := errors.Join(i.audit.Record(r), i.openLog()); err != nil {
		return err
	}
	if r.Kind == juno.RecordProof && i.proof != nil && r.Index < i.proof.Pos.Index {
		return nil // a log keeps its records in order, and the newer one proves more
	}
	switch r.Kind {
	case juno.RecordProof:
		c, err := juno.ParseProof(r.Bytes)
		if err != nil {
			return err
		}
		i.proof = c
	case juno.RecordEpoch:
	default:
		return fmt.Errorf("%s record of entry %d: an export holds proofs and ends of epochs",
			r.Kind,
			r.Index)
	}
	i.batch.Records = append(i.batch.Records, r)
	return nil
}

// End implements snapshot.Receiver.
func (i *importer) End() error { return errors.Join(i.audit.End(), i.openLog()) }

// accept returns why the export must not be imported. It is a *verify.ClaimError if only the proof
// of the state is missing.
func (i *importer) accept() error {
	v := i.info.Verdict
	if v.Verified() {
		return nil
	}
	if err := known.Undecided(v.Findings); err != nil {
		return err
	}
	var claim *verify.ClaimError
	if !errors.As(v.Missing, &claim) {
		return errors.New(v.Problem())
	}
	for n := range v.Findings {
		if f := &v.Findings[n]; !f.OK {
			return fmt.Errorf("%s; %s", v.Problem(), f)
		}
	}
	if !i.trust {
		return claim
	}
	// The ledger opens only a snapshot whose signer it knows.
	if err := i.dir.NoteEpochs(i.audit.Epochs()); err != nil {
		return err
	}
	ring, err := i.dir.NodeKeys()
	if err != nil {
		return err
	}
	if err := i.base.Check(ring); err != nil {
		return fmt.Errorf("the export does not show whose key signed its state; export again, or "+
			"use the export of a founding node with its first key: %w", err)
	}
	return nil
}

// finish writes what is left, if the export is accepted.
func (i *importer) finish() error {
	if err := i.accept(); err != nil {
		return fmt.Errorf("import: %w: %w", ErrNotProven, err)
	}
	if err := i.flush(); err != nil {
		return err
	}
	if err := i.noteEpochs(); err != nil {
		return err
	}
	i.info.Tip = i.log.Tip()
	checkpoints, err := i.signedCheckpoints()
	if err != nil {
		return err
	}
	i.batch.Records = checkpoints
	if i.info.CanWrite {
		i.batch.Records = append(i.batch.Records, promisesAt(i.proof)...)
	}
	if err := i.flush(); err != nil {
		return err
	}
	if err := i.log.Close(); err != nil {
		return err
	}
	i.log = nil
	// The audit has verified the chain, so opening the log need not.
	return held.Write(i.fsys, i.path, i.info.Cluster, i.info.Tip)
}

func (i *importer) close() error {
	_ = i.state.End(relay.ErrIncomplete)
	if i.log == nil {
		return nil
	}
	return i.log.Close()
}
