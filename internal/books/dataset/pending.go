package dataset

import (
	"context"
	"slices"

	"juno"
)

// pendingTables have the pending entries, which are journal entries that reserve money until they
// are captured, voided or expire. A dataset has these tables once the ledger has had such an entry.
// They are state tables, because a row changes when its pending entry ends, and a full file of a
// log table is never written again.
var pendingTables = []string{"pending_entries", "pending_postings"}

// stateTablesAt returns the state tables of a dataset that ends with an entry.
func stateTablesAt(ctx context.Context, l Ledger, at juno.Index) ([]string, error) {
	has, err := hasRow(ctx, l, juno.Query{
		Text: "SELECT 1 FROM " + pendingTables[0] + " LIMIT 1", At: at,
	})
	if !has || err != nil {
		return stateTables, err
	}
	return slices.Concat(stateTables, pendingTables), nil
}
