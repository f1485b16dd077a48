package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// Whatever fails on the way, and whenever the machine loses power: no number that was noted is
// given away twice, whatever was taken besides.
func TestReservedRequests(t *testing.T) {
	testenv.Slow(t)
	for n := 1; n < 90; n++ {
		mem := vfs.NewMem()
		d := create(t, mem)
		disk := vfs.NewFault(mem)
		d.fsys = disk
		stopped := errors.New("stopped")
		disk.Before(func(op vfs.Op) error {
			if op.N >= n%30+1 {
				return stopped
			}
			return nil
		})
		used, noted := juno.RequestID(0), juno.RequestID(0)
		for i := range 20 {
			r := d.Reservations("alice") // as a program of its own
			take := r.Take
			if i%3 == 0 {
				take = r.Reserve
			}
			first, err := take(t.Context(), 1, 7)
			if err != nil {
				break
			}
			if first <= used {
				t.Fatalf("stopped at operation %d: got %d, after %d", n%30+1, first, used)
			}
			if used = first + 6; i%3 == 0 {
				noted = used
			}
		}
		after, err := openOn(mem.CrashClone(uint64(n)), "/books")
		if err != nil {
			t.Fatal(err)
		}
		first, err := after.Reservations("alice").Take(t.Context(), 1, 1)
		if err != nil || first <= noted {
			t.Errorf("stopped at operation %d: got %d, %v, after %d", n%30+1, first, err, noted)
		}
	}
}

// Several programs have a directory open, and take numbers at the same time.
func TestTakeRequestsAtOnce(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	if _, err := Create(path, Options{}); err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	given := make(map[juno.RequestID]bool)
	var wait sync.WaitGroup
	for program := range 4 {
		d, err := Open(path)
		if err != nil {
			t.Fatal(err)
		}
		r := d.Reservations("alice")
		for range 2 {
			wait.Go(func() {
				for i := range 500 {
					take, count := r.Take, 1+i%3
					if i%100 == program {
						take = r.Reserve
					}
					first, err := take(t.Context(), 7, count)
					mu.Lock()
					for n := first; n < first+juno.RequestID(count); n++ {
						if err != nil || n < 7 || given[n] {
							t.Errorf("got %d again, %v", n, err)
						}
						given[n] = true
					}
					mu.Unlock()
				}
			})
		}
	}
	wait.Wait()
}

// A program that takes numbers alone syncs nothing for them, and leaves none out.
func TestTakeRequestsAlone(t *testing.T) {
	mem := vfs.NewMem()
	d := create(t, mem)
	disk := vfs.NewFault(mem)
	d.fsys = disk
	r := d.Reservations("alice")
	syncs := 0
	for i := range juno.RequestID(1000) {
		if first, err := r.Take(t.Context(), 1, 1); err != nil || first != i+1 {
			t.Fatalf("got %d, %v, want %d", first, err, i+1)
		}
		if i == 0 { // the file was made
			disk.Before(func(op vfs.Op) error {
				if op.Kind != vfs.OpWrite {
					syncs++
				}
				return nil
			})
		}
	}
	if syncs > 0 {
		t.Errorf("%d operations besides writes", syncs)
	}
}

// Where a full disk leaves no room for the file no number is given away, because others would not
// know of it. It goes on once there is room.
func TestTakeRequestsOnFullDisk(t *testing.T) {
	mem := vfs.NewMem()
	d := create(t, mem)
	disk := vfs.NewFault(mem)
	d.fsys = disk
	disk.FullAfter(0)
	if first, err := d.Reservations("alice").Take(t.Context(), 1, 1); !errors.Is(err,
		vfs.ErrNoSpace) {
		t.Errorf("got %d, %v, want ErrNoSpace", first, err)
	}
	disk.FullAfter(-1)
	if first, err := d.Reservations("alice").Take(t.Context(), 1, 1); err != nil || first != 1 {
		t.Errorf("got %d, %v, after there was space again", first, err)
	}
}

// readOnly is a file system on which nothing can be written.
type readOnly struct{ vfs.FS }

