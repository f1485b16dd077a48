package resolve

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file has the rule of both dialects for a text column that is tested for equality with an
// integer, as in reference = 1001. PostgreSQL itself would refuse that comparison.
//
// Most text columns hold names. The integer is then printed as a text, so that '01001' does not
// match. A few columns, such as the value of a tag, hold values that may be numbers (see
// holdsValues). Their texts are read as numbers, so that '01001' does match.

// isTextColumn reports whether a value is a text column of a table. In PostgreSQL's dialect, which
// reads no text as a number, a cast to text counts too.
func (r *resolver) isTextColumn(v value) bool {
	return v.Type == types.Text &&
		(isStored(v.Expr) || !r.LooseTypes && v.Op != tree.OpConst && v.cast)
}

// isStored reports whether an expression is a column of a table, also through subqueries.
func isStored(e *tree.Expr) bool {
	e = origin(e)
	return e.Op == tree.OpColumn && e.Source.Table != nil
}

// isStoredAs reports whether an expression is a certain column. An empty table stands for any.
func isStoredAs(e *tree.Expr, table, column string) bool {
	e = origin(e)
	return isStored(e) && e.Source.Columns[e.Index].Name == column &&
		(table == "" || e.Source.Table.Name == table)
}

// origin returns the expression that subqueries pass on as a column, or else the expression itself.
// It looks through COLLATE, and follows the left operand of a set operation.
func origin(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpCollate {
		e = e.Args[0]
	}
	if e.Op != tree.OpColumn {
		return e
	}
	q := e.Source.Query
	if c := e.Source.CTE; c != nil && !c.Recursive {
		q = c.Query
	}
	for q != nil && q.SetOp != nil {
		q = q.SetOp.Left
	}
	if q == nil || q.Select == nil || e.Index >= len(q.Select.Results) {
		return e
	}
	return origin(q.Select.Results[e.Index])
}

// queryColumn returns a column of a query that is not in FROM, for origin to follow.
func queryColumn(q *tree.Query, i int, t types.Type) *tree.Expr {
	return &tree.Expr{Op: tree.OpColumn, Type: t, Source: &tree.Source{Query: q}, Index: i}
}

// alternatives returns the expressions that coalesce, nullif, CASE and subqueries pass on
// unchanged, without the fixed ones. Any other expression is its own alternative.
func (r *resolver) alternatives(e *tree.Expr) (all []*tree.Expr) {
	seen := map[*tree.Expr]bool{} // each subquery can double the ways to an expression
	for next := []*tree.Expr{e}; len(next) > 0; next = next[1:] {
		r.step(-1, 1)
		switch e = origin(next[0]); {
		case seen[e]:
		case e.Op == tree.OpRelabel, isCallOf(e, "nullif"):
			next = append(next, e.Args[0])
		case e.Op == tree.OpSubquery:
			next = append(next, queryColumn(e.Query, 0, e.Type))
		case e.Op == tree.OpCoalesce:
			next = append(next, e.Args...)
		case e.Op == tree.OpCase, e.Op == tree.OpSwitch:
			// The last argument is the ELSE. The results of the WHEN branches are every second
			// argument before it.
			last := len(e.Args) - 1
			next = append(next, e.Args[last])
			for i := last - 1; i > 0; i -= 2 {
				next = append(next, e.Args[i])
			}
		case !r.isFixed(e):
			all = append(all, e)
		}
		seen[e] = true
	}
	return all
}

// passesTextColumn reports whether a value is a text column, or chooses among text columns and
// fixed values, as coalesce(reference, 'none') does.
func (r *resolver) passesTextColumn(v value) bool {
	if v.Type != types.Text && v.Type != types.Dynamic {
		return false
	}
	if r.isTextColumn(v) {
		return true
	}
	all := r.alternatives(v.Expr)
	return len(all) > 0 && !slices.ContainsFunc(all, func(e *tree.Expr) bool {
		return e.Type != types.Text || !isStored(e)
	})
}

