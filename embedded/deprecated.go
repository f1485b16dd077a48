package embedded

import (
	"context"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/db/audit"
	"juno/verify"
	"juno/verify/files"
	"juno/vfs"
)

// This file keeps the names of the first release (commit 5d3b088) that have since been moved or
// renamed, so that programs written against it still compile. See docs/UPGRADING.md.

// Deprecated: use [juno.Outcome].
type Outcome = juno.Outcome

// Deprecated: use [juno.Mode].
type Mode = juno.Mode

// Deprecated: use [juno.Progress].
type Progress = juno.Progress

// Deprecated: use [juno.SnapshotInfo].
type SnapshotInfo = juno.SnapshotInfo

// Deprecated: use [datadir.Directory].
type Directory = datadir.Directory

// Deprecated: use [datadir.Place].
type Place = datadir.Place

// Deprecated: use [datadir.Options].
type CreateOptions = datadir.Options

const (
	// Deprecated: use [juno.Single].
	Single = juno.Single
	// Deprecated: use [juno.Batch].
	Batch = juno.Batch
	// Deprecated: use [datadir.DefaultCheckpointEvery].
	DefaultCheckpointEvery = datadir.DefaultCheckpointEvery
)

var (
	// Deprecated: use [datadir.ErrNoLedger].
	ErrNoLedger = datadir.ErrNoLedger
	// Deprecated: use [datadir.ErrNoKey].
	ErrNoKey = datadir.ErrNoKey
	// Deprecated: use [datadir.ErrExists].
	ErrLedgerExists = datadir.ErrExists
)

// onlyOS refuses any file system but the operating system's. The argument's type was internal in
// that release, so programs passed nil.
func onlyOS(fsys vfs.FS) error {
	if _, ok := fsys.(vfs.OS); !ok && fsys != nil {
		return fmt.Errorf("file system %T: want nil, the operating system's", fsys)
	}
	return nil
}

// Deprecated: use [datadir.Create].
func Create(fsys vfs.FS, path string, o datadir.Options) (*datadir.Directory, error) {
	if err := onlyOS(fsys); err != nil {
		return nil, err
	}
	return datadir.Create(path, o)
}

// Deprecated: use [datadir.CreateCluster].
func CreateCluster(
	fsys vfs.FS, places []datadir.Place, o datadir.Options,
) ([]*datadir.Directory, error) {
	if err := onlyOS(fsys); err != nil {
		return nil, err
	}
	return datadir.CreateCluster(places, o)
}

// Deprecated: use [datadir.Open].
func Look(fsys vfs.FS, path string) (*datadir.Directory, error) {
	if err := onlyOS(fsys); err != nil {
		return nil, err
	}
	return datadir.Open(path)
}

// Deprecated: use [datadir.PrepareNode].
func PrepareNode(
	fsys vfs.FS, path string, genesis *juno.Genesis, id juno.NodeID,
) (*datadir.Directory, error) {
	if err := onlyOS(fsys); err != nil {
		return nil, err
	}
	return datadir.PrepareNode(path, genesis, id)
}

// Deprecated: use [juno.AddObserver].
func AddObserver(m juno.Member) func(*juno.EpochConfig) error { return juno.AddObserver(m) }

// Deprecated: use [juno.Promote].
func Promote(id juno.NodeID) func(*juno.EpochConfig) error { return juno.Promote(id) }

// Deprecated: use [juno.Demote].
func Demote(id juno.NodeID) func(*juno.EpochConfig) error { return juno.Demote(id) }

// Deprecated: use [juno.RemoveMember].
func Remove(id juno.NodeID) func(*juno.EpochConfig) error { return juno.RemoveMember(id) }

// Deprecated: use [juno.ReplaceMember].
func Replace(m juno.Member) func(*juno.EpochConfig) error { return juno.ReplaceMember(m) }

