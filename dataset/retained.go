package dataset

import (
	"context"
	"fmt"
	"slices"

	"juno"
)

// lacksHistory returns an error if a ledger is known not to hold the entries from an index on. A
// ledger that does not answer is left to the queries that need it.
func lacksHistory(ctx context.Context, l Ledger, from juno.Index) error {
	rows, err := l.Query(ctx, juno.Query{Text: "SELECT log_index FROM log LIMIT 1"})
	if err != nil {
		return ctx.Err()
	}
	defer rows.Close()
	first := rows.Head().Index + 1
	if row, ok := rows.Next(); ok {
		first = juno.Index(row[0].Integer)
	}
	if known := rows.Err() == nil; !known || first <= from {
		return nil
	}
	return fmt.Errorf("the ledger begins with a snapshot and lacks entries %d to %d", from, first-1)
}

// fullLedger says where to get a ledger that holds every entry.
const fullLedger = "a node that holds the whole log, or a ledger made by juno restore from a " +
	"complete archive"

// historyColumns of accounts are NULL where the entry lies before a ledger's snapshot.
var historyColumns = []string{"opened_index", "opened_at", "updated_index", "updated_at"}

// beforeSnapshot reports whether a NULL in a column may stand for an entry that either the ledger
// or the writer of the dataset did not hold. Both hold all entries of a dataset that begins with 1.
func (m *Manifest) beforeSnapshot(f *File, column string) bool {
	return m.From > 1 && f.Table == "accounts" && slices.Contains(historyColumns, column)
}
