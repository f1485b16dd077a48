package db

import (
	"fmt"
	"strings"
	"testing"

	"juno"
)

// treeWriter returns a log under juno.RulesControls with USD and the account bank.
func treeWriter() *writer {
	w := newBookWriter()
	w.genesis.Contracts = juno.RulesControls
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text("CreateCurrency USD 2")
	w.text(`Open "bank" floor none`)
	return w
}

// applyRest applies the entries that a ledger lacks, and returns the code of the last result.
func applyRest(t testing.TB, l *Ledger, w *writer) juno.Code {
	t.Helper()
	results := mustApply(t, l, w.log.entries[l.Applied():]...)
	return results[len(results)-1].Code
}

// A ledger skips only the accounts that control nothing: while it reads its accounts after a
// restart, once it has read them, and after it has undone an atomic batch.
func TestControlsAreNeverSkipped(t *testing.T) {
	const customers = 1200
	w := treeWriter()
	for i := range customers {
		w.text(`Group { Open "c:%[1]d" kind liability; Open "c:%[1]d:main" }`, i)
		if i%3 > 0 {
			w.text(`SetAccount "c:%d" %s`, i, []string{1: "status frozen", 2: "max 0 USD"}[i%3])
		}
	}
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	applyRest(t, l, w)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = mustOpen(t, o)
	if err := l.Replay(t.Context(), w.log.LastIndex(), nil); err != nil {
		t.Fatal(err)
	}
	const pay = `Post debit "bank" 1 USD, credit "c:%d:main" 1 USD`
	for n := range 300 {
		i := n * 499 % customers
		w.text(pay, i)
		want := []juno.Code{"", juno.CodeStatus, juno.CodeCeiling}[i%3]
		if got := applyRest(t, l, w); got != want {
			t.Fatalf("payment %d, to customer %d: got %q, want %q", n, i, got, want)
		}
	}
	if l.controls.unread != nil {
		t.Errorf("the ledger has not read the accounts from %q on", l.controls.unread)
	}
	w.atomic([]string{`SetAccount "c:0" status frozen`, fmt.Sprintf(pay, 0)})
	if got := applyRest(t, l, w); got != juno.CodeStatus {
		t.Errorf("a batch that freezes and pays: got %q", got)
	}
	// The store does not have these accounts yet when their sum is needed.
	w.text(`Open "new:1"`)
	w.text(`Post debit "bank" 5 USD, credit "new:1" 5 USD`)
	w.text(`Open "new" kind liability max 5 USD`)
	w.text(`Post debit "bank" 1 USD, credit "new:1" 1 USD`)
	if got := applyRest(t, l, w); got != juno.CodeCeiling {
		t.Errorf("a payment beyond a new max: got %q", got)
	}
}

