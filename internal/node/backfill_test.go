package node

import (
	"errors"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// sizedDisk is a disk whose free space a test decides.
type sizedDisk struct {
	vfs.FS
	free atomic.Int64
}

func (d *sizedDisk) FreeBytes(string) (int64, error) { return d.free.Load(), nil }

// withoutHistory opens a shortened ledger again, with an interim state and a stopped backfill.
func withoutHistory(t *testing.T, l *Ledger, vault string, o Options) *Ledger {
	err := errors.Join(l.Close(), os.RemoveAll(l.dir.StatePath()), os.Rename(vault, vault+".away"))
	if err != nil {
		t.Fatal(err)
	}
	l = openWith(t, l.dir.Path, o)
	l.backfill.control.Lock()
	l.backfill.stop()
	l.backfill.control.Unlock()
	if err := os.Rename(vault+".away", vault); err != nil {
		t.Fatal(err)
	}
	return l
}

func TestBackfillLeavesSpaceForPayments(t *testing.T) {
	testenv.Slow(t)
	vault, disk := filepath.Join(t.TempDir(), "vault"), &sizedDisk{FS: vfs.OS{}}
	l, qs, _ := shortened(t, vault)
	o := tiered(t, vault)
	o.FS = disk
	disk.free.Store(backfillFreeBytesMin)
	l = withoutHistory(t, l, vault, o)
	// The first attempt fills the disk, and the second one must not begin.
	for range 2 {
		err := l.backfill.attempt(t.Context(), func(int, int) { disk.free.Add(-1) })
		if !errors.Is(err, errNoSpace) || disk.free.Load() != backfillFreeBytesMin-1 {
			t.Fatalf("an attempt ends with %v, and %d bytes are free", err, disk.free.Load())
		}
		must(t, l, "operator", pay(1)...)
	}
	disk.free.Store(backfillFreeBytesMin)
	if err := l.backfill.attempt(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	qs.check(t, l)
}

// A takeover skips request numbers. Their callers must learn that they can never use them.
func TestSkippedNumberIsTooOldOnAShortenedLog(t *testing.T) {
	testenv.Slow(t)
	vault := filepath.Join(t.TempDir(), "vault")
	l, _, _ := shortened(t, vault)
	want := func(number juno.RequestID, want error) {
		t.Helper()
		c, err := l.Client("operator")
		if err != nil {
			t.Fatal(err)
		}
		outcomes, err := c.SubmitEachAt(t.Context(), number, pay(1), juno.Batch, nil)
		if err != nil || !errors.Is(outcomes[0].Err, want) {
			t.Errorf("request %d gives %v, %v; want %v", number, outcomes, err, want)
		}
	}
	want(2_000_000, nil)
	want(1_000_000, juno.ErrTooOld)

	// A state without the early history cannot tell whether it has an early request.
	l = withoutHistory(t, l, vault, tiered(t, vault))
	want(20, juno.ErrUnknown)
	want(4_000_000, nil)
	want(3_000_000, juno.ErrTooOld)
}
