package catalog

import (
	"context"
	"encoding/hex"
	"strconv"
	"strings"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// answer is a complete query result in memory. It implements Rows.
type answer struct {
	columns []Column
	rows    [][]juno.Value
}

// Columns implements Rows.
func (a *answer) Columns() []Column { return a.columns }

// Next implements Rows.
func (a *answer) Next() ([]juno.Value, bool) {
	if len(a.rows) == 0 {
		return nil, false
	}
	row := a.rows[0]
	a.rows = a.rows[1:]
	return row, true
}

// Err implements Rows.
func (a *answer) Err() error { return nil }

// Close implements Rows.
func (a *answer) Close() error { a.rows = nil; return nil }

// fill reads all rows of a statement, and reserves their memory; see budget.ReserveResponse.
func (a *answer) fill(ctx context.Context, rows juno.Rows, s *tree.Statement) (err error) {
	// cellBytes estimates the memory of a cell without its text.
	const cellBytes = 64
	// copies counts the engine's text of a cell, and the copy that the answer keeps.
	const copies = 2
	bytes := 0
	for cells, more := rows.Next(); more; cells, more = rows.Next() {
		coming := 0
		for i := range cells {
			coming += len(cells[i].Text) + 2*len(cells[i].Blob) + cellBytes
		}
		if err := budget.ReserveResponse(ctx, copies*(bytes+coming)); err != nil {
			return err
		}
		row := make([]juno.Value, len(a.columns))
		for i := range row {
			if row[i], err = cell(s.Env, s.Query.Columns[i].Type, cells[i]); err != nil {
				return err
			}
			bytes += len(row[i].Text) + cellBytes
		}
		if a.rows = append(a.rows, row); len(a.rows) > rowsMax || bytes > answerBytesMax {
			tooLong := types.Errorf("54000", "the result is longer than %d rows or %d MiB", rowsMax,
				answerBytesMax>>20)
			tooLong.Hint = "add a condition, or LIMIT"
			return tooLong
		}
	}
	return rows.Err()
}

// cell returns a value of the engine in the form that Rows promises.
func cell(e *types.Env, t types.Type, v juno.Value) (juno.Value, error) {
	switch {
	case v.Kind == juno.Null, v.Kind == juno.Float:
		return v, nil
	case t == types.Bool:
		return juno.TextValue(strconv.FormatBool(v.Integer != 0)[:1]), nil
	case v.Kind == juno.Integer, v.Kind == juno.LogIndex:
		return juno.IntegerValue(v.Integer), nil
	case v.Kind == juno.Blob:
		return juno.TextValue(`\x` + hex.EncodeToString(v.Blob)), nil
	case t == types.Oid:
		n, err := strconv.ParseInt(v.Text, 10, 64)
		return juno.IntegerValue(n), err
	case t == types.Timestamptz:
		instant, err := e.Input(t, v.Text)
		if err == nil {
			v.Text, err = e.Output(t, instant)
		}
		return juno.TextValue(v.Text), err
	}
	return juno.TextValue(strings.Clone(v.Text)), nil
}
