package db

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand"
	"slices"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/internal/bench/audit"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// checkJoins compares random joins with and without the fast paths.
func checkJoins(t *testing.T, l *Ledger, seed int64, n int) {
	t.Helper()
	engines, rng, failed := eagerEngines(t, l), rand.New(rand.NewSource(seed)), []error{}
	for range n {
		text := audit.Join(rng)
		ctx, writes := someReader(t.Context(), rng)
		if err := engines[rng.Intn(len(engines))].check(ctx, t, text, writes); err != nil {
			failed = append(failed, err)
		}
	}
	if len(failed) > n/2 {
		t.Errorf("%d of %d statements failed:\n%v", len(failed), n, errors.Join(failed...))
	}
}

func TestFastPathsKeepJoinedRows(t *testing.T) {
	testenv.Long(t)
	for seed := *auditSeed; seed < *auditSeed+int64(*auditLedgers); seed++ {
		books := auditBooks(seed, 50)
		for _, text := range audit.JoinedCommands() {
			books.text("%s", text)
		}
		for i, w := range []*writer{books, randomMovements(3*seed+1, 100)} {
			// A subtest closes its engines, whose idle connections share the memory of the process.
			t.Run(fmt.Sprint("seed", seed, "-", i), func(t *testing.T) {
				l := mustOpen(t, w.smallBlocks(t.TempDir(), []int{40, 7, 150}[seed%3]))
				mustApply(t, l, w.log.entries...)
				checkJoins(t, l, 2*seed+int64(i), *auditQueries/2)
			})
		}
	}
}

// countedViews counts the rows of accounts that statements read, and the scans of postings and of
// dated balances.
type countedViews struct {
	*Ledger
	accounts, scans int
	limits          vector.Limits // eagerLimits by default
}

type countedView struct {
	*views.View
	counts *countedViews
}

type countedAccounts struct {
	sql.Cursor[sql.AccountRow]
	counts *countedViews
}

func (c *countedViews) Limits() vector.Limits { return cmp.Or(c.limits, eagerLimits) }

func (c *countedViews) View(ctx context.Context, at juno.Index) (sql.View, error) {
	v, err := c.Ledger.View(ctx, at)
	if err != nil {
		return nil, err
	}
	return countedView{v.(*views.View), c}, nil
}

func (v countedView) Postings(s sql.PostingScan) (sql.Cursor[sql.PostingRow], error) {
	v.counts.scans++
	return v.View.Postings(s)
}

func (v countedView) Balances(s books.BalanceScan) (sql.Cursor[books.Balance], error) {
	v.counts.scans++
	return v.View.Balances(s)
}

func (v countedView) Accounts(s sql.AccountScan) (sql.Cursor[sql.AccountRow], error) {
	rows, err := v.View.Accounts(s)
	return countedAccounts{rows, v.counts}, err
}

func (c countedAccounts) Next() (*sql.AccountRow, error) {
	c.counts.accounts++
	return c.Cursor.Next()
}

func TestJoinsReadWhatCanMatch(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	defer columns.SetBlockEntries(512)()
	w := auditBooks(0, 4500)
	for i := range 3000 { // too much for a hash table in little memory
		w.text(`Post memo "%01000d" debit "assets:bank:0" 1 USD, credit "assets:bank:1" 1 USD`, i)
	}
	l, _, _ := countedLedger(t, w)
	counts := &countedViews{Ledger: l, limits: vector.LimitsOf(l)}
	e := tightEngine(t, counts)
	query(t, e, "SELECT count(*) FROM postings") // which waits for the blocks
	query(t, e, "SELECT a.kind, count(*) FROM postings p JOIN accounts a ON a.name = p.account "+
		"WHERE p.account LIKE '%bank%' GROUP BY 1")
	if counts.accounts > 50 {
		t.Errorf("%d rows of accounts are read for three", counts.accounts)
	}
	counts.scans = 0
	e, err := sql.New(counts, sql.Options{MemoryBytesMax: 8 << 20, Disk: folderDisk(t.TempDir())})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	rows := query(t, e, "SELECT q.memo FROM postings p CROSS JOIN postings q "+
		"WHERE q.memo = p.memo AND p.account = 'expenses:e07'")
	if counts.scans > len(rows)/4 {
		t.Errorf("%d scans for %d rows", counts.scans, len(rows))
	}
}

