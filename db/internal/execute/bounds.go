package execute

import (
	"slices"
	"strings"

	"juno/internal/sql/resolve"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// bound is a Bound whose value is yet to be computed.
type bound struct {
	Bound
	expr    *tree.Expr // nil for NotNull
	compute eval
}

// boundOperators has the operator of a comparison, and that for its exchanged operands.
var boundOperators = map[string]string{"=": "==", "<": "<>", ">": "><", "<=": "lg", ">=": "gl"}

// takes returns the column of a table that an expression is, if an operator narrows it, or else -1.
func (t *side) takes(e *tree.Expr, operator byte) int {
	for e.Op == tree.OpRelabel && e.Args[0].Type != types.Numeric && e.Type != types.Bpchar {
		e = e.Args[0]
	}
	if t.table == nil || !t.owns(e) || t.argumentOf(e.Index) != nil ||
		strings.IndexByte(t.table.Columns[e.Index].Operators, operator) < 0 {
		return -1
	}
	return e.Index
}

// argumentOf returns the value that the source itself gives a parameter, or nil.
func (t *side) argumentOf(column int) *tree.Expr {
	if !t.table.Columns[column].Parameter {
		return nil
	}
	n := column - slices.IndexFunc(t.table.Columns, func(c Column) bool { return c.Parameter })
	switch s := t.source; {
	case n < len(s.Args):
		return s.Args[n]
	case n == s.Table.ArgsMax:
		return s.AsOf
	}
	return nil
}

// boundOf returns the bound that a condition puts on the scan of a side.
func (c *compiler) boundOf(t *side, e *tree.Expr) (b bound, ok bool) {
	try := func(column *tree.Expr, operator byte, given *tree.Expr) bool {
		b.Column, b.Operator, b.expr = t.takes(column, operator), operator, given
		return b.Column >= 0 && c.isGiven(t, given)
	}
	if e.Op == tree.OpCall {
		plain := resolve.WithoutTextWatches(e)
		e, b.Watched = plain, plain != e
	}
	switch {
	case t.table == nil:
	case e.Op == tree.OpCall:
		matched, prefix := c.Prefix(e)
		ok = prefix != nil && try(bare(matched), HasPrefix, prefix)
	case e.Op == tree.OpOr || e.Op == tree.OpIn:
		return c.eitherOf(t, disjuncts(e, 2))
	case e.Op != tree.OpCompare || c.collationOf(e.Args...) != bytewise && !isInteger(e.Args):
	case e.Name == "IS NOT":
		ok = isNullLiteral(e.Args[1]) && try(e.Args[0], NotNull, nil)
	case boundOperators[e.Name] != "":
		operators := boundOperators[e.Name]
		ok = try(e.Args[0], operators[0], e.Args[1]) || try(e.Args[1], operators[1], e.Args[0])
	}
	return b, ok
}

func isInteger(operands []*tree.Expr) bool {
	return slices.ContainsFunc(operands, func(e *tree.Expr) bool {
		return bare(e).Type == types.Int8
	})
}

// eitherOf returns the bound of source = x OR target = x.
func (c *compiler) eitherOf(t *side, operands []*tree.Expr) (_ bound, ok bool) {
	if len(operands) != 2 || !every(operands, isEquality) {
		return bound{}, false
	}
	pair := c.boundsOf(t, operands)
	isParty := func(b bound) bool {
		return t.takes(columnOf(t.source, b.Column), EitherEquals) >= 0
	}
	if len(pair) != 2 || !every(pair, isParty) {
		return bound{}, false
	}
	x, isX := c.literal(pair[0].expr)
	y, isY := c.literal(pair[1].expr)
	pair[0].Operator = EitherEquals
	return pair[0], isX && isY && x == y || c.equal(pair[0].expr, pair[1].expr)
}

func (c *compiler) boundsOf(t *side, conditions []*tree.Expr) (list []bound) {
	for _, e := range conditions {
		if b, ok := c.boundOf(t, e); ok {
			list = append(list, b)
		}
	}
	return list
}

// scanBounds returns the arguments and bounds of a table, and the conditions that remain to be
// checked. One such as as_of = 5 is only an argument.
func (c *compiler) scanBounds(t *side, conditions []*tree.Expr) (list []bound, rest []*tree.Expr) {
	for i := range t.table.Columns {
		if e := t.argumentOf(i); e != nil {
			list = append(list, bound{Bound: Bound{Column: i, Operator: '='}, expr: e})
		}
	}
	_, rest = partition(conditions, func(e *tree.Expr) bool {
		b, ok := c.boundOf(t, e)
		if ok && (!t.isParameter(b) ||
			every(list, func(o bound) bool { return o.Column != b.Column })) {
			list = append(list, b)
			return t.isParameter(b)
		}
		return false
	})
	return list, rest
}

func (t *side) isParameter(b bound) bool { return t.table.Columns[b.Column].Parameter }

func (t *side) findsFew(b bound) bool {
	return b.Operator == '=' && t.table.Columns[b.Column].Index == FewRows
}

// setsParameter reports whether a condition chooses which rows a table has.
func (c *compiler) setsParameter(t *side, e *tree.Expr) bool {
	sets := func(e *tree.Expr) bool { return c.setsParameter(t, e) }
	switch {
	case t.table == nil:
		return false
	case e.Op == tree.OpAnd:
		return slices.ContainsFunc(e.Args, sets)
	case e.Op == tree.OpOr:
		return every(e.Args, sets)
	}
	if l := c.asList(t, e); l != nil {
		return l.strength == parameterStrength
	}
	b, ok := c.boundOf(t, e)
	return ok && t.isParameter(b)
}

// key is an equality between a value of a side and one that is given.
type key struct {
	own, probe *tree.Expr
	// compared has both in their written order, which decides the collation.
	compared  []*tree.Expr
	takesNull bool
}

func (c *compiler) keyOf(t *side, e *tree.Expr) (_ key, ok bool) {
	e = c.simplified(e)
	takesNull := e.Name == "IS"
	for i := 0; e.Op == tree.OpCompare && (takesNull || e.Name == "=") && i < 2; i++ {
		own, probe := e.Args[i], e.Args[1-i]
		if c.reads(t, own) && c.isOwn(t, own) && c.isGiven(t, probe) && !c.isFixed(probe) {
			return key{own, probe, e.Args, takesNull}, true
		}
	}
	return key{}, false
}

// simplified returns "a IS b" for the condition "a = b OR a IS NULL AND b IS NULL", which BI tools
// write, and any other condition as it is.
func (c *compiler) simplified(e *tree.Expr) *tree.Expr {
	for i := 0; e.Op == tree.OpOr && len(e.Args) == 2 && i < 2; i++ {
		if equality := e.Args[i]; c.testsBothNull(e.Args[1-i], equality) {
			return comparison(equality.Args[0], "IS", equality.Args[1])
		}
	}
	return e
}

// testsBothNull reports whether a condition is that both operands of an equality are NULL.
func (c *compiler) testsBothNull(e, equality *tree.Expr) bool {
	isTested := func(operand *tree.Expr) bool {
		return slices.ContainsFunc(e.Args, func(test *tree.Expr) bool {
			return test.Op == tree.OpCompare && test.Name == "IS" &&
				c.equal(test.Args[0], operand) && isNullLiteral(test.Args[1])
		})
	}
	return isEquality(equality) && e.Op == tree.OpAnd && len(e.Args) == 2 &&
		every(equality.Args, isTested)
}

// The strength of a condition says how few rows of a side it leaves. That of an equality lies
// between those of a closed range and of a parameter.
const openRangeStrength, closedRangeStrength, parameterStrength = 1, 2, 6

func (s Selectivity) strength() int {
	if s == NoIndex {
		return 0
	}
	return closedRangeStrength + int(s)
}

// keySelectivities are those of the columns without an index whose values repeat, by name.
var keySelectivities = map[string]Selectivity{
	"currency": NoIndex, "side": NoIndex, "kind": NoIndex, "actor": NoIndex, "state": NoIndex,
	"status": NoIndex, "key": NoIndex, "op": NoIndex, "entry": NoIndex,
	"account": ManyRows, "source": ManyRows, "target": ManyRows, "date": ManyRows,
}

func (t *side) keyStrength(k key) int {
	e := bare(k.own)
	if !t.owns(e) {
		return SomeRows.strength()
	}
	if t.table != nil && t.table.Columns[e.Index].Index > NoIndex {
		return t.table.Columns[e.Index].Index.strength()
	}
	if known, ok := keySelectivities[e.Source.Columns[e.Index].Name]; ok {
		return known.strength()
	}
	return SomeRows.strength()
}

// strength returns that of the best of some conditions for a lookup, or with hashed also for a
// hash table.
func (c *compiler) strength(t *side, conditions []*tree.Expr, hashed bool) (most int) {
	low, high := false, false
	for _, e := range conditions {
		switch b, ok := c.boundOf(t, e); {
		case !ok, b.Operator == EitherEquals && !t.ordered && e.Op == tree.OpOr:
		case b.Operator == '=', b.Operator == EitherEquals:
			most = max(most, t.table.Columns[b.Column].Index.strength())
		default:
			low = low || b.Operator != '<' && b.Operator != AtMost
			high = high || b.Operator != '>' && b.Operator != AtLeast
			most = max(most, openRangeStrength)
		}
		if hashed {
			if k, ok := c.keyOf(t, e); ok {
				most = max(most, t.keyStrength(k))
			}
		}
	}
	if low && high {
		return max(most, closedRangeStrength)
	}
	return most
}
