package archive

import (
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// payCertified makes some payments, and returns entry 0 and the certified entry after each.
func (b *books) payCertified(times int) []juno.Index {
	b.t.Helper()
	ends := []juno.Index{0}
	for range times {
		b.pay(1)
		certified, err := b.Certified(b.t.Context())
		if err != nil {
			b.t.Fatal(err)
		}
		ends = append(ends, certified)
	}
	return ends
}

// put writes the part (after, last].
func (b *books) put(to objects.Store, after, last juno.Index) {
	b.t.Helper()
	if err := b.options(to).write(b.t.Context(), after, last, false); err != nil {
		b.t.Fatal(err)
	}
}

func (b *books) listed(at objects.Store) []archivefile.Part {
	b.t.Helper()
	l, err := archivefile.List(b.t.Context(), at, b.id, 0)
	if err != nil {
		b.t.Fatal(err)
	}
	return l.Parts
}

// An archive has random gaps, and in half of the cases long parts that overlap others. The model is
// the set of entries in its parts. After a round the archive is whole, and a reader who lists only
// the last part sees its end.
func TestRepairAgreesWithTheModel(t *testing.T) {
	b := openBooks(t)
	ends := b.payCertified(16)
	certified := ends[len(ends)-1]
	for seed := range uint64(80) {
		random, to := rand.New(rand.NewPCG(seed, 3)), storeOf(t, vfs.NewMem())
		overlaps, end := seed%2 == 1, len(ends)-1-random.IntN(4)
		for i := 0; i < end; {
			next := min(i+1+random.IntN(2), end)
			if random.IntN(4) > 0 {
				b.put(to, ends[i], ends[next])
			}
			if overlaps && random.IntN(4) == 0 {
				b.put(to, ends[i], ends[next+random.IntN(len(ends)-next)])
			}
			i = next
		}
		before := b.listed(to)
		last, err := Update(t.Context(), &Options{Ledger: b, ID: b.id, To: to})
		if err != nil || last != certified {
			t.Fatalf("seed %d: archived up to %d, %v; want %d", seed, last, err, certified)
		}
		if v, err := judge(t, to, b.id); err != nil || !v.Verified() || v.Head().Index != last {
			t.Fatalf("seed %d: %+v, %v; want entries up to %d", seed, v, err, last)
		}
		after := b.listed(to)
		if p := after[len(after)-1]; p.To-1 != last {
			t.Fatalf("seed %d: the last name is %s, and the last entry is %d", seed, p.Name, last)
		}
		for _, p := range after {
			for _, old := range before {
				spans := p.From < old.From && old.From < p.To
				repeats := !overlaps && p.From < old.To && old.From < p.To
				if !slices.Contains(before, p) && (spans || repeats) {
					t.Fatalf("seed %d: %s was written beside %s", seed, p.Name, old.Name)
				}
			}
		}
	}
}

// A long part must not make every later round list the short ones beside it.
func TestRoundsListTheEndBesideALongPart(t *testing.T) {
	b, to := openBooks(t), &listCounter{Store: storeOf(t, vfs.NewMem())}
	ends := b.payCertified(12)
	for i := 1; i < 10; i++ {
		b.put(to, ends[i], ends[i+1])
	}
	b.put(to, 0, ends[12])
	o := b.options(to)
	o.listing.newest = 2
	for range 2 {
		to.names = 0
		if last, err := Update(t.Context(), o); err != nil || last != ends[12] {
			t.Fatal(last, err)
		}
	}
	if to.names > 3 {
		t.Errorf("the second round has listed %d names, want at most 3", to.names)
	}
}

// A repair must not continue the archive through a file that is only named like a part.
func TestRepairIgnoresJunkAfterAGap(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	ends := b.payCertified(6)
	b.put(to, 0, ends[1])
	write(t, to, newPart(b.id, ends[2]+1, ends[3]+1, false).Name, []byte("x"))
	b.put(to, ends[4], ends[5])
	last := b.update(to)
	if end, err := b.restorable(to); err != nil || end != last || last != ends[6] {
		t.Errorf("archived up to %d, and restored up to %d, %v; want %d", last, end, err, ends[6])
	}
}

// A promoted standby has its whole log, and may inherit an archive that has lost its first part and
// begins with a snapshot instead. Its rounds could never read that log back.
func TestWholeLogIsArchivedBeforeASnapshot(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.payCertified(4)
	shortened := filepath.Join(t.TempDir(), "shortened")
	if err := b.ImportState(t.Context(), shortened); err != nil {
		t.Fatal(err)
	}
	openAt(t, shortened, true).update(to)
	if parts := b.parts(to); !parts[0].State {
		t.Fatalf("the archive does not begin with a snapshot: %v", parts)
	}
	o := b.options(to)
	for round := range 2 {
		last := b.payCertified(1)[1]
		if _, err := Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
		after, held, err := Held(t.Context(), o)
		if err != nil || after != 0 || held.Index != last {
			t.Fatalf("round %d: the archive gives back (%d, %d], %v; want (0, %d]", round, after,
				held.Index, err, last)
		}
	}
}
