package db

import (
	"strings"
	"testing"

	"juno"
	"juno/db/internal/views"
)

// pendingBooks has one pending entry in each state. Entry 14 expires two, and 15 captures rent.
func pendingBooks() *writer {
	w := newWriter()
	w.genesis.Open, w.genesis.Contracts = false, juno.RulesAtomic
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	const pay = ` debit "ann" 50 USD, credit "shop" 50 USD`
	w.text(`CreateCurrency USD 2`)
	w.text(`Group { Open "ann" floor none; Open "shop" currencies USD; ` +
		`Open "bob" owner "bob" floor -9 USD; SetScope "bob" "bob" }`)
	w.text(`Post ref "a" tag "k" "old" pending` + pay)
	w.text(`Capture "a" ref "c" amount 30 USD`)
	w.text(`Reverse "c" amount 10 USD`) // 5
	w.text(`Tag "c" "k" "new"`)
	w.text(`Post ref "v" pending` + pay)
	w.text(`Void "v"`)
	w.text(`Post ref "x" pending for 1 seconds` + pay)
	w.asBob(`Post ref "x" pending for 1 seconds debit "bob" 5 USD, credit "shop" 5 USD`) // 10
	w.text(`Post ref "rent" pending for 2 seconds then capture` + pay)
	w.text(`Tag "rent" "k" "early"`)
	w.text(`Post ref "open" pending debit "ann" 7 USD, credit "bob" 7 USD`)
	w.time += 3000
	w.log.append(w.entry(juno.EntryNoop, nil))
	w.log.append(w.entry(juno.EntryNoop, nil)) // 15
	w.text(`Group ref "g" { Post` + pay + ` }`)
	w.text(`Reverse "g"`)
	for range views.PointCost { // so that lookups use the indexes
		w.text(`Post` + pay)
	}
	return w
}

func TestPendingEntryTables(t *testing.T) {
	w := pendingBooks()
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 4))
	mustApply(t, l, w.log.entries...)
	const sums = "SELECT name, currency, balance, pending_debits, pending_credits, available " +
		"FROM accounts "
	const tagged = "SELECT log_index, tagged_index FROM journal_tags WHERE key = 'k' AND value = "
	e := mustEngine(t, l)
	checkQueries(t, e, []queryCase{
		{
			sums + "AS OF 3 WHERE name < 'sys'",
			"ann|USD|0|50|0|-50;bob|NULL|0|0|0|0;shop|USD|0|0|50|0",
		},
		{sums + "AS OF 11 WHERE name = 'ann'", "ann|USD|-20|100|0|-120"},
		{sums + "WHERE name = 'bob' AND currency = 'USD'", "bob|USD|0|0|7|0"},
		{"SELECT name FROM accounts AS OF 3 WHERE currency = 'USD'", "ann;shop"},
		{"SELECT currencies FROM accounts WHERE name = 'shop'", `["USD"]`},
		{
			"SELECT reference, actor, state, amount, captured, released, ended_index " +
				"FROM pending_entries",
			"a|alice|captured|0|30|20|4;open|alice|pending|7|0|0|NULL;" +
				"rent|alice|captured|0|50|0|15;v|alice|voided|0|0|50|8;" +
				"x|alice|expired|0|0|50|14;x|bob|expired|0|0|5|14",
		},
		{"SELECT account, side, amount FROM pending_postings AS OF 3", "ann|D|50;shop|C|50"},
		{"SELECT actor FROM operations WHERE kind = 'expire'", "alice;bob"},
		{
			"SELECT tags, original_tags, refunded FROM journal WHERE captures_reference = 'a'",
			`{"k":"new"}|{"k":"old"}|10`,
		},
		{"SELECT log_index, actor FROM transfers WHERE reference = 'rent'", "15|alice"},
		{"SELECT reversed_by FROM journal WHERE log_index = 16", "17"},
		{tagged + "'new'", "4|6"},
		{tagged + "'old'", ""},
		{"SELECT item FROM diffs WHERE log_index = 3", "pending/ann/USD;pending/shop/USD"},
	})
	checkAllColumns(t, l)
	checkQueries(t, mustEngine(t, restored(t, w, 13)), []queryCase{
		{tagged + "'early'", "15|12"},
		{sums + "WHERE name = 'bob'", "bob|USD|0|0|7|0"},
	})
	bob := &world{ledger: l, engine: e}
	got, err := bob.ask(bob.reader(t, false), juno.Query{
		Text: "SELECT reference, coalesce(actor, '-'), account FROM pending_postings",
	})
	if !strings.HasPrefix(got, "open|-|bob|\nx|bob|bob|\n25 ") {
		t.Errorf("a limited reader gets %s, %v", got, err)
	}
}

func TestPendingEntriesInATransaction(t *testing.T) {
	d := randomBooks(1, 0)
	d.writer = pendingBooks()
	r := newRehearsal(t, d)
	for _, command := range []string{
		`Post ref "n" pending debit "shop" 1 USD, credit "bob" 1 USD`, `Tag "rent" "k" "late"`,
		`Capture "open" amount 2 USD`,
	} {
		if !r.commit(command, []string{
			"SELECT * FROM accounts", "SELECT * FROM pending_entries",
			"SELECT * FROM pending_postings", "SELECT * FROM journal_tags WHERE key = 'k'",
			"SELECT * FROM pending_changes WHERE reference IN ('open', 'n') ORDER BY log_index",
		}) {
			t.Fatalf("%s is refused", command)
		}
	}
}
