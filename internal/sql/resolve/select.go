package resolve

import (
	"slices"

	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// selection resolves one SELECT with its ORDER BY.
func (r *resolver) selection(
	b *parse.Body, order []parse.OrderTerm, outer *scope, ctes *cteScope,
) *relation {
	sc := &scope{id: r.newSelectID(), outer: outer, ctes: ctes}
	s, out := b.Select, &tree.Select{ID: sc.id, Distinct: b.Select.Distinct}
	rel := &relation{query: &tree.Query{Select: out}, scope: sc}
	out.From = r.from(s.From, sc)
	r.declareWindows(s.Windows, sc)
	sc.clause = clause{name: "SELECT", aggregates: true, windows: true, sets: true}
	for _, result := range s.Results {
		rel.outputs = append(rel.outputs, r.result(result, sc)...)
		r.checkWidth(b.Start, len(rel.outputs))
		// In Juno's dialect, a * here or a min or max below allows ungrouped columns in the
		// results.
		sc.bare = sc.bare || r.LooseNames && result.Expr.Op == parse.OpStar
	}
	sc.bare = sc.bare || r.LooseNames && len(sc.extrema) > 0
	sc.aliases = rel.outputs
	if s.Where != nil {
		sc.clause = clause{name: "WHERE"}
		out.Where = r.filter(s.Where, sc).Expr
	}
	if s.Having != nil {
		sc.clause = clause{name: "HAVING", aggregates: true}
		out.Having = r.condition(r.expr(s.Having, sc), "HAVING").Expr
	}
	rel.query.Order = r.order(order, rel)
	r.groupBy(s, rel)
	r.distinct(s, order, rel)
	for _, w := range sc.windows {
		r.namedWindow(w, sc)
	}
	out.Grouped = len(s.GroupBy) > 0 || s.Having != nil || sc.calls.aggregates > 0
	sc.grouped = out.Grouped
	r.addCurrencies(sc)
	r.checkRankings(sc)
	out.Having = r.guardsFirst(out.Having)
	r.checkGroups(rel)
	return rel
}

func (r *resolver) newSelectID() tree.SelectID {
	r.selects++
	return r.selects
}

// result resolves one item of a select list.
func (r *resolver) result(result parse.Result, sc *scope) []output {
	e, before := result.Expr, sc.calls
	if isStar(e) {
		return r.starColumns(e, sc)
	}
	var o output
	switch e.Op {
	case parse.OpName:
		r.visit(e.Start, 1)
		o.value, o.name = r.name(e, sc)
		o.src = e
	case parse.OpQuery:
		o.value, o.name = r.scalarQuery(e, sc)
		o.src = e
	default:
		o.value, o.name = r.expr(e, sc), parse.ImpliedName(e)
	}
	switch {
	case result.Alias != nil:
		o.name, o.aliased = result.Alias.Text, true
	case r.SourceNames && (e.Op != parse.OpName || e.Parens):
		o.name = r.in.Text[e.Start:e.End]
	case r.SourceNames:
		o.name, o.defined = e.Names[len(e.Names)-1].Text, o.name
	}
	o.calls = sc.calls.since(before)
	return []output{o}
}

// isStar reports whether an expression is *, table.* or (record).*.
func isStar(e *parse.Expr) bool {
	return e.Op == parse.OpStar || e.Op == parse.OpField && len(e.Names) == 0
}

// starColumns returns the columns of an expression for which isStar holds.
func (r *resolver) starColumns(e *parse.Expr, sc *scope) []output {
	if e.Op == parse.OpStar {
		return r.visible(r.star(e, sc), e.Start)
	}
	record := r.expr(e.Args[0], sc)
	var outputs []output
	for i, f := range r.fieldsOf(record) {
		outputs = append(outputs, output{name: f.Name, value: r.fieldAt(r.again(record), i)})
	}
	return outputs
}

// filter resolves WHERE or ON. A condition on the hidden column as_of chooses the log index at
// which a table is read, but only if it is an equality or an IN among the ANDed conditions. In any
// other form it would find nothing, and so is refused.
func (r *resolver) filter(e *parse.Expr, sc *scope) value {
	if e.Op == parse.OpBinary && e.Text == "AND" {
		r.visit(e.Start, 1)
		return joined(tree.OpAnd, e.At, r.filter(e.Args[0], sc), r.filter(e.Args[1], sc))
	}
	before := r.asOfUses
	v := r.condition(r.expr(e, sc), sc.clause.name)
	if r.asOfUses == before {
		return v
	}
	if v.Op == tree.OpIn && isAsOf(v.Args[0]) ||
		v.Op == tree.OpCompare && v.Name == "=" && (isAsOf(v.Args[0]) || isAsOf(v.Args[1])) {
		r.endBatches(v.Args)
		return v
	}
	r.fail(stateReference, e.Start, "FROM accounts AS OF 1200",
		"a condition on as_of must be as_of = index")
	return v
}

// endBatches converts the log indexes that are compared with as_of, unless they depend on the row.
// An index inside an atomic batch stands for the end of the batch, which is the value that the
// column has.
func (r *resolver) endBatches(operands []*tree.Expr) {
	for i, e := range operands {
		if r.isUncorrelated(e) {
			operands[i] = apply(batchEnd, e.Type, e.Offset, plain(e)).Expr
		}
	}
}

// batchEnd returns the last index of the atomic batch that contains a log index.
var batchEnd = &types.Signature{
	Name: "batch_end", Native: "batch_end", Args: []types.Type{types.Dynamic},
	Result: types.Dynamic, Flags: types.ReadsLedger,
}

func isAsOf(e *tree.Expr) bool {
	for e.Op == tree.OpRelabel {
		e = e.Args[0]
	}
	return e.Op == tree.OpColumn && e.Source.Columns[e.Index].Name == schema.AsOfColumn
}

// joined returns a AND b, or a OR b. If a is already such a list, and shorter than junctionMax, b
// is appended to a copy of it.
func joined(op tree.Op, at int, a, b value) value {
	v := junction(op, at, a, b)
	if a.Op == op && len(a.Args) < junctionMax {
		v.Args = append(append([]*tree.Expr(nil), a.Args...), b.Expr)
	}
	return v
}

// junctionMax bounds the operands that joined copies, so that a long chain of AND or OR does not
// take quadratic time.
const junctionMax = 16

// admit counts calls in a scope, and refuses those that its clause does not allow.
func (r *resolver) admit(sc *scope, c calls, at int, name string) {
	switch in := sc.clause; {
	case c.aggregates > 0 && !in.aggregates && r.LooseNames:
		r.fail(stateGrouping, at, "", "misuse of aggregate: %.80s()", name)
	case c.aggregates > 0 && !in.aggregates:
		r.fail(stateGrouping, at, "", "aggregate functions are not allowed in %s", in.name)
	case c.windows > 0 && !in.windows:
		r.fail(stateWindow, at, "", "window functions are not allowed in %s", in.name)
	case c.sets > 0 && !in.sets:
		r.fail(types.FeatureNotSupported, at, "move the call into FROM",
			"set-returning functions are not allowed in %s", in.name)
	}
	sc.calls.aggregates += c.aggregates
	sc.calls.windows += c.windows
	sc.calls.sets += c.sets
}

// distinct resolves DISTINCT and DISTINCT ON.
func (r *resolver) distinct(s *parse.Select, order []parse.OrderTerm, rel *relation) {
	q := rel.query
	if s.Distinct {
		r.merges = append(r.merges, merge{rel, []*relation{rel}})
		var results []*tree.Expr
		for i := range rel.outputs {
			results = append(results, r.sortable(rel, i, "an equality").Expr)
		}
		for i, o := range q.Order {
			if r.position(results, o.Expr) < 0 &&
				(!r.LooseNames || !r.followsFrom(results, o.Expr, rel.scope)) {
				r.fail(stateReference, order[i].Expr.Start,
					"select it too, or use GROUP BY and sort by its min or max",
					"for SELECT DISTINCT, ORDER BY expressions must appear in select list")
			}
		}
	}
	rel.scope.clause = clause{name: "DISTINCT ON", aggregates: true, windows: true, sets: true}
	for _, e := range s.DistinctOn {
		key := r.sortTerm(e, rel)
		r.noteKey(key, rel.scope)
		q.Select.DistinctOn = append(q.Select.DistinctOn, key.Expr)
	}
	rel.choosesFirst = len(s.DistinctOn) > 0
	r.checkDistinctSets(s, rel)
	// As in PostgreSQL, all keys of DISTINCT ON must precede any other term of ORDER BY.
	var leading []*tree.Expr
	for _, o := range q.Order {
		if r.position(q.Select.DistinctOn, o.Expr) < 0 {
			break
		}
		leading = append(leading, o.Expr)
	}
	for i, e := range q.Select.DistinctOn {
		if len(leading) < len(q.Order) && r.position(leading, e) < 0 {
			r.fail(stateReference, s.DistinctOn[i].Start, "",
				"SELECT DISTINCT ON expressions must match initial ORDER BY expressions")
		}
	}
}

// checkDistinctSets refuses the set-returning calls that PostgreSQL would run after DISTINCT ON.
// PostgreSQL postpones them in a query with ORDER BY whose keys contain no such call.
func (r *resolver) checkDistinctSets(s *parse.Select, rel *relation) {
	q := rel.query
	if len(s.DistinctOn) == 0 || len(q.Order) == 0 || rel.scope.calls.sets == 0 {
		return
	}
	returnsSet := func(key *tree.Expr) (found bool) {
		r.walk(key, func(e *tree.Expr) bool {
			found = found || e.Op == tree.OpCall && e.Func.Rows != nil
			return e.Query == nil
		})
		return found
	}
	if !slices.ContainsFunc(q.Select.DistinctOn, returnsSet) &&
		!slices.ContainsFunc(q.Order, func(o tree.Order) bool { return returnsSet(o.Expr) }) {
		r.unsupported(s.DistinctOn[0].Start, "move the call into FROM, or into an outer query",
			"a set-returning function beside DISTINCT ON and ORDER BY")
	}
}
