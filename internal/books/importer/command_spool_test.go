package importer

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// wantSpoolAsFile checks that a plan has kept the commands that its file gives once the whole check
// has ended. They would differ if a later step of the check changed a decision about an entry.
func (b *bench) wantSpoolAsFile(p *Plan) {
	b.t.Helper()
	var kept, built []string
	err := p.eachMissing(func(text string, n int) error {
		kept = append(kept, fmt.Sprint(n, " ", text))
		return nil
	})
	if err == nil && p.Known < p.Entries {
		err = p.eachMissingEntry(func(n int, _ *bookfile.Entry, st *journal.Statement) error {
			built = append(built, fmt.Sprint(n, " ", st))
			return nil
		})
	}
	if err != nil || !slices.Equal(kept, built) {
		b.t.Errorf("the plan has kept %.200q, and the file gives %.200q: %v", kept, built, err)
	}
}

// largePayroll returns a file whose commands fill two blocks of a spool and begin a third. Its
// first row is known.
func largePayroll(t *testing.T) (b *bench, file *bookfile.File, o Options, rows int) {
	const memoBytes = 60_000
	rows = 2*spoolBlockBytes/memoBytes + 5
	b = newFirm(t, rows, 0)
	b.want(payroll(1, strings.Repeat("m", memoBytes)), asWallets, "1 added")
	file, o = b.read(payroll(rows, strings.Repeat("m", memoBytes)), asWallets)
	t.Cleanup(func() { _ = file.Close() })
	return b, file, o, rows
}

func TestSpoolOfSeveralBlocks(t *testing.T) {
	b, file, o, rows := largePayroll(t)
	plan, err := Check(t.Context(), signed{b, o.As}, file, o.As, o, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := len(plan.spool.sizes), 2; got != want {
		t.Fatalf("%d blocks are in the temporary file, want %d", got, want)
	}
	b.wantSpoolAsFile(plan)
	temporary := plan.spool.file
	if r, err := plan.Apply(t.Context(), nil); err != nil || r.Added != rows-1 {
		t.Fatalf("%+v, %v", r, err)
	}
	b.wantCells(paid, fmt.Sprint(rows))
	if _, err := temporary.Stat(); err == nil {
		t.Error("the temporary file is still open")
	}
}

func TestImportNeedsNoSpool(t *testing.T) {
	b, file, o, rows := largePayroll(t)
	ledger, missing := signed{b, o.As}, filepath.Join(t.TempDir(), "missing")
	t.Setenv("TMPDIR", missing)
	t.Setenv("TMP", missing) // for Windows
	plan, err := Check(t.Context(), ledger, file, o.As, o, nil)
	if err != nil || plan.spool != nil {
		t.Fatalf("want a plan without a spool: %v", err)
	}
	if r, err := plan.Apply(t.Context(), nil); err != nil || r.Added != rows-1 {
		t.Fatalf("%+v, %v", r, err)
	}
	b.wantCells(paid, fmt.Sprint(rows))
}
