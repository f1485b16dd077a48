package db

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// The executor removes joins along these keys, so they must hold for every kind of command, under
// every rules version, and after a snapshot.
func TestForeignKeys(t *testing.T) {
	testenv.Slow(t)
	const entry = "log_index, entry, date, actor, memo, committed_at"
	check := func(l *Ledger) {
		e := mustEngine(t, l)
		for _, text := range []string{
			"SELECT reference, " + entry + " FROM postings EXCEPT SELECT reference, " + entry +
				" FROM journal",
			"SELECT " + entry + " FROM transfers EXCEPT SELECT " + entry + " FROM journal",
			"SELECT log_index FROM journal GROUP BY log_index, entry HAVING count(*) > 1",
			"SELECT name FROM accounts WHERE name = '" + journal.Transit + "'",
			"SELECT * FROM (SELECT account, currency FROM postings UNION SELECT source, currency " +
				"FROM transfers UNION SELECT target, currency FROM transfers EXCEPT " +
				"SELECT name, currency FROM accounts WHERE currency IS NOT NULL) " +
				"WHERE account <> '" + journal.Transit + "'",
		} {
			if rows := query(t, e, text); len(rows) > 0 {
				t.Errorf("%s: %q", text, rows)
			}
		}
	}
	for rules := range juno.RulesVersion() {
		w := newBookWriter()
		w.genesis.Contracts = rules + 1
		w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
		for _, text := range []string{
			"CreateCurrency USD 2", "CreateAccount a", "CreateAccount b", "CreateAccount c",
			"CreateAccount d", "CreateAccount e", "CreateAccount " + journal.Transit,
			"AdjustAccount a 9 USD", "AdjustAccount a 9", "AdjustAccount e 0 USD",
			"transfer(a->b->a, 1 USD)", "transfer(a->c, 1)", `(transfer! "a" "e" "USD" 0)`,
			`Post debit "c" 0 USD`, `Post debit "d" 1 USD, credit "d" 1 USD`,
			`Post debit "a" 0 USD, credit "e" 0 USD`,
		} {
			w.text("%s", text)
		}
		for _, w := range []*writer{w, randomMovements(int64(rules), 100)} {
			l := mustOpen(t, w.smallBlocks(t.TempDir(), 7))
			mustApply(t, l, w.log.entries...)
			check(l)
		}
	}
	check(restored(t, auditBooks(1, 60), 90))
}

// The directory of accounts outlives statements, so each must see the changes up to its own index.
func TestDirectoryFollowsAccounts(t *testing.T) {
	testenv.Slow(t)
	w := auditBooks(1, 20)
	for i := range 30 {
		w.text(`Open "new%d" floor none`, i)
		w.text(`Post debit "new%d" 1 USD, credit "assets:bank:0" 1 USD`, i)
		w.text(`SetAccount "new%d" kind asset tag "region" "n%d"`, i/2, i)
		for n := 0; i == 20 && n < 1100; n++ { // more changes than the ledger remembers
			w.text(`SetAccount "assets:bank:0" tag "n" "%d"`, n)
		}
	}
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 40))
	e, tally := mustEngine(t, tunedLedger{l, eagerLimits}), reference.Tally{}
	const joined = "SELECT a.name, a.kind, a.tags, count(*) FROM postings p JOIN accounts a " +
		"ON a.name = p.account AND a.currency = p.currency GROUP BY 1, 2, 3"
	if plan := fmt.Sprint(query(t, e, "EXPLAIN "+joined)); strings.Contains(plan, "SCAN a") {
		t.Errorf("the join is not folded: %s", plan)
	}
	for entries := range slices.Chunk(w.log.entries, 11) {
		mustApply(t, l, entries...)
		head := l.Head().Index
		if head > 150 && head < 1230 {
			continue
		}
		for _, at := range []juno.Index{head, head - 5, min(head, 100)} {
			for _, text := range []string{joined, "SELECT * FROM balances('2030-01-01')"} {
				q := juno.Query{Text: text, At: at}
				tally[reference.Check(t.Context(), t, e, q, reference.Large)]++
			}
		}
	}
	tally.Require(t, 100)
}
