package client_test

import (
	"context"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/cluster/rpc"
	"juno/internal/query"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestQuorumReadsPendingWrites: voters agree on rows that include uncommitted writes, also where
// the statement, its arguments and the command are each as long as they may be.
func TestQuorumReadsPendingWrites(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testQuorumReadsPendingWrites)
}

func testQuorumReadsPendingWrites(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	bank := w.client(ctx, "bank")
	w.pay(ctx, bank, 1, juno.Single)
	pad := func(s string, n int) string { return s + strings.Repeat(" ", n-len(s)) }
	q := juno.Query{
		Text: pad("SELECT balance, updated_index, updated_at, length(?) FROM accounts "+
			"WHERE name = '001'", rpc.QueryBytesMax),
		Args: juno.Args(juno.TextValue(pad("", juno.ArgsBytesMax))),
	}
	read := func(q juno.Query) ([]juno.Value, *client.Rows) {
		t.Helper()
		rows, err := bank.Query(ctx, q, client.Quorum)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { rows.Close() })
		row, ok := rows.Next()
		if !ok {
			t.Fatalf("no row: %v", rows.Err())
		}
		return row, rows
	}
	_, plain := read(q)
	q.At = plain.Head().Index
	w.pay(ctx, bank, 3, juno.Single) // after the snapshot
	const group = `Group { Post debit "000" 5 XXX, credit "001" 5 XXX }`
	writes := query.Writes{Client: "bank", Command: pad(group, juno.CommandTextBytesMax)}
	row, rows := read(writes.Attach(q))
	if row[0].Text != "6" || row[1].Kind != juno.Null || rows.Head() != plain.Head() ||
		len(rows.Proof().Nodes) < 2 {
		t.Errorf("%v at %v, signed by %v", row, rows.Head(), rows.Proof().Nodes)
	}
	if got := w.balance(ctx, bank, "001"); got != "4" {
		t.Errorf("outside the transaction the balance is %s", got)
	}
	writes.Command = strings.Replace(group, "5 XXX", "6 XXX", 1)
	_, err := bank.Query(ctx, writes.Attach(q), client.Quorum)
	if code, _, _ := query.Refused(err); code != juno.CodeBalance {
		t.Errorf("refused writes: %v", err)
	}
}
