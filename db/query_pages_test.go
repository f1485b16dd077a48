package db

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/test/testenv"
)

// pagedTables have a first sort key, two more columns, and a condition.
var pagedTables = [][5]string{
	{"accounts_history", "log_index", "name", "currency", "name LIKE 'a%'"},
	{"accounts_history", "log_index", "currency", "balance", "name IN ('plain', 'assets:bank:1')"},
	{"account_changes", "log_index", "step", "field", "field <> 'kind'"},
	{"postings", "log_index", "side", "op", "(account = 'plain' OR reference = 'inv-0000000')"},
	{"postings", "log_index", "account", "balance_after", "account = 'assets:bank:1'"},
	{"pending_changes", "log_index", "account", "entry", "log_index < 120"},
	{"accounts", "name", "balance", "currency", "balance <> 0"},
	{"journal", "reference", "entry", "reversed_by", "reference < 'inv-0000050'"},
	{"postings", "reference", "side", "op", "reference LIKE 'P%'"},
}

func TestFastPathsKeepPages(t *testing.T) {
	testenv.Long(t)
	for seed := *auditSeed; seed < *auditSeed+int64(*auditLedgers); seed++ {
		rng, w := rand.New(rand.NewSource(seed)), auditBooks(seed, 100)
		if seed%2 == 0 {
			w = randomMovements(seed+1, 150)
		}
		l := mustOpen(t, w.smallBlocks(t.TempDir(), 40))
		mustApply(t, l, w.log.entries...)
		limits := eagerLimits
		limits.RowsMin = 1 << 20 // so that pages do not turn to columns
		e := newComparedEngines(t, l, limits)
		pick := func(list ...string) string { return list[rng.Intn(len(list))] }
		for range *auditQueries {
			p := pagedTables[rng.Intn(len(pagedTables))]
			text := fmt.Sprintf("SELECT %s FROM %s WHERE %s ORDER BY %s%s, %s%s LIMIT %d OFFSET %s",
				strings.Join(p[1:4], ", "), p[0], pick("true", p[4]), p[1], pick("", " DESC"),
				pick(p[2:4]...), pick("", " DESC"), rng.Intn(12), pick("0", "0", "3", "70"))
			ctx, writes := someReader(t.Context(), rng)
			if err := e.check(ctx, t, text, writes); err != nil {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
}

func TestHistoryAndPagesReadLittleOfTheLog(t *testing.T) {
	testenv.Slow(t)
	defer columns.SetBlockEntries(512)()
	w := auditBooks(0, 3500)
	for i := range 1010 {
		w.text(`Post ref "z-%d" debit "assets:bank:0" 1 USD, credit "assets:bank:1" 1 USD`, i)
	}
	l, _, log := countedLedger(t, w)
	e := newComparedEngines(t, l, vector.LimitsOf(l)).fast
	query(t, e, "SELECT count(*) FROM postings") // which waits for the blocks
	const lastReference = "SELECT reference FROM journal ORDER BY reference DESC LIMIT 1"
	for _, text := range []string{
		"SELECT name, currency, min(balance) FROM accounts_history GROUP BY 1, 2",
		"SELECT log_index, balance FROM accounts_history WHERE name = 'assets:bank:0'",
		"SELECT * FROM accounts_history ORDER BY log_index DESC, name LIMIT 20",
		"SELECT * FROM accounts_history ORDER BY log_index, name LIMIT 10",
		lastReference,
	} {
		if n := entriesRead(t, e, &log.readLog, text, strings.Contains(text, "LIMIT")); n > 1000 {
			t.Errorf("%s reads %d entries", text, n)
		}
	}
	got, _ := outcome(t.Context(), e, juno.Query{Text: lastReference})
	if !strings.Contains(got, `z-999"|`) || !strings.Contains(got, "sorted as texts") {
		t.Errorf("got %s, want z-999 and a warning", got)
	}
}
