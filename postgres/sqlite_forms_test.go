package postgres

import (
	"strings"
	"testing"
)

func TestSQLiteForms(t *testing.T) {
	conn := connectAsAlice(t)
	const usd = " FROM transfers WHERE currency = 'USD' AND target = 'bob'"
	for _, c := range []struct{ text, want string }{
		{`SELECT '{"a":1}' ->> '$.a'`, "1"},
		{"SELECT count(*) > 0 FROM main.transfers", "t"},
		{`SELECT key, value FROM json_each('[1,"b"]')`, "0|1 1|b"},
		{`SELECT fullkey FROM json_each('{"a":1}')`, "$.a"},
		{"SELECT coalesce(NULL::text, 0)", "0"},
		{"SELECT coalesce(amount, 'n/a'), iif(amount > 9, 'big', 0)" + usd, "12.5|big"},
		{"SELECT target, max(amount)" + usd, "bob|12.5"},
		{"SELECT target, max(amount)" + usd + " ORDER BY max(amount)", "bob|12.5"},
		{"SELECT DISTINCT target" + usd + " ORDER BY log_index", "bob"},
		{"SELECT 2000000000*4", "8000000000"},
		{"SELECT -2000000000*4, 2000000000 * -4", "-8000000000|-8000000000"},
		{"SELECT -2147483648 - 1", "-2147483649"},
		{"SELECT 1 < 2 <> true, 1 = 2 = false", "f|t"},
		{"SELECT count(*)" + usd + " AND committed_at > 1000000000000", "1"},
		{"SELECT count(*)" + usd + " AND committed_at BETWEEN 0 AND 1000000000000", "0"},
		{"SELECT X'00'", `\x00`},
		{"SELECT CASE WHEN amount > 99 THEN amount ELSE target END" + usd, "bob"},
		{"SELECT target" + usd + " UNION SELECT 1 ORDER BY 1", "1 bob"},
		{"SELECT substr('hello', 2, 5000000000)", "ello"},
		{"SELECT substr(target, 1, instr(target, ':') - 1) = ''" + usd, "t"},
		{"SELECT substring(target FOR length(target) - 4) = ''" + usd, "t"},
		{"SELECT substr(target, 1, length(target) - 1)" + usd + " GROUP BY 1", "bo"},
		{"SELECT substr(target, 1, nullif(length(target), 3)) IS NULL" + usd, "t"},
		{"SELECT coalesce(nullif(target, 'bob'), 0) = 0, coalesce(target, 0) = 0" + usd, "t|f"},
		{"SELECT 1 < 2 = true", "t"},
		{"WITH RECURSIVE c(n) AS (SELECT 1 UNION SELECT n + 1 FROM c LIMIT 2) TABLE c", "1 2"},
		{"SELECT count(*)" + usd + " AND amount > '1%3'", "1"},
		{"SELECT amount IN ('25%2', 5), amount IN ('1%3', 5)" + usd, "t|f"},
		{"SELECT log_index BETWEEN '1%3' AND 1000" + usd, "t"},
		{"SELECT CAST(amount > 9 AS real) / 4, CAST(amount > 99 AS numeric)" + usd, "0.25|0"},
		// The rest of such a query keeps its meaning.
		{"SELECT X'00', 2.7::int, 'A' LIKE 'a', substr('hello', -1, 4)", `\x00|3|f|he`},
		{"SELECT x FROM (VALUES (NULL), (X'00')) v(x) ORDER BY x LIMIT 1", `\x00`},
		{"SELECT length(sha256('a')), X'00'", `32|\x00`},
		{`SELECT '{"a":1}'::json ->> '$.a' IS NULL`, "t"},
	} {
		got := simple(t, conn, c.text)
		got = strings.Join(strings.Fields(got[:max(strings.LastIndex(got, "SELECT"), 0)]), " ")
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.text, simple(t, conn, c.text), c.want)
		}
	}
	var name, memo string
	if err := conn.QueryRow(t.Context(), "SELECT target, coalesce(NULL::text, 0)"+usd+
		" AND amount > $1 AND source = ANY ($2)", 1, []string{"alice"}).
		Scan(&name, &memo); err != nil || name != "bob" || memo != "0" {
		t.Errorf("with parameters: %q, %q, %v", name, memo, err)
	}
	got := simple(t, conn, "INSERT INTO accounts (name) SELECT DISTINCT 'x' FROM main.transfers")
	if got != "INSERT 0 1\n" {
		t.Errorf("INSERT: %s", got)
	}
}

