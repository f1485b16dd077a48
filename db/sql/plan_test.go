package sql

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/test/testenv"
)

// listOf repeats a part with commas between.
func listOf(part string, n int) string {
	return strings.TrimSuffix(strings.Repeat(part+",", n), ",")
}

// chainOf returns a WITH of the tables a0 to aN; each after the first selects shown from the one
// before it.
func chainOf(shown string, n int) string {
	s := "WITH a0 AS (SELECT 1 x)"
	for i := range n {
		s += fmt.Sprintf(", a%d AS (SELECT %s FROM a%d)", i+1, shown, i)
	}
	return s
}

// TestExpansionIsRefused: a statement that multiplies its columns, tables, names or text is refused
// by the planner, before the memory is taken.
func TestExpansionIsRefused(t *testing.T) {
	testenv.Slow(t)
	const columns, parts, steps = "too many columns", "1048576 parts", "steps to resolve"
	wide := "WITH w AS (SELECT " + listOf("1 x", resolve.ColumnsMax-1) +
		", 1 z), v AS (SELECT 1 y) "
	long := strings.Repeat("n", 100_000)
	var named []string
	for i := range resolve.ColumnsMax {
		named = append(named, fmt.Sprint("1 x", i))
	}
	for _, c := range []struct{ name, text, want string }{
		{"stars in WITH", chainOf(listOf("*", 10), 9) + " SELECT 1 FROM a9", columns},
		{
			"stars in subqueries", strings.Repeat("SELECT *,*,* FROM (", 30) + "SELECT 1" +
				strings.Repeat(")", 30), columns,
		},
		{"one star over a join", wide + "SELECT * FROM w, w", columns},
		{"stars of a table", "SELECT " + listOf("*", 100_000) + " FROM transfers", columns},
		{
			"many wide tables", wide + "SELECT " + listOf("(SELECT 1 FROM "+listOf("w", 400)+")",
				9),
			parts,
		},
		{"many ledger tables", "SELECT 1 FROM " + listOf("transfers", 100_000), "too many tables"},
		{"doubled references", doublingWith(40), parts},
		{"nested BETWEEN", "SELECT " + strings.Repeat("(", 40) + "1" +
			strings.Repeat(" BETWEEN 0 AND 1)", 40), parts},
		{
			"a long text repeated often", "SELECT " + strings.Repeat("(",
				15) + "'" + long + "' = ''" +
				strings.Repeat(" BETWEEN 0 AND 1)", 15), steps,
		},
		{
			"names among many columns", wide + "SELECT 1 FROM " + listOf("w", 60) +
				", v WHERE 1 IN (" + listOf("y", 100_000) + ")", steps,
		},
		{
			"natural joins", "WITH w AS (SELECT " + strings.Join(named, ", ") +
				") SELECT 1 FROM w" + strings.Repeat(" NATURAL JOIN w", 200), steps,
		},
		{"ORDER BY names", wide + "SELECT * FROM w ORDER BY " + listOf("z", 200_000), steps},
		{"GROUP BY a long result", "SELECT '" + long + "' GROUP BY " + listOf("1", 100_000), steps},
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := makePlan(c.text, nil, noContracts)
		runtime.ReadMemStats(&after)
		var q *juno.QueryError
		if !errors.As(err, &q) || !strings.Contains(q.Message, c.want) {
			t.Errorf("%s: got %.200v, want %q", c.name, err, c.want)
		}
		if mib := (after.TotalAlloc - before.TotalAlloc) >> 20; mib > 1024 {
			t.Errorf("%s: allocated %d MiB in all", c.name, mib)
		}
	}
	const insert = "INSERT INTO accounts (name) VALUES ('a') RETURNING "
	_, err := ParseWrite(insert+listOf("*", 100), nil)
	if err == nil || !strings.Contains(err.Error(), columns) {
		t.Errorf("stars in RETURNING: got %v, want %q", err, columns)
	}
}

// TestLargeStatementsRun: the budget leaves room for what programs generate.
func TestLargeStatementsRun(t *testing.T) {
	l := newLedger()
	l.transfer("bank A 1")
	e := l.engine(t, Options{})
	for _, text := range []string{
		chainOf("*", parse.WithTermsMax-1) + " SELECT x FROM a99",
		chainOf(listOf("*", resolve.ColumnsMax), 1) + " SELECT count(*) FROM a1",
		doublingWith(5),
		"SELECT count(*) FROM transfers WHERE amount IN (" + listOf("1", 10_000) + ")",
		"WITH t(n) AS (VALUES " + listOf("(1)", 5000) + ") SELECT max(n) FROM t",
	} {
		if got, err := ask(e, text); got != "1\n" || err != nil {
			t.Errorf("%.100s: got %q, %v", text, got, err)
		}
	}
}
