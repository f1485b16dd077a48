package sql

import (
	"juno/db/internal/execute"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file connects the substitute, the simple executor that tests compare the engine with
// (package substitute). It scans whole tables, without any bounds except those that are parameters.

// startSubstitute computes all rows of the statement.
func (r *run) startSubstitute() (execution, error) {
	rows, err := r.plan.substitute(r.plan.statement, &r.env, r.params, r)
	return &listedRows{rows}, err
}

// Parameters implements substitute.Database.
func (r *run) Parameters(t *tree.Table) (columns []int) {
	for i, c := range r.Describe(t).Columns {
		if c.Parameter {
			columns = append(columns, i)
		}
	}
	return columns
}

// Scan implements substitute.Database.
func (r *run) Scan(t *tree.Table, parameters map[int]types.Value, each func([]types.Value)) error {
	q := &execute.Request{Table: r.Describe(t)}
	for i := range q.Table.Columns {
		q.Columns = append(q.Columns, i)
		if v, ok := parameters[i]; ok {
			q.Bounds = append(q.Bounds, execute.Bound{Column: i, Operator: '=', Value: v})
		}
	}
	rows, err := r.Open(q)
	if rows == nil || err != nil {
		return err
	}
	defer rows.Close()
	for {
		if more, err := rows.Next(); !more || err != nil {
			return err
		}
		row := make([]types.Value, len(q.Columns))
		for i := range row {
			if row[i], err = rows.Cell(i); err != nil {
				return err
			}
		}
		each(row)
	}
}

// listedRows is an execution that has computed all its rows.
type listedRows struct{ rows [][]types.Value }

// Ready implements execution.
func (l *listedRows) Ready() bool { return len(l.rows) > 0 }

// Done implements execution.
func (*listedRows) Done() bool { return true }

// Fetch implements execution.
func (*listedRows) Fetch() error { return nil }

// Close implements execution.
func (*listedRows) Close() {}

// Row implements execution.
func (l *listedRows) Row() (row []types.Value, _ error) {
	row, l.rows = l.rows[0], l.rows[1:]
	return row, nil
}
