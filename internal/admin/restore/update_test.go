package restore

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/directory/walport"
	"juno/internal/node"
	"juno/internal/query/known"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/wal"
)

// These options verify files whichever ledger they are of, because a copy has no keys.
var (
	anyLedger         = files.Options{Pinned: verify.Unpinned}
	anyLedgerAndState = files.Options{Pinned: verify.Unpinned, CompareState: true}
)

// books is a running ledger with a checkpoint every 20 entries.
type books struct {
	*node.Ledger
	t    *testing.T
	path string
}

func newBooks(t *testing.T) *books {
	path := filepath.Join(t.TempDir(), "books")
	must(datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 20}))
	b := openBooks(t, path)
	b.send("CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	return b
}

// openBooks starts a directory. A copy without an archive takes over, as with juno promote.
func openBooks(t *testing.T, path string) *books {
	l := must(node.OpenFor(takeover.Promote, path, node.Options{}))
	t.Cleanup(func() { _ = l.Close() })
	return &books{l, t, path}
}

// send submits a batch, and returns once its checkpoint is certified, if it has one.
func (b *books) send(texts ...string) {
	before := b.Head().Index
	must(must(b.Client("operator")).SubmitEach(b.t.Context(), texts, juno.Batch, nil))
	head := b.Head().Index
	testcluster.Await(b.t, "a certified checkpoint", func() bool {
		must(b.Certified(b.t.Context()))
		log := must(salvage.OpenLog(b.Directory()))
		certified := len(walport.Checkpoints(log, before+1, 0)) > 0
		must(0, log.Close())
		return certified || before/20 == head/20
	})
}

func (b *books) pay(n int) { b.send(slices.Repeat([]string{"transfer(a->b, 1%1)"}, n)...) }

func (b *books) export(whole bool) string {
	path := filepath.Join(b.t.TempDir(), "export")
	must(b.Export(b.t.Context(), path, whole))
	return path
}

func (b *books) archive(path string) string {
	must(archive.Update(b.t.Context(), &archive.Options{
		ID: b.Directory().Genesis.ID(), Ledger: b.Ledger,
		To: must(objects.Open(path, vfs.OS{})),
	}))
	return path
}

func update(t *testing.T, source, path string) (Result, error) {
	o := from(source, 0)
	o.Import.Update = true
	return Run(t.Context(), path, o)
}

// checked returns how many items a check has had.
func checked(v *verify.Verdict, check string) (n int) {
	for _, f := range v.Findings {
		if f.Check == check {
			n += int(f.Items)
		}
	}
	return n
}

// verified verifies a copy with its state, and wants every entry certified.
func verified(t *testing.T, path string) *verify.Verdict {
	t.Helper()
	v := must(files.Directory(t.Context(), path, anyLedgerAndState))
	if !v.Verified() || v.Unproven() > 0 {
		t.Fatalf("%s: %s", path, v.Summary())
	}
	return v
}

func TestUpdateFromEveryKindOfSource(t *testing.T) {
	b, bucket, path := newBooks(t), t.TempDir(), filepath.Join(t.TempDir(), "copy")
	b.pay(19)
	must(update(t, b.archive(bucket), path))
	for name, source := range map[string]func() string{
		"directory": func() string { return b.path },
		"export":    func() string { return b.export(true) },
		"archive":   func() string { return b.archive(bucket) },
	} {
		b.pay(19)
		for _, want := range []int{20, 0} {
			r := must(update(t, source(), path))
			v := r.Verdict
			if r.Tip != b.Head().Pos || r.CanWrite || checked(v, "signatures") != want ||
				checked(v, "state") != want || checked(v, "checkpoint") != want/20 {
				t.Errorf("%s with %d new entries: %+v, %+v", name, want, r, v.Findings)
			}
		}
	}
	if n := checked(verified(t, path), "checkpoint"); n != 4 {
		t.Errorf("the copy has %d checkpoints, want 4", n)
	}

	// The old files of an archive are not read, and may be in cold storage.
	must(0, os.WriteFile(must(filepath.Glob(bucket + "/*/*.juno"))[0], nil, 0o600))
	b.pay(1)
	must(update(t, b.archive(bucket), path))
}

