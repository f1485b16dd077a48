package db

import (
	"context"
	"fmt"
	"math"
	"math/rand"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/internal/command/cost"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// checkForReaders compares each statement with and without the fast paths: in both dialects, and
// for limited readers and in transactions too. A plain reader must get no error.
func checkForReaders(t *testing.T, l *Ledger, texts ...string) {
	t.Helper()
	engines, rng := eagerEngines(t, l), rand.New(rand.NewSource(*auditSeed))
	for _, text := range texts {
		if err := engines[0].check(t.Context(), t, text, ""); err != nil {
			t.Errorf("%s: %v", text, err)
		}
		for _, dialect := range []string{"juno", "postgres"} {
			ctx, writes := someReader(t.Context(), rng)
			text := fmt.Sprintf("SET STATEMENT dialect = '%s' FOR %s", dialect, text)
			_ = engines[rng.Intn(len(engines))].check(ctx, t, text, writes) // which compares errors
		}
	}
}

// smallBooks returns a ledger of 300 journal entries in many column blocks.
func smallBooks(t *testing.T) *Ledger {
	w := auditBooks(1, 300)
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 40))
	mustApply(t, l, w.log.entries...)
	return l
}

func TestCorrelatedGroupsKeepRows(t *testing.T) {
	testenv.Slow(t)
	const own = " FROM postings p WHERE p.account = a.name"
	var texts []string
	for _, subquery := range []string{
		"SELECT max(log_index)" + own,
		"SELECT count(*)" + own + " AND p.side = 'D'",
		"SELECT min(date)" + own + " HAVING count(*) > 3",
		"SELECT sum(amount)" + own + " AND p.currency = a.currency",
		"SELECT count(*) + length(a.name) FROM postings AS OF 250 p WHERE p.account = a.name",
		"SELECT max(p.amount + a.balance)" + own + " AND p.currency = a.currency",
		"SELECT max(memo) FROM transfers p WHERE p.target = nullif(a.name, 'liabilities:tax')",
		"SELECT count(*) FROM transfers p WHERE p.currency = a.currency",
		// This sum fails only for an account that the outer query leaves out.
		"SELECT sum(1 / (length(account) - 15)) FROM postings p WHERE p.account = a.name || ''",
		"SELECT op" + own + " ORDER BY log_index DESC, op DESC, side LIMIT 1",
	} {
		for _, outer := range []string{"length(a.name) <> 15", "a.name LIKE 'expenses:e1%'"} {
			texts = append(texts,
				fmt.Sprintf("SELECT a.name, (%s) FROM accounts a WHERE %s", subquery, outer))
		}
	}
	checkForReaders(t, smallBooks(t), append(texts,
		"SELECT x.* FROM accounts a, LATERAL (SELECT *"+own+" AND p.currency = a.currency "+
			"ORDER BY log_index, op DESC LIMIT 2 OFFSET 1) x",
		"SELECT x.* FROM accounts a, LATERAL (SELECT log_index"+own+" LIMIT a.version % 4) x",
		"SELECT x.* FROM accounts a, LATERAL (SELECT log_index, op FROM transfers p "+
			"WHERE p.currency = a.currency ORDER BY log_index DESC, amount LIMIT 3) x",
		"SELECT a.name FROM accounts a WHERE (SELECT count(*)"+own+") > 2 AND a.name > 'e'",
		"SELECT a.name, (SELECT count(*)"+own+") FROM currencies c LEFT JOIN accounts a "+
			"ON a.currency = c.name AND a.name < 'f'",
		"SELECT a.name, p.op FROM accounts a FULL JOIN postings p ON p.account = a.name "+
			"AND a.name > 'i'",
		"SELECT a.op, b.log_index FROM transfers a JOIN transfers b ON b.source = a.target "+
			"AND b.date = a.date WHERE a.date BETWEEN '2021-02-01' AND '2022-01-31'",
		"SELECT a.log_index, b.op FROM journal a LEFT JOIN postings b ON b.date = a.date "+
			"AND a.date < '2022-01-01' WHERE a.date > '2021-03-01'")...)
}

