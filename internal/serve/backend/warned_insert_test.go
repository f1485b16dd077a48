//go:build unix

package backend

import (
	"strings"
	"testing"
)

// warnedInsert pays once. Its alias has the name of a newer column, so its query warns.
const warnedInsert = "INSERT INTO transfers (source, target, amount, currency, memo) " +
	"SELECT 'cash', 'shop', 1 AS available, 'USD', 'warned' FROM accounts " +
	"WHERE available > 0 LIMIT 1;"

func TestPromptAsksBeforeWarnedInsert(t *testing.T) {
	b := newQuotedBooks(t)
	for _, step := range []struct {
		typed string
		want  int64
	}{
		{warnedInsert + "\n", 0},
		{warnedInsert + "\nno", 0},
		{"BEGIN;\n" + warnedInsert + "\nn\nCOMMIT;", 0},
		{warnedInsert + "\ny", 1},
		{strings.Replace(warnedInsert, "available > 0", "true", 1), 2},
	} {
		b.typeLines(step.typed)
		if got := b.count(countWithMemo, "warned"); got != step.want {
			t.Fatalf("after %q: %d payments, want %d", step.typed, got, step.want)
		}
	}
	got := b.run(warnedInsert, "")
	if strings.Count(got, "newer column") != 1 || b.count(countWithMemo, "warned") != 3 {
		t.Errorf("a script must warn once, and write: %s", got)
	}
	refused := strings.Replace(warnedInsert, "'cash', 'shop', 1", "'shop', 'cash', 1000000", 1)
	if got := b.run(refused, ""); !strings.Contains(got, "newer column") {
		t.Errorf("a refused statement lacks the warning: %s", got)
	}
}
