package execute

import (
	"cmp"
	"slices"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A condition is also applied earlier than it is written, where that lets a scan read less.

// hasOneForm reports whether equal values of a column look the same, so that a condition holds for
// all of them or for none.
func (c *compiler) hasOneForm(column *tree.Expr) bool {
	switch column.Type {
	case types.Text, types.Varchar, types.Name:
		return !c.plan.collates
	case types.Bool, types.Int2, types.Int4, types.Int8, types.Oid, types.Date, types.Timestamp,
		types.Timestamptz:
		return true
	}
	return false
}

// canMove reports whether a condition may be computed for other rows with equal columns.
func (c *compiler) canMove(e *tree.Expr) bool {
	return every(c.factsOf(e).columns, c.hasOneForm) && c.canAdvance(e)
}

// canAdvance reports whether a condition may be computed before others that drop the row.
func (c *compiler) canAdvance(e *tree.Expr) bool {
	return c.factsOf(e).isPure() && vector.CannotFail(e)
}

// pushdown tells a subquery which rows its reader drops.
type pushdown struct {
	// conditions may be applied early. They name the columns of the subquery by OpOutput.
	conditions []*tree.Expr
	// guards report whether a condition drops the row in the reader's slots, whatever the values
	// that are unknown.
	guards []func() bool
}

// pushedInto returns the conditions that the subquery of a side may apply itself.
func (c *compiler) pushedInto(t *side, conditions []*tree.Expr) (pushed pushdown) {
	asOutput := func(e *tree.Expr) *tree.Expr {
		return &tree.Expr{Op: tree.OpOutput, Type: e.Type, Index: e.Index}
	}
	for _, e := range conditions {
		if c.isOwn(t, e) && c.canMove(e) {
			pushed.conditions = append(pushed.conditions, replaced(e, tree.OpColumn, asOutput))
		}
		if f := c.factsOf(e); f.isPure() {
			columns, holds := c.exprs(f.columns), c.tolerant(e)
			pushed.guards = append(pushed.guards, func() bool {
				return every(columns, func(v eval) bool { return v() != unknown }) &&
					!holds().isTrue()
			})
		}
	}
	return pushed
}

// projectGuarded is project for a subquery. A result such as profit / revenue does not fail for a
// row that the reader drops by revenue <> 0.
func (c *compiler) projectGuarded(o *output, next step) step {
	if o.guards == nil {
		return c.project(o.exprs, o.slots, next)
	}
	var failure error
	compile := func(e *tree.Expr) eval {
		if c.inSlot(e) != nil {
			return c.expr(e)
		}
		return orUnknown(c.expr(e), func(err error) { failure = cmp.Or(failure, err) })
	}
	return c.projectBy(compile, o.exprs, o.slots, func() bool {
		err := failure
		if err == nil {
			return next()
		}
		failure = nil
		if !slices.ContainsFunc(o.guards, func(drops func() bool) bool { return drops() }) {
			check(err)
		}
		return true
	})
}

// early returns the conditions of HAVING and of the reader that a SELECT can add to its WHERE,
// because they select whole groups and partitions.
func (c *compiler) early(q *tree.Query, pushed []*tree.Expr) []*tree.Expr {
	s := q.Select
	if s.Sets != nil || s.Grouped && s.GroupBy == nil || s.Having == nil && pushed == nil {
		return nil
	}
	var partitions [][]*tree.Expr
	if s.DistinctOn != nil {
		partitions = append(partitions, s.DistinctOn)
	}
	w := tree.Walker{Once: true, OnQuery: func(other *tree.Query) bool { return other == q }}
	w.AfterExpr = func(e *tree.Expr) {
		if e.Window != nil {
			partitions = append(partitions, e.Window.Partition)
		}
	}
	w.Query(q)
	list, _ := partition(conjuncts(nil, s.Having), c.canMove)
	for _, e := range pushed {
		e = inResults(s, e)
		f := c.factsOf(e)
		if f.size <= mergedSizeMax && f.isPure() && !c.hasSubquery(e) &&
			(s.Grouped || vector.CannotFail(e)) &&
			every(partitions, func(keys []*tree.Expr) bool { return c.dependsOn(keys, e) }) {
			list = append(list, e)
		}
	}
	return slices.DeleteFunc(list,
		func(e *tree.Expr) bool { return s.Grouped && !c.dependsOn(s.GroupBy, e) })
}

// dependsOn reports whether an expression reads columns only within some keys.
func (c *compiler) dependsOn(keys []*tree.Expr, e *tree.Expr) bool {
	return c.indexOf(keys, e) >= 0 || e.Op != tree.OpColumn &&
		every(e.Args, func(a *tree.Expr) bool { return c.dependsOn(keys, a) })
}

// implied returns the conditions that a side gets through its equalities from those that hold for
// earlier sides, as p.account LIKE 'a%' follows from a.name LIKE 'a%' AND p.account = a.name.
func (c *compiler) implied(t *side, holding []*tree.Expr) (list []*tree.Expr) {
	for _, equality := range t.on {
		k, ok := c.keyOf(t, equality)
		// A bound on a log index would ask a shortened log for entries that no lookup wants.
		if !ok || k.takesNull || k.own.Op != tree.OpColumn || k.own.Type != k.probe.Type ||
			t.table != nil && k.own.Type != types.Text {
			continue
		}
		for _, e := range holding {
			read := c.factsOf(e).columns
			if len(read) == 1 && c.equal(read[0], k.probe) && c.canMove(e) {
				list = append(list,
					replaced(e, tree.OpColumn, func(*tree.Expr) *tree.Expr { return k.own }))
			}
		}
	}
	return list
}

// rejectsNull reports whether an expression is NULL, or as a condition is not true, for the rows in
// which an outer join has filled a side with NULL.
func (c *compiler) rejectsNull(t *side, e *tree.Expr, isCondition bool) bool {
	c.spend(1)
	isNull := func(a *tree.Expr) bool { return c.rejectsNull(t, a, false) }
	fails := func(a *tree.Expr) bool { return c.rejectsNull(t, a, true) }
	switch e.Op {
	case tree.OpColumn:
		return t.owns(e)
	case tree.OpIn, tree.OpRelabel, tree.OpNot:
		return isNull(e.Args[0])
	case tree.OpAny:
		return isCondition && isNull(e.Args[0])
	case tree.OpCompare:
		if e.Name[0] == 'I' {
			return isCondition && e.Name != "IS" && isNullLiteral(e.Args[1]) && isNull(e.Args[0])
		}
		return slices.ContainsFunc(e.Args, isNull)
	case tree.OpCall:
		matched, _ := c.Prefix(e)
		strict := e.Func.Flags&types.TakesNull == 0 && e.Func.Scalar != nil || matched != nil
		return strict && slices.ContainsFunc(e.Args, isNull)
	case tree.OpAnd:
		return isCondition && slices.ContainsFunc(e.Args, fails)
	case tree.OpOr:
		return isCondition && every(e.Args, fails)
	}
	return false
}
