package db

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	sqlquery "juno/internal/query"
	"juno/internal/test/reference"
)

// shop is a ledger for tests of the small queries of an application. It counts what they read.
type shop struct {
	*Ledger
	t      *testing.T
	w      *writer
	log    *readLog
	limits vector.Limits
	engine *sql.Engine
	// blocks counts the reads of column blocks by fragments, journals the scans of the journal, and
	// histories the scans of the history of all accounts.
	blocks, journals, histories atomic.Int64
	wholeReferences             atomic.Int64 // the scans of all references
}

const shopWallets, shopBlockEntries = 20, 64

// newShop returns a ledger with some orders. The bank pays every fourth, and dates mostly grow.
func newShop(t *testing.T, orders int) *shop {
	s := &shop{t: t, w: newBookWriter(), limits: eagerLimits}
	s.w.genesis.Contracts = juno.RulesVersion()
	s.w.log = newMemoryLog(juno.Pos{Hash: s.w.genesis.ID()})
	s.w.text("CreateCurrency USD 2")
	for _, name := range []string{"bank", "sales", "idle"} {
		s.w.text("Open %q floor none", name)
	}
	for i := range shopWallets {
		s.w.text(`Open "w:%d" floor none`, i)
	}
	s.w.text(`Post date 2020-01-01 debit "idle" 1 USD, credit "sales" 1 USD`)
	for i := range orders {
		s.w.text("%s", shopOrder(i))
	}
	s.log = &readLog{memoryLog: s.w.log}
	o := s.w.smallBlocks(t.TempDir(), shopBlockEntries)
	o.Log = s.log
	s.Ledger = mustOpen(t, o)
	mustApply(t, s.Ledger, s.w.log.entries...)
	s.limits.RowsMin = 8
	s.engine = mustEngine(t, s)
	s.settle()
	s.ask("SELECT count(*) FROM postings") // which fills the open block
	return s
}

func shopOrder(i int) string {
	payer, day := "bank", i/4
	if i%4 != 0 {
		payer = fmt.Sprint("w:", i%shopWallets)
	}
	if i%7 == 3 {
		day = max(0, day-3)
	}
	return fmt.Sprintf(`Post ref "r%d" date 2021-%02d-%02d tag "order" "%[1]d" `+
		`debit %[4]q %[5]d USD, credit "sales" %[5]d USD`, i, 1+day/28, 1+day%28, payer, 1+i%9)
}

func (s *shop) commit(text string) {
	s.t.Helper()
	if r := mustApply(s.t, s.Ledger, s.w.text("%s", text))[0]; r.Status != juno.StatusOK {
		s.t.Fatalf("%s: %s", text, r.Message)
	}
	s.settle()
}

// settle finishes the background work, whose reads would otherwise be counted as a query's.
func (s *shop) settle() {
	ctx := s.t.Context()
	if err := errors.Join(s.Flush(ctx), s.columns.Build(ctx, s.Applied()+1)); err != nil {
		s.t.Fatal(err)
	}
}

// Limits implements the optional method of vector.LimitsOf.
func (s *shop) Limits() vector.Limits { return s.limits }

// reads is what one query has read.
type reads struct{ entries, blocks, journals, histories, steps int64 }

func (s *shop) reads() reads {
	return reads{
		s.log.read.Load(), s.blocks.Load(), s.journals.Load(), s.histories.Load(),
		s.views.StepsExecuted(),
	}
}

// measure runs a query, and returns its outcome and what it has read.
func (s *shop) measure(ctx context.Context, q juno.Query) (string, reads) {
	a := s.reads()
	got, _ := outcome(ctx, s.engine, q)
	b := s.reads()
	return got, reads{
		b.entries - a.entries, b.blocks - a.blocks, b.journals - a.journals,
		b.histories - a.histories, b.steps - a.steps,
	}
}

// check is measure, and compares the outcome with a verification's, which uses no block and no
// cache, and with the reference executor's.
func (s *shop) check(ctx context.Context, q juno.Query) (string, reads) {
	s.t.Helper()
	got, n := s.measure(ctx, q)
	r, err := sqlquery.Decode(q)
	if r.FromLog = true; err != nil {
		s.t.Fatal(err)
	}
	if want, _ := outcome(ctx, s.engine, r.Encode()); got != want {
		s.t.Errorf("%s:\n got %.500s\nwant %.500s", q.Text, got, want)
	}
	reference.Check(ctx, s.t, s.engine, q, reference.Small)
	return got, n
}

