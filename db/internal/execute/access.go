package execute

import (
	"math"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A side is read in parts if that lets an index or a hash table answer an IN or an OR: one part for
// each value in ascending order, or one for each operand in its written order.

// access produces the rows of a side that meet some conditions. repeated says that it runs for many
// rows of other sides, or of an enclosing query.
func (c *compiler) access(t *side, conditions []*tree.Expr, repeated bool, next step) step {
	isChoice := func(e *tree.Expr) bool { return e.Op == tree.OpOr || e.Op == tree.OpIn }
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
	if t.table == nil && t.stored == nil {
		own, _ := partition(conditions,
			func(e *tree.Expr) bool { return c.isOwn(t, e) && c.canAdvance(e) })
		defer c.materialize(t, own)()
	}
	parts, truth := make([]step, len(operands)), &tree.Expr{Type: types.Bool, Value: types.Int(1)}
	for i, operand := range slices.Backward(operands) {
		own := conjuncts(without(conditions, or), operand)
		for _, earlier := range operands[:i] {
			own = append(own, comparison(earlier, "IS NOT", truth))
		}
		parts[i] = c.accessByLists(t, own, repeated, next)
	}
	return a.timing(inTurn(parts))
}

// isComputedAnew reports whether a side that is no table must run again for each outer row, so that
// its rows cannot be stored for the parts of an OR.
func (c *compiler) isComputedAnew(t *side) bool {
	f := c.sourceFacts(t.source)
	return t.table == nil && (f.has(hasEffects) || f.has(isVolatile) && f.isCorrelated())
}

func without(list []*tree.Expr, e *tree.Expr) []*tree.Expr {
	return slices.DeleteFunc(slices.Clone(list), func(other *tree.Expr) bool { return other == e })
}

// isSplit reports whether the first side of a FROM would be read in parts.
func (c *compiler) isSplit(t *side) bool { return c.isSplitBy(t, t.on, c.repeated) }

func (c *compiler) isSplitBy(t *side, conditions []*tree.Expr, repeated bool) bool {
	or, _, _ := c.alternativesOf(t, conditions, repeated)
	return or != nil || c.listOf(t, conditions, repeated) != nil
}

// bestStrength is strength for a side that may be read in parts.
func (c *compiler) bestStrength(t *side, conditions []*tree.Expr, repeated bool) int {
	_, _, strength := c.alternativesOf(t, conditions, repeated)
	return strength
}

// listStrength is strength for a side that may be read for each value of a list.
func (c *compiler) listStrength(t *side, conditions []*tree.Expr, repeated bool) int {
	strength := c.strength(t, conditions, repeated)
	if l := c.listOf(t, conditions, repeated); l != nil && l.strength < parameterStrength {
		return max(strength, l.strength)
	}
	return strength
}

// alternativesMax bounds the parts for an OR, since each checks all operands before it.
const alternativesMax = 64

// disjuncts returns the operands of an OR, or the equalities of an IN, if there are at most some.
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

// alternativesOf returns the OR whose operands are each stronger than all other conditions, or nil,
// and the resulting strength.
func (c *compiler) alternativesOf(
	t *side, conditions []*tree.Expr, repeated bool,
) (or *tree.Expr, operands []*tree.Expr, strength int) {
	strength = c.listStrength(t, conditions, repeated)
	for _, e := range conditions {
		if e.Op != tree.OpOr && e.Op != tree.OpIn || !c.factsOf(e).isPure() ||
			e.Op == tree.OpIn && (c.plan.collates || !repeated) || c.asList(t, e) != nil {
			continue
		}
		all, weakest := disjuncts(e, alternativesMax), parameterStrength
		if !c.setsParameter(t, e) {
			for _, operand := range all {
				parts := slices.DeleteFunc(conjuncts(nil, operand), func(e *tree.Expr) bool {
					b, ok := c.boundOf(t, e)
					return ok && !repeated && t.table.Columns[b.Column].Unlisted
				})
				weakest = min(weakest, c.listStrength(t, parts, repeated))
			}
			if repeated && c.isOwn(t, e) { // which the join applies once
				continue
			}
		}
		if all != nil && weakest > strength {
			or, operands, strength = e, all, weakest
		}
	}
	return or, operands, strength
}

// list has the values that a condition allows for a column of a table.
type list struct {
	condition, column *tree.Expr
	// The values are the column at of query.
	query    *tree.Query
	at       int
	strength int
}

// asList returns the list of an IN, or of an OR whose operands each equate one column. It returns
// nil for other conditions.
func (c *compiler) asList(t *side, e *tree.Expr) (best *list) {
	offer := func(column *tree.Expr, q *tree.Query, at int) {
		i := t.takes(column, '=')
		if i < 0 || t.table.Columns[i].Unlisted ||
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
		if len(operands) <= alternativesMax && !every(operands, isEquality) {
			break
		}
		for _, b := range c.boundsOf(t, conjuncts(nil, operands[0])) {
			if items := c.equated(t, b.Column, operands); items != nil {
				offer(columnOf(t.source, b.Column), valuesOf(items), 0)
			}
		}
	}
	return best
}

// equated returns the value that each of some conditions gives a column, or nil if one gives none.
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
			best = l
		case repeated && c.isOwn(t, e): // which the join applies once
		case l.strength > c.strength(t, conditions, repeated):
			best = l
		}
	}
	return best
}

// accessByLists joins the sorted values of a list, if there is one, with the side.
func (c *compiler) accessByLists(t *side, conditions []*tree.Expr, repeated bool, next step) step {
	switch l := c.listOf(t, conditions, repeated); {
	case l != nil && !t.ordered:
		return c.joinLists(t, c.listsBeside(t, l, conditions, repeated), conditions, next)
	case repeated:
		return c.join(t, conditions, t.ordered, next)
	}
	return c.stream(t, conditions, next)
}

// listsBeside returns a list and, in their written order, the others that set a parameter or whose
// combinations are few.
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

func (c *compiler) joinLists(t *side, lists []*list, conditions []*tree.Expr, next step) step {
	if len(lists) == 0 {
		return c.join(t, conditions, true, next)
	}
	l := lists[0]
	item := columnOf(&tree.Source{Columns: []tree.Column{{Type: l.column.Type}}}, 0)
	c.declare(item.Source)
	// A written list stays a condition, so that a hash table gets only its rows.
	if e := l.condition; e.Op == tree.OpAny && len(e.Args) == 1 ||
		e.Op == tree.OpIn && l.strength == parameterStrength {
		conditions = without(conditions, e)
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
