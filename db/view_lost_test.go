package db

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// newestBookWriter is newBookWriter under the newest rules, with USD and the bookAccounts.
func newestBookWriter() *writer {
	w := newBookWriter()
	w.genesis.Contracts = juno.RulesAtomic
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text("CreateCurrency USD 2")
	for i, kind := range []string{"asset", "asset", "liability", "income", "expense", "equity"} {
		w.text("Open %q kind %s floor none", bookAccounts[i], kind)
	}
	return w
}

func TestReportsWithoutEntriesThatAreDatedAhead(t *testing.T) {
	testenv.Slow(t)
	d := &bookDraw{writer: newestBookWriter(), Rand: rand.New(rand.NewSource(5))}
	d.posted = []string{d.post()}
	d.text(`Post date 9999-12-31 debit "plain" 7 USD, credit "income" 7 USD`)
	for i := range 180 {
		d.text(`Post ref "p%d" pending debit "plain" 5 USD, credit "income" 5 USD`, i)
		d.command()
		d.text(`Capture "p%d" date %s amount 2 USD`, i, d.day())
	}
	whole := mustOpen(t, d.options(t.TempDir()))
	mustApply(t, whole, d.log.entries...)
	all := mustEngine(t, whole)
	// The log may also be shortened later, into the block that a report at entry 400 lacks.
	for _, c := range []struct{ base, start juno.Index }{{100, 100}, {100, 300}, {0, 300}} {
		var l *Ledger
		if c.base > 0 {
			l = restored(t, d.writer, c.base)
		} else {
			l = mustOpen(t, d.options(t.TempDir()))
			mustApply(t, l, d.log.entries...)
		}
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
		o := l.options
		o.Log = d.log.suffix(c.start)
		checkReportsFrom(t, mustEngine(t, mustOpen(t, o)), all, d.log.entries[c.start-1].Time)
	}
}

// checkReportsFrom compares the reports from the day of a time on with those of a whole ledger.
func checkReportsFrom(t *testing.T, e, all *sql.Engine, at juno.Millis) {
	t.Helper()
	day := func(n int) journal.Date { return journal.DateOf(at + juno.Millis(n)*86_400_000) }
	for _, n := range []int{0, 1, 9, 400} {
		for _, text := range []string{
			fmt.Sprintf("SELECT * FROM balances('%s')", day(n)),
			fmt.Sprintf("SELECT * FROM balances('%s') WHERE account = 'income'", day(n)),
			fmt.Sprintf("SELECT * FROM balance_sheet('%s')", day(n)),
			fmt.Sprintf("SELECT * FROM income_statement('%s', '9999-12-31')", day(n+1)),
			fmt.Sprintf("SELECT date, line, account, currency, total(debit), total(credit) FROM "+
				"account_statement('assets', '%s') GROUP BY 1, 2, 3, 4", day(n+1)),
		} {
			text = strings.Replace(text, "')", "') AS OF 400", 1)
			checkQueries(t, e, []queryCase{{text, strings.Join(query(t, all, text), ";")}})
		}
	}
	text := fmt.Sprintf("SELECT * FROM balances('%s') AS OF 400", day(-1))
	if got := queryError(t, e, text); !strings.Contains(got, "not held") {
		t.Errorf("%s: error %q, want that entries are not held", text, got)
	}
}

func TestStatementShowsPostingsThatAreNotHeld(t *testing.T) {
	w := newestBookWriter()
	w.text(`Post date 2024-01-10 debit "plain" 3 USD, credit "income" 3 USD`)
	w.text(`Post date 2024-01-10 debit "income" 3 USD, credit "plain" 3 USD`)
	base := w.text(`Post date 9999-12-31 debit "income" 0 USD`).Index
	w.text(`Post date 2024-01-10 memo "held" debit "plain" 1 USD, credit "income" 1 USD`)
	const lines = "SELECT date, debit, credit, book_balance, memo, log_index " +
		"FROM account_statement(%s) WHERE line = 'posting'"
	const lost = "|sum of postings whose entries are not retained|NULL"
	const january = "2024-01-10|3|NULL|-3" + lost + ";2024-01-10|NULL|3|0" + lost +
		";2024-01-10|NULL|1|1|held|11"
	checkQueries(t, mustEngine(t, restored(t, w, base)), []queryCase{
		{fmt.Sprintf(lines, "'income', '2024-01-01', '2024-01-31'"), january},
		{fmt.Sprintf(lines, "'income', '2024-01-01'"), january + ";9999-12-31|0|NULL|1" + lost},
		{fmt.Sprintf(lines, "'income', '2024-01-11', '2024-01-31'"), ""},
		{fmt.Sprintf(lines, "'expense', '2024-01-01'"), ""},
	})
}

func TestDaysAheadInTheTables(t *testing.T) {
	w := newestBookWriter()
	w.text("CloseBooks ahead 31 days")
	w.text("CloseBooks ahead none")
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	checkQueries(t, mustEngine(t, l), []queryCase{
		{"SELECT * FROM settings AS OF 8 WHERE name = 'days_ahead'", "days_ahead|31|8"},
		{"SELECT * FROM settings WHERE name = 'days_ahead'", ""},
		{
			"SELECT item, before, after FROM diffs WHERE log_index >= 8",
			"days_ahead|NULL|31;days_ahead|31|NULL",
		},
	})
}
