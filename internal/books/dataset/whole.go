package dataset

import (
	"context"

	"juno"
)

// wholeAt returns the last entry of the atomic batch that an index is inside of, or else that
// index. A dataset never ends inside such a batch. The ledger moves a query that is inside a batch
// to the batch's end, so the head of any query's result gives the answer.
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

// cutRows are the rows of a file that may end inside an atomic batch. The ledger then runs the
// query at the end of the batch, and reports that entry as the head. cutRows reports last, the
// file's own last entry, instead. The time needs no correction, because all entries of a batch have
// the same.
type cutRows struct {
	juno.Rows
	last juno.Pos
}

// Head implements juno.Rows.
func (r cutRows) Head() juno.Head {
	head := r.Rows.Head()
	head.Pos = r.last
	return head
}

// rowsOf returns the rows of a file, with its last entry as their head. cut is true if an atomic
// batch may continue in the next file.
func rowsOf(ctx context.Context, l Ledger, f *File, cut bool) (juno.Rows, error) {
	q := f.query()
	if !cut {
		return l.Query(ctx, q)
	}
	hash, err := hashAt(ctx, l, f.To-1)
	if err != nil {
		return nil, err
	}
	rows, err := l.Query(ctx, q)
	if err != nil {
		return nil, err
	}
	return cutRows{rows, juno.Pos{Index: f.To - 1, Hash: hash}}, nil
}
