package db

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	notes "juno/internal/query"
	"juno/internal/test/reference"
)

// closableBooks returns books whose year 2021 has sales of 2000 USD and an expense of 700 EUR,
// which bob has posted. The next entry is 8.
func closableBooks() *writer { return closableBooksUnder(juno.RulesVersion()) }

func closableBooksUnder(rules uint8) *writer {
	w := newBookWriter()
	w.genesis.Contracts = rules
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	for _, text := range []string{
		"CreateCurrency USD 2", "CreateCurrency EUR 2",
		`Group { Open "usd" kind asset floor none; Open "sales" kind income floor none;
			Open "till" kind asset floor none owner "bob"; Open "unused" floor none;
			Open "rent" kind expense floor none owner "bob"; Open "capital" kind equity floor none;
			Open "equity:conversion" kind equity floor none }`,
		"Price 2021-01-01 USD 0.92 EUR", "Price 2021-06-01 USD 0.9 EUR",
		`Post ref "sale" date 2021-03-03 debit "usd" 2000 USD, credit "sales" 2000 USD`,
	} {
		w.text("%s", text)
	}
	w.asBob(`Post ref "may" date 2021-05-05` + rentPostings)
	return w
}

const (
	rentPostings = ` debit "rent" 700 EUR, credit "till" 700 EUR`
	income2021   = "income_statement('2021-01-01', '2021-12-31')"
	inEuros2021  = "income_statement('2021-01-01', '2021-12-31', 'EUR')"
	netIncome    = "SELECT total FROM " + inEuros2021 + " WHERE section = 'net income'"
	asTill       = `SET STATEMENT scope = '"till"' FOR `
)

func warningsOfQuery(t *testing.T, e *sql.Engine, text string) string {
	t.Helper()
	reference.Check(t.Context(), t, e, juno.Query{Text: text}, reference.Small)
	rows, err := e.Query(t.Context(), juno.Query{Text: text})
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	defer rows.Close()
	return strings.Join(notes.Wrap(rows).Warnings(), "\n")
}

// checkReportWarnings wants each report to warn with a text, or not at all if that is empty.
func checkReportWarnings(t *testing.T, e *sql.Engine, cases [][2]string) {
	t.Helper()
	for _, c := range cases {
		got := warningsOfQuery(t, e, "SELECT * FROM "+c[0])
		if !strings.Contains(got, c[1]) || c[1] == "" && got != "" {
			t.Errorf("%s: warnings %q, want %q", c[0], got, c[1])
		}
	}
}

func TestClosedPeriodIgnoresTheTagsOfClients(t *testing.T) {
	w := closableBooks()
	w.asBob(`Post ref "real" date 2021-12-31 debit "rent" 5 EUR, credit "capital" 5 EUR`)
	w.asBob(`Tag "real" "closing" "2021"`)
	w.asBob(`Post ref "next" date 2022-01-05` + rentPostings)
	w.asBob(`Reverse "next" date 2021-12-30 amount 100 EUR`)
	w.asBob(`Post ref "open" date 2022-02-05` + rentPostings)
	w.text("CloseBooks 2021-12-31")
	for _, tag := range []string{
		`"may" "closing" "x"`, `"real" "closing" ""`, `"next" "closing" "x"`,
		`"open" "closing" "x"`,
	} {
		w.asBob("Tag %s", tag)
	}
	e := engineOf(t, w)
	checkQueries(t, e, []queryCase{
		{netIncome, "1200"},
		{"SELECT count(*) FROM restatements", "0"},
		{"SELECT DISTINCT log_index FROM closing_postings('2021-01-01', '2022-12-31')", "8;12"},
	})
	checkReportWarnings(t, e, [][2]string{
		{inEuros2021, ""},
		{"income_statement('2022-01-01', '2022-12-31')", "entry 12 is left out of the result"},
	})
}

// A few changes of accounts are found by their index, and many by a walk over all accounts.
func TestChangesOfKindAmongOtherChanges(t *testing.T) {
	for _, others := range []int{0, 20} {
		w := closableBooks()
		w.text(`SetAccount "rent" kind asset`)
		w.text("CloseBooks 2021-12-31")
		w.text(`Group { SetAccount "usd" kind liability; SetAccount "sales" kind equity }`)
		w.text(`SetAccount "usd" kind asset`)
		w.text(`SetAccount "rent" tag "a" "b"`)
		for i := range others {
			w.text(`SetAccount "till" tag "a" "%d"`, i)
		}
		checkQueries(t, engineOf(t, w), []queryCase{
			{
				"SELECT log_index, step, subject, new_value FROM restatements",
				"10|0|sales|equity;10|1|usd|liability;11|0|usd|asset",
			},
			{"SELECT subject FROM restatements AS OF 10", "sales;usd"},
			{"SELECT subject FROM restatements WHERE log_index > 10", "usd"},
			{asTill + "SELECT count(*) FROM restatements", "0"},
		})
	}
}

