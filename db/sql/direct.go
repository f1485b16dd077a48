package sql

import (
	"slices"

	"juno"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Where a statement shows columns of one table as they are, SQLite only finds the rows. Their cells
// come straight from the table that SQLite's cursor stands on: to carry them through SQLite takes
// as long as everything else together, and whoever copies a whole table feels that.

// readDirectly returns the places of the result columns in their table and what they need, if a
// statement can be read so. SQLite must have one cursor, which stands on each row when it is
// returned.
func readDirectly(s *tree.Statement) ([]int, needs) {
	q := s.Query
	if s.Explain || q.Select == nil || q.With != nil || q.Order != nil {
		return nil, 0
	}
	from := q.Select.From
	if from == nil || from.Table == nil || q.Select.Distinct || q.Select.DistinctOn != nil ||
		q.Select.Grouped || !isSimple(from.Args...) ||
		!isSimple(q.Select.Where, from.AsOf, q.Limit, q.Offset) {
		return nil, 0
	}
	t := findTable(from.Table.Name)
	if t == nil || t.foreign {
		return nil, 0
	}
	var columns []int
	var used uint64
	for _, e := range q.Select.Results {
		if e.Op != tree.OpColumn {
			return nil, 0
		}
		columns, used = append(columns, e.Index), used|columnBit(e.Index)
	}
	return columns, t.needsOf(used)
}

// isSimple reports whether expressions have neither OR nor a subquery.
func isSimple(list ...*tree.Expr) bool {
	return !slices.ContainsFunc(list, func(e *tree.Expr) bool {
		return e != nil && (e.Op == tree.OpOr || e.Query != nil || !isSimple(e.Args...))
	})
}

// withoutResults returns a statement that finds the rows of s, and computes nothing of them.
func withoutResults(s *tree.Statement) *tree.Statement {
	statement, query, selection := *s, *s.Query, *s.Query.Select
	selection.Results, query.Columns = nil, nil
	statement.Query, query.Select = &query, &selection
	return &statement
}

// readDirect reads the row that SQLite's only cursor stands on.
func (a *answer) readDirect() error {
	out := &a.conn.out
	out.texts, a.bytes = &a.texts, 0
	defer func() { out.into, out.texts = nil, nil }()
	for i, column := range a.plan.direct {
		cell, start := &a.row[i], len(a.texts)
		out.into = cell
		a.conn.scanning.reader.column(column, out)
		if out.unheld {
			if err := a.run.lackCell(out); err != nil {
				return err
			}
		}
		if cell.Kind == juno.Text && a.columns[i].Kind == juno.Exact {
			cell.Kind = juno.Exact
			if !a.run.env.ExactQuotients && slices.Contains(a.texts[start:], '%') {
				fraction := types.Str(string(a.texts[start:]))
				a.texts = a.texts[:start]
				if err := a.setCell(i, &fraction, cell); err != nil {
					return err
				}
			}
		}
		a.ends[i] = len(a.texts)
	}
	return nil
}
