package db

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno/db/internal/store"
	"juno/internal/test/testenv"
)

// scrubbed runs a pass from a cursor, and returns the bytes that it has reported.
func scrubbed(t *testing.T, l *Ledger, cursor []byte) (read int64, err error) {
	for first := true; err == nil && (first || cursor != nil); first = false {
		cursor, err = l.Scrub(t.Context(), cursor, func(n int64) error {
			read += n
			return nil
		})
	}
	return read, err
}

// harms damage the middle of a file in place.
var harms = map[string]func(f *os.File, b []byte) error{
	"flip": func(f *os.File, b []byte) error {
		_, err := f.WriteAt([]byte{b[len(b)/2] ^ 4}, int64(len(b)/2))
		return err
	},
	"zero": func(f *os.File, b []byte) error {
		_, err := f.WriteAt(make([]byte, len(b)/4), int64(len(b)/4))
		return err
	},
	"truncate": func(f *os.File, b []byte) error { return f.Truncate(int64(len(b)/2 - 1)) },
}

// harmFirst damages the first file that matches a pattern, and returns its name.
func harmFirst(t *testing.T, dir, pattern, how string) string {
	t.Helper()
	names, _ := filepath.Glob(filepath.Join(dir, pattern))
	if len(names) == 0 {
		t.Fatalf("no file is %s", pattern)
	}
	f, err := os.OpenFile(names[0], os.O_WRONLY, 0)
	if err == nil {
		err = errors.Join(harms[how](f, readFile(t, names[0])), f.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	return names[0]
}

// reopenedLedger is paidLedger with all of its records in tables, and all blocks in files.
func reopenedLedger(t *testing.T, rebuilding func(string)) *Ledger {
	_, l, _ := paidLedger(t, func(o *Options) { o.Rebuilding = rebuilding })
	checkAllColumns(t, l)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l, err := Open(l.options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() }) // the tests look at Err
	return l
}

func TestScrubNamesDamagedFile(t *testing.T) {
	for how := range harms {
		for _, pattern := range []string{"*.sst", "MANIFEST"} {
			l := reopenedLedger(t, nil)
			name := harmFirst(t, l.options.Dir, pattern, how)
			if _, err := scrubbed(t, l, nil); !errors.Is(err, ErrDamaged) ||
				!strings.Contains(err.Error(), name) {
				t.Errorf("%s %s: got %v", how, name, err)
			}
			_, errView := l.View(t.Context(), l.Applied())
			if _, err := l.Apply(nil); !errors.Is(err, ErrDamaged) ||
				!errors.Is(errView, ErrDamaged) {
				t.Errorf("%s %s: afterwards %v and %v, want ErrDamaged", how, name, err, errView)
			}
		}
	}
}

func TestScrubRebuildsColumnBlocks(t *testing.T) {
	testenv.Slow(t)
	for how := range harms {
		for _, pattern := range []string{"*.col", "*.dict"} {
			for _, listed := range []bool{false, true} {
				var reported sync.Map
				l := reopenedLedger(t, func(file string) { reported.Store(file, nil) })
				if listed {
					checkAllColumns(t, l)
				} else {
					l.columns.stop()
					l.columns.Store = newColumnBlocks(l).Store // as after a start
				}
				want := blockFiles(t, l.options.Dir)
				name := harmFirst(t, l.options.Dir, pattern, how)
				_, err := scrubbed(t, l, nil)
				_, found := reported.Load(name)
				if whole := slices.Equal(blockFiles(t, l.options.Dir), want); err != nil ||
					!found || !whole {
					t.Errorf("%s %s, listed %t: %v, reported %t, whole %t", how, pattern, listed,
						err, found, whole)
				}
			}
		}
	}
}

func TestQueryReportsDamagedColumnBlock(t *testing.T) {
	var reported sync.Map
	l := reopenedLedger(t, func(file string) { reported.Store(file, nil) })
	checkAllColumns(t, l)
	name := harmFirst(t, l.options.Dir, "*.col", "zero")
	checkAllColumns(t, l)
	if _, found := reported.Load(name); !found {
		t.Errorf("%s was not reported", name)
	}
}

// A pass goes on after each restart, beside writes and compactions. It finds what no checksum
// shows.
func TestScrubBesideWrites(t *testing.T) {
	testenv.Slow(t)
	w := newWriter()
	o := w.options(t.TempDir())
	o.memTableBytes = 128 << 10
	w.admin("EnableContracts")
	w.hopper(`(module m always (defrecord R (v Text)) (deftable t R)
		(defpub set! ((k Text) (v Text)) Unit (put! t k (new R (v v)))))`)
	rows := 0
	write := func(l *Ledger, n int) {
		for range n {
			rows++
			w.hopper(fmt.Sprintf(`(m.set! "%d" "%s")`, rows*7919%1000, strings.Repeat("x", 8000)))
		}
		if err := l.Replay(t.Context(), w.log.LastIndex(), nil); err != nil {
			t.Fatal(err)
		}
	}
	l := mustOpen(t, o)
	write(l, 300)
	var cursor, inElements []byte
	for steps := 0; steps == 0 || cursor != nil; steps++ {
		if steps == 0 || cursor[0] == scrubElements {
			if err := l.Close(); err != nil {
				t.Fatal(err)
			}
			l = mustOpen(t, o)
		}
		write(l, 3)
		var err error
		cursor, err = l.Scrub(t.Context(), cursor, func(int64) error { return nil })
		if err != nil {
			t.Fatal(err)
		}
		if len(cursor) > 100 {
			inElements = cursor
		}
	}
	if inElements == nil {
		t.Fatal("the elements were hashed in one step")
	}
	damagedCursor := bytes.Clone(inElements)
	damagedCursor[len(damagedCursor)/2] ^= 1
	if read, err := scrubbed(t, l, damagedCursor); err != nil || read < 2*300*8000 {
		t.Errorf("after a damaged cursor: %d bytes, %v; want a whole pass", read, err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l, err := Open(o)
	if err == nil {
		defer l.Close()
		err = l.store.Write([]store.Record{store.RecordAt([]byte("gforged"), []byte{1}, 1)})
	}
	if err != nil {
		t.Fatal(err)
	}
	if _, err := scrubbed(t, l, nil); !errors.Is(err, ErrDamaged) ||
		!strings.Contains(err.Error(), "state hash") {
		t.Errorf("with an element too many: %v", err)
	}
}
