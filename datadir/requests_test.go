package datadir

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"

	"juno"
	"juno/vfs"
)

// Whatever fails on the way, and whenever the machine loses power: no number that was noted is
// given away twice, whatever was taken besides.
func TestReservedRequests(t *testing.T) {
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
		if first, err := r.Take(t.Context(), 1, 1); err == nil {
			t.Errorf("%q: got %d", text, first)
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
