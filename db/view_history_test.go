package db

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	sqlquery "juno/internal/query"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// historyDraw writes books in which everything that the history tables show changes now and then:
// accounts, the guards of accounts and currencies, keys, refunds and pending entries.
type historyDraw struct {
	*writer
	*rand.Rand
	accounts  []string
	bobIssues bool
	// posted and placed name journal entries and pending entries, as a command does.
	posted, placed []string
	n              int // the number of the current command
}

func (d *historyDraw) account() string { return d.accounts[d.IntN(len(d.accounts))] }

func (d *historyDraw) pick(all ...string) string { return all[d.IntN(len(all))] }

// recent returns one of the last names of a list.
func (d *historyDraw) recent(all []string) string {
	return all[len(all)-1-d.IntN(min(len(all), 4))]
}

// name returns the clause that names a new entry, and adds that name to a list.
func (d *historyDraw) name(list *[]string, prefix string) string {
	*list = append(*list, fmt.Sprintf(`"%s%d"`, prefix, d.n))
	return "ref " + (*list)[len(*list)-1]
}

// pair returns a debit and a credit, which may be zero or have the same account.
func (d *historyDraw) pair() string {
	return fmt.Sprintf("debit %q %d %s, credit %q %[2]d %[3]s", d.account(), 2*d.IntN(5),
		d.pick("USD", "USD", "USD", "USD", "GOLD", "TIN"), d.account())
}

func (d *historyDraw) post() string {
	postings := d.pair()
	for d.IntN(3) == 0 {
		postings += ", " + d.pair()
	}
	switch d.IntN(5) {
	case 0:
		return "Post " + postings
	case 1:
		d.posted = append(d.posted, fmt.Sprintf(`id "p%d"`, d.n))
		return fmt.Sprintf(`Post id "p%d" %s`, d.n, postings)
	}
	return fmt.Sprint("Post ", d.name(&d.posted, "r"), " ", postings)
}

func (d *historyDraw) setAccount(name string) string {
	return fmt.Sprintf("SetAccount %q %s", name, d.pick(`tag "risk" "high"`, `tag "risk" ""`,
		`tag "a" "1" tag "z" "2"`, "kind asset", "kind income", "floor none", "floor none",
		"floor -500 USD", "ceiling 9000 GOLD ceiling 9000 USD", "ceiling none"))
}

func (d *historyDraw) pay() {
	switch d.IntN(12) {
	case 0:
		d.text("Group %s { Post %s; %s }", d.name(&d.posted, "g"), d.pair(), d.post())
	case 1: // more balances than are searched one by one
		pairs := make([]string, 16)
		for i := range pairs {
			pairs[i] = d.pair()
		}
		d.text("Group { Post %s }", strings.Join(pairs, "; Post "))
	case 2:
		d.text("transfer(%q->%q->%q, %d USD)", d.account(), d.account(), d.account(), d.IntN(3))
	case 3, 4, 5:
		d.text("Reverse %s %s", d.recent([][]string{d.placed, d.posted}[min(d.IntN(4), 1)]),
			d.pick("", "amount 1 USD"))
	case 6:
		d.text("Reverse %s %s %s", d.recent(d.posted), d.name(&d.posted, "r"),
			d.pick("", "amount 1 USD"))
	default:
		d.text("%s", d.post())
	}
}

func (d *historyDraw) hold() {
	place := fmt.Sprintf(`Post ref "r%d" pending %s %s`, d.n, d.pick("", "", `holder "bob"`,
		"for 1 seconds", "for 1 seconds then capture"),
		d.pick(d.pair(), d.pair(), d.pair()+", "+d.pair()))
	switch d.IntN(8) {
	case 0:
		d.text(`Group { %s; %s "r%d" }`, place, d.pick("Void", "Capture"), d.n)
	case 1:
		d.asBob(`Capture %s of "alice"`, d.recent(d.placed))
	case 2, 3, 4:
		verb, clause, _ := strings.Cut(d.pick("Capture", "Capture force", "Void",
			"Capture amount 1 USD keep", "Adjust amount 3 USD", "Adjust for 2 seconds",
			fmt.Sprintf(`Capture ref "r%d"`, d.n)), " ")
		d.text("%s %s %s", verb, d.recent(d.placed), clause)
	default:
		d.text("%s", place)
		d.name(&d.placed, "r")
	}
}

