package archive

import (
	"context"
	"strings"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// wantRefusal wants Read to fail with all of these words.
func (b *books) wantRefusal(from objects.Store, words ...string) {
	b.t.Helper()
	_, err := judge(b.t, from, b.id)
	for _, word := range words {
		if err == nil || !strings.Contains(err.Error(), word) {
			b.t.Errorf("got %v, want an error with %q", err, word)
		}
	}
}

// Junk is named wherever it lies, and readPartial reads past it.
func TestJunkIsNamed(t *testing.T) {
	b, disk := openBooks(t), vfs.NewMem()
	b.pay(3)
	last := b.update(storeOf(t, disk))
	for _, p := range []Part{
		newPart(b.id, 1, 2, false), newPart(b.id, 2, 3, false), newPart(b.id, 1, 3, true),
		newPart(b.id, 1, last+50, false), newPart(b.id, 2, last+50, false),
	} {
		to := storeOf(t, disk.Clone())
		write(t, to, p.Name, []byte("junk"))
		b.wantRefusal(to, "damaged files", p.Name)
		if end, err := b.restorable(to); err != nil || end != last {
			t.Errorf("with %s: restored up to %d, want %d: %v", p.Name, end, last, err)
		}
	}
}

// Signed parts of another history are refused, whichever history is longer. Those of the same
// history are valid, also with a state.
func TestConflictingHistories(t *testing.T) {
	testenv.Slow(t)
	b, disk := openBooks(t), vfs.NewMem()
	b.update(storeOf(t, disk))
	fork := b.restored(storeOf(t, disk))
	b.submit("CreateAccount carol")
	for _, more := range []int{1, 8} {
		b.pay(more)
		b.update(storeOf(t, disk))
		for _, l := range []*books{b, b.withoutHistory(), fork, fork.withoutHistory()} {
			other, to := storeOf(t, vfs.NewMem()), storeOf(t, disk.Clone())
			o := l.options(other)
			o.PartEntries = 1000
			if _, err := Update(t.Context(), o); err != nil {
				t.Fatal(err)
			}
			p, end := l.parts(other)[0], b.parts(to)[len(b.parts(to))-1].To
			copyFile(t, other, p.Name, to, p.Name)
			theirs, _ := l.Position(p.To - 1)
			switch ours, _ := b.Position(p.To - 1); {
			case ours == theirs:
				if v, err := judge(t, to, b.id); err != nil || !v.Verified() {
					t.Errorf("with %s of the same history: %v", p.Name, err)
				}
			case p.State && p.To > end:
				b.wantRefusal(to, "gap", p.Name)
			default:
				b.wantRefusal(to, "conflicting histories", p.Name)
				if _, err := b.restorable(to); err == nil {
					t.Errorf("readPartial chose a history beside %s", p.Name)
				}
			}
		}
	}
}

// unproven is a node that has not stored the certificate of its last entry yet.
type unproven struct{ Ledger }

func (u unproven) Certified(ctx context.Context) (juno.Index, error) {
	last, err := u.Ledger.Certified(ctx)
	return last - 1, err
}

// A node that has the archive's last entry is no old copy, although another node proved it first.
func TestArchiveAheadByACertificate(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	want, o := b.update(to), b.options(to)
	o.Ledger = unproven{b}
	if last, err := Update(t.Context(), o); err != nil || last != want {
		t.Errorf("archived up to %d, want %d: %v", last, want, err)
	}
}
