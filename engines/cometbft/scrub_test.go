package cometbft

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/verify/files"
	"juno/wal"
)

// markedText is the text of entry 1 of a marked ledger.
const markedText = "CreateAccount marked"

// newMarked returns a ledger whose log has several segments.
func newMarked(t *testing.T) (*assembly, *driven) {
	t.Helper()
	_, path := newPair(t)
	home, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	a, d := &assembly{t: t, home: home}, driveWith(t, path, nil, 16<<10)
	t.Cleanup(func() { _ = d.Close() })
	d.finalize(1000, a.command(markedText))
	for range 6 {
		d.finalize(1000, a.batch(400))
	}
	return a, d
}

// flipMarked flips a bit of entry 1.
func (d *driven) flipMarked() {
	d.t.Helper()
	path := filepath.Join(d.path, "log", "00000001.wal")
	segment, err := os.ReadFile(path)
	at := bytes.Index(segment, []byte(markedText))
	if at < 0 {
		d.t.Fatalf("%s lacks entry 1: %v", path, err)
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		d.t.Fatal(err)
	}
	_, err = f.WriteAt([]byte{segment[at] ^ 1}, int64(at))
	if err := errors.Join(err, f.Close()); err != nil {
		d.t.Fatal(err)
	}
}

// scrub returns the report after a complete pass.
func (d *driven) scrub() juno.StorageReport {
	d.t.Helper()
	wanted, err := d.StartScrub(d.t.Context())
	if err != nil {
		d.t.Fatal(err)
	}
	var r *juno.NodeReport
	testcluster.Await(d.t, "the scrub", func() bool {
		if r, err = d.Report(d.t.Context()); err != nil {
			d.t.Fatal(err)
		}
		return r.Storage.Scrubs >= wanted
	})
	return r.Storage
}

// juno scrub --from opens a stopped node like this, without its engine.
func TestScrubRepairsAStoppedNode(t *testing.T) {
	_, d := newMarked(t)
	backup := t.TempDir()
	err := errors.Join(d.Close(), os.CopyFS(backup, os.DirFS(d.path)))
	if err != nil {
		t.Fatal(err)
	}
	d.flipMarked()
	l, err := node.Open(d.path, node.Options{ReadOnly: true, RepairFrom: []string{backup}})
	if err != nil {
		t.Fatal(err)
	}
	d.Ledger = l
	if s := d.scrub(); s.Damage != "" || s.Repaired != 1 {
		t.Fatalf("after a flipped bit the node reports %+v", s)
	}
}

func TestScrubReportsOnlyDamage(t *testing.T) {
	a, d := newMarked(t)
	if s := d.scrub(); s.Damage != "" || s.Found != 0 {
		t.Fatalf("a healthy node reports %+v", s)
	}
	d.flipMarked()
	if s := d.scrub(); !strings.Contains(s.Damage, "00000001.wal") || s.Found != 1 {
		t.Fatalf("after a flipped bit the node reports %+v", s)
	}
	d.finalize(2000, a.command("CreateAccount later"))
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}

	// A start that needs the entry fails, since peers on this engine do not repair logs.
	if err := os.RemoveAll(a.home.StatePath()); err != nil {
		t.Fatal(err)
	}
	engine := Engine(filepath.Join(d.path, HomeName), a.home.Genesis, nil)
	_, err := node.Open(d.path, node.Options{Engine: engine})
	if !errors.Is(err, wal.ErrCorrupt) || !strings.Contains(err.Error(), "setting archive") {
		t.Errorf("start without entry 1: %v, want %v and a remedy", err, wal.ErrCorrupt)
	}
}

func TestScrubRepairsFromArchive(t *testing.T) {
	vault := t.TempDir()
	t.Setenv("JUNO_ARCHIVE", vault)
	a, d := newMarked(t)
	store, err := objects.Open(vault, vfs.OS{})
	if err != nil {
		t.Fatal(err)
	}
	o := &archive.Options{Ledger: d.Ledger, ID: a.home.Genesis.ID(), To: store}
	if _, err := archive.Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	d.flipMarked()
	if s := d.scrub(); s.Damage != "" || s.Repaired != 1 {
		t.Fatalf("after a flipped bit the node reports %+v", s)
	}
	if _, err := d.Receipt(t.Context(), 1); err != nil {
		t.Error(err)
	}
}

func TestSnapshotOfAStoppedNode(t *testing.T) {
	_, d := newMarked(t)
	path, head := d.path, d.Head().Index
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	info, err := backend.Snapshot(t.Context(), backend.Options{Err: t.Output()}, path, nil)
	if err != nil || info.Index != head {
		t.Fatalf("a snapshot at %d, want %d: %v", info.Index, head, err)
	}
	if v, err := files.Directory(t.Context(), path, files.Options{}); err != nil || !v.Verified() {
		t.Errorf("%+v, %v", v, err)
	}
}
