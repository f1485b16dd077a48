package db

import (
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// The ledger keeps both indexes from one statement to the next, while entries are applied.
func TestLookupsByAccountEqualScans(t *testing.T) {
	testenv.Slow(t)
	w, rng := auditBooks(1, 10), rand.New(rand.NewSource(1))
	start := len(w.log.entries)
	for range 300 {
		name, account := fmt.Sprint("h", rng.Intn(60)), fmt.Sprint("expenses:e0", rng.Intn(4))
		hold := fmt.Sprintf(`Post ref %q pending %s debit %q 5 USD, credit "assets:bank:0" 5 USD`,
			name, []string{"", "for 9 days then capture"}[rng.Intn(2)], account)
		w.text("%s", []string{
			hold, hold, fmt.Sprintf("Void %q", name),
			fmt.Sprintf("Group { %s; Void %q }", hold, name),
			fmt.Sprintf(`Group { SetAccount %q kind asset; SetAccount %[1]q kind expense }`,
				account),
		}[rng.Intn(5)])
	}
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries[:start]...)
	e, rows := newComparedEngines(t, l, eagerLimits), 0
	for entries := range slices.Chunk(w.log.entries[start:], 20) {
		mustApply(t, l, entries...)
		for _, pattern := range []string{
			"SELECT * FROM pending_entries %s WHERE source = %s AND state = 'pending'",
			"SELECT * FROM pending_changes %s WHERE account = %s",
			"SELECT * FROM pending_postings %s WHERE account = %s AND reference > 'h2'",
			"SELECT * FROM account_changes %s WHERE account = %s ORDER BY 6 DESC, step, field",
		} {
			account := fmt.Sprintf("'expenses:e0%d'", rng.Intn(4))
			for _, moment := range []string{"", fmt.Sprint("AS OF ", l.Head().Index-15)} {
				text := fmt.Sprintf(pattern, moment, account)
				want := query(t, e.plain, strings.Replace(text, " = ", " || '' = ", 1))
				if got := query(t, e.fast, text); !slices.Equal(got, want) {
					t.Fatalf("%s\n got %q\nwant %q", text, got, want)
				}
				rows += len(want)
				if err := e.check(t.Context(), t, text, `Post ref "h3x" pending `+
					`debit "expenses:e01" 1 USD, credit "expenses:e02" 1 USD`); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	if rows < 300 {
		t.Errorf("only %d rows were compared", rows)
	}
}

func TestHoldsOfAnAccountAreLookedUp(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(1, 600))
	v := l.views.NewView(t.Context(), l.Head().Index)
	defer v.Close()
	const card = "liabilities:card:k00001"
	rows, err := v.PendingEntries(books.PendingScan{Account: card})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	for n := 0; ; n++ {
		p, err := rows.Next()
		if p == nil && err == nil && n > 0 {
			return
		}
		if p == nil || p.Postings[0].Account != card && p.Postings[1].Account != card {
			t.Fatalf("row %d is %+v, %v", n, p, err)
		}
	}
}

func TestFirstPageByReferenceWarnsOfSerialNumbers(t *testing.T) {
	w := auditBooks(1, 10)
	for n := 950; n < 1050; n++ {
		w.text(`Post ref "A-%d" debit "expenses:e01" 1 USD, credit "assets:bank:0" 1 USD`, n)
	}
	l, _, _ := countedLedger(t, w)
	e := newComparedEngines(t, l, eagerLimits)
	const text = "SELECT reference FROM journal ORDER BY 1 NULLS LAST LIMIT 2"
	got, _ := outcome(t.Context(), e.fast, juno.Query{Text: text})
	if err := e.check(t.Context(), t, text, ""); err != nil || strings.Contains(got, "[]") {
		t.Errorf("%s, %v", got, err)
	}
}

func TestAJoinedReportIsNotComputedForEachRow(t *testing.T) {
	_, e, log := countedLedger(t, auditBooks(0, 300))
	const report = "trial_balance_for('2021-01-01', '2022-12-31')"
	once := entriesRead(t, e, &log.readLog, "SELECT * FROM "+report, true)
	for _, join := range []string{"INNER", "LEFT", "FULL"} {
		text := fmt.Sprintf("SELECT * FROM %s a %s JOIN %[1]s b USING (account)", report, join)
		if n := entriesRead(t, e, &log.readLog, text, true); n > 6*once {
			t.Errorf("%s reads %d entries, and one report %d", text, n, once)
		}
	}
}

// A lookup by two accounts reads all entries of one, and mostly finds nothing. It must pay for
// them, or the join goes on looking up long after a hash table would have been cheaper.
func TestLookupsPayForTheEntriesTheyRead(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	w, rng := newWriter(), rand.New(rand.NewSource(1))
	for range 6000 {
		w.transfer(fmt.Sprint("a", rng.Intn(200)), fmt.Sprint("a", rng.Intn(200)), 1)
	}
	_, e, log := countedLedger(t, w)
	query(t, e, "SELECT count(*) FROM postings") // which waits for the blocks
	const text = "SELECT count(*) FROM transfers a JOIN transfers b " +
		"ON b.source = a.target AND b.target = a.source"
	if n := entriesRead(t, e, &log.readLog, text, false); n > 150 {
		t.Errorf("%d entries are read", n)
	}
}
