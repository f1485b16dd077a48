package node

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// A statement that sorts more than fits into memory writes into the ledger's directory, where
// nobody can find the file and nothing is left of it. A disk that is full or fails ends the
// statement, and the ledger goes on.
func TestStatementsOnDisk(t *testing.T) {
	testenv.Slow(t)
	const large = `SELECT count(*) FROM (SELECT value, printf('%%04000d', value) AS text
		FROM generate_series(1, %d) ORDER BY text DESC LIMIT 99999)`
	path := newLedger(t, true)
	left := filepath.Join(path, "tmp")
	if err := os.Mkdir(left, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(left, "7"), []byte("left"), 0o600); err != nil {
		t.Fatal(err)
	}
	disk := vfs.NewFault(vfs.OS{})
	l := openOn(t, path, disk)
	t.Cleanup(func() { _ = l.Close() })
	if all, err := os.ReadDir(left); err != nil || len(all) > 0 {
		t.Errorf("after opening: %d files are left, %v", len(all), err)
	}
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")

	var written atomic.Int64
	var fail atomic.Pointer[error]
	disk.Before(func(op vfs.Op) error {
		if filepath.Dir(op.Name) != left || op.Kind != vfs.OpWrite {
			return nil
		}
		if written.Add(int64(op.Bytes)) < 1<<20 {
			if all, err := os.ReadDir(left); err != nil || len(all) > 0 {
				t.Errorf("%d files can be seen, %v", len(all), err)
			}
		}
		if err := fail.Load(); err != nil {
			return *err
		}
		return nil
	})
	if got := query(t, l, fmt.Sprintf(large, 12_000)); got != "12000\n" || written.Load() == 0 {
		t.Errorf("got %q, %d bytes on disk", got, written.Load())
	}
	refused := func(rows int, want string) {
		t.Helper()
		answer, err := l.Query(t.Context(), juno.Query{Text: fmt.Sprintf(large, rows)})
		if err == nil {
			_ = answer.Close()
		}
		var q *juno.QueryError
		if !errors.As(err, &q) || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
		must(t, l, "operator", "transfer(a->b, 1%1)")
	}
	full := vfs.ErrNoSpace
	fail.Store(&full)
	refused(45_000, vfs.ErrNoSpace.Error())
	fail.Store(nil)
	disk.FullAfter(juno.DiskLowBytes + 32<<20)
	refused(45_000, "no room")
	if free, err := disk.FreeBytes(path); err != nil || free < juno.DiskLowBytes-1<<20 {
		t.Errorf("%d MiB are free, %v: the ledger needs %d", free>>20, err, juno.DiskLowBytes>>20)
	}
}

// Where a file that is open cannot be removed, as on Windows, it is removed when it is closed.
func TestATemporaryFileThatKeepsItsName(t *testing.T) {
	disk, dir := vfs.NewFault(vfs.OS{}), t.TempDir()
	var removals atomic.Int64
	disk.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpRemove && removals.Add(1) == 1 {
			return errors.New("it is open")
		}
		return nil
	})
	f, err := newTemporaryFiles(disk, filepath.Join(dir, "tmp")).Create()
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{1, 0} {
		all, err := os.ReadDir(filepath.Join(dir, "tmp"))
		if err != nil || len(all) != want {
			t.Errorf("%d files are there, %v, want %d", len(all), err, want)
		}
		if want == 1 {
			if info, err := all[0].Info(); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("a file that others can read: %v, %v", info.Mode(), err)
			}
			if err := f.Close(); err != nil {
				t.Error(err)
			}
		}
	}
}

// The cells that repeated scans keep end with their state. A full disk stops neither the scans nor
// payments.
func TestKeptCellsEndWithTheirState(t *testing.T) {
	testenv.Slow(t)
	const text = "SELECT count(*), sum(log_index * length(after)), max(item) FROM diffs"
	l, path := ledgerWithTables(t)
	for range 3 {
		submitTexts(t, l, "operator", juno.Batch, pay(750)...)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	disk := vfs.NewFault(vfs.OS{})
	var written atomic.Int64
	var full atomic.Bool
	disk.Before(func(op vfs.Op) error {
		switch temporary := filepath.Dir(op.Name) == filepath.Join(path, "tmp"); {
		case temporary && op.Kind == vfs.OpWrite && full.Load():
			return vfs.ErrNoSpace
		case temporary && op.Kind == vfs.OpWrite:
			written.Add(1)
		}
		return nil
	})
	l = openOn(t, path, disk)
	t.Cleanup(func() { _ = l.Close() })
	want := query(t, l, text)
	check := func(when string, writes bool) {
		t.Helper()
		got := query(t, l, text)
		if n := written.Swap(0); got != want || n > 0 != writes {
			t.Errorf("%s: got %s with %d writes, want %s", when, got, n, want)
		}
	}
	check("the second scan", true)
	check("the third scan", false)

	spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), "zero")
	l.damage.notify = func(string, bool) {}
	if r := scrubDerived(t, l); r.Repaired != 1 {
		t.Fatalf("%+v", r)
	}
	check("the first scan of the new state", false)
	full.Store(true)
	check("on a full disk", false)
	must(t, l, "operator", "transfer(b->a, 1%1)")
	want = query(t, l, text)
	full.Store(false)
	check("with space again", true)
	check("at last", false)
}
