package dataset

import (
	"context"
	"slices"

	"juno"
)

// pendingTables are state tables that a dataset has from the first pending entry on. Their rows
// change until the pending entry ends, so they cannot be in files that are never written again.
var pendingTables = []string{"pending_entries", "pending_postings"}

// stateTablesAt returns the state tables of a dataset that ends with an entry.
func stateTablesAt(ctx context.Context, l Ledger, at juno.Index) ([]string, error) {
	has, err := hasTable(ctx, l, pendingTables[0])
	if has && err == nil {
		has, err = hasRow(ctx, l, juno.Query{
			Text: "SELECT 1 FROM " + pendingTables[0] + " LIMIT 1", At: at,
		})
	}
	if !has || err != nil {
		return stateTables, err
	}
	return slices.Concat(stateTables, pendingTables), nil
}

// queryFor returns the query for a file's rows, in a form that the ledger's release can run. A
// release without pending entries has fewer columns in its journal.
func (f *File) queryFor(ctx context.Context, l Ledger) (juno.Query, error) {
	q := f.query()
	if f.Table != journalTable || f.From == 0 {
		return q, nil
	}
	has, err := hasTable(ctx, l, pendingTables[0])
	if !has {
		q.Text = beforeAtomic[journalTable]
	}
	return q, err
}
