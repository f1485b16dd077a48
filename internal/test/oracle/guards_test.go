package oracle

import (
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// withoutFailures gives the expressions of the grammar guards a value where they would fail.
var withoutFailures = strings.NewReplacer(
	"% n", "% coalesce(nullif(n, 0), 97)",
	"% sum(n) OVER (PARTITION BY k)", "% coalesce(nullif(sum(n) OVER (PARTITION BY k), 0), 97)",
	"% sum(n)", "% coalesce(nullif(sum(n), 0), 97)",
	"'none'", "'97'")

// unpushed matches the guards that only PostgreSQL applies before a subquery compares or adds up
// its values: a correlated condition, which Juno answers from a hash table, and a function of a
// numeric, which might tell 1.0 from 1.00.
var unpushed = regexp.MustCompile(`k = v|(numeric|sum\(n\) AS n).* n \+ 1 > 1`)

// TestGuards requires an answer wherever PostgreSQL has one. No answer may depend on a value that
// has failed, and without its guard a statement that reads such a value must fail.
func TestGuards(t *testing.T) {
	testenv.Long(t)
	ledger, ours := serve(t, 90)
	theirs := Start(t).conn
	copyTables(t, ours, theirs)
	g, n, answered := readGrammar(t, "guards"), *queries/10, 0
	for seed := *firstSeed; seed < *firstSeed+uint64(n); seed++ {
		text := g.statement(seed)
		got, want := ask(t, ours, text), ask(t, theirs, text)
		if got.code == "" {
			answered++
			q := juno.Query{Text: text, Dialect: juno.DialectPostgres}
			reference.Check(t.Context(), t, ledger, q, reference.Large)
			want = ask(t, theirs, withoutFailures.Replace(text))
		}
		mayFail := isDataError(want) || unpushed.MatchString(text)
		if !same(got, want, false) && (!isDataError(got) || !mayFail) {
			t.Errorf("seed %d: %s\n got %s\nwant %s", seed, text, got.from(want), want.from(got))
		}
		with, _, _ := strings.Cut(text, ") SELECT ")
		unguarded := with + ") " + uses[seed%uint64(len(uses))]
		if got := ask(t, ours, unguarded); !isDataError(got) {
			t.Errorf("seed %d: %s\n got %s, want an error", seed, unguarded, got.from(outcome{}))
		}
	}
	if 3*answered < n {
		t.Errorf("%d of %d statements are answered: want a third", answered, n)
	}
}

// uses are the ways in which a query can depend on the column r.
var uses = []string{
	"SELECT r FROM x",
	"SELECT count(r) FROM x",
	"SELECT k FROM x WHERE r IS NULL",
	"SELECT k FROM x ORDER BY r LIMIT 1",
	"SELECT count(*) FROM x GROUP BY r",
	"SELECT count(*) FROM (SELECT DISTINCT r FROM x) y",
	"SELECT count(*) FROM (SELECT r FROM x UNION SELECT 1) y",
	"SELECT CASE WHEN n > 0 THEN r END, rank() OVER (ORDER BY r) FROM x",
	"SELECT name FROM accounts JOIN x ON balance = r",
	"SELECT k FROM accounts LEFT JOIN x ON balance = r",
	"SELECT k FROM accounts FULL JOIN x ON balance = r",
	"SELECT memo FROM x LEFT JOIN transfers ON log_index = r",
	"SELECT memo FROM x JOIN transfers ON log_index IN (r, -1)",
	"SELECT -1 IN (SELECT r FROM x)",
	"SELECT (SELECT count(*) FROM accounts WHERE balance > r) FROM x",
}

func isDataError(o outcome) bool { return strings.HasPrefix(o.code, "22") }
