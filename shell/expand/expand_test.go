package expand

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestRefusals(t *testing.T) {
	var sc Scope
	for _, text := range []string{
		"CREATE TEMP VIEW a AS TABLE log", "create temporary view b AS TABLE A",
		"CREATE TEMP VIEW IF NOT EXISTS b AS SELECT 1", "DROP VIEW IF EXISTS c",
	} {
		c, err := sc.Views.ReadChange(text, "")
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		sc.Views = c.Views
	}
	for text, want := range map[string]string{
		"CREATE TEMP VIEW A AS SELECT 1":                 "already exists",
		"CREATE TEMP VIEW Journal AS SELECT 1":           "table of the ledger",
		"CREATE OR REPLACE TEMP VIEW a AS TABLE b":       "would read itself",
		"CREATE TEMP VIEW c AS SELECT :x":                "no parameters",
		"DROP VIEW a":                                    "view b reads",
		"DROP VIEW c":                                    "no such view",
		"WITH RECURSIVE log AS (SELECT 1) TABLE b":       "would hide",
		"SET STATEMENT dialect = 'postgres' FOR TABLE a": "dialect juno",
		"SELECT * FROM journal, read_csv(memo)":          "is a literal",
		"TABLE read_csv()":                               "name of a file",
		"TABLE read_csv('absent.csv')":                   "absent.csv",
		"TABLE read_csv('x', ';')":                       "have names",
		"TABLE read_csv('x', sep => ';')":                "there are delim",
	} {
		_, err := sc.Views.ReadChange(text, "")
		if err == nil {
			_, err = sc.Expand(t.Context(), text)
		}
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}

func TestOtherStatementsAreUnchanged(t *testing.T) {
	for _, text := range []string{
		"SELECT 'read_csv(''x'')' -- FROM read_csv('x')", "SELECT FROM FROM read_csv('x')",
		`CALL Open "read_csv"`, "INSERT INTO read_csv",
	} {
		if got, err := (Scope{}).Expand(t.Context(), text); err != nil || got.Text != text {
			t.Errorf("%s: %+v, %v", text, got, err)
		}
	}
}

func TestSizeBoundaries(t *testing.T) {
	t.Chdir(t.TempDir())
	for limit, sc := range map[int]Scope{fileBytesMax: {}, remoteBytesMax: {Remote: true}} {
		for _, size := range []int{limit, limit + 1} {
			// The header has as many bytes as the quotation marks of the literal.
			text := "h\n" + strings.Repeat(strings.Repeat("x", 9999)+"\n", size/10000+1)
			if err := os.WriteFile("f.csv", []byte(text[:size]), 0o600); err != nil {
				t.Fatal(err)
			}
			_, err := sc.Expand(t.Context(), "TABLE read_csv('f.csv')")
			if size == limit && err != nil ||
				size > limit && !strings.Contains(fmt.Sprint(err), smallerHint) {
				t.Errorf("%d bytes with a limit of %d: %v", size, limit, err)
			}
		}
	}
}
