package archive

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify/files"
)

func (b *books) parts(in objects.Store) []Part {
	b.t.Helper()
	all, err := partsOf(b.t.Context(), in, b.id)
	if err != nil {
		b.t.Fatal(err)
	}
	return chain(all)
}

// A missing part is named, readPartial reads up to it, and the next round fills it.
func TestGap(t *testing.T) {
	b, disk := openBooks(t), vfs.NewMem()
	for range 3 {
		b.pay(2)
		b.update(storeOf(t, disk))
	}
	parts := b.parts(storeOf(t, disk))
	for i, p := range parts[:len(parts)-1] {
		to := storeOf(t, disk.Clone())
		if err := to.Remove(t.Context(), p.Name); err != nil {
			t.Fatal(err)
		}
		want := fmt.Sprintf("entries %d to %d are missing before %s", p.From, p.To-1,
			parts[i+1].Name)
		_, err := judge(t, to, b.id)
		if !errors.Is(err, ErrGap) || !errors.Is(err, snapshot.ErrCorrupt) ||
			!strings.Contains(err.Error(), want) {
			t.Fatalf("without %s: %v, want %q", p.Name, err, want)
		}
		a := files.NewExportAudit(files.Options{})
		v, err := a.Verdict(readPartial(t.Context(), to, b.id, a, nil))
		if i == 0 && !errors.Is(err, ErrGap) ||
			i > 0 && (err != nil || !v.Verified() || v.Head().Index != p.From-1) {
			t.Errorf("the entries before %s: %+v, %v", p.Name, v, err)
		}
		last := b.update(to)
		if v, err := judge(t, to, b.id); err != nil || !v.Verified() || v.Head().Index != last {
			t.Errorf("%s was archived again: %+v, %v", p.Name, v, err)
		}
	}
}

// Later entries in a part that continues no other are a gap too.
func TestGapInOverlap(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	first := b.update(to)
	b.pay(2)
	certified, err := b.Certified(t.Context())
	if err == nil {
		err = b.options(to).write(t.Context(), first-1, certified, false)
	}
	if err != nil {
		t.Fatal(err)
	}
	if _, err := judge(t, to, b.id); !errors.Is(err, ErrGap) {
		t.Errorf("got %v, want a gap after entry %d", err, first)
	}
}