func (readOnly) OpenLocked(name string) (vfs.File, error) {
	return nil, &os.PathError{Op: "open", Path: name, Err: fs.ErrPermission}
}

// A directory that cannot be written gives numbers, beyond those that others have taken, but none
// that could be noted.
func TestTakeRequestsReadOnly(t *testing.T) {
	mem := vfs.NewMem()
	writable := create(t, mem)
	d, err := openOn(readOnly{mem}, "/books")
	if err != nil {
		t.Fatal(err)
	}
	r := d.Reservations("alice")
	for _, want := range []juno.RequestID{1, 12, 23} {
		if first, err := r.Take(t.Context(), 1, 1); err != nil || first != want {
			t.Errorf("got %d, %v, want %d", first, err, want)
		}
		if _, err := writable.Reservations("alice").Take(t.Context(), want+1, 10); err != nil {
			t.Fatal(err)
		}
	}
}

func TestDamagedReservations(t *testing.T) {
	mem := vfs.NewMem()
	d := create(t, mem)
	r := d.Reservations("alice")
	for _, text := range []string{
		"", "\n", "12", "012\n", "-1\n", "-0000000000000000012\n", "00000000000000000012\n\n",
		"00000000000000000012", "99999999999999999999\n",
	} {
		if err := vfs.WriteFile(mem, "/books/keys/alice.requests", []byte(text)); err != nil {
			t.Fatal(err)
		}
		copied := create(t, vfs.NewMem())
		if err := copied.copyRequests(d, []string{"alice"}); err != nil {
			t.Fatal(err)
		}
		// A chosen number repairs nothing, and only the first program skips numbers.
		for _, dir := range []*Directory{d, copied} {
			for count, want := range []juno.RequestID{7, 7 + repairGap, 8 + repairGap} {
				if got, err := dir.Reservations("alice").Take(t.Context(), 7, count); got != want {
					t.Errorf("%q: got %d, %v, want %d", text, got, err, want)
				}
			}
		}
	}
	held, err := mem.OpenLocked("/books/keys/alice.requests")
	if err != nil {
		t.Fatal(err)
	}
	defer held.Close()
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if first, err := r.Take(ended, 1, 1); !errors.Is(err, context.Canceled) {
		t.Errorf("beside another program that does not end: got %d, %v", first, err)
	}
}

// A reservation after a failed sync is durable, even if its numbers were taken ahead.
func TestReserveAfterFailedSync(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // the clock stands: numbers are taken ahead
		mem := vfs.NewMem()
		d := create(t, mem)
		disk := vfs.NewFault(mem)
		d.fsys = disk
		r := d.Reservations("alice")
		if _, err := r.Reserve(t.Context(), 1, 1); err != nil {
			t.Fatal(err)
		}
		disk.Before(func(op vfs.Op) error {
			if op.Kind == vfs.OpSync {
				return vfs.ErrInjected
			}
			return nil
		})
		if _, err := r.Reserve(t.Context(), 1, 1); !errors.Is(err, vfs.ErrInjected) {
			t.Fatalf("got %v", err)
		}
		disk.Before(nil)
		reserved, err := r.Reserve(t.Context(), 1, 1)
		if err != nil {
			t.Fatal(err)
		}
		d.fsys = mem.CrashClone(0)
		if end, err := d.takenRequests("alice"); err != nil || end <= reserved {
			t.Errorf("numbers from %d on are free (%v), %d was reserved", end, err, reserved)
		}
	})
}

// A program that sends now and then seldom writes the file, and still sees at once, but for
// takenFor, that another one has moved on.
func TestTakeRequestsNowAndThen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mem := vfs.NewMem()
		d := create(t, mem)
		disk := vfs.NewFault(mem)
		d.fsys = disk
		writes := 0
		disk.Before(func(op vfs.Op) error {
			if op.Kind == vfs.OpWrite {
				writes++
			}
			return nil
		})
		r := d.Reservations("alice")
		take := func(want juno.RequestID) {
			<-time.After(takenFor + 1) // of the bubble's clock
			if first, err := r.Take(t.Context(), 1, 1); err != nil || first != want {
				t.Fatalf("got %d, %v, want %d", first, err, want)
			}
		}
		for n := juno.RequestID(1); n <= 1000; n++ {
			take(n)
			end, err := d.takenRequests("alice")
			if err != nil || end <= n || end-n-1 > min(n/aheadShare, takenAhead) {
				t.Fatalf("after number %d the file says %d, %v", n, end, err)
			}
		}
		if writes > 50 {
			t.Errorf("%d writes for 1000 numbers", writes)
		}
		other, err := d.Reservations("alice").Take(t.Context(), 1, 10_000)
		if err != nil || other <= 1001 {
			t.Fatalf("the other program got %d, %v; want some numbers left here", other, err)
		}
		take(other + 10_000)
		<-time.After(watchFor)
	})
}

