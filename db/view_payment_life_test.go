package db

import (
	"testing"

	"juno"
	"juno/db/internal/views"
)

func TestTablesOfAPaymentsLife(t *testing.T) {
	w := newWriter()
	w.genesis.Open, w.genesis.Contracts = false, juno.RulesHold
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	const pay = ` debit "ann" 50 USD, credit "bob" 50 USD`
	w.text(`CreateCurrency USD 2`)
	w.text(`Group { Open "ann" floor none; Open "fees"; Open "bob" owner "bob" }`)
	w.text(`Group { Post ref "sale" force` + pay + `; Post id "7"` + pay + ` }`)
	w.asBob(`Reverse "sale" of "alice" ref "back"`)
	w.text(`Reverse "back" of "bob" amount 20 USD`) // 5
	w.asBob(`Reverse id "7"`)
	w.text(`Group { Post ref "h" pending for 1 second` + pay + `; Adjust "h" amount 60 USD; ` +
		`Capture "h" amount 15 USD keep }`)
	w.text(`Post ref "rent" pending for 2 seconds then capture debit "ann" 9 USD, ` +
		`credit "bob" 8 USD, credit "fees" 1 USD`)
	w.time += 7 * 24 * 3600 * 1000
	w.log.append(w.entry(juno.EntryNoop, nil))
	w.log.append(w.entry(juno.EntryNoop, nil)) // 10
	w.text(`Capture "h" amount 48 USD force`)
	w.text(`Group { SetScope "bob" "bob"; Post ref "open" pending holder "bob"` + pay + ` }`)
	for range 20 * views.PointCost { // so that lookups use the indexes and the blocks
		w.text(`Post` + pay)
	}
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 4))
	mustApply(t, l, w.log.entries...)
	const placedOn = "(SELECT date FROM journal WHERE log_index = 7)"
	const dryRun = "SELECT item FROM trial WHERE what = 'operation' AND signers = 'bob' AND "
	checkQueries(t, mustEngine(t, l), []queryCase{
		{"SELECT log_index, entry FROM journal WHERE forced", "3|0;11|0"},
		{
			"SELECT log_index, reverses, reverses_entry, reverses_reference, reverses_actor " +
				"FROM journal WHERE reverses IS NOT NULL",
			"4|3|0|sale|alice;5|4|0|back|bob;6|3|1|NULL|alice",
		},
		{"SELECT count(reverses_reference), min(reverses_reference) FROM journal", "2|back"},
		{"SELECT log_index FROM journal WHERE reverses = 3", "4;6"},
		{"SELECT entry, reversed_by FROM journal AS OF 4 WHERE reversed_by IS NOT NULL", "0|4"},
		{"SELECT entry, reversed_by FROM journal WHERE reversed_by IS NOT NULL", "1|6"},
		{"SELECT log_index, refunded FROM journal WHERE refunded > 0", "3|30;3|50;4|20"},
		{"SELECT reference FROM entry_references", "back;h;open;rent;sale"},
		{"SELECT log_index FROM journal WHERE captures_reference = 'h'", "7;11"},
		{
			"SELECT event, state, amount, delta, captured, released FROM pending_changes " +
				"WHERE reference = 'h' AND side = 'D'",
			"placed|pending|50|50|0|0;adjusted|pending|60|10|0|0;captured|pending|45|-15|15|0;" +
				"expired|expired|0|-45|0|45;captured|captured|0|0|48|0",
		},
		{"SELECT source, target, amount FROM pending_entries AS OF 8", "ann|bob|45;ann|NULL|9"},
		{dryRun + `command = 'Reverse "sale" of "alice"'`, "debit bob 20.0 USD"},
		{dryRun + `command = 'Capture "open" of "alice"'`, "credit bob 50.0 USD"},
		{"SELECT max(log_index) FROM journal WHERE date = " + placedOn, "10"},
		{"SELECT book_balance FROM balances(" + placedOn + ") WHERE account = 'fees'", "1"},
	})
}

func TestTablesOfRefundsBetweenParties(t *testing.T) {
	w := newWriter()
	w.genesis.Open, w.genesis.Contracts = false, juno.RulesParties
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	const pay = ` debit "ann" 50 USD, credit "bob" 50 USD`
	w.text(`CreateCurrency USD 2`)
	w.text(`Group { Open "ann" floor none; Open "seller"; Open "fees"; Open "bob" owner "bob"; ` +
		`SetScope "bob" "bob" }`)
	w.text(`Post id "fee" debit "ann" 100 USD, credit "seller" 100 USD, debit "seller" 3 USD, ` +
		`credit "fees" 3 USD`)
	w.text(`Reverse id "fee" force`)
	w.text(`Post ref "sale"` + pay) // 5
	w.asBob(`Reverse "sale" amount 20 USD`)
	w.text(`Group { Post ref "h" pending holder "bob"` + pay + `; Post ref "p" pending` + pay +
		`; Post ref "open" pending` + pay + ` }`)
	w.asBob(`Capture "h" of "alice"`)
	w.asBob(`Reverse "h" of "alice"`)
	w.asBob(`Void "p" index 7`) // 10
	w.text(`Group { Open "fees" kind income if not exists; Open "new" if not exists }`)
	for range 20 * views.PointCost { // so that lookups use the indexes and the blocks
		w.text(`Post` + pay)
	}
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 4))
	mustApply(t, l, w.log.entries...)
	const asBob = `SET STATEMENT scope = '"bob" as "bob"' FOR `
	checkQueries(t, mustEngine(t, l), []queryCase{
		{
			"SELECT log_index, reverses, reverses_reference, reverses_actor FROM journal " +
				"WHERE reverses IS NOT NULL",
			"4|3|NULL|alice;6|5|sale|alice;9|8|h|alice",
		},
		{"SELECT log_index FROM journal WHERE forced", "4"},
		{"SELECT log_index FROM journal WHERE reverses = 8", "9"},
		{"SELECT log_index, reversed_by FROM journal WHERE reversed_by IS NOT NULL", "3|4;8|9"},
		{"SELECT log_index, refunded FROM journal WHERE refunded > 0", "3|100;5|20;8|50"},
		{"SELECT reference FROM entry_references", "h;open;p;sale"},
		{"SELECT DISTINCT actor, event FROM pending_changes WHERE log_index = 10", "alice|voided"},
		{"SELECT value FROM operations WHERE log_index = 10", `"alice"`},
		{asBob + "SELECT name, value FROM operations WHERE log_index = 10", "p|NULL"},
		{asBob + "SELECT DISTINCT actor FROM pending_changes WHERE log_index = 10", "NULL"},
		{asBob + "SELECT reverses_actor FROM journal WHERE log_index = 6", "NULL"},
		{
			"SELECT item FROM trial WHERE what = 'operation' AND signers = 'bob' AND " +
				`command = 'Void "open" index 7'`,
			"void open",
		},
		{"SELECT kind, account FROM operations WHERE log_index = 11", "exists|fees;account|new"},
		{"SELECT DISTINCT account FROM account_changes WHERE log_index = 11", "new"},
		{"SELECT name FROM accounts_history WHERE log_index = 11", "new"},
	})
}
