package resolve

import (
	"strconv"

	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// order resolves the ORDER BY of a SELECT.
func (r *resolver) order(terms []parse.OrderTerm, rel *relation) (order []tree.Order) {
	rel.scope.clause = clause{name: "ORDER BY", aggregates: true, windows: true, sets: true}
	for _, t := range terms {
		order = append(order, r.direction(t, r.sortTerm(t.Expr, rel)))
	}
	return order
}

// outputOrder resolves the ORDER BY of a set operation.
func (r *resolver) outputOrder(terms []parse.OrderTerm, rel *relation) (order []tree.Order) {
	for _, t := range terms {
		r.visit(t.Expr.Start, 1)
		e := t.Expr
		if e.Op == parse.OpCollate {
			e = e.Args[0]
		}
		i := r.findOutput(e, rel, "ORDER BY")
		if i < 0 {
			code := types.FeatureNotSupported
			if e.Op == parse.OpName {
				code = stateNoColumn
			}
			r.fail(code, t.Expr.Start, "",
				"ORDER BY after UNION, INTERSECT or EXCEPT can only name or number a result column")
		}
		v := rel.outputs[i].value
		if v.src = e; e != t.Expr {
			v = r.collate(t.Expr, v)
		}
		order = append(order, r.direction(t, v))
	}
	return order
}

// sortTerm resolves a term of ORDER BY or DISTINCT ON, which may name or number a result.
func (r *resolver) sortTerm(e *parse.Expr, rel *relation) value {
	sc := rel.scope
	r.refuseParameter(e, sc.clause.name)
	inner := e
	if e.Op == parse.OpCollate && r.LooseNames {
		inner = e.Args[0]
	}
	i := r.findOutput(inner, rel, sc.clause.name)
	if i < 0 {
		return r.typed(r.expr(e, sc))
	}
	v := r.again(r.sortable(rel, i, "an ordering"))
	if v.src = inner; inner != e {
		return r.collate(e, v)
	}
	return v
}

// refuseParameter refuses a parameter where a column is named. Its value would not name one.
func (r *resolver) refuseParameter(e *parse.Expr, clause string) {
	if e.Op == parse.OpParam && r.LooseNames {
		r.fail(stateSyntax, e.Start, "", "%s parameter %s: a value names no column", clause,
			r.label(e))
	}
}

// sortable returns result i with a type, for sorting or grouping by it. In PostgreSQL's dialect the
// result itself gets that type too. operator is "an ordering" or "an equality", for the error if
// the type has none.
func (r *resolver) sortable(rel *relation, i int, operator string) value {
	o := &rel.outputs[i]
	if !r.LooseTypes {
		o.value = r.typed(o.value)
	}
	v := r.typed(o.value)
	r.needOrder(v, operator)
	return v
}

// findOutput returns the position of the result that a term names or numbers, as in ORDER BY total
// or ORDER BY 2. It returns -1 for any other term. clause names the clause for errors.
func (r *resolver) findOutput(e *parse.Expr, rel *relation, clause string) int {
	if r.LooseNames && e.Op == parse.OpUnary && e.Text == "+" && e.Args[0].Op == parse.OpInteger {
		e = e.Args[0]
	}
	found := -1
	switch number, negated := r.signedNumber(e); {
	case number != nil && number.Op == parse.OpInteger:
		n, err := strconv.Atoi(number.Text)
		if err != nil || negated || n < 1 || n > len(rel.outputs) {
			r.fail(stateReference, e.Start, "", "%s term %s: there are %d columns", clause,
				r.written(e), len(rel.outputs))
		}
		return n - 1
	case e.Op == parse.OpName && len(e.Names) == 1:
		r.search(e.Start, e.Names[0].Text, len(rel.outputs))
		for i, o := range rel.outputs {
			switch {
			case !r.sameName(o.name, e.Names[0].Text):
			case found < 0:
				found = i
			case !r.LooseNames && !r.equal(o.Expr, rel.outputs[found].Expr):
				r.fail(stateAmbiguousColumn, e.Start, "", "%s %.80q is ambiguous", clause, o.name)
			}
		}
	case !r.LooseNames && (e.Op == parse.OpString || number != nil ||
		e.Op == parse.OpNull || e.Op == parse.OpBool):
		r.fail(stateSyntax, e.Start, "", "non-integer constant in %s", clause)
	}
	return found
}

// direction returns the term that sorts by a value.
func (r *resolver) direction(t parse.OrderTerm, v value) tree.Order {
	r.needSortable(v)
	if amount := v.in(ofNumber); hasCurrency(amount) {
		r.sortKeys[v.Expr] = meeting{amounts: []value{amount}}
	}
	// By default NULL is the greatest value, and with Profile.NullsFirst the least.
	first := t.Desc != r.NullsFirst
	if t.Nulls != "" {
		first = t.Nulls == "first"
	}
	return tree.Order{Expr: v.Expr, Descending: t.Desc, NullsFirst: first}
}

// needSortable refuses a value that has no order.
func (r *resolver) needSortable(v value) {
	r.needOrder(v, "an ordering")
	if v.Type == types.Xid {
		r.fail(stateNoFunction, v.start(), "",
			"could not identify an ordering operator for type xid")
	}
	if v.Type == types.Dynamic && v.money {
		r.fail(stateMismatch, v.start(), "exact("+r.written(v.src)+")",
			"an order over a mixture of amounts and others")
	}
}

// needOrder refuses a value whose type has neither order nor equality, such as json. operator is
// "an ordering" or "an equality", for the message.
func (r *resolver) needOrder(v value, operator string) {
	bad := v.Type
	if v.shape.unordered != 0 {
		bad = v.shape.unordered
	}
	if v.shape.mixed {
		r.unsupported(v.start(), "cast the fields to the same types",
			"comparing records of different column types")
	}
	if isUnordered(bad) {
		r.fail(stateNoFunction, v.start(), "", "could not identify %s operator for type %s",
			operator,
			bad)
	}
}

func isUnordered(t types.Type) bool {
	if t.Element() != 0 {
		t = t.Element()
	}
	c := builtin.Codec(t)
	return c != nil && c.Unordered
}
