package db

import (
	"errors"
	"testing"

	"juno/db/internal/history"
	"juno/db/state"
)

// A key before the pages would make compactions rewrite all of them.
func TestPagesSortFirst(t *testing.T) {
	w := randomBooks(1, 300)
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	if _, err := l.Checkpoint(t.Context()); err != nil {
		t.Fatal(err)
	}
	all := l.store.NewRecordWalk(nil, l.Applied())
	defer all.Close()
	if ok, err := all.Next(); !ok || all.Key[0] != history.SpacePages {
		t.Errorf("the first key is %q, %v", all.Key, err)
	}
}

// A page that is lost is no absent balance. It stops the ledger, and the next start asks for a
// rebuild.
func TestLostPageStopsTheLedger(t *testing.T) {
	w := oldLog()
	o := oldOptions(w, t.TempDir())
	l, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	mustApply(t, l, w.log.entries...)
	if _, err := l.Checkpoint(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := l.store.DropPrefixes([]byte{history.SpacePages}); err != nil {
		t.Fatal(err)
	}
	got, err := l.Balance(t.Context(), "hub", state.DefaultCurrency, 500)
	if !errors.Is(err, ErrDamaged) || !errors.Is(l.Close(), ErrFailed) {
		t.Fatalf("got %s, %v; the ledger: %v", got, err, l.Err())
	}
	if _, err := Open(o); !errors.Is(err, ErrDamaged) {
		t.Errorf("got %v, want ErrDamaged", err)
	}
}