func (d *historyDraw) administer() {
	switch name := fmt.Sprint("new:", d.n); d.IntN(8) {
	case 0:
		// Only whoever satisfies a named guard may change it.
		d.bobIssues = !d.bobIssues
		if d.bobIssues {
			d.text(`(define-guard! "issuers" (client-guard "bob"))`)
		} else {
			d.asBob(`(define-guard! "issuers" (client-guard "alice"))`)
		}
	case 1:
		d.text(`(rotate-guard! "guarded" %s)`, d.pick(`(any-of (guard-ref "alice"))`, "operators"))
		d.text(`(define-guard! "alice" %s)`, d.pick("operators", `(client-guard "alice")`))
	case 2:
		d.text(`Group { Open %q floor none; %s; %s }`, name, d.setAccount(name), d.setAccount(name))
		d.accounts = append(d.accounts, name)
	case 3: // an open ledger creates the account
		d.text(`Post ref "r%d" %s debit "a:0" 1 USD, credit %q 1 USD`, d.n,
			d.pick("", "pending"), name)
	case 4:
		d.text("CreateAccount %q", name)
	default:
		d.text("%s", d.setAccount(d.account()))
	}
}

// historyBooks returns an open ledger with some rules. Who may issue GOLD
// follows a named guard, and TIN may be issued only during the second third of the entries.
func historyBooks(seed uint64, rules uint8, entries int) *writer {
	d := &historyDraw{writer: newWriter(), Rand: rand.New(rand.NewPCG(seed, 0))}
	d.genesis.Contracts = rules
	d.log = newMemoryLog(juno.Pos{Hash: d.genesis.ID()})
	const millisPerEntry = 40
	third := func(n int) string {
		at := time.UnixMilli(int64(d.time) + int64(n*entries*millisPerEntry/3))
		return at.UTC().Format(time.RFC3339)
	}
	d.text("CreateCurrency USD 2")
	d.text(`(define-guard! "issuers" operators)`)
	d.text(`(define-currency! "GOLD" 2 (guard-ref "issuers"))`)
	d.text(`(define-currency! "TIN" 2 (all-of (after @%s) (before @%s)))`, third(1), third(2))
	d.text(`(define-guard! "alice" operators)`)
	d.text(`(create-account! "guarded" (guard-ref "alice"))`)
	d.text(`AdjustAccount guarded 9000 USD`)
	d.accounts, d.posted, d.placed = []string{"guarded"}, []string{`"no"`}, []string{`"no"`}
	for i := range 24 {
		d.accounts = append(d.accounts, fmt.Sprint([]string{"a:", "a:", "a:", "bob:"}[i%4], i))
		d.text(`Open %q floor none`, d.accounts[i+1])
		d.text(`AdjustAccount %q 99 GOLD`, d.accounts[i+1])
	}
	// Unlike the accounts of Open in an open ledger, these have a floor for "floor none" to lift.
	for _, name := range []string{"mine", "smith"} {
		d.text(`(create-account! %q operators)`, name)
		d.text(`SetAccount %q floor none`, name)
	}
	for ; len(d.log.entries) < entries; d.n++ {
		if d.n == entries/2 {
			d.text(`Post debit "mine" 5 TIN, credit "smith" 5 TIN`)
		}
		d.time += millisPerEntry - 3
		switch kind := d.IntN(20); {
		case kind == 0:
			d.log.append(d.entry(juno.EntryNoop, nil))
		case kind < 4:
			d.administer()
		case kind < 10:
			d.hold()
		default:
			d.pay()
		}
	}
	d.text(`Post debit "smith" 1 TIN, credit "mine" 1 TIN`)
	return d.writer
}

