package backend

import (
	"context"

	"juno"
)

// Queried is anything that runs SQL queries.
type Queried interface {
	// Query starts one SQL statement.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
}

// OneInteger returns the first cell of a query's result, or 0 if there is no row.
func OneInteger(ctx context.Context, ledger Queried, q juno.Query) (int64, error) {
	rows, err := ledger.Query(ctx, q)
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return 0, rows.Err()
	}
	return row[0].Integer, rows.Err()
}

// FixedScale returns the largest number of decimal places among the currencies at the entry at,
// or -1 if no currency has a fixed number.
func FixedScale(ctx context.Context, ledger Queried, at juno.Index) (int, error) {
	scale, err := OneInteger(ctx, ledger,
		juno.Query{Text: "SELECT ifnull(max(scale), -1) FROM currencies", At: at})
	return int(scale), err
}
