package archive

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify/files"
)

func (b *books) held(o *Options) juno.Index {
	b.t.Helper()
	after, to, err := Held(b.t.Context(), o)
	if err != nil || after != b.Dropped() {
		b.t.Fatalf("after %d: %v", after, err)
	}
	if to.Index > 0 {
		if here, err := b.Position(to.Index); err != nil || here != to {
			b.t.Fatalf("%v is not in the ledger, which has %v, %v", to, here, err)
		}
	}
	return to.Index
}

// Whatever a place has lost or changed, only what it gives back counts as held.
func TestHeld(t *testing.T) {
	b, disk := openBooks(t), vfs.NewMem()
	to := storeOf(t, disk)
	if got := b.held(b.options(to)); got != 0 {
		t.Errorf("an empty archive holds entries up to %d", got)
	}
	followed, last := b.options(to), juno.Index(0)
	for range 6 {
		b.pay(4)
		var err error
		if last, err = Update(t.Context(), followed); err != nil {
			t.Fatal(err)
		}
		if got := b.held(followed); got != last {
			t.Fatalf("held up to %d, want %d", got, last)
		}
	}
	all, err := partsOf(t.Context(), to, b.id)
	if err != nil {
		t.Fatal(err)
	}
	parts, random := chain(all), rand.New(rand.NewPCG(15, 2))
	for range 50 {
		at, want := storeOf(t, disk.Clone()), last
		for range 1 + random.IntN(2) {
			i := random.IntN(len(parts))
			p := &parts[i]
			text := read(t, to, p.Name)
			switch random.IntN(4) {
			case 0:
				if err := at.Remove(t.Context(), p.Name); err != nil {
					t.Fatal(err)
				}
			case 1:
				text[random.IntN(len(text))] ^= 1 << random.IntN(8)
				write(t, at, p.Name, text)
			case 2:
				write(t, at, p.Name, text[:random.IntN(len(text))])
			case 3:
				other := read(t, to, parts[(i+1)%len(parts)].Name)
				write(t, at, p.Name, other)
			}
			want = min(want, p.From-1)
		}
		if got := b.held(b.options(at)); got != want {
			t.Fatalf("held up to %d, want %d", got, want)
		}
	}
	if err := to.Remove(t.Context(), parts[2].Name); err != nil {
		t.Fatal(err)
	}
	if got, want := b.held(followed), parts[2].From-1; got != want {
		t.Errorf("a part that was read before is gone: held up to %d, want %d", got, want)
	}
}

// A part that is damaged after it was read back is found out a day later, and archived again if it
// is the newest.
func TestHeldAgain(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	o := b.options(to)
	last := juno.Index(0)
	follow := func() juno.Index {
		b.pay(3)
		var err error
		if last, err = Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
		return b.held(o)
	}
	for range 3 {
		follow()
	}
	all, err := partsOf(t.Context(), to, b.id)
	if err != nil {
		t.Fatal(err)
	}
	newest := chain(all)[len(all)-1]
	write(t, to, newest.Name, []byte("x"))
	if got := b.held(o); got != last {
		t.Errorf("held up to %d, want %d: a part was read twice on one day", got, last)
	}
	for name, at := range o.held {
		o.held[name] = at.Add(-heldFor)
	}
	if got := b.held(o); got != newest.From-1 {
		t.Errorf("%s is damaged, and entries up to %d are held", newest.Name, got)
	}
	if got := follow(); got != last {
		t.Errorf("held up to %d, want %d", got, last)
	}
}

