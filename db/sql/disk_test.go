package sql

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/sql/heap"
	"juno/internal/test/testenv"
)

// testDisk is a directory of the machine that can fail, and counts.
type testDisk struct {
	dir    string
	free   atomic.Int64
	fail   func(operation string) error // nil: nothing fails
	files  atomic.Int64                 // that are open
	writes atomic.Int64
}

func newTestDisk(t testing.TB) *testDisk {
	d := &testDisk{dir: t.TempDir()}
	d.free.Store(1 << 40)
	t.Cleanup(func() {
		if n := d.files.Load(); n != 0 {
			t.Errorf("%d temporary files were left open", n)
		}
	})
	return d
}

func (d *testDisk) check(operation string) error {
	if d.fail == nil {
		return nil
	}
	return d.fail(operation)
}

func (d *testDisk) Create() (DiskFile, error) {
	if err := d.check("create"); err != nil {
		return nil, err
	}
	f, err := os.CreateTemp(d.dir, "")
	if err != nil {
		return nil, err
	}
	d.files.Add(1)
	return &testFile{f, d}, nil
}

func (d *testDisk) FreeBytes() (int64, error) { return d.free.Load(), d.check("free") }

type testFile struct {
	*os.File
	disk *testDisk
}

func (f *testFile) WriteAt(b []byte, offset int64) (int, error) {
	f.disk.writes.Add(1)
	if err := f.disk.check("write"); err != nil {
		return 0, err
	}
	return f.File.WriteAt(b, offset)
}

func (f *testFile) ReadAt(b []byte, offset int64) (int, error) {
	if err := f.disk.check("read"); err != nil {
		return 0, err
	}
	return f.File.ReadAt(b, offset)
}

func (f *testFile) Close() error {
	f.disk.files.Add(-1)
	return errors.Join(f.File.Close(), os.Remove(f.Name()))
}

// smallBudget is the memory of a statement in these tests, of which a quarter is for files.
const smallBudget = 8 << 20

func smallOptions(t *testing.T, d Disk) Options {
	// The first engine of a process decides what all have together.
	if err := heap.Start(budget.DefaultTotal()); err != nil {
		t.Fatal(err)
	}
	return Options{MemoryBytesMax: statementShare * smallBudget, Disk: d}
}

// wide are rows of about 200 bytes in no order; %d is how many.
const wide = `(SELECT value, (value * 7919) %% 1000003 AS k,
	printf('%%0200d', value) AS text FROM generate_series(1, %d))`

// sorted counts rows that were sorted.
const sorted = "SELECT count(*) FROM (SELECT k, text FROM " + wide + " ORDER BY k LIMIT 99999)"

// largeQuestions sort, group and keep several times more than smallBudget.
var largeQuestions = []string{
	"SELECT count(*), sum(n), sum(s) FROM (SELECT text, count(*) AS n, sum(k) AS s FROM " + wide +
		" GROUP BY text)",
	"SELECT count(*), sum(r * k) FROM (SELECT k, row_number() OVER (ORDER BY k, text) AS r FROM " +
		wide + ")",
	"SELECT count(*), max(text) FROM (SELECT DISTINCT text, k FROM " + wide + ")",
	"SELECT k, text FROM " + wide + " ORDER BY k, text LIMIT 3 OFFSET 50000",
	"SELECT count(DISTINCT text) FROM " + wide,
}

// TestLargerThanMemory: answers are the same whether rows are sorted in memory or on disk, and
// without a disk the small memory is too small.
func TestLargerThanMemory(t *testing.T) {
	testenv.Slow(t)
	l := randomLedger(30, 5, true)
	disk := newTestDisk(t)
	large, small := l.engine(t, Options{}), l.engine(t, smallOptions(t, disk))
	without := l.engine(t, smallOptions(t, nil))
	for _, q := range largeQuestions {
		text := fmt.Sprintf(q, 60_000)
		want, err := ask(large, text)
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		before := disk.writes.Load()
		if got, err := ask(small, text); got != want || err != nil {
			t.Errorf("%s\ngot %.300q, %v\nwant %.300q", text, got, err, want)
		}
		if disk.writes.Load() == before {
			t.Errorf("%s: nothing went to disk", text)
		}
		if _, err := ask(without, text); err == nil ||
			!strings.Contains(err.Error(), "8 MiB that one may take") {
			t.Errorf("%s without a disk: %v, want too little memory", text, err)
		}
		checkDisk(t, small)
	}
}

