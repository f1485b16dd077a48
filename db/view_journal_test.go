package db

import (
	"fmt"
	"iter"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/test/reference"
)

// newBookWriter returns a ledger with owners and journal entries. Its first day is 2023-11-14.
func newBookWriter() *writer {
	w := newWriter()
	w.genesis.Open, w.genesis.Contracts = false, juno.RulesJournal
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	return w
}

// text appends a command of alice in the language that its text has.
func (w *writer) text(format string, args ...any) juno.Entry {
	text := fmt.Sprintf(format, args...)
	return w.command(juno.CommandLanguage(text), text)
}

func mustEngine(t testing.TB, l sql.Source) *sql.Engine {
	t.Helper()
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { engine.Close() })
	return engine
}

const invoice = `Post ref "inv" date 2023-01-31 memo "Repairs" tag "order" "17" ` +
	`debit "assets:bank" 108 USD, credit "income:sales" 100 USD, credit "tax" 8 USD, ` +
	`credit "equity" 0 USD`

// bookCommands are the entries of exampleBooks, from 1.
var bookCommands = []string{
	`CreateCurrency USD 2`,
	`Group { Open "assets:bank" kind asset floor none; Open "assets:cash" kind asset floor none; ` +
		`Open "income:sales" kind income floor none; Open "tax" kind liability; ` +
		`Open "equity" kind equity; Open "expenses:rent" kind expense floor none }`,
	`Open "ann" owner "bob" floor -50 USD ceiling 5000 USD tag "tier" "a \"b\""`,
	invoice,
	invoice, // 5: a replay
	`Group { Post ref "rent" date 2023-02-01 debit "expenses:rent" 30 USD, ` +
		`credit "assets:bank" 30 USD; Post date 2024-01-01 tag "order" "18" ` +
		`debit "assets:cash" 5 USD, debit "assets:bank" 6 USD, credit "equity" 7 USD, ` +
		`credit "tax" 4 USD }`,
	`Reverse "rent" ref "undo" date 2023-03-01`,
	`wire 88##CODEAdjustAccount ann 20 USD`,
	`Group { Open "a"; Open "b"; Post ref "fund" run (deposit! "a" (mint! "USD" 9)) }`,
	// 10
	`order 7##CODE(do (deposit! "b" (withdraw! "a" "USD" 4)) (burn! (withdraw! "b" "USD" 1)))`,
	`SetAccount "ann" status frozen`,
	`CloseBooks 2023-01-31`,
	`Post debit "a" 1 USD, credit "b" 2 USD`, // refused
	`Post date 2023-02-10 debit "expenses:rent" 12 USD, credit "assets:bank" 12 USD`,
	`(create-account! "cust" (client-guard "bob"))`, // 15
}

func exampleBooks(t *testing.T) (*writer, *sql.Engine) {
	w := newBookWriter()
	w.sign = true
	l := mustOpen(t, w.options(t.TempDir()))
	for _, text := range bookCommands {
		w.text("%s", text)
	}
	w.commit()
	for i, r := range mustApply(t, l, w.log.entries...) {
		if (r.Status != juno.StatusOK) != (i+1 == 13) {
			t.Fatalf("%s: %+v", bookCommands[i], r)
		}
	}
	return w, mustEngine(t, l)
}

type queryCase struct{ text, want string }

