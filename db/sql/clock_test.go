package sql

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/types"
)

func TestTimeFunctionsSayWhatTheyCannotRead(t *testing.T) {
	e := newLedger().engine(t, Options{})
	for _, call := range []string{
		"date('now', '-4 weeks')", "date('now', 'start of quarter')", "strftime('%b', 'now')",
		"unixepoch('now', '1day')", "date(1767225600, 'utc', 'unixepoch')",
		"date('')", "date('2026-02-' || 30)", "date('2026-02-30', '+1 month')",
		"date('31.12.2026')", "date('2026-02-30')", "datetime(1767225600)", "date(20260331)",
		"date('2026')", "date(1767225600000, 'unixepoch')", "time('25:00')",
		"julianday('2026-2-1')", "timediff('now', 'soon')", "date('now', -4 || ' weeks')",
	} {
		if got, err := ask(e, "SELECT "+call); err == nil ||
			!strings.Contains(err.Error(), "cannot read") {
			t.Errorf("%s: got %q, %v; want an error", call, got, err)
		}
	}
}

// This test holds the forms that the resolver knows against SQLite's own reading.
func TestTimeFunctionsRefuseInsteadOfNull(t *testing.T) {
	e := newLedger().engine(t, Options{})
	check := func(text string, texts ...string) {
		q := juno.Query{Text: text}
		for _, s := range texts {
			q.Args = append(q.Args, juno.Arg{Value: juno.TextValue(s)})
		}
		got, err := ask(e, q.Text, q.Args...)
		// SQLite makes up a time for a number out of range that it is to convert to another zone.
		madeUp := strings.HasPrefix(got, "-4713") || strings.HasPrefix(got, "2000-01-01") &&
			texts[0] == "1767225600"
		if got == "NULL\n" || got == "\n" || madeUp {
			t.Errorf("%s of %q: got %q, want an error", text, texts, got)
		}
		if err != nil && readBySQLite(t, text, q.Args) {
			t.Errorf("%s of %q: %v", text, texts, err)
		}
	}
	for modifier := range strings.SplitSeq("utc|-4 weeks|+1 day|1 DAYS|-1.5 hours|+-3 days|1day|"+
		" 1 day|1 day |1e2 seconds|+01:30|-01:30:15.5|+1:30|+0001-02-03|+0001-12-03|0001-02-03|"+
		"-0001-02-03 04:05|start of month|start of week|END OF YEAR|weekday 6|weekday 7|"+
		"weekday -1|floor|subsec|unixepoch|julianday|auto|localtime||2 mon", "|") {
		for moment := range strings.SplitSeq("2026-03-31|2026-03-31 12:00|2026-03-31T12:00:01.5Z|"+
			"2026-03-31 12:00:00 +02:00|2026-03-31 12:00+02|2026-03-31 12|2026-3-31|2026-13-01|"+
			"31.12.2026| 2026-03-31|2026-03-31 |12:00|24:00|9:00|now|today|2461000.5|1767225600|",
			"|") {
			check("SELECT datetime(?, ?)", moment, modifier)
		}
	}
	for verb := 'A'; verb <= 'z'; verb++ {
		check("SELECT strftime(?, '2026-03-31')", "%"+string(verb))
	}
}

// readBySQLite reports whether SQLite itself gets a plausible time from a query.
func readBySQLite(t *testing.T, text string, args []juno.Arg) bool {
	c, err := openConn()
	if err != nil {
		t.Fatal(err)
	}
	defer c.close()
	var values []types.Value
	for _, a := range args {
		// Without a running statement, SQLite has no clock.
		values = append(values, types.Str(strings.Replace(a.Value.Text, "now", "2026-03-31", 1)))
	}
	rows, err := c.query(text, values)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	if _, err := rows.Next(); err != nil {
		t.Fatal(err)
	}
	got, _ := rows.Cell(0)
	return !got.IsNull() && !strings.HasPrefix(got.Text, "-4713") &&
		(!strings.HasPrefix(got.Text, "2000-01-01") || values[0].Text != "1767225600")
}

