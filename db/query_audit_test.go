package db

import (
	"context"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/bench/audit"
	sqlquery "juno/internal/query"
	"juno/internal/query/reading"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

var (
	auditLedgers = flag.Int("audit-ledgers", 2, "ledgers of the tests of the fast paths")
	auditQueries = flag.Int("audit-queries", 1120, "generated queries of each of them")
	auditSeed    = flag.Int64("audit-seed", 0, "seed of the first of them")
)

var eagerLimits = vector.Eager

// comparedEngines are one with the fast paths, and one that only looks up rows in the log. They
// must agree in order and errors too, which the reference executor cannot judge.
type comparedEngines struct {
	fast, plain *sql.Engine
	// ignored matches the parts of an outcome that may differ. It may be nil.
	ignored *regexp.Regexp
}

// comparisonWarning matches the warnings that depend on which rows are compared, and so on the
// method of a join, or on whether a sort follows an index.
var comparisonWarning = regexp.MustCompile(
	`(amounts in \w+ and \w+ are [a-z ]+ without|numbers are sorted as texts).*\n`)

var joinOrPage = regexp.MustCompile(` t[12]|reference (>|DESC)`)

// tunedLedger gives its engines other limits.
type tunedLedger struct {
	*Ledger
	limits vector.Limits
}

func (l tunedLedger) Limits() vector.Limits { return l.limits }

func newComparedEngines(t *testing.T, l *Ledger, limits vector.Limits) comparedEngines {
	never := vector.Limits{EntriesMin: 1 << 40, EntriesPerRow: 1, EntriesPerLookup: 1}
	return comparedEngines{
		fast: mustEngine(t, tunedLedger{l, limits}), plain: mustEngine(t, tunedLedger{l, never}),
	}
}

// outcome returns all that a client sees of a statement.
func outcome(ctx context.Context, e *sql.Engine, q juno.Query) (string, error) {
	rows, err := e.Query(ctx, q)
	if err != nil {
		return err.Error(), err
	}
	defer rows.Close()
	var b strings.Builder
	for row, more := rows.Next(); more; row, more = rows.Next() {
		for _, v := range row {
			fmt.Fprintf(&b, "%q|", reading.AppendCell(nil, &v))
		}
		b.WriteByte('\n')
	}
	more := sqlquery.Wrap(rows)
	for _, warning := range more.Warnings() {
		// Whether any row reaches a NOT IN depends on the order of the conditions.
		if !strings.HasPrefix(warning, "NOT IN") {
			fmt.Fprintln(&b, warning)
		}
	}
	return fmt.Sprint(&b, more.Lacks(), rows.Err()), rows.Err()
}

// check compares the rows, their order and the error of a statement, which it returns. With writes
// it is a statement of a transaction.
func (e comparedEngines) check(ctx context.Context, t *testing.T, text, writes string) error {
	t.Helper()
	fast := juno.Query{Text: text}
	plain := sqlquery.Request{Query: fast, FromLog: true}.Encode()
	if writes != "" {
		fast = attach(fast, "alice", writes)
		plain = attach(plain, "alice", writes)
	}
	got, _ := outcome(ctx, e.fast, fast)
	want, err := outcome(ctx, e.plain, plain)
	reference.Check(ctx, t, e.fast, fast, reference.Large)
	if joinOrPage.MatchString(text) {
		e.ignored = comparisonWarning
	}
	if e.ignored != nil {
		got, want = e.ignored.ReplaceAllString(got, ""), e.ignored.ReplaceAllString(want, "")
	}
	if got != want {
		for line := range strings.Lines(got) { // to show the first rows that differ
			if !strings.HasPrefix(want, line) {
				break
			}
			got, want = got[len(line):], want[len(line):]
		}
		t.Errorf("%s\nwrites %q, scope %v\n got %.700s\nwant %.700s", text, writes, scope.From(ctx),
			got, want)
	}
	return err
}

var aliasedTable = regexp.MustCompile(`\b(postings|journal|journal_tags|accounts|commands) (\w)\b`)

// eagerEngines returns those that take all fast paths, and those that compute no fragments, which
// leaves more to row filters and hash tables. Two more have so little memory for both that many
// fragments give up, and hash tables spill.
func eagerEngines(t *testing.T, l *Ledger) []comparedEngines {
	rows := eagerLimits
	rows.EntriesMin = 1 << 40
	all := []comparedEngines{
		newComparedEngines(t, l, eagerLimits), newComparedEngines(t, l, rows),
	}
	for _, bytes := range []int64{16 << 10, 160 << 10} {
		tight := eagerLimits
		tight.BytesMax = bytes
		fast, err := sql.New(tunedLedger{l, tight}, sql.Options{Disk: folderDisk(t.TempDir())})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { fast.Close() })
		all = append(all, comparedEngines{fast: fast, plain: all[0].plain})
	}
	return all
}

