package db

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/access/scope"
)

// paymentsWithIDs returns a ledger with every way to name a payment, each that many times. hidden
// is an amount outside the scope "bob".
func paymentsWithIDs(t *testing.T, rounds, hidden int) *Ledger {
	w := newWriter()
	w.genesis.Open, w.genesis.Contracts = false, juno.RulesAtomic
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text(`CreateCurrency USD 2`)
	w.text(`Group { Open "a" floor none; Open "b" floor none; Open "bob" floor none }`)
	for i := range rounds {
		w.text(`transfer(a->bob, 1 USD)`)
		w.text(`Post id "one%d" ref "r%[1]d" debit "a" 2 USD, credit "bob" 2 USD`, i)
		w.text(`Post id "one%d" debit "a" 9 USD, credit "bob" 9 USD`, i) // refused
		w.text(`Group { Do id "route%d" "transfer(a->b->bob, 3 USD)"; Do "transfer(a->b, 4 USD)"; `+
			`Reverse "r%[1]d" id "back%[1]d" }`, i)
		w.text(`Post id "split%d" debit "a" %d USD, credit "b" %d USD, credit "bob" 5 USD, `+
			`debit "a" 6 XXX, credit "bob" 6 XXX`, i, 5+hidden, hidden)
	}
	w.commit()
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 16))
	mustApply(t, l, w.log.entries...)
	return l
}

func TestPaymentIDs(t *testing.T) {
	e := mustEngine(t, paymentsWithIDs(t, 1, 7))
	got := query(t, e, "SELECT iif(payment_id = transfer_id, 'position', payment_id) || ' ' || "+
		"source || ' ' || target FROM transfers")
	same(t, "ids", got, []string{
		"position a bob", "one0 a bob", "route0 a b", "route0#2 b bob", "position a b",
		"back0 bob a", "split0 a b", "split0#2 a bob", "split0#3 a bob",
	})
}

func TestPaymentIDsAreIndexed(t *testing.T) {
	l := paymentsWithIDs(t, 20, 7)
	e, whole := mustEngine(t, l), sql.Range{From: 1, To: l.Applied() + 1}
	v := logView(t, l, l.Applied())
	checkColumns(t, l, l.Applied(), whole)
	cursor, err := v.Transfers(sql.TransferScan{Range: whole})
	rows := all(t, cursor, err)
	cursor, err = l.views.NewView(t.Context(),
		l.Applied()).Transfers(sql.TransferScan{Range: whole})
	same(t, "rows of blocks", all(t, cursor, err), rows)
	const find = "SELECT transfer_id FROM transfers AS OF %d WHERE payment_id = '%s'"
	for i, id := range query(t, e, "SELECT payment_id FROM transfers") {
		at := rows[i].LogIndex
		r, err := v.RangeOfPayment(whole, id)
		if err != nil || r.From != at || r.To != at+1 {
			t.Fatalf("%s of entry %d is looked for in %+v: %v", id, at, r, err)
		}
		same(t, id, query(t, e, fmt.Sprintf(find, l.Applied(), id)), []string{rows[i].TransferID()})
		same(t, id+" earlier", query(t, e, fmt.Sprintf(find, at-1, id)), nil)
		if rows[i].ID != "" {
			same(t, "its position", query(t, e, fmt.Sprintf(find, at, rows[i].TransferID())), nil)
		}
	}
	for _, id := range []string{"none", "one0#1", "one0#2", "route0#02", "0.0", "999.0", "#2"} {
		same(t, id, query(t, e, fmt.Sprintf(find, l.Applied(), id)), nil)
	}
	plan := query(t, e, "EXPLAIN SELECT amount FROM transfers WHERE payment_id = 'one3'")
	if !strings.Contains(plan[0], "(payment_id=)") {
		t.Errorf("plan: %q", plan)
	}
}

// The number of payments in an entry depends on whether a hidden amount is zero.
func TestPaymentIDsTellNoHiddenAmount(t *testing.T) {
	bob, err := scope.New([]string{"bob"})
	if err != nil {
		t.Fatal(err)
	}
	ids := func(hidden int, condition string) (all []string) {
		e := mustEngine(t, paymentsWithIDs(t, 1, hidden))
		rows, err := e.Query(scope.With(t.Context(), bob),
			juno.Query{Text: "SELECT payment_id FROM transfers WHERE " + condition})
		if err != nil {
			t.Fatal(err)
		}
		defer rows.Close()
		for row, ok := rows.Next(); ok; row, ok = rows.Next() {
			all = append(all, strings.Clone(row[0].Text))
		}
		return all
	}
	seen := ids(7, "TRUE")
	if same(t, "ids", ids(0, "TRUE"), seen); len(seen) != 6 || !slices.Contains(seen, "route0#2") {
		t.Errorf("bob sees %q", seen)
	}
	list := "'route0', 'split0', 'split0#2', 'split0#3', '" + strings.Join(seen, "', '") + "'"
	found := ids(7, "payment_id IN ("+list+")")
	same(t, "look-ups", slices.Sorted(slices.Values(found)), slices.Sorted(slices.Values(seen)))
}