func TestRangeJoinsStoreFewAccounts(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 40))
	counts := &countedViews{Ledger: l}
	e, compared := tightEngine(t, counts), newComparedEngines(t, l, eagerLimits)
	accounts := len(query(t, e, "SELECT name FROM accounts"))
	for _, join := range []string{
		"JOIN accounts a ON p.account >= a.name AND p.account < a.name || ';' AND %s",
		"LEFT JOIN accounts a ON a.name > p.account AND a.currency = p.currency AND %s",
		"JOIN accounts a ON a.name BETWEEN p.account AND p.account || ';' AND %s",
		"WHERE EXISTS (SELECT 1 FROM accounts a WHERE a.name < p.account || p.log_index AND %s)",
	} {
		for _, condition := range []string{"true", "a.kind = 'income'"} {
			text := "SELECT * FROM postings p " + fmt.Sprintf(join, condition)
			if err := compared.check(t.Context(), t, text, ""); err != nil {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
	counts.accounts = 0
	query(t, e, "SELECT p.op FROM postings p CROSS JOIN accounts a "+
		"WHERE a.name <= p.account AND a.name || ';' > p.account AND a.kind = 'income'")
	if counts.accounts > 10*accounts {
		t.Errorf("%d rows are read of %d accounts", counts.accounts, accounts)
	}
}

func TestEachJoinedReportHasItsOwnHashTable(t *testing.T) {
	reference.Exempt(t)
	l, _, _ := countedLedger(t, auditBooks(0, 300))
	counts := &countedViews{Ledger: l}
	rows := query(t, tightEngine(t, counts), threeReports)
	// An inner report is read once, and again for each key that turns out to vary.
	if len(rows) < 10 || counts.scans > 1+2*3 {
		t.Errorf("%d scans for %d rows", counts.scans, len(rows))
	}
}

// A join whose hash table does not fit, and has no disk, reads its table again and again instead.
func TestHashTableBeyondMemoryIsNotUsed(t *testing.T) {
	testenv.Slow(t)
	const entries = 6000
	w := newBookWriter()
	w.text("CreateCurrency USD 2")
	w.text(`Open "a" floor none`)
	w.text(`Open "b" floor none`)
	for i := range entries {
		w.text(`Post memo "%01000d" debit "a" 1 USD, credit "b" 1 USD`, i)
	}
	l, roomy, log := countedLedger(t, w)
	tight := tightEngine(t, l)
	const repeated = "SELECT j.log_index, k.log_index FROM journal j CROSS JOIN journal k " +
		"WHERE k.memo = j.memo AND j.log_index < 14"
	fits := entriesRead(t, roomy, &log.readLog, repeated, true)
	if n := entriesRead(t, tight, &log.readLog, repeated, true); n < 10*entries || fits > n/2 {
		t.Errorf("%d entries are read with little memory, and %d with enough", n, fits)
	}
	const joined = "SELECT count(*), max(j.memo) FROM postings p JOIN journal j USING (log_index)"
	for _, text := range []string{repeated, joined, joined + " GROUP BY p.side"} {
		if got, want := query(t, tight, text), query(t, roomy, text); !slices.Equal(got, want) {
			t.Errorf("%s\n got %.200q\nwant %.200q", text, got, want)
		}
	}
}

// Each of these reads its inner table again for every outer row, unless that is stored.
func TestJoinsByComputedKeysScanFewTimes(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	l, _, _ := countedLedger(t, auditBooks(0, 60))
	counts := &countedViews{Ledger: l}
	e := newComparedEngines(t, l, eagerLimits)
	e.fast = mustEngine(t, counts)
	const key, number = "upper(p.memo) = upper(j.memo)", "substr(j.reference, 5)::int"
	for _, text := range []string{
		"SELECT j.memo, p.op FROM journal j CROSS JOIN postings p WHERE " + key,
		"SELECT j.memo, p.op FROM journal j LEFT JOIN postings p ON p.side = 'D' AND " + key,
		"SELECT j.memo, p.op FROM journal j FULL JOIN postings p ON p.side = 'D' AND " + key,
		"SELECT memo FROM journal j WHERE NOT EXISTS (SELECT 1 FROM postings p WHERE " + key + ")",
		"SELECT (SELECT op FROM postings p WHERE " + key + " ORDER BY log_index DESC LIMIT 1) " +
			"FROM journal j",
		"SELECT p.op FROM journal j LEFT JOIN postings p ON j.reference LIKE 'inv%' AND " +
			"p.log_index - 50 = " + number,
		"SELECT p.op FROM journal j LEFT JOIN postings p ON p.memo = j.memo AND " +
			"p.reference <= j.reference",
		"WITH x AS (SELECT upper(memo) k, op FROM postings) SELECT * FROM x JOIN x y USING (k)",
		"SELECT p.op FROM journal j LEFT JOIN postings p ON j.memo IN (p.memo, p.reference)",
		"SELECT p.op FROM journal j FULL JOIN postings p ON p.side = 'D' AND (" + key +
			" OR p.log_index + 1 = j.log_index AND p.amount > 5)",
		"SELECT p.op FROM journal j LEFT JOIN postings p ON p.memo = j.memo OR " +
			"j.memo IS NULL AND p.memo IS NULL",
		"SELECT memo FROM journal j WHERE EXISTS (SELECT 1 FROM (SELECT memo FROM postings) p " +
			"WHERE " + key + ")",
		"SELECT p.op FROM journal k LEFT JOIN (journal j LEFT JOIN postings p ON " + key + ") " +
			"ON k.log_index = j.log_index",
		"SELECT p.op FROM journal j LEFT JOIN (journal_tags g JOIN commands USING (log_index)) " +
			"USING (log_index) LEFT JOIN postings p ON " + key,
		"SELECT (SELECT avg(op) FROM postings p WHERE p.entry >= j.entry) FROM journal j",
	} {
		counts.scans = 0
		if err := e.check(t.Context(), t, text, ""); err != nil || counts.scans > 8 {
			t.Errorf("%s: %d scans, %v", text, counts.scans, err)
		}
	}
}

func TestParenthesesKeepAnInnerJoin(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 30))
	e := newComparedEngines(t, l, eagerLimits)
	const count, where = "SELECT count(*), sum(x.log_index) FROM ", " WHERE x.log_index % 3 > 0"
	for _, c := range []struct{ join, on string }{
		{"postings x JOIN journal j USING (memo)", "x.account = a.name AND x.amount > 5"},
		{"postings x LEFT JOIN journal j USING (memo)", "x.account = a.name AND x.amount > 5"},
		{"postings x CROSS JOIN journal j", "x.account = a.name AND j.memo = x.memo"},
		{"accounts_history x JOIN journal USING (log_index)", "x.name = a.name AND x.name > 'b'"},
	} {
		got := query(t, e.fast, count+"accounts a JOIN ("+c.join+") ON "+c.on+where)
		want := query(t, e.plain, count+c.join+" JOIN accounts a ON "+c.on+where)
		if !slices.Equal(got, want) || want[0][0] == '0' {
			t.Errorf("%s: got %q, want %q", c.join, got, want)
		}
	}
}