// Where two have archived at once, parts overlap. What is held of them can be restored, whichever
// are damaged: at most somebody has to remove those that an error names.
func TestHeldIsRead(t *testing.T) {
	testenv.Slow(t)
	b, random := openBooks(t), rand.New(rand.NewPCG(15, 6))
	disks := [...]*vfs.Mem{vfs.NewMem(), vfs.NewMem()}
	for range 12 {
		b.pay(1 + random.IntN(4))
		b.update(storeOf(t, disks[random.IntN(len(disks))]))
	}
	b.update(storeOf(t, disks[0]))
	last := b.update(storeOf(t, disks[1]))
	for _, name := range names(t, storeOf(t, disks[1])) {
		if to := storeOf(t, disks[0]); !slices.Contains(names(t, to), name) {
			copyFile(t, storeOf(t, disks[1]), name, to, name)
		}
	}
	all, whole := names(t, storeOf(t, disks[0])), 0
	for range 60 {
		to, damaged := storeOf(t, disks[0].Clone()), map[string]bool{}
		for range 1 + random.IntN(3) {
			name := all[random.IntN(len(all))]
			damaged[name] = true
			text := read(t, to, name)
			write(t, to, name, text[:random.IntN(len(text))])
		}
		held := b.held(b.options(to))
		end, err := b.restorable(to)
		if held == last {
			whole++
			if err != nil {
				t.Fatalf("%v are damaged, all is held, and not restored: %v", damaged, err)
			}
		}
		for err != nil && !errors.Is(err, ErrNone) && !errors.Is(err, ErrGap) {
			name, _, _ := strings.Cut(err.Error(), ": ")
			if !damaged[name] {
				t.Fatalf("%v are damaged: %v", damaged, err)
			}
			if err := to.Remove(t.Context(), name); err != nil {
				t.Fatal(err)
			}
			end, err = b.restorable(to)
		}
		if end < held {
			t.Fatalf("%v are damaged: held up to %d, restored up to %d", damaged, held, end)
		}
	}
	if whole < 10 {
		t.Errorf("all was held %d times only", whole)
	}
}

// restorable returns the last entry that an archive gives back and proves.
func (b *books) restorable(from objects.Store) (juno.Index, error) {
	a := files.NewExportAudit(files.Options{Pinned: b.id})
	if err := readPartial(b.t.Context(), from, b.id, a, nil); err != nil {
		return 0, err
	}
	v, err := a.Verdict(nil)
	if err != nil || !v.Verified() {
		b.t.Fatalf("%+v, %v", v, err)
	}
	return v.Head().Index, nil
}

func names(t *testing.T, at objects.Store) []string {
	t.Helper()
	all, err := at.List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// restored makes a ledger of an archive, with the keys of b, and goes on with it.
func (b *books) restored(from objects.Store) *books {
	b.t.Helper()
	path := filepath.Join(b.t.TempDir(), "again")
	if _, err := b.Restore(b.t.Context(), from, path); err != nil {
		b.t.Fatal(err)
	}
	again := openAt(b.t, path, false)
	again.pay(5)
	return again
}

// Of a ledger whose history parts from that of an archive, only what both have is held.
func TestHeldOfFork(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.pay(5)
	common := b.update(to)
	fork := b.restored(to)
	for range 2 {
		if got := fork.held(fork.options(to)); got != common {
			t.Errorf("held up to %d, want %d", got, common)
		}
		b.pay(9)
		b.update(to)
	}
}

// An archive that begins with a state holds nothing of a ledger that has entries before that.
func TestHeldAfterState(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.pay(5)
	later := b.withoutHistory()
	later.pay(5)
	// With the snapshot that it began with, its archive would have all its entries.
	snapshots, err := snapshot.List(later.Directory().SnapshotsPath(), nil)
	for _, s := range snapshots {
		err = errors.Join(err, os.Remove(s.Path))
	}
	if err != nil {
		t.Fatal(err)
	}
	later.update(to)
	for _, l := range []*books{b, later} {
		if got := l.held(l.options(to)); got != 0 {
			t.Errorf("entries up to %d are held; those from %d on are not", got, l.Dropped()+1)
		}
	}
	again := later.restored(to)
	last := again.update(to)
	if got := again.held(again.options(to)); got != last || again.Dropped() == 0 {
		t.Errorf("held up to %d, want %d; entries up to %d are dropped", got, last, again.Dropped())
	}
}

// readPartial is like Read, but ends at the first gap instead of failing, unless nothing comes
// before that gap. A damaged part is left out if other parts have its entries.
func readPartial(
	ctx context.Context, from objects.Store, ledger juno.ClusterID, to snapshot.Receiver,
	progress func(n uint64),
) error {
	return explainCold(newReader(ctx, from, ledger).show(to, true, progress))
}