// ask is check for a query that must have rows.
func (s *shop) ask(text string, args ...juno.Value) reads {
	s.t.Helper()
	got, n := s.check(s.t.Context(), juno.Query{Text: text, Args: juno.Args(args...)})
	if !strings.Contains(got, "|\n") {
		s.t.Errorf("%s has no rows: %s", text, got)
	}
	return n
}

func (s *shop) View(ctx context.Context, at juno.Index) (sql.View, error) {
	v, err := s.Ledger.View(ctx, at)
	if whole, ok := v.(*views.View); ok {
		return shopView{whole, s}, nil
	}
	return v, err
}

type shopView struct {
	*views.View
	s *shop
}

func (v shopView) Journal(r sql.Range, scan books.EntryScan) (sql.Cursor[books.Entry], error) {
	v.s.journals.Add(1)
	return v.View.Journal(r, scan)
}

func (v shopView) AccountChangesFor(
	scan sql.AccountChangeScan, wanted books.ChangeScan,
) (sql.Cursor[sql.AccountChangeRow], error) {
	if scan.Name == "" {
		v.s.histories.Add(1)
	}
	return v.View.AccountChangesFor(scan, wanted)
}

func (v shopView) Columns(t columns.Table, from, to juno.Index) (columns.Scan, error) {
	scan, err := v.View.Columns(t, from, to)
	if scan == nil {
		return nil, err
	}
	return shopScan{scan, v.s}, err
}

type shopScan struct {
	columns.Scan
	s *shop
}

func (c shopScan) NewReader() columns.Reader { return shopReader{c.Scan.NewReader(), c.s} }

type shopReader struct {
	columns.Reader
	s *shop
}

func (r shopReader) Read(block int, set columns.Set) (*columns.Batch, error) {
	r.s.blocks.Add(1)
	return r.Reader.Read(block, set)
}

func TestExtremesAndNewestRowsSkipBlocks(t *testing.T) {
	s := newShop(t, 10*shopBlockEntries)
	const newest = "SELECT reference FROM journal ORDER BY date DESC, log_index DESC LIMIT 5"
	for text, most := range map[string]int64{ // order: each by itself
		newest:                          2,
		"SELECT max(date) FROM journal": 1,
		"SELECT min(committed_at) FROM transfers":                                             1,
		"SELECT min(date), max(date), max(log_index) FROM postings":                           2,
		"SELECT max(date) FROM postings WHERE account = 'bank'":                               1,
		"SELECT max(date) FROM postings WHERE account IN ('bank', 'w:1')":                     1,
		"SELECT account, max(date) FROM postings WHERE account IN ('bank', 'w:1') GROUP BY 1": 2,
	} {
		if n := s.ask(text); n.blocks == 0 || n.blocks > most {
			t.Errorf("%s reads %d blocks, want 1 to %d", text, n.blocks, most)
		}
	}
	// In each of these, a block whose dates are no better can still matter.
	for _, text := range []string{
		"SELECT max(date), count(*) FROM postings",
		"SELECT max(date), max(reference) FROM postings",
		"SELECT max(date), max(date) FILTER (WHERE account = 'idle') FROM postings",
		"SELECT account, max(date) FROM postings GROUP BY 1",
		"SELECT account, max(date) FROM postings WHERE account IN ('bank', 'idle') GROUP BY 1",
		"SELECT account, max(date) FROM postings WHERE account IN ('bank', 'none') GROUP BY 1",
		"SELECT account, max(date) FROM postings WHERE account NOT IN ('bank', 'w:1') GROUP BY 1",
		"SELECT source, max(date) FROM transfers WHERE source IN (target, 'idle') GROUP BY 1",
		"SELECT source, target, max(date) FROM transfers WHERE target = 'sales' GROUP BY 1, 2",
		"SELECT max(date) FROM postings WHERE 100 / (log_index - 900) < 1",
	} {
		if n := s.ask(text); n.blocks < 10 {
			t.Errorf("%s reads only %d blocks", text, n.blocks)
		}
	}
	// The extremes are in the middle of the log, and then at the wrong ends.
	s.commit(`Post date 2030-01-01 debit "bank" 1 USD, credit "w:1" 1 USD`)
	for i := range 2 * shopBlockEntries {
		s.commit(shopOrder(1000 + i))
	}
	s.commit(`Post date 2001-01-01 debit "bank" 1 USD, credit "w:1" 1 USD`)
	s.ask("SELECT min(date), max(date) FROM journal")
	s.ask("SELECT account, min(date) FROM postings WHERE account IN ('bank', 'w:2') GROUP BY 1")
	s.ask(newest)
	s.ask("SELECT reference FROM journal ORDER BY date DESC LIMIT 6") // ties keep the log's order
}