// countedLocks counts how often a directory was found locked.
type countedLocks struct {
	vfs.FS
	refused atomic.Int64
}

func (c *countedLocks) Lock(dir string) (io.Closer, error) {
	lock, err := c.FS.Lock(dir)
	if err != nil {
		c.refused.Add(1)
	}
	return lock, err
}

// Many clients of one process are used for the first time at once, each of them twice: no file is
// replaced, nobody polls the lock on the keys, and it is free afterwards.
func TestFirstRequestsOfManyClients(t *testing.T) {
	mem := vfs.NewMem()
	d := create(t, mem)
	disk := vfs.NewFault(mem)
	disk.Before(func(vfs.Op) error { runtime.Gosched(); return nil })
	locks := &countedLocks{FS: disk}
	d.fsys = locks
	var got [200][2]juno.RequestID
	var wait sync.WaitGroup
	for i := range 2 * len(got) {
		wait.Go(func() {
			var err error
			got[i/2][i%2], err = d.Reservations(fmt.Sprint("c", i/2)).Take(t.Context(), 1, 1)
			if err != nil {
				t.Error(err)
			}
		})
	}
	wait.Wait()
	for i, pair := range got {
		if min(pair[0], pair[1]) != 1 || max(pair[0], pair[1]) != 2 {
			t.Errorf("client %d got %v", i, pair)
		}
	}
	if n := locks.refused.Load(); n != 0 {
		t.Errorf("the lock was refused %d times", n)
	}
	held, err := mem.Lock("/books/keys")
	if err != nil {
		t.Fatal(err)
	}
	defer held.Close()
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if first, err := d.Reservations("new").Take(ended, 1, 1); !errors.Is(err, ErrLocked) {
		t.Errorf("while another program has the lock: got %d, %v", first, err)
	}
}

// countedOpens counts the files that were opened for reading, and those that still are.
type countedOpens struct {
	vfs.FS
	opened, open int
}

type countedFile struct {
	vfs.File
	of *countedOpens
}

func (c *countedOpens) Open(name string) (vfs.File, error) {
	f, err := c.FS.Open(name)
	if err != nil {
		return nil, err
	}
	c.opened, c.open = c.opened+1, c.open+1
	return countedFile{f, c}, nil
}

func (f countedFile) Close() error {
	f.of.open--
	return f.File.Close()
}

// A file that is looked at stays open for a while, unless too many are.
func TestWatchOfRequests(t *testing.T) {
	if watchesMax() == 0 {
		t.Skip("files are not kept open on this system")
	}
	for others, want := range map[int64]int{0: 1, watchesMax(): 10} {
		synctest.Test(t, func(t *testing.T) {
			watches.Add(others)
			defer watches.Add(-others)
			mem := vfs.NewMem()
			d, opens := create(t, mem), &countedOpens{FS: mem}
			d.fsys = opens
			var w watch
			for i := range juno.RequestID(10) {
				if _, err := d.Reservations("alice").Take(t.Context(), 1, 1); err != nil {
					t.Fatal(err)
				}
				if end, err := w.taken(d, "alice"); err != nil || end != i+2 {
					t.Fatalf("got %d, %v, want %d", end, err, i+2)
				}
			}
			<-time.After(watchFor) // of the bubble's clock
			synctest.Wait()
			if opens.opened != want || opens.open != 0 {
				t.Errorf("opened %d times, want %d; %d are open", opens.opened, want, opens.open)
			}
		})
	}
}
