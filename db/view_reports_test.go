package db

import (
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/access/scope"
)

// exporter returns the books of a company in EUR with a sale in USD. Its day is in November 2023.
func exporter() *writer {
	w := newestBookWriter()
	for _, text := range []string{
		"CreateCurrency EUR 2",
		`Group { Open "usd" kind asset floor none; Open "eur" kind asset floor none;
			Open "sales" kind income floor none; Open "rent" kind expense floor none;
			Open "retained" kind equity floor none; Open "conversion" kind equity floor none }`,
		`Post date 2021-12-03 debit "usd" 2000 USD, credit "sales" 2000 USD`,
		`Post date 2021-12-04 debit "rent" 900 EUR, credit "eur" 900 EUR`,
	} {
		w.text("%s", text)
	}
	return w
}

func engineOf(t *testing.T, w *writer, texts ...string) *sql.Engine {
	for _, text := range texts {
		w.text("%s", text)
	}
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	e := mustEngine(t, l)
	checkQueries(t, e, []queryCase{{"SELECT body FROM commands WHERE status <> 'applied'", ""}})
	return e
}

const sectionTotals = "SELECT section, total FROM "

func TestTheLatestPriceCountsInEitherDirection(t *testing.T) {
	e := engineOf(t, exporter(), "Price 2022-01-01 USD 0.9 EUR", "Price 2022-06-01 EUR 1.25 USD",
		"Price 2022-07-01 USD 0.5 EUR", "Price 2022-07-01 EUR 4 USD")
	const usd = "', 'EUR') WHERE account = 'usd'"
	checkQueries(t, e, []queryCase{
		{"SELECT net_debit FROM balances('2022-05-31" + usd, "1800"},
		{"SELECT net_debit FROM balances('2022-06-30" + usd, "1600"},
		{"SELECT net_debit FROM balances('2022-07-01" + usd, "1000"},
	})
}

func TestReportingCurrency(t *testing.T) {
	e := engineOf(t, exporter(), "Price 2021-12-03 USD 0.5 EUR", "Price 2021-12-03 USD 0.92 EUR",
		"Price 2021-12-31 USD 0.90 EUR", "Price 2022-02-01 USD 0.91 EUR",
		"Price 2022-03-01 USD 2 EUR",
		`Post date 2022-02-01 debit "conversion" 2000 USD, credit "usd" 2000 USD,
			debit "eur" 1820 EUR, credit "conversion" 1820 EUR`)
	checkQueries(t, e, []queryCase{
		{"SELECT date, base, rate, quote FROM prices LIMIT 1", "2021-12-03|USD|0.92|EUR"},
		{"SELECT rate FROM prices AS OF 12", "0.5"},
		{
			"SELECT kind, name, value FROM operations WHERE log_index = 12",
			`price|2021-12-03|"USD 0.5 EUR"`,
		},
		{
			"SELECT * FROM balances('2021-12-31', 'EUR') WHERE account = 'usd'",
			"usd|asset|EUR|1800|1800",
		},
		{"SELECT book_balance FROM balances('2021-12-31', 'USD') WHERE account = 'rent'", "1000"},
		{"SELECT book_balance FROM balances('2021-12-04', 'USD') WHERE account = 'rent'", "978.26"},
		{"SELECT count(DISTINCT currency) FROM balances('2021-12-31', NULL)", "2"},
		{
			sectionTotals + "income_statement('2021-01-01', '2021-12-31', 'EUR') WHERE depth = 0",
			"income|1840;expense|900;exchange difference|-40;net income|900",
		},
		{
			sectionTotals + "balance_sheet('2021-12-31', 'EUR') WHERE depth = 0",
			"asset|900;retained earnings|0;current year earnings|940;exchange difference|-40;" +
				"liabilities and equity|900",
		},
		{
			sectionTotals + "income_statement('2021-01-01', '2021-12-31', 'USD/EUR') " +
				"WHERE depth = 0",
			"income|1840;exchange difference|-40;net income|1800",
		},
		{
			sectionTotals + "income_statement('2021-01-01', '2022-12-31', 'EUR/EUR') " +
				"WHERE depth = 0",
			"expense|900;exchange difference|0;net income|-900",
		},
		{ // 2,000 USD were earned at 0.92, were worth 0.90 at the year's end, and left at 0.91
			sectionTotals + "balance_sheet('2022-12-31', 'USD/EUR') WHERE depth = 0",
			"equity|-1820;retained earnings|1800;current year earnings|0;exchange difference|20;" +
				"liabilities and equity|0",
		},
		{ // after the exchange, later prices change nothing
			sectionTotals + "balance_sheet('2022-12-31', 'EUR') WHERE depth = 0",
			"asset|920;retained earnings|900;current year earnings|0;exchange difference|20;" +
				"liabilities and equity|920",
		},
		{
			"SELECT period, first_day, last_day, total FROM income_statement_by('quarter', " +
				"'2021-11-15', '2022-04-10', 'EUR') WHERE section = 'net income'",
			"2021 Q4|2021-11-15|2021-12-31|900;2022 Q1|2022-01-01|2022-03-31|20;" +
				"2022 Q2|2022-04-01|2022-04-10|0",
		},
		{
			"SELECT period, last_day, total FROM balance_sheet_by('prior year', '2022-01-01', " +
				"'2022-12-31', 'EUR') WHERE section = 'asset' AND depth = 0",
			"prior year|2021-12-31|900;current|2022-12-31|920",
		},
		{
			"SELECT * FROM trial_balance_for('2022-01-01', '2022-12-31') WHERE currency = 'USD'",
			"conversion|equity|USD|0|2000|0|2000;sales|income|USD|-2000|0|0|-2000;" +
				"usd|asset|USD|2000|0|2000|0",
		},
	})
	for text, want := range map[string]string{ // order: independent checks
		"income_statement('2021-01-01', '2021-12-31', 'EUR') AS OF 11": "no price of USD in EUR " +
			"on or before 2021-12-03",
		"balances('2021-12-31', 'XXX')":                           "no price of EUR in XXX",
		"balance_sheet('2021-12-31', 'GBP')":                      "no currency 'GBP'",
		"balance_sheet('2021-12-31', 'GBP/EUR')":                  "no currency 'GBP'",
		"balance_sheet('2021-12-31', NULL, '2022-01-01')":         "cannot start",
		"income_statement_by('week', '2021-01-01', '2022-01-01')": "'week' is no unit",
		"trial_balance('2021-12-31')":                             "takes a log index",
	} {
		if got := queryError(t, e, "SELECT * FROM "+text); !strings.Contains(got, want) {
			t.Errorf("%s: error %q, want %q", text, got, want)
		}
	}
}