func TestScansAfterAWriteGetASmallBlock(t *testing.T) {
	s := newShop(t, 5)
	var counts []int64
	for i := range 50 {
		s.commit(fmt.Sprintf(`Open "new:%d" floor none`, i))
		s.ask("SELECT count(*) FROM postings")
		s.commit(fmt.Sprintf(`Post debit "new:%d" 0.%d USD, credit "sales" 0.%[2]d USD`, i, i+1))
		n := s.ask("SELECT account, sum(amount) FROM postings GROUP BY 1")
		counts = append(counts, n.blocks)
		s.ask(fmt.Sprintf("SELECT sum(amount) FROM postings AS OF %d", s.Applied()-3))
	}
	if got := fmt.Sprint(counts[:9]); got != "[2 3 4 5 6 7 8 1 2]" {
		t.Errorf("scans read %s blocks, want one more after each payment up to a limit", got)
	}
}

const bankPage = "SELECT log_index, reference, amount, balance_after FROM postings " +
	"WHERE account = 'bank' ORDER BY log_index DESC, op DESC LIMIT 3"

func TestPagesShareTheNewestEntries(t *testing.T) {
	s := newShop(t, 100)
	if n := s.ask(bankPage); n.entries == 0 {
		t.Error("the first page reads no entry")
	}
	// The page has read one entry beyond its limit, and has passed over those of other accounts.
	if shared, _ := s.views.CheckRecent(); shared > 4 {
		t.Errorf("a page of 3 rows has decoded %d entries", shared)
	}
	if n := s.ask(bankPage); n.entries != 0 {
		t.Errorf("the second page reads %d entries", n.entries)
	}
	for _, r := range []sqlquery.Request{{FromLog: true}, {Transit: true}} {
		r.Text = bankPage
		if _, n := s.measure(t.Context(), r.Encode()); n.entries < 3 {
			t.Errorf("%+v reads %d entries", r, n.entries)
		}
	}
	// Three different entries have the next index: those of two transactions, and a committed one.
	for _, i := range []int{200, 204} {
		q := attach(juno.Query{Text: bankPage}, "alice", shopOrder(i))
		if got, n := s.check(t.Context(), q); !strings.Contains(got, fmt.Sprint("r", i)) ||
			n.entries != 0 {
			t.Errorf("a transaction reads %d committed entries, and gets %s", n.entries, got)
		}
	}
	s.commit(shopOrder(208))
	if n := s.ask(bankPage); n.entries != 1 {
		t.Errorf("after a payment the page reads %d entries", n.entries)
	}
	s.commit("Group { " + strings.Repeat(`Post debit "bank" 1 USD, credit "w:1" 1 USD; `, 900) +
		shopOrder(212) + " }")
	s.ask(bankPage)
	if n := s.ask(bankPage); n.entries == 0 {
		t.Error("a large entry is shared")
	}
	before := budget.Cached()
	if err := s.Close(); err != nil || budget.Cached() >= before {
		t.Errorf("%d bytes are cached before Close, %d after: %v", before, budget.Cached(), err)
	}
}

func TestShortStatementsShareOlderEntries(t *testing.T) {
	s := newShop(t, 3)
	s.commit(`Open "old"`)
	opened := s.Applied()
	for i := range 1500 {
		text := `Post debit "bank" 1 USD, credit "w:1" 1 USD`
		if i%20 == 0 && i < 400 {
			text = fmt.Sprintf(`Post ref "old%d" debit "bank" 2 USD, credit "old" 2 USD`, i)
		}
		s.commit(text)
	}
	page := strings.Replace(bankPage, "bank", "old", 1)
	if n := s.ask(page); n.entries < 3 {
		t.Errorf("the first page reads %d entries, want at least 3", n.entries)
	}
	if n := s.ask(page); n.entries != 0 {
		t.Errorf("the second page reads %d entries", n.entries)
	}
	// A view with many lookups shares only its first entries.
	v := s.views.NewView(t.Context(), s.Applied())
	defer v.Close()
	for index := opened + 1; index < opened+400; index++ {
		rows, err := v.Transfers(sql.TransferScan{Range: sql.Range{From: index, To: index + 2}})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := rows.Next(); err != nil {
			t.Fatal(err)
		}
		rows.Close()
	}
	if shared, err := s.views.CheckRecent(); shared < 256 || shared > 256+8 || err != nil {
		t.Errorf("%d entries are shared: %v", shared, err)
	}
}