// historyLedger applies books, with column blocks of 64 entries.
func historyLedger(t *testing.T, w *writer) (*Ledger, *sql.Engine) {
	t.Helper()
	l := applyAll(t, mustOpen(t, w.smallBlocks(t.TempDir(), 64)))
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l, mustEngine(t, l)
}

const accountColumns = "name, currency, balance, balance_minor, owner_key, floor, guard, status, " +
	"opened_index, opened_at, updated_index, updated_at, version, kind, book_balance, ceiling, tags"

// pendingAtEntry reads the postings of one pending entry right after a log entry.
const pendingAtEntry = `SELECT %d, reference, h.holder, h.state, h.expires_at, h.log_index, account,
	side, p.currency, iif(h.state = 'pending', p.amount, 0) FROM pending_entries AS OF %[1]d h
	JOIN pending_postings AS OF %[1]d p USING (reference, actor) WHERE reference = '%[2]s'`

// lastPendingChanges has the same columns, from the last change in each log entry.
const lastPendingChanges = `SELECT log_index, reference, holder, state, expires_at, placed_index,
	account, side, currency, amount FROM (SELECT *, max(entry) OVER (PARTITION BY log_index,
	reference) AS last FROM (SELECT * FROM pending_changes %s LIMIT 99999)) WHERE entry = last`

// The state at each entry is read by a statement of its own, which has nothing to carry or keep.
func TestHistoryTablesShowTheStateAtEachEntry(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	t.Parallel()
	for seed, rules := range []uint8{juno.RulesVersion(), juno.RulesJournal} {
		l, e := historyLedger(t, historyBooks(uint64(seed), rules, 450))
		var balances, holds []string
		for i := juno.Index(1); i <= l.Applied(); i++ {
			balances = append(balances, query(t, e, fmt.Sprintf(
				"SELECT %s FROM accounts AS OF %d WHERE updated_index = %[2]d",
				accountColumns, i))...)
			for _, name := range query(t, e, fmt.Sprintf("SELECT name FROM operations WHERE "+
				"log_index = %d AND kind IN ('pending', 'adjust', 'void', 'expire') UNION SELECT "+
				"captures_reference FROM journal WHERE log_index = %[1]d", i)) {
				holds = append(holds, query(t, e, fmt.Sprintf(pendingAtEntry, i, name))...)
			}
		}
		checkRows := func(text string, want []string) {
			t.Helper()
			got := query(t, e, text)
			slices.Sort(got)
			slices.Sort(want)
			for i := range max(len(got), len(want)) {
				if i >= min(len(got), len(want)) || got[i] != want[i] {
					t.Fatalf("rules %d: %s\n got %.999q\nwant %.999q", rules, text, got[i:],
						want[i:])
				}
			}
		}
		for _, order := range []string{"", " ORDER BY log_index DESC"} {
			checkRows("SELECT "+accountColumns+" FROM accounts_history WHERE version > 0"+order,
				balances)
			checkRows(fmt.Sprintf(lastPendingChanges, order), holds)
		}
		checkQueries(t, e, []queryCase{
			{"SELECT count(*) FROM (SELECT delta - balance + lag(balance, 1, 0) OVER (PARTITION " +
				"BY name, currency ORDER BY log_index) AS d FROM accounts_history) " +
				"WHERE d <> 0", "0"},
			// The guards have let some accounts go without a floor, and at other times not.
			{"SELECT currency FROM accounts_history WHERE currency IN ('GOLD', 'TIN') GROUP BY 1 " +
				"HAVING count(*) > count(floor) AND max(floor) = 0", "GOLD;TIN"},
		})
	}
}

