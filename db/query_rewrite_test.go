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
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// meteredSource counts the rows that statements get of the tables with an ordered key.
type meteredSource struct {
	*Ledger
	rows int
}

type meteredView struct {
	*views.View
	rows *int
}

type meteredCursor[R any] struct {
	sql.Cursor[R]
	rows *int
}

func (s *meteredSource) View(ctx context.Context, at juno.Index) (sql.View, error) {
	return meteredView{s.views.NewView(ctx, at), &s.rows}, nil
}

func (c meteredCursor[R]) Next() (*R, error) {
	*c.rows++
	return c.Cursor.Next()
}

func (v meteredView) Accounts(s sql.AccountScan) (sql.Cursor[sql.AccountRow], error) {
	c, err := v.View.Accounts(s)
	return meteredCursor[sql.AccountRow]{c, v.rows}, err
}

func (v meteredView) Records(s sql.RecordScan) (sql.Cursor[sql.RecordRow], error) {
	c, err := v.View.Records(s)
	return meteredCursor[sql.RecordRow]{c, v.rows}, err
}

func (v meteredView) References(k books.Keys) (sql.Cursor[books.Reference], error) {
	c, err := v.View.References(k)
	return meteredCursor[books.Reference]{c, v.rows}, err
}

func (v meteredView) Balances(s books.BalanceScan) (sql.Cursor[books.Balance], error) {
	c, err := v.View.Balances(s)
	return meteredCursor[books.Balance]{c, v.rows}, err
}

// keyedTables are the tables with an ordered key, as keyedLedger fills them.
var keyedTables = []struct{ from, key string }{
	{"accounts", "name"},
	{"trial_balance", "account"},
	{"balances('2023-11-10')", "account"}, // of corrections alone
	{"balances('2024-01-01')", "account"},
	{"entry_references", "reference"},
	{"m.things", "key"},
	{"(SELECT name AS n FROM accounts) AS sub", "n"},
}

// keyedLedger has an account, a reference and a row of a contract for each name.
func keyedLedger(t *testing.T, names []string) *Ledger {
	w := newBookWriter()
	w.text("CreateCurrency USD 2")
	w.text(`Open "~" floor none`)
	w.text(`(module m (guard-ref "ops") (defrecord Thing (n Int)) (deftable things Thing)
		(defpub add! ((id Text)) Unit (insert! things id (new Thing (n 1)))))`)
	for i, name := range names {
		w.text(`Open "%s" kind %s floor none`, name, []string{"asset", "income"}[i%2])
		w.text(`Post ref "%s" date 2023-11-01 debit "~" 1 USD, credit "%[1]s" 1 USD`, name)
		w.text(`(m.add! "%s")`, name)
	}
	l := mustOpen(t, w.options(t.TempDir()))
	for i, r := range mustApply(t, l, w.log.entries...) {
		if r.Status != juno.StatusOK {
			t.Fatalf("entry %d: %+v", i+1, r)
		}
	}
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l
}

// matching are conditions on a key @ with a pattern ?, and what follows a prefix in that.
var matching = []struct{ dialect, condition, any string }{
	{"juno", "@ LIKE ?", "%"},
	{"juno", "@ LIKE ? ESCAPE 'a'", "%"},
	{"juno", "@ ILIKE ?", "%"},
	{"juno", "@ GLOB ?", "*"},
	{"juno", "like(?, @)", "%"},
	{"juno", "like_case(@, ?)", "%"},
	{"juno", "starts_with(@, ?)", ""},
	{"juno", "(@ LIKE ? OR @ LIKE 'k_1%') AND @ > 'B'", "%"},
	{"postgres", "@ LIKE ?", "%"},
	{"postgres", "@ LIKE ? || '%'", ""},
	{"postgres", "@ LIKE ? ESCAPE 'a'", "%"},
	{"postgres", "@ ILIKE ?", "%"},
	{"postgres", "@ ^@ ?", ""},
}

// matchQuery returns a query of a key with a pattern, which is a constant or a parameter.
func matchQuery(dialect, text, key, pattern string, constant bool) juno.Query {
	q := juno.Query{Text: "SET STATEMENT dialect = '" + dialect + "' FOR " +
		strings.ReplaceAll(strings.ReplaceAll(text, "^@", "^#"), "@", key)}
	value := "'" + pattern + "'"
	if !constant {
		value, q.Args = "$1", []juno.Arg{{Value: juno.TextValue(pattern)}}
	}
	q.Text = strings.NewReplacer("?", value, "^#", "^@").Replace(q.Text)
	return q
}

