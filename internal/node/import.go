package node

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"syscall"

	"juno"
	"juno/datadir"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/copymark"
	"juno/internal/directory/held"
	"juno/internal/query/known"
	"juno/internal/recovery/intake"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify"
	"juno/verify/files"
)

// Copies have these terms:
//
//   - A copy is a directory from a backup or an import, until a node first starts in it. A file
//     marks it as one (package copymark). An update (ImportOptions.Update) appends newer entries to
//     a copy, and a standby is a copy that updates keep current.
//   - An export is one file with entries and their certificates, possibly after a snapshot. An
//     import makes a directory from it. The audit verifies the export on the way, and its verdict
//     has a finding for each check.

// ErrNotProven is returned by Import for an export that does not prove its contents.
var ErrNotProven = intake.ErrNotProven

// ErrNoRoom is returned if the data of an import or of another node would have filled the disk.
var ErrNoRoom = intake.ErrNoSpace

// ImportInfo describes an imported ledger.
type ImportInfo struct {
	// Cluster is the ledger hash.
	Cluster juno.ClusterID
	// State is the index of the snapshot with which the ledger begins, or 0. The ledger has the
	// state at that index, but not the entries up to it.
	State juno.Index
	// Tip is the position of the last entry.
	Tip juno.Pos
	// Verdict reports what the export proves.
	Verdict *verify.Verdict
	// CanWrite is true if the directory has the node's key, so that it can continue the ledger.
	CanWrite bool
	// Kept is the last entry that the directory had before an update.
	Kept juno.Index
	// Unexecuted is the index of ImportOptions.Recent, if the import has begun with it, or 0. The
	// ledger has yet to execute the entries up to it.
	Unexecuted juno.Index
}

// ImportOptions are the options of Import and ImportFrom.
type ImportOptions struct {
	// Pinned is the ledger hash that the export must have. Zero accepts any ledger.
	Pinned juno.ClusterID
	// Known, unless zero, is a position that the caller has recorded earlier. The export must prove
	// that its history passes through that position. See files.Options.
	Known juno.Pos
	// AlsoKnown are further such entries.
	AlsoKnown []juno.Pos
	// Keys, if not empty, is a directory of the same ledger, whose keys and settings are copied.
	// With the node's key, the new directory can continue the ledger where the export ends. The old
	// directory must then never be written to again, or the ledger forks. Without the node's key,
	// the new directory is read-only.
	Keys string
	// StateBytesMax bounds the state in the export, as files.Options.StateBytesMax does.
	StateBytesMax int64
	// Progress, if not nil, is called with the number of elements and entries read so far.
	Progress func(n uint64)
	// TrustState accepts a state that one node of several has signed and no quorum has certified,
	// as in the default exports of clusters of release 5d3b088. All other checks apply, and the
	// verdict still reports that the state is not proven.
	TrustState bool
	// Open has the options with which the new ledger is opened to compute its state, such as
	// Progress and Warn.
	Open Options
	// Prepare, if not nil, is called with the new ledger, read-only, before the directory is
	// finished. It may add files there. An error ends the import, and removes what the import has
	// written. In an update of an existing copy, the appended entries stay after an error.
	Prepare func(*Ledger) error
	// Update makes a wrong client signature or signed checkpoint an error instead of a warning. It
	// also accepts a directory that already has a copy: a backup, or an import in which no node has
	// run. It then verifies the copy's own entries unless they have been audited, appends the
	// verified entries after the copy's last one, and does not check the earlier entries of the
	// export. An export that is forged, forked or shorter appends nothing.
	Update bool

	// Resumable makes a cancelled import leave its computed state for the next import, as a killed
	// one does. An import that fails while it reads or verifies the export keeps the state of an
	// earlier import, unless the disk is full.
	Resumable bool
	// Earlier, which only Juno's own programs can set, has the history before the export's
	// snapshot. The new directory gets it if it agrees with the export.
	Earlier *statecopy.Copy
	// Recent, which only Juno's own programs can set, is a snapshot of the same history. A new
	// directory that gets the only voter's key begins with it, if it is proven (import_recent.go).
	Recent *salvage.Recent
}

