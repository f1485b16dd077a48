package db

import (
	"math/rand"
	"testing"

	"juno"
	"juno/db/state"
)

// checkPoint checks that a ledger has a sync point whose elements are those of the model.
func checkPoint(t *testing.T, l *Ledger, m *model, at juno.Index) {
	t.Helper()
	var set state.SetHash
	for e, err := range l.Elements(at) {
		if err != nil {
			t.Fatalf("the elements at %d: %v", at, err)
		}
		set.Add(e.Key, e.Value)
	}
	if got, want := set.Hash(), m.hashes[at]; got != want {
		t.Fatalf("the elements at %d have the hash %s, want %s", at, got.Short(), want.Short())
	}
}

// The ledger crashes while each checkpoint is being made, and again as soon as it is reported.
func TestBegunCheckpointIsExactAndDurable(t *testing.T) {
	w := newWriter()
	w.someEntries(180, rand.New(rand.NewSource(4)).Intn)
	m := newModel(t, w.genesis, false)
	m.apply(t, w.log.entries...)
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	crashed := func() *Ledger {
		copied := w.options(t.TempDir())
		copyDir(t, o.Dir, copied.Dir)
		return mustOpen(t, copied)
	}
	for at := juno.Index(30); at < 120; at += 60 {
		mustApply(t, l, w.log.entries[l.Applied():at]...)
		wait := l.BeginCheckpoint()
		for i := at; i < at+30; i++ {
			mustApply(t, l, w.log.entries[i])
		}
		during := crashed()
		point, err := wait()
		if err != nil || point.Pos.Index != at || point.StateHash != m.hashes[at] {
			t.Fatalf("the checkpoint at %d: %+v, %v", at, point, err)
		}
		checkPoint(t, crashed(), m, at)
		mustApply(t, during, w.log.entries[during.Applied():]...)
		checkHash(t, during, m)
	}
}

func TestCloseCompletesABegunCheckpoint(t *testing.T) {
	w := newWriter()
	w.someEntries(60, rand.New(rand.NewSource(4)).Intn)
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries[:30]...)
	wait := l.BeginCheckpoint()
	mustApply(t, l, w.log.entries[30:]...)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if point, err := wait(); err != nil || point.Pos.Index != 30 {
		t.Errorf("the checkpoint at 30: %+v, %v", point, err)
	}
}