func TestNullIfKeepsItsText(t *testing.T) {
	const text = "SET STATEMENT dialect = 'postgres' FOR " +
		"SELECT nullif('31 Mar 2026'::text, strftime('%Y-%m-%d', date '2024-02-29'))"
	if got, err := ask(newLedger().engine(t, Options{}), text); got != "31 Mar 2026\n" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestPrintedTimesCompareAsTimes(t *testing.T) {
	e := newLedger().engine(t, Options{})
	const from = " FROM (SELECT x, date(x) AS day, '2026-3-5' AS other " +
		"FROM (SELECT timestamptz '2026-03-05 09:00Z' x))"
	for _, c := range []struct{ condition, want, warning string }{
		{"date(x) > '2026-2-1'", "1", ""},
		{"day BETWEEN '2026-3-1' AND '2026-3-9'", "1", ""},
		{"max(day) < '04/01/2026'", "1", "read month first"},
		{"day IN ('2026-3-5', '2026-3-6')", "1", ""},
		{"day IN (SELECT '2026-3-5')", "1", ""},
		{"day > ALL (SELECT '2026-2-1')", "1", ""},
		{"'2026-3-5' IN (SELECT day)", "1", ""},
		{"day IN (SELECT date(x))", "1", ""},
		{"day >= '2026-03-05 00:00:00'", "1", ""},
		{"day >= datetime(x, 'start of day')", "1", ""},
		{"day >= '2026-03' AND day < '2027' AND day <= '2026-03-99'", "1", ""},
		{"datetime(x) > '2026-03-05T08:00'", "1", ""},
		{"datetime(x) = '2026-03-05 10:00+01'", "1", ""},
		{"time(x) = '9:00'", "1", ""},
		{"strftime('%m', x) = '3' AND strftime('%Y-%m', x) < '2026-10'", "1", ""},
		{"strftime('%H', x) > '8'", "1", ""},
		{"day = other AND day IN (other, NULL) AND day = ANY (ARRAY[other])", "1", ""},
		{"day < ALL ('{2026-3-10,2026-10-1}') AND other = ANY (ARRAY[day])", "1", ""},
		{"coalesce(nullif(day, day), other) = '2026-03-05'", "1", ""},
		{"iif(x IS NULL, day, 'never') = 'never'", "1", ""},
		{"x::date = other AND x::date < datetime(x)", "1", ""},
		{"(SELECT d FROM unnest(ARRAY[day]) d) = other", "1", ""},
		{"max(day, datetime(x))", "2026-03-05 09:00:00", ""},
		{"strftime('%d.%m.%Y', x) > '31.12.2025'", "0", "compared as texts"},
		{"date(x, '+26 days', '-1 month')", "2026-02-28", ""},
		{"date('2024-02-29', '+1 year')", "2025-02-28", ""},
		{"date(x, '+26 days', '-1 month', 'floor')", "2026-02-28", ""},
		{"date(x, '+26 days', '-1 month', 'ceiling')", "2026-03-03", ""},
		{"date('2026-01-31', 1 || ' month')", "2026-02-28", ""},
		{"date(x::date + 26, '-0000-01-00')", "2026-02-28", ""},
		{"date('2026-01-31', '+1 MONTH', '+1 month', '+1 day')", "2026-03-29", ""},
		{"date('2026-01-31', '+1 month', 'start of month')", "2026-02-01", ""},
		{"strftime('%m/%d', '2026-01-31', '+1 month')", "02/28", ""},
		{"unixepoch('2026-01-31', '+1 month') = unixepoch('2026-02-28')", "1", ""},
		{"date('2026-01-31', 1 || ' month', 'fl' || 'oor')", "2026-02-28", ""},
		{"date('2026-01-31', 2 || ' months')", "2026-03-31", ""},
		{"date(x, '-1 month')", "2026-02-05", ""},
		{"date('2026-02-30', 'floor')", "2026-02-28", ""},
	} {
		got, warnings := askWarned(t, e, juno.Query{Text: "SELECT " + c.condition + from})
		if got != c.want+"\n" || !strings.Contains(warnings, c.warning) ||
			c.warning == "" && warnings != "" {
			t.Errorf("%s: got %q with warnings %q; want %v", c.condition, got, warnings, c)
		}
	}
	for _, condition := range []string{
		"max(day, '2026-2-1')", "EXISTS (SELECT day EXCEPT SELECT other)", "day = '2026-03'",
		"day > '31.12.2025'",
	} {
		got, err := ask(e, "SELECT "+condition+from)
		if err == nil || !strings.Contains(err.Error(), "compared with a text in another") {
			t.Errorf("%s: got %q, %v; want an error", condition, got, err)
		}
	}
}
