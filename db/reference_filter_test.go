package db

import (
	"fmt"
	"testing"

	"juno"
	"juno/internal/journal"
)

func TestReferenceFilterGrows(t *testing.T) {
	const keys = 4 * filterBlocksFirst * filterKeysPerBlock
	f := newReferenceFilter(0, cacheBytesDefault/filterShare)
	f.unread = nil
	for i := range keys {
		f.add(fmt.Append(nil, "n", i))
	}
	passed := 0
	for i := range keys {
		if absent, _ := f.excludes(nil, fmt.Append(nil, "n", i)); absent {
			t.Fatalf("key %d is lost", i)
		}
		if absent, _ := f.excludes(nil, fmt.Append(nil, "n-", i)); !absent {
			passed++
		}
	}
	if passed > keys/50 {
		t.Errorf("%d of %d absent keys pass", passed, keys)
	}
}

func TestReferenceFilterIsBounded(t *testing.T) {
	const blocks = 3 * filterBlocksFirst
	f := newReferenceFilter(0, blocks*64)
	f.unread = nil
	var key []byte
	for i := range blocks * filterKeysMax {
		key = juno.AppendU32(key[:0], uint32(i))
		f.add(key)
		held := 0
		for _, layer := range f.layers {
			held += len(layer)
		}
		if absent, _ := f.excludes(nil, key); absent || held > blocks {
			t.Fatalf("key %d: lost is %v, with %d blocks", i, absent, held)
		}
	}
	if absent, _ := f.excludes(nil, juno.AppendU32(nil, 0)); absent || f.layers != nil {
		t.Error("a full filter is still in use")
	}
}

// After a restart every stored reference is found: before, while and after the filter reads them.
func TestReferencesAfterRestart(t *testing.T) {
	const references = 2*filterSliceKeys + 100
	w := newBookWriter()
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	mustApply(t, l, w.text(`Open "a"`))
	post := func() []juno.Result {
		entries := make([]juno.Entry, references)
		for i := range entries {
			entries[i] = w.text(`Post ref "%d" debit "a" 0 XXX`, i)
		}
		return mustApply(t, l, entries...)
	}
	post()
	if _, err := l.Checkpoint(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = mustOpen(t, o)
	l.store.AwaitBackground()
	for range 2 {
		for i, r := range post() {
			if first, ok := journal.Replayed(&r); !ok || first.Index != juno.Index(i+2) {
				t.Fatalf("reference %d: %+v", i, r)
			}
		}
	}
	if l.filter.unread != nil {
		t.Error("the filter has not read all references")
	}
}