// A name equals only the integer that prints as it, however the comparison is written.
func TestTextColumnEqualsInteger(t *testing.T) {
	conn := connectAsAlice(t)
	simple(t, conn, "INSERT INTO transfers (source, target, currency, amount, memo) VALUES "+
		"('alice', 'bob', 'USD', 1, '42'), ('alice', 'bob', 'USD', 1, '042'), "+
		"('alice', 'bob', 'USD', 1, '42.0')")
	for _, dialect := range []string{"postgres", "juno"} {
		simple(t, conn, "SET juno.dialect = "+dialect)
		for _, condition := range []string{
			"memo = 42", "42 = memo", "NOT memo <> 42", "memo IN (4, 42)",
			"CASE memo WHEN 42 THEN true END", "nullif(memo, 42) IS NULL", "nullif(memo, 0) = '42'",
			"nullif(memo, '') = 42", "coalesce(memo, '') = 42", "ifnull(memo, 0) = 42",
			"coalesce(memo, source, 0) IN (7, 42)", "coalesce(nullif(memo, '42'), 0) = 0",
			"iif(amount > 0, memo, 0) = 42", "CASE source WHEN 'alice' THEN memo END = 42",
			"(SELECT m = 42 FROM (SELECT coalesce(memo, 0) m))",
			"42 IN (SELECT memo)", "42 IN (SELECT coalesce(memo, 0))",
			"memo = 42 AND coalesce(memo, 0) <> 0", "coalesce(nullif(memo, 42), -1) = -1",
			"nullif(42, memo) IS NULL", "42 IN (memo, source)",
			"memo IN (SELECT 42)", "memo IN (VALUES (7), (42))", "memo = length(source) + 37",
			"coalesce(memo, 0) IN (SELECT 7 UNION SELECT 42)",
			"42 IN (SELECT memo UNION SELECT source)", "(SELECT memo) = 42",
			"coalesce((SELECT t.memo FROM transfers t WHERE t.memo = transfers.memo), 0) = 42",
			"EXISTS (SELECT 1 FROM (VALUES (7), (42)) v(n) WHERE n = memo)",
			// There are 2^30 ways to the column.
			strings.Repeat("(SELECT DISTINCT coalesce(m, m) m FROM ", 30) + "(SELECT memo m)" +
				strings.Repeat(")", 30) + " = 42",
		} {
			got := simple(t, conn,
				"SELECT memo FROM transfers WHERE memo LIKE '%42%' AND "+condition)
			if got != "42\nSELECT 1\n" {
				t.Errorf("%s, %s: got %q, want only 42", dialect, condition, got)
			}
		}
	}
}

// SQLite would answer each of these, and wrongly.
func TestSQLiteFormsKeepHelpfulErrors(t *testing.T) {
	conn := connectAsAlice(t)
	for _, c := range []struct{ condition, want string }{
		{"memo > 100", "42883"},
		{"left(source, 1) IN (1, 2)", "42883"},
		{"lower(source) NOT BETWEEN 7 AND 20", "42883"},
		{"committed_at > 1900000000", "42883"},
		{`'{"cc":10}'::json ->> 'cc' > 100`, "42883"},
		{"source IN (SELECT log_index FROM log)", "42883"},
		{"CASE lower(source) WHEN 1 THEN true END", "42883"},
		{"max(source, 3) IS NULL", "22P02"},
		{"log_index < 'x'", "22P02"},
		{"coalesce(memo, 0) > 5", "42804"},
		{"coalesce(memo, 0) BETWEEN 1 AND 5", "42804"},
		{"coalesce(memo, 0) = committed_at", "42804"},
		{"coalesce(memo, 0) = log_index", "42804"},
		{"coalesce(lower(memo), 0) = 7", "42804"},
		{"substr(source, 3, -length(source)) = ''", "22011"},
		{"coalesce(committed_at, 0) = 1900000000", "42804"},
		{"coalesce(committed_at::date, 0) = 20260331", "42804"},
		{"EXISTS (SELECT 1 FROM journal WHERE coalesce(date, 0) = 20260331)", "42804"},
		{"memo", "42804"},
		{"5 < amount < 10", "42601"},
		{"source = target = memo", "42601"},
		{"EXISTS (SELECT memo FROM transfers EXCEPT SELECT 42)", "42804"},
		{"EXISTS (SELECT source, max(log_index), min(log_index) FROM transfers)", "42803"},
		{"true GROUP BY source HAVING amount > 5", "42803"},
		{"EXISTS (SELECT * FROM transfers GROUP BY source)", "42803"},
		{"true ORDER BY 'memo'", "42601"},
		{`source = "alice"`, "42703"},
	} {
		got := simple(t, conn, "SELECT count(*) FROM transfers WHERE "+c.condition)
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %s", c.condition, got, c.want)
		}
	}
}