// An outer query with few keys does not make its join keep the whole inner table. The statements
// have too little memory for that, and would spill.
func TestJoinsKeepOnlyTheRowsOfTheirKeys(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	defer columns.SetBlockEntries(512)()
	w := auditBooks(0, 10)
	for i := range 5000 {
		w.text(`Post memo "%01000d" date 2021-%02d-%02d debit "expenses:e%02d" 1 USD, `+
			`credit "assets:bank:0" 1 USD`, i, 1+i/28%12, 1+i%28, i%30)
	}
	l, _, _ := countedLedger(t, w)
	disk := &countedDisk{folderDisk: folderDisk(t.TempDir())}
	e, err := sql.New(tunedLedger{l, eagerLimits}, sql.Options{MemoryBytesMax: 8 << 20, Disk: disk})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	query(t, e, "SELECT count(*) FROM postings") // which waits for the blocks
	for _, text := range []string{
		"SELECT (SELECT max(memo) FROM postings p WHERE p.account = a.name) FROM accounts a " +
			"WHERE a.kind = 'expense'",
		"SELECT (SELECT memo FROM postings p WHERE p.account = a.name AND p.op <= a.version " +
			"ORDER BY log_index DESC LIMIT 1) FROM accounts a " +
			"WHERE a.name BETWEEN 'assets:r' AND 'expenses:e01'",
		"SELECT (SELECT memo FROM postings p WHERE p.account = a.name " +
			"ORDER BY log_index DESC LIMIT 1) FROM accounts a",
		"SELECT b.memo FROM transfers a JOIN transfers b ON b.source = a.source " +
			"AND b.date = a.date WHERE a.date BETWEEN '2021-05-01' AND '2021-05-03'",
	} {
		before := disk.files.Load()
		query(t, e, "SET STATEMENT dialect = 'postgres' FOR "+text)
		if n := disk.files.Load() - before; n > 0 {
			t.Errorf("%s spills to %d files", text, n)
		}
	}
}

// countedDisk counts the temporary files.
type countedDisk struct {
	folderDisk
	files atomic.Int64
}

func (d *countedDisk) Create() (sql.DiskFile, error) {
	d.files.Add(1)
	return d.folderDisk.Create()
}

func TestRunningBalancesOfSomeAccountsKeepRows(t *testing.T) {
	testenv.Slow(t)
	var texts []string
	for _, condition := range []string{
		"account LIKE 'assets:bank:%'", "account LIKE '%bank%' AND side = 'C'", "currency = 'EUR'",
		"account > 'e' AND currency = 'USD' AND date >= '2022-01-01'", "memo LIKE 'r%'",
		"account LIKE 'assets:%' OR amount > 100", "account LIKE 'a%' AND log_index > 200",
	} {
		texts = append(texts, "SELECT balance_after FROM postings WHERE "+condition,
			"SELECT * FROM postings AS OF 300 WHERE "+condition+" ORDER BY log_index DESC")
	}
	checkForReaders(t, smallBooks(t), append(texts,
		"SELECT p.balance_after FROM currencies c CROSS JOIN postings p WHERE p.currency = c.name "+
			"AND p.account LIKE '%e%' AND p.log_index > c.created_index * 50")...)
}

// countedPostings counts the rows that the cursors of postings return from column blocks.
type countedPostings struct {
	*Ledger
	rows int
}

type countedPostingsView struct {
	*views.View
	counts *countedPostings
}

type countedPostingRows struct {
	sql.Cursor[sql.PostingRow]
	counts *countedPostings
}

func (c *countedPostings) View(ctx context.Context, at juno.Index) (sql.View, error) {
	v, err := c.Ledger.View(ctx, at)
	if err != nil {
		return nil, err
	}
	return countedPostingsView{v.(*views.View), c}, nil
}

func (v countedPostingsView) Postings(s sql.PostingScan) (sql.Cursor[sql.PostingRow], error) {
	rows, err := v.View.Postings(s)
	if _, ok := rows.(columns.Cursor); ok {
		rows = countedPostingRows{rows, v.counts}
	}
	return rows, err
}

func (c countedPostingRows) Next() (*sql.PostingRow, error) {
	c.counts.rows++
	return c.Cursor.Next()
}

func (c countedPostingRows) Narrow(read columns.Set, f func(columns.Scan) columns.RowFilter) {
	c.Cursor.(columns.Cursor).Narrow(read, f)
}

func TestRunningBalancesAreCarriedOnlyForTheirAccounts(t *testing.T) {
	reference.Exempt(t)
	counts := &countedPostings{Ledger: smallBooks(t)}
	rows := query(t, mustEngine(t, counts),
		"SELECT balance_after FROM postings WHERE account LIKE 'expenses:%'")
	// The last call of Next returns no row.
	if got, want := counts.rows, len(rows)+1; got != want {
		t.Errorf("%d rows are read, want %d", got, want)
	}
}

