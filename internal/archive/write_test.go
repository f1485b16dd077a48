package archive

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"math/rand/v2"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// payLong makes payments of about 2 KB each, compressed, with a certificate after each.
func (b *books) payLong(times int) {
	b.t.Helper()
	random, memo := rand.NewChaCha8([32]byte{8}), make([]byte, 2000)
	for range times {
		_, _ = random.Read(memo)
		b.submit(hex.EncodeToString(memo) + "##CODEtransfer(alice->bob, 1%3)")
		if _, err := b.Certified(b.t.Context()); err != nil {
			b.t.Fatal(err)
		}
	}
}

func (b *books) updateWithin(to objects.Store, cut, most int64) error {
	b.t.Helper()
	last, err := Update(b.t.Context(), &Options{
		Ledger: b, ID: b.id, To: to, bytesCut: cut, bytesMax: most,
	})
	if err != nil {
		return err
	}
	if v, err := judge(b.t, to, b.id); err != nil || !v.Verified() || v.Head().Index != last {
		b.t.Fatalf("%+v, %v; want entries up to %d", v, err, last)
	}
	return nil
}

func TestPartsAreCutByBytes(t *testing.T) {
	b, whole := openBooks(t), storeOf(t, vfs.NewMem())
	b.payLong(12)
	if err := b.updateWithin(whole, 0, 0); err != nil {
		t.Fatal(err)
	}
	size := int64(len(read(t, whole, b.parts(whole)[0].Name)))
	for cut, one := range map[int64]bool{size: true, size - 1: false, size / 4: false} {
		to := storeOf(t, vfs.NewMem())
		if err := b.updateWithin(to, cut, 0); err != nil {
			t.Fatal(err)
		}
		parts := b.parts(to)
		if (len(parts) == 1) != one {
			t.Errorf("%d bytes, cut at %d: %d parts", size, cut, len(parts))
		}
		for _, p := range parts {
			if got := int64(len(read(t, to, p.Name))); got > cut {
				t.Errorf("%s has %d bytes, want at most %d", p.Name, got, cut)
			}
		}
	}
}

// A part that cannot be cut is written whole, as long as it can be read.
func TestPartThatCannotBeCut(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	// Parts end at certificates, and a short part must come before the longest.
	if _, err := b.Certified(t.Context()); err != nil {
		t.Fatal(err)
	}
	b.payLong(2)
	if err := b.updateWithin(to, 1, 0); err != nil {
		t.Fatal(err)
	}
	longest := int64(0)
	for _, p := range b.parts(to) {
		longest = max(longest, int64(len(read(t, to, p.Name))))
	}
	if err := b.updateWithin(storeOf(t, vfs.NewMem()), 1, longest); err != nil {
		t.Error(err)
	}
	to = storeOf(t, vfs.NewMem())
	if err := b.updateWithin(to, 1, longest-1); !errors.Is(err, errLong) {
		t.Errorf("got %v, want %v", err, errLong)
	}
	if v, err := judge(t, to, b.id); err != nil || !v.Verified() {
		t.Errorf("the parts before it: %+v, %v", v, err)
	}
}

// The entries after a state go into parts of their own.
func TestPartWithAStateIsCut(t *testing.T) {
	later := openBooks(t).withoutHistory()
	state := later.Dropped()
	later.payLong(12)
	// Without the node's key no newer snapshot is taken, as on a node of a cluster.
	b, to := later.keyless(), storeOf(t, vfs.NewMem())
	const cut = 8 << 10
	if err := b.updateWithin(to, cut, 0); err != nil {
		t.Fatal(err)
	}
	parts := b.parts(to)
	if len(parts) < 3 || !parts[0].State || parts[0].To > state+5 {
		t.Errorf("the state is of entry %d, the parts are %v", state, parts)
	}
	to = storeOf(t, vfs.NewMem())
	if err := b.updateWithin(to, 1, 0); err != nil || b.parts(to)[0].To != state+1 {
		t.Errorf("a state that is too long is not alone: %v, %v", b.parts(to), err)
	}
}

// shortExport leaves the last entry out of every part.
type shortExport struct{ *books }

func (s shortExport) ExportPart(ctx context.Context, w io.Writer, after, to juno.Index) error {
	return s.books.ExportPart(ctx, w, after, to-1)
}

func TestUnreadablePartIsNotCommitted(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	_, err := Update(t.Context(), &Options{Ledger: shortExport{b}, ID: b.id, To: to})
	if names, _ := to.List(t.Context()); err == nil || len(names) > 0 {
		t.Errorf("%v, and the archive has %q", err, names)
	}
}
