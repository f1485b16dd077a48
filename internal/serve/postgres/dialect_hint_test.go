package postgres

import (
	"errors"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// paidToBob selects the one payment of 12.5 USD.
const paidToBob = " FROM transfers WHERE currency = 'USD' AND target = 'bob'"

// hintOf returns the hint of a statement that must fail.
func hintOf(t *testing.T, conn *pgx.Conn, text string, args ...any) string {
	t.Helper()
	_, err := conn.Exec(t.Context(), text, args...)
	refusal, refused := errors.AsType[*pgconn.PgError](err)
	if !refused {
		t.Errorf("%s: got %v, want a refusal", text, err)
		return ""
	}
	return refusal.Hint
}

// A query that only the dialect juno accepts is refused, and works after the statement in its hint.
func TestRefusalNamesTheDialect(t *testing.T) {
	conn := connectAsAlice(t)
	for _, c := range []struct{ text, want string }{
		{`SELECT '{"a":1}' ->> '$.a'`, "1"},
		{"SELECT count(*) > 0 FROM main.transfers", "t"},
		{"SELECT 2000000000 * 4", "8000000000"},
		{"SELECT 1; SELECT sinh(0) = 0", "1\nSELECT 1\nt"},
		{"SELECT X'00'", `\x00`},
		{"WITH RECURSIVE c(n) AS (SELECT 1 UNION SELECT n + 1 FROM c LIMIT 2) TABLE c", "1\n2"},
		{"INSERT INTO accounts (name) SELECT DISTINCT 'x' FROM main.transfers", "INSERT 0 1"},
	} {
		hint := hintOf(t, conn, c.text)
		_, remedy, named := strings.Cut(hint, "select that dialect with ")
		if !named {
			t.Errorf("%s: the hint %q names no setting", c.text, hint)
			continue
		}
		simple(t, conn, remedy)
		if got := simple(t, conn, c.text); !strings.HasPrefix(got, c.want+"\n") {
			t.Errorf("%s, after %s: got %q, want %q", c.text, remedy, got, c.want)
		}
		simple(t, conn, "RESET juno.dialect")
	}
	prepared := "SELECT target FROM main.transfers WHERE amount > $1"
	if hint := hintOf(t, conn, prepared, 1); !strings.HasSuffix(hint, dialectHint) {
		t.Errorf("%s: the hint %q names no setting", prepared, hint)
	}
}

// The hint is left out where the setting would not help.
func TestRefusalOfBothDialectsNamesNone(t *testing.T) {
	conn := connectAsAlice(t)
	for _, text := range []string{
		"SELECT missing FROM transfers", "SELECT * FROM missing.rows", "SELEC 1", "SELECT 1 / 0",
		"SELECT relname, max(oid) FROM pg_class",
		"SET STATEMENT dialect = 'postgres' FOR SELECT 2000000000 * 4",
		"INSERT INTO accounts (missing) VALUES ('x')",
		"INSERT INTO accounts (name) SELECT missing FROM transfers",
		"SET juno.dialect = juno; SELECT abs(-9223372036854775807 - 1)",
	} {
		if hint := hintOf(t, conn, text); strings.Contains(hint, "juno.dialect") {
			t.Errorf("%s: got the hint %q", text, hint)
		}
	}
}

func TestExtensionsOfTheDialectPostgres(t *testing.T) {
	wantLines(t, connectAsAlice(t), strings.ReplaceAll(`
		SELECT substr(target, 1, instr(target, ':') - 1) = '' BOB => t;
		SELECT substring(target FOR length(target) - 4) = '' BOB => t;
		SELECT substr(target, 1, length(target) - 1) BOB GROUP BY 1 => bo;
		SELECT substr(target, 1, nullif(length(target), 3)) IS NULL BOB => t;
		SELECT CAST(amount > 9 AS real) / 4, CAST(amount > 99 AS numeric) BOB => 0.25|0;
		SELECT '{"a":1}'::json ->> '$.a' IS NULL => t;`, " BOB", paidToBob))
}

// A name equals only the integer that prints as it, however the comparison is written.
func TestTextColumnEqualsInteger(t *testing.T) {
	conn := connectAsAlice(t)
	simple(t, conn, "INSERT INTO transfers (source, target, currency, amount, memo) VALUES "+
		"('alice', 'bob', 'USD', 1, '42'), ('alice', 'bob', 'USD', 1, '042'), "+
		"('alice', 'bob', 'USD', 1, '42.0')")
	inBoth := []string{
		"memo = 42", "42 = memo", "NOT memo <> 42", "memo IN (4, 42)",
		"CASE memo WHEN 42 THEN true END", "nullif(memo, 42) IS NULL", "nullif(memo, 0) = '42'",
		"nullif(memo, '') = 42", "coalesce(memo, '') = 42",
		"CASE source WHEN 'alice' THEN memo END = 42", "42 IN (SELECT memo)",
		"nullif(42, memo) IS NULL", "42 IN (memo, source)",
		"42 IN (SELECT memo UNION SELECT source)", "(SELECT memo) = 42",
		// There are 2^30 ways to the column.
		strings.Repeat("(SELECT DISTINCT coalesce(m, m) m FROM ", 30) + "(SELECT memo m)" +
			strings.Repeat(")", 30) + " = 42",
	}
	inJuno := []string{
		"ifnull(memo, 0) = 42", "coalesce(memo, source, 0) IN (7, 42)",
		"coalesce(nullif(memo, '42'), 0) = 0", "iif(amount > 0, memo, 0) = 42",
		"(SELECT m = 42 FROM (SELECT coalesce(memo, 0) m))", "42 IN (SELECT coalesce(memo, 0))",
		"memo = 42 AND coalesce(memo, 0) <> 0", "coalesce(nullif(memo, 42), -1) = -1",
		"memo IN (SELECT 42)", "memo IN (VALUES (7), (42))", "memo = length(source) + 37",
		"coalesce(memo, 0) IN (SELECT 7 UNION SELECT 42)",
		"coalesce((SELECT t.memo FROM transfers t WHERE t.memo = transfers.memo), 0) = 42",
		"EXISTS (SELECT 1 FROM (VALUES (7), (42)) v(n) WHERE n = memo)",
	}
	for dialect, conditions := range map[string][]string{
		"postgres": inBoth, "juno": append(inJuno, inBoth...),
	} {
		simple(t, conn, "SET juno.dialect = "+dialect)
		for _, condition := range conditions {
			got := simple(t, conn,
				"SELECT memo FROM transfers WHERE memo LIKE '%42%' AND "+condition)
			if got != "42\nSELECT 1\n" {
				t.Errorf("%s, %s: got %q, want only 42", dialect, condition, got)
			}
		}
	}
}

// The dialect postgres refuses these conditions, which SQLite would answer wrongly. So their errors
// must not advise the dialect juno.
func TestMisleadingConditionsAreRefused(t *testing.T) {
	conn := connectAsAlice(t)
	for _, c := range []struct{ condition, want string }{
		{"memo > 100", "42883"},
		{"left(source, 1) IN (1, 2)", "42883"},
		{"lower(source) NOT BETWEEN 7 AND 20", "42883"},
		{"committed_at > 1900000000", "42883"},
		{`'{"cc":10}'::json ->> 'cc' > 100`, "42883"},
		{"source IN (SELECT log_index FROM log)", "42883"},
		{"CASE lower(source) WHEN 1 THEN true END", "42883"},
		{"max(source, 3) IS NULL", "42804"},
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
		text := "SELECT count(*) FROM transfers WHERE " + c.condition
		if got := simple(t, conn, text); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %s", c.condition, got, c.want)
		}
		if hint := hintOf(t, conn, text); strings.Contains(hint, "juno.dialect") {
			t.Errorf("%s: got the hint %q", c.condition, hint)
		}
	}
}