// Nested loops would compare ten billion pairs, and run into the limit of a statement.
func TestParenthesizedJoinIsStored(t *testing.T) {
	testenv.Slow(t)
	_, e, _ := countedLedger(t, auditBooks(0, 1))
	got := query(t, e, "WITH s(n) AS (SELECT * FROM generate_series(1, 100000)) "+
		"SELECT count(b.n) FROM s a LEFT JOIN (s b JOIN currencies c ON c.name = 'USD') "+
		"ON b.n * 2 = a.n")
	if !slices.Equal(got, []string{"50000"}) {
		t.Errorf("got %q", got)
	}
}

// An error counts only for a pair of rows that meets all other conditions.
func TestStoredSidesKeepErrors(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 1))
	e := newComparedEngines(t, l, eagerLimits)
	const with = "WITH s(n) AS (SELECT * FROM generate_series(1, 20)) SELECT a.n FROM s a "
	for text, fails := range map[string]bool{ // order: each by itself
		"LEFT JOIN s b ON b.n + 0 = 100 / (a.n - 15)":                                        true,
		"LEFT JOIN s b ON b.n > 100 / (a.n - 15) AND b.n + 99 = a.n":                         false,
		"LEFT JOIN s b ON 1 / (a.n - b.n - 15) > 0 AND b.n + 0 = a.n":                        false,
		"LEFT JOIN s b ON 9 / (a.n - 15) NOT IN (SELECT 7) AND b.n + 99 = a.n":               false,
		"LEFT JOIN s b ON b.n > 100 / (a.n - 15) AND b.n + 1 = a.n":                          true,
		"LEFT JOIN s b ON 9 / (a.n - 15) NOT IN (SELECT 7) AND b.n + 1 = a.n":                true,
		"JOIN s b ON 100 / (b.n - 15) = a.n JOIN s c ON c.n = b.n + 5":                       true,
		"JOIN s b ON 100 / (b.n - 15) = a.n JOIN s c ON c.n = b.n + 6":                       false,
		"LEFT JOIN s b ON b.n * 2 = a.n AND b.n + 0 = 100 / (a.n - 15)":                      false,
		"WHERE a.n < 15 AND NOT EXISTS (SELECT 1 FROM s b WHERE b.n + 0 / (b.n - 15) = a.n)": false,
	} {
		if err := e.check(t.Context(), t, with+text, ""); fails != (err != nil) {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// A subquery that has failed for a row which the join drops still answers for the later rows.
func TestSubqueriesRunAgainAfterAnError(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 60))
	engines := eagerEngines(t, l)
	const (
		with = "WITH s(n) AS (SELECT * FROM generate_series(1, 20)) SELECT a.n FROM s a "
		// x has rows that depend on a.n, and its fifth fails for 15.
		x = "(SELECT b.n * a.n % 7 + 0 / (b.n * a.n - 75 + (a.n - 15) * 99) AS v FROM s b) x"
	)
	for _, subquery := range []string{
		"SELECT b.n FROM s b WHERE b.n = a.n OR a.n = 15",
		"SELECT sum(v) FROM " + x,
		"SELECT v FROM " + x + " ORDER BY v DESC LIMIT 1 OFFSET 3",
		"SELECT count(*) FROM (SELECT DISTINCT v + a.n FROM " + x + ") y",
		"SELECT count(*) FROM (SELECT DISTINCT ON (1) v + a.n FROM " + x + ") y",
		"SELECT count(*) FROM (SELECT v + a.n FROM " + x + " UNION SELECT 1) y",
		"SELECT max(w) FROM (SELECT sum(v) OVER (ORDER BY v) AS w FROM " + x + ") y",
		"SELECT max(w) FROM (SELECT sum(v) OVER () AS w FROM " + x + ") y",
		"SELECT sum(w + 0 / (a.n - 15)) FROM (SELECT count(DISTINCT b.n) + count(*) AS w " +
			"FROM s b WHERE b.n <= a.n GROUP BY b.n % 2) y",
		"WITH m AS MATERIALIZED (SELECT v FROM " + x + ") SELECT sum(v) FROM m",
		"SELECT count(*) FROM s d LEFT JOIN (SELECT v FROM " + x + " LIMIT 19) y ON v = d.n",
		"SELECT count(*) FROM s d WHERE d.n < a.n AND " +
			"(a.n <> 15 OR d.n IN (SELECT 9 / (n - 5) FROM s))",
		"SELECT sum(p.log_index + 0 / (a.n - 15)) FROM postings p WHERE p.log_index % 21 = a.n",
		"SELECT count(*) FROM log p WHERE p.log_index = a.n AND " +
			"(p.log_index <> 15 OR (SELECT n FROM s) = 1)",
		"SELECT count(*) FROM log p WHERE p.log_index BETWEEN a.n AND a.n AND " +
			"(p.log_index <> 15 OR (SELECT n FROM s) = 1)",
	} {
		text := with + fmt.Sprintf("CROSS JOIN s c WHERE c.n = 1 AND (%s) = "+
			"CASE WHEN a.n <> 15 THEN (%[1]s) ELSE 0 END", subquery)
		for _, e := range engines {
			if got := query(t, e.fast, text+" AND a.n + c.n <> 16"); len(got) != 19 {
				t.Errorf("%s: got %q, want all numbers but 15", subquery, got)
			}
			if e.check(t.Context(), t, text, "") == nil {
				t.Errorf("%s: no error for a row that meets all other conditions", subquery)
			}
		}
	}
}

