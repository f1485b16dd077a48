package resolve

import (
	"cmp"
	"slices"
	"strconv"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// relation is a resolved query. Its literals have no type until it is settled.
type relation struct {
	query *tree.Query
	// outputs are the results of a SELECT. For VALUES, and for a set operation whose types have
	// been found, they are expressions of OpOutput.
	outputs     []output
	scope       *scope    // for a SELECT
	left, right *relation // for a set operation
	columns     [][]value // for VALUES
	// recursive is set for the UNION of a recursive WITH query, and for the stand-in that its
	// recursive term reads.
	recursive  bool
	readers    []*tree.Source // the sources that read it
	currencyAt map[int]int    // the results of currencyColumn, by column
	outer      *scope         // the scope around the query
	assumes    *cte           // the WITH query for which it stands in the recursive term
	// choosesFirst is true if the query is written with DISTINCT ON.
	choosesFirst bool
}

// output is a column of a relation.
type output struct {
	name string
	// defined is set in Juno's dialect for a result that is a column name without an alias or
	// parentheses. It is the spelling of that column where it is defined.
	defined  string
	aliased  bool
	repeated bool // see column.repeated
	value
	calls calls // the special calls in its expression
}

// query resolves a query. defining is the WITH query that it is, if that may refer to itself.
func (r *resolver) query(q *parse.Query, outer *scope, ctes *cteScope, defining *cte) *relation {
	r.visit(q.Start, 1)
	q = r.flatten(q)
	var with []*tree.CTE
	if len(q.With) > 0 {
		ctes = r.with(q, outer, ctes)
		with = ctes.resolved
	}
	var rel *relation
	if q.Body.Select != nil {
		rel = r.selection(q.Body, q.Order, outer, ctes)
	} else {
		// Juno's dialect finds the types of a set operation at once. In PostgreSQL's that is left
		// to setOperation.
		if rel = r.body(q.Body, outer, ctes, defining); rel.left != nil && r.LooseTypes {
			r.unifyAll(rel)
		}
		// The ORDER BY of VALUES may have expressions, so a SELECT around it does the sorting.
		if rel.left == nil && len(q.Order) > 0 {
			rel = r.wrap(rel, q.Start)
			rel.scope.outer, rel.scope.ctes = outer, ctes
			rel.query.Order = r.order(q.Order, rel)
		} else {
			rel.query.Order = r.outputOrder(q.Order, rel)
		}
	}
	rel.query.With, rel.query.WithTies = with, q.Ties
	rel.outer, r.relations[rel.query] = outer, rel
	rel.query.Limit = r.rowCount(q.Limit, "LIMIT", outer, ctes)
	rel.query.Offset = r.rowCount(q.Offset, "OFFSET", outer, ctes)
	if q.Ties && len(q.Order) == 0 {
		r.fail(stateSyntax, q.Start, "", "WITH TIES cannot be specified without ORDER BY clause")
	}
	return rel
}

// flatten moves the clauses around a query in parentheses into it.
func (r *resolver) flatten(q *parse.Query) *parse.Query {
	for q.Body.Query != nil {
		inner := *q.Body.Query
		if q.With != nil && inner.With != nil || q.Order != nil && inner.Order != nil ||
			q.Limit != nil && inner.Limit != nil || q.Offset != nil && inner.Offset != nil {
			r.fail(stateSyntax, q.Start, "",
				"multiple WITH, ORDER BY, LIMIT or OFFSET clauses are not allowed")
		}
		if q.With != nil {
			inner.With, inner.Recursive = q.With, q.Recursive
		}
		if q.Order != nil {
			inner.Order = q.Order
		}
		inner.Limit, inner.Offset = cmp.Or(q.Limit, inner.Limit), cmp.Or(q.Offset, inner.Offset)
		inner.Ties = inner.Ties || q.Ties
		q = &inner
	}
	return q
}

func (r *resolver) body(b *parse.Body, outer *scope, ctes *cteScope, defining *cte) *relation {
	r.visit(b.Start, 1)
	switch {
	case b.Select != nil:
		return r.selection(b, nil, outer, ctes)
	case b.Query != nil:
		return r.query(b.Query, outer, ctes, nil)
	case b.SetOp != "":
		return r.setOperation(b, outer, ctes, defining)
	}
	return r.values(b, &scope{outer: outer, ctes: ctes, clause: clause{name: "VALUES"}})
}

// values resolves VALUES. Each column gets the common type of its expressions.
func (r *resolver) values(b *parse.Body, sc *scope) *relation {
	width := len(b.Values[0])
	r.checkWidth(b.Start, width)
	columns := make([][]value, width)
	rel := &relation{query: &tree.Query{Values: make([][]*tree.Expr, len(b.Values))}}
	rel.columns = columns
	for n, row := range b.Values {
		if len(row) != width {
			r.fail(stateSyntax, row[0].Start, "", "rows of VALUES have %d and %d columns", width,
				len(row))
		}
		for i, e := range row {
			columns[i] = append(columns[i], r.expr(e, sc))
		}
		rel.query.Values[n] = make([]*tree.Expr, width)
	}
	for i, column := range columns {
		common := r.merge(column, "VALUES")
		for n, v := range column {
			rel.query.Values[n][i] = v.Expr
			r.markCurrency(&common, &column[n])
		}
		common.Op, common.Index = tree.OpOutput, i
		rel.outputs = append(rel.outputs, output{name: "column" + strconv.Itoa(i+1), value: common})
	}
	return rel
}

// settled gives the remaining literals of a relation their default type, and completes its query.
func (r *resolver) settled(rel *relation) *relation {
	q := rel.query
	q.Columns = make([]tree.Column, len(rel.outputs))
	if q.Select != nil {
		q.Select.Results = make([]*tree.Expr, len(rel.outputs))
	}
	for i := range rel.outputs {
		o := &rel.outputs[i]
		o.value = r.typed(o.value)
		if q.Columns[i] = o.column(o.name); q.Select != nil {
			q.Select.Results[i] = o.Expr
		}
	}
	return rel
}

// wrap returns SELECT * FROM (rel).
func (r *resolver) wrap(rel *relation, at int) *relation {
	sc := &scope{id: r.newSelectID()}
	source := &tree.Source{Query: r.settled(rel).query}
	it := r.derive(rel, source, sc, at)
	sc.items, sc.columns = []*item{it}, it.columns
	wrapper := &relation{
		query: &tree.Query{Select: &tree.Select{ID: sc.id, From: source}}, scope: sc,
	}
	wrapper.outputs = r.visible(it.columns, at)
	for i, o := range rel.outputs {
		wrapper.outputs[i].name, wrapper.outputs[i].defined = o.name, o.defined
	}
	return wrapper
}

// retype converts the columns of a relation to the types of want, and settles it.
func (r *resolver) retype(rel *relation, want []value) *relation {
	if slices.EqualFunc(rel.outputs, want,
		func(o output, v value) bool { return o.Type == v.Type }) {
		return r.settled(rel)
	}
	// The results can be converted in place only in a plain SELECT. With DISTINCT or ORDER BY, the
	// conversion could change which rows are equal or how they sort, so an outer SELECT does it.
	if s := rel.query.Select; s == nil || s.Distinct || rel.query.Order != nil {
		for i := range rel.outputs {
			if o := &rel.outputs[i]; o.unknown() {
				o.value = r.force(o.value, want[i].Type)
			}
		}
		rel = r.wrap(rel, -1)
	}
	for i := range rel.outputs {
		rel.outputs[i].value = r.force(rel.outputs[i].value, want[i].Type)
	}
	return r.settled(rel)
}

// rowCount resolves LIMIT or OFFSET.
func (r *resolver) rowCount(e *parse.Expr, name string, outer *scope, ctes *cteScope) *tree.Expr {
	if e == nil {
		return nil
	}
	v := r.expr(e, &scope{outer: outer, ctes: ctes, clause: clause{name: name}})
	if r.ExactNumbers && v.money {
		r.fail(stateMismatch, e.Start, "to_integer(x) makes one of it", "LIMIT wants an integer")
	}
	return r.count(v, "LIMIT").Expr
}

// count converts a number of rows to Int8. what names the clause for errors.
func (r *resolver) count(v value, what string) value {
	switch {
	case v.isNull(), r.isOpen(v), isInteger(v.Type), r.adapts(v):
	case !r.LooseTypes:
		if !v.unknown() && v.Type.Category() != 'N' {
			r.fail(stateMismatch, v.start(), "", "argument of %s must be type bigint, not type %s",
				what, v.Type)
		}
	case v.Type == types.Bool:
		return relabel(v, types.Int8)
	case v.Type == types.Dynamic:
		onlyInteger := func(_ *types.Call, args []types.Value) (types.Value, error) {
			if args[0].Class != types.Integer {
				return args[0], types.Errorf(stateMismatch, "%s wants an integer", what)
			}
			return args[0], nil
		}
		return r.scalar("rows of "+what, onlyInteger, 0, types.Int8, v.Offset, v)
	case v.Op == tree.OpParam:
		r.fail(stateMismatch, v.start(), "", "parameter %s: %s wants an integer, not %s", v.Name,
			what,
			noun(v.Type))
	default:
		r.fail(stateMismatch, v.start(), "", "%s wants an integer, not %s", what, noun(v.Type))
	}
	return r.force(v, types.Int8)
}

// subquery resolves a query in an expression.
func (r *resolver) subquery(q *parse.Query, sc *scope) *relation {
	return r.settled(r.query(q, sc, sc.ctes, nil))
}

// queryNode returns an expression that has a subquery.
func (r *resolver) queryNode(
	op tree.Op, t types.Type, e *parse.Expr, rel *relation, args ...value,
) value {
	v := node(op, t, e.At, args...)
	v.Query = rel.query
	r.subqueries[v.Query] = r.in.Text[e.Start:e.End]
	return v
}

// scalarQuery resolves a subquery that stands for one value. It also returns the name of its
// column.
func (r *resolver) scalarQuery(e *parse.Expr, sc *scope) (value, string) {
	rel := r.subquery(e.Query, sc)
	if len(rel.outputs) != 1 {
		r.fail(stateSyntax, e.Start, "", "a SELECT used as a value has one column, not %d",
			len(rel.outputs))
	}
	o := rel.outputs[0]
	if rel.query.Limit == nil && r.repeatsOuterAggregate(rel) {
		rel.query.Limit = constant(types.Int8, types.Int(1), e.Start).Expr
	}
	v := r.queryNode(tree.OpSubquery, o.Type, e, rel)
	v.facts = o.facts
	v.null = false
	return r.withResultCurrency(v, rel), o.name
}

// withResultCurrency gives a scalar subquery the currencies of its result.
func (r *resolver) withResultCurrency(v value, rel *relation) value {
	v.currency = r.subqueryCurrency(rel, v.Offset, certain)
	v.former = r.asAlternative(former{r.subqueryCurrency(rel, v.Offset, probable), v.former.scaled})
	return v
}

// repeatsOuterAggregate reports whether the result of a subquery is an aggregate of an outer query
// that is the same in all of its rows, so that one of them can stand for all.
func (r *resolver) repeatsOuterAggregate(rel *relation) bool {
	s, result := rel.query.Select, rel.outputs[0].Expr
	return len(r.outerAggregates) > 0 && s != nil && !s.Grouped && rel.scope != nil &&
		rel.scope.calls == calls{} &&
		r.contains(result, func(e *tree.Expr) bool { return r.outerAggregates[e] }) &&
		!r.contains(result, func(e *tree.Expr) bool {
			return e.Op == tree.OpColumn && r.owners[e.Source] == rel.scope
		})
}

// columnsOf returns a scalar subquery for each column of a relation.
func (r *resolver) columnsOf(rel *relation, at int) []value {
	values := make([]value, len(rel.outputs))
	for i, o := range rel.outputs {
		one := r.wrap(rel, at)
		one.outputs = one.outputs[i : i+1]
		values[i] = node(tree.OpSubquery, o.Type, at)
		values[i].Query, values[i].money = r.settled(one).query, o.money
		r.repeat(values[i].Expr)
	}
	return values
}