// A plain restore is audited. It becomes a standby that follows the keys, and can take over.
func TestStandby(t *testing.T) {
	b, path := newBooks(t), filepath.Join(t.TempDir(), "standby")
	must(Run(t.Context(), path, from(b.path, 0)))
	old := t.TempDir() + "/old"
	must(Run(t.Context(), old, from(b.path, 0)))
	must(must(b.Client("operator")).Rotate(t.Context()))
	b.pay(3)
	r := must(update(t, b.path, path))
	if n := checked(r.Verdict, "state"); n != int(r.Tip.Index-r.Kept) || !r.CanWrite {
		t.Errorf("the first update has executed %d entries: %+v", n, r)
	}
	r = must(update(t, b.path, b.backup().Path))
	if n := checked(r.Verdict, "state"); n != int(r.Tip.Index) {
		t.Errorf("the first update of a backup has executed %d entries: %+v", n, r)
	}
	o := from(b.path, 0)
	o.Import.Update, o.Import.Keys = true, old
	if _, err := Run(t.Context(), path, o); err == nil {
		t.Error("the retired keys were accepted")
	}
	standby := openBooks(t, path)
	standby.pay(1)
	must(0, standby.Close())
	head := verified(t, path).Head()
	if _, err := update(t, b.path, path); err == nil || verified(t, path).Head() != head {
		t.Errorf("a ledger that has taken over was updated: %v", err)
	}
}

// rewrite returns an export with the changes of edit.
func rewrite(b *books, edit func(*snapshot.Cargo)) string {
	log := must(salvage.OpenLog(b.Directory()))
	defer log.Close()
	c := snapshot.Cargo{
		Genesis: b.Directory().Genesis, Entries: log.Entries(1, log.LastIndex()+1),
		Records: log.Records(juno.RecordProof, 0, 0), Checkpoints: walport.Checkpoints(log, 0, 0),
	}
	edit(&c)
	var file bytes.Buffer
	must(0, snapshot.Export(b.t.Context(), &file, c))
	path := filepath.Join(b.t.TempDir(), "rewritten")
	must(0, os.WriteFile(path, file.Bytes(), 0o600))
	return path
}

// wrongCheckpoint returns an export in which the voter has signed another state.
func wrongCheckpoint(b *books) string {
	return rewrite(b, func(c *snapshot.Cargo) {
		k := c.Checkpoints[len(c.Checkpoints)-1]
		k.StateRoot[0] ^= 1
		claim := k.Checkpoint(&k.Votes[0])
		key := must(b.Directory().NodeKey())
		vote := juno.Seal(key, c.Genesis.ID(), juno.KindSnapshot, claim.Body())
		k.Votes[0].Signature = vote.Signature
	})
}

// restoreFaulty restores a history that fails a check, which must need Import.TrustState.
func restoreFaulty(t *testing.T, path, source string) (r Result, warnings string) {
	t.Helper()
	o := from(source, 0)
	o.Warn = func(text string) { warnings += text + "\n" }
	if _, err := Run(t.Context(), path, o); !errors.Is(err, node.ErrNotProven) {
		t.Fatalf("a restore without TrustState: %v", err)
	}
	if _, err := datadir.Open(path); err == nil {
		t.Error("the refused restore has left a ledger")
	}
	o.Import.TrustState, warnings = true, ""
	r = must(Run(t.Context(), path, o))
	return r, warnings
}

func TestVerificationComparesCheckpoints(t *testing.T) {
	b := newBooks(t)
	b.pay(20)
	unsigned := rewrite(b, func(c *snapshot.Cargo) { c.Checkpoints[0].StateRoot[0] ^= 1 })
	for export, want := range map[string]int{b.export(true): 1, unsigned: 0} {
		v := must(files.Export(t.Context(), export, anyLedger))
		if !v.Verified() || checked(v, "checkpoint") != want {
			t.Errorf("%+v, want %d checkpoints", v.Findings, want)
		}
	}
	wrong, path := wrongCheckpoint(b), filepath.Join(t.TempDir(), "copy")
	if _, said := restoreFaulty(t, path, wrong); !strings.Contains(said, "entry 26 fails") {
		t.Errorf("the restore warns: %q", said)
	}
	for _, v := range []*verify.Verdict{
		must(files.Export(t.Context(), wrong, anyLedger)),
		must(files.Directory(t.Context(), path, anyLedger)),
		must(files.Directory(t.Context(), path, anyLedgerAndState)),
	} {
		if !strings.HasPrefix(v.Problem(), "checkpoint: entry 26") {
			t.Errorf("a wrong checkpoint: %s", v.Summary())
		}
	}
	if _, err := update(t, b.path, path); !errors.Is(err, node.ErrNotProven) {
		t.Errorf("the first update of that copy: %v", err)
	}
}