// Every table that is built from decoded entries leaves them as they were, for every reader.
func TestStatementsDoNotModifySharedEntries(t *testing.T) {
	w := auditBooks(1, 40)
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	e := mustEngine(t, l)
	assets, err := scope.New([]string{"assets"})
	if err != nil {
		t.Fatal(err)
	}
	var readers sync.WaitGroup
	for _, ctx := range []context.Context{t.Context(), scope.With(t.Context(), assets)} {
		readers.Go(func() {
			for _, table := range strings.Fields("transfers postings journal journal_tags events " +
				"operations diffs accounts_history account_changes pending_changes") {
				text := fmt.Sprintf("SELECT t.* FROM generate_series(1, %d) s CROSS JOIN %s t "+
					"ON t.log_index = s.value", l.Applied(), table)
				first, _ := outcome(ctx, e, juno.Query{Text: text})
				if again, _ := outcome(ctx, e, juno.Query{Text: text}); again != first {
					t.Errorf("%s has other rows the second time", text)
				}
			}
		})
	}
	readers.Wait()
	if shared, err := l.views.CheckRecent(); shared < 40 || err != nil {
		t.Errorf("%d entries are shared: %v", shared, err)
	}
}

func TestLookupsExtendOneIndexOfTheNewestEntries(t *testing.T) {
	s := newShop(t, 220)
	byTag := func(order int, past string) reads {
		return s.ask(fmt.Sprintf("SELECT log_index FROM journal_tags %s "+
			"WHERE key = 'order' AND value = '%d'", past, order))
	}
	if n := byTag(0, ""); n.entries < 220 {
		t.Errorf("the first lookup reads %d entries", n.entries)
	}
	for i := 220; i < 240; i++ { // an index block ends among these
		s.commit(shopOrder(i))
		if n := byTag(i, ""); n.entries > 2 {
			t.Errorf("the lookup of order %d reads %d entries", i, n.entries)
		}
		byTag(5, "AS OF 100")
		s.ask("SELECT * FROM balances('2021-02-25')") // which reads the shifts of the same index
	}
	r := sqlquery.Request{FromLog: true}
	r.Text = "SELECT count(*) FROM journal_tags WHERE key = 'order' AND value = 'none'"
	if _, n := s.measure(t.Context(), r.Encode()); n.entries == 0 {
		t.Error("a verification uses the shared index")
	}
}

// A page of a few rows is read from the log, since that costs less than decoding a column block.
func TestKeysetsAndOptionalFiltersPassOnTheirLimit(t *testing.T) {
	s := newShop(t, 100)
	for condition, want := range map[string]bool{ // order: each by itself
		"(log_index, op) < (90, 1)":            true,
		"($1 IS NULL OR account = $1)":         true,
		"($2 IS NULL OR account = $2)":         true,
		"(op, log_index) < (1, 90)":            false,
		"($1 IS NULL OR side = 'D')":           false,
		"($1 IS NULL OR tags->>'order' = '7')": false,
	} {
		text := "SELECT op, $1, $2 FROM postings WHERE " + condition +
			" ORDER BY log_index DESC LIMIT 2"
		args := []juno.Value{juno.TextValue("bank"), {}}
		s.ask(text, args...)
		explain := juno.Query{Text: "EXPLAIN " + text, Args: juno.Args(args...)}
		plan, _ := answerOf(t, s.engine, explain)
		if strings.Contains(plan, "limit") != want {
			t.Errorf("%s has the plan %s", text, plan)
		}
	}
}

