package execute

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// An extra bound narrows a scan, but has no strength: the planner does not see it when it orders
// the joins or splits an OR. So the statement's text alone still decides the order of the rows,
// although the bound may depend on the value of an argument such as $1. As with any bound that does
// not set a parameter, the scan checks the condition again for each row.

// extraBound converts a condition for which boundOf has no bound, and reports whether it can.
func (c *compiler) extraBound(t *side, e *tree.Expr) (bound, bool) {
	if e.Op == tree.OpOr {
		return c.optionalBound(t, e)
	}
	// The index of an extra operator is read before the first row, which does not pay for a scan
	// that may end early.
	extra := side{source: t.source, parts: t.parts, table: t.table, extra: true}
	if b, ok := c.boundOf(&extra, e); ok && c.level.query.Limit == nil {
		return b, true
	}
	return c.tagBound(t, e)
}

func (c *compiler) hasExtraBound(t *side, conditions []*tree.Expr) bool {
	return slices.ContainsFunc(conditions, func(e *tree.Expr) bool {
		_, ok := c.extraBound(t, e)
		return ok
	})
}

// optionalBound returns the bound of an optional filter, such as "$1 IS NULL OR account = $1", in
// an execution in which the argument is not NULL. The OR then equals its other operands.
//
// The bound must do nothing but leave rows out. So it must not choose the table's rows, as a
// parameter or a required column does, nor change their order, nor add a warning. If the beginning
// of the log is missing, a bound on the log index or on a time could also turn the warning about
// missing history into an error. In that case only the other columns of a table of the log get a
// bound.
func (c *compiler) optionalBound(t *side, e *tree.Expr) (b bound, ok bool) {
	operands := disjuncts(e, alternativesMax)
	written := len(operands)
	// Remove the operands "x IS NULL" that are false in this execution. If there is none, the OR is
	// not an optional filter. Two remaining operands may be source = x OR target = x.
	operands = slices.DeleteFunc(operands, func(test *tree.Expr) bool {
		v, known := c.testedArgument(test)
		return known && !v.IsNull()
	})
	switch {
	case len(operands) == written:
	case len(operands) != 1:
		b, ok = c.eitherOf(t, operands)
	default:
		if b, ok = c.boundOf(t, operands[0]); !ok {
			b, ok = c.tagBound(t, operands[0])
		}
	}
	if !ok {
		return b, false
	}
	column, kind := &t.table.Columns[b.Column], t.source.Columns[b.Column].Type
	// A bound on a time selects a range of the log, as a bound on the log index does.
	isPosition := b.Column == t.table.Position || kind == types.Timestamptz
	return b, !column.Parameter && !column.Required && column.Order == nil && !b.Watched &&
		(c.First <= 1 || !isPosition && t.table.Position >= 0)
}

// testedArgument returns the value of x if a condition is "x IS NULL" for a constant, or for an
// argument of the statement such as $1.
func (c *compiler) testedArgument(e *tree.Expr) (_ types.Value, known bool) {
	if e.Op != tree.OpCompare || e.Name != "IS" || !isNullLiteral(e.Args[1]) {
		return types.Value{}, false
	}
	return c.literal(e.Args[0])
}

// tagBound returns the HasTag bound of "tags ->> 'key' = value". The index of tags finds a value by
// its bytes, so both operands must be compared bytewise. In the juno dialect the value may be
// dynamically typed, and the scan ignores the bound unless it is a text.
func (c *compiler) tagBound(t *side, e *tree.Expr) (bound, bool) {
	isText := func(e *tree.Expr) bool { return e.Type == types.Text || e.Type == types.Dynamic }
	if !isEquality(e) || !every(e.Args, isText) || c.collationOf(e.Args...) != bytewise {
		return bound{}, false
	}
	for i, operand := range e.Args {
		// The value of a tag is a text already, so this conversion leaves it as it is.
		if operand.Op == tree.OpCall && operand.Func.Name == "as text" {
			operand = operand.Args[0]
		}
		tags, key := tagOperands(operand)
		if tags == nil || !c.isGiven(t, e.Args[1-i]) {
			continue
		}
		if column := t.takes(tags, HasTag); column >= 0 {
			b := Bound{Column: column, Operator: HasTag, Key: key.Value.Text}
			return bound{Bound: b, expr: e.Args[1-i]}, true
		}
	}
	return bound{}, false
}

// dropsFewRows reports whether a condition is true for nearly all rows that the scan's bounds
// leave. A wrong answer only costs time.
func (c *compiler) dropsFewRows(t *side, e *tree.Expr) bool {
	_, isBound := c.boundOf(t, e)
	switch {
	case isBound:
		return true
	case e.Op == tree.OpOr:
		// isOmitted reports whether an operand is "$1 IS NULL" for an argument that is NULL. The
		// optional filter is then true for all rows.
		isOmitted := func(test *tree.Expr) bool {
			v, known := c.testedArgument(test)
			return known && v.IsNull()
		}
		b, ok := c.optionalBound(t, e)
		return ok && b.Operator != HasTag ||
			slices.ContainsFunc(disjuncts(e, alternativesMax), isOmitted)
	case e.Op == tree.OpCase && len(e.Args) > 1 && e.Args[0].Name == "IS NOT":
		// The resolver turns (log_index, op) < (7, 2) into log_index <= 7 and such a CASE, whose
		// first result is log_index < 7. So the CASE drops only rows of one entry.
		b, ok := c.boundOf(t, e.Args[1])
		return ok && b.Column == t.table.Position
	}
	return false
}
