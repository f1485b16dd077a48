package node

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// A node only warns if it cannot write the files beside its log. That must lose no entry.
func TestUnwritableNotesLoseNothing(t *testing.T) {
	testenv.Slow(t)
	for _, name := range []string{anchorsName, heldName, "snapshots"} {
		testcluster.Subtest(t, name, func(t *testing.T) { payWithout(t, name) })
	}
}

func payWithout(t *testing.T, name string) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	path, vault := filepath.Join(t.TempDir(), "books"), t.TempDir()
	_, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 50})
	check(err)
	o, blocked := tiered(t, vault), filepath.Join(path, name)
	var warned atomic.Bool
	o.Warn = func(text string) { warned.CompareAndSwap(false, strings.Contains(text, blocked)) }
	l, err := Open(path, o)
	check(err)
	defer func() { check(l.Close()) }()
	check(os.RemoveAll(blocked))
	if name == "snapshots" {
		check(os.Symlink(filepath.Join("not", "mounted"), blocked))
	} else {
		check(os.MkdirAll(filepath.Join(blocked, "full"), 0o700))
	}
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	for range 5 {
		must(t, l, "operator", pay(100)...)
		archiveTo(t, l, vault)
		<-time.After(time.Minute)
	}
	check(errors.Join(os.RemoveAll(blocked), l.Close(), os.RemoveAll(l.dir.StatePath())))
	again, err := Open(path, o)
	check(err)
	l = again
	got := query(t, l, balances) + query(t, l, "SELECT count(*) FROM transfers")
	if want := "a 500\nb 500\n501\n"; got != want || !warned.Load() { // with the adjustment
		t.Errorf("got %q, want %q; warned: %t", got, want, warned.Load())
	}
}
