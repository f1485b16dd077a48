package sql

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/query"
	"juno/internal/test/reference"
)

// TestWarnings has amounts of two currencies, and texts among numbers, where neither is an error.
func TestWarnings(t *testing.T) {
	l := newLedger()
	fill(l, "bank A 100\nA B 7\nbank C 7 EUR\nC A 2 EUR\n")
	e := l.engine(t, Options{})
	const (
		pairs = "SELECT 1 FROM transfers a, transfers b WHERE "
		all   = "SELECT 1 FROM transfers "
		mixed = "(SELECT '10' AS k UNION ALL SELECT 10)"
	)
	tags := func(a, b string) string {
		return ` FROM (SELECT '{"n":"` + a + `"}' AS t UNION ALL SELECT '{"n":"` + b + `"}') `
	}
	for text, want := range map[string]string{
		all + "WHERE amount > 5 ORDER BY amount":                  "",
		all + "ORDER BY amount LIMIT 1":                           "EUR and USD are ranked",
		all + "WHERE source = 'C' ORDER BY amount LIMIT 1":        "",
		all + "GROUP BY currency ORDER BY sum(amount) LIMIT 1":    "are ranked",
		all + "WHERE amount IN (SELECT amount FROM postings)":     "are compared",
		pairs + "a.amount = b.amount OR a.log_index = 9":          "are compared",
		pairs + "a.amount = b.amount AND a.currency = b.currency": "",
		pairs + "a.amount - b.amount = 93":                        "are added up",

		"SELECT rank() OVER (ORDER BY amount) FROM transfers":                        "are ranked",
		"SELECT rank() OVER (PARTITION BY log_index ORDER BY amount) FROM transfers": "",

		"SELECT k FROM " + mixed + " ORDER BY k": "sorted before all texts",
		"SELECT '010' UNION SELECT 10":           "kept apart",

		"SELECT max(t->>'n')" + tags("9", "10"):                 "sorted as texts",
		"SELECT t->>'n' AS n" + tags("-1", "-2") + "ORDER BY n": "sorted as texts",
		"SELECT max(t->>'n')" + tags("09", "10.5"):              "",
		"SELECT max((t->>'n')::numeric)" + tags("9", "10"):      "",
	} {
		_, got := askWarned(t, e, juno.Query{Text: text})
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: warnings %q; want %q", text, got, want)
		}
	}
	for _, text := range []string{
		"SELECT count(*) FROM (SELECT '10' UNION SELECT 10)",
		"SELECT count(*) FROM (SELECT 10 INTERSECT SELECT '10')",
		"SELECT count(*) FROM (SELECT DISTINCT k FROM " + mixed + ")",
		"SELECT count(*) FROM (SELECT k FROM " + mixed + " GROUP BY k)",
		"SELECT count(DISTINCT k) FROM " + mixed,
	} {
		if got, err := ask(e, text); got != "1\n" || err != nil {
			t.Errorf("%s: %q, %v; want 1", text, got, err)
		}
	}
}

func TestPitfalls(t *testing.T) {
	l := newLedger()
	fill(l, "bank A 100 USD\nbank A 7 EUR\n")
	e := l.engine(t, Options{})
	const some = "(SELECT nullif(currency, 'EUR') FROM transfers"
	for text, want := range map[string]string{
		"'a' NOT IN " + some + ")":                          "returns a NULL",
		"1 WHERE 'a' <> ALL " + some + ")":                  "returns a NULL",
		"'a' IN " + some + ")":                              "",
		"'a' NOT IN " + some + " WHERE currency <> 'EUR')":  "",
		"NULL NOT IN " + some + " WHERE currency <> 'EUR')": "",
	} {
		for _, prefix := range []string{"", inPostgres} {
			wantWarning(t, e, prefix+"SELECT "+text, want)
		}
	}
}

// TestDatesWithTwoReadings wants a warning in both dialects.
func TestDatesWithTwoReadings(t *testing.T) {
	l := newLedger()
	fill(l, "bank A 100\n")
	e := l.engine(t, Options{})
	for text, want := range map[string]string{
		"SELECT '01.03.2026'::date": "'01.03.2026' was read month first, as 2026-01-03: " +
			"write that, or '2026-03-01'",
		"SELECT 1 FROM transfers WHERE date BETWEEN '1/3/26' AND '2026-04-01'": "as 2026-01-03",
		"SELECT 1 FROM transfers WHERE committed_at > '01-03-2026 12:00'":      "as 2026-01-03",
		"SELECT (log_index || '.12.2026')::date FROM transfers":                "month first",

		"SELECT '03.03.2026'::date, '12/31/2026'::date, '2026.01.03'::date":  "",
		"SELECT '1 March 2026'::date, 'March 1, 2026'::date, '260301'::date": "",
	} {
		for _, prefix := range []string{"", inPostgres} {
			_, got := askWarned(t, e, juno.Query{Text: prefix + text})
			if !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("%s%s: warnings %q; want %q", prefix, text, got, want)
			}
		}
	}
}

func TestBalanceNamesAllCurrencies(t *testing.T) {
	l := newLedger()
	fill(l, "bank A 1\nbank A 2 EUR\nbank A 3 JPY\n")
	_, err := ask(l.engine(t, Options{}), "SELECT balance('A')")
	if err == nil || !strings.Contains(err.Error(), "holds EUR, JPY, USD:") {
		t.Errorf("got %v", err)
	}
}

// askWarned returns the first column of a result, and its warnings.
func askWarned(t *testing.T, e *Engine, q juno.Query) (column, warnings string) {
	t.Helper()
	reference.Check(t.Context(), t, e, q, reference.Small)
	rows, err := e.Query(t.Context(), q)
	if err != nil {
		t.Errorf("%s: %v", q.Text, err)
		return "", ""
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if row[0].Kind == juno.Null {
			column += "NULL"
		}
		column += row[0].Plain() + "\n"
	}
	if rows.Err() != nil {
		t.Errorf("%s: %v", q.Text, rows.Err())
	}
	return column, strings.Join(query.Wrap(rows).Warnings(), "; ")
}