func TestClosingEntries(t *testing.T) {
	const closing = ` date 2021-12-31 tag "closing" "2021" debit "sales" 2000 USD, ` +
		`credit "retained" 2000 USD`
	for name, texts := range map[string][]string{ // order: independent checks
		"closed": {`Post` + closing},
		"tagged": {
			`Post ref "c"` + strings.Replace(closing, "closing", "x", 1), `Tag "c" "closing" "y"`,
		},
		"reversed": {`Post ref "c"` + closing, `Reverse "c" ref "r" date 2021-12-31`},
		"in part":  {`Post ref "c"` + closing, `Reverse "c" date 2021-12-31 amount 5 USD`},
		"twice": {
			`Post ref "c"` + closing, `Reverse "c" ref "r" date 2021-12-31`,
			`Reverse "r" date 2021-12-31`,
		},
		"group": {
			`Group ref "g" { Post date 2021-06-01 debit "usd" 1 USD, credit "sales" 1 USD; Post` +
				closing + " }", `Reverse "g" date 2021-12-31`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			const usd = " WHERE currency = 'USD' AND section "
			checkQueries(t, engineOf(t, exporter(), texts...), []queryCase{
				{
					sectionTotals + "income_statement('2021-01-01', '2021-12-31')" + usd +
						"LIKE 'net%'",
					"net income|2000",
				},
				{
					sectionTotals + "balance_sheet('2021-12-31', NULL, '2021-01-01')" + usd +
						"IN ('current year earnings', 'liabilities and equity')",
					"current year earnings|2000;liabilities and equity|2000",
				},
				{sectionTotals + "balance_sheet('2021-12-31')" + usd + "LIKE 'current%'", ""},
			})
		})
	}
}

func TestAssertionsAndPricesNeedNoHistory(t *testing.T) {
	w := exporter()
	w.text(`Assert "usd" 2000 USD on 2021-12-31`)
	w.text("Price 2021-12-03 USD 0.92 EUR")
	base := w.text(`Assert "eur" -900 EUR on 2021-12-31`).Index
	w.text(`Post date 2021-12-20 debit "rent" 5 EUR, credit "eur" 5 EUR`)
	w.text(`Assert "eur" -900 EUR on 2021-12-19`)
	const rows = "SELECT date, account, asserted, actual, holds FROM assertions"
	for _, e := range []*sql.Engine{engineOf(t, w), mustEngine(t, restored(t, w, base))} {
		checkQueries(t, e, []queryCase{
			{rows, "2021-12-19|eur|-900|-900|1;2021-12-31|eur|-900|-905|0;" +
				"2021-12-31|usd|2000|2000|1"},
			{rows + " WHERE date < '2021-12-31'", "2021-12-19|eur|-900|-900|1"},
			{rows + " WHERE date = '2021-12-31' AND account = 'usd'", "2021-12-31|usd|2000|2000|1"},
			{rows + " AS OF 14 WHERE account = 'eur'", "2021-12-31|eur|-900|-900|1"},
			{"SELECT net_debit FROM balances('2030-01-01', 'EUR') WHERE account = 'usd'", "1840"},
		})
	}
}

func TestLimitedReaderOfConvertedReports(t *testing.T) {
	e := engineOf(t, exporter(), "Price 2021-12-03 USD 0.92 EUR", "Price 2021-12-31 USD 0.9 EUR",
		`Assert "usd" 2000 USD on 2021-12-31`, `Assert "eur" -900 EUR on 2021-12-31`)
	own, err := scope.New([]string{"usd"})
	if err != nil {
		t.Fatal(err)
	}
	rows, err := e.Query(scope.With(t.Context(), own), juno.Query{Text: "SELECT " +
		"(SELECT group_concat(account) FROM assertions) || count(actor) || count(*) || ' ' || " +
		"(SELECT total FROM income_statement('2021-01-01', '2021-12-31', 'EUR') " +
		"WHERE section = 'net income') FROM prices"})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	if row, _ := rows.Next(); row == nil || row[0].Text != "usd02 -40" {
		t.Errorf("got %v, %v; want its assertion, both prices and its loss", row, rows.Err())
	}
}
