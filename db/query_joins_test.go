package db

import (
	"context"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/db/internal/views"
	"juno/db/sql"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

// joinedTable is what the generator of joins knows of a table. @ stands for its alias.
type joinedTable struct {
	name string
	// keys has its columns by what they can be equated with.
	keys       map[string]string
	conditions []string
	shown      []string
}

func withEntryKeys(keys map[string]string) map[string]string {
	keys["index"], keys["number"], keys["date"] = "@.log_index", "@.entry", "@.date"
	keys["text"] = "@.reference"
	return keys
}

var entryConditions = []string{
	"@.log_index BETWEEN 60 AND 110", "@.log_index > 140", "@.date < '2021-09-01'",
	"@.memo LIKE '%1%'", "@.reference LIKE 'r%'", "@.entry = 0", "@.reference IS NULL",
}

var moneyConditions = append([]string{
	"@.amount > 5", "@.amount < 300", "@.currency = 'USD'", "@.currency <> 'USD'",
}, entryConditions...)

var joinedTables = []joinedTable{
	{
		"postings", withEntryKeys(map[string]string{
			"account": "@.account", "currency": "@.currency", "amount": "@.amount",
			"side": "@.side", "memo": "@.memo",
		}),
		append([]string{
			"@.account LIKE 'ex%'", "@.account IN ('plain', 'assets:bank:1')", "@.side = 'D'",
		}, moneyConditions...),
		[]string{"@.side", "@.account", "@.date", "@.op"},
	},
	{
		"transfers", withEntryKeys(map[string]string{
			"account": "@.target", "currency": "@.currency", "amount": "@.amount",
			"memo": "lower(@.memo)",
		}),
		append([]string{"@.source LIKE 'ex%'", "@.target = 'assets:bank:1'"}, moneyConditions...),
		[]string{"@.kind", "@.source", "@.memo"},
	},
	{
		"journal", withEntryKeys(map[string]string{"memo": "@.memo"}),
		append([]string{
			"@.tags LIKE '%c%'", "@.reversed_by IS NOT NULL", "@.reverses IS NOT NULL",
			"@.memo REGEXP '(?i)TRAVEL'", "@.memo REGEXP 'm2'",
		}, entryConditions...),
		[]string{"@.tags", "@.date", "@.reversed_by", "@.reverses", "@.memo"},
	},
	{
		"journal_tags",
		map[string]string{"index": "@.log_index", "number": "@.entry", "text": "@.value"},
		[]string{
			"@.key = 'cc'", "@.key = 'k1'", "@.key = 'disputed'", "@.value LIKE '%1'",
			"@.key = 'cc' AND @.value = 'cc1'", "@.key <> 'cc'",
		},
		[]string{"@.key", "@.value", "@.tagged_index"},
	},
	{
		"accounts",
		map[string]string{"account": "@.name", "currency": "@.currency", "amount": "@.balance"},
		[]string{"@.kind = 'expense'", "@.balance > 0", "@.name LIKE 'a%'"},
		[]string{"@.kind", "@.tags"},
	},
	{
		"pending_postings",
		map[string]string{
			"account": "@.account", "currency": "@.currency", "amount": "@.captured",
			"index": "@.log_index", "side": "@.side",
		},
		[]string{"@.state = 'pending'", "@.account = 'assets:bank:2'", "@.reference > 'hold-0'"},
		[]string{"@.state", "@.reference"},
	},
}

// joinDraw writes random joins.
type joinDraw struct {
	*rand.Rand
	dialect string
}

func (d joinDraw) pick(list ...string) string { return list[d.Intn(len(list))] }

// joinSide is a table of a join.
type joinSide struct {
	*joinedTable
	alias string
}

func (s joinSide) own(text string) string { return strings.ReplaceAll(text, "@", s.alias) }

// side returns a table, its item of FROM, and some conditions of its own.
func (d joinDraw) side(alias string) (s joinSide, item string, conditions []string) {
	s = joinSide{&joinedTables[d.Intn(len(joinedTables))], alias}
	item = s.name + d.pick("", "", "", "", "", "", " AS OF 120",
		" AS OF (SELECT max(log_index) FROM postings WHERE amount < 40)") + " " + alias
	for n := d.Intn(3); n > 0; n-- {
		c := s.own(d.pick(s.conditions...))
		if d.dialect == juno.DialectPostgres {
			c = strings.Replace(c, " REGEXP ", " ~ ", 1)
		}
		conditions = append(conditions, c)
	}
	if !strings.Contains(item, "AS OF") && d.Intn(16) == 0 {
		conditions = append(conditions, alias+".as_of = 100")
	}
	return s, item, conditions
}

// equalities returns those of a join. The first leaves few pairs of rows; without it there is none.
func (d joinDraw) equalities(a, b joinSide) (list []string) {
	for _, key := range []string{
		d.pick("index", "index", "account", "amount", "text", "memo"),
		d.pick("number", "currency", "date", "side", "amount"), d.pick("currency", "", "", "index"),
	} {
		if a.keys[key] != "" && b.keys[key] != "" {
			list = append(list, a.own(a.keys[key])+" = "+b.own(b.keys[key]))
		} else if list == nil {
			return nil
		}
	}
	if a.keys["index"] != "" && b.keys["index"] != "" && d.Intn(5) == 0 {
		list = append(list, a.alias+".log_index < "+b.alias+".log_index")
	}
	if a.keys["index"] != "" && b.name == "accounts" && d.Intn(2) == 0 {
		list = append(list, b.alias+".as_of = "+a.alias+".log_index")
	}
	return list
}

func (d joinDraw) query() string {
	first, from, where := d.side("a")
	sides, and := []joinSide{first}, func(c []string) string { return strings.Join(c, " AND ") }
	shown := []string{first.own(d.pick(first.shown...))}
	for n := 1 + d.Intn(5)/4; n > 0; {
		s, item, own := d.side(fmt.Sprint("t", n))
		on := d.equalities(sides[d.Intn(len(sides))], s)
		if on == nil {
			continue
		}
		n--
		switch kind := d.Intn(8); kind {
		case 0, 1:
			where = append(where, d.pick("", "NOT ")+"EXISTS (SELECT 1 FROM "+item+" WHERE "+
				and(append(on, own...))+")")
		case 2:
			left, right, _ := strings.Cut(on[0], " = ")
			where = append(where, left+" IN (SELECT "+right+" FROM "+item+" WHERE "+
				and(append(own, "true"))+")")
		default:
			if d.Intn(3) == 0 {
				where, own = append(where, own...), nil
			}
			join := d.pick(" JOIN ", " JOIN ", " LEFT JOIN ")
			if kind == 3 && !strings.Contains(and(slices.Concat(on, own, where)), "as_of") {
				join = d.pick(" FULL JOIN ", " RIGHT JOIN ")
				item = d.pick(item, "(SELECT * FROM "+item+") "+s.alias,
					"(SELECT * FROM "+item+" LIMIT 200) "+s.alias)
			}
			from += join + item + " ON " + and(append(on, own...))
			sides, shown = append(sides, s), append(shown, s.own(d.pick(s.shown...)))
		}
	}
	body := " FROM " + from + " WHERE " + and(append(where, "true"))
	if d.Intn(2) == 0 {
		return "SELECT " + strings.Join(shown, ", ") + body + " LIMIT 3000"
	}
	last, key := sides[len(sides)-1], d.pick(shown...)
	aggregates := "count(*), count(DISTINCT " + d.pick(shown...) + ")"
	if amount := last.keys["amount"]; amount != "" && d.Intn(2) == 0 {
		key += ", " + last.own(last.keys["currency"])
		aggregates += ", max(" + last.own(amount) + ")"
	}
	return "SELECT " + key + ", " + aggregates + body + " GROUP BY " + key
}

// checkJoins compares random joins with and without the fast paths.
func checkJoins(t *testing.T, l *Ledger, seed int64, n int) {
	t.Helper()
	engines, rng, failed := eagerEngines(t, l), rand.New(rand.NewSource(seed)), 0
	for range n {
		d := joinDraw{rng, []string{juno.DialectPostgres, juno.DialectJuno}[rng.Intn(2)]}
		text := sqlquery.Settings{Dialect: d.dialect}.Prefix() + d.query()
		ctx, writes := someReader(t.Context(), rng)
		if err := engines[rng.Intn(len(engines))].check(ctx, t, text, writes); err != nil {
			t.Log(text, err)
			failed++
		}
	}
	if failed > n/2 {
		t.Errorf("%d of %d statements failed", failed, n)
	}
}

func TestFastPathsKeepJoinedRows(t *testing.T) {
	testenv.Long(t)
	for seed := *auditSeed; seed < *auditSeed+int64(*auditLedgers); seed++ {
		for _, w := range []*writer{auditBooks(seed, 150), randomMovements(3*seed+1, 150)} {
			l := mustOpen(t, w.smallBlocks(t.TempDir(), []int{40, 7, 150}[seed%3]))
			mustApply(t, l, w.log.entries...)
			checkJoins(t, l, seed, 60)
		}
	}
}

// countedViews counts the rows of accounts that statements read, and the scans of postings and of
// dated balances.
type countedViews struct {
	*Ledger
	accounts, scans int
}

type countedView struct {
	*views.View
	counts *countedViews
}

type countedAccounts struct {
	sql.Cursor[sql.AccountRow]
	counts *countedViews
}

func (c *countedViews) Limits() vector.Limits { return eagerLimits }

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
	defer columns.SetBlockEntries(512)()
	w := auditBooks(0, 4500)
	for i := range 3000 { // too much for a hash table in little memory
		w.text(`Post memo "%01000d" debit "assets:bank:0" 1 USD, credit "assets:bank:1" 1 USD`, i)
	}
	l, _, _ := countedLedger(t, w)
	counts := &countedViews{Ledger: l}
	e := tightEngine(t, counts)
	query(t, e, "SELECT count(*) FROM postings") // which waits for the blocks
	query(t, e, "SELECT a.kind, count(*) FROM postings p JOIN accounts a ON a.name = p.account "+
		"WHERE p.account LIKE '%bank%' GROUP BY 1")
	if counts.accounts > 50 {
		t.Errorf("%d rows of accounts are read for three", counts.accounts)
	}
	counts.scans = 0
	rows := query(t, e, "SELECT q.memo FROM postings p CROSS JOIN postings q "+
		"WHERE q.memo = p.memo AND p.account = 'expenses:e07'")
	if counts.scans > len(rows)/4 {
		t.Errorf("%d scans for %d rows", counts.scans, len(rows))
	}
}

func TestEachJoinedReportHasItsOwnHashTable(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 300))
	counts := &countedViews{Ledger: l}
	rows := query(t, tightEngine(t, counts), threeReports)
	// An inner report is read once, and again for each key that turns out to vary.
	if len(rows) < 10 || counts.scans > 1+2*3 {
		t.Errorf("%d scans for %d rows", counts.scans, len(rows))
	}
}

// A join whose hash table does not fit reads its table again and again instead.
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
	for _, text := range []string{repeated, joined} {
		if got, want := query(t, tight, text), query(t, roomy, text); !slices.Equal(got, want) {
			t.Errorf("%s\n got %.200q\nwant %.200q", text, got, want)
		}
	}
	// Without a disk, the rows cannot be sorted instead.
	got, _ := outcome(t.Context(), tight, juno.Query{Text: joined + " GROUP BY p.side"})
	if !strings.Contains(got, "needs more memory than the 4 MiB") {
		t.Errorf("groups beyond the memory: %.200s", got)
	}
}
