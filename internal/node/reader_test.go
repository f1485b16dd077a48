package node

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/verify"
	"juno/verify/files"
)

// treeOf describes every file below a directory: its name, mode, time of change and contents.
func treeOf(t testing.TB, path string) string {
	t.Helper()
	var b strings.Builder
	err := filepath.WalkDir(path, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		fmt.Fprintf(&b, "%s %s %d", name, info.Mode(), info.ModTime().UnixNano())
		if d.Type().IsRegular() {
			content, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			fmt.Fprintf(&b, " %x", sha256.Sum256(content))
		}
		b.WriteByte('\n')
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func openReader(t testing.TB, path string) *Ledger {
	t.Helper()
	l, err := OpenReader(path, Options{Warn: func(s string) { t.Log("warning:", s) }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

// However a directory was left, it can be read, everything acknowledged is in the answers, and not
// one byte of it has changed afterwards.
func TestReadingChangesNothing(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	last := must(t, l, "operator", pay(100)...)[99].Index
	killed, closed := filepath.Join(t.TempDir(), "killed"), path
	if err := copySparse(path, killed); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	copied := func(name string, edit func(dir string) error) string {
		to := filepath.Join(t.TempDir(), name)
		if err := errors.Join(copySparse(closed, to), edit(to)); err != nil {
			t.Fatal(err)
		}
		return to
	}
	remove := func(names ...string) func(string) error {
		return func(dir string) (err error) {
			for _, n := range names {
				err = errors.Join(err, os.RemoveAll(filepath.Join(dir, n)))
			}
			return err
		}
	}
	for _, dir := range []string{
		closed, killed,
		copied("without state", remove(stateName, heldName)),
		copied("without keys", remove(keysName)),
		copied("without locks", remove("LOCK", "log/LOCK", "state/LOCK")),
		copied("damaged", func(dir string) error {
			return os.WriteFile(filepath.Join(dir, stateName, "MANIFEST"), []byte("damaged"), 0o600)
		}),
	} {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			before := treeOf(t, dir)
			r := openReader(t, dir)
			if got, want := query(t, r, balances), "a 900\nb 100\n"; got != want {
				t.Errorf("got %q, want %q", got, want)
			}
			if got := r.Head().Index; got < last {
				t.Errorf("read at %d, acknowledged were %d", got, last)
			}
			if _, err := r.Client("operator"); !errors.Is(err, ErrReadOnly) {
				t.Errorf("a client of a reader: %v", err)
			}
			if _, err := r.Snapshot(t.Context(), nil); !errors.Is(err, ErrReadOnly) {
				t.Errorf("a snapshot by a reader: %v", err)
			}
			for _, table := range []string{"nodes", "snapshots", "proofs", "verify_all()"} {
				query(t, r, "SELECT * FROM "+table)
			}
			if err := r.Close(); err != nil {
				t.Error(err)
			}
			if after := treeOf(t, dir); after != before {
				t.Errorf("it was\n%s\nand is\n%s", before, after)
			}
		})
	}
	if left, err := os.ReadDir(os.TempDir()); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

// A reader beside the process that has the ledger open sees what that process has acknowledged, and
// follows it.
func TestReadingBesideTheWriter(t *testing.T) {
	path := newLedger(t, true)
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	r := openReader(t, path)
	for n := range 5 {
		if got, want := query(t, r, balances), fmt.Sprintf("a %d\nb %d\n", 1000-n, n); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		if got, want := r.Head(), l.Head(); got != want {
			t.Errorf("read at %+v, want %+v", got, want)
		}
		must(t, l, "operator", "transfer(a->b, 1%1)")
		if err := r.Refresh(); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.node.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := r.Refresh(); err != nil {
		t.Fatal(err)
	}
	receipt, err := r.Receipt(t.Context(), r.Head().Index)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := verify.ReceiptAnyResult(receipt, l.cluster); err != nil {
		t.Errorf("the receipt of a reader: %v", err)
	}
	for _, whole := range []bool{false, true} {
		dir := t.TempDir()
		file, to := filepath.Join(dir, "books.juno"), filepath.Join(dir, "copy")
		if _, err := r.Export(t.Context(), file, whole); err != nil {
			t.Fatal(err)
		}
		if _, err := Import(t.Context(), file, to, ImportOptions{Pinned: l.cluster}); err != nil {
			t.Fatal(err)
		}
		if got, want := query(t, openReader(t, to), balances), "a 995\nb 5\n"; got != want {
			t.Errorf("exported, whole %v: got %q, want %q", whole, got, want)
		}
	}
}

// A node of a cluster is read while it runs: what a certificate in its log proves to be final.
func TestReadingANodeOfACluster(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testReadingANodeOfACluster)
}

func testReadingANodeOfACluster(t *testing.T) {
	w := newTown(t, 4, datadir.Options{CheckpointEvery: 100})
	w.submit(1, 250, juno.Single)
	w.submitUntil("certified", func(l *Ledger) bool {
		certified, err := l.Certified(w.context())
		return err == nil && certified >= 200
	})
	for id := range juno.NodeID(4) {
		r := openReader(t, w.Paths[id])
		if got := r.Head().Index; got < 200 {
			t.Errorf("node%d is read at %d, want at least 200", id+1, got)
		}
		if got := len(r.Membership().Voters); got != 4 {
			t.Errorf("%d voters, want 4", got)
		}
		file := filepath.Join(t.TempDir(), "books.juno")
		if _, err := r.Export(t.Context(), file, false); err != nil {
			t.Fatal(err)
		}
		v, err := files.Export(t.Context(), file, anyLedger)
		if err != nil || !v.Verified() {
			t.Errorf("the export of node%d: %+v, %v", id+1, v, err)
		}
	}
}

// Whoever only looks at a voter whose log is older, damaged or gone hears of the same remedy as the
// voter itself. What helps a ledger on one machine would have the voter forget its promises.
func TestAVoterHasOneRemedy(t *testing.T) { testcluster.Run(t, testAVoterHasOneRemedy) }

func testAVoterHasOneRemedy(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.submit(1, 20, juno.Single)
	w.Settle()
	w.Stop(4)
	path := w.Paths[3]
	log := filepath.Join(path, logName)
	older := filepath.Join(t.TempDir(), "older")
	if err := copySparse(log, older); err != nil {
		t.Fatal(err)
	}
	w.Start(4)
	w.submit(1, 20, juno.Single)
	w.Settle()
	w.Stop(4)
	marker := filepath.Join(log, "DURABLE")
	for _, c := range []struct {
		what  string
		spoil func() error
	}{
		{"without DURABLE and TIP", func() error {
			return errors.Join(os.Remove(marker), os.Remove(filepath.Join(log, "TIP")))
		}},
		{"damaged", func() error { return os.WriteFile(marker, nil, 0o600) }},
		{"older", func() error { return errors.Join(os.RemoveAll(log), os.Rename(older, log)) }},
		{"gone", func() error { return os.RemoveAll(log) }},
	} {
		if err := c.spoil(); err != nil {
			t.Fatal(err)
		}
		for how, open := range map[string]func(string, Options) (*Ledger, error){
			"node": Open, "reader": OpenReader,
		} {
			l, err := open(path, Options{})
			if err == nil {
				_ = l.Close()
				t.Errorf("%s: a %s opens it", c.what, how)
				continue
			}
			text := err.Error()
			if !strings.Contains(text, "juno node recover") || strings.Contains(text, "delete") ||
				strings.Contains(text, "in its place") || strings.Contains(text, "back from") {
				t.Errorf("%s: a %s is told %q", c.what, how, text)
			}
		}
	}
}

// TestReaderHasTheCertificateOfAnAcknowledgedCommand reads while the node defers it.
func TestReaderHasTheCertificateOfAnAcknowledgedCommand(t *testing.T) {
	path := newLedger(t, true, "bank")
	l := open(t, path)
	acknowledged := must(t, l, "bank", "transfer(a->b, 1%1)")[0].Index
	r, err := OpenReader(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	for r.proven() < acknowledged {
		// A slow machine may miss proofWithin; but not because the node waits for a pause.
		last := must(t, l, "bank", "transfer(a->b, 1%1)")[0].Index
		if err := r.Refresh(); err != nil || last > acknowledged+5 {
			t.Fatalf("entry %d is proven, %d was acknowledged: %v", r.proven(), acknowledged, err)
		}
	}
}
