package sql

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/types"
)

// Where a statement shows columns of one table as they are, SQLite only finds the rows. Their cells
// come straight from the table that SQLite's cursor stands on: to carry them through SQLite takes
// as long as everything else together, and whoever copies a whole table feels that.

// direct returns the places of the shown columns in their table, if a statement can be read so.
func (w *rewriter) direct(s *selectStmt) []int {
	c := s.cores[0]
	if len(s.cores) > 1 || w.selects != 1 || w.ors || s.order != nil {
		return nil
	}
	if c.distinct || c.values != nil || c.group != nil || c.having != nil || c.windows != nil {
		return nil
	}
	if c.from == nil || len(c.from.items) != 1 || c.from.items[0].table.text == "" {
		return nil
	}
	t := findTable(c.from.items[0].table.text)
	if t == nil || t.foreign {
		return nil
	}
	var columns []int
	for _, r := range c.results {
		switch {
		case r.expr == nil:
			for i := range t.columns {
				if !t.columns[i].hidden {
					columns = append(columns, i)
				}
			}
			continue
		case r.expr.op != opName, r.alias != nil && c.where != nil: // which may name the alias
			return nil
		}
		name := r.expr.names[len(r.expr.names)-1].text
		if t.column(name) < 0 || strings.EqualFold(name, "check") {
			return nil
		}
		columns = append(columns, t.column(name))
	}
	for _, i := range columns {
		// SQLite has to know that it is read.
		if name := t.columns[i].name; name == t.costly || slices.Contains(t.details, name) {
			return nil
		}
	}
	return columns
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
		if cell.Kind == juno.Text && a.columns[i].Kind == juno.Exact {
			cell.Kind = juno.Exact
			if a.plan.program != nil && !a.run.env.ExactQuotients &&
				slices.Contains(a.texts[start:], '%') {
				fraction := types.Str(string(a.texts[start:]))
				a.texts = a.texts[:start]
				if err := a.setCell(i, fraction, cell); err != nil {
					return err
				}
			}
		}
		a.ends[i] = len(a.texts)
	}
	return nil
}
