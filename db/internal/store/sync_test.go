package store

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/sys/vfs"
)

// TestLogsAreRewritten: what a failed sync has left in the page cache alone reaches the disk
// before badger builds on it.
func TestLogsAreRewritten(t *testing.T) {
	mem := vfs.NewMem()
	fault := vfs.NewFault(mem)
	data := append(bytes.Repeat([]byte{7}, rewriteBlockBytes+5000), make([]byte, 3<<16)...)
	names := []string{"/00001.mem", "/000001.vlog", "/" + ManifestName, "/" + registryName}
	for _, name := range names {
		f, err := fault.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		fault.FailAt(fault.Count() + 2)
		if _, err := f.Write(data); err != nil || f.Sync() == nil {
			t.Fatalf("got %v, want that only the sync fails", err)
		}
	}
	if err := rewriteLogs(mem, "/"); err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if got, err := vfs.ReadFile(mem.CrashClone(0), name, 1<<20); !bytes.Equal(got, data) {
			t.Errorf("%s is not on the disk: %v", name, err)
		}
	}
}

// TestFailedStoreIsNotUsedAgain reports failures as badger does: it logs them, and goes on.
func TestFailedStoreIsNotUsedAgain(t *testing.T) {
	for name, fail := range map[string]func(*storeLog){
		"flush":      func(l *storeLog) { l.Errorf("error flushing memtable: %v", vfs.ErrNoSpace) },
		"compaction": func(l *storeLog) { l.Warningf(compactionFailed+": %v", 0, vfs.ErrNoSpace) },
	} {
		dir := t.TempDir()
		s, err := Open(dir, 1<<20, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		fail(s.log)
		if s.Sync() == nil {
			t.Errorf("%s: a sync succeeds after the failure", name)
		}
		_ = s.Close()
		if _, err := Open(dir, 1<<20, nil, nil); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: open: got %v, want %v", name, err, ErrDamaged)
		}
		if Copy(dir, filepath.Join(t.TempDir(), "copy")) == nil {
			t.Errorf("%s: the store is copied for a reader", name)
		}
	}
}

// TestStoreInDirectoryLikeAPattern: the tables in memory are found, to be synced or removed.
func TestStoreInDirectoryLikeAPattern(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "g[2026]")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	writeFile(t, filepath.Join(dir, "00001"+MemTableSuffix), nil)
	s, err := Open(dir, 1<<20, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.Sync(), s.Close()); err != nil {
		t.Error(err)
	}
}