// A reader's condition protects the results and joins of its subquery from a row that it drops.
func TestConditionsGuardSubqueries(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 60))
	const (
		with  = "WITH s(n) AS (SELECT n * 1.0 FROM generate_series(0, 4) g(n)) SELECT * FROM "
		ratio = "SELECT n, 1 / n AS r FROM s"
		pair  = "(SELECT 1 AS n) o LEFT JOIN (s x LEFT JOIN s y ON y.n = 1 / x.n) ON "
	)
	engines := eagerEngines(t, l)
	for _, from := range []string{
		"(SELECT sum(n) AS n, 1 / sum(n) FROM s GROUP BY s.n) x WHERE %s",
		"(SELECT max(n) OVER (ORDER BY n) AS n, 1 / n FROM s) x WHERE %s",
		"(" + ratio + " GROUP BY 1) x WHERE r > 0 AND %s",
		"(" + ratio + " ORDER BY 2) x WHERE %s",
		"(" + ratio + " WHERE n > 2 UNION ALL " + ratio + " WHERE n < 3) x WHERE %s",
		"s JOIN (" + ratio + " GROUP BY 1) x USING (n) WHERE (%s OR x.n IN (SELECT 9))",
		"(SELECT * FROM (" + ratio + " GROUP BY 1) y) x WHERE %s",
		"(SELECT * FROM (" + ratio + " GROUP BY 1) y ORDER BY n LIMIT 9) x WHERE %s",
		"(SELECT n, sum(1 / n) FROM s GROUP BY 1) x WHERE %s",
		"(" + ratio + " UNION " + ratio + ") x WHERE %s",
		"(SELECT CASE WHEN %s THEN r END AS r FROM (" + ratio + " ORDER BY 1) x) y WHERE r > 0",
		"(SELECT n, n AS d FROM s WHERE n > 0 UNION ALL SELECT n, 0.0 FROM s WHERE n = 0) x " +
			"WHERE %s AND 1 / d > 0",
		pair + "%s",
		pair + "%s AND (sign(x.n) = o.n OR y.n = o.n)",
	} {
		for _, e := range engines {
			if got := query(t, e.fast, with+fmt.Sprintf(from, "x.n <> 0")); len(got) != 4 {
				t.Errorf("%s: got %q, want the numbers from 1 to 4", from, got)
			}
			if e.check(t.Context(), t, with+fmt.Sprintf(from, "x.n <> 1"), "") == nil {
				t.Errorf("%s: no error for a row that the condition keeps", from)
			}
		}
	}
}

