package sql

import (
	"testing"

	"juno/internal/test/testenv"
)

// TestRangeOverMonths compares frames with their definition, around the ends of all months of a
// leap year and its neighbours.
func TestRangeOverMonths(t *testing.T) {
	testenv.Slow(t)
	e := newLedger().engine(t, Options{})
	const days = `WITH t AS MATERIALIZED (
		SELECT (date '2023-02-01' + m * interval '1 month')::date - n AS d
		FROM generate_series(0, 26) a(m), generate_series(0, 3) b(n)) `
	for _, c := range []struct{ frame, from, to string }{
		{"RANGE '1 month' PRECEDING", "-1 month", "0 days"},
		{"RANGE interval '11 months' PRECEDING", "-11 months", "0 days"},
		{"RANGE interval '1 year' - interval '1 day' PRECEDING", "-1 year +1 day", "0 days"},
		{"RANGE BETWEEN '1 year' PRECEDING AND '3 months' PRECEDING", "-1 year", "-3 months"},
		{"DESC RANGE BETWEEN '1 month' PRECEDING AND '2 days' FOLLOWING", "-2 days", "1 month"},
		{"RANGE BETWEEN CURRENT ROW AND '400 years' FOLLOWING", "0 days", "400 years"},
	} {
		want, err := ask(e, inPostgres+days+"SELECT d, (SELECT count(*) FROM t u WHERE u.d "+
			"BETWEEN t.d + interval '"+c.from+"' AND t.d + interval '"+c.to+"') FROM t ORDER BY d")
		if err != nil {
			t.Fatal(err)
		}
		got, err := ask(e, inPostgres+days+"SELECT d, count(*) OVER (ORDER BY d "+c.frame+
			") FROM t ORDER BY d")
		if got != want || err != nil {
			t.Errorf("%s: %v\n got %q\nwant %q", c.frame, err, got, want)
		}
	}
}
