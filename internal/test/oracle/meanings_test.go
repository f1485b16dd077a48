package oracle

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
)

// providerFile stands for a file whose columns have the names of columns of the ledger. The
// ledger lacks p3, and the account shop has 5 available, not 30.
const providerFile = `WITH f (payment_id, amount, name, available, date) AS (VALUES
	('p1', 10, 'shop', 30, DATE '2025-03-03'), ('p2', 20, 'shop', 30, DATE '2020-01-01'),
	('p3', 500, 'shop', 30, DATE '2020-01-01')) `

// TestMeanings holds the rows and the warnings of queries that are easy to get wrong, and of the
// queries that those warnings advise.
func TestMeanings(t *testing.T) { checkMeanings(t, collidingBooks, "testdata/meanings.txt", "") }

// checkMeanings runs the queries of a file on a ledger that has executed the given commands.
// suffix is appended to each query.
func checkMeanings(t *testing.T, books []string, path, suffix string) {
	ledger := openWith(t, books)
	text, err := os.ReadFile(path)
	check(t, err)
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		want, isResult := strings.CutPrefix(line, "\t")
		if !isResult {
			continue
		}
		dialects, statement := []string{juno.DialectJuno, juno.DialectPostgres}, lines[i-1]
		if only, rest, _ := strings.Cut(statement, ": "); slices.Contains(dialects, only) {
			dialects, statement = []string{only}, rest
		}
		wantRows, wantWarning, _ := strings.Cut(want, " warns: ")
		for _, dialect := range dialects {
			q := juno.Query{Text: providerFile + statement + suffix, Dialect: dialect}
			o, warnings := cellsAndWarnings(t, ledger, q)
			got, warning := cmp.Or(o.message, fmt.Sprint(o.rows)), strings.Join(warnings, "; ")
			if !strings.Contains(got, wantRows) || !strings.Contains(warning, wantWarning) ||
				wantWarning == "" && warning != "" {
				t.Errorf("%s: %s\n got %s warns: %s\nwant %s", dialect, statement, got, warning,
					want)
			}
		}
	}
}
