package oracle

import (
	"encoding/json"
	"math"
	"math/big"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/test/reference"
)

// sqlCase is a line of testdata/cases.jsonl: a query of an analyst, with PostgreSQL's result.
type sqlCase struct {
	Kind, SQL string
	Entry     string // "shell" for the default dialect
	Compare   string // "numbers by value" ignores trailing zeros
	Expected  [][]*string
	Error     string // a SQLSTATE, or "currency" for amounts that must not be added
}

func TestCases(t *testing.T) {
	ledger, conn := serve(t, math.MaxInt)
	text, err := os.ReadFile("testdata/cases.jsonl")
	check(t, err)
	for line := range strings.Lines(string(text)) {
		var c sqlCase
		check(t, json.Unmarshal([]byte(line), &c))
		var got outcome
		q := juno.Query{Text: c.SQL}
		if c.Entry == "shell" {
			got = askLedger(t, ledger, c.SQL)
		} else {
			got, q.Dialect = ask(t, conn, c.SQL), juno.DialectPostgres
			ask(t, conn, "RESET ALL")
		}
		reference.Check(t.Context(), t, ledger, q, reference.Large)
		if strings.Contains(got.message, "cannot be added") {
			got.code = "currency"
		}
		if got.code != c.Error || !slices.EqualFunc(got.rows, c.Expected, c.sameRow) {
			t.Errorf("%s: %s\ngot %.400v", c.Kind, c.SQL, got)
		}
	}
}

func (c *sqlCase) sameRow(got []string, want []*string) bool {
	return slices.EqualFunc(got, want, func(got string, want *string) bool {
		if want == nil {
			return got == Null
		}
		a, isNumber := new(big.Rat).SetString(got)
		b, wantsNumber := new(big.Rat).SetString(*want)
		return got == *want || c.Compare == "numbers by value" && isNumber && wantsNumber &&
			a.Cmp(b) == 0
	})
}

func askLedger(t *testing.T, ledger *node.Ledger, text string) (o outcome) {
	rows, err := ledger.Query(t.Context(), juno.Query{Text: text})
	if err != nil {
		return outcome{code: "error", message: err.Error()}
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		var texts []string
		for _, v := range row {
			texts = append(texts, v.Plain())
		}
		o.rows = append(o.rows, texts)
	}
	check(t, rows.Err())
	return o
}