// historyQueries have $t for AS OF.
const historyQueries = `SELECT * FROM accounts_history $t
SELECT * FROM accounts_history $t ORDER BY log_index DESC
SELECT * FROM accounts_history $t WHERE log_index > 200
SELECT name, currency, balance, version, change FROM accounts_history $t
SELECT name, delta, kind, updated_at FROM accounts_history $t ORDER BY log_index DESC
SELECT * FROM accounts_history $t WHERE name >= 'new:1' AND name < 'new:2'
SELECT * FROM accounts_history $t WHERE name LIKE 'BOB:1%' ORDER BY log_index DESC
SELECT name, floor, owner_key, updated_at FROM accounts_history $t WHERE name = 'bob:3'
SELECT name, owner_key, guard FROM accounts_history $t WHERE name = 'guarded'
SELECT log_index, account, balance_after FROM postings $t
SELECT log_index, account, balance_after FROM postings $t WHERE log_index > 40
SELECT *, refunded_currency FROM journal $t
SELECT log_index, captures_reference, captures_actor FROM journal $t
SELECT log_index, refunded, reversed_by FROM journal $t ORDER BY log_index DESC
SELECT * FROM pending_changes $t
SELECT * FROM pending_changes $t WHERE log_index > 300
SELECT * FROM account_changes $t
SELECT * FROM account_changes $t ORDER BY log_index DESC
SELECT log_index, kind, body FROM commands $t
SELECT log_index, term, kind, bytes, committed_at FROM log $t`

const uncommittedHistory = `Group { SetAccount "bob:3" kind expense; Open "bob:u" floor none; ` +
	`Post ref "u" debit "bob:u" 2 USD, credit "bob:3" 2 USD; Reverse "u" amount 1 USD; ` +
	`Post ref "uh" pending debit "bob:u" 1 USD, credit "a:0" 1 USD; Void "uh" }`

// checkHistoryQueries compares the scans of blocks and indexes with scans of the log: at the head,
// at an earlier entry, in a transaction, and for a limited reader.
func checkHistoryQueries(t *testing.T, l *Ledger) {
	t.Helper()
	e := mustEngine(t, tunedLedger{l, eagerLimits})
	bob, err := scope.New([]string{"bob", "new"})
	if err != nil {
		t.Fatal(err)
	}
	limited := scope.With(t.Context(), bob)
	earlier := fmt.Sprint("AS OF ", l.Applied()-99)
	for pattern := range strings.Lines(historyQueries) {
		for i, c := range []struct {
			ctx            context.Context
			moment, writes string
		}{
			{t.Context(), "", ""},
			{t.Context(), earlier, ""},
			{t.Context(), "", uncommittedHistory},
			{limited, "", ""},
			{limited, earlier, ""},
		} {
			ask := func(fromLog bool) []string {
				text := strings.ReplaceAll(pattern, "$t", c.moment)
				q := sqlquery.Request{FromLog: fromLog, Query: juno.Query{Text: text}}.Encode()
				if c.writes != "" {
					q = attach(q, "alice", c.writes)
				}
				return strings.Split(rowsOfQuery(c.ctx, t, e, q), "\n")
			}
			got, want := ask(false), ask(true)
			if i == 0 && len(want) < 3 {
				t.Errorf("%shas only the rows %q", pattern, want)
			}
			for n := range got { // both end with an empty text
				if got[n] != want[n] {
					t.Fatalf("%scase %d, row %d\n got %s\nwant %s", pattern, i, n, got[n], want[n])
				}
			}
		}
	}
}

func TestHistoryTablesAgreeWithTheLog(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	for seed := range uint64(2) {
		l, e := historyLedger(t, historyBooks(2+seed, juno.RulesVersion()-2*uint8(seed), 1200))
		checkHistoryQueries(t, l)
		checkQueries(t, e, []queryCase{
			{"SELECT count(*) > 0 FROM journal WHERE captures_actor <> actor", "1"},
			{"SELECT count(DISTINCT event) >= 5 FROM pending_changes", "1"},
			{"SELECT count(*) > 3 FROM journal WHERE refunded > 0 AND reversed_by IS NULL", "1"},
		})
		checkSame(t, e, "SELECT * FROM entry_references",
			"SELECT * FROM entry_references WHERE postings IS NOT '?'")
	}
}

