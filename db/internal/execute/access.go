package execute

import (
	"math"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file chooses how a side is read. A side is read in several parts if that lets an index or a
// hash table answer an IN or an OR:
//   - For account IN ('b', 'a'), there is one part for each value, in ascending order.
//   - For account = 'a' OR log_index = 5, there is one part for each operand, in the written order.

// access compiles a step that produces the rows of a side that meet the conditions. repeated is
// true if the step runs many times, once for each row of the earlier sides or of an enclosing
// query.
func (c *compiler) access(t *side, conditions []*tree.Expr, repeated bool, next step) step {
	isChoice := func(e *tree.Expr) bool { return e.Op == tree.OpOr || e.Op == tree.OpIn }
	// An ordered side must be read in one scan, since parts would change the order of its rows.
	if t.ordered || !slices.ContainsFunc(conditions, isChoice) || c.isComputedAnew(t) {
		return c.accessByLists(t, conditions, repeated, next)
	}
	or, operands, _ := c.alternativesOf(t, conditions, repeated)
	if or == nil {
		return c.accessByLists(t, conditions, repeated, next)
	}
	a := c.newActual()
	next = a.counting(next)
	defer c.nest(a, "MULTI-INDEX OR")()
	// Every part reads the side again, so a side that is not a table is computed once and stored.
	if t.table == nil && t.stored == nil {
		own, _ := partition(conditions,
			func(e *tree.Expr) bool { return c.isOwn(t, e) && c.canAdvance(e) })
		defer c.materialize(t, own)()
	}
	// truth is the constant TRUE. The parts are compiled from the last to the first, like all
	// operators.
	parts, truth := make([]step, len(operands)), &tree.Expr{Type: types.Bool, Value: types.Int(1)}
	for i, operand := range slices.Backward(operands) {
		own := conjuncts(without(conditions, or), operand)
		// A row that meets several operands must appear once, so each part excludes the rows of the
		// earlier parts. IS NOT TRUE keeps a row for which an earlier operand is NULL.
		for _, earlier := range operands[:i] {
			own = append(own, comparison(earlier, "IS NOT", truth))
		}
		parts[i] = c.accessByLists(t, own, repeated, next)
	}
	return a.timing(inTurn(parts))
}

// isComputedAnew reports whether a side that is not a table must run again for each outer row, so
// that its rows cannot be stored for the parts of an OR.
func (c *compiler) isComputedAnew(t *side) bool {
	f := c.sourceFacts(t.source)
	return t.table == nil && (f.has(hasEffects) || f.has(isVolatile) && f.isCorrelated())
}

// without returns a copy of a list without the expression e.
func without(list []*tree.Expr, e *tree.Expr) []*tree.Expr {
	return slices.DeleteFunc(slices.Clone(list), func(other *tree.Expr) bool { return other == e })
}

// isSplit reports whether the first side of a FROM would be read in parts.
func (c *compiler) isSplit(t *side) bool { return c.isSplitBy(t, t.on, c.repeated) }

// isSplitBy reports whether the conditions would make access read a side in parts, provided that
// the side is neither ordered nor computed anew (see isComputedAnew).
func (c *compiler) isSplitBy(t *side, conditions []*tree.Expr, repeated bool) bool {
	or, _, _ := c.alternativesOf(t, conditions, repeated)
	return or != nil || c.listOf(t, conditions, repeated) != nil
}

// bestStrength is like strength, but also considers reading the side in parts, for an OR or a list.
func (c *compiler) bestStrength(t *side, conditions []*tree.Expr, repeated bool) int {
	_, _, strength := c.alternativesOf(t, conditions, repeated)
	return strength
}

// listStrength is like strength, but also considers one lookup for each value of a list.
func (c *compiler) listStrength(t *side, conditions []*tree.Expr, repeated bool) int {
	strength := c.strength(t, conditions, repeated)
	// A list that sets a parameter chooses the table's rows and does not narrow them, so it does
	// not count here.
	if l := c.listOf(t, conditions, repeated); l != nil && l.strength < parameterStrength {
		return max(strength, l.strength)
	}
	return strength
}

// alternativesMax limits the parts of an OR. Each part checks all earlier operands, so the work is
// quadratic.
const alternativesMax = 64

// disjuncts returns the operands of an OR, or one equality for each item of an IN, or else the
// expression itself. It returns nil for an OR or IN with more than most of them.
func disjuncts(e *tree.Expr, most int) (list []*tree.Expr) {
	switch {
	case e.Op != tree.OpOr && e.Op != tree.OpIn:
		return []*tree.Expr{e}
	case len(e.Args)-1 > most:
		return nil
	}
	for i, a := range e.Args {
		switch {
		case e.Op == tree.OpOr && a.Op == tree.OpOr:
			list = append(list, disjuncts(a, math.MaxInt)...)
		case e.Op == tree.OpOr:
			list = append(list, a)
		case i > 0:
			list = append(list, comparison(e.Args[0], "=", a))
		}
	}
	if len(list) > most {
		return nil
	}
	return list
}

// alternativesOf chooses the OR or IN whose operands are read as separate parts, and returns it
// with its operands. An OR is as strong as its weakest operand, and is chosen only if it is
// stronger than the conditions without it. Otherwise or is nil. In both cases strength is the
// strength of the resulting access.
func (c *compiler) alternativesOf(
	t *side, conditions []*tree.Expr, repeated bool,
) (or *tree.Expr, operands []*tree.Expr, strength int) {
	strength = c.listStrength(t, conditions, repeated)
	for _, e := range conditions {
		if !c.hasAlternatives(t, e, repeated) {
			continue
		}
		all, weakest := disjuncts(e, alternativesMax), parameterStrength
		if !c.setsParameter(t, e) {
			for _, operand := range all {
				// If the side is read once, a bound on a KeepsTableOrder column does not count,
				// because an OR on such a column must keep the order of the table.
				parts := slices.DeleteFunc(conjuncts(nil, operand), func(e *tree.Expr) bool {
					b, ok := c.boundOf(t, e)
					return ok && !repeated && t.table.Columns[b.Column].KeepsTableOrder
				})
				weakest = min(weakest, c.listStrength(t, parts, repeated))
			}
			if repeated && c.isOwn(t, e) { // the join applies it once, not for each outer row
				continue
			}
		}
		if all != nil && weakest > strength {
			or, operands, strength = e, all, weakest
		}
	}
	return or, operands, strength
}

// hasAlternatives reports whether a condition is an OR or an IN whose operands could be read as
// separate parts, and which cannot be read as a list instead.
func (c *compiler) hasAlternatives(t *side, e *tree.Expr, repeated bool) bool {
	if (e.Op != tree.OpOr && e.Op != tree.OpIn) || !c.factsOf(e).isPure() {
		return false
	}
	// An IN is split only for a side that is read many times, in a statement without collations.
	if e.Op == tree.OpIn && (c.plan.collates || !repeated) {
		return false
	}
	return c.asList(t, e) == nil
}

// list holds the values that a condition such as account IN (…) allows for a column of a table. A
// list is read by one lookup for each value.
type list struct {
	condition, column *tree.Expr
	// The values are the rows of query, in its column number at. A written list becomes a VALUES
	// query.
	query *tree.Query
	at    int
	// strength is the strength of a lookup by one value.
	strength int
}

// asList returns the list of an IN, or of an OR whose operands all equate the same column with a
// value. If several columns qualify, it takes the strongest. It returns nil for other conditions,
// if the table cannot look the column up or must keep its order, if the comparison is not bytewise,
// or if the values are not known before the side is read.
func (c *compiler) asList(t *side, e *tree.Expr) (best *list) {
	// offer proposes column number at of the query q as the values of a column of the table.
	offer := func(column *tree.Expr, q *tree.Query, at int) {
		i := t.takes(column, '=')
		if i < 0 || t.table.Columns[i].KeepsTableOrder ||
			c.collationOf(column, resultOf(q, at)) != bytewise {
			return
		}
		strength := t.table.Columns[i].Index.strength()
		if t.table.Columns[i].Parameter {
			strength = parameterStrength
		}
		if best == nil || strength > best.strength {
			best = &list{e, column, q, at, strength}
		}
	}
	switch {
	case t.table == nil:
	case e.Op == tree.OpAny && e.Name == "=":
		// This is IN (SELECT …). Its rows must be known before the side is read.
		f := c.queryFacts(e.Query)
		given := !f.has(isVolatile) && !slices.ContainsFunc(f.columns, t.owns)
		for i := 0; given && i < len(e.Args); i++ {
			offer(e.Args[i], e.Query, i)
		}
	case e.Op == tree.OpIn && t.takes(e.Args[0], '=') >= 0 &&
		c.collationOf(e.Args...) == bytewise &&
		every(e.Args[1:], func(e *tree.Expr) bool { return c.isGiven(t, e) }):
		offer(e.Args[0], valuesOf(e.Args[1:]), 0)
	case e.Op == tree.OpOr:
		operands := disjuncts(e, math.MaxInt)
		// A short OR with any operand but a plain equality, such as an AND, is left to
		// alternativesOf.
		if len(operands) <= alternativesMax && !every(operands, isEquality) {
			break
		}
		// A column that all operands equate with a value is among the bounds of the first operand.
		for _, b := range c.boundsOf(t, conjuncts(nil, operands[0])) {
			if items := c.equated(t, b.Column, operands); items != nil {
				offer(columnOf(t.source, b.Column), valuesOf(items), 0)
			}
		}
	}
	return best
}

// equated returns, for each of the conditions, the value with which it equates a column. It returns
// nil if any of them has no such equality.
func (c *compiler) equated(t *side, column int, conditions []*tree.Expr) (items []*tree.Expr) {
	for _, e := range conditions {
		bounds := c.boundsOf(t, conjuncts(nil, e))
		i := slices.IndexFunc(bounds, func(b bound) bool {
			return b.Column == column && b.Operator == '=' &&
				b.expr.Type == t.source.Columns[column].Type
		})
		if i < 0 {
			return nil
		}
		items = append(items, bounds[i].expr)
	}
	return items
}

// valuesOf returns the query VALUES (item), (item), ….
func valuesOf(items []*tree.Expr) *tree.Query {
	return &tree.Query{
		Values: slices.Collect(slices.Chunk(items, 1)), Columns: []tree.Column{
			{Type: items[0].Type},
		},
	}
}

// listOf returns the strongest list by which a side is read, or nil.
func (c *compiler) listOf(t *side, conditions []*tree.Expr, repeated bool) (best *list) {
	for _, e := range conditions {
		switch l := c.asList(t, e); {
		case l == nil, best != nil && l.strength <= best.strength:
		case l.strength == parameterStrength, !repeated && e.Op != tree.OpAny:
			// A list that sets a parameter need not be stronger than the other conditions. Nor need
			// a written list on a side that is read once.
			best = l
		case repeated && c.isOwn(t, e): // the join applies it once, not for each outer row
		case l.strength > c.strength(t, conditions, repeated):
			best = l
		}
	}
	return best
}

// accessByLists compiles the reading of a side without splitting an OR. If there is a list and the
// side is not ordered, the list's sorted values are joined with the side. Otherwise a repeated side
// is joined with the outer row, and any other side is scanned once.
func (c *compiler) accessByLists(t *side, conditions []*tree.Expr, repeated bool, next step) step {
	switch l := c.listOf(t, conditions, repeated); {
	case l != nil && !t.ordered:
		return c.joinLists(t, c.listsBeside(t, l, conditions, repeated), conditions, next)
	case repeated:
		return c.join(t, conditions, t.ordered, next)
	}
	// The side is read once, and has no list that can be used.
	return c.stream(t, conditions, next)
}

// listsBeside returns all lists by which a side is read, in their written order: best, and every
// list that sets a parameter. If best is a written list and the side is read once, further written
// lists are included as long as the combinations of their values stay few.
func (c *compiler) listsBeside(
	t *side, best *list, conditions []*tree.Expr, repeated bool,
) (all []*list) {
	const combinationsMax = 4096
	combinations := max(1, len(best.query.Values))
	for _, e := range conditions {
		switch l := c.asList(t, e); {
		case l == nil:
		case e == best.condition, l.strength == parameterStrength:
			all = append(all, l)
		case !repeated && l.query.Values != nil && best.query.Values != nil &&
			combinations*len(l.query.Values) <= combinationsMax:
			all, combinations = append(all, l), combinations*len(l.query.Values)
		}
	}
	return all
}

// joinLists compiles one nested loop for each list, over its distinct non-NULL values in ascending
// order. The innermost loop joins the side by equalities with the current values.
func (c *compiler) joinLists(t *side, lists []*list, conditions []*tree.Expr, next step) step {
	if len(lists) == 0 {
		// All lists have become equalities. The argument true keeps join from splitting the table
		// again.
		return c.join(t, conditions, true, next)
	}
	l := lists[0]
	// item is the only column of a made-up source, whose slot holds the current value of the list.
	item := columnOf(&tree.Source{Columns: []tree.Column{{Type: l.column.Type}}}, 0)
	c.declare(item.Source)
	// The equality with item replaces an IN with a subquery of one column, or a written IN on a
	// parameter. Any other list stays a condition, so that a hash table gets only the rows in the
	// list.
	isSubquery := l.condition.Op == tree.OpAny && len(l.condition.Args) == 1
	isParameterList := l.condition.Op == tree.OpIn && l.strength == parameterStrength
	if isSubquery || isParameterList {
		conditions = without(conditions, l.condition)
	}
	conditions = append([]*tree.Expr{comparison(l.column, "=", item)}, conditions...)
	slot := c.slotOf(item)
	next = c.joinLists(t, lists[1:], conditions, next)
	if l.query.Values == nil {
		defer c.nestQuery(l.query, "LIST SUBQUERY")()
	}
	items, row := c.newSorter(1, ascending([]*collation{bytewise})), make([]value, l.at+1)
	collect := c.inner(l.query, row, func() bool {
		if !row[l.at].isNull() {
			items.add(row[l.at:])
		}
		return true
	})
	return func() bool {
		items.reset()
		collect()
		return items.drain(firstOfEach(items.keys, func(row []value) bool {
			*slot = row[0]
			return next()
		}))
	}
}
