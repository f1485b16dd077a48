package sql

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/test/testenv"
)

const inPostgres = "SET STATEMENT dialect = 'postgres' FOR "

func smallLedger(t *testing.T, o Options) *Engine {
	l := newLedger()
	fill(l, "bank alice 100 USD\nalice bob 12.50 USD\nbank carol 7.25 EUR\ncarol bob 1%3 EUR\n")
	return l.engine(t, o)
}

// outcome returns the rows of a statement in one line, or the SQLSTATE of its error.
func outcome(e *Engine, text string, args ...juno.Value) string {
	var list []juno.Arg
	for _, v := range args {
		list = append(list, juno.Arg{Value: v})
	}
	got, err := ask(e, text, list...)
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		return q.Code
	} else if err != nil {
		return err.Error()
	}
	return strings.ReplaceAll(strings.TrimSpace(got), "\n", " ")
}

func TestBridge(t *testing.T) {
	e := smallLedger(t, Options{})
	for _, c := range [][2]string{
		// Cells.
		{inPostgres + "SELECT amount FROM transfers", "=100 =12.5 =7.25 =0.33333333333333333333"},
		{"SELECT amount FROM transfers WHERE log_index = 4", "=1%3"},
		{
			inPostgres + "SELECT timestamptz '2026-01-01 01:00:00.000001+01', time '09:00', " +
				"interval '1 day', ARRAY[1.50], 1.50, 7::oid, timestamp '2026-01-01'",
			"2026-01-01T00:00:00.000001Z|09:00:00|1 day|{1.50}|=1.50|7|2026-01-01 00:00:00",
		},
		{"SELECT '09:00'::time || '', hex(ARRAY[1]), fixed(-0.004, 2)", "09:00:00|7B317D|0.00"},
		{inPostgres + "SELECT 'infinity'::float8 - 'infinity'", "0A000"},
		{inPostgres + "SELECT 1e600 > 9e599, 1e600 < 2e600, -1e600 < -9e599", "1|1|1"},

		// Entry 2 is of 00:00:01.
		{"SELECT max(log_index) FROM log WHERE committed_at < '2026-01-01 00:00:01.000001'", "2"},
		{"SELECT min(log_index) FROM log WHERE committed_at >= '2026-01-01 00:00:01.000001'", "3"},
		{"SELECT count(*) FROM log WHERE committed_at = '2026-01-01 00:00:01.000001'", "0"},
		{"SELECT count(*) FROM log AS OF TIMESTAMP '2026-01-01 00:00:00.999999'", "1"},
		{"SELECT date(x), unixepoch() FROM (SELECT 'NOW' AS x)", "2026-01-02|1767312000"},

		// Texts as numbers.
		{"SELECT sqrt(source) FROM transfers LIMIT 1", "22P02"},
		{"SELECT sqrt('-1'), sqrt('4')", "NULL|~2"},
		{"SELECT substring('abc', '2'), substring('abc' FROM 'b.')", "bc|bc"},

		// Currencies.
		{"SELECT sum(amount) FROM transfers", "22000"},
		{"SELECT sum(amount) FROM transfers GROUP BY ROLLUP (currency)", "22000"},
		{"SELECT sum(amount) FILTER (WHERE currency = 'USD') FROM transfers", "=112.5"},
		{"SELECT sum(CASE WHEN log_index < 3 THEN amount ELSE 0 END) FROM transfers", "=112.5"},

		// Tables of the ledger in constructs that are rewritten.
		{
			"SELECT l.log_index, a.balance FROM log l, LATERAL (SELECT balance FROM accounts " +
				"AS OF l.log_index ORDER BY balance DESC LIMIT 1) a WHERE l.log_index < 3",
			"1|=100 2|=87.5",
		},
		{
			"SELECT currency, count(*) FROM transfers AS OF 3 GROUP BY ROLLUP (1) ORDER BY 1",
			"NULL|3 EUR|1 USD|2",
		},
		{
			"SELECT a.name, b.name FROM accounts AS OF 1 a FULL JOIN accounts AS OF 2 b " +
				"ON a.balance = b.balance ORDER BY 1, 2",
			"NULL|alice NULL|bob alice|NULL bank|bank",
		},
		{
			"SELECT l.log_index, a.name FROM log l LEFT JOIN (accounts AS OF 1 a JOIN " +
				"currencies c ON a.currency = c.name) ON a.balance = 100 * l.log_index " +
				"WHERE l.log_index < 3",
			"1|alice 2|NULL",
		},
		{
			inPostgres + "SELECT t.log_index FROM log l LEFT JOIN transfers t ON t.log_index = " +
				"l.log_index + 3 ORDER BY t.log_index LIMIT 2",
			"4 NULL",
		},
		{
			"SELECT x FROM (SELECT column1 COLLATE NOCASE AS x FROM (VALUES ('B'), ('a'))) " +
				"WHERE x IN ('A', 'b') ORDER BY x",
			"a B",
		},

		// What SQLite cannot do exactly.
		{"SELECT count(*) OVER (ORDER BY amount RANGE 1 PRECEDING) FROM transfers", "1 1 1 1"},
		{
			"SELECT count(*) OVER (ORDER BY date RANGE '1 mon' PRECEDING) FROM transfers",
			"4 4 4 4",
		},
		{inPostgres + "SELECT (SELECT 1 WHERE count(l.hash) > 0) FROM log l", "1"},
		{
			"SELECT sum(n) FROM log l LEFT JOIN (log a JOIN abs(l.log_index) n ON true) ON true",
			"40",
		},
		{
			"SELECT count(b) FROM log l, LATERAL (SELECT zeroblob(3000000) b, l.log_index " +
				"FROM log LIMIT 3) x",
			"12",
		},
	} {
		if got := outcome(e, c[0]); got != c[1] {
			t.Errorf("%s\n got %s\nwant %s", c[0], got, c[1])
		}
	}
}

