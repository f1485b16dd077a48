package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file follows an amount through the columns of subqueries to its table, and brings the key of
// its row back in hidden columns.

// ofSubquery returns the uses of a scalar subquery. Their fields are subqueries too.
func (t *tracer) ofSubquery(e *tree.Expr, in *tree.Select) []use {
	return readUses(t.export(e.Query, 0), func(at int) *tree.Expr {
		q := tree.SelectFrom(e.Query)
		q.Select.Results, q.Columns = q.Select.Results[at:at+1], q.Columns[at:at+1]
		q.Columns[0].Hidden = false
		return &tree.Expr{Op: tree.OpSubquery, Type: q.Columns[0].Type, Query: q}
	}, in.From != nil)
}

// readUses returns the uses that a query has exported. column reads one of the query's columns.
func readUses(all []exported, column func(at int) *tree.Expr, mayRepeat bool) (uses []use) {
	for _, x := range all {
		u := x.use
		for f, field := range u.fields() {
			*field = column(x.at + f)
		}
		u.mayRepeat = u.mayRepeat || mayRepeat
		uses = append(uses, u)
	}
	return uses
}

// ofColumn returns the uses of a column of a table or a subquery.
func (t *tracer) ofColumn(e *tree.Expr) []use {
	s, q := e.Source, e.Source.Rows()
	var label string
	switch {
	case q != nil && takesColumns(q) && (s.CTE == nil || !s.CTE.Recursive):
		all := t.export(q, e.Index)
		s.ListNewColumns()
		return readUses(all, func(at int) *tree.Expr { return columnOf(s, at, -1) }, false)
	case isAmount(e):
		label = s.Table.Name
	case q != nil && e.Type == types.Numeric && t.readsAmounts(q):
		label = "a subquery"
	default:
		return nil
	}
	names, values := []string{s.Columns[e.Index].Name}, []*tree.Expr{}
	for _, i := range keyColumns(s) {
		names, values = append(names, s.Columns[i].Name), append(values, columnOf(s, i, -1))
	}
	label = "the row of " + label + " with (" + strings.Join(names, ", ") + ")"
	return []use{useOfRow(t.keyOf(label, e, values...), e, currencyOfColumn(e))}
}

// currencyOfColumn returns the column with the currency of an amount of a table, or nil.
func currencyOfColumn(amount *tree.Expr) *tree.Expr {
	s, at := amount.Source, -1
	switch {
	case s.Table == nil:
	case schema.Ledger(s.Table.Name) != nil:
		at = schema.Ledger(s.Table.Name).CurrencyColumn()
	default:
		at = slices.IndexFunc(s.Columns, func(c tree.Column) bool {
			return c.Name == "currency" && c.Type == types.Text
		})
	}
	if at < 0 {
		return nil
	}
	return columnOf(s, at, -1)
}

// isAmount reports whether an expression is a column of a table that holds money, unlike a price.
// Of the table of a contract, nothing but the name of the column is known.
func isAmount(e *tree.Expr) bool {
	if !e.IsLedgerColumn() || e.Type != types.Numeric {
		return false
	}
	if table := schema.Ledger(e.Source.Table.Name); table != nil {
		return table.Flags&schema.Amounts != 0
	}
	name := e.Source.Columns[e.Index].Name
	return name == "amount" || name == "balance"
}

// readsAmounts reports whether an amount of the ledger occurs anywhere in a query.
func (t *tracer) readsAmounts(q *tree.Query) (found bool) {
	w := t.walker(func(e *tree.Expr) bool {
		found = found || isAmount(e)
		return !found
	})
	w.Once, w.ReadCTEs = true, true
	w.Query(q)
	return found
}

// keyColumns returns the columns that identify a row of a source. Without a known key, as in a
// report, those are all columns, including the hidden ones with its arguments.
func keyColumns(s *tree.Source) (columns []int) {
	var key []string
	var table *schema.Table
	if s.Table != nil && s.Table.ArgsMax == 0 {
		table = schema.Ledger(s.Table.Name)
	}
	if table != nil && table.Key != nil {
		// A row of the log is the same at each later index, whereas each balance of an account is
		// another amount.
		key = append(slices.Clone(table.Key), "log_index")
		if table.Column("log_index") < 0 {
			key = append(key, schema.AsOfColumn)
		}
	}
	for i, c := range s.Columns {
		if key == nil || slices.Contains(key, c.Name) {
			columns = append(columns, i)
		}
	}
	return columns
}

// takesColumns reports whether a query has the same rows with a further column. INTERSECT and
// EXCEPT would compare that column, and so would a min or max that chooses a row.
func takesColumns(q *tree.Query) bool {
	return (q.SetOp == nil || q.SetOp.Op == "UNION") && (q.Select == nil || q.Select.Extreme == nil)
}

// branch is a SELECT, or a row of VALUES, from which a query takes rows.
type branch struct {
	results *[]*tree.Expr
	in      *tree.Select // empty for VALUES
}

// branchesOf returns the branches of a query, and prepares them for further columns.
func branchesOf(q *tree.Query) (all []branch) {
	if !takesColumns(q) {
		*q = *tree.SelectFrom(new(*q))
	}
	q.UnionAsDistinct()
	switch {
	case q.Select != nil:
		return []branch{{&q.Select.Results, q.Select}}
	case q.SetOp != nil:
		return append(branchesOf(q.SetOp.Left), branchesOf(q.SetOp.Right)...)
	}
	for i := range q.Values {
		all = append(all, branch{&q.Values[i], &tree.Select{}})
	}
	return all
}

// export adds the uses of a result of a query to its columns. The first uses of all branches share
// their columns, so that a row is counted across the operands of a UNION ALL.
func (t *tracer) export(q *tree.Query, column int) []exported {
	all, known := t.exports[q][column]
	if known {
		return all
	}
	branches := branchesOf(q)
	isSetCall := func(e *tree.Expr) bool { return e.Op == tree.OpCall && e.Func.Rows != nil }
	returnsSet := func(e *tree.Expr) bool { return t.contains(e, isSetCall) }
	for _, b := range branches {
		uses := t.usesOf((*b.results)[column], b.in)
		if uses == nil {
			uses = t.ofFlatResult((*b.results)[column], b.in)
		}
		multiplies := uses != nil &&
			(len(branches) > 1 || slices.ContainsFunc(*b.results, returnsSet))
		for n, u := range uses {
			if n == len(all) {
				all = append(all, exported{t.addUseColumns(q, branches), use{flat: true}})
			}
			for f, field := range u.fields() {
				(*b.results)[all[n].at+f] = *field
			}
			u.mayRepeat = u.mayRepeat || multiplies
			all[n].merge(u)
		}
	}
	if t.exports[q] == nil {
		t.exports[q] = map[int][]exported{}
	}
	t.exports[q][column] = all
	return all
}

// addUseColumns adds the columns for one use to a query, fills them with NULL, and returns the
// position of the first.
func (t *tracer) addUseColumns(q *tree.Query, branches []branch) int {
	t.visit(-1, len(fieldTypes)*len(branches))
	for _, fieldType := range fieldTypes {
		none := null(fieldType, -1)
		at := q.AddColumn(none.column(""))
		for _, b := range branches {
			(*b.results)[at] = none.Expr
		}
	}
	return len(q.Columns) - len(fieldTypes)
}
