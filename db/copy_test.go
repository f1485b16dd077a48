package db

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/internal/test/testenv"
)

// A store is copied while it is written, tables are merged and removed. Whatever moment the copy
// shows, the log brings it to the same state and the same history.
func TestCopyBesideAWriter(t *testing.T) {
	testenv.Slow(t)
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes = 128 << 10
	o.PointEvery = 500
	l := mustOpen(t, o)
	reached, written := make(chan bool, 1), make(chan struct{})
	go func() {
		defer close(written)
		names := [...]string{"a", "b", "c", "d", "e"}
		for i := range 80 {
			before := len(w.log.entries)
			for n := range 200 {
				w.transfer(names[(i+n)%5], names[(i*3+n+1)%5]+string(rune('A'+i%26)), 1)
			}
			if _, err := l.Apply(w.log.entries[before:]); err != nil {
				t.Error(err)
				return
			}
			if i%20 == 19 {
				reached <- true
			}
		}
	}()
	var copies []string
	for range 4 {
		<-reached
		to := filepath.Join(t.TempDir(), "copy")
		if err := CopyTables(o.Dir, to); err != nil {
			t.Log(err) // it changed too fast, which is an answer
			if _, err := os.Stat(to); err == nil {
				t.Error("a copy that failed was left")
			}
			continue
		}
		copies = append(copies, to)
	}
	<-written
	_, want, err := l.StateHash(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range copies {
		o := o
		o.Dir = dir
		c := mustOpen(t, o)
		t.Logf("copied at %d of %d", c.Applied(), w.log.LastIndex())
		if err := c.Replay(t.Context(), w.log.LastIndex(), nil); err != nil {
			t.Fatal(err)
		}
		if _, got, err := c.StateHash(t.Context()); err != nil || got != want {
			t.Errorf("state hash %s, %v, want %s", got.Short(), err, want.Short())
		}
		compareStores(t, l, c)
	}
}

// The copy of a store that was closed needs nothing from the log.
func TestCopyOfAClosedStore(t *testing.T) {
	w := newWriter()
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	for range 100 {
		w.transfer("a", "b", 1)
	}
	mustApply(t, l, w.log.entries...)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	to := filepath.Join(t.TempDir(), "copy")
	if err := CopyTables(o.Dir, to); err != nil {
		t.Fatal(err)
	}
	o.Dir = to
	if got, want := mustOpen(t, o).Applied(), juno.Index(w.log.LastIndex()); got != want {
		t.Errorf("the copy is at %d, want %d", got, want)
	}
	if err := CopyTables(to, o.Dir); err == nil {
		t.Error("copied over another store")
	}
	if err := CopyTables(filepath.Join(t.TempDir(), "none"), to+"2"); err == nil {
		t.Error("copied what is not there")
	}
}

// Whoever gives away a copy of a ledger may have put anything in the place of a table's file. What
// is no regular file is neither waited for nor written through, by Open as by CopyTables.
func TestOnlyFilesAreTables(t *testing.T) {
	w := newWriter()
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	w.transfer("a", "b", 1)
	mustApply(t, l, w.log.entries...)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	outside := filepath.Join(t.TempDir(), "outside")
	writeFile(t, outside, []byte("of somebody else"))
	sound := o.Dir
	for _, name := range []string{
		store.ManifestName, store.StartsName, "DISCARD", "KEYREGISTRY",
		"000001.sst", "000001.vlog", "00001.mem",
	} {
		for what, put := range map[string]func(string) error{
			"pipe": func(name string) error { return syscall.Mkfifo(name, 0o600) },
			"link": func(name string) error { return os.Symlink(outside, name) },
		} {
			o.Dir = t.TempDir()
			copyFiles(t, sound, o.Dir)
			file := filepath.Join(o.Dir, name)
			if err := os.Remove(file); err != nil && !errors.Is(err, os.ErrNotExist) {
				t.Fatal(err)
			}
			if err := put(file); err != nil {
				t.Fatal(err)
			}
			if err := CopyTables(o.Dir, filepath.Join(t.TempDir(), "copy")); err == nil {
				t.Errorf("%s is a %s: copied", name, what)
			}
			if _, err := Open(o); !errors.Is(err, ErrDamaged) {
				t.Errorf("%s is a %s: got %v, want ErrDamaged", name, what, err)
			}
			l, err := Rebuild(o)
			if err != nil {
				t.Fatalf("%s is a %s: %v", name, what, err)
			}
			if err := l.Close(); err != nil {
				t.Error(err)
			}
		}
	}
	if got := string(readFile(t, outside)); got != "of somebody else" {
		t.Errorf("a file outside was overwritten: %q", got)
	}
}
