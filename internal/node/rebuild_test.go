package node

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"juno/datadir"
	"juno/db"
)

func TestRebuildKeepsIrreplaceableHistory(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	dir, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 50})
	if err != nil {
		t.Fatal(err)
	}
	var warned sync.Map
	o := Options{
		SegmentBytes: 4 << 10, Warn: func(s string) { warned.Store(s, true) },
		Lookup: func(name string) (string, bool) { return "certified", name == "JUNO_LOG_KEPT" },
	}
	wantWarning := func(want string) {
		t.Helper()
		var all string
		warned.Range(func(s, _ any) bool { all += fmt.Sprintln(s); return true })
		if !strings.Contains(all, want) {
			t.Errorf("no warning has %q:\n%s", want, all)
		}
	}
	var l *Ledger
	reopenFailed := func() (kept bool) {
		t.Helper()
		err := errors.Join(l.Close(), os.WriteFile(dir.StatePath()+"/FAILED", nil, 0o600))
		if err != nil {
			t.Fatal(err)
		}
		if l, err = Open(path, o); err != nil {
			t.Fatal(err)
		}
		_, err = os.Stat(dir.StatePath() + ".old/FAILED")
		return err == nil
	}
	if l, err = Open(path, o); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	if reopenFailed() {
		t.Error("a state that the log reproduces was kept")
	}
	wantWarning("an earlier run found it damaged")
	for round := 0; l.Dropped() == 0; round++ {
		if round == 500 {
			t.Fatal("nothing is dropped")
		}
		must(t, l, "operator", pay(100)...)
	}
	denied := errors.Join(db.ErrDamaged, fs.ErrPermission)
	if _, err := l.rebuildState(l.dbOptions(), denied); !errors.Is(err, denied) {
		t.Fatalf("got %v, want a refusal", err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	wantRefusedStarts(t, dir, o)
	o.AcceptLoss = true
	for range 2 { // the second replaces the first
		if !reopenFailed() {
			t.Error("the old state was not kept")
		}
		lo, _ := l.db().Held()
		wantWarning(fmt.Sprintf("history now begins at index %d:", lo))
	}

	l.migrationProgress()(10_000, 10_000)
	wantWarning("migrating " + dir.StatePath())
	r, err := OpenReader(path, o)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	r.migrationProgress()(10_000, 10_000)
	wantWarning("migrating a temporary copy of " + dir.StatePath())
}

// wantRefusedStarts requires that no start replaces a missing, empty or damaged state, and that
// the whole history is there once the state is back.
func wantRefusedStarts(t *testing.T, dir *datadir.Directory, o Options) {
	t.Helper()
	state, away := dir.StatePath(), dir.StatePath()+".away"
	for _, lose := range []func() error{
		func() error { return nil },
		func() error { return os.Mkdir(state, 0o700) },
		func() error {
			return errors.Join(db.CopyState(away, state), os.WriteFile(state+"/FAILED", nil, 0o600))
		},
	} {
		if err := errors.Join(os.Rename(state, away), lose()); err != nil {
			t.Fatal(err)
		}
		for _, o.ReadOnly = range []bool{true, false} {
			if _, err := Open(dir.Path, o); !errors.Is(err, ErrHistoryLost) {
				t.Fatalf("got %v, want ErrHistoryLost", err)
			}
		}
		if err := errors.Join(os.RemoveAll(state), os.Rename(away, state)); err != nil {
			t.Fatal(err)
		}
	}
	l, err := Open(dir.Path, o)
	if err != nil {
		t.Fatal(err)
	}
	if first, err := l.Internal().FirstState(), l.Close(); err != nil || first != 1 {
		t.Fatalf("the history begins with entry %d; %v", first, err)
	}
}