// DISTINCT and set operations watch amounts for mixed currencies, which must not hide a guard.
func TestConditionsGuardDistinctAmounts(t *testing.T) {
	w := newBookWriter()
	w.text("CreateCurrency USD 2")
	w.text(`Open "a" floor none`)
	w.text(`Open "b" floor none`)
	w.text(`Post debit "a" 4 USD, credit "b" 4 USD`)
	w.text(`Post debit "a" 0 USD, credit "b" 0 USD`)
	l, engine, _ := countedLedger(t, w)
	const ratio = " amount, 1 / amount AS r FROM postings "
	for _, subquery := range []string{
		"SELECT DISTINCT" + ratio,
		"SELECT DISTINCT ON (amount, r)" + ratio,
		"SELECT" + ratio + "UNION SELECT" + ratio,
		"SELECT" + ratio + "INTERSECT SELECT" + ratio,
		"SELECT" + ratio + "EXCEPT SELECT" + ratio + "WHERE amount = 0",
	} {
		text := "SELECT r FROM (" + subquery + ") x WHERE amount <> "
		if got := query(t, engine, text+"0"); !slices.Equal(got, []string{"0.25"}) {
			t.Errorf("%s0: got %q, want 0.25", text, got)
		}
		if eagerEngines(t, l)[0].check(t.Context(), t, text+"4", "") == nil {
			t.Errorf("%s4: no error for a row that the condition keeps", text)
		}
	}
}

