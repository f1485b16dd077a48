package sql

import (
	"fmt"
	"strings"
	"testing"

	"juno"
)

// TestImpossibleLiterals wants a warning exactly where a comparison can find nothing.
func TestImpossibleLiterals(t *testing.T) {
	l := newLedger()
	fill(l, "bank A 100\n")
	e := l.engine(t, Options{})
	for from, want := range map[string]string{
		"postings WHERE side = 'debit'":                    "its values are 'D', 'C'",
		"postings WHERE 'd' <> side":                       "never 'd'",
		"postings WHERE side IN ('D', 'credit')":           "never 'credit'",
		"postings WHERE side = ANY ('{D,c}')":              "never 'c'",
		"postings WHERE CASE side WHEN 'dr' THEN true END": "never 'dr'",
		"(SELECT side AS s FROM postings) p WHERE s = 'x'": "postings.side",
		"commands WHERE status = 'ok'":                     "'applied', 'refused'",
		"accounts WHERE kind = 'assets'":                   "'asset', 'liability'",
		"transfers WHERE currency = 'eur'":                 "capital letters",
		"account_changes WHERE field = 'iban'":             "'tag/KEY'",
		"transfers WHERE currency = 'EUT'":                 "currencies are 'EUR', 'USD'",
		"log WHERE balance('A', 1, 'UDS') > 0":             "currency is never 'UDS'",
		"postings WHERE side LIKE 'deb%'":                  "never matches 'deb%'",
		"postings WHERE side NOT ILIKE 'deb%'":             "never matches 'deb%'",
		"postings WHERE side LIKE '!_' ESCAPE '!'":         "never matches",
		"postings WHERE side LIKE ANY ('{D%,x%}')":         "never matches 'x%'",
		"postings WHERE currency ILIKE 'euro%'":            "currencies are 'EUR', 'USD'",
		"account_changes WHERE field LIKE 'tags/%'":        "'tag/KEY'",
		"postings WHERE side = upper('debit')":             "never 'DEBIT'",
		"postings WHERE side ~ ANY ('{D,x}')":              "never matches 'x'",
		"postings WHERE side ~ '^deb'":                     "never matches '^deb'",
		"postings WHERE side !~* 'deb'":                    "never matches 'deb'",
		"postings WHERE side SIMILAR TO 'debit|credit'":    "never matches",
		"postings WHERE regexp_like(currency, 'usd')":      "currencies are 'EUR', 'USD'",
		"account_changes WHERE field LIKE 'tag'":           "'tag/KEY'",

		"postings WHERE side !~ '.' OR regexp_like(currency, 'usd', 'i')":      "",
		"account_changes WHERE field ~ 'iban$'":                                "",
		"currencies WHERE name = 'EUT'":                                        "",
		"postings WHERE side LIKE '_' AND currency ILIKE 'us%'":                "",
		"account_changes WHERE field LIKE '%iban' OR field LIKE 't_g/x'":       "",
		"account_changes WHERE field IN ('tag/iban', 'floor', NULL)":           "",
		"postings WHERE side > 'B' AND lower(side) = 'd' AND currency = 'EUR'": "",
		"(SELECT side FROM postings UNION SELECT 'all') p WHERE side = 'all'":  "",
	} {
		for _, prefix := range []string{"", inPostgres} {
			wantWarning(t, e, prefix+"SELECT 1 FROM "+from+" LIMIT 0", want)
		}
	}
	for condition, want := range map[string]string{
		`tags->'bill' = '"T-110"'`:        "",
		"currency LIKE 'usd'":             "",
		"currency REGEXP '^us'":           "never matches '^us'",
		"currency REGEXP '^US'":           "",
		"currency GLOB 'us*'":             "never matches 'us*'",
		"tags->>'bill' = 'T-110'":         "",
		"currency = 'eur' COLLATE NOCASE": "",
		"currency COLLATE NOCASE = 'eur'": "",
	} {
		wantWarning(t, e, "SELECT 1 FROM accounts WHERE "+condition, want)
	}
	for _, test := range []string{"= 'T-110'", "<> 'T-110'", "= '17'", `IN ('"a"', 'b')`} {
		got, err := ask(e, "SELECT 1 FROM accounts WHERE tags->'bill' "+test)
		if !strings.Contains(fmt.Sprint(err), "write ->>") {
			t.Errorf("JSON %s: %q, %v; want an error", test, got, err)
		}
	}
}

