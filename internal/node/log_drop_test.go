package node

import (
	"errors"
	"path/filepath"
	"sync/atomic"
	"testing"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/db"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// TestSnapshotIsDurableBeforeDrop: a snapshot can be listed although the sync of its name has
// failed, so the log syncs that itself before it removes a segment.
func TestSnapshotIsDurableBeforeDrop(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	dir, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 50})
	if err != nil {
		t.Fatal(err)
	}
	var synced atomic.Bool
	fault := vfs.NewFault(vfs.OS{}) // package snapshot does not write through it
	fault.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpSyncDir && op.Name == dir.SnapshotsPath() {
			synced.Store(true)
		}
		if op.Kind == vfs.OpRemove && filepath.Ext(op.Name) == ".wal" && !synced.Load() {
			t.Errorf("%s is removed before the snapshots are synced", op.Name)
		}
		return nil
	})
	l, err := Open(path, Options{
		FS: fault, SegmentBytes: 4 << 10,
		Lookup: func(name string) (string, bool) { return "certified", name == "JUNO_LOG_KEPT" },
	})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	for round := 0; l.Dropped() == 0; round++ {
		if round == 500 {
			t.Fatal("nothing is dropped")
		}
		must(t, l, "operator", pay(100)...)
	}
}

func TestVerifyAfterDrop(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 50})
	if err != nil {
		t.Fatal(err)
	}
	l, err := Open(path, Options{
		SegmentBytes: 4 << 10,
		Lookup: func(name string) (string, bool) {
			return "certified", name == "JUNO_LOG_KEPT"
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for l.Dropped() == 0 {
		must(t, l, "operator", pay(100)...)
	}
	// A running node could drop further entries during a check.
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	reader := openReader(t, path)
	for _, check := range []string{"all", "balances", "signatures", "proofs"} {
		got := query(t, reader, "SELECT min(ok), max(items) > 0 FROM verify_"+check+"()")
		if got != "1 1\n" {
			t.Errorf("verify_%s(): %q", check, got)
		}
	}
}

// runOnce opens a ledger, lets it pass exactly one checkpoint, and returns what it has dropped.
func runOnce(t *testing.T, path string, o Options) juno.Index {
	t.Helper()
	o.SegmentBytes = 4 << 10
	l, err := Open(path, o)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	head := l.Head().Index
	for l.Head().Index/500 == head/500 {
		must(t, l, "operator", pay(100)...)
	}
	err = l.Watch(t.Context(), func(s *cluster.Status) bool { return s.Certified > head })
	if err == nil {
		_, err = l.Snapshot(t.Context(), nil) // the automatic one may come too late for Close
	}
	if err != nil {
		t.Fatal(err)
	}
	return l.Dropped()
}

func TestRetentionSurvivesRestarts(t *testing.T) {
	testenv.Slow(t)
	dir, err := datadir.Create(filepath.Join(t.TempDir(), "books"),
		datadir.Options{Open: true, CheckpointEvery: 500})
	if err != nil {
		t.Fatal(err)
	}
	o := Options{
		Lookup: func(name string) (string, bool) { return "certified", name == "JUNO_LOG_KEPT" },
	}
	for run := range juno.Index(4) {
		// The entries after the second-newest checkpoint stay.
		if got := runOnce(t, dir.Path, o); got > 500*run+100 || run == 3 && got == 0 {
			t.Errorf("run %d: entries up to %d are dropped", run, got)
		}
	}
}

// fullDisk has no room while a file exists.
type fullDisk struct {
	vfs.OS
	file string
}

func (d fullDisk) FreeBytes(dir string) (int64, error) {
	if _, err := d.Stat(d.file); err == nil {
		return 100 << 20, nil
	}
	return d.OS.FreeBytes(dir)
}

func TestArchivingFreesAFullDisk(t *testing.T) {
	testenv.Slow(t)
	dir, err := datadir.Create(filepath.Join(t.TempDir(), "books"),
		datadir.Options{Open: true, CheckpointEvery: 500})
	if err != nil {
		t.Fatal(err)
	}
	vault := t.TempDir()
	o := Options{Lookup: archivedIn(vault)}
	for range 4 {
		runOnce(t, dir.Path, o)
	}
	o.FS = fullDisk{file: filepath.Join(dir.LogPath(), "00000001.wal")}
	if _, err := Open(dir.Path, o); !errors.Is(err, db.ErrFull) {
		t.Fatalf("nothing is archived: %v", err)
	}
	archiveInDirectory(t, openReader(t, dir.Path), vault)
	if runOnce(t, dir.Path, o) == 0 {
		t.Error("nothing was dropped")
	}
}
