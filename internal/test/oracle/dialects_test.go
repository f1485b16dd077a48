package oracle

import (
	"flag"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/query"
	"juno/internal/test/reference"
)

var dialectQueries = flag.Int("dialect-queries", 1000, "how many statements TestDialects compares")

// alternative matches what the two dialects spell differently.
var alternative = regexp.MustCompile(`«([^«»‖]*)‖([^«»]*)»`)

// spell returns a generated text for one dialect: side is "$1" or "$2".
func spell(text, side string) string {
	for strings.Contains(text, "«") {
		text = alternative.ReplaceAllString(text, side)
	}
	return text
}

// TestDialects runs seeded statements in both dialects. If both answer, the rows must be equal.
// TestGenerated ties the dialect postgres to PostgreSQL.
func TestDialects(t *testing.T) {
	ledger, _ := serve(t, 90)
	addTags(t, ledger)
	g := readGrammar(t, "dialects")
	g["outermost"] = g["any"]
	equal, different := 0, 0
	for seed := *firstSeed; seed < *firstSeed+uint64(*dialectQueries) && different < 100; seed++ {
		text, zone := g.query(seed), zones[seed%uint64(len(zones))]
		own := juno.Query{Text: spell(text, "$1"), TimeZone: zone}
		got, warned := cells(t, ledger, own)
		want, _ := cells(t, ledger,
			juno.Query{Text: spell(text, "$2"), TimeZone: zone, Dialect: juno.DialectPostgres})
		switch {
		case got.code != "" || want.code != "":
			t.Logf("seed %d is refused: %q, %q", seed, got.message, want.message)
		case same(got, want, false), warned && strings.Contains(text, "may warn"):
			equal++
		default:
			different++
			t.Errorf("seed %d in %s: %s\n got %s\nwant %s", seed, zone, own.Text, got.from(want),
				want.from(got))
		}
	}
	t.Logf("%d statements: %d equal, %d different", *dialectQueries, equal, different)
	if different == 0 && 100*equal < 95**dialectQueries {
		t.Errorf("both dialects answer %d of %d statements: want 95 %%", equal, *dialectQueries)
	}
}

// addTags posts entries whose tags spell dates and numbers in several ways.
func addTags(t *testing.T, ledger *node.Ledger) {
	client, err := ledger.Client("operator")
	check(t, err)
	const moves = ` debit "left" 1 JPY, credit "right" 1 JPY`
	outcomes, err := client.SubmitEach(t.Context(), []string{
		`Open "left" kind asset floor none`, `Open "right" kind asset floor none`,
		`Post tag "due" "2026-3-29" tag "cc" "010"` + moves,
		`Post tag "due" "2026-03-31" tag "cc" "9.0"` + moves,
	}, juno.Batch, nil)
	check(t, err)
	for _, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			t.Fatal(o)
		}
	}
}

// cells returns the outcome of a query without column names and trailing zeros, in which the
// dialects differ.
func cells(t *testing.T, ledger *node.Ledger, q juno.Query) (o outcome, warned bool) {
	reference.Check(t.Context(), t, ledger, q, reference.Large)
	o, warnings := cellsAndWarnings(t, ledger, q)
	return o, len(warnings) > 0
}

// cellsAndWarnings is cells without the comparison with the reference executor.
func cellsAndWarnings(t *testing.T, ledger *node.Ledger, q juno.Query) (o outcome, _ []string) {
	rows, err := ledger.Query(t.Context(), q)
	if err != nil {
		return outcome{code: "error", message: err.Error()}, nil
	}
	defer rows.Close()
	for values, ok := rows.Next(); ok; values, ok = rows.Next() {
		row := make([]string, len(values))
		for i, v := range values {
			switch row[i] = strings.Clone(v.Plain()); {
			case v.Kind == juno.Null:
				row[i] = Null
			case v.Kind == juno.Exact && strings.Contains(row[i], "."):
				row[i] = strings.TrimSuffix(strings.TrimRight(row[i], "0"), ".")
			}
		}
		o.rows = append(o.rows, row)
	}
	if err := rows.Err(); err != nil {
		return outcome{code: "error", message: err.Error()}, nil
	}
	return o, query.Wrap(rows).Warnings()
}