func TestTreesInSQL(t *testing.T) {
	w := treeWriter()
	w.text("CreateCurrency EUR 2")
	w.text("Price 2020-01-01 EUR 2 USD")
	w.text(`Open "loan:1" kind asset min 0 USD max 500 USD`)
	w.text(`Group { Open "loan:1:a" floor none; Open "loan:10" kind asset floor none }`)
	w.text(`Post date 2020-01-01 debit "loan:1" 1 USD, debit "loan:1:a" 20 USD, ` +
		`debit "loan:10" 300 USD, credit "bank" 321 USD`)
	w.text(`Post date 2020-02-01 debit "loan:1:a" 4 EUR, credit "bank" 4 EUR`)
	w.text(`SetAccount "loan:1" max 600 USD`)
	// None of these has a balance in the currencies of its bounds.
	w.text(`Group { Open "p:1" kind liability max 7 USD min 0 EUR; Open "p:1:a";
		Open "p:2" kind liability max 8 USD; SetAccount "p:2" max none;
		Open "p:3" kind liability max 9 EUR max 3 USD; Open "p:4" kind liability max 4 EUR }`)
	w.text(`Post debit "bank" 2 USD, credit "p:1:a" 1 USD, credit "p:4" 1 USD`)
	w.text(`Post ref "h" pending debit "bank" 2 USD, credit "p:3" 2 USD`)
	l := mustOpen(t, w.options(t.TempDir()))
	applyRest(t, l, w)
	e := mustEngine(t, l)
	for text, want := range map[string]string{
		"* FROM balances('2020-02-01', NULL, 'loan:1')": "loan:1|asset|EUR|4|4;" +
			"loan:1|asset|USD|21|21",
		"book_balance FROM balances('2020-01-31', NULL, 'loan')":                      "321",
		"book_balance FROM balances('2020-02-01', 'USD', 'loan:1')":                   "29",
		"count(*) FROM balances('2020-02-01', NULL, 'loan') WHERE account = 'loan:1'": "0",
		"min, max, floor FROM accounts WHERE name = 'loan:1'":                         "0|600|-600",
		"field, new_value FROM account_changes WHERE field LIKE 'm%' AND account = 'loan:1'": "" +
			"max/USD|500;min/USD|0;max/USD|600",
		"name, currency, coalesce(max, min), pending_credits FROM accounts WHERE name > 'p' AND " +
			"name < 'q'": "p:1|EUR|0|0;p:1|USD|7|0;p:1:a|USD|NULL|0;p:2|NULL|NULL|0;p:3|EUR|9|0;" +
			"p:3|USD|3|2;p:4|EUR|4|0;p:4|USD|NULL|0",
		"count(*) FROM accounts WHERE name LIKE 'p:%'":                    "8",
		"name FROM accounts WHERE name LIKE 'p:%' AND currency = 'EUR'":   "p:1;p:3;p:4",
		"max FROM accounts WHERE name = 'p:1' AND currency = 'USD'":       "7",
		"currency FROM accounts WHERE name = 'p:1'":                       "EUR;USD",
		"count(*) FROM diffs WHERE item = 'terms/loan:1' AND before > ''": "1",
		"min(ok) FROM verify_balances()":                                  "1",
	} {
		if got := strings.Join(query(t, e, "SELECT "+text), ";"); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

func TestStatusIncludesTheAccountsAbove(t *testing.T) {
	w := treeWriter()
	w.text(`Group { Open "c:1"; Open "c:1:a"; Open "c:1:a:x"; Open "c:1:b:y"; Open "c:10";
		Open "c:10:a"; Open "c:2"; Open "c:2:a"; Open "c:2:b" }`)
	w.text(`Group { SetAccount "c:1:a" status blocked; SetAccount "c:1" status frozen;
		SetAccount "c:2:a" status closed; SetAccount "c:2" status blocked }`)
	l := mustOpen(t, w.options(t.TempDir()))
	applyRest(t, l, w)
	e := mustEngine(t, l)
	const limited = `SET STATEMENT scope = '"c:1:a"' FOR `
	for text, want := range map[string]string{
		"SELECT name FROM accounts WHERE status = 'open' LIMIT 3":      "bank;c:10;c:10:a",
		"SELECT name FROM accounts WHERE status = 'frozen'":            "c:1;c:1:a;c:1:a:x;c:1:b:y",
		"SELECT status FROM accounts WHERE name LIKE 'c:2%'":           "blocked;closed;blocked",
		"SELECT status, own_status FROM accounts WHERE name = 'c:1:a'": "frozen|blocked",
		limited + "SELECT status FROM accounts":                        "blocked;blocked",
	} {
		if got := strings.Join(query(t, e, text), ";"); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

// BenchmarkTrees applies and projects payments between 10,000 accounts that are four levels deep.
// Run it with a fixed number: -benchtime 200000x.
func BenchmarkTrees(b *testing.B) {
	const frozen = `Group { Open "bank:eu:x"; SetAccount "bank:eu:x" status frozen }`
	for _, c := range []struct {
		name    string
		rules   uint8
		control string
	}{
		{"rules=7", juno.RulesShares, frozen},
		{"plain", juno.RulesControls, frozen},
		// Each payment leaves or enters this tree of 5,000 accounts.
		{"limited", juno.RulesControls, `SetAccount "bank:eu" max 1000000000 USD`},
	} {
		b.Run(c.name, func(b *testing.B) { benchmarkTrees(b, c.rules, c.control) })
	}
}

func benchmarkTrees(b *testing.B, rules uint8, control string) {
	if b.N == 1 {
		return // the run that only finds out how many to do
	}
	w, pairs := newBookWriter(), &randomPairs{state: 1, accounts: 5_000}
	w.genesis.Contracts = rules
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	o := w.options(b.TempDir())
	o.CacheBytes, o.memTableBytes = cacheBytesDefault, 0
	l, regions := mustOpen(b, o), []string{"eu", "us", "eu"}
	w.text("CreateCurrency USD 2")
	w.text(`Group { Open "bank"; Open "bank:eu" kind liability; Open "bank:us" kind liability }`)
	for i := range 2 * pairs.accounts {
		w.text(`Group { Open "bank:%[1]s:%[2]d"; Open "bank:%[1]s:%[2]d:main" floor none }`,
			regions[i%2], i/2)
	}
	w.text("%s", control)
	if code := applyRest(b, l, w); code != "" {
		b.Fatal(code)
	}
	for i := range b.N {
		from, to := pairs.pair()
		w.text(`Post ref "r%d" debit "bank:%s:%d:main" 1 USD, credit "bank:%s:%d:main" 1 USD`, i,
			regions[i%2], from, regions[i%2+1], to)
	}
	timePayments(b, l, w)
}
