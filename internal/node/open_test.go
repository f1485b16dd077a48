package node

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/datadir"
	"juno/db"
	"juno/internal/directory/copymark"
	"juno/internal/test/testenv"
	"juno/wal"
)

// computed are the lines of treeOf about what may be deleted at any time, and about who had the
// directory last.
var computed = regexp.MustCompile(`(?m)^\S*/(state(/\S*)?|LOCK) .*\n`)

// contentsOf is treeOf without them, and without times, which a lock changes.
func contentsOf(t testing.TB, path string) string {
	t.Helper()
	tree := computed.ReplaceAllString(treeOf(t, path), "")
	return regexp.MustCompile(`(?m)^(\S+ \S+) \d+`).ReplaceAllString(tree, "$1")
}

// Whatever the reason is that a ledger cannot be opened: nothing of it has changed afterwards.
func TestAFailedOpenChangesNothing(t *testing.T) {
	testenv.Slow(t)
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1",
		"CreateAccount "+markName(1))
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	older := filepath.Join(t.TempDir(), "older")
	if err := copySparse(filepath.Join(path, logName), older); err != nil {
		t.Fatal(err)
	}
	l = open(t, path) // to its end, so that a later kill cannot hide that the log is older
	must(t, l, "operator", pay(2)...)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = open(t, path)
	must(t, l, "operator", pay(50)...)
	if err := l.db().Flush(t.Context()); err != nil { // its state has seen them
		t.Fatal(err)
	}
	killed := filepath.Join(t.TempDir(), "killed") // its log has a tail that is to be cut
	if err := copySparse(path, killed); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	other := filepath.Join(t.TempDir(), "other")
	if _, err := datadir.Create(other, datadir.Options{}); err != nil {
		t.Fatal(err)
	}
	putOlder := func(dir string) error {
		log := filepath.Join(dir, logName)
		return errors.Join(os.RemoveAll(log), copySparse(older, log))
	}
	write := func(name, text string) func(string) error {
		return func(dir string) error {
			return os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600)
		}
	}
	for name, c := range map[string]struct {
		edit func(dir string) error
		want error
	}{
		"older log": {putOlder, wal.ErrDiverged},
		"older log, nothing held": {func(dir string) error {
			return errors.Join(putOlder(dir), os.Remove(filepath.Join(dir, heldName)))
		}, db.ErrDiverged},
		"no log": {func(dir string) error {
			return os.RemoveAll(filepath.Join(dir, logName))
		}, wal.ErrNoLog},
		"damaged log": {func(dir string) error {
			flipMark(t, dir, 1) // Open would repair damage that is outside the entries.
			return nil
		}, wal.ErrCorrupt},
		"no note": {func(dir string) error {
			return errors.Join(os.Remove(filepath.Join(dir, logName, "DURABLE")),
				os.Remove(filepath.Join(dir, logName, "TIP")))
		}, wal.ErrCorrupt},
		"settings": {write(settingsName, "snapshots_kept = none"), nil},
		"another's key": {func(dir string) error {
			b, err := os.ReadFile(keyPath(other, "node"))
			return errors.Join(err, os.WriteFile(keyPath(dir, "node"), b, 0o600))
		}, nil},
		"another's genesis": {func(dir string) error {
			b, err := os.ReadFile(filepath.Join(other, genesisName))
			return errors.Join(err, os.WriteFile(filepath.Join(dir, genesisName), b, 0o600))
		}, nil},
	} {
		for _, from := range []string{path, killed} {
			t.Run(name+" "+filepath.Base(from), func(t *testing.T) {
				dir := filepath.Join(t.TempDir(), "books")
				// Without the identity of its original, the copy stands for that directory itself.
				err := errors.Join(copySparse(from, dir), c.edit(dir),
					os.Remove(filepath.Join(dir, copymark.StartedName)))
				if err != nil {
					t.Fatal(err)
				}
				before := contentsOf(t, dir)
				l, err := Open(dir, Options{})
				if err == nil {
					_ = l.Close()
					t.Fatal("it opens")
				}
				if !errors.Is(err, c.want) && c.want != nil && from == path {
					t.Errorf("got %v, want %v", err, c.want)
				}
				if after := contentsOf(t, dir); after != before {
					t.Errorf("%v\nit was\n%s\nand is\n%s", err, before, after)
				}
			})
		}
	}
}

// A person removes the LOCK files of a ledger that is open, because they look like litter. Whoever
// opens it then is refused, and the ledger loses nothing.
func TestTheLockOutlivesItsFiles(t *testing.T) {
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	for range 3 {
		for _, name := range []string{"LOCK", "log/LOCK", "state/LOCK"} {
			if err := os.Remove(filepath.Join(path, name)); err != nil && !os.IsNotExist(err) {
				t.Fatal(err)
			}
		}
		if _, err := Open(path, Options{}); !errors.Is(err, datadir.ErrLocked) {
			t.Fatalf("opened twice: %v", err)
		}
		must(t, l, "operator", pay(100)...)
	}
	last := l.Head()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = open(t, path)
	if got, err := l.Position(last.Index); err != nil || got != last.Pos {
		t.Errorf("%s was acknowledged, the log has %s, %v", last.Pos, got, err)
	}
	if got, want := query(t, l, balances), "a 700\nb 300\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A damaged key of the node stops it from writing, and nobody from reading.
func TestADamagedNodeKeyLeavesReading(t *testing.T) {
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{"node", "node-next"} {
		for _, text := range []string{"", "juno key 1\n", strings.Repeat("x", 5000)} {
			dir := filepath.Join(t.TempDir(), "books")
			if err := errors.Join(copySparse(path, dir),
				os.WriteFile(keyPath(dir, file), []byte(text), 0o600)); err != nil {
				t.Fatal(err)
			}
			wantReadOnly(t, dir, file+".key: damaged", Open)
			wantReadOnly(t, dir, file+".key: damaged", OpenReader)
		}
	}
}

// wantReadOnly opens a ledger that says why it can only be read, and reads it.
func wantReadOnly(
	t *testing.T, dir, why string, open func(string, Options) (*Ledger, error),
) {
	t.Helper()
	var warned []string
	l, err := open(dir, Options{Warn: func(text string) { warned = append(warned, text) }})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := query(t, l, balances), "a 1000\nb 0\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if len(warned) != 1 || !strings.Contains(warned[0], why) {
		t.Errorf("warned %q, want %q", warned, why)
	}
	if _, err := l.Client("operator"); !errors.Is(err, ErrReadOnly) {
		t.Errorf("a client gives %v, want %v", err, ErrReadOnly)
	}
	if err := l.Close(); err != nil {
		t.Error(err)
	}
}
