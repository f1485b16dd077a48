package dataset

import (
	"context"
	"fmt"
	"slices"

	"juno"
)

// lacksHistory returns an error if a ledger is known to lack the entry from, because its log begins
// later. It ignores a failure of its own query, unless the query does not start and ctx has ended:
// the queries that need the history report such a failure themselves.
func lacksHistory(ctx context.Context, l Ledger, from juno.Index) error {
	rows, err := l.Query(ctx, juno.Query{Text: "SELECT log_index FROM log LIMIT 1"})
	if err != nil {
		return ctx.Err()
	}
	defer rows.Close()
	// If the log has no rows, it begins after the head.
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

// historyColumns are the columns of the table accounts that describe an earlier entry. They are
// NULL if the ledger begins with a snapshot that is after that entry.
var historyColumns = []string{"opened_index", "opened_at", "updated_index", "updated_at"}

// beforeSnapshot reports whether a NULL in a column may stand for an entry that the ledger or the
// writer of the dataset did not retain. inFile is true if the NULL is the file's. A dataset that
// begins with entry 1 is compared only with a ledger that has every entry, but a ledger that begins
// with a snapshot may have continued it.
func (m *Manifest) beforeSnapshot(f *File, column string, inFile bool) bool {
	return (inFile || m.From > 1) && f.Table == "accounts" &&
		slices.Contains(historyColumns, column)
}
