package db

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// query runs a statement and prints its rows, cells joined by "|".
func query(t testing.TB, e *sql.Engine, text string) []string {
	t.Helper()
	defer reference.Check(t.Context(), t, e, juno.Query{Text: text}, reference.Small)
	rows, err := e.Query(t.Context(), juno.Query{Text: text})
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	defer rows.Close()
	var lines []string
	for {
		row, ok := rows.Next()
		if !ok {
			if row != nil {
				t.Fatalf("%s: a row after the last one: %v", text, row)
			}
			break
		}
		var cells []string
		for _, v := range row {
			switch v.Kind {
			case juno.Integer:
				cells = append(cells, fmt.Sprint(v.Integer))
			case juno.Null:
				cells = append(cells, "NULL")
			default:
				cells = append(cells, v.Text)
			}
		}
		lines = append(lines, strings.Join(cells, "|"))
	}
	if err := rows.Err(); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return lines
}

func TestStatements(t *testing.T) {
	w := newWriter()
	w.sign = true
	l := mustOpen(t, w.options(t.TempDir()))
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close()
	w.admin("CreateAccount A")
	w.admin("AdjustAccount A 100%%1")
	w.transfer("A", "B", 30)
	w.transfer("B", "C", 10)
	w.admin("AdjustAccount nobody 1%%1")
	w.commit()
	mustApply(t, l, w.log.entries...)
	cases := []struct{ text, want string }{
		{
			"SELECT name, balance, version FROM accounts",
			"A|70|2;B|20|2;C|10|1;sys:issuance|-100|1",
		},
		{"SELECT name, balance FROM accounts AS OF 2", "A|100;sys:issuance|-100"},
		{"SELECT name, version FROM accounts AS OF 1", "A|0;sys:issuance|0"},
		{"SELECT balance FROM accounts AS OF 3 WHERE name = 'B'", "30"},
		{
			"SELECT transfer_id, source, target, amount, actor FROM transfers " +
				"WHERE kind = 'transfer'",
			"3.0|A|B|30|alice;4.0|B|C|10|alice",
		},
		{
			"SELECT log_index, delta, change FROM accounts_history WHERE name = 'B'",
			"3|30|created;4|-10|changed",
		},
		{
			"SELECT log_index, side, balance_after FROM postings WHERE account = 'A'",
			"2|C|100;3|D|70",
		},
		{"SELECT status, error_code FROM commands WHERE log_index = 5", "refused|E-NOACCT"},
		{"SELECT log_index, kind FROM log ORDER BY log_index DESC LIMIT 2", "5|command;4|command"},
		{"SELECT log_index, covers_from, node FROM proofs", "5|1|node1"},
		{"SELECT DISTINCT currency, sum(balance) FROM accounts GROUP BY currency", "XXX|0"},
		{
			"SELECT subject, role FROM keys ORDER BY subject",
			"alice|operator;bob|client;node1|node",
		},
		{"SELECT value FROM settings WHERE name = 'open'", "true"},
		{"SELECT name, supply FROM currencies", "XXX|100"},
		{"SELECT node, voting FROM nodes", "node1|1"},
		{
			"SELECT \"check\", ok FROM verify_all()",
			"chain|1;signatures|1;proofs|1;state|1;balances|1",
		},
	}
	for _, c := range cases {
		if got := strings.Join(query(t, engine, c.text), ";"); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

// TestOpenings: an account has no currency before it holds money, its history begins with who made
// it, and every row names the key that its owner had then.
func TestOpenings(t *testing.T) {
	w := newWriter()
	w.admin("CreateAccount A")
	w.admin("CreateAccount B")
	w.admin("AdjustAccount A 5%%1")
	w.transfer("A", "C", 1)
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close()
	cases := []struct{ text, want string }{
		{
			"SELECT name, currency, balance, balance_minor FROM accounts WHERE currency IS NULL",
			"B|NULL|0|NULL",
		},
		{"SELECT name FROM accounts AS OF 1 WHERE currency IS NULL AND name < 'a'", "A"},
		{"SELECT name FROM accounts WHERE name = 'A' OR currency = 'XXX' AND name < 'B'", "A"},
		{"SELECT count(*) FROM accounts WHERE name = 'B' OR currency IS NULL", "1"},
		{"SELECT balance('B'), balance('B', 4, 'XXX')", "0|NULL"},
		{
			"SELECT log_index, change, currency, delta FROM accounts_history WHERE name = 'A'",
			"1|created|NULL|0;3|changed|XXX|5;4|changed|XXX|-1",
		},
		{
			"SELECT log_index, change FROM accounts_history WHERE name = 'A' " +
				"ORDER BY log_index DESC",
			"4|changed;3|changed;1|created",
		},
		{
			"SELECT name, log_index, change FROM accounts_history WHERE change = 'created'",
			"A|1|created;B|2|created;C|4|created",
		},
		{
			"SELECT count(*) FROM accounts_history WHERE name = 'A' AND currency = 'XXX'", "2",
		},
		// Anybody may spend from an account of an open ledger.
		{"SELECT count(DISTINCT owner_key) FROM accounts_history WHERE name = 'A'", "0"},
	}
	for _, c := range cases {
		if got := strings.Join(query(t, engine, c.text), ";"); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

// TestWhoAttestedEachEntry asks for each entry of the log by how many nodes it was attested: it
// reads about one certificate per entry, and not all of them for each.
func TestWhoAttestedEachEntry(t *testing.T) {
	testenv.Slow(t)
	const entries = 2000
	w, o := signedLog(t, entries)
	w.commit() // twice for one position
	w.transfer("A", "B", 1)
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer engine.Close()
	all := query(t, engine, "SELECT log_index, covers_from FROM proofs")
	before := w.log.proofsRead.Load()
	got := query(t, engine, "SELECT l.log_index, count(p.node) FROM log l LEFT JOIN proofs p "+
		"ON l.log_index BETWEEN p.covers_from AND p.log_index GROUP BY 1")
	if read := w.log.proofsRead.Load() - before; read > 3*entries {
		t.Errorf("%d certificates read for %d entries", read, entries)
	}
	for i, row := range got {
		index, count := juno.Index(i+1), 0
		for _, p := range all {
			var last, first juno.Index
			if _, err := fmt.Sscanf(p, "%d|%d", &last, &first); err != nil {
				t.Fatal(err)
			}
			if index >= first && index <= last {
				count++
			}
		}
		if want := fmt.Sprintf("%d|%d", index, count); row != want {
			t.Errorf("entry and signers %s, want %s", row, want)
		}
	}
	if n := len(w.log.entries); len(got) != n || got[n-1] != fmt.Sprintf("%d|0", n) {
		t.Errorf("%d rows for %d entries, the last is %s", len(got), n, got[len(got)-1])
	}
	one := query(t, engine, "SELECT node FROM proofs WHERE 99 BETWEEN covers_from AND log_index")
	if len(one) != 1 {
		t.Errorf("entry 99 was attested by %v", one)
	}
}

// BenchmarkStatements runs statements over a million transfers between ten thousand accounts.
func BenchmarkStatements(b *testing.B) {
	const entries, accounts = 1_000_000, 10_000
	w := newWriter()
	o := w.options(b.TempDir())
	o.CacheBytes, o.memTableBytes = cacheBytesDefault, 0
	l := mustOpen(b, o)
	pairs := &randomPairs{state: 1, accounts: accounts}
	for range entries / 1000 {
		batch := make([]juno.Entry, 1000)
		for i := range batch {
			from, to := pairs.pair()
			batch[i] = w.transfer(fmt.Sprintf("a%d", from), fmt.Sprintf("a%d", to), 1)
		}
		mustApply(b, l, batch...)
	}
	engine, err := sql.New(l, sql.Options{})
	if err != nil {
		b.Fatal(err)
	}
	defer engine.Close()
	rng := rand.New(rand.NewSource(1))
	fixed := func(text string) func() string { return func() string { return text } }
	cases := []struct {
		name string
		rows int
		text func() string
	}{
		{"point", 1, func() string {
			return fmt.Sprintf("SELECT balance FROM accounts WHERE name = 'a%d'",
				rng.Intn(accounts))
		}},
		{"as-of", 1, func() string {
			return fmt.Sprintf("SELECT balance FROM accounts AS OF %d WHERE name = 'a%d'",
				entries/2+rng.Intn(entries/2), rng.Intn(accounts))
		}},
		{"log-tail", 10, fixed("SELECT * FROM log ORDER BY log_index DESC LIMIT 10")},
		{"account-tail", 10, func() string {
			return fmt.Sprintf("SELECT * FROM accounts_history WHERE name = 'a%d' "+
				"ORDER BY log_index DESC LIMIT 10", rng.Intn(accounts))
		}},
		{"transfers-of", 1, func() string {
			return fmt.Sprintf("SELECT count(*) FROM transfers WHERE source = 'a%d'",
				rng.Intn(accounts))
		}},
		{"accounts", accounts, fixed("SELECT count(*), sum(balance) FROM accounts")},
		{"scan-transfers", entries, fixed("SELECT count(*) FROM transfers")},
		{
			"group-transfers", entries,
			fixed("SELECT source, sum(amount) FROM transfers GROUP BY source ORDER BY 1 LIMIT 3"),
		},
		{"scan-postings", 2 * entries, fixed("SELECT count(balance_after) FROM postings")},
		{"scan-log", entries, fixed("SELECT count(hash) FROM log")},
	}
	for _, c := range cases {
		b.Run(c.name, func(b *testing.B) {
			for range b.N {
				query(b, engine, c.text())
			}
			b.ReportMetric(float64(c.rows*b.N)/b.Elapsed().Seconds(), "rows/s")
		})
	}
}

// TestScansNarrow: what a scan does not ask for is dropped before SQLite sees it, where the log is
// read in a row, too.
func TestScansNarrow(t *testing.T) {
	w := newWriter()
	l := mustOpen(t, w.options(t.TempDir()))
	for range 20 {
		w.transfer("A", "B", 1)
		w.transfer("B", "C", 1)
	}
	mustApply(t, l, w.log.entries...)
	v, err := l.View(t.Context(), l.Applied())
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()
	all := sql.Range{From: 1, To: l.Applied() + 1}
	for _, c := range []struct {
		scan sql.TransferScan
		want int
	}{
		{sql.TransferScan{Range: all}, 40},
		{sql.TransferScan{Range: all, Source: "B"}, 20},
		{sql.TransferScan{Range: all, Target: "B"}, 20},
		{sql.TransferScan{Range: all, Account: "B"}, 40},
		{sql.TransferScan{Range: all, Account: "A"}, 20},
		{sql.TransferScan{Range: all, Source: "B", Target: "B"}, 0},
	} {
		rows, err := v.Transfers(c.scan)
		if got := countRows(t, rows, err); got != c.want {
			t.Errorf("%+v: %d rows, want %d", c.scan, got, c.want)
		}
	}
	for client, want := range map[string]int{"": 40, "alice": 40, "nobody": 0} {
		rows, err := v.Commands(sql.CommandScan{Range: all, Client: client})
		if got := countRows(t, rows, err); got != want {
			t.Errorf("commands of %q: %d rows, want %d", client, got, want)
		}
	}
}

func countRows[Row any](t *testing.T, rows sql.Cursor[Row], err error) (n int) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	for {
		row, err := rows.Next()
		if err != nil {
			t.Fatal(err)
		}
		if row == nil {
			return n
		}
		n++
	}
}

func TestHistoryOfAnEntryInTwoCurrencies(t *testing.T) {
	d := randomBooks(1, 0)
	d.text("CreateCurrency EUR 2")
	for range 2 {
		d.text(`Post debit "plain" 1 USD, credit "income" 1 USD, ` +
			`debit "plain" 2 EUR, credit "income" 2 EUR`)
	}
	e := newRehearsal(t, d).engine
	for _, order := range []string{"ASC", "DESC"} {
		got := query(t, e, "SELECT currency FROM accounts_history WHERE name = 'plain' AND "+
			"currency IS NOT NULL ORDER BY log_index "+order)
		if want := "EUR USD EUR USD"; strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", order, got, want)
		}
	}
}
