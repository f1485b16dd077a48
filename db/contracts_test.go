package db

import (
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
)

const holdModule = `(module hold (guard-ref "ops")
  (defrecord Hold (to Text) (cur Text) (amt Rat) (until Time) (note (Option Text)))
  (deftable holds Hold)
  (defpub reserve! ((id Text) (to Text) {c Text} (money (Asset c))) Unit
    (insert! holds id (new Hold (to to) (cur c) (amt (amount money)) (until @2026-03-01)
      (note none)))
    (emit! "reserved" id)
    (deposit! (vault id) money))
  (defpub due ((id Text) (part Rat)) Rat (let ((h (fetch holds id))) (* part h.amt)))
  (defpub post! ((id Text)) Unit
    (let ((h (fetch holds id)))
      (delete! holds id)
      (transfer! (vault id) h.to h.cur h.amt))))`

// TestContractsInSQL: what contracts do and keep can be asked for as of every entry.
func TestContractsInSQL(t *testing.T) {
	w := newWriter()
	dir := t.TempDir()
	l := mustOpen(t, w.options(dir))
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close()
	w.admin("EnableContracts")
	w.admin("CreateCurrency USD 2")
	w.admin("CreateAccount A")
	w.admin("CreateAccount B")
	w.admin("AdjustAccount A 100 USD")
	w.command(juno.LanguageHopper, holdModule)
	w.command(juno.LanguageHopper, `(hold.reserve! "h1" "B" (withdraw! "A" "USD" 12.5))`)
	w.command(juno.LanguageHopper, `(hold.reserve! "h2" "B" (withdraw! "A" "USD" 2))`)
	w.command(juno.LanguageHopper, `(hold.post! "h1")`)
	w.command(juno.LanguageHopper, `(hold.post! "h1")`)
	w.command(juno.LanguageHopper, strings.Replace(holdModule, "(deftable holds Hold)",
		"(deftable holds Hold) (deftable extra-holds Hold)", 1))
	mustApply(t, l, w.log.entries...)
	for _, c := range []struct{ text, want string }{
		{
			"SELECT log_index, status, error_code FROM commands WHERE log_index > 5",
			"6|applied|NULL;7|applied|NULL;8|applied|NULL;9|applied|NULL;10|refused|E-NOROW;" +
				"11|applied|NULL",
		},
		{"SELECT * FROM hold.holds", "h2|B|USD|2|2026-03-01T00:00:00.000Z|NULL"},
		{
			"SELECT field FROM account_changes WHERE account = 'v:hold/h1' ORDER BY 1",
			"floor;guard;status",
		},
		{"SELECT key, amt FROM hold.holds AS OF 8", "h1|12.5;h2|2"},
		{"SELECT key FROM hold.holds AS OF 8 WHERE key = 'h1'", "h1"},
		{"SELECT key FROM hold.holds WHERE key = 'h'", ""},
		{"SELECT key FROM hold.extra_holds", ""},
		{
			"SELECT name, version, current, deployed_by, deployed_index FROM modules",
			"hold|1|0|alice|6;hold|2|1|alice|11",
		},
		{"SELECT name, version, current FROM modules AS OF 10", "hold|1|1"},
		{"SELECT log_index, name, value FROM events", `7|reserved|"h1";8|reserved|"h2"`},
		{
			"SELECT op, kind, account, currency, amount, name FROM operations WHERE log_index = 7",
			"0|debit|A|USD|12.5|NULL;1|put|NULL|NULL|NULL|row/hold/holds/h1;" +
				"2|event|NULL|NULL|NULL|reserved;3|credit|v:hold/h1|USD|12.5|NULL",
		},
		{
			"SELECT log_index, kind, account, target, currency, amount FROM operations " +
				"WHERE log_index BETWEEN 2 AND 5",
			"2|currency|NULL|NULL|USD|NULL;3|account|A|NULL|NULL|NULL;" +
				"4|account|B|NULL|NULL|NULL;5|issue|sys:issuance|A|USD|100",
		},
		{
			"SELECT item, before, after FROM diffs WHERE log_index = 5",
			"bal/sys:issuance/USD|NULL|-100.0;bal/A/USD|NULL|100.0",
		},
		{
			"SELECT item, before, after FROM diffs WHERE log_index = 9 AND item LIKE 'bal%'",
			"bal/B/USD|NULL|12.5;bal/v:hold/h1/USD|12.5|0.0",
		},
		{"SELECT count(*) FROM diffs WHERE log_index = 10", "0"},
		{
			"SELECT name, guard FROM accounts WHERE name = 'v:hold/h2'",
			`v:hold/h2|(module-guard "hold")`,
		},
		{"SELECT key, hopper('hold.due', key, '0.5'), hopper('(+ 1 2)') FROM hold.holds", "h2|1|3"},
		{"SELECT hopper('(+ 1 2)') = 3, hopper('(+ 1 2)') > 1000", "1|0"},
		{"SELECT hopper('(+ 1 2)') + 1 < 5", "1"},
		{"SELECT hopper('(+ 1 2)') = '3', hopper('(+ 9 0)') < hopper('(+ 9 1)')", "1|1"},
		{"SELECT (SELECT hopper('(+ 1 2)')) IN (3, 4), coalesce(hopper('(+ 1 2)'), 0) < 4", "1|1"},
		{contractNumbers + "SELECT n FROM t GROUP BY n ORDER BY n", "-1;2.5;9;10"},
		{contractNumbers + "SELECT min(n), max(n), sum(n > 5) FROM t", "-1|10|3"},
		{contractNumbers + "SELECT DISTINCT n || '' FROM t ORDER BY 1", "-1;10;2.5;9"},
		{
			`EXPLAIN CALL (hold.post! "h2") AS bob`,
			"status|applied|NULL|NULL;gas|468|NULL|NULL;" +
				"operation|del row/hold/holds/h2|NULL|NULL;" +
				"operation|transfer v:hold/h2 -> B 2.0 USD|NULL|NULL;" +
				"change|bal/B/USD|12.5|14.5;change|bal/v:hold/h2/USD|2.0|0.0;" +
				`change|row/hold/holds/h2|(Hold "B" "USD" 2.0 @2026-03-01 none)|NULL`,
		},
		{
			"EXPLAIN CALL transfer(A->B, 5 USD) AS alice",
			"status|applied|NULL|NULL;operation|transfer A -> B 5.0 USD|NULL|NULL;" +
				"change|bal/A/USD|85.5|80.5;change|bal/B/USD|12.5|17.5",
		},
		{
			"SELECT signature FROM functions WHERE name = 'hold.post!'",
			"(hold.post! (id Text)) Unit",
		},
		{"SELECT module IS NULL FROM functions WHERE name = 'emit!'", "1"},
		{"SELECT cost > 0 FROM commands WHERE log_index = 7", "1"},
	} {
		if got := strings.Join(query(t, engine, c.text), ";"); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

// TestContractsUnderPin: tables can be read whatever has become of the modules that some module
// pins, those of that module, too. What others deploy takes no table's name.
func TestContractsUnderPin(t *testing.T) {
	w := newWriter()
	l := mustOpen(t, w.options(t.TempDir()))
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close()
	deploy := func(text string) {
		t.Helper()
		last := w.command(juno.LanguageHopper, text)
		mustApply(t, l, w.log.entries[l.Applied():]...)
		if r, err := l.Result(last.Index); err != nil || r.Code != "" {
			t.Fatalf("%s: %+v, %v", text, r, err)
		}
	}
	w.admin("EnableContracts")
	deploy(`(module b always (defpub f () Int 1))`)
	pin := query(t, engine, "SELECT hash FROM modules")[0]
	deploy(`(module lib/z never (use b :hash 0h` + pin + `) (defsum S (one) (two))
		(defrecord R (n (Option Int)) (of S)) (deftable deals lib/z.R)
		(defpub g! () Int (insert! deals "zs" (new R (n (some 7)) (of (new one)))) (b.f)))`)
	deploy(`(lib/z.g!)`)
	deploy(`(module b always (defpub f () Int 2))`)
	deploy(`(module lib-z always (defrecord R (n Int)) (deftable deals R))`)
	for text, want := range map[string]string{
		"SELECT * FROM lib_z.deals":                                 "zs|7|(one)",
		"SELECT key FROM lib_z.deals AS OF 4":                       "zs",
		"SELECT count(*) FROM lib__z.deals":                         "0",
		"SELECT name FROM tables WHERE name LIKE '%.deals'":         "lib__z.deals;lib_z.deals",
		"SELECT type FROM columns WHERE table_name = 'lib_z.deals'": "text;amount;text",
	} {
		if got := strings.Join(query(t, engine, text), ";"); got != want {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

const contractNumbers = `WITH t AS (SELECT hopper('(+ 0 ' || x || ')') AS n
	FROM unnest(ARRAY['10', '9', '2.5', '-1', '9']) x) `
