package embedded

import (
	"path/filepath"
	"sync/atomic"
	"testing"

	"juno/datadir"
	"juno/vfs"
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