// The ids of the client's commands are shuffled as far as its window allows.
func TestPagesByRequestID(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	const window = cost.WindowRequests
	w := newWriter()
	send := func(ids ...juno.RequestID) {
		for _, id := range ids {
			w.request = id - 1
			w.transfer("a", "b", 1)
		}
	}
	// Each run of ids begins with its highest, so that this is far from the log's end.
	for first := juno.RequestID(100); first < 100+4*window; first += window {
		for id := first + window - 1; id >= first; id-- {
			send(id)
		}
	}
	l, fast, log := countedLedger(t, w)
	e := newComparedEngines(t, l, eagerLimits)
	const from = "FROM commands WHERE client = 'alice' "
	texts := []string{
		"SELECT log_index " + from + "ORDER BY request_id DESC LIMIT 5",
		"SELECT log_index " + from + "AND log_index % 7 = 0 ORDER BY request_id LIMIT 3 OFFSET 2",
		"SELECT max(request_id) " + from,
		"SELECT min(request_id) " + from,
	}
	for _, text := range texts {
		if n := entriesRead(t, fast, &log.readLog, text, false); n > 3*window {
			t.Errorf("%s reads %d entries", text, n)
		}
	}
	texts = append(texts, "SELECT log_index FROM commands ORDER BY request_id DESC LIMIT 5",
		strings.Replace(texts[0], "commands", "commands AS OF 6000", 1))
	check := func() {
		for _, text := range texts {
			if err := e.check(t.Context(), t, text, ""); err != nil {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
	check()
	// If the ids ascend, the page needs little more than its own entries.
	applied := len(w.log.entries)
	for id := range juno.RequestID(700) {
		send(5*window + id)
	}
	mustApply(t, l, w.log.entries[applied:]...)
	check()
	if n := entriesRead(t, fast, &log.readLog, texts[0], false); n > window/8 {
		t.Errorf("ascending ids: the page reads %d entries", n)
	}
	// The column shows these ids as the same number.
	applied = len(w.log.entries)
	send(math.MaxInt64+1, math.MaxInt64+3, math.MaxInt64+2, math.MaxInt64-7)
	mustApply(t, l, w.log.entries[applied:]...)
	check()
}

func TestDescendingPagesByKeyKeepRows(t *testing.T) {
	testenv.Slow(t)
	var texts []string
	for _, table := range [][2]string{
		{"accounts", "name"},
		{"trial_balance", "account"},
		{"entry_references", "reference"},
		{"accounts AS OF 120", "name"},
	} {
		for _, rest := range []string{
			"ORDER BY # DESC LIMIT 5", "WHERE # <= 'expenses:e07' ORDER BY # DESC, 2 DESC LIMIT 9",
			"WHERE # ILIKE 'IN%' ORDER BY # DESC LIMIT 3 OFFSET 4", "ORDER BY # DESC LIMIT 90",
			"WHERE # LIKE '%1' ORDER BY # DESC NULLS LAST LIMIT 4",
		} {
			texts = append(texts,
				"SELECT * FROM "+table[0]+" "+strings.ReplaceAll(rest, "#", table[1]))
		}
	}
	l := smallBooks(t)
	checkForReaders(t, l, append(texts,
		"SELECT max(log_index) FROM pending_entries WHERE state = 'pending'",
		"SELECT min(log_index) FROM pending_postings WHERE amount > 100",
		"SELECT (SELECT max(b.name) FROM accounts b WHERE b.name < a.name) FROM accounts a")...)
}

func TestDescendingPageReadsFewAccounts(t *testing.T) {
	reference.Exempt(t)
	w := newWriter()
	for i := range 1500 {
		w.transfer(fmt.Sprint("a", 10_000+i), fmt.Sprint("b", 10_000+i), 1)
	}
	l, _, _ := countedLedger(t, w)
	counts := &countedViews{Ledger: l, limits: vector.LimitsOf(l)}
	got := query(t, mustEngine(t, counts),
		"SELECT name FROM accounts WHERE status = 'open' AND name < 'c' ORDER BY 1 DESC LIMIT 2")
	if want := []string{"b11499", "b11498"}; !slices.Equal(got, want) || counts.accounts > 1000 {
		t.Errorf("got %q after %d rows, want %q", got, counts.accounts, want)
	}
}

// The reference of a transfer can be a label, which the index of references lacks.
func TestRangeOfReferencesNarrowsTransfers(t *testing.T) {
	testenv.Slow(t)
	w := auditBooks(0, 1000)
	w.text("%s", labelled("assets:bank:0", "assets:bank:1", "inv-000011x"))
	l, e, log := countedLedger(t, w)
	const text = "SELECT reference FROM transfers WHERE " +
		"reference BETWEEN 'inv-00001' AND 'inv-000012'"
	if got := query(t, e, text); !slices.Contains(got, "inv-000011x") {
		t.Errorf("the label is missing in %q", got)
	}
	if n := entriesRead(t, e, &log.readLog, text, true); n > 300 {
		t.Errorf("%d entries are read", n)
	}
	checkForReaders(t, l, text,
		"SELECT * FROM transfers AS OF 500 WHERE reference LIKE 'INV-00001%'",
		"SELECT * FROM transfers WHERE reference > 'pay-00009' ORDER BY log_index DESC")
}