// The only voter alters a payment, and certifies the result.
func TestRestoreNamesAWrongSignature(t *testing.T) {
	l := running(t)
	g := l.Directory().Genesis
	dir := must(datadir.PrepareNode(t.TempDir(), g, 1))
	must(dir.CopyKeys(l.Directory()))
	right := must(salvage.OpenLog(l.Directory()))
	defer right.Close()
	entries := must(walport.Entries(right, 1, 5, 1<<20))
	entries[2].Payload = bytes.Replace(entries[2].Payload, []byte("1%1"), []byte("9%1"), 1)
	log := must(wal.Open(wal.Options{FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: g.ID()}))
	must(0, errors.Join(log.AppendSync(&wal.Batch{Entries: entries}), log.Close()))
	path := t.TempDir()
	r, said := restoreFaulty(t, path, dir.Path)
	if r.Tip.Index != 4 || !strings.Contains(said, `entry 3 fails the check "signatures"`) {
		t.Errorf("restored up to %s, with the warning %q", r.Tip, said)
	}
	if _, err := update(t, dir.Path, path); !errors.Is(err, node.ErrNotProven) {
		t.Errorf("the first update of that copy: %v", err)
	}
}

func TestBadSourceAppendsNothing(t *testing.T) {
	testenv.Slow(t)
	b, top := newBooks(t), t.TempDir()
	path, older, forked := top+"/copy", top+"/older", top+"/forked"
	must(Run(t.Context(), older, from(b.path, 0)))
	must(Run(t.Context(), forked, from(b.path, 0)))
	olderExport, olderArchive := b.export(true), b.archive(t.TempDir())
	b.pay(5)
	head := must(update(t, b.path, path)).Tip
	fork := openBooks(t, forked)
	fork.pay(1)
	shortFork := fork.export(true)
	fork.pay(30)
	b.pay(2)
	b.pay(20)
	cut := b.export(true)
	must(0, os.Truncate(cut, must(os.Stat(cut)).Size()-1))
	for source, want := range map[string]error{
		older: known.ErrUndecided, olderExport: known.ErrUndecided,
		olderArchive: known.ErrUndecided,
		shortFork:    known.ErrContradicted, fork.export(true): known.ErrContradicted,
		fork.archive(t.TempDir()): known.ErrContradicted, forked: node.ErrNotProven,
		cut: snapshot.ErrCorrupt, wrongCheckpoint(b): node.ErrNotProven,
		b.export(false): known.ErrUndecided, newBooks(t).path: verify.ErrPin,
	} {
		if _, err := update(t, source, path); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", source, err, want)
		}
		if got := verified(t, path).Held; got != head {
			t.Fatalf("%s has moved the copy to %s", source, got)
		}
	}
	if got := must(update(t, b.path, path)).Tip; got != b.Head().Pos {
		t.Errorf("the right source has moved the copy to %s", got)
	}
}

// From each operation on, the disk does nothing, as after a kill.
func TestInterruptedUpdate(t *testing.T) {
	testenv.Slow(t)
	b, first := newBooks(t), filepath.Join(t.TempDir(), "copy")
	must(update(t, b.path, first))
	b.pay(20)
	for n := 1; ; n += testenv.Size(t, 5, 1) {
		path, disk, changes := filepath.Join(t.TempDir(), "copy"), vfs.NewFault(vfs.OS{}), 0
		must(0, os.CopyFS(path, os.DirFS(first)))
		disk.Before(func(op vfs.Op) error {
			if op.Kind == vfs.OpWrite || op.Kind == vfs.OpSync || op.Kind == vfs.OpRename {
				changes++
			}
			if changes >= n {
				return syscall.ENOSPC
			}
			return nil
		})
		o := from(b.path, 0)
		o.Import.Update, o.Import.Open.FS = true, disk
		_, err := Run(t.Context(), path, o)
		if errors.Is(err, node.ErrNotProven) || errors.Is(err, snapshot.ErrCorrupt) {
			t.Errorf("operation %d: the source is blamed: %v", n, err)
		}
		verified(t, path)
		must(update(t, b.path, path))
		if verified(t, path).Held != b.Head().Pos {
			t.Errorf("operation %d: the next update does not reach the head", n)
		}
		if changes < n {
			return
		}
	}
}