func TestArgumentsTakeTheirTypes(t *testing.T) {
	e := smallLedger(t, Options{})
	for _, c := range []struct {
		declared string
		arg      juno.Value
		want     string
	}{
		{"interval", juno.TextValue("36 hours"), "36:00:00"},
		{"_int4", juno.TextValue("{1, 2}"), "{1,2}"},
		{"numeric", juno.IntegerValue(7), "=7"},
		{"float8", juno.IntegerValue(7), "~7"},
		{"date", juno.TimeValue(firstMillis), "2026-01-01"},
		{"int4", juno.Value{}, "NULL"},
		{"int4", juno.IntegerValue(1 << 31), "22003"},
		{"int8", juno.FloatValue(1.5), "22P02"},
		{"float8", juno.TextValue("NaN"), "0A000"},
	} {
		text := "SET STATEMENT dialect = 'postgres', parameters = '" + c.declared +
			"' FOR SELECT $1"
		if got := outcome(e, text, c.arg); got != c.want {
			t.Errorf("%v as %s: got %s, want %s", c.arg, c.declared, got, c.want)
		}
	}
}

// TestScansStayNarrow: both dialects leave conditions and orders to the tables.
func TestScansStayNarrow(t *testing.T) {
	e := smallLedger(t, Options{})
	for _, c := range [][2]string{
		{"FROM log ORDER BY log_index DESC LIMIT 1", "SCAN log (limit backward)"},
		{"FROM accounts a WHERE name = 'bob'", "SCAN a (name="},
		{"FROM accounts WHERE name = CASE WHEN 1.5 > abs(random()) THEN 'a' END", "SCAN accounts"},
		{"FROM transfers WHERE committed_at >= '2026-01-01 00:00:01.000001'", "(committed_at>="},
		{"FROM transfers WHERE log_index IN (1, 2) GROUP BY ROLLUP (source)", "(log_index="},
	} {
		for _, dialect := range []string{"", inPostgres} {
			if got := outcome(e, dialect+"EXPLAIN SELECT 1 "+c[0]); !strings.Contains(got, c[1]) {
				t.Errorf("%s%s\n got %s\nwant %s", dialect, c[0], got, c[1])
			}
		}
	}
}

func TestLongLists(t *testing.T) {
	testenv.Slow(t)
	e := smallLedger(t, Options{})
	var rows, conditions, selects []string
	for i := range 20_000 {
		rows = append(rows, fmt.Sprintf("(%d, %d.5)", i, i))
	}
	for i := range 120 {
		conditions = append(conditions, fmt.Sprint("log_index = ", 2*i))
		selects = append(selects, fmt.Sprint("SELECT ", i%7))
	}
	for _, c := range [][2]string{
		{"SELECT max(b) FROM (VALUES " + strings.Join(rows, ",") + ") v(a, b)", "=19999.5"},
		{"SELECT count(*) FROM log WHERE " + strings.Join(conditions, " OR "), "2"},
		{"SELECT count(*) FROM (" + strings.Join(selects, " UNION ") + ") x", "7"},
	} {
		if got := outcome(e, inPostgres+c[0]); got != c[1] {
			t.Errorf("%.80s\n got %s\nwant %s", c[0], got, c[1])
		}
	}
}

// TestSitesAreBounded: functions in Go draw on the time and memory of their statement, and give the
// memory back.
func TestSitesAreBounded(t *testing.T) {
	testenv.Slow(t)
	const series = " FROM generate_series(1, 1000000000) g"
	e := smallLedger(t, Options{MemoryBytesMax: 8 << 20})
	for _, c := range [][2]string{
		{"SELECT array_agg(g)" + series, "53200"},
		{"SELECT bit_or(g) OVER (ROWS 999999 PRECEDING)" + series, "53200"},
		{
			"SELECT count(*) FROM generate_series(1, 200) a, LATERAL (SELECT " +
				"repeat('x', 20000 + a) UNION ALL " +
				"SELECT string_agg(repeat(hash, 100), '') FROM log) b",
			"400",
		},
	} {
		if got := outcome(e, inPostgres+c[0]); got != c[1] {
			t.Errorf("%s\n got %s\nwant %s", c[0], got, c[1])
		}
	}
	e = smallLedger(t, Options{Timeout: 10 * time.Millisecond})
	if got := outcome(e, inPostgres+"SELECT count(*)"+series); got != stateTimeout {
		t.Errorf("got %s, want %s", got, stateTimeout)
	}
}

func TestNoAllocationPerRow(t *testing.T) {
	const rows = 5000
	e := randomLedger(rows, 10, false).engine(t, Options{})
	for _, text := range []string{
		"SELECT sum(amount), max(amount) FROM transfers WHERE amount > 1.5 AND source <> target",
		"SELECT amount, committed_at, log_index + 1 FROM transfers",
	} {
		for _, dialect := range []string{"", inPostgres} {
			if n := testing.AllocsPerRun(1, func() { drain(t, e, dialect+text) }); n > rows/20 {
				t.Errorf("%s%s: %v allocations for %d rows", dialect, text, n, rows)
			}
		}
	}
}