func (o *ImportOptions) auditOptions() files.Options {
	return files.Options{
		Pinned: o.Pinned, Known: o.Known, AlsoKnown: o.AlsoKnown,
		StateBytesMax: o.StateBytesMax, StateKept: true,
	}
}

// Import creates a ledger directory at path from an export. The path must be empty or absent,
// except as ImportOptions.Update allows. Everything is verified on the way, by the rules of
// verify/files. An export that does not prove its contents is refused, and nothing is left of a new
// directory. Without Update, a wrong client signature or checkpoint is only a warning, so that it
// cannot prevent a recovery.
//
// The entries are executed, so the ledger is ready to be queried. After an import was killed, the
// same call verifies everything again, but executes only the entries that were left.
func Import(
	ctx context.Context, export, path string, o ImportOptions,
) (info ImportInfo, err error) {
	return ImportFrom(ctx, path, o, func(to snapshot.Receiver) error {
		return salvage.ReadExport(ctx, export, 0, to)
	})
}

// ImportFrom is like Import for any source. It calls read, which must pass the contents of an
// export to the receiver.
func ImportFrom(
	ctx context.Context, path string, o ImportOptions, read func(to snapshot.Receiver) error,
) (info ImportInfo, err error) {
	if dir, err := datadir.Open(path); o.Update && err == nil {
		return updateCopy(ctx, dir, o, read)
	}
	checks := o.auditOptions()
	checks.SkipReplay = true // the entries are executed once, in the directory
	i := &importer{
		ctx: ctx, fsys: vfs.OS{}, path: path, keys: o.Keys, trust: o.TrustState, earlier: o.Earlier,
		Writer: intake.Writer{Audit: files.NewExportAudit(checks), Progress: o.Progress},
	}
	i.recent.source, i.recent.bytesMax = o.Recent, o.StateBytesMax
	i.info.Verdict, err = i.Audit.Verdict(read(i))
	// Only a plain import, which may be a recovery from a disaster, accepts wrong client
	// signatures.
	if err == nil && !o.Update {
		i.tolerateBadSignatures()
	}
	if err == nil {
		err = i.finish()
	}
	if err == nil {
		err = errors.Join(copymark.Set(i.fsys, path), i.adoptRecent(o.Open.Warn))
	}
	i.recent.stop()
	// Stop the goroutine that writes the snapshot, in case the source has ended inside it.
	_ = i.state.End(relay.ErrIncomplete)
	if err = errors.Join(err, i.Close()); err != nil {
		// A resumable import keeps the state of an earlier attempt, because a source may fail only
		// for a while. But a full disk needs the space of that state.
		full := errors.Is(err, ErrNoRoom) || errors.Is(err, syscall.ENOSPC)
		return i.info, i.abandon(err, o.Resumable && !full)
	}
	if err = i.execute(&o); err == nil {
		err = i.Dir.Finish()
	}
	if err != nil {
		err = i.abandon(err, o.Resumable && ctx.Err() != nil)
	}
	return i.info, err
}

// importer is the snapshot.Receiver of an import. It writes the export to a new directory, and
// passes all of it to an audit. The directory stays unfinished until the audit has accepted the
// export and the entries have been executed.
type importer struct {
	intake.Writer
	ctx  context.Context
	fsys vfs.FS
	path string
	// keys is ImportOptions.Keys, and keyDir is that directory, or nil.
	keys   string
	keyDir *datadir.Directory
	// trust is ImportOptions.TrustState.
	trust bool
	// earlier is ImportOptions.Earlier.
	earlier *statecopy.Copy
	info    ImportInfo
	// state passes the elements of the export's snapshot to the goroutine that writes its file, and
	// base is its manifest. Both are nil if the export has no snapshot.
	state *relay.Sink[snapshot.Element]
	base  *snapshot.Manifest
	// recent loads ImportOptions.Recent.
	recent recentLoad
	// faults are the failed checks that are only warnings.
	faults []juno.Finding
}

// After implements snapshot.Receiver. The new directory has no entry yet.
func (*importer) After() juno.Pos { return juno.Pos{} }

