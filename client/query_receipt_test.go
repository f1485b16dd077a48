package client_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/query"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/verify"
)

// TestQueryReceipts proves results of a cluster whose membership has changed and that has lost a
// node.
func TestQueryReceipts(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testQueryReceipts)
}

func testQueryReceipts(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 3, juno.Single)
	before, err := c.Newest(ctx)
	if err != nil {
		t.Fatal(err)
	}
	dir, err := datadir.Open(w.Paths[2])
	if err != nil {
		t.Fatal(err)
	}
	w.rotate(ctx, c, 2, dir)
	w.pay(ctx, c, 2, juno.Batch)
	w.Stop(4)

	const count = "SELECT count(*) FROM transfers WHERE amount > ?"
	for at, want := range map[juno.Index]int64{0: 5, before.Index: 3} {
		q := juno.Query{Text: count, Args: juno.Args(juno.IntegerValue(0)), At: at}
		r, err := c.QueryReceipt(ctx, q)
		if err != nil {
			t.Fatal(err)
		}
		text, err := juno.FormatQueryReceipt(r)
		if err == nil {
			r, err = juno.ParseQueryReceipt(text)
		}
		if err != nil {
			t.Fatal(err)
		}
		got, err := verify.QueryReceipt(r, dir.Genesis.ID())
		if err != nil || got.Rows[0][0].Integer != want || got.Epoch != 1 || len(got.Signers) < 2 ||
			at != 0 && got.Head != before {
			t.Errorf("at %d: %v, %v", at, got, err)
		}
	}

	tokyo := juno.Query{
		Text:    "SELECT 12.50, '2026-04-01 00:00:00.000123'::timestamptz",
		Dialect: juno.DialectPostgres, TimeZone: "Asia/Tokyo",
	}
	r, err := c.QueryReceipt(ctx, tokyo)
	if err != nil || r.Rows[0][0].Text != "12.50" ||
		r.Rows[0][1].Text != "2026-03-31T15:00:00.000123Z" {
		t.Errorf("with settings: %+v, %v", r, err)
	}
	tokyo.Text = "SELECT nme FROM accounts"
	_, err = c.Query(ctx, tokyo, client.Quorum)
	if q, ok := errors.AsType[*juno.QueryError](err); !ok || q.Offset != len("SELECT ") {
		t.Errorf("an error with settings: %#v", err)
	}

	for want, q := range map[string]juno.Query{
		"differs from node to node": {Text: "SELECT * FROM nodes"},
		"uncommitted writes": query.Writes{Client: "bank", Command: "x"}.Attach(
			juno.Query{Text: "SELECT 1"}),
		"more than 4 rows": {Text: "SELECT amount FROM transfers", RowsMax: 4},
		"unknown dialect":  {Text: "SELECT 1", Dialect: "oracle"},
	} {
		_, err := c.QueryReceipt(ctx, q)
		if !errors.As(err, new(*juno.QueryError)) || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", q.Text, err, want)
		}
	}
	_, err = c.Query(ctx, juno.Query{Text: "SELECT 1", Dialect: "oracle"}, client.Quorum)
	if !strings.Contains(fmt.Sprint(err), "unknown dialect") {
		t.Errorf("Query ignores the dialect: %v", err)
	}
	_, err = w.Nodes[0].Ledger.QueryReceipt(ctx, juno.Query{Text: "SELECT 1"})
	if !strings.Contains(fmt.Sprint(err), "one node of a cluster cannot prove") {
		t.Errorf("one node: %v", err)
	}
}