// Deprecated: use [datadir.Directory.PossessNext].
func (l *Ledger) PossessNodeKey(change *juno.ConfigChange) error {
	return l.dir.PossessNext(change)
}

// Deprecated: use [Ledger.SubmitProposal].
func (l *Ledger) Take(p *cluster.Proposal) (*cluster.Ticket, error) { return l.SubmitProposal(p) }

// Deprecated: use [datadir.Settings].
type Settings struct {
	SnapshotsKept int
	QueryTime     time.Duration
	QueryRowsMax  int
	CacheBytes    int64
	LogDropped    bool // log_kept is not "all"
}

func oldSettings(s datadir.Settings) Settings {
	return Settings{
		SnapshotsKept: s.SnapshotsKept, QueryTime: s.QueryTime, QueryRowsMax: s.QueryRowsMax,
		CacheBytes: s.CacheBytes, LogDropped: s.LogKept != datadir.KeepAll,
	}
}

// DefaultSettings returns the defaults of the first release, whose cache was smaller.
//
// Deprecated: use [datadir.DefaultSettings].
func DefaultSettings() Settings {
	s := oldSettings(datadir.DefaultSettings())
	s.CacheBytes = 64 << 20
	return s
}

// Deprecated: use [datadir.Directory.Settings].
func ReadSettings(fsys vfs.FS, path string, lookup func(string) (string, bool)) (Settings, error) {
	dir, err := Look(fsys, path)
	if err != nil {
		return DefaultSettings(), err
	}
	s, err := dir.Settings(lookup)
	return oldSettings(s), err
}

// Deprecated: use [files.Options].
type VerifyOptions struct {
	HashOnly                   bool
	SkipSignatures, SkipReplay bool
	From, To                   juno.Index
	Progress                   func(done, total int64)
}

func (o VerifyOptions) current() files.Options {
	return files.Options{
		HashOnly: o.HashOnly, SkipSignatures: o.SkipSignatures, SkipReplay: o.SkipReplay,
		From: o.From, To: o.To, Progress: o.Progress,
	}
}

// Deprecated: use [verify.Verdict].
type Verdict struct {
	Cluster  juno.ClusterID
	Start    juno.Pos // before the first entry
	Tip      juno.Pos // the last entry
	Findings []juno.Finding
	Unproven uint64 // entries at the end that no commit certificate covers
}

// OK reports whether every check passed.
func (v *Verdict) OK() bool {
	return !slices.ContainsFunc(v.Findings, func(f juno.Finding) bool { return !f.OK })
}

// oldVerdict converts a verdict. Its callers look at the findings alone, so a problem that has no
// finding, such as an unproven state, becomes one.
func oldVerdict(v *verify.Verdict, err error) (*Verdict, error) {
	if err != nil {
		return nil, err
	}
	old := &Verdict{
		Cluster: v.Ledger, Start: v.Start, Tip: v.Held, Findings: v.Findings,
		Unproven: v.Unproven(),
	}
	if problem := v.Problem(); problem != "" && old.OK() {
		old.Findings = append(old.Findings, juno.Finding{
			Check: audit.CheckProofs, From: v.Start.Index, To: v.Held.Index + 1,
			FirstBad: v.Start.Index, Expected: "a proof", Actual: "none", Detail: problem,
		})
	}
	return old, nil
}

// Deprecated: use [files.Directory].
func VerifyDirectory(ctx context.Context, path string, o VerifyOptions) (*Verdict, error) {
	return oldVerdict(files.Directory(ctx, path, o.current()))
}

// Deprecated: use [files.Export].
func VerifyCarrier(ctx context.Context, path string, o VerifyOptions) (*Verdict, error) {
	return oldVerdict(files.Export(ctx, path, o.current()))
}

// Deprecated: use [files.Snapshot].
func VerifySnapshot(ctx context.Context, path string) (*Verdict, error) {
	return oldVerdict(files.Snapshot(ctx, path, files.Options{}))
}