// TestImpossibleArguments runs each plan with a possible argument, an impossible one, and again.
func TestImpossibleArguments(t *testing.T) {
	l := newLedger()
	fill(l, "bank A 100\n")
	e := l.engine(t, Options{})
	const from = "SELECT count(*) FROM postings WHERE "
	for _, c := range []struct{ condition, good, bad, want string }{
		{"side = $1", "D", "debit", "never 'debit'"},
		{"$1::varchar <> side", "D", "", "never ''"},
		{"side IN ('C', $1)", "D", "d", "never 'd'"},
		{"side = ANY ($1)", "{D,NULL}", "{D,x}", "never 'x'"},
		{"side = upper(trim($1))", " d", "debit", "never 'DEBIT'"},
		{"side LIKE $1 || '%'", "D", "x", "never matches 'x%'"},
		{"$1 = 'all' OR side = upper($1)", "all", "any", "never 'ANY'"},
		{"side LIKE $1", "D%", "x%", "never matches 'x%'"},
		{"$1 = 'all' OR side = $1", "all", "any", "never 'any'"},
		{"currency = $1", "USD", "usd", "capital letters"},
		{"currency = $1", "EUR", "UDS", "currencies are 'EUR', 'USD'"},
	} {
		for _, prefix := range []string{"", inPostgres} {
			text := prefix + from + c.condition
			wantWarning(t, e, text, "", juno.TextValue(c.good))
			wantWarning(t, e, text, c.want, juno.TextValue(c.bad))
			wantWarning(t, e, text, "", juno.TextValue(c.good))
		}
	}
	wantWarning(t, e, inPostgres+from+"currency LIKE $1", "never matches", juno.TextValue("usd"))
}

func wantWarning(t *testing.T, e *Engine, text, want string, args ...juno.Value) {
	t.Helper()
	_, got := askWarned(t, e, juno.Query{Text: text, Args: juno.Args(args...)})
	if !strings.Contains(got, want) || want == "" && got != "" {
		t.Errorf("%s: warnings %q; want %q", text, got, want)
	}
}

// TestAsOfByType has entries at 00:00:00, 00:00:01 and 00:00:02 of one day. After each refusal come
// the forms that its hint leads to.
func TestAsOfByType(t *testing.T) {
	l := newLedger()
	fill(l, "bank A 100\nA B 30\nA B 20\n")
	e := l.engine(t, Options{})
	const (
		start, second, end = "=100\n", "=70\n", "=50\n"
		from               = "SELECT balance FROM (VALUES (DATE '2026-01-01', '2026-01-01', " +
			"TIMESTAMPTZ '2026-01-01 00:00:01')) v(d, s, t), accounts"
	)
	for _, c := range []struct{ point, want string }{
		{" AS OF '2026-01-01'", end},
		{" AS OF '2026-01-01 00:00:01'", second},
		{" AS OF d", end},
		{" AS OF (d)", end},
		{" AS OF (SELECT d)", end},
		{" AS OF date(t)", end},
		{" AS OF t", second},
		{" AS OF (SELECT committed_at FROM log WHERE log_index = 2)", second},
		{" AS OF s", "write AS OF DATE before a day"},
		{" AS OF DATE s", end},
		{" AS OF DATE (s)", end},
		{" AS OF DATE (SELECT s)", end},
		{" AS OF TIMESTAMP (s)", start},
		{" AS OF TIMESTAMP (SELECT s)", start},
		{"(d)", end},
		{"(t)", second},
		{"(2)", second},
		{"('2026-01-01')", end},
		{"(CAST('2026-01-01' AS date))", end},
		{"('2026-01-01 00:00:01')", second},
		{"(s)", "append ::date"},
		{" AS OF 2026-12-31", "write a date in quotes"},
		{" AS OF 31-12-2026", "write a date in quotes"},
		{" AS OF 31-03-26", "write a date in quotes"}, // the ledger has the entry 2
		{", (SELECT balance('A', 31-03-26) AS b) b", "write a date in quotes"},
		{", transactions", "journal has the entries"},
		{" JOIN journal j ON j.amount > 0", "JOIN postings USING"},
		{" JOIN postings ON debit > 0", "CASE side"},
		{" JOIN log ON owner = ''", "owner_key is"},
		{" AS OF DATE d", end},
		{" AS OF '01.01.2026'", "write AS OF '2026-03-31'"},
		{" AS OF '2025-03-31'", "balances("},
		{", (SELECT balance('A', '2026-01-01') AS b) b", "balances('2026-01-01')"},
		{", 'm.csv'", "read_csv('FILE')"},
		{`, "m.csv"`, "read_csv('FILE')"},
		{" AS OF '2'", "append ::bigint"},
		{" AS OF '2'::bigint", second},
	} {
		for _, prefix := range []string{"", inPostgres} {
			got, err := ask(e, prefix+from+c.point+" WHERE name = 'A'")
			if !strings.Contains(fmt.Sprint(got, err), c.want) {
				t.Errorf("%s%s: %q, %v; want %q", prefix, c.point, got, err, c.want)
			}
		}
	}
	wantWarning(t, e, "SELECT balance('A', 2026/12/31 - 3)", "")
	got, err := ask(e, from+" AS OF ? WHERE name = 'A'", juno.Args(juno.TextValue("2026-01-01"))...)
	if got != end || err != nil {
		t.Errorf("a date as a text argument: %q, %v; want %q", got, err, end)
	}
}

func TestEngineOpensNoFile(t *testing.T) {
	_, err := ask(newLedger().engine(t, Options{}), "SELECT * FROM read_csv('doc.go', skip => 1)")
	if !strings.Contains(fmt.Sprint(err), "opens no file") {
		t.Errorf("got %v", err)
	}
}