// Genesis implements snapshot.Receiver.
func (i *importer) Genesis(g *juno.Genesis) (err error) {
	if err := i.Audit.Genesis(g); err != nil {
		return err
	}
	i.info.Cluster = g.ID()
	if i.keyDir, err = findKeys(i.keys, &i.info); err != nil {
		return err
	}
	dir, err := datadir.BeginImport(i.path, g)
	if err != nil {
		return fmt.Errorf("import into %s: %w", i.path, err)
	}
	return i.Begin(i.fsys, dir, juno.Pos{Hash: g.Origin()})
}

// Manifest implements snapshot.Receiver.
func (i *importer) Manifest(m *snapshot.Manifest) error {
	if err := i.Audit.Manifest(m); err != nil {
		return err
	}
	// A snapshot that a quorum has certified brings its checkpoint certificate, which the new log
	// keeps too.
	if k, err := juno.ParseCheckpointCertificate(m.Checkpoint); err == nil {
		i.Checkpoint(k)
	}
	i.Start, i.info.State = m.Pos, m.Pos.Index
	i.base, i.state = m, relay.NewSink(func(elements iter.Seq2[snapshot.Element, error]) error {
		made, err := snapshot.Create(i.ctx, i.Dir.SnapshotsPath(), *m, elements,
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
	err := errors.Join(i.Audit.Element(e), i.Take(1, len(e.Key)+len(e.Value)))
	if err != nil {
		return err
	}
	i.Options.Fenced = i.Options.Fenced || showsRaisedRules(i.Dir.Genesis, e)
	return i.state.Put(e.Key, e.Value)
}

// ManifestEnd implements snapshot.Receiver.
func (i *importer) ManifestEnd() error {
	if err := errors.Join(i.Audit.ManifestEnd(), i.state.End(nil)); err != nil || i.earlier == nil {
		return err
	}
	// The earlier state reads some entries before the snapshot when it is opened, and queries show
	// all that its log had.
	if err := i.Precede(i.earlier.Log); err != nil {
		return fmt.Errorf("%w: %w", statecopy.ErrUnfit, err)
	}
	return nil
}

// accept returns nil if the export may be imported, and otherwise the reason. That is a
// *verify.ClaimError if only the proof of the state is missing: one node has signed the snapshot,
// but no quorum.
func (i *importer) accept() error {
	v := i.info.Verdict
	claim, claimed := errors.AsType[*verify.ClaimError](v.Missing)
	// TrustState does not help if the export cannot show that it has the entries in
	// ImportOptions.Known.
	if err := intake.Refusal(v); !claimed || errors.Is(err, known.ErrUndecided) {
		return err
	}
	// The state is only one node's claim. TrustState can accept that, but no failed check.
	for n := range v.Findings {
		if f := &v.Findings[n]; !f.OK {
			return fmt.Errorf("%s; %s", v.Problem(), f)
		}
	}
	if !i.trust {
		return claim
	}
	// The ledger opens only a snapshot whose signer it knows.
	if err := i.Dir.NoteEpochs(i.Audit.Epochs()); err != nil {
		return err
	}
	ring, err := i.Dir.NodeKeys()
	if err != nil {
		return err
	}
	if err := i.base.Check(ring); err != nil {
		return fmt.Errorf("the export does not show whose key signed its state; export again, or "+
			"use the export of a founding node with its first key: %w", err)
	}
	return nil
}

// finish returns ErrNotProven unless the export is accepted, and then completes the log.
func (i *importer) finish() error {
	if err := i.accept(); err != nil {
		return fmt.Errorf("import: %w: %w", ErrNotProven, err)
	}
	if err := i.Finish(i.info.CanWrite); err != nil {
		return err
	}
	i.info.Tip = i.Log.Tip()
	// The audit has verified the chain, so opening the log need not.
	return held.Write(i.fsys, i.path, i.info.Cluster, i.info.Tip)
}

// abandon removes the directory after a failure, and returns the failure. With keepState, the
// computed state stays for the next import.
func (i *importer) abandon(failure error, keepState bool) error {
	switch {
	case i.Dir == nil:
		return failure
	case keepState:
		return errors.Join(failure, i.Dir.Suspend())
	}
	return errors.Join(failure, i.Dir.Abandon())
}
