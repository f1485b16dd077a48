package resolve

import (
	"slices"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A name that ignores a newer column (see newer_columns.go) can give a statement a meaning that is
// of no use to any program. Such a meaning is called pointless. There are three forms, shown here
// with a table f that has a column payment_id:
//
//   - A subquery returns only values of outer queries: SELECT payment_id FROM transfers.
//   - A test compares a column with itself: payment_id = f.payment_id.
//   - A NATURAL JOIN has no column to join by: f NATURAL JOIN transfers.
//
// The resolver rejects these, so that the statement is resolved with the columns of the next
// release. It then gets SQL's ordinary meaning, or SQL's ordinary error.

// rejectPointless ends the attempt to resolve the statement with the columns of one release. Users
// never see this error: no name ignores a column in the newest release, whose outcome is reported.
func (r *resolver) rejectPointless(at int) {
	r.fail(stateAmbiguousColumn, at, "", "a name is ambiguous between releases")
}

// rejectOuterResults rejects a SELECT whose results read only outer queries, if one of their names
// ignores a newer column of the SELECT's own tables.
func (r *resolver) rejectOuterResults(results []parse.Result, sc *scope) {
	// An aggregate or window function of the SELECT itself reads its rows, as count(*) does.
	if !r.ignoresNewer || sc.calls.aggregates > 0 || sc.calls.windows > 0 {
		return
	}
	ignoresOwn := false
	for _, result := range results {
		refs, complete := r.referencesIn(result.Expr, true)
		readsOwn := slices.ContainsFunc(refs, func(ref reference) bool { return ref.scope == sc })
		if readsOwn || !complete {
			return
		}
		ignoresOwn = ignoresOwn ||
			slices.ContainsFunc(refs, func(ref reference) bool { return ref.ignoredIn == sc })
	}
	if ignoresOwn {
		r.rejectPointless(results[0].Expr.Start)
	}
}

// rejectSelfComparison applies rejectSelfTest to the first value and each of the others.
func (r *resolver) rejectSelfComparison(values []value) {
	for i := 1; r.ignoresNewer && i < len(values); i++ {
		r.rejectSelfTest(values[0], values[i])
	}
}

// rejectSelfCall applies rejectSelfTest to a function or operator that is a test, such as LIKE.
func (r *resolver) rejectSelfCall(v value) {
	isCall := v.src.Op == parse.OpCall || v.src.Op == parse.OpLike || v.src.Op == parse.OpBinary
	if r.ignoresNewer && isCall && v.Type == types.Bool {
		r.rejectSelfTest(v)
	}
}

// rejectSelfTest rejects a test whose operands read just one column, but spell it in two ways: by a
// name that ignores a newer column, and by a name that does not. Whoever writes
// abs(date - b.date) < 3 means two different columns.
func (r *resolver) rejectSelfTest(operands ...value) {
	var all []reference
	for _, v := range operands {
		refs, complete := r.referencesIn(v.src, false)
		// An aggregate or window function reads the column in other rows, which is a real test.
		readsOtherRows := func(e *tree.Expr) bool { return e.Aggregate != nil || e.Window != nil }
		if !complete || r.contains(v.Expr, readsOtherRows) {
			return
		}
		all = append(all, refs...)
	}
	ignoring := 0
	for _, ref := range all {
		if !r.equal(ref.meaning, all[0].meaning) {
			return
		}
		if ref.ignored != nil {
			ignoring++
		}
	}
	if ignoring > 0 && ignoring < len(all) {
		r.rejectPointless(operands[0].start())
	}
}

// referencesIn returns what the names in an expression mean. The list is not complete if the
// expression also reads rows in another way, through a subquery or a whole row. Unless conditions
// is set, it is not complete either if the expression has a CASE, AND or OR, whose conditions are
// tests of their own.
func (r *resolver) referencesIn(e *parse.Expr, conditions bool) (refs []reference, complete bool) {
	complete = true
	w := parse.Walker{Expr: func(part *parse.Expr) bool {
		r.step(part.Start, 1)
		hasConditions := part.Op == parse.OpCase ||
			part.Op == parse.OpBinary && (part.Text == "AND" || part.Text == "OR")
		switch ref, known := r.references[part]; {
		case known:
			refs = append(refs, ref)
		case part.Op == parse.OpName, part.Op == parse.OpStar, part.Query != nil,
			hasConditions && !conditions:
			complete = false
		}
		return complete
	}}
	w.WalkExprs(e)
	return refs, complete
}