func checkQueries(t *testing.T, e *sql.Engine, cases []queryCase) {
	t.Helper()
	for _, c := range cases {
		if got := strings.Join(query(t, e, c.text), ";"); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

// queryError returns the error of a statement, "" if it has none.
func queryError(t *testing.T, e *sql.Engine, text string, args ...juno.Value) string {
	rows, err := e.Query(t.Context(), juno.Query{Text: text, Args: juno.Args(args...)})
	if err == nil {
		for _, more := rows.Next(); more; _, more = rows.Next() {
			continue
		}
		err = rows.Err()
		rows.Close()
	}
	if err == nil {
		return ""
	}
	return err.Error()
}

var journalCases = []queryCase{
	{
		"SELECT log_index, entry, reference, date, memo, tags, reverses, reversed_by FROM journal",
		`4|0|inv|2023-01-31|Repairs|{"order":"17"}|NULL|NULL;` +
			`6|0|rent|2023-02-01|NULL|NULL|NULL|7;` +
			`6|1|NULL|2024-01-01|NULL|{"order":"18"}|NULL|NULL;` +
			`7|0|undo|2023-03-01|NULL|NULL|6|NULL;8|0|NULL|2023-11-14|wire 88|NULL|NULL|NULL;` +
			`9|2|fund|2023-11-14|NULL|NULL|NULL|NULL;10|0|NULL|2023-11-14|order 7|NULL|NULL|NULL;` +
			`14|0|NULL|2023-02-10|NULL|NULL|NULL|NULL`,
	},
	{"SELECT reversed_by FROM journal AS OF 6 WHERE reference = 'rent'", "NULL"},
	{"SELECT reverses_reference FROM journal WHERE reference = 'undo'", "rent"},
	{
		"SELECT op, transfer_id, account, side, amount, balance_after, reference, memo, date " +
			"FROM postings WHERE log_index IN (4, 5)",
		"0|NULL|assets:bank|D|108|-108|inv|Repairs|2023-01-31;" +
			"1|4.1|income:sales|C|100|100|inv|Repairs|2023-01-31;" +
			"2|4.2|tax|C|8|8|inv|Repairs|2023-01-31;3|NULL|equity|C|0|0|inv|Repairs|2023-01-31",
	},
	{
		"SELECT transfer_id, source, target, amount, kind, reference, memo FROM transfers " +
			"WHERE log_index <= 10",
		"4.1|assets:bank|income:sales|100|transfer|inv|Repairs;" +
			"4.2|assets:bank|tax|8|transfer|inv|Repairs;" +
			"6.0|expenses:rent|assets:bank|30|transfer|rent|NULL;" +
			"6.2|assets:cash|equity|5|transfer|NULL|NULL;" +
			"6.3|assets:bank|tax|4|transfer|NULL|NULL;" +
			"6.4|assets:bank|equity|2|transfer|NULL|NULL;" +
			"7.0|assets:bank|expenses:rent|30|transfer|undo|NULL;" +
			"8.0|sys:issuance|ann|20|issue|NULL|wire 88;9.2|sys:issuance|a|9|issue|fund|NULL;" +
			"10.0|a|b|4|transfer|NULL|order 7;10.2|b|sys:issuance|1|redeem|NULL|order 7",
	},
	{"SELECT transfer_id FROM transfers WHERE target = 'equity'", "6.2;6.4"},
	{"SELECT transfer_id FROM postings WHERE log_index = 6 AND entry = 1", "6.2;NULL;NULL;6.3"},
	{
		"SELECT op, transfer_id, account, side FROM postings WHERE log_index = 10",
		"0|10.0|a|D;1|10.0|b|C;2|10.2|b|D;3|10.2|sys:issuance|C",
	},
	{"SELECT account FROM postings WHERE transfer_id = '6.0'", "expenses:rent;assets:bank"},
	{
		"SELECT p.account FROM journal_tags t JOIN postings p USING (log_index, entry) " +
			"WHERE t.key = 'order' AND t.value = '18'",
		"assets:cash;assets:bank;equity;tax",
	},
	{"SELECT log_index FROM journal WHERE tags->>'order' = '17'", "4"},
	{"SELECT log_index FROM journal WHERE date < DATE '2023-02-10'", "4;6"},
	{"SELECT log_index FROM journal WHERE date < '2023-02-10 00:01'", "4;6;14"},
	{"SELECT log_index FROM journal WHERE date > committed_at", "6"},
	{
		"SELECT log_index FROM journal WHERE substr(date, 1, 7) = '2023-01' AND date LIKE '2%' " +
			"AND strftime('%m', date) = '01' AND coalesce(date, '') <> '' " +
			"AND replace(date, '-', '') = '20230131' AND CAST(date AS text) <> 'x' " +
			"AND trim(date, '2') <> 'x' AND lower(date) <> 'x' AND date || 'x' <> 'x' " +
			"AND date IN (DATE '2023-01-31', '2023-01-01') AND date <= CURRENT_DATE",
		"4",
	},
	{
		"SELECT actor, reference, log_index, reversed_by, length(digest) FROM entry_references",
		"alice|fund|9|NULL|40;alice|inv|4|NULL|40;alice|rent|6|7|40;alice|undo|7|NULL|40",
	},
	{
		"SELECT kind, status FROM commands WHERE log_index BETWEEN 3 AND 13",
		"Open|applied;Post|applied;Post|applied;Group|applied;Reverse|applied;" +
			"AdjustAccount|applied;Group|applied;program|applied;SetAccount|applied;" +
			"CloseBooks|applied;Post|refused",
	},
	{
		"SELECT log_index, op, kind, account FROM operations WHERE log_index IN (5, 7, 9, 11)",
		"7|0|credit|expenses:rent;7|1|debit|assets:bank;9|0|account|a;9|1|account|b;" +
			"9|2|mint|NULL;9|3|credit|a;11|0|set|ann",
	},
	{
		"SELECT log_index, item, before, after FROM diffs WHERE log_index IN (5, 7, 12)",
		"7|bal/assets:bank/USD|-84.0|-114.0;7|bal/expenses:rent/USD|-30.0|0.0;" +
			"12|closed_through|NULL|2023-01-31",
	},
	{
		"SELECT item, before LIKE '%status open%', after LIKE '%status frozen%' FROM diffs " +
			"WHERE log_index = 11",
		"terms/ann|1|1",
	},
	{
		"SELECT log_index, name, change, delta FROM accounts_history WHERE log_index IN (3, 9, 15)",
		"3|ann|created|0;9|sys:issuance|changed|-9;9|a|created|9;9|b|created|0;15|cust|created|0",
	},
	{"SELECT log_index, status FROM accounts_history WHERE name = 'ann'", "3|open;8|open"},
	{
		"SELECT kind, counterparty, balance FROM statement('tax')",
		"opening|NULL|0;transfer|assets:bank|8;transfer|assets:bank|12;closing|NULL|12",
	},
	{"SELECT sum(debit) = sum(credit) FROM trial_balance", "1"},
	{
		"SELECT name, status, floor, ceiling, kind, book_balance, tags, version FROM accounts " +
			"WHERE name IN ('ann', 'assets:bank', 'tax') ORDER BY name",
		`ann|frozen|-50|5000|NULL|20|{"tier":"a \"b\""}|1;` +
			"assets:bank|open|NULL|NULL|asset|102|NULL|4;tax|open|0|NULL|liability|12|NULL|2",
	},
	{"SELECT status FROM accounts WHERE name = 'ann' AND currency = 'USD'", "frozen"},
	{
		"SELECT a.name, k.subject FROM accounts a LEFT JOIN keys k ON key_id = owner_key " +
			"WHERE name IN ('a', 'ann', 'cust', 'sys:issuance') ORDER BY name",
		"a|alice;ann|bob;cust|bob;sys:issuance|NULL",
	},
	{"SELECT issuer_guard FROM currencies WHERE name = 'USD'", "operators"},
	{
		"SELECT * FROM settings WHERE name IN ('closed_through', 'rules_version')",
		"closed_through|2023-01-31|12;rules_version|3|NULL",
	},
	{"SELECT value FROM settings AS OF 11 WHERE name = 'closed_through'", "NULL"},
	{"SELECT count(*) > 3, min(ok) FROM verify_all()", "1|1"},
}

func TestJournalTables(t *testing.T) {
	_, engine := exampleBooks(t)
	checkQueries(t, engine, journalCases)
}

var reportCases = []queryCase{
	{"SELECT * FROM balances('2023-01-30')", ""},
	{"SELECT account FROM balances('2024-01-01') LIMIT 1", "a"},
	{
		"SELECT account FROM balances('2023-02-10') WHERE account = 'tax' OR " +
			"(account = 'assets:bank' AND currency = 'USD') ORDER BY 1", "assets:bank;tax",
	},
	{
		"SELECT count(*), count(a.account) FROM balances('2023-02-10') a " +
			"FULL JOIN balances('2023-02-10') b USING (account, currency)", "4|4",
	},
	{
		"SELECT * FROM balances('2023-02-10')",
		"assets:bank|asset|USD|66|66;expenses:rent|expense|USD|42|42;" +
			"income:sales|income|USD|-100|100;tax|liability|USD|-8|8",
	},
	{"SELECT net_debit FROM balances(DATE '2023-02-10') AS OF 6 b WHERE b.kind = 'expense'", "30"},
	{
		"SELECT value, net_debit FROM generate_series(6, 7), balances('2023-03-01') AS OF value " +
			"WHERE account = 'assets:bank'",
		"6|78;7|108",
	},
	{
		"SELECT * FROM balance_sheet('2024-01-01')",
		"asset|assets|USD|NULL|107|1;asset|assets:bank|USD|102|102|2;" +
			"asset|assets:cash|USD|5|5|2;asset|NULL|USD|NULL|107|0;" +
			"liability|tax|USD|12|12|1;liability|NULL|USD|NULL|12|0;" +
			"equity|equity|USD|7|7|1;equity|NULL|USD|NULL|7|0;retained earnings|NULL|USD|88|88|0;" +
			"unclassified|a|USD|5|5|1;unclassified|ann|USD|20|20|1;unclassified|b|USD|3|3|1;" +
			"unclassified|sys|USD|NULL|-28|1;unclassified|sys:issuance|USD|-28|-28|2;" +
			"unclassified|NULL|USD|NULL|0|0;liabilities and equity|NULL|USD|NULL|107|0",
	},
	{
		"SELECT section, account, total FROM income_statement('2023-02-01', '2023-02-28')",
		"expense|expenses|42;expense|expenses:rent|42;expense|NULL|42;net income|NULL|-42",
	},
	{
		"SELECT total FROM income_statement('0001-01-01', '9999-12-31') AS OF 6 " +
			"WHERE section = 'net income'",
		"70",
	},
	{
		"SELECT date, line, account, debit, credit, book_balance, log_index " +
			"FROM account_statement('assets', '2023-02-02')",
		"2023-02-02|opening|assets|NULL|NULL|78|NULL;" +
			"2023-02-10|posting|assets:bank|NULL|12|66|14;" +
			"2023-03-01|posting|assets:bank|30|NULL|96|7;" +
			"2024-01-01|posting|assets:cash|5|NULL|101|6;" +
			"2024-01-01|posting|assets:bank|6|NULL|107|6;NULL|closing|assets|NULL|NULL|107|NULL",
	},
	{"SELECT book_balance FROM account_statement('a') AS OF 9", "0;9;9"},
}

func TestReports(t *testing.T) {
	_, engine := exampleBooks(t)
	checkQueries(t, engine, reportCases)
	for _, c := range []queryCase{
		{"SELECT * FROM balances('2023-02-30')", "is not a date"},
		{"SELECT * FROM balances('31.01.2023')", "is not a date"},
		{"SELECT * FROM balances('2023-' || '13-01')", "is not a date"},
		{"SELECT * FROM balances(20230131)", "wants a date"},
		{"SELECT * FROM balances(NULL)", "not NULL"},
		{"SELECT * FROM balances('2023-01-31', 4)", "wants a text here"},
		{"SELECT * FROM balances('2023-01-31', 'USD', 'a', 4)", "takes other arguments"},
		{"SELECT * FROM balances('2023-01-31') AS OF 99", "does not exist yet"},
		{"SELECT * FROM income_statement('2023-02-01', '2023-01-01')", "before the beginning"},
		{"SELECT * FROM account_statement('asset')", "no account"},
		{"SELECT * FROM journal WHERE date = '2023-13-1'", "is not a date"},
		{"SELECT * FROM postings WHERE date BETWEEN '2023-01-01' AND '2023-02-30'", "not a date"},
		{"SELECT * FROM transfers WHERE date > 2023-01-31", "a date meets an integer"},
	} {
		if got := queryError(t, engine, c.text); !strings.Contains(got, c.want) {
			t.Errorf("%s: error %q, want %q", c.text, got, c.want)
		}
	}
	for _, text := range []string{
		"SELECT * FROM balances(?)", "SELECT * FROM journal WHERE date = ?",
	} {
		for _, good := range []juno.Value{juno.TextValue("2023-01-31"), juno.TimeValue(0)} {
			if got := queryError(t, engine, text, good); got != "" {
				t.Errorf("%s with %v: %s", text, good, got)
			}
		}
		if got := queryError(t, engine, text, juno.TextValue("May")); got == "" {
			t.Errorf("%s takes May", text)
		}
	}
}

// A lookup reads the entries that it finds, and a report at most the last, incomplete block.
func TestLookupsReadFewEntries(t *testing.T) {
	reference.Exempt(t)
	d := randomBooks(1, 0)
	for i := range 8 * store.TimeBlock {
		d.text(`Post ref "r%d" date %d-01-01 tag "n" "%[1]d" debit "plain" 1 USD, `+
			`credit %[3]q 1 USD`, i, 1000+i/4, bookAccounts[i%4])
	}
	log := &readLog{memoryLog: d.log}
	o := d.options(t.TempDir())
	o.Log = log
	l := mustOpen(t, o)
	mustApply(t, l, d.log.entries...)
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	engine := mustEngine(t, l)
	for _, c := range []queryCase{
		{"SELECT count(*) FROM journal WHERE reference = 'r700'", "1"},
		{"SELECT count(*) FROM transfers WHERE reference = 'r700'", "1"},
		{"SELECT count(*) FROM postings WHERE account = 'plain' AND date = '1100-01-01'", "4"},
		{
			"SELECT count(*) FROM postings JOIN journal_tags USING (log_index, entry) " +
				"WHERE key = 'n' AND value = '9'", "2",
		},
		{"SELECT net_debit FROM balances('1099-12-31') WHERE account = 'plain'", "400"},
	} {
		log.read.Store(0)
		checkQueries(t, engine, []queryCase{c})
		if n := log.read.Load(); n > 20 {
			t.Errorf("%s read %d entries", c.text, n)
		}
	}
}

// readLog counts the entries that are read.
type readLog struct {
	*memoryLog
	read atomic.Int64
}

func (c *readLog) Entry(i juno.Index) (juno.Entry, error) {
	c.read.Add(1)
	return c.memoryLog.Entry(i)
}

func (c *readLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	c.read.Add(int64(to - from))
	return c.memoryLog.Entries(from, to)
}

func TestRulesVersionAfterAnUpgrade(t *testing.T) {
	w := newWriter()
	w.admin("CreateAccount A")
	w.admin("EnableContracts")
	change := juno.ModeChange{Rules: juno.RulesJournal, Nonce: 1}
	w.log.append(w.entry(juno.EntryMode, change.Payload()))
	w.text(`SetAccount "A" kind asset`)
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	const rules = "SELECT value, set_index FROM settings AS OF %d WHERE name = 'rules_version'"
	checkQueries(t, mustEngine(t, l), []queryCase{
		{fmt.Sprintf(rules, 1), "0|NULL"},
		{fmt.Sprintf(rules, 2), "1|2"},
		{fmt.Sprintf(rules, 4), "3|3"},
		{"SELECT kind FROM log WHERE log_index = 3", "mode"},
		{"SELECT kind FROM accounts WHERE name = 'A'", "asset"},
		{"SELECT kind FROM accounts_history WHERE name = 'A'", "NULL"},
	})
}
