package sql

import (
	"strings"
	"testing"
)

// TestValuesAreNotMisread has texts among numbers, dates, and fractions as Juno prints them.
func TestValuesAreNotMisread(t *testing.T) {
	l := newLedger()
	l.transfer("1000 cash 1")
	e := l.engine(t, Options{})
	const (
		own      = "SET STATEMENT timezone = 'Europe/Berlin' FOR SELECT "
		postgres = "SET STATEMENT dialect = 'postgres', quotients = 'exact' FOR SELECT "
		noon     = "timestamptz '2026-03-31 12:00Z'"
	)
	for _, c := range []struct{ query, want, refusal string }{
		{query: own + "left(source, 1) = 1, left(target, 1) = 1 FROM transfers", want: "1|0"},
		{query: own + "source = 1000, source > 999, target < 1999 FROM transfers", want: "1|1|0"},
		{query: own + "1000 IN (target, source) FROM transfers", want: "1"},
		{query: own + "1000 IN (SELECT source FROM transfers)", want: "1"},
		{query: own + "CAST(17 AS text) IN (SELECT 17), +17 = lower('17')", want: "1|1"},
		{query: own + "nullif(17, lower('17')), 17::real = lower('17')", want: "NULL|1"},
		{query: own + "left(target, 1) > 1 FROM transfers", refusal: "the text 'c' with a number"},
		{query: own + "date('2026-03-31') = 2026-03-31", refusal: "with a number"},
		{query: own + "count(*) < 'many'", refusal: "with a number"},
		{query: own + "trim('0.99999999999999999999') < 1, trim('1%3') > 0", want: "1|1"},
		{query: own + `'{"a":10}'->>'a' = '10', '{"a":10}'->>'a' > '9'`, want: "1|1"},
		{query: own + "greatest(trim('9'), 10), max(trim('9'), 10)", want: "=10|=10"},
		{query: own + "trim('true') = true", want: "1"},
		{query: own + noon + " > 1900000000, " + noon + " > 1700000000000", want: "0|1"},
		{query: own + noon + " > 20260401", refusal: "20260401 is not a time"},
		{query: own + "date '2026-03-31', unixepoch(date '1970-01-02')", want: "2026-03-31|82800"},
		{query: own + "amount = 1%3, amount / 3 = 1%3 FROM transfers", want: "0|1"},
		{query: own + "amount = 1 % 3, 1%3 FROM transfers", want: "1|1"},
		{query: postgres + "printf('%.2f|%s|%d', 1.0 / 3, 'a', 7.0 / 2)", want: "0.33|a|3"},
		{
			query: postgres + "printf('%,.2f|%-*.1f|%+06.1f', 12345678901234567.891, 5, 2.25, 1.0)",
			want:  "12,345,678,901,234,567.89|2.3  |+001.0",
		},
		{query: postgres + "printf('%e', 1.0 / 3)", refusal: "cannot print 1%3"},
		{query: "EXPLAIN (FORMAT JSON) SELECT 1", refusal: "only the format TEXT"},
	} {
		got, err := ask(e, c.query)
		if c.refusal == "" && (err != nil || got != c.want+"\n") ||
			c.refusal != "" && (err == nil || !strings.Contains(err.Error(), c.refusal)) {
			t.Errorf("%s: got %q, %v; want %q", c.query, got, err, c.want+c.refusal)
		}
	}
}