func TestClosedPeriodIsRestated(t *testing.T) {
	w := closableBooks()
	w.text(`Post date 2022-01-02 debit "unused" 1 EUR, credit "capital" 1 EUR`)
	w.text("CloseBooks 2021-12-31") // entry 9
	w.asBob(`Tag "may" "closing" "x"`)
	e := engineOf(t, w, `Tag "may" "closing" "x" of "bob"`,
		`Group { Price 2021-02-01 USD 0.5 EUR; SetAccount "usd" kind liability }`,
		`SetAccount "unused" kind income`, "Price 2022-01-01 USD 3 EUR",
		"Price 2021-06-01 USD 0.9 EUR", `SetAccount "sales" tag "a" "b"`, // 13 to 16 do not count
		"CloseBooks 2022-12-31", `Tag "may" "closing" "" of "bob"`)
	checkQueries(t, e, []queryCase{
		{
			"SELECT log_index, step, change, subject, coalesce(old_value, '-'), new_value, " +
				"last_day, actor, closed_through, closed_index FROM restatements",
			"11|0|closing|may|ordinary|closing|2021-05-05|alice|2021-12-31|9;" +
				"12|0|kind|usd|asset|liability|2021-12-31|alice|2021-12-31|9;" +
				"12|1|price|USD/EUR|-|0.5|2021-05-31|alice|2021-12-31|9;" +
				"18|0|closing|may|closing|ordinary|2021-05-05|alice|2022-12-31|17",
		},
		{"SELECT old_value FROM restatements WHERE log_index = 18", "closing"},
		{"SELECT log_index FROM restatements AS OF 12 ORDER BY log_index DESC", "12;12;11"},
		{
			asTill + "SELECT step, subject FROM restatements WHERE actor IS NULL",
			"0|may;0|USD/EUR;0|may",
		},
		{"SELECT total FROM " + inEuros2021 + " AS OF 11 WHERE section = 'net income'", "1800"},
	})
	const price, kind = "the price USD/EUR of 2021-02-01", `the kind of "usd"`
	checkReportWarnings(t, e, [][2]string{
		{income2021 + " AS OF 11", `restated: entry 11, signed by alice, changed the tag closing ` +
			`of "may" after the books were closed through 2021-12-31; AS OF 9 gives the figures`},
		{income2021, ""}, // the tag is as it was
		{"income_statement('2021-06-01', '2021-12-31') AS OF 11", ""},
		{inEuros2021, price},
		{inEuros2021 + " AS OF 9", ""},
		{"income_statement_by('year', '2021-01-01', '2022-12-31', 'EUR')", price},
		{"balance_sheet('2021-12-31')", kind},
		{"balance_sheet('2022-12-31', 'EUR')", ""}, // it was closed with these changes
		{"balance_sheet_by('prior year', '2022-01-01', '2022-12-31')", kind},
		{"balances('2021-05-31', 'EUR') WHERE account = 'sales'", price},
		{"balances('2021-06-01', 'EUR') WHERE account = 'sales'", ""},
		{"balances('2021-06-01')", kind},
		{"(SELECT net_debit FROM balances('2021-06-01'))", ""},
		{"trial_balance_for('2021-01-01', '2021-12-31')", kind},
		{"account_statement('usd', '2021-01-01', '2021-12-31')", kind},
		{"account_statement('till', '2021-01-01', '2021-12-31')", ""},
	})
	got := warningsOfQuery(t, e, asTill+"SELECT * FROM "+inEuros2021)
	if !strings.Contains(got, "entry 12 changed "+price) || strings.Contains(got, kind) {
		t.Errorf("a limited reader gets the warnings %q", got)
	}
	for range 256 { // a log is shortened only within the indexed blocks
		w.asBob("Post" + rentPostings)
	}
	for _, part := range []*Ledger{restored(t, w, 9), restored(t, w, 11), shortened(t, w, 11)} {
		for _, from := range []int{1, 12, 13, 19} {
			text := fmt.Sprint("SELECT * FROM restatements WHERE log_index >= ", from)
			want, _ := answerOrLack(t, e, text)
			if got, lacks := answerOrLack(t, mustEngine(t, part), text); !lacks && got != want {
				t.Errorf("without early entries, %s:\n%swant\n%s", text, got, want)
			}
		}
	}
}