// checkDisk wants everything given back.
func checkDisk(t *testing.T, e *Engine) {
	t.Helper()
	e.disk.mu.Lock()
	defer e.disk.mu.Unlock()
	if e.disk.bytes != 0 {
		t.Errorf("%d bytes of the disk are still taken", e.disk.bytes)
	}
}

// TestSmallSortsStayInMemory: what fits into a part of the memory never sees the disk.
func TestSmallSortsStayInMemory(t *testing.T) {
	disk := newTestDisk(t)
	disk.fail = func(string) error { return errors.New("not to be used") }
	e := randomLedger(30, 5, true).engine(t, smallOptions(t, disk))
	text := fmt.Sprintf(sorted, 7_000)
	if got, err := ask(e, text); got != "7000\n" || err != nil {
		t.Errorf("%q, %v", got, err)
	}
}

// endless sorts rows without end.
const endless = `SELECT a.value, printf('%0200d', b.value) AS text
	FROM generate_series(1, 1000000) a, generate_series(1, 1000000) b ORDER BY text DESC, a.value`

// refused wants a QueryError with a text and a hint, and the next statement answered.
func refused(t *testing.T, e *Engine, text, want string) {
	t.Helper()
	_, err := ask(e, text)
	var q *juno.QueryError
	if !errors.As(err, &q) || !strings.Contains(err.Error(), want) || q.Hint == "" {
		t.Errorf("got %v, want an error with %q and a hint", err, want)
	}
	checkDisk(t, e)
	if got, err := ask(e, "SELECT sum(value) FROM generate_series(1, 4)"); got != "10\n" {
		t.Errorf("afterwards: %q, %v", got, err)
	}
}

func TestDiskQuota(t *testing.T) {
	testenv.Slow(t)
	disk := newTestDisk(t)
	o := smallOptions(t, disk)
	o.DiskBytesMax = diskShare * 32 << 20
	refused(t, randomLedger(30, 5, true).engine(t, o), endless, "32 MiB of temporary files")
}

func TestDiskWithoutRoom(t *testing.T) {
	disk := newTestDisk(t)
	disk.free.Store(diskLookBytes - 1)
	e := randomLedger(30, 5, true).engine(t, smallOptions(t, disk))
	refused(t, e, endless, "no room")
	// What fits into the whole memory of a statement is still answered.
	text := fmt.Sprintf(sorted, 25_000)
	if got, err := ask(e, text); got != "25000\n" || err != nil {
		t.Errorf("%q, %v", got, err)
	}
}

// TestDiskOfAll: statements at once share the disk. Each gets its whole answer or a refusal.
func TestDiskOfAll(t *testing.T) {
	testenv.Slow(t)
	disk := newTestDisk(t)
	o := smallOptions(t, disk)
	o.DiskBytesMax, o.RunningMax = 40<<20, 8
	e := randomLedger(30, 5, true).engine(t, o)
	text := fmt.Sprintf(largeQuestions[0], 60_000)
	want, err := ask(e, text)
	if err != nil {
		t.Fatal(err)
	}
	var group sync.WaitGroup
	for range 6 {
		group.Go(func() {
			got, err := ask(e, text)
			if err == nil && got != want {
				t.Errorf("got %.200q, want %.200q", got, want)
			}
			var q *juno.QueryError
			if err != nil && !errors.As(err, &q) {
				t.Errorf("%v is no QueryError", err)
			}
		})
	}
	group.Wait()
	checkDisk(t, e)
}