// Nodes sign rows and errors, so neither may depend on column blocks or on a hash table.
func TestFastPathsKeepTiesAndTheFirstError(t *testing.T) {
	w := newBookWriter()
	w.text("CreateCurrency USD 2")
	for _, name := range []string{"a", "b", "c1", "c2", "c3", "d"} {
		w.text(`Open %q floor none`, name)
	}
	for i := range 60 {
		w.text(`Post memo "%d" tag "x" "1" tag "y" "2" debit "a" 1 USD, credit "c%d" 1 USD`,
			i, 1+i%3)
	}
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 7))
	mustApply(t, l, w.log.entries...)
	const (
		postgres = "SET STATEMENT dialect = 'postgres' FOR "
		tags     = postgres + "SELECT key FROM journal_tags ORDER BY log_index DESC"
		join     = postgres + "SELECT 1 FROM (VALUES ('e'), ('f')) v(n) LEFT JOIN postings t1 ON "
	)
	for _, e := range eagerEngines(t, l) {
		for _, text := range []string{tags, tags + ", entry LIMIT 120"} {
			got, want := query(t, e.fast, text), slices.Repeat([]string{"x", "y"}, 60)
			if e.check(t.Context(), t, text, "") != nil || !slices.Equal(got, want) {
				t.Errorf("%s: got %q, want the tags of each entry in ascending order", text, got)
			}
		}
		for _, text := range []string{
			join + "right(t1.account, 1)::int = n::int",
			join + "(memo || n)::int > 0 AND memo::int = n::int",
		} {
			if e.check(t.Context(), t, text, "") == nil {
				t.Errorf("%s: got no error", text)
			}
		}
	}
}

func TestFastPathsKeepTheTiesOfEveryTable(t *testing.T) {
	testenv.Slow(t)
	books := auditBooks(1, 50)
	for _, text := range audit.JoinedCommands() {
		books.text("%s", text)
	}
	for _, w := range []*writer{books, randomMovements(1, 100)} {
		l := mustOpen(t, w.smallBlocks(t.TempDir(), 7))
		mustApply(t, l, w.log.entries...)
		e := eagerEngines(t, l)[0]
		for table, column := range map[string]string{
			"postings": "account", "transfers": "target", "journal": "memo", "journal_tags": "key",
			"commands": "client", "accounts_history": "name",
		} {
			for _, form := range []string{
				"%[2]s FROM %[1]s ORDER BY log_index%[3]s",
				"%[2]s FROM %[1]s ORDER BY log_index%[3]s, %[2]s IS NULL LIMIT 200",
				"%[2]s FROM %[1]s ORDER BY log_index / 9%[3]s LIMIT 200",
				"string_agg(%[2]s, ' ') FROM %[1]s GROUP BY log_index ORDER BY log_index%[3]s",
			} {
				for _, direction := range []string{"", " DESC"} {
					text := "SELECT log_index, " + fmt.Sprintf(form, table, column, direction)
					if err := e.check(t.Context(), t, text, ""); err != nil {
						t.Errorf("%s: %v", text, err)
					}
				}
			}
		}
	}
}