func TestClosedPeriodIncludesItsAtomicBatch(t *testing.T) {
	w := closableBooks()
	w.atomic([]string{"CloseBooks 2021-12-31", "Price 2021-12-31 USD 0.8 EUR"})
	e := engineOf(t, w)
	checkQueries(t, e, []queryCase{{"SELECT count(*) FROM restatements", "0"}})
}

func TestClosedPeriodKeepsItsReversedClosingEntries(t *testing.T) {
	const closing = ` date 2021-12-31 tag "closing" "y" debit "sales" 9 USD, credit "capital" 9 USD`
	for _, texts := range [][]string{
		{
			`Post ref "c"` + closing, `Reverse "c" ref "r" date 2021-12-31`,
			"CloseBooks 2021-12-31", `Reverse "r"`,
		},
		{
			`Group ref "g" { Post ref "c"` + closing + " }",
			`Reverse "c" date 2021-12-31 amount 4 USD`, `Reverse "g" ref "r" date 2021-12-31`,
			"CloseBooks 2021-12-31", `Reverse "r"`,
		},
		{`Post id "p1"` + closing, `Reverse id "p1" date 2021-12-31 amount 4 USD`},
	} {
		checkQueries(t, engineOf(t, closableBooks(), texts...), []queryCase{{netIncome, "1100"}})
	}
}

func TestClosedPeriodIsCheckedWithoutTheLog(t *testing.T) {
	w := closableBooks()
	w.text(`Tag "sale" "closing" "x"`)
	w.text(`Reverse "sale" date 2021-12-31`)
	w.text("CloseBooks 2021-12-31")
	w.text(`SetAccount "sales" kind liability`)
	for day := range 5 {
		w.text("Price 2021-12-1%d USD 0.5 EUR", day)
	}
	const entries = 8*256 - 1 // so the indexes cover all
	for w.log.LastIndex() < entries {
		w.asBob("Post" + rentPostings)
	}
	_, e, log := countedLedger(t, w)
	before := log.read.Load()
	checkReportWarnings(t, e, [][2]string{
		{income2021, "restated: entry 11"},
		{"restatements", ""},
		{"balances('2021-12-31', 'EUR')", "the price USD/EUR"},
	})
	if read := log.read.Load() - before; read > entries/10 {
		t.Errorf("%d of %d entries were read", read, entries)
	}
	got := warningsOfQuery(t, e, "SELECT * FROM "+inEuros2021)
	if strings.Count(got, "restated:") != 3 || !strings.Contains(got, "further changes") {
		t.Errorf("the warnings of six restatements:\n%s", got)
	}
}

func TestTheMarginOfAnExchangeIsPartOfTheResult(t *testing.T) {
	const exchange = `Post date 2021-06-01 credit "usd" 2000 USD, debit "equity:conversion" ` +
		`2000 USD, debit "usd" 1740 EUR, credit "equity:conversion" 1740 EUR`
	sheet := func(day string) string {
		return sectionTotals + "balance_sheet('" + day + "', 'EUR') WHERE depth = 0"
	}
	e := engineOf(t, closableBooks(), exchange)
	checkQueries(t, e, []queryCase{
		{netIncome, "1040"},
		{sheet("2021-12-31"), "asset|1040;retained earnings|0;current year earnings|1140;" +
			"exchange difference|-100;liabilities and equity|1040"},
		{sheet("2022-12-31"), "asset|1040;retained earnings|1040;current year earnings|0;" +
			"exchange difference|0;liabilities and equity|1040"},
	})
	checkReportWarnings(t, e, [][2]string{{inEuros2021, ""}})
	// The loss counts once, whether it is booked by hand or closed to capital.
	for _, rest := range []string{`debit "sales"`, `tag "closing" "y" debit "capital"`} {
		e = engineOf(t, closableBooks(), exchange,
			"Post date 2021-12-31 "+rest+` 60 EUR, credit "equity:conversion" 60 EUR`)
		checkQueries(t, e, []queryCase{{netIncome, "1040"}})
		checkReportWarnings(t, e, [][2]string{{inEuros2021, ""}})
	}
	e = engineOf(t, closableBooks(), strings.ReplaceAll(exchange, "equity:conversion", "capital"))
	checkReportWarnings(t, e, [][2]string{{inEuros2021, `"capital" counts as capital`}})
}

func TestAReportByPeriodsNamesTheCloseThatHasAllItsColumns(t *testing.T) {
	e := engineOf(t, closableBooks(), "CloseBooks 2021-06-30", "CloseBooks 2021-12-31",
		`Tag "may" "closing" "x" of "bob"`)
	checkReportWarnings(t, e, [][2]string{
		{"income_statement_by('quarter', '2021-01-01', '2021-12-31')", "through 2021-12-31"},
	})
}