func TestOptionalFiltersNarrowScans(t *testing.T) {
	s := newShop(t, 300)
	idle := juno.TextValue("idle")
	for _, c := range []struct {
		text, bound string
		given       juno.Value
	}{
		{"postings WHERE $1 IS NULL OR account = $1", "account=", idle},
		{"postings WHERE log_index < $1 OR $1 IS NULL", "log_index<", juno.IntegerValue(30)},
		{"transfers WHERE $1 IS NULL OR source = $1 OR target = $1", "target=", idle},
		{"journal WHERE $1 IS NULL OR tags->>'order' = $1", "'order'=", juno.TextValue("7")},
		{"accounts WHERE $1 IS NULL OR name = $1", "name=", idle},
		// A lookup by name has another order, and the other two conditions allow further rows.
		{"accounts_history WHERE $1 IS NULL OR name = $1", "", idle},
		{"postings WHERE $1 IS NOT NULL OR account = $1", "", idle},
		{"postings WHERE $1 IS NULL OR account = $1 OR amount = 9", "", idle},
	} {
		text := "SELECT * FROM " + c.text
		for _, v := range []juno.Value{c.given, {}} {
			q := juno.Query{Text: text, Args: juno.Args(v)}
			s.check(t.Context(), q)
			q.Text = "EXPLAIN " + text
			plan, _ := answerOf(t, s.engine, q)
			want := c.bound != "" && v.Kind != juno.Null
			if strings.ContainsAny(plan, "=<>") != want ||
				want && !strings.Contains(plan, c.bound) {
				t.Errorf("%s with %v has the plan %s", text, v, plan)
			}
		}
	}
	n := s.ask("SELECT count(*) FROM postings WHERE $1 IS NULL OR account = $1", idle)
	if n.entries > 1 || n.blocks > 0 {
		t.Errorf("one posting is counted by reading %+v", n)
	}
}

// A condition that names missing entries is refused, but an optional filter only gets a warning.
func TestOptionalFiltersAreNotRefusedForMissingEntries(t *testing.T) {
	w := auditBooks(1, 20)
	log := &droppingLog{memoryLog: w.log}
	o := w.options(t.TempDir())
	o.Log = log
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	log.start.Store(new(w.log.suffix(l.Applied() - 10).Start()))
	e := mustEngine(t, l)
	for _, condition := range []string{"log_index > 2", "committed_at > '1970-01-01'"} {
		q := juno.Query{Text: "SELECT count(*) FROM postings WHERE " + condition}
		if got, err := outcome(t.Context(), e, q); err == nil {
			t.Errorf("%s: %s", q.Text, got)
		}
		q.Text, q.Args = q.Text+" OR $1 IS NULL", juno.Args(juno.IntegerValue(1))
		if _, err := outcome(t.Context(), e, q); err != nil {
			t.Errorf("%s: %v", q.Text, err)
		}
	}
}

func TestTagsOfPaymentsUseTheIndexAndTheBlocks(t *testing.T) {
	s := newShop(t, 300)
	s.commit(`Tag "r7" "order" "moved"`)
	s.commit(`Group { ` + shopOrder(400) + `; Post debit "bank" 1 USD, credit "w:1" 1 USD; ` +
		shopOrder(401) + ` }`)
	s.ask("SELECT count(*) FROM postings") // which fills the open block
	sales, err := scope.New([]string{"sales"})
	if err != nil {
		t.Fatal(err)
	}
	for _, table := range []string{"transfers", "postings", "journal"} {
		from := "SELECT log_index, entry, tags FROM " + table
		s.ask(from + " WHERE tags->>'order' = '1'") // which indexes the newest entries
		for _, value := range []string{"8", "moved", "401"} {
			n := s.ask(from+" WHERE tags->>'order' = $1", juno.TextValue(value))
			if n.entries > 2 || n.blocks > 0 || n.journals > 1 {
				t.Errorf("the order %s of %s is found by reading %+v", value, table, n)
			}
		}
		for _, rest := range []string{"", " ORDER BY log_index DESC", " WHERE log_index % 50 = 0"} {
			if n := s.ask(from + rest); n.journals > 4 || n.entries > 4 {
				t.Errorf("%s reads %+v", from+rest, n)
			}
			s.check(scope.With(t.Context(), sales), juno.Query{Text: from + rest})
		}
		for _, condition := range []string{
			"tags->>'order' = '7'", "tags->>'order' = ''", "tags->>'order' = NULL",
			"tags->>'order' = 8", "tags->>'order' = '08' + 0", "tags->>'Order' = '8'",
			"tags->>'order' = 'MOVED' COLLATE NOCASE", "tags->>'order' = '8 ' COLLATE RTRIM",
			"tags->>'order' = x'38'", "tags->>'order' = 8.0",
			"tags->>'order' = substr(reference, 2)", "tags->>'order' = '500'",
		} {
			q := juno.Query{Text: from + " WHERE " + condition}
			s.check(t.Context(), q)
			s.check(scope.With(t.Context(), sales), q)
			s.check(t.Context(), attach(q, "alice", `Tag "r9" "order" "500"`))
			s.check(t.Context(), attach(q, "alice", shopOrder(500)))
		}
	}
}

