package resolve

import (
	"cmp"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// An amount in a table has the currency of its row, and a sum refuses to add different currencies.
// So each value carries a function that builds an expression for its currency. The function is
// called only when a check needs the currency, and only then does a subquery get a hidden column
// for it. currency_calls.go has the rules for operators.

// currency builds an expression for the currency of a value, or returns nil if none is known. The
// function itself is nil if the value is known in advance to have none.
type currency func() *tree.Expr

func (c currency) get() *tree.Expr {
	if c == nil {
		return nil
	}
	return c()
}

// once returns a currency that is computed only once.
func once(f currency) currency {
	var e *tree.Expr
	return func() *tree.Expr {
		if f != nil {
			e, f = f(), nil
		}
		return e
	}
}

func hasCurrency(v value) bool { return v.currency != nil }

// anyCurrency returns the currency of the first of some values that has one and is not zero. A zero
// fits any currency.
func (r *resolver) anyCurrency(values []value) currency {
	if !slices.ContainsFunc(values, hasCurrency) {
		return nil
	}
	return once(func() *tree.Expr {
		if only, several := r.onlyCurrency(values); !several {
			return only
		}
		e := &tree.Expr{Op: tree.OpCoalesce, Type: types.Text, Offset: -1}
		for _, v := range values {
			if v.currency.get() != nil {
				e.Args = append(e.Args, r.unlessZero(v).Expr)
			}
		}
		return r.repeat(e)
	})
}

// onlyCurrency returns the first known currency of some values, and whether another may differ.
func (r *resolver) onlyCurrency(values []value) (only *tree.Expr, several bool) {
	for _, v := range values {
		if e := v.currency.get(); only == nil {
			only = e
		} else if e != nil && !r.equal(e, only) {
			return only, true
		}
	}
	return only, false
}

// caseCurrency returns the currency of a CASE, whose results are the branches.
func (r *resolver) caseCurrency(choice *tree.Expr, branches []value) currency {
	if !slices.ContainsFunc(branches, hasCurrency) {
		return nil
	}
	choice = new(*choice) // watchMeeting may wrap the original in place before this runs
	return once(func() *tree.Expr {
		e := clone(choice)
		e.Type = types.Text
		var only *tree.Expr
		same := true
		for i, b := range branches {
			c := b.currency.get()
			if c != nil && only == nil {
				only = c
			}
			if c == nil {
				same = same && b.Op == tree.OpConst // such as ELSE 0
				c = null(types.Text, -1).Expr
			} else {
				same = same && r.equal(c, only)
			}
			// The arguments of a CASE end with a condition and a result for each WHEN, and then the
			// ELSE. The currency replaces the result of branch i.
			last := len(e.Args) - 1
			e.Args[min(last, last+1-2*(len(branches)-1-i))] = c
		}
		if same || only == nil {
			return only
		}
		return r.repeat(e)
	})
}

// sum is a call of an aggregate whose amounts must all have the same currency.
type sum struct {
	call *tree.Expr
	of   currency
}

// addCurrencies gives the sums of a SELECT their currencies, once its groups are known. The
// executor then refuses to add different ones. A window function over grouped rows gets no check
// unless the currency is the same within each group.
func (r *resolver) addCurrencies(sc *scope) {
	for _, s := range sc.sums {
		if e := s.of(); e != nil && (s.call.Window == nil || r.isGrouped(sc, e)) {
			s.call.Aggregate.Currency = r.repeat(e)
		}
	}
}

// guardsFirst reorders the conditions of HAVING. A sum fails on mixed currencies, so a condition
// such as count(DISTINCT currency) = 1 must drop a group before another condition uses its sum.
// Such a guard moves ahead if it compares only constants, GROUPING and aggregates that cannot fail
// so.
func (r *resolver) guardsFirst(having *tree.Expr) *tree.Expr {
	isSum := func(e *tree.Expr) bool { return e.Aggregate != nil && e.Aggregate.Currency != nil }
	if having == nil || having.Op != tree.OpAnd || !r.contains(having, isSum) {
		return having
	}
	mayFail := func(e *tree.Expr) bool {
		return isSum(e) || e.Aggregate == nil && e.Op != tree.OpConst && e.Op != tree.OpGrouping
	}
	var guards, others []*tree.Expr
	for _, c := range having.Args {
		if c.Op == tree.OpCompare && !slices.ContainsFunc(c.Args, mayFail) {
			guards = append(guards, c)
		} else {
			others = append(others, c)
		}
	}
	having = clone(having)
	having.Args = append(guards, others...)
	return having
}

// isGrouped reports whether an expression has one value in each row of the result. That is so if
// the SELECT has no groups, or if the expression does not differ within a group.
func (r *resolver) isGrouped(sc *scope, e *tree.Expr) bool {
	return !sc.grouped || r.ungrouped(sc, e) == nil
}

// aggregateCurrency returns the currency of the result of an aggregate or window function that
// keeps the currency of its argument.
func (r *resolver) aggregateCurrency(call *tree.Expr, arg value, sc *scope) currency {
	return once(func() *tree.Expr {
		of := arg.currency()
		switch {
		case of == nil:
			return nil
		case call.Window == nil && r.isGrouped(sc, of), call.Window != nil &&
			r.position(call.Window.Partition, of) >= 0:
			// The currency is a key of the group or partition, so all rows have the same one.
			return of
		// A window function such as lag takes its value from another row. The same call with the
		// currency as its argument, and without a default value, gives that row's currency.
		case call.Aggregate == nil:
			e := clone(call)
			e.Type, e.Args[0], e.Args = types.Text, of, e.Args[:min(len(e.Args), 2)]
			return r.repeat(e)
		case call.Window == nil && sc.bare:
			// The query may read ungrouped columns. Different currencies then give a mixed
			// currency, where the last form below gives NULL.
			return r.currencyOfAll(call, arg)
		// An aggregate such as sum fails or warns unless there is only one currency, so any will
		// do.
		case call.Func.Flags&types.OneCurrency != 0:
			return r.extremeOver("min", call, r.unlessZero(arg)).Expr
		}
		// Otherwise the result has a currency only if all rows have the same one.
		least := func() value { return r.extremeOver("min", call, plain(of)) }
		same := comparison("=", -1, least(), r.extremeOver("max", call, plain(of)))
		return node(tree.OpCase, types.Text, -1, same, least(), null(types.Text, -1)).Expr
	})
}

// extremeOver returns the min or max of a currency over the rows that an aggregate reads.
func (r *resolver) extremeOver(name string, call *tree.Expr, of value) value {
	v := r.invoke(name, -1, of)
	v.Aggregate, v.Window = &tree.Aggregate{Filter: call.Aggregate.Filter}, call.Window
	v.Owner = call.Owner
	return r.again(v)
}

// currencyOfAll returns the currency of the amounts that an aggregate reads, or nil. It may be
// types.MixedCurrency.
func (r *resolver) currencyOfAll(call *tree.Expr, amount value) *tree.Expr {
	if amount.currency() == nil {
		return nil
	}
	of := r.unlessZero(amount)
	return r.both(r.extremeOver("min", call, of), r.extremeOver("max", call, of)).Expr
}

// resultCurrency returns an expression for the currency of result i of a SELECT, or nil. The
// expression is valid as a further result of that SELECT. An amount that is a key of GROUP BY gets
// the currency of some row of its group.
func (r *resolver) resultCurrency(rel *relation, i int, p pick) *tree.Expr {
	e := p(rel.outputs[i].value).get()
	if e == nil || rel.scope.hasSets && !r.isGrouped(rel.scope, e) {
		return nil
	}
	return r.keyed(rel.scope, r.repeat(e))
}

// subqueryCurrency returns the currency of a scalar subquery. It is a copy of the subquery that
// returns the currency instead of the amount.
func (r *resolver) subqueryCurrency(rel *relation, at int, p pick) currency {
	if p(rel.outputs[0].value) == nil {
		return nil
	}
	return once(func() *tree.Expr {
		// Only a SELECT without DISTINCT keeps its rows when its result is replaced.
		if s := rel.query.Select; s == nil || s.Distinct {
			rel = r.settled(r.wrap(rel, at))
		}
		s := rel.query.Select
		// A query without GROUP BY that reads an ungrouped column gets no currency.
		if s.Grouped && s.GroupBy == nil && rel.scope.bare {
			return nil
		}
		e := r.resultCurrency(rel, 0, p)
		if e == nil {
			return nil
		}
		q, selection := *rel.query, *s
		selection.Results = []*tree.Expr{e}
		q.Select, q.Columns = &selection, []tree.Column{plain(e).column("currency")}
		return r.repeat(&tree.Expr{Op: tree.OpSubquery, Type: types.Text, Query: &q, Offset: at})
	})
}

// deriveCurrency gives a column the currency of result i of the relation that it reads.
func (r *resolver) deriveCurrency(c *column, rel *relation, i int) {
	derived := func(p pick) currency {
		if p(rel.outputs[i].value) == nil {
			return nil
		}
		source := c.source
		return once(func() *tree.Expr {
			if n := r.currencyColumn(rel, i, p); n >= 0 {
				return columnOf(source, n, -1)
			}
			return nil
		})
	}
	c.currency, c.former.of = derived(certain), derived(probable)
}

// markCurrency notes in a column of a set operation or of VALUES that some of its operands have a
// currency. Only the presence of the function that it stores matters. The currency of each row is
// found later, by currencyColumn.
func (r *resolver) markCurrency(column *value, operands ...*value) {
	for _, v := range operands {
		switch v.former = r.asAlternative(v.former); {
		case v.currency != nil:
			column.currency, column.former = v.currency, former{}
		case v.former.of != nil && column.currency == nil:
			column.former = v.former
		}
	}
}

// currencyColumn returns the column of a relation that has the currency of column i, or -1. If no
// result has it, a hidden column is added, provided that this does not change the rows or exceed
// ColumnsMax. Failing that, the column is noted for watchDropped.
func (r *resolver) currencyColumn(rel *relation, i int, p pick) int {
	n, known := rel.currencyAt[i]
	if known {
		return n
	}
	if n = r.shownCurrency(rel, i, p); n < 0 && isExtensible(rel) &&
		len(rel.query.Columns) < ColumnsMax {
		n = len(rel.query.Columns)
		r.extend(rel, i, p)
	} else if n < 0 {
		r.dropped = append(r.dropped, dropped{rel, i, p})
	}
	if rel.currencyAt == nil {
		rel.currencyAt = map[int]int{}
	}
	rel.currencyAt[i] = n
	return n
}

// shownCurrency returns the result of a relation that is the currency of result i, or -1.
func (r *resolver) shownCurrency(rel *relation, i int, p pick) int {
	switch r.step(-1, 1); {
	case rel.query.Select != nil:
		if e := r.resultCurrency(rel, i, p); e != nil {
			return r.position(rel.query.Select.Results[:len(rel.outputs)], e)
		}
	case rel.left != nil:
		// INTERSECT and EXCEPT return rows of their left operand. In a UNION, both operands must
		// have the currency in the same column.
		left := r.shownCurrency(rel.left, i, p)
		if rel.query.SetOp.Op != "UNION" || left == r.shownCurrency(rel.right, i, p) {
			return left
		}
	}
	return -1
}

// isExtensible reports whether extend can add a column to a relation without changing its rows.
func isExtensible(rel *relation) bool {
	q := rel.query
	switch op := q.SetOp; {
	// Any VALUES or SELECT can be extended, except DISTINCT with a set-returning call, which the
	// rewrite to DISTINCT ON would repeat.
	case op == nil:
		return q.Select == nil && q.Values != nil ||
			q.Select != nil && (!q.Select.Distinct || rel.scope.calls.sets == 0)
	// A term that reads the recursive query itself cannot move into a subquery, so it must be
	// extensible as it stands.
	case rel.recursive:
		s := rel.right.query.Select
		return op.All && s != nil && !s.Distinct && (!rel.left.recursive || isExtensible(rel.left))
	// extend cannot rewrite INTERSECT ALL and EXCEPT ALL.
	case op.All:
		return op.Op == "UNION"
	}
	// The other set operations are rewritten as a SELECT, which needs an ORDER BY of plain columns.
	return !slices.ContainsFunc(q.Order, func(o tree.Order) bool {
		return o.Expr.Op != tree.OpOutput
	})
}

// groupOperands rewrites an INTERSECT or EXCEPT as a GROUP BY over the UNION ALL of its operands,
// so that extend can add a column. A last column marks the operand of each row. A result row has
// the currency that it has in the left operand.
func (r *resolver) groupOperands(rel *relation) {
	q, n := rel.query, len(rel.outputs)
	marked := func(operand *relation, side int64) *relation {
		operand = r.wrap(operand, -1)
		mark := output{value: constant(types.Int8, types.Int(side), -1)}
		operand.outputs = append(operand.outputs, mark)
		return r.settled(operand)
	}
	all := &relation{left: marked(rel.left, 0), right: marked(rel.right, 1)}
	for i := range n {
		all.right.outputs[i].currency, all.right.outputs[i].former = nil, former{}
	}
	all.outputs = append(slices.Clone(rel.outputs), all.left.outputs[n])
	all.query = &tree.Query{
		SetOp: &tree.SetOp{Op: "UNION", All: true, Left: all.left.query, Right: all.right.query},
	}
	outer := r.wrap(all, -1)
	extremum := func(name string, e *tree.Expr) value {
		v := r.invoke(name, -1, plain(e))
		v.Aggregate, v.Owner = &tree.Aggregate{}, outer.scope.id
		return v
	}
	// A row of INTERSECT occurs in the operands 0 and 1, and a row of EXCEPT only in operand 0.
	side, last := outer.outputs[n].Expr, int64(0)
	if q.SetOp.Op == "INTERSECT" {
		last = 1
	}
	outer.outputs = outer.outputs[:n]
	s := r.settled(outer).query.Select
	s.Grouped, s.GroupBy = true, slices.Clone(s.Results)
	s.Having = junction(tree.OpAnd, -1,
		comparison("=", -1, extremum("min", side), constant(types.Int8, types.Int(0), -1)),
		comparison("=", -1, extremum("max", side), constant(types.Int8, types.Int(last), -1))).Expr
	ofGroup := func(of currency) currency {
		if of == nil {
			return nil
		}
		return once(func() *tree.Expr {
			if e := of(); e != nil {
				return extremum("min", e).Expr
			}
			return nil
		})
	}
	for i := range outer.outputs {
		o := &outer.outputs[i]
		o.currency, o.former.of = ofGroup(o.currency), ofGroup(o.former.of)
	}
	q.SetOp, q.Select = nil, s
	rel.scope, rel.outputs, rel.left, rel.right = outer.scope, outer.outputs, nil, nil
}

// distinctOnResults rewrites DISTINCT and UNION as DISTINCT ON all results, so that a further
// column adds no rows. Equal amounts in two currencies stay one row, which has either currency.
func (r *resolver) distinctOnResults(rel *relation) {
	q := rel.query
	if q.SetOp != nil && !q.SetOp.All {
		op, all := *q.SetOp, *rel
		op.All = true
		all.query = &tree.Query{SetOp: &op, Columns: slices.Clone(q.Columns)}
		all.readers, all.currencyAt = nil, nil
		outer := r.settled(r.wrap(&all, -1))
		q.SetOp, q.Select = nil, outer.query.Select
		rel.scope, rel.outputs, rel.left, rel.right = outer.scope, outer.outputs, nil, nil
		q.Select.Distinct = true
	}
	if s := q.Select; s != nil && s.Distinct {
		s.Distinct = false
		for _, e := range s.Results {
			s.DistinctOn = append(s.DistinctOn, r.repeat(e))
		}
	}
}

// extend adds a hidden column with the currency of column i, which is NULL where none is known. The
// sources that already read the relation get the column too. The relation must be isExtensible.
func (r *resolver) extend(rel *relation, i int, p pick) {
	r.visit(-1, 1+len(rel.readers))
	q, unknown := rel.query, null(types.Text, -1).Expr
	if q.SetOp != nil && q.SetOp.Op != "UNION" {
		r.groupOperands(rel)
	}
	switch r.distinctOnResults(rel); {
	case q.Select != nil:
		e := cmp.Or(r.resultCurrency(rel, i, p), unknown)
		q.Select.Results = append(q.Select.Results, e)
	case q.Values != nil:
		for n, v := range rel.columns[i] {
			e := r.repeat(cmp.Or(p(v).get(), unknown))
			q.Values[n] = append(q.Values[n], e)
		}
	default:
		for _, side := range []**relation{&rel.left, &rel.right} {
			if !isExtensible(*side) {
				*side = r.settled(r.wrap(*side, -1))
			}
			r.extend(*side, i, p)
		}
		q.SetOp.Left, q.SetOp.Right = rel.left.query, rel.right.query
	}
	hidden := null(types.Text, -1).column("currency")
	hidden.Hidden = true
	q.Columns = append(q.Columns, hidden)
	for _, s := range rel.readers {
		s.Columns = append(s.Columns, hidden)
	}
}