type folderDisk string

func (folderDisk) FreeBytes() (int64, error) { return 1 << 40, nil }

func (d folderDisk) Create() (sql.DiskFile, error) {
	f, err := os.CreateTemp(string(d), "")
	if err != nil {
		return nil, err
	}
	return f, os.Remove(f.Name())
}

// auditBooks returns books under the newest rules if the seed is odd.
func auditBooks(seed int64, entries int) *writer {
	w := newBookWriter()
	if seed%2 == 1 {
		w.genesis.Contracts = juno.RulesVersion()
		w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	}
	books := audit.Books{Seed: uint64(seed), Entries: entries, Holds: seed%2 == 1}
	for _, text := range books.Commands() {
		w.text("%s", text)
	}
	w.text(`Tag "inv-0000000" "cc" "a \"b\""`)
	return w
}

// checkAudit compares audit queries with and without the fast paths, over books of 300 entries.
func checkAudit(t *testing.T, l *Ledger, seed int64, n int) {
	t.Helper()
	prefix := sqlquery.Settings{Dialect: juno.DialectPostgres}.Prefix()
	engines, rng := eagerEngines(t, l), rand.New(rand.NewSource(seed))
	for _, q := range (audit.Books{Entries: 300}).Queries(uint64(seed), n) {
		ctx, writes := someReader(t.Context(), rng)
		text := prefix + q.Text
		if rng.Intn(4) == 0 {
			text = aliasedTable.ReplaceAllStringFunc(text, func(table string) string {
				moment := fmt.Sprintf(" AS OF %d ", 200+rng.Intn(150))
				return strings.Replace(table, " ", moment, 1)
			})
		}
		err := engines[rng.Intn(6)%len(engines)].check(ctx, t, text, writes)
		// A limited reader may lack the account of a statement.
		if err != nil && l.views.FirstEntry() == 1 &&
			(q.Shape != "statement" || !scope.From(ctx).Limited()) {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestFastPathsKeepRows(t *testing.T) {
	testenv.Slow(t)
	for seed := *auditSeed; seed < *auditSeed+int64(*auditLedgers); seed++ {
		w := auditBooks(seed, 300)
		l := mustOpen(t, w.smallBlocks(t.TempDir(), []int{40, 7, 150, 23, 1000}[seed%5]))
		mustApply(t, l, w.log.entries...)
		checkAudit(t, l, seed, testenv.Size(t, *auditQueries/10, *auditQueries))
	}
}

// Each statement sees the reversals up to its own index.
func TestFastPathsKeepReversedRows(t *testing.T) {
	w := auditBooks(1, 300)
	const postings = `debit "expenses:e01" 1 USD, credit "assets:bank:0" 1 USD`
	w.text(`Post ref "exp" %s`, postings)
	for i := range 12 {
		w.text(`Group ref "g%d" { Post ref "m%[1]d" %s; Post %[2]s }`, i, postings)
		w.text(`Reverse "%c%d"`, "gm"[i%2], i)
	}
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 40))
	e := newComparedEngines(t, l, eagerLimits)
	for entries := range slices.Chunk(w.log.entries, 23) {
		mustApply(t, l, entries...)
		for _, text := range []string{
			"SELECT log_index, entry, reversed_by FROM journal WHERE reversed_by IS NOT NULL",
			fmt.Sprint("SELECT reversed_by FROM journal AS OF ", l.Head().Index-9),
		} {
			if err := e.check(t.Context(), t, text, ""); err != nil {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
	const text = "SELECT reference, entry FROM journal WHERE reversed_by IS NOT NULL"
	if err := e.check(t.Context(), t, text, `Reverse "exp"`); err != nil {
		t.Error(err)
	}
	if got := query(t, e.fast, text); len(got) < 18 {
		t.Errorf("reversed are only %q", got)
	}
}

// archivedLog has dropped its first entries, and reads them as from an archive.
type archivedLog struct {
	*memoryLog
	start juno.Pos
}

func (p archivedLog) Start() juno.Pos { return p.start }
func (p archivedLog) Archived() bool  { return true }

func TestFastPathsKeepRowsOfShortenedLogs(t *testing.T) {
	testenv.Long(t)
	defer columns.SetBlockEntries(40)()
	const dropped = 90
	for seed := *auditSeed; seed < *auditSeed+int64(*auditLedgers); seed++ {
		w := auditBooks(seed, 300)
		o := w.options(t.TempDir())
		l := mustOpen(t, o)
		mustApply(t, l, w.log.entries...)
		if _, err := l.Checkpoint(t.Context()); err != nil {
			t.Fatal(err)
		}
		for _, log := range []Log{
			archivedLog{w.log, w.log.suffix(dropped).Start()}, w.log.suffix(dropped), nil,
		} {
			if err := l.Close(); err != nil {
				t.Fatal(err)
			}
			if log == nil {
				l = restored(t, w, dropped)
			} else {
				o.Log = log
				l = mustOpen(t, o)
			}
			checkAudit(t, l, seed, 27)
			checkJoins(t, l, seed, 20)
		}
	}
}

// oddQueries are for ledgers with every kind of entry and amount.
var oddQueries = []string{
	"SELECT *, original_tags FROM journal",
	"SELECT * FROM journal WHERE memo LIKE 'm%' OR reverses IS NOT NULL ORDER BY log_index DESC",
	"SELECT log_index, reverses_reference, captures_reference, tags FROM journal WHERE entry < 2",
	"SELECT reference, reversed_by FROM journal",
	"SELECT log_index, entry, reversed_by FROM journal WHERE reversed_by IS NOT NULL",
	"SELECT op FROM transfers WHERE memo REGEXP '(?i)ME' OR memo REGEXP '(?i)ſ'",
	"SELECT a.kind, count(*), count(DISTINCT a.version) FROM postings p JOIN accounts a " +
		"ON a.name = p.account AND a.as_of = p.log_index GROUP BY 1",
	"SELECT reverses_reference, captures_reference, reversed_by FROM journal",
	"SELECT reverses, reversed_by FROM journal",
	"SELECT * FROM accounts_history WHERE name LIKE 'a%'",
	"SELECT log_index, name, currency, version FROM accounts_history",
	"SELECT name, currency, balance, delta, change, log_index, actor, committed_at " +
		"FROM accounts_history",
	"SELECT name, currency, delta FROM accounts_history WHERE log_index < 90 AND name > 'b'",
	"SELECT h.balance, h.delta, h.change, h.log_index FROM accounts a " +
		"CROSS JOIN accounts_history h WHERE h.name = a.name",
	"SELECT h.name, h.balance, j.memo FROM accounts_history h JOIN journal j USING (log_index)",
	"SELECT (SELECT min(k.reference) FROM journal k WHERE k.reference > j.reference) " +
		"FROM journal j",
	"SELECT (SELECT max(p.reference) FROM postings p WHERE p.reference <= j.reference " +
		"AND p.log_index % 3 = j.log_index % 3) FROM journal j",
	"SELECT (SELECT min(reference) FROM postings p WHERE p.op < j.log_index % 4) FROM journal j",
	"SELECT (SELECT p.op || p.account FROM postings p WHERE p.reference < j.reference " +
		"ORDER BY p.reference DESC, p.amount LIMIT 1 OFFSET 2) FROM journal j",
	"SELECT j.log_index, (SELECT k.log_index FROM journal k WHERE k.date = j.date " +
		"ORDER BY k.reference NULLS LAST LIMIT 1) FROM journal j",
	"SELECT * FROM postings WHERE date = (SELECT min(date) FROM journal)",
	"SELECT * FROM journal_tags",
	"SELECT * FROM journal_tags WHERE key = 'k1' AND value >= 'v1' ORDER BY log_index DESC",
	"SELECT log_index, key, value FROM journal_tags WHERE value > '1' ORDER BY log_index DESC",
	"SELECT tags, reverses_reference, captures_reference, count(*) FROM journal GROUP BY 1, 2, 3",
	"SELECT key, value, count(*), max(entry) FROM journal_tags GROUP BY 1, 2",
	"SELECT client, status, error_code, count(*), max(committed_at), sum(log_index) " +
		"FROM commands GROUP BY 1, 2, 3",
	"SELECT * FROM journal WHERE reference > 'p' AND reference < 'r5'",
	"SELECT * FROM postings WHERE account GLOB 'a*' AND reference LIKE 'R1%'",
	"SELECT * FROM postings WHERE account >= 'sys:' AND account < 't'",
	"SELECT op, memo FROM transfers WHERE substr(source, 1, 1) = 'a' AND memo REGEXP '[1-4]'",
	"SELECT op FROM postings WHERE 10 / (amount - 1) > 1 AND memo = 'none'",
	"SELECT op FROM postings WHERE 10 / (balance_after - balance_after) > 1 AND memo = 'none'",
	"SELECT p.op, t.op FROM postings p JOIN transfers t ON t.amount = p.amount * 1.0 " +
		"AND t.currency = p.currency WHERE p.side = 'D' AND p.account = 'plain'",
	"SELECT p.op, (SELECT q.amount FROM postings q WHERE q.account = p.account AND " +
		"q.log_index < p.log_index ORDER BY q.log_index DESC LIMIT 1) FROM postings p",
	"SELECT j.entry, g.* FROM journal j LEFT JOIN journal_tags g ON g.log_index = j.log_index " +
		"AND g.entry = j.entry AND g.value <> '1' WHERE g.key IS NULL OR j.entry = 0",
	"SELECT j.entry, p.op FROM journal j FULL JOIN postings p ON p.reference = j.reference",
	"SELECT t.op, (SELECT c.new_value FROM account_changes c WHERE c.account = t.target AND " +
		"c.log_index <= t.log_index ORDER BY c.log_index DESC, c.step DESC LIMIT 1) " +
		"FROM transfers t",
	"SELECT a.name, p.op FROM accounts a LEFT JOIN postings p ON p.memo = a.name OR p.op = 7",
	"SELECT a.kind, a.currency, count(*), count(a.name), min(a.balance) FROM transfers t " +
		"LEFT JOIN accounts a ON a.name = t.target AND a.balance > 0 GROUP BY 1, 2",
	"SELECT c.client, c.kind, t.currency, count(*) FROM transfers t JOIN commands c " +
		"USING (log_index) GROUP BY ROLLUP (1, 2, 3)",
	"SELECT p.currency, count(*), sum(q.amount) FROM postings p JOIN postings q " +
		"ON q.amount = p.amount AND q.currency = p.currency AND q.log_index > p.log_index " +
		"GROUP BY 1",
	"SELECT count(*) FROM postings WHERE (log_index, entry) IN (SELECT log_index, entry " +
		"FROM journal_tags) AND amount >= " +
		"(SELECT min(amount) FROM transfers WHERE currency = 'USD')",
}

func TestFastPathsKeepOddRows(t *testing.T) {
	testenv.Long(t)
	defer columns.SetBlockEntries(9)()
	rng := rand.New(rand.NewSource(*auditSeed))
	check := func(l *Ledger) {
		e, failed := newComparedEngines(t, l, eagerLimits), 0
		for _, text := range oddQueries {
			ctx, writes := someReader(t.Context(), rng)
			_ = e.check(ctx, t, text, writes) // which compares errors too
			if err := e.check(t.Context(), t, text, ""); err != nil {
				t.Log(text, err)
				failed++
			}
		}
		if failed > 3 { // two divide by zero, and one may ask for what is not held
			t.Errorf("%d statements failed", failed)
		}
	}
	writers := []*writer{pendingBooks()}
	for seed := range int64(*auditLedgers) {
		writers = append(writers, randomMovements(seed+1, 150))
	}
	for _, w := range writers {
		l := mustOpen(t, w.options(t.TempDir()))
		mustApply(t, l, w.log.entries...)
		check(l)
	}
	check(restored(t, writers[1], 41)) // which lacks the entries up to there
}

// Whatever a query joins and filters, it parses few commands.
func TestAuditQueriesReadLittleOfTheLog(t *testing.T) {
	testenv.Slow(t)
	defer columns.SetBlockEntries(512)()
	w := auditBooks(0, 4500)
	l, _, log := countedLedger(t, w)
	limits := vector.LimitsOf(l)
	limits.RowsMin = 32
	e := newComparedEngines(t, l, limits)
	query(t, e.fast, "SELECT count(*) FROM postings") // which waits for the blocks
	const changes = "SELECT (SELECT count(*) FROM account_changes c WHERE c.account = a.name) " +
		"FROM accounts a"
	if n := entriesRead(t, e.fast, &log.readLog, changes, false); n > 50_000 {
		t.Errorf("%s reads %d entries", changes, n)
	}
	for _, c := range []struct {
		text    string
		fromLog bool // only indexes help
	}{
		{"SELECT memo FROM journal WHERE reference LIKE 'INV-00012%'", true},
		{"SELECT op FROM postings WHERE reference BETWEEN 'exp-0001' AND 'exp-00011'", true},
		{"SELECT op FROM postings WHERE account GLOB 'assets:receivable:c000011*'", true},
		{"SELECT memo FROM journal WHERE reference > 'inv' ORDER BY reference LIMIT 20", true},
		{"SELECT reference FROM postings WHERE (reference, op) > ('5', 0) ORDER BY 1 " +
			"LIMIT 9", true},
		{"SELECT (SELECT min(k.reference) FROM journal k WHERE k.reference > j.reference) " +
			"FROM journal j WHERE j.reference LIKE 'INV-00012%'", true},
		{"SELECT (SELECT k.memo FROM journal k WHERE k.reference < j.reference " +
			"ORDER BY k.reference DESC LIMIT 1) FROM journal j " +
			"WHERE j.reference LIKE 'INV-00012%'", true},
		{"SELECT * FROM account_changes WHERE account = 'expenses:e07'", true},
		{"SELECT date FROM journal WHERE memo REGEXP '(?i)travel 1' OR tags LIKE '%p2%'", false},
		{"SELECT reference FROM journal WHERE reversed_by IS NOT NULL", false},
		{"SELECT value, count(*) FROM journal_tags WHERE key = 'cc' GROUP BY 1", false},
		{"SELECT op FROM postings WHERE account = 'assets:bank:0' ORDER BY date LIMIT 5", false},
		{"SELECT j.memo, p.op FROM journal j JOIN postings p USING (log_index, entry)", false},
		{"SELECT p.op FROM postings p JOIN postings q ON q.amount = p.amount AND q.op = 1 " +
			"AND q.currency = p.currency WHERE p.account = 'expenses:e07'", false},
	} {
		if n := entriesRead(t, e.fast, &log.readLog, c.text, c.fromLog); n > 600 {
			t.Errorf("%s reads %d entries", c.text, n)
		}
	}
}

func tightEngine(t *testing.T, l sql.Source) *sql.Engine {
	e, err := sql.New(l, sql.Options{MemoryBytesMax: 8 << 20})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { e.Close() })
	return e
}

func TestLongStatementIsReadInParts(t *testing.T) {
	testenv.Slow(t)
	w := auditBooks(0, 4500)
	for range 2000 { // more than a part, on one date
		w.text(`Post date 2021-06-01 debit "assets:bank:0" 1 USD, credit "assets:bank:1" 1 USD`)
	}
	l, roomy, _ := countedLedger(t, w)
	tight := tightEngine(t, l)
	for _, arguments := range []string{"'assets'", "'assets:bank', '2021-03-01', '2022-11-30'"} {
		text := "SELECT * FROM account_statement(" + arguments + ")"
		if got, want := query(t, tight, text), query(t, roomy, text); !slices.Equal(got, want) {
			t.Errorf("%s: %d lines differ from %d", text, len(got), len(want))
		}
	}
}

func TestReportsOfManyAccountsNeedLittleMemory(t *testing.T) {
	testenv.Slow(t)
	w := newBookWriter()
	w.text("CreateCurrency USD 2")
	w.text(`Open "income" kind income floor none`)
	for i := range 3500 {
		w.text(`Open "assets:c:%d" kind asset floor none`, i)
		w.text(`Post date 2020-%02d-01 debit "assets:c:%d" 1 USD, credit "income" 1 USD`,
			1+i/3000*(i%12), i)
	}
	l, roomy, _ := countedLedger(t, w)
	tight := tightEngine(t, l)
	for _, report := range []string{
		"income_statement_by('month', '2020-01-01', '2020-12-31')",
		"balance_sheet_by('quarter', '2020-01-01', '2020-12-31')",
		"trial_balance_for('2020-03-01', '2020-12-31')",
	} {
		text := "SELECT * FROM " + report
		if got, want := query(t, tight, text), query(t, roomy, text); !slices.Equal(got, want) {
			t.Errorf("%s: %d lines differ from %d", text, len(got), len(want))
		}
	}
}

// Nodes prepare a statement at different lengths of the log, and must join in one order.
func TestPlansDoNotDependOnEarlierRuns(t *testing.T) {
	w := randomBooks(1, 600).writer
	l := mustOpen(t, w.options(t.TempDir()))
	const text = "EXPLAIN SELECT 1 FROM settings s, commands c WHERE c.result || '' > s.name"
	mustApply(t, l, w.log.entries[:8]...)
	early := mustEngine(t, l)
	first := query(t, early, text)
	mustApply(t, l, w.log.entries[8:]...)
	got, want := query(t, early, text), query(t, mustEngine(t, l), text)
	if !slices.Equal(got, want) || !slices.Equal(first, want) {
		t.Errorf("%q at first, then %q; a new engine has %q", first, got, want)
	}
}

func TestRecursiveUnionSpills(t *testing.T) {
	testenv.Slow(t)
	l, _, _ := countedLedger(t, auditBooks(0, 1))
	e, err := sql.New(l, sql.Options{MemoryBytesMax: 8 << 20, Disk: folderDisk(t.TempDir())})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	// Each number leads to the next, and back to one that was spilled long before.
	got := query(t, e, "WITH RECURSIVE r(n, pad) AS (SELECT 0, repeat('x', 500) || 0 UNION "+
		"SELECT m, repeat('x', 500) || m FROM r, LATERAL (VALUES (n + 1), (n / 2)) v(m) "+
		"WHERE m < 30000) SELECT count(*) || ' ' || sum(n) FROM r")
	if want := "30000 449985000"; !strings.Contains(fmt.Sprint(got), want) {
		t.Errorf("got %q, want %s", got, want)
	}
}
