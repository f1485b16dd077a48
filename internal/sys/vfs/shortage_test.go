package vfs_test

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/sys/vfs"
)

// TestShortage takes every descriptor of the process for a moment, as a flood of connections does:
// what opens a file waits, and does not fail.
func TestShortage(t *testing.T) { synctest.Test(t, testShortage) }

func testShortage(t *testing.T) {
	dir := t.TempDir()
	var before syscall.Rlimit
	must(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &before))
	// The limit is the lowest number that is not taken, so that nothing more can be opened.
	lowest, err := syscall.Open(dir, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	must(t, err)
	must(t, syscall.Close(lowest))
	must(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{
		Cur: uint64(lowest), Max: before.Max,
	}))
	_, err = os.Open(dir)
	if !errors.Is(err, syscall.EMFILE) {
		t.Errorf("open without a free descriptor: %v, want %v", err, syscall.EMFILE)
	}
	const short = 30 * time.Millisecond
	restored := make(chan error, 1)
	time.AfterFunc(short, func() {
		restored <- syscall.Setrlimit(syscall.RLIMIT_NOFILE, &before)
	})
	start := time.Now()
	f, err := vfs.OS{}.Create(filepath.Join(dir, "segment"))
	took := time.Since(start)
	must(t, <-restored)
	must(t, err)
	if took < short {
		t.Errorf("create took %s: the descriptors were not short", took)
	}
	must(t, f.Close())
	must(t, vfs.OS{}.SyncDir(dir))
}
