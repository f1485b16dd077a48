//go:build unix

package backend

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const (
	acceptWarnings = "SET STATEMENT warnings = 'accept' FOR "
	payShop        = "INSERT INTO transfers (source, target, amount, currency, memo) " +
		"SELECT 'cash', 'shop', amount, 'USD', 'warned' FROM "
	// warnedRows is one row. Its condition compares with NULL, which gives a warning.
	warnedRows = "(SELECT 1 AS amount FROM currencies WHERE name = 'USD' OR name = NULL) x"
)

func TestPromptRefusesWarnedInsert(t *testing.T) {
	b := newQuotedBooks(t)
	const insert = payShop + warnedRows + ";"
	for _, step := range []struct {
		typed string
		want  int64
	}{
		{insert + "\ny", 0},
		{"BEGIN;\n" + insert + "\nCOMMIT;", 0},
		{"CREATE TEMP VIEW due AS SELECT * FROM " + warnedRows + ";\n" + payShop + "due;", 0},
		{acceptWarnings + "\n" + insert + "\n" + insert, 1},
		{"BEGIN;\n" + acceptWarnings + insert + "\nCOMMIT;", 2},
	} {
		b.typeLines(step.typed)
		if got := b.count(countWithMemo, "warned"); got != step.want {
			t.Fatalf("after %q: %d payments, want %d", step.typed, got, step.want)
		}
	}
}

func TestWarningOfAFileStopsItsPayments(t *testing.T) {
	b, path := newQuotedBooks(t), filepath.Join(t.TempDir(), "due.csv")
	const warned = "name,amount\nOpening balance,10.00\nAnn,40.00\nBob,25.00\n"
	for _, c := range []struct {
		file, prefix, shown string
		payments            int64
	}{
		{warned, "", "nothing was written", 0},
		{"name,amount\nAnn,40.00\nBob,25.00\nTotal,61.30\n", acceptWarnings, "omit => 4", 0},
		{warned, acceptWarnings, "counts as data", 3},
		{"name,amount\nAnn,40.00\nBob,25.00\nTotal,65.00\n", "", "left out as a total", 2},
		{"Payouts\n\nside,amount\nD,40.00\nC,25.00\n", "", "debits and credits", 2},
	} {
		mustSucceed(t, os.WriteFile(path, []byte(c.file), 0o600))
		before := b.count(countWithMemo, "warned")
		shown := b.run(c.prefix+payShop+"read_csv('"+path+"')", "")
		got := b.count(countWithMemo, "warned") - before
		if got != c.payments || !strings.Contains(shown, c.shown) {
			t.Errorf("%q: %d payments, want %d and %q in %s",
				c.file, got, c.payments, c.shown, shown)
		}
	}
}
