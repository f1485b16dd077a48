package dataset

import (
	"slices"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

func TestADatasetNeverEndsInsideAnAtomicBatch(t *testing.T) {
	b := openBooks(t)
	before := b.Head().Index
	texts := slices.Repeat([]string{"transfer(alice->bob, 1%3)"}, 25)
	if _, err := b.bank.SubmitEach(t.Context(), texts, juno.Atomic, nil); err != nil {
		t.Fatal(err)
	}
	last := b.Head().Index
	b.pay(12)
	o := b.options(storeOf(t, vfs.NewMem()))
	o.AsOf = []juno.Index{before + 5}
	o.Progress = func(done, _ int) {
		if head := juno.Index(done); head > before+1 && head < last {
			t.Errorf("a manifest ends with entry %d of the batch up to %d", head, last)
		}
	}
	m, err := Update(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	moment := func(f File) bool { return f.From == 0 && f.To == last+1 }
	if !slices.ContainsFunc(m.Files, moment) {
		t.Errorf("no balances as of %d, the end of the batch, in %+v", last, m.Files)
	}
	if wrong := problem(t, o.To, Checks{}); wrong != "" {
		t.Error(wrong)
	}
}