// equatesTextColumn reports whether a comparison of the first value with the others tests a text
// column for equality with integers that adapt to it.
func (r *resolver) equatesTextColumn(operator string, values []value) bool {
	first, others := values[0], values[1:]
	switch {
	case !testsEquality(operator), !hasType(values, types.Text, types.Dynamic):
		return false
	case r.adaptsToText(first):
		return !slices.ContainsFunc(others, func(v value) bool { return !r.passesTextColumn(v) })
	}
	return slices.ContainsFunc(others, r.adaptsToText) && r.passesTextColumn(first)
}

// adaptsToText reports whether a value is an integer that is converted to a text when it is
// compared with a text column. In PostgreSQL's dialect, only a constant or a parameter is.
//
// Juno's dialect converts any integer that is not itself a column of a table, much as SQLite does.
// A column of a client's file counts as such a column. So does an OpOutput, which is a placeholder
// for the result of a subquery, and may stand for one.
func (r *resolver) adaptsToText(v value) bool {
	return r.isFixedInteger(v) ||
		r.LooseTypes && isInteger(v.Type) && v.Op != tree.OpOutput && !isStored(v.Expr) && !v.file
}

// adaptToTextColumn converts the operands, in place, if the dialect is PostgreSQL's and
// equatesTextColumn holds. It reports whether it has done so. A comparison by order would use the
// order of texts, and so stays an error.
func (r *resolver) adaptToTextColumn(operator string, values []value) bool {
	if r.LooseTypes || !r.equatesTextColumn(operator, values) {
		return false
	}
	if !slices.ContainsFunc(values, r.holdsValues) {
		r.printIntegers(values)
		return true
	}
	// The column holds values. readNumbers gives them the type Dynamic, so the integers get that
	// type too. false says that the comparison is not by order.
	r.readNumbers(values, false)
	for i, v := range values {
		if r.isFixedInteger(v) {
			values[i] = relabel(v, types.Dynamic)
		}
	}
	return true
}

// adaptToNames prints the integers of a comparison as texts, in place, if equatesTextColumn holds
// and the column holds names.
func (r *resolver) adaptToNames(operator string, values []value) {
	if r.equatesTextColumn(operator, values) && !slices.ContainsFunc(values, r.holdsValues) {
		r.printIntegers(values)
	}
}

// printIntegers converts to texts the integers that are compared with a column of names, so that
// the column's index can still be used.
func (r *resolver) printIntegers(values []value) {
	for i, v := range values {
		if r.adaptsToText(v) || r.LooseTypes && isInteger(v.Type) {
			r.checkLeadingZeros(v)
			values[i] = r.force(v, types.Text)
		}
	}
}

// checkLeadingZeros refuses an integer that is written with leading zeros, as in reference = 007.
// It would be compared as '7', and so find another row than the one that is meant.
func (r *resolver) checkLeadingZeros(v value) {
	written := r.written(v.src)
	if len(written) > 1 && written[0] == '0' && strings.Trim(written, "0123456789") == "" {
		r.fail(stateMismatch, v.start(), "write '"+written+"'",
			"the number %s is compared with a text, and would lose its leading zeros", written)
	}
}

// isFixedInteger reports whether a value is an integer constant or parameter. In Juno's dialect,
// any fixed expression of an integer type counts.
func (r *resolver) isFixedInteger(v value) bool {
	return isInteger(v.Type) &&
		(v.Op == tree.OpConst || v.Op == tree.OpParam || r.LooseTypes && r.isFixed(v.Expr))
}

// holdsValues reports whether a value is a text column of tags or settings. There '010' is the
// number 10, whereas as a name it differs from '10'. Release eb8a9c4 compared the column value as
// a name, and ledgers with its rules still do.
func (r *resolver) holdsValues(v value) bool {
	return slices.ContainsFunc(r.alternatives(v.Expr), func(e *tree.Expr) bool {
		return e.Type == types.Text &&
			(isStoredAs(e, "", "value") && r.followsRules(juno.RulesAtomic) ||
				isStoredAs(e, "", "old_value") || isStoredAs(e, "", "new_value"))
	})
}