func TestPrefixesKeepRows(t *testing.T) {
	testenv.Slow(t)
	rng := rand.New(rand.NewSource(1))
	draw := func(n int, from ...string) (s string) {
		for range n {
			s += from[rng.Intn(len(from))]
		}
		return s
	}
	letters := []string{"a", "A", "k", "\u212a", "_", "%", "1", "é", "É", "z", "𠀀"}
	var names []string
	for range 120 {
		names = append(names, draw(1+rng.Intn(3), letters...))
	}
	e := mustEngine(t, keyedLedger(t, slices.Compact(slices.Sorted(slices.Values(names)))))
	found := 0
	for range 300 {
		table, m := keyedTables[rng.Intn(len(keyedTables))], matching[rng.Intn(len(matching))]
		pattern := draw(rng.Intn(2), letters...) +
			draw(rng.Intn(2), append(letters, `\%`, `\_`, "[ak]", "?")...) + m.any
		text := fmt.Sprintf("SELECT * FROM %s WHERE %s ORDER BY %s", table.from, m.condition,
			table.key)
		constant := rng.Intn(2) == 0
		q := matchQuery(m.dialect, text, table.key, pattern, constant)
		got, _ := answerOf(t, e, q)
		want, _ := answerOf(t, e, matchQuery(m.dialect, text, "("+table.key+" || '')", pattern,
			constant))
		if got != want || strings.HasPrefix(got, "error") {
			t.Fatalf("%s with %q:\n got %q\nwant %q", q.Text, pattern, got, want)
		}
		found += min(len(got), 1)
	}
	if found < 150 {
		t.Errorf("%d queries had rows", found)
	}
	const patterns = "(SELECT 'a%' AS p UNION ALL SELECT 'nobody%' UNION ALL SELECT NULL) "
	for _, from := range []string{
		patterns + "JOIN accounts ON @ LIKE p",
		patterns + "LEFT JOIN accounts ON @ LIKE p",
		patterns + "FULL JOIN accounts ON @ LIKE p",
		patterns + "LEFT JOIN accounts ON name < p WHERE @ LIKE '1%' OR name IS NULL",
		patterns + ", (SELECT name FROM accounts ORDER BY name LIMIT 30) WHERE @ LIKE p",
		patterns + ", accounts WHERE NOT @ LIKE p AND @ LIKE 'k%' AND @ GLOB 'k1*'",
	} {
		text := "SELECT p, name FROM " + from + " ORDER BY 1, 2"
		checkSame(t, e, strings.ReplaceAll(text, "@", "name"),
			strings.ReplaceAll(text, "@", "(name || '')"))
	}
}

func TestPrefixesNarrowScans(t *testing.T) {
	reference.Exempt(t)
	names := []string{"CUST12x", "Cust00", "Cust99", "cUst12y"}
	for i := range 200 {
		names = append(names, fmt.Sprintf("cust%03d", i))
	}
	source := &meteredSource{Ledger: keyedLedger(t, names)}
	e, err := sql.New(source, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	for _, table := range keyedTables {
		for i, m := range matching {
			text := fmt.Sprintf("SELECT count(*) FROM %s WHERE %s", table.from, m.condition)
			q := matchQuery(m.dialect, text, table.key, "cust12"+m.any, i%2 == 0)
			source.rows = 0
			got, _ := answerOf(t, e, q)
			if got != "10|\n" && got != "12|\n" || source.rows > 20 {
				t.Errorf("%s: %q from %d rows", q.Text, got, source.rows)
			}
		}
	}
}

// The transfers of a transaction have no row in commands yet, whatever was planned before.
func TestJoinWithCommandsInATransaction(t *testing.T) {
	d := randomBooks(2, 20)
	r := newRehearsal(t, d)
	const join = "SELECT count(*) FROM transfers JOIN commands USING (log_index)"
	committed, _ := answerOf(t, r.engine, juno.Query{Text: join})
	got := r.ask(`Post debit "plain" 1 USD, credit "income" 1 USD`,
		[]string{join, "SELECT count(*) FROM transfers"})
	if got[0] != committed || got[1] == committed {
		t.Errorf("%q joined and all, %q committed", got, committed)
	}
}

func TestJoinUsesColumns(t *testing.T) {
	w := newWriter()
	for range 5000 {
		w.transfer("a", "b", 1)
	}
	_, e, _ := countedLedger(t, w)
	const text = "SELECT c.client, count(*), sum(t.amount) FROM transfers t JOIN commands c " +
		"ON c.log_index = t.log_index WHERE c.status = 'applied' GROUP BY c.client"
	checkQueries(t, e, []queryCase{{text, "alice|5000|5000"}})
	const grouped = "SELECT c.scale IS NULL, count(*), sum(t.amount) FROM transfers t " +
		"LEFT JOIN currencies c ON c.name = t.currency || '?' GROUP BY 1"
	checkQueries(t, e, []queryCase{{grouped, "1|5000|5000"}})
	plan := strings.Join(query(t, e, "EXPLAIN "+grouped), "\n")
	if !strings.Contains(plan, "USE COLUMNS OF transfers (group)") {
		t.Errorf("the plan is\n%s", plan)
	}
}