// The settings of an account are the newest values of its fields.
func TestAccountChangesAddUpToTheAccounts(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	_, e := historyLedger(t, historyBooks(9, juno.RulesVersion(), 700))
	const newest = "SELECT account, new_value FROM (SELECT *, row_number() OVER (PARTITION BY " +
		"account, field ORDER BY log_index DESC, step DESC) AS n FROM account_changes) " +
		"WHERE n = 1 AND new_value IS NOT NULL AND field = '%s' ORDER BY 1"
	const shown = "SELECT DISTINCT name, %s FROM accounts WHERE opened_index > 0 AND " +
		"%[1]s IS NOT NULL ORDER BY 1"
	for field, column := range map[string]string{
		"kind": "kind", "status": "status", "tag/risk": "(tags ->> 'risk')",
		"tag/z": "(tags ->> 'z')",
	} {
		checkSame(t, e, fmt.Sprintf(newest, field), fmt.Sprintf(shown, column))
	}
	checkQueries(t, e, []queryCase{{
		"SELECT count(*) FROM (SELECT *, lag(new_value) OVER (PARTITION BY account, field " +
			"ORDER BY log_index, step) AS was FROM account_changes) WHERE old_value IS NOT was",
		"0",
	}})
}

// With little memory, a scan drops what it has kept, and must then look it up again.
func TestHistoryScansWithLittleMemory(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const accounts = 1000
	w := newWriter()
	w.genesis.Contracts = juno.RulesVersion()
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	for _, format := range []string{
		`Post ref "h%d" pending debit "a%[1]d" 1 XXX, credit "b" 1 XXX`,
		`Post debit "a%d" 2 XXX, credit "b" 2 XXX`, `Capture "h%d"`,
	} {
		for i := range accounts {
			w.text(format, i)
		}
	}
	l, _ := historyLedger(t, w)
	scan := func(bytesMax int64) (all []string) {
		var a budget.Account
		a.Begin(nil, bytesMax, nil)
		defer a.End()
		a.Add(4 << 20) // from a quarter of its limit on, a statement has no memory to spare
		v := l.views.NewView(budget.WithAccount(t.Context(), &a), l.Applied())
		r := sql.Range{From: 1, To: l.Applied() + 1}
		balances, errBalances := v.AccountChanges(sql.AccountChangeScan{Range: r})
		holds, errHolds := v.PendingChanges(r, "", "")
		fields, errFields := v.FieldChanges(r, "")
		all = slices.Concat(rowTexts(t, balances, errBalances), rowTexts(t, holds, errHolds),
			rowTexts(t, fields, errFields))
		v.Close()
		if left := a.Bytes() - 4<<20; left != 0 {
			t.Errorf("%d bytes stay counted", left)
		}
		return all
	}
	if got, want := scan(8<<20), scan(1<<30); len(want) < 9*accounts || !slices.Equal(got, want) {
		t.Errorf("the %d rows with little memory differ from the %d others", len(got), len(want))
	}
}

func rowTexts[Row any](t *testing.T, rows sql.Cursor[Row], err error) (all []string) {
	t.Helper()
	err = books.ForEach(rows, err, func(row *Row) error {
		all = append(all, fmt.Sprint(*row))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// Column blocks and indexes give these rows, so the log is read for few of them.
func TestHistoryScansReadLittleOfTheLog(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	const entries = 9000
	l, e, log := countedLedger(t, rareBooks(t, entries))
	query(t, e, "SELECT count(*) FROM postings") // builds the blocks
	l.columns.stop()
	for _, text := range []string{
		"SELECT * FROM accounts_history",
		"SELECT * FROM accounts_history ORDER BY log_index DESC",
		"SELECT * FROM accounts_history WHERE log_index BETWEEN 3000 AND 3999",
		"SELECT * FROM accounts_history WHERE name LIKE 'n1%'",
		"SELECT * FROM journal",
	} {
		if n := entriesRead(t, e, &log.readLog, text, false); n > entries/30 {
			t.Errorf("%s reads %d entries", text, n)
		}
	}
}
