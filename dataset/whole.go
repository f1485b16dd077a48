package dataset

import (
	"context"

	"juno"
)

// wholeAt returns the last entry of the atomic batch that an index is inside of, or else that
// index: a dataset never ends with a part of one.
func wholeAt(ctx context.Context, l Ledger, at juno.Index) (juno.Index, error) {
	if at == 0 {
		return 0, nil
	}
	rows, err := l.Query(ctx, juno.Query{Text: "SELECT 1", At: at})
	if err != nil {
		return at, err
	}
	defer rows.Close()
	for _, more := rows.Next(); more; { // a remote ledger names the head after the rows
		_, more = rows.Next()
	}
	return max(at, rows.Head().Index), rows.Err()
}
