package resolve

import (
	"slices"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// setOperation resolves UNION, INTERSECT or EXCEPT. PostgreSQL finds the types of each pair of
// operands. With Profile.LooseTypes the caller finds the types of all operands at once.
func (r *resolver) setOperation(
	b *parse.Body, outer *scope, ctes *cteScope, defining *cte,
) *relation {
	// defining is the WITH query whose body this is. Only a UNION can make it recursive. The right
	// operand then reads it with the column types of the left one.
	if b.SetOp != "UNION" {
		defining = nil
	}
	// Juno's dialect allows several recursive terms, as SQLite does. In a UNION b UNION c the left
	// operand is itself a UNION whose term b may read the WITH query, so it gets defining too.
	var first *cte
	if r.LooseNames {
		first = defining
	}
	rel := &relation{left: r.body(b.Left, outer, ctes, first)}
	// In such a chain the innermost UNION has already set the column types.
	if defining != nil && defining.assumed == nil {
		defining.assume(r, rel.left)
	}
	rel.right = r.body(b.Right, outer, ctes, nil)
	rel.recursive = defining != nil && defining.tree.Recursive
	rel.query = &tree.Query{SetOp: &tree.SetOp{Op: b.SetOp, All: b.All}}
	if left, right := len(rel.left.outputs), len(rel.right.outputs); left != right {
		r.fail(stateSyntax, b.Right.Start, "",
			"SELECTs to the left and right of %s have %d and %d columns", b.SetOp, left, right)
	}
	if rel.outputs = rel.left.outputs; !r.LooseTypes {
		r.unifyAll(rel)
	}
	return rel
}

// pending reports whether a relation is a set operation whose types have not been found yet.
func (rel *relation) pending() bool { return rel.left != nil && rel.query.Columns == nil }

// unifyAll gives each column of a set operation one type in all of its operands.
func (r *resolver) unifyAll(rel *relation) {
	columns := make([][]value, len(rel.outputs))
	var collect func(*relation)
	collect = func(operand *relation) {
		if operand.pending() {
			collect(operand.left)
			collect(operand.right)
			return
		}
		r.visit(-1, len(columns))
		for i, o := range operand.outputs {
			// A column that is always NULL must not influence the choice of the type.
			if o.null {
				o.value = null(types.Unknown, o.Offset)
			}
			columns[i] = append(columns[i], o.value)
		}
	}
	collect(rel)
	want := make([]value, len(columns))
	for i, column := range columns {
		want[i] = r.common(column, rel.query.SetOp.Op)
		want[i].Op, want[i].Index = tree.OpOutput, i
	}
	r.unify(rel, want)
}

// unify converts the columns of all operands of a relation to the types of want, and settles it.
func (r *resolver) unify(rel *relation, want []value) *relation {
	if !rel.pending() {
		return r.retype(rel, want)
	}
	op := rel.query.SetOp
	rel.left, rel.right = r.unify(rel.left, want), r.unify(rel.right, want)
	if op.Op != "UNION" {
		rel.left, rel.right = r.watchedOperand(rel.left, want), r.watchedOperand(rel.right, want)
	}
	op.Left, op.Right = rel.left.query, rel.right.query
	// Every operation but UNION ALL compares rows, so the columns need an equality.
	merges := !op.All || op.Op != "UNION"
	if merges {
		r.merges = append(r.merges, merge{rel, []*relation{rel.left, rel.right}})
	}
	rel.outputs = make([]output, len(want))
	for i, v := range want {
		if merges {
			r.needOrder(v, "an equality")
		}
		left, right := &rel.left.outputs[i], &rel.right.outputs[i]
		r.markCurrency(&v, &left.value, &right.value)
		rel.outputs[i] = output{
			name: left.name, defined: left.defined, repeated: left.repeated, value: v,
		}
	}
	return r.settled(rel)
}

// watchedOperand wraps an operand of INTERSECT or EXCEPT in a query that warns of times that are
// printed in another layout, which would never be equal to those in the other operand. That is only
// needed for a column in which some of the texts, but not all, are known to be printed times.
func (r *resolver) watchedOperand(rel *relation, want []value) *relation {
	if !slices.ContainsFunc(want, func(v value) bool { return v.printed.mixed }) {
		return rel
	}
	rel = r.wrap(rel, -1)
	for i, v := range want {
		rel.outputs[i].value = r.watchPrinted(v.printed, false, rel.outputs[i].value)
	}
	return r.settled(rel)
}