func TestConditionsOnTheMoment(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 60))
	const from = "SELECT a.log_index FROM generate_series(1, 9) s(n) "
	for _, text := range []string{
		from + "JOIN log AS OF 5 a ON a.as_of = n",
		from + "LEFT JOIN log a ON a.log_index = n WHERE a.as_of = 5",
	} {
		if got := query(t, eagerEngines(t, l)[0].fast, text); len(got) != 5 {
			t.Errorf("%s: got %q, want the first five entries", text, got)
		}
	}
}

func TestNullKeysReadNoTable(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 60))
	const text = `SET STATEMENT scope = '"assets"' FOR SELECT r.actor FROM ` +
		"generate_series(1, 99) s(n) LEFT JOIN entry_references r " +
		"ON r.reference = CASE WHEN n < 0 THEN 'x' END"
	for _, e := range eagerEngines(t, l) {
		if got := query(t, e.fast, text); len(got) != 99 {
			t.Errorf("got %d rows, want 99", len(got))
		}
	}
}

func TestStoredSidesKeepOrder(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 60))
	e := eagerEngines(t, l)[1] // which computes no fragments
	const operand = "SELECT DISTINCT ON (2) log_index AS i, memo FROM journal"
	const firstRows = "(SELECT DISTINCT ON (log_index) -log_index AS i, side FROM postings) "
	const firstMatch = "SELECT (SELECT i FROM u b WHERE b.i % 3 = a.i % 3 AND " +
		"b.side || '' = a.side || '' LIMIT 1) FROM "
	const indexed = "WITH u AS MATERIALIZED (SELECT -log_index AS d, log_index AS i, side " +
		"FROM postings), v AS (SELECT sum(d) FROM u) SELECT array_agg(b.i) FROM journal j " +
		"LEFT JOIN "
	for _, text := range []string{
		indexed + "(u a JOIN u b USING (side)) ON a.i + 0 = j.log_index + 0",
		indexed + "(SELECT a.i AS k, b.* FROM u a JOIN u b USING (side)) b " +
			"ON k + 0 = j.log_index + 0",
		"WITH u AS " + firstRows + firstMatch + "u a",
		"WITH u AS " + firstRows + firstMatch + firstRows + "a",
		"WITH u AS (" + operand + " UNION ALL " + operand + ") " +
			"SELECT b.i FROM u a JOIN u b ON upper(a.memo) = upper(b.memo)",
		"WITH u AS (SELECT -log_index AS i, currency FROM postings LIMIT 12) SELECT count(*) " +
			"FROM u a CROSS JOIN generate_series(1, 200) WHERE EXISTS (SELECT 1 FROM u b " +
			"WHERE b.currency = a.currency AND b.i * 2 = a.i * 2 + 0 * generate_series)",
		"WITH u AS (SELECT log_index + 1 AS i, step FROM account_changes AS OF " +
			"(SELECT max(log_index) FROM postings WHERE amount > 1) ORDER BY 1 DESC) " +
			"SELECT (SELECT i FROM u WHERE u.step + 0 = p.entry LIMIT 1) " +
			"FROM postings p ORDER BY 1",
	} {
		if err := e.check(t.Context(), t, text, ""); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// Each short range would be read from the log, unless the index of changes is built.
func TestJoinedRangesOfChangesUseTheIndex(t *testing.T) {
	const entries = 400
	_, e, log := countedLedger(t, auditBooks(0, entries))
	const text = "SELECT (SELECT count(*) FROM account_changes c WHERE c.account = t.source AND " +
		"c.log_index BETWEEN t.log_index - 50 AND t.log_index) FROM transfers t " +
		"WHERE t.log_index > 200"
	if n := entriesRead(t, e, &log.readLog, text, false); n > 5*entries {
		t.Errorf("%d entries are read of %d", n, entries)
	}
}
