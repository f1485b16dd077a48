package client_test

import (
	"context"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node/server"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
	"juno/verify"
)

// firstOf returns the oldest entry that a node's log holds.
func firstOf(ctx context.Context, t *testing.T, s *server.Server) juno.Index {
	t.Helper()
	rows, err := s.Ledger.Query(ctx, juno.Query{Text: "SELECT min(log_index) FROM log"})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		t.Fatal(rows.Err())
	}
	return juno.Index(row[0].Integer)
}

// TestReceiptsOfOldEntries asks a cluster for receipts that has dropped the beginning of its log,
// changed its members and been restarted since: all that is still held is proven, with its result.
func TestReceiptsOfOldEntries(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testReceiptsOfOldEntries)
}

func testReceiptsOfOldEntries(t *testing.T) {
	const checkpointEvery = 100
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	ledger := townLedger()
	ledger.CheckpointEvery = checkpointEvery
	w := &town{servers.New(t, testcluster.Create(t, 4, ledger), servers.Segments(16<<10)), t}
	w.Configure("log_kept = certified")
	w.StartAll()
	c := w.client(ctx, "bank")
	for range 4 {
		w.pay(ctx, c, 10, juno.Single)
		w.pay(ctx, c, 300, juno.Batch)
	}
	dir, err := datadir.Open(w.Paths[2])
	if err != nil {
		t.Fatal(err)
	}
	w.rotate(ctx, c, 2, dir)
	w.pay(ctx, c, 5, juno.Single)
	w.StopAll()
	w.StartAll()
	w.pay(ctx, c, 5, juno.Single)

	// A node drops entries some time after the others have. Each is paid until it has.
	first := juno.Index(0)
	for _, s := range w.Nodes {
		for firstOf(ctx, t, s) == 1 {
			w.pay(ctx, c, checkpointEvery/4, juno.Single)
		}
		first = max(first, firstOf(ctx, t, s))
	}
	first += checkpointEvery // another snapshot may drop so many
	last := w.Nodes[0].Ledger.Head().Index
	if _, err := c.Receipt(ctx, 1); err == nil {
		t.Error("a receipt of entry 1, which all nodes have dropped")
	}
	types := make(map[juno.EntryType]int)
	// How much is retained depends on when the nodes drop entries; the size of the sample must not.
	step := juno.Index(min(37, max(1, (int64(last)-int64(first))/20)))
	for at := first; at <= last; at += step {
		text, err := c.Receipt(ctx, at)
		if err != nil {
			t.Fatalf("entry %d: %v", at, err)
		}
		r, err := juno.ParseReceipt(text)
		if err != nil {
			t.Fatal(err)
		}
		report, err := verify.ReceiptAnyResult(r, c.Cluster())
		if err != nil {
			t.Fatalf("entry %d: %v", at, err)
		}
		if report.Type == juno.EntryCommand && !report.ResultProven() {
			t.Errorf("entry %d of epoch %d: %s", at, report.Epoch, report)
		}
		types[report.Type]++
	}
	if types[juno.EntryCommand] < 10 {
		t.Errorf("receipts of %v: want some of commands", types)
	}
}
