package handover

import (
	"encoding/csv"
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var clients = flag.Bool("clients", false, "have DuckDB and hledger read a package")

func output(t *testing.T, directory, program string, words ...string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), program, words...)
	c.Dir, c.Stderr, c.Env = directory, os.Stderr, append(os.Environ(), "LC_ALL=C.UTF-8")
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%s %q: %v", program, words, err)
	}
	return string(out)
}

const (
	closingInDuckDB = `SELECT account, currency,
		sum(coalesce(debit::DECIMAL(38, 2), 0) - coalesce(credit::DECIMAL(38, 2), 0))
		FROM read_csv(['opening_balances.csv', 'journal.csv'], union_by_name = true,
			all_varchar = true) GROUP BY ALL`

	// A line has one posting, so hledger gets a virtual account, which needs no other side.
	hledgerRules = `skip 1
decimal-mark .
account1 (%name)
amount1-in %dr
amount1-out %cr
currency1 %code
`
	openingRules = "fields name, kind, code, dr, cr\ndate 2019-12-31\n" + hledgerRules
	journalRules = "fields line, number, date, name, code, dr, cr\n" + hledgerRules
)

// TestClients has other programs compute the closing balances from the opening ones and the
// journal.
func TestClients(t *testing.T) {
	if !*clients {
		t.Skip("-clients")
	}
	s := newSample(t, 5)
	path, c := written(t, s, Options{Period: year})
	s.wantClosing(t, closingFile.name, c.closing())

	var answer struct{ Rows [][]string }
	duckDB := must(filepath.Abs("../../../clients/dataset/duckdb.js"))
	must(0, json.Unmarshal([]byte(output(t, path, "node", duckDB, closingInDuckDB)), &answer))
	s.wantClosing(t, "DuckDB", answer.Rows)

	for f, rules := range map[*file]string{&openingFile: openingRules, &journalFile: journalRules} {
		must(0, os.WriteFile(filepath.Join(path, f.name+".rules"), []byte(rules), 0o666))
	}
	text := output(t, path, "hledger", "-f", openingFile.name, "-f", journalFile.name, "balance",
		"-N", "--layout=bare", "-O", "csv")
	s.wantClosing(t, "hledger", must(csv.NewReader(strings.NewReader(text)).ReadAll())[1:])
}

// incomeInDuckDB reads neither the statements nor the trial balances.
const incomeInDuckDB = `WITH lines AS (
		SELECT account, currency, debit, credit FROM read_csv('journal.csv', all_varchar = true)
		UNION ALL
		SELECT account, currency, credit, debit
		FROM read_csv('closing_postings.csv', all_varchar = true))
	SELECT coalesce(kind, 'net income'), coalesce(account, ''), currency,
		sum(coalesce(credit::DECIMAL(38, 2), 0) - coalesce(debit::DECIMAL(38, 2), 0))
			* if(kind = 'expense', -1, 1)
	FROM lines JOIN read_csv('accounts.csv', all_varchar = true) USING (account)
	WHERE kind IN ('income', 'expense') GROUP BY currency, ROLLUP (kind, account)`

// TestClientsIncomeStatement compares the ledger's income statement with one that DuckDB computes
// from a package alone.
func TestClientsIncomeStatement(t *testing.T) {
	if !*clients {
		t.Skip("-clients")
	}
	c, duckDB := newCompany(t), must(filepath.Abs("../../../clients/dataset/duckdb.js"))
	for i, path := range c.paths {
		var answer struct{ Rows [][]string }
		must(0, json.Unmarshal([]byte(output(t, path, "node", duckDB, incomeInDuckDB)), &answer))
		got := statementLines(answer.Rows)
		want := c.statement(t, i, "income_statement('FROM', 'TO')")
		if !slices.Equal(got, want) || len(got) == 0 {
			t.Errorf("%d:\n got %q\nwant %q", 2020+i, got, want)
		}
	}
}
