package db

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	notes "juno/internal/query"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
	"juno/internal/test/reference"
)

// doubtOf returns the error or the warnings of a query.
func doubtOf(t *testing.T, e *sql.Engine, text string) string {
	reference.Check(t.Context(), t, e, juno.Query{Text: text}, reference.Small)
	rows, err := e.Query(t.Context(), juno.Query{Text: text})
	if err != nil {
		return err.Error()
	}
	defer rows.Close()
	for _, more := rows.Next(); more; _, more = rows.Next() {
		continue
	}
	if rows.Err() != nil {
		return rows.Err().Error()
	}
	return strings.Join(notes.Wrap(rows).Warnings(), "; ")
}

func TestMisleadingResultsSaySo(t *testing.T) {
	w := newestBookWriter()
	w.text("CreateCurrency JPY 0")
	w.text(`Open "s" ceiling 90000 USD`)
	w.text(`SetAccount "s" ceiling 100000 USD`)
	w.text(`Post ref "9" tag "n" "9" debit "plain" 40 USD, credit "s" 40 USD`)
	w.text(`Post ref "12" tag "n" "12" debit "plain" 5000 JPY, credit "income" 5000 JPY`)
	w.text(`Post ref "INV-9" tag "k" "a" debit "plain" 900 USD, credit "s" 900 USD`)
	w.text(`Post ref "INV-10" debit "plain" 1000 USD, credit "s" 1000 USD`)
	w.text(`Reverse "9"`)
	w.text(`Reverse "12"`)
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	e := mustEngine(t, l)
	const (
		added, sorted, compared = "cannot be added up", "sorted as texts", "compared as texts"

		ceilings = " FROM account_changes WHERE field = 'ceiling/USD'"
		invoices = " FROM journal WHERE reference LIKE 'INV-%'"
		dollars  = " FROM transfers WHERE currency = 'USD'"
		yen      = "amount / 100 AS k FROM transfers WHERE currency = 'JPY'"
	)
	for _, c := range [][2]string{
		{"sum(refunded) FROM journal", added},
		{"max(refunded) FROM journal", "are compared without an exchange rate"},
		{"sum(refunded) FROM journal GROUP BY refunded_currency", ""},
		{"sum(amount / 1000) FROM transfers", added},
		{"sum(-round(0.2 * amount / 3, 2)) OVER () FROM transfers", added},
		{"max(amount * 100) FROM transfers", "are compared without an exchange rate"},
		{"sum(approx(amount)) FROM transfers", added},
		{"sum(k) FROM (SELECT amount / 1000 AS k FROM transfers) t", added},
		{"sum(k) FROM (SELECT sum(amount / 10) AS k FROM transfers GROUP BY currency) t", added},
		{"sum(amount * (2 * (side = 'D')::int - 1)) FROM postings WHERE account = 'plain'", added},
		{"sum(fixed(amount, currency)::numeric) FROM transfers", added},
		{"string_agg(fixed(amount, currency), ', ') FROM transfers", ""},
		{"sum(amount / 1000) FROM transfers GROUP BY currency", ""},
		{"sum(amount * 1), sum(exact(amount)) FROM transfers", ""},
		{"sum(CASE currency WHEN 'JPY' THEN amount / 100 ELSE amount END) FROM transfers", ""},
		{"sum(k) FROM (SELECT " + yen + " UNION ALL SELECT floor FROM accounts) t", ""},
		{"sum(k + amount) FROM (SELECT " + yen + ") t, transfers WHERE currency = 'USD'", ""},

		{"sum(amount / (SELECT count(*) FROM journal)) FROM transfers", added},
		{"1 FROM transfers WHERE amount > 10 * (SELECT avg(amount)" + dollars + ")", "JPY"},
		{"1" + dollars + " AND amount > 10 * (SELECT avg(amount)" + dollars + ")", ""},
		{"op FROM transfers ORDER BY amount * 1.19 DESC LIMIT 1", "JPY"},
		{"amount * 1.19 AS gross FROM transfers ORDER BY gross DESC LIMIT 1", "JPY"},
		{"(array_agg(op ORDER BY amount DESC))[1] FROM transfers", "JPY"},
		{"(array_agg(op ORDER BY amount DESC))[1] FROM transfers GROUP BY currency", ""},

		{"log_index" + invoices + " ORDER BY reference DESC LIMIT 1", sorted},
		{"reference" + invoices + " ORDER BY 1 DESC LIMIT 1", sorted},
		{"reference" + invoices + " ORDER BY 1", ""},
		{"1 FROM journal WHERE reference BETWEEN '9' AND '12'", compared},
		{"max(new_value)" + ceilings, sorted},
		{"new_value" + ceilings + " ORDER BY 1", sorted},
		{"1" + ceilings + " AND new_value > old_value", compared},
		{"1" + ceilings + " AND coalesce(new_value, '0') BETWEEN '2' AND '999999'", compared},
		{"greatest(old_value, new_value)" + ceilings, compared},
		{"1" + ceilings + " AND new_value > '1'", ""},
		{"1" + ceilings + " AND new_value <> old_value", ""},
		{"1" + ceilings + " AND new_value::numeric > old_value::numeric", ""},
		{"max(value) FROM journal_tags", sorted},
		{"max(reference) FROM journal", sorted},
		{"1 FROM journal WHERE tags::jsonb->>'n' > '5'", compared},
		{"max(reference)" + invoices, sorted},
		{"max(substr(reference, 5))" + invoices, sorted},
		{"max(substr(reference, 1, 3))" + invoices, ""},
		{"max(trim(tags::jsonb->>'n')) FROM journal", sorted},
		{"max(fixed(amount, currency)) FROM transfers WHERE currency = 'USD'", sorted},
		{"1 FROM transfers WHERE currency = 'USD' AND fixed(amount, currency) > '900'", compared},

		{"max(strftime('%d.%m.%Y', date)) FROM journal", compared},
		{"to_char(date, 'Mon YYYY') FROM journal GROUP BY 1 ORDER BY 1", compared},
		{"1 FROM journal WHERE to_char(date, 'DD.MM.YYYY') > '15.03.2026'", compared},
		{"1 FROM journal WHERE to_char(committed_at, 'HH24:MI') > '7:00'", compared},
		{"1 FROM journal WHERE to_char(committed_at, 'HH24:MI') > '07:00'", ""},
		{"1 FROM journal WHERE to_char(date, 'YYYY-MM') >= '2026-01-01'", compared},
		{"1 FROM journal WHERE substr(committed_at, 1, 16) >= '2026-12-28 09:00'", "T before"},
		{"1 FROM journal WHERE substr(committed_at, 1, 10) >= '2026-12-28'", ""},
		{"to_char(date, 'YYYY-MM'), strftime('%w', date) FROM journal ORDER BY 1, 2", ""},

		{"date - date(date), date(date) - date, date(date) + interval '1 day' FROM journal", ""},
		{"1 FROM balances('01.03.2026')", "read month first, as 2026-01-03"},
		{"1 FROM journal WHERE committed_at - date > 30", "interval > "},
	} {
		for _, dialect := range []string{"juno", "postgres"} {
			text := fmt.Sprintf("SET STATEMENT dialect = '%s' FOR SELECT %s", dialect, c[0])
			if got := doubtOf(t, e, text); !strings.Contains(got, c[1]) || c[1] == "" && got != "" {
				t.Errorf("%s: %q, want %q", text, got, c[1])
			}
		}
	}
	for text, want := range map[string]string{
		"1 FROM journal WHERE committed_at::text >= current_date || ' 09:00'":      "T before",
		"1 FROM journal WHERE committed_at::text < '2026-03-31 17:00'":             "T before",
		"1 FROM journal WHERE committed_at::text < '2026-03-31T17:00'":             "",
		"1 FROM journal WHERE committed_at::text < date('now', '-1 day') || 'T17'": "",
		"DISTINCT iif(n > 1, n::text, n) FROM generate_series(1, 20000) s(n)":      "too many",
		"DISTINCT iif(n > 1, 'x' || n, n) FROM generate_series(1, 20000) s(n)":     "",
		"max(k) FROM (SELECT 10 AS k UNION ALL VALUES ('x'), ('9'))":               "texts that",
		"max(k::numeric) FROM (SELECT '9' AS k UNION ALL SELECT 10)":               "",
		"reference, max(amount)" + dollars:                                         "",
	} {
		got := doubtOf(t, e, "SELECT "+text)
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
	for _, value := range []string{"date(date) + 1", "date(date) - date(now())"} {
		got := doubtOf(t, e, "SELECT "+value+" FROM journal")
		if !strings.Contains(got, "cannot calculate with the text that date() returns") {
			t.Errorf("%s: %q", value, got)
		}
	}
}

// TestEveryAmountHasACurrency keeps a new column from escaping the check of sums.
func TestEveryAmountHasACurrency(t *testing.T) {
	notMoney := []string{"prices.rate"}
	for _, info := range sql.Tables() {
		table := schema.Ledger(info.Name)
		for _, c := range table.Columns {
			if c.Type != types.Numeric || slices.Contains(notMoney, table.Name+"."+c.Name) {
				continue
			}
			if table.Flags&schema.Amounts == 0 || table.CurrencyColumn() < 0 {
				t.Errorf("%s.%s has no currency: see schema.CurrencyColumn", table.Name, c.Name)
			}
		}
	}
}

func TestLeadingZerosOfANameAreRefused(t *testing.T) {
	const refusal = "the number 010 is compared with a text, and would lose its leading zeros"
	wantDoubts(t, twoCurrencies(t), "juno postgres", [][2]string{
		{"name FROM accounts WHERE name = 010", refusal},
		{"name FROM accounts WHERE 010 <> name", refusal},
		{"account FROM postings WHERE account IN (1200, 010)", refusal},
		{"name FROM accounts WHERE name IN (0, 10)", ""},
		{"name FROM accounts WHERE name = '010'", ""},
		{"account FROM postings WHERE log_index = 010", ""},
	})
}

func TestEndOfDayNeedsNoWarning(t *testing.T) {
	wantDoubts(t, twoCurrencies(t), "juno postgres", [][2]string{
		{"name FROM accounts AS OF ('2024-01-01'::date)", ""},
		{"name FROM accounts AS OF DATE '2024-01-01'", ""},
	})
}

func TestOrderOfCurrenciesWarns(t *testing.T) {
	const pairs = " FROM transfers a, transfers b"
	var cases [][2]string
	for _, text := range []string{
		"max(amount) FROM transfers", "min(balance) FROM accounts", "stddev(amount) FROM transfers",
		"percentile_disc(0.5) WITHIN GROUP (ORDER BY amount) FROM transfers",
		"max(amount) FROM transfers GROUP BY ROLLUP (currency)",
		"max(amount) OVER () FROM transfers", "greatest(a.amount, b.amount)" + pairs,
		"a.amount > b.amount" + pairs, "count(*)" + pairs + " WHERE a.amount > b.amount",
		"a.amount > b.amount" + pairs + " WHERE a.currency = 'USD'",
		"count(*) FROM transfers a JOIN transfers b ON a.amount > b.amount",
		"1 FROM transfers WHERE amount > " +
			"(SELECT min(amount) FROM transfers WHERE currency = 'USD')",
	} {
		cases = append(cases, [2]string{text, "are compared without an exchange rate"})
	}
	wantDoubts(t, twoCurrencies(t), "juno postgres", append(cases,
		[2]string{"max(amount) FROM transfers GROUP BY currency", ""},
		[2]string{"min(amount) >= 0 FROM transfers", ""}))
}

func TestAliasBehindAColumn(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 10))
	got := doubtOf(t, mustEngine(t, l), "SELECT source, sum(amount) AS amount FROM transfers "+
		"WHERE currency = 'USD' GROUP BY 1 HAVING amount > 1000")
	if want := "amount is the table's column"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
