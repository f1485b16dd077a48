package postgres

import (
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno/internal/serve/postgres/catalog"
)

// extended executes a statement whose parameters all have one type, or none if oid is 0. It returns
// the first row or the SQLSTATE.
func extended(t *testing.T, conn *pgx.Conn, text string, oid uint32, args ...string) string {
	var values [][]byte
	var oids []uint32
	for _, a := range args {
		values, oids = append(values, []byte(a)), append(oids, oid)
	}
	r := conn.PgConn().ExecParams(t.Context(), text, values, oids, nil, nil).Read()
	if r.Err != nil {
		return stateOf(r.Err) + " " + r.Err.Error()
	}
	var cells []string
	for i := 0; len(r.Rows) > 0 && i < len(r.Rows[0]); i++ {
		cells = append(cells, string(r.Rows[0][i]))
	}
	return strings.Join(cells, "|")
}

// wantLines runs the lines "statements => beginning of the answer", with ; for its line ends.
func wantLines(t *testing.T, conn *pgx.Conn, script string) {
	t.Helper()
	for line := range strings.Lines(strings.TrimSpace(script)) {
		text, want, _ := strings.Cut(strings.TrimSpace(line), " => ")
		got := strings.ReplaceAll(simple(t, conn, text), "\n", ";")
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestDialectSetting(t *testing.T) {
	conn := connectAsAlice(t)
	wantLines(t, conn, `
		SHOW juno.dialect => postgres;
		SET juno.dialect = mysql => 22023
		SET STATEMENT dialect = 'juno' FOR SELECT 'A' LIKE 'a' AS [a;b]; SELECT 2 => t;SELECT 1;2;
		BEGIN; SET LOCAL juno.dialect = juno; SELECT 2.7::int; COMMIT => BEGIN;SET;2;
		SELECT 2.7::int => 3;
		SET juno.dialect = 'Juno'; SHOW juno.dialect => SET;juno;
		SELECT 2.7::int AS [a;b], 1.50, x'00', 1.0 / 3 * 3 => 2|1.5|\x00|1;
		SET STATEMENT dialect = 'postgres' FOR SELECT 2.7::int => 3;
		SET STATEMENT timezone = 'Asia/Tokyo' FOR SELECT 2.7::int => 2;
		SELECT nme FROM accounts => 42703 no such column
		SELECT relname FROM pg_catalog.pg_class WHERE relname ~ '^(accounts)$' => accounts;
		SELECT count(*) FROM information_schema.tables WHERE table_name LIKE 'ACCOUNTS' => 0;
		SELECT nme FROM pg_class => 42703
		SELECT current_setting('juno.dialect') => juno;
		BEGIN; DECLARE Cur CURSOR FOR SELECT 2.7::int; FETCH Cur; END => BEGIN;DECLARE CURSOR;2;
		PREPARE p AS SELECT 2.7::int + $1; EXECUTE p(1) => PREPARE;3;
		INSERT INTO [accounts] (Name) VALUES (substr('xxeve', -3)) RETURNING name => eve;
		CALL CreateAccount fay => CALL;`)
	for _, c := range [][]string{
		{"SELECT ? + 1, ?", "3|x", "2", "x"},
		{"SELECT name FROM accounts WHERE name = $1", "alice", "alice"},
		{"INSERT INTO accounts (name) VALUES (?) RETURNING name", "gus", "gus"},
		{"SELECT relname FROM pg_class WHERE relname = $1", "accounts", "accounts"},
		{"SET STATEMENT dialect = 'postgres' FOR SELECT 2.7::int + $1", "4", "1"},
	} {
		if got := extended(t, conn, c[0], 0, c[2:]...); got != c[1] {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
	wantLines(t, conn, "RESET juno.dialect; SELECT 2.7::int => RESET;3;")
}

func TestDialectAsConnectionOption(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{})+"?options=-c%20juno.dialect%3Djuno")
	rows, _ := conn.Query(t.Context(), `SELECT 1 + ?, amount, amount > 1, committed_at, date,
		json_extract('[4]', '$[0]') AS j FROM transfers WHERE source = 'alice' LIMIT 1`, 1)
	defer rows.Close()
	var got []string
	for _, f := range rows.FieldDescriptions() {
		got = append(got, fmt.Sprint(f.Name, ":", f.DataTypeOID))
	}
	want := "[1 + ?:20 amount:1700 amount > 1:16 committed_at:1184 date:1082 j:25]"
	if rows.Next(); fmt.Sprint(got) != want {
		t.Fatalf("got %v, %v, want %s", got, rows.Err(), want)
	}
	if row, err := rows.Values(); err != nil || row[0] != int64(2) || row[5] != "4" {
		t.Errorf("got %v, %v", row, err)
	}
}

// TestTextParameters: drivers declare every string as text or varchar.
func TestTextParameters(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	const paid = " FROM transfers WHERE source = 'alice' AND currency = 'USD'"
	for _, dialect := range []string{"postgres", "juno"} {
		simple(t, conn, "SET juno.dialect = "+dialect)
		for _, c := range [][]string{
			{"SELECT amount > $1, amount > $2" + paid, "t|f", "9", "100"},
			{"SELECT log_index = $1, log_index IN ($2, $1)" + paid, "t|t", "8", "1"},
			{"SELECT committed_at > $1, date < $1" + paid, "t|f", "2020-01-01"},
			{"SELECT (amount > 1) = $1" + paid + " AND $1", "t", "true"},
			{"SELECT amount * $1, round(amount, $2)" + paid, "25.0|13", "2", "0"},
			{"SELECT coalesce(amount, $1)" + paid + " LIMIT $1", "12.5", "1"},
			{"SELECT $1 IN (SELECT log_index FROM transfers)", "t", "8"},
			{"SELECT balance FROM accounts AS OF $1 WHERE name = 'alice'", "100", "6"},
			{"SELECT count(*) FROM accounts AS OF TIMESTAMP $1", "22023", "2020-01-01"},
			{"SELECT $1 = '01', $1 < $2", "f|t", "1", "a"},
			{"SELECT amount > $1" + paid, "22P02", "much"},
		} {
			want := c[1]
			if dialect == "juno" {
				want = strings.Replace(want, ".0", "", 1)
			}
			for _, oid := range []uint32{catalog.Text, catalog.Varchar} {
				if got := extended(t, conn, c[0], oid, c[2:]...); !strings.HasPrefix(got, want) {
					t.Errorf("%s, type %d: %s: got %s, want %s", dialect, oid, c[0], got, want)
				}
			}
		}
		const textArray = 1009
		if got := extended(t, conn, "SELECT 8 = ANY ($1)", textArray, "{7,8}"); got != "t" {
			t.Errorf("%s: an array of texts: %s", dialect, got)
		}
	}
}

// TestFormsOfEarlierReleases: PostgreSQL refuses these statements, and release ddd072e did not.
func TestFormsOfEarlierReleases(t *testing.T) {
	wantLines(t, connect(t, listen(t, open(t), Options{})), `
		SELECT date(timestamptz '2026-03-31 10:00Z', 'start of month') => 2026-03-01;
		SELECT count(*) FROM transfers WHERE committed_at >= date('now', '-2 day') => 4;
		SELECT iif(1 > 2, 'a', 'b'), if(1, 2), ifnull(NULL, 3) => b|2|3;
		SELECT max(1, 2.5, 2), min('b', 'a'), max(1, NULL) IS NULL => 2.5|a|t;
		SELECT printf('%s:%d', 'a', 1), add(1, 2), neg(7), round(approx(1.26), 1) => a:1|3|-7|1.3;
		SELECT hopper('(+ 1 2)') = 3, hopper('(+ 1 2)') * 1.5 => t|4.5;
		SELECT json_extract('[4]', '$[0]') IN (3, 4), upper(json_extract('["a"]', '$[0]')) => t|A;
		SELECT coalesce(json_extract('["a"]', '$[0]'), 0) => a;
		SELECT max(json_extract(n::text, '$')) FROM generate_series(9, 10) n => 10;
		SELECT sum(json_extract(n::text, '$')) FROM generate_series(9, 10) n => 19;
		SELECT json_object('a', 1), json_array_length('{"a":[1]}', '$.a') => {"a":1}|1;
		SELECT json_object('a', 'b'), json_object('a', json('[1]')) => {"a":"b"}|{"a":[1]};
		SELECT hex(X'00ff'), '\x00'::bytea = X'00', '\x01'::bytea IN (X'00', X'02') => 00FF|t|f;
		SELECT substr(timestamptz '2026-03-31 10:00Z', 1, 13) => 2026-03-31T10;
		SELECT date '2026-03-31' LIKE '2026-03%', length(123), 1 || 2 => t|3|12;
		SELECT left('abc', count(*)), sum(1 < 2), max(1 < 2), (1 < 2) = 1 WHERE 1 => a|1|t|t;
		SELECT source, count(*) AS n FROM transfers GROUP BY 1 HAVING n > 2 => SELECT 0;
		SELECT amount * 2 AS d FROM transfers WHERE d > 20 ORDER BY -d => 200;25.0;SELECT 2;
		WITH c(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c WHERE n < 2) TABLE c => 1;2;
		SELECT -amount AS amount FROM transfers WHERE amount > 50 => -100;SELECT 1;
		WITH c AS (SELECT 1 n) (WITH c AS (SELECT n + 1 FROM c) TABLE c) UNION SELECT 2 => 2;SELECT
		SELECT X'00' => 0A000
		SELECT length(X'00') => 0A000
		SELECT source > 5 FROM transfers => 42883`)
}

func TestDatesAgainstTimesInAZone(t *testing.T) {
	conn := connectToBooks(t)
	simple(t, conn, "SET TIME ZONE 'Asia/Tokyo'")
	const month = " FROM journal WHERE date >= timestamptz '2024-01-15 00:00+09' AND date < "
	wantLines(t, conn, "SELECT reference"+month+"timestamptz '2024-01-30 15:00Z' => b;SELECT 1")
	got := simple(t, conn, "EXPLAIN SELECT reference"+month+"timestamptz '2024-01-31'")
	want := simple(t, conn, "EXPLAIN SELECT reference FROM journal "+
		"WHERE date >= '2024-01-15' AND date < '2024-01-31'")
	if got != want {
		t.Errorf("got the plan %s, want %s", got, want)
	}
	// These zones skip or repeat a midnight near these days.
	for zone, day := range map[string]string{
		"America/Sao_Paulo": "2017-10-15", "America/Havana": "2023-11-05",
		"America/Santiago": "2023-04-02",
	} {
		simple(t, conn, "SET TIME ZONE '"+zone+"'")
		for hour := range 8 {
			wantLines(t, conn, fmt.Sprintf("SELECT bool_and((d < %[1]s, d = %[1]s) = "+
				"(d::timestamptz < %[1]s, d::timestamptz = %[1]s)) FROM "+
				"(SELECT date '%[2]s' + n AS d FROM generate_series(-1, 1) n) s => t;",
				fmt.Sprintf("timestamptz '%s 0%d:00Z'", day, hour), day))
		}
	}
}

func TestCurrenciesThroughSubqueries(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	for _, dialect := range []string{"postgres", "juno"} {
		simple(t, conn, "SET juno.dialect = "+dialect)
		const sum = "SELECT sum(amount) FROM "
		for text, want := range map[string]string{
			sum + "(SELECT DISTINCT amount FROM t, (VALUES (1), (2)) v) s":                "112.5",
			sum + "(SELECT DISTINCT amount FROM t ORDER BY 1 DESC LIMIT 3) s":             "112.5",
			sum + "(SELECT amount FROM t UNION SELECT amount FROM t) s":                   "112.5",
			"SELECT sum(a) FROM (SELECT 1 a UNION SELECT amount FROM t UNION SELECT 1) s": "113.5",
			"SELECT sum((SELECT sum(amount) FROM t WHERE amount = u.amount)) FROM t u":    "112.5",
			"SELECT sum((SELECT avg(amount) FROM t WHERE amount = u.amount)) FROM t u":    "112.5",
		} {
			const all = "WITH t AS (SELECT * FROM transfers"
			if got := simple(t, conn, all+") "+text); !strings.Contains(got, "GOLD") {
				t.Errorf("%s: %s: got %s, want an error about two currencies", dialect, text, got)
			}
			wantLines(t, conn, all+" WHERE currency = 'USD') "+text+" => "+want)
		}
	}
}
