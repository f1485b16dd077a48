package trips

import (
	"context"
	"slices"
	"strings"

	"juno"
)

// Query is Call for a query. It returns the whole result, as a quorum read does.
func (l *Link) Query(
	ctx context.Context, query func(context.Context, juno.Query) (juno.Rows, error), q juno.Query,
) (_ juno.Rows, err error) {
	whole := new(result)
	l.Call(ctx, func(ctx context.Context) {
		var rows juno.Rows
		if rows, err = query(ctx, q); err != nil {
			return
		}
		defer rows.Close()
		for row, ok := rows.Next(); ok; row, ok = rows.Next() {
			row = slices.Clone(row)
			for i := range row {
				row[i].Text = strings.Clone(row[i].Text)
			}
			whole.rows = append(whole.rows, row)
		}
		whole.columns, whole.head, err = rows.Columns(), rows.Head(), rows.Err()
	})
	return whole, err
}

type result struct {
	columns []juno.Column
	rows    [][]juno.Value
	head    juno.Head
}

// Columns implements juno.Rows.
func (r *result) Columns() []juno.Column { return r.columns }

// Next implements juno.Rows.
func (r *result) Next() (row []juno.Value, ok bool) {
	if len(r.rows) == 0 {
		return nil, false
	}
	row, r.rows = r.rows[0], r.rows[1:]
	return row, true
}

// Head implements juno.Rows.
func (r *result) Head() juno.Head { return r.head }

// Err implements juno.Rows.
func (*result) Err() error { return nil }

// Close implements juno.Rows.
func (*result) Close() error { return nil }