// TestDiskFails lets one operation after another fail, by an error and by a panic.
func TestDiskFails(t *testing.T) {
	testenv.Slow(t)
	disk := newTestDisk(t)
	e := randomLedger(30, 5, true).engine(t, smallOptions(t, disk))
	text := fmt.Sprintf(largeQuestions[0], 60_000)
	for _, operation := range []string{"create", "free", "write", "read"} {
		for _, n := range []int64{1, 50} {
			for _, panics := range []bool{false, true} {
				var count atomic.Int64
				disk.fail = func(done string) error {
					if done != operation || count.Add(1) < n {
						return nil
					}
					if panics {
						panic("a bug")
					}
					return &os.PathError{Op: done, Path: disk.dir, Err: syscall.ENOSPC}
				}
				e.disk.unchecked = 0 // so that the disk is asked
				_, err := ask(e, text)
				disk.fail = nil
				if n > 1 && (operation == "create" || operation == "free") {
					continue // there are not so many
				}
				var q *juno.QueryError
				if !errors.As(err, &q) || strings.Contains(err.Error(), disk.dir) ||
					!panics && !strings.Contains(err.Error(), syscall.ENOSPC.Error()) {
					t.Errorf("%s %d fails, panic %t: %v", operation, n, panics, err)
				}
				checkDisk(t, e)
			}
		}
	}
	if _, err := ask(e, text); err != nil {
		t.Errorf("afterwards: %v", err)
	}
}

// TestDiskWhenStopped ends a statement in the middle of its files: by its caller, and by its time.
func TestDiskWhenStopped(t *testing.T) {
	testenv.Slow(t)
	disk := newTestDisk(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	disk.fail = func(operation string) error {
		if operation == "write" && disk.writes.Load() > 1000 {
			cancel()
		}
		return nil
	}
	l := randomLedger(30, 5, true)
	e := l.engine(t, smallOptions(t, disk))
	if _, err := e.Query(ctx, juno.Query{Text: endless}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want %v", err, context.Canceled)
	}
	checkDisk(t, e)
	o := smallOptions(t, disk)
	o.Timeout = time.Second
	refused(t, l.engine(t, o), endless, "longer than 1s")
}

// A temporary file returns what was appended to it, and gives back its part of the quota.
func TestTemporaryFile(t *testing.T) {
	testenv.Slow(t)
	rng, r := rand.New(rand.NewPCG(11, 12)), &run{}
	r.disk = &diskUse{Disk: newTestDisk(t), bytesMax: 1 << 40}
	f := r.TemporaryFile()
	var want []byte
	for i := range 20 {
		b := bytes.Repeat([]byte{byte(i), 1, 2}, 1+rng.IntN(quotaBytes/2))
		if err := f.Append(b); err != nil {
			t.Fatal(err)
		}
		want = append(want, b...)
		offset := rng.IntN(len(want) - len(b) + 1)
		if _, err := f.ReadAt(b, int64(offset)); err != nil || !bytes.HasPrefix(want[offset:], b) {
			t.Fatalf("%d bytes at %d of %d differ: %v", len(b), offset, len(want), err)
		}
	}
	if _, err := f.ReadAt([]byte{0}, int64(len(want))); err == nil || r.onDisk < int64(len(want)) {
		t.Errorf("beyond the end: %v; %d of %d bytes are counted", err, r.onDisk, len(want))
	}
	if err := f.Close(); err != nil || r.onDisk != 0 || r.disk.bytes != 0 {
		t.Errorf("%d and %d bytes are left: %v", r.onDisk, r.disk.bytes, err)
	}
}

// Nested loops would take hours for these joins, whose right side has no index and exceeds the
// memory.
func TestJoinLargerThanMemory(t *testing.T) {
	testenv.Slow(t)
	checkLargeJoin(t, "FULL", "b.value = a.value", "150000|100000|100000|5000050000")
	checkLargeJoin(t, "LEFT", "b.value + 1 = a.value", "100000|100000|50001|3750075000")
}

func checkLargeJoin(t *testing.T, kind, on, want string) {
	text := fmt.Sprintf("SELECT count(*), count(a.value), count(b.text), sum(b.value) FROM "+
		"generate_series(50001, 150000) a %s JOIN "+wide+" b ON %s", kind, 100_000, on)
	disk := newTestDisk(t)
	e := randomLedger(30, 5, true).engine(t, smallOptions(t, disk))
	got, err := ask(e, text)
	if !strings.Contains(got, want) {
		t.Errorf("got %q, %v", got, err)
	}
	checkDisk(t, e)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	half := disk.writes.Swap(0) / 2
	disk.fail = func(string) error {
		if disk.writes.Load() > half {
			cancel()
		}
		return nil
	}
	if _, err := e.Query(ctx, juno.Query{Text: text}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want %v", err, context.Canceled)
	}
	checkDisk(t, e)
}
