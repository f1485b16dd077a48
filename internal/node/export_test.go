package node

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/test/oldrules"
)

// ledgerWithRules is newLedger with a given rules version.
func ledgerWithRules(t *testing.T, rules uint8) string {
	t.Helper()
	d, err := oldrules.Create(t.TempDir(), datadir.Options{
		Open: true, Created: 1000, Entropy: fixedEntropy(),
	}, rules)
	if err != nil {
		t.Fatal(err)
	}
	return d.Path
}

// Under rules version 3 the state has no sums of the entries that are dated ahead, so the export
// has those entries.
func TestAnExportReportsWhateverTheDates(t *testing.T) {
	for _, c := range []struct {
		rules    uint8
		date     string
		snapshot bool
	}{
		{juno.RulesAtomic, "9999-12-31", true},
		{juno.RulesJournal, "9999-12-31", false},
		{juno.RulesJournal, "2020-01-01", true},
	} {
		path := ledgerWithRules(t, c.rules)
		l := open(t, path)
		must(t, l, "operator", `Group { Open "a" floor none; Open "b" }`,
			`Post debit "a" 1 XXX, credit "b" 1 XXX`,
			`Post date `+c.date+` debit "a" 5 XXX, credit "b" 5 XXX`)
		const report = "SELECT * FROM balances('9000-01-01')"
		want := query(t, l, report)
		file, to := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "copy")
		info, err := l.Export(t.Context(), file, false)
		if err != nil || (info.State > 0) != c.snapshot {
			t.Fatalf("%+v: exported %+v, %v", c, info, err)
		}
		if _, err := Import(t.Context(), file, to, ImportOptions{}); err != nil {
			t.Fatal(err)
		}
		if got := query(t, openReader(t, to), report); got != want {
			t.Errorf("%+v: balances %s, want %s", c, got, want)
		}
	}
}

func TestAnExportNeedsNoTemporaryDirectory(t *testing.T) {
	path, folder := newLedger(t, true), t.TempDir()
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	file, usual := filepath.Join(folder, "books.juno"), &bytes.Buffer{}
	_, err := openReader(t, path).ExportTo(t.Context(), usual, false)
	if err := errors.Join(err, os.MkdirAll(file+".snapshot.part/left", 0o700)); err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", filepath.Join(path, "genesis")) // no directory can be made in a file
	reader := openReader(t, path)
	if info, err := reader.Export(t.Context(), file, false); err != nil || info.State == 0 {
		t.Fatalf("exported %+v, %v", info, err)
	}
	if got, err := os.ReadFile(file); err != nil || !bytes.Equal(got, usual.Bytes()) {
		t.Errorf("the export differs from the usual one: %v", err)
	}
	if left, err := os.ReadDir(folder); err != nil || len(left) != 1 {
		t.Errorf("the folder of the export has %v, %v", left, err)
	}
	_, err = reader.ExportTo(t.Context(), io.Discard, false)
	if err == nil || !strings.Contains(err.Error(), "set TMPDIR") {
		t.Errorf("an export to a pipe: %v", err)
	}
}

func TestAnExportReportsItsProgress(t *testing.T) {
	l := open(t, newLedger(t, true))
	client, err := l.Client("operator")
	if err != nil {
		t.Fatal(err)
	}
	const accounts = 1000
	var texts []string
	for n := range accounts {
		texts = append(texts, fmt.Sprint("CreateAccount a", n))
	}
	if _, err := client.SubmitEach(t.Context(), texts, juno.Batch, nil); err != nil {
		t.Fatal(err)
	}
	for _, whole := range []bool{true, false} {
		var elements, written, total int
		_, err := l.Internal().ExportTo(t.Context(), io.Discard, ExportRequest{
			Whole: whole, Snapshotting: func(done, _ int) { elements = done },
			Writing: func(n, of int) { written, total = n, of },
		})
		if err != nil || written != total || total < accounts || (elements == 0) != whole {
			t.Errorf("whole %t: a snapshot of %d elements, %d of %d written, %v", whole, elements,
				written, total, err)
		}
	}
}
