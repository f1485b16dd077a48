package node

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// Tables are damaged under open readers, and the writer replaces them.
func TestReadingBesideARepair(t *testing.T) {
	testenv.Slow(t)
	const counted = "SELECT count(*), sum(balance) FROM accounts AS OF 900"
	for _, how := range spoilings {
		l, path := ledgerWithTables(t)
		var texts []string
		for i := range 1000 {
			texts = append(texts, fmt.Sprintf("CreateAccount n%d", i))
		}
		submitTexts(t, l, "operator", juno.Batch, texts...)
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
		asked, refreshed := openReader(t, path), openReader(t, path)
		l = open(t, path)
		want, head := query(t, l, counted), asked.Head()
		spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), how)
		late := openReader(t, path)
		if report := scrubDerived(t, l); report.Repaired != 1 {
			t.Fatalf("%s: %+v", how, report)
		}
		must(t, l, "operator", pay(1)...)
		if refreshed.db().Check(t.Context()) == nil {
			t.Fatalf("%s: the reader has not met the damage", how)
		}
		if err := refreshed.Refresh(); err != nil || refreshed.Head() != l.Head() {
			t.Errorf("%s: refreshed up to %v, %v, want %v", how, refreshed.Head(), err, l.Head())
		}
		for _, r := range []*Ledger{asked, refreshed, late} {
			if got := query(t, r, counted); got != want {
				t.Errorf("%s: got %q, want %q", how, got, want)
			}
		}
		if asked.Head() != head {
			t.Errorf("%s: the reader has moved from %v to %v", how, head, asked.Head())
		}
	}
}

func TestReadingBesideRetention(t *testing.T) {
	testenv.Slow(t)
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 50})
	if err != nil {
		t.Fatal(err)
	}
	vault := t.TempDir()
	o := Options{SegmentBytes: 4 << 10, Lookup: archivedIn(vault)}
	l, err := Open(path, o)
	if err != nil {
		t.Fatal(err)
	}
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	must(t, l, "operator", pay(100)...)
	errClose := l.Close()
	r, errReader := OpenReader(path, o)
	archiver, errLog := OpenLog(path, o)
	l, err = Open(path, o)
	if err := errors.Join(errClose, errReader, errLog, err); err != nil {
		t.Fatal(err)
	}
	defer func() { _, _, _ = l.Close(), r.Close(), archiver.Close() }()
	for began := r.Head().Index; l.Dropped() <= began; {
		must(t, l, "operator", pay(100)...)
		errFlush := l.node.Flush(t.Context())
		if err := errors.Join(errFlush, r.Refresh(), archiver.Refresh()); err != nil {
			t.Fatal(err)
		}
		archiveInDirectory(t, archiver, vault)
		l.log.consultArchive(t.Context())
	}
	if err := r.Refresh(); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		balances, "SELECT name, balance FROM accounts AS OF 40 ORDER BY name",
		"SELECT count(*), sum(amount) FROM transfers",
	} {
		if got, want := query(t, r, text), query(t, l, text); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
	if made, _ := filepath.Glob(filepath.Join(archiver.reader.Path, "state")); len(made) > 0 {
		t.Error("the archiver has a state")
	}
}

// The writer is open, so the reader has entries to execute.
func TestReadingOnAFullDisk(t *testing.T) {
	l, path := ledgerWithTables(t)
	must(t, l, "operator", pay(5)...)
	if err := l.node.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	r, err := OpenReader(path, Options{FS: exhaustedDisk{}, Warn: func(s string) { t.Error(s) }})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	if got, want := query(t, r, balances), "a 895\nb 105\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for _, whole := range []bool{true, false} {
		if _, err := r.ExportTo(t.Context(), &strings.Builder{}, whole); err != nil {
			t.Error(err)
		}
	}
	if made, _ := os.ReadDir(r.statePath()); len(made) > 0 {
		t.Errorf("the reader has written %v", made)
	}
}

type exhaustedDisk struct{ vfs.OS }

func (exhaustedDisk) FreeBytes(string) (int64, error) { return 0, nil }