func TestHistoriesOfManyAccountsAreLookedUp(t *testing.T) {
	s := newShop(t, 600)
	s.limits = vector.LimitsOf(nil)
	s.engine = mustEngine(t, s)
	const lowest = "SELECT (SELECT min(balance) FROM accounts_history h WHERE h.name = a.name)"
	if n := s.ask(lowest + " FROM accounts a"); n.histories != 0 {
		t.Errorf("one lookup for each account scans the whole history %d times", n.histories)
	}
	const repeated = "SELECT count(*) FROM postings p CROSS JOIN accounts_history h " +
		"ON h.name = p.account AND h.balance = p.amount"
	if _, n := s.measure(t.Context(), juno.Query{Text: repeated}); n.histories != 1 {
		t.Errorf("a lookup for each posting scans the whole history %d times", n.histories)
	}
}

func TestQueriesOfATransactionReuseItsWrites(t *testing.T) {
	s := newShop(t, 8)
	w := sqlquery.Writes{Client: "alice", Time: 4e12}
	ctx := t.Context()
	check := func(when string, steps int64) string {
		t.Helper()
		got, n := s.check(ctx, w.Attach(juno.Query{Text: "SELECT reference, date, account, " +
			"balance_after, tags, (SELECT count(*) FROM pending_entries WHERE source = account), " +
			"(SELECT count(*) FROM journal WHERE reversed_by IS NOT NULL) FROM postings"}))
		if n.steps != steps {
			t.Errorf("%s: %d steps were executed, want %d: %s", when, n.steps, steps, got)
		}
		return got
	}
	add := func(command string) { w.Steps = append(w.Steps, sqlquery.Step{Command: command}) }
	for _, command := range []string{
		shopOrder(20), `Post ref "h" pending debit "bank" 5 USD, credit "sales" 5 USD`,
		`Reverse "r20"`, `Tag "r1" "a" "b"`, `Capture "h"`, shopOrder(20), shopOrder(21),
	} {
		add(command)
		check(command, int64(len(w.Steps)))
		check("again", 0)
	}
	add(`Post debit "nobody" 1 USD, credit "sales" 1 USD`)
	if got := check("with a refused command", 8); !strings.Contains(got, "nobody") {
		t.Errorf("the refusal is %s", got)
	}
	w.Steps = w.Steps[:7]
	check("after the refusal", 0)
	w.Steps = w.Steps[:3]
	check("after a rollback to a savepoint", 3)
	w.Steps[0].Command = strings.Replace(shopOrder(20), "bank", "idle", 1)
	check("with another first step", 3)
	s.commit(shopOrder(24))
	check("at a later head", 3)
	w.Time += 48 * 3600 * 1000
	check("at another time", 3)
	sales, err := scope.New([]string{"sales"})
	if err != nil {
		t.Fatal(err)
	}
	ctx = scope.With(ctx, sales.For("alice"))
	check("for a reader who may not debit the account", 3)
	// These complete an index block, whose records each statement adds to its own copy.
	ctx = t.Context()
	for i := range 256 {
		add(shopOrder(100 + i))
	}
	for i, want := range []int64{int64(len(w.Steps)), 0, 0} {
		q := juno.Query{Text: "SELECT count(*) FROM journal WHERE tags->>'order' = '101'"}
		if _, n := s.check(ctx, w.Attach(q)); n.steps != want {
			t.Errorf("query %d executes %d steps, want %d", i, n.steps, want)
		}
	}
}

// Trials read accounts, currencies and rules through the cache of balances.
func TestTrialsSeeChangesOfCachedElements(t *testing.T) {
	s := newShop(t, 0)
	const pay = `Post debit "w:1" 1 EUR, credit "late" 1 EUR`
	var heads []juno.Index
	var outcomes []string
	try := func(at juno.Index) string {
		got, _ := s.check(t.Context(),
			attach(juno.Query{Text: "SELECT 1", At: at}, "alice", pay))
		return got
	}
	for _, change := range []string{
		`Open "other"`, "CreateCurrency EUR 2", `Open "late"`, `SetAccount "w:1" status frozen`,
	} {
		s.commit(change)
		got := try(0)
		if n := len(outcomes); n > 0 && got == outcomes[n-1] {
			t.Errorf("after %s the outcome is still %s", change, got)
		}
		heads, outcomes = append(heads, s.Applied()), append(outcomes, got)
	}
	for i, at := range heads {
		if got := try(at); got != outcomes[i] {
			t.Errorf("at entry %d: got %s, want %s", at, got, outcomes[i])
		}
	}
}
