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
// normally do not see this error: no column is too new for the newest release, whose outcome is
// reported.
func (r *resolver) rejectPointless(at int) {
	r.fail(stateAmbiguousColumn, at, "", "a name is ambiguous between releases")
}

// rejectOuterResults rejects a SELECT whose results read only outer queries, if one of their names
// ignores a newer column of the SELECT's own tables.
func (r *resolver) rejectOuterResults(results []parse.Result, sc *scope) {
	if !r.ignoresNewer {
		return
	}
	found := names{r: r, inResult: true}
	for _, result := range results {
		found.add(result.Expr)
	}
	// An aggregate or window function of the SELECT reads its rows, as count(*) does. The
	// aggregates in found.filtered do not count, because their values are among found.refs.
	readsRows := sc.calls.aggregates > found.filtered || sc.calls.windows > 0
	readsOwn := slices.ContainsFunc(found.refs, func(ref reference) bool { return ref.scope == sc })
	ignoresOwn := slices.ContainsFunc(found.refs,
		func(ref reference) bool { return ref.ignoredIn == sc })
	if ignoresOwn && !readsOwn && !readsRows && !found.incomplete {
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
	found := names{r: r}
	for _, v := range operands {
		found.add(v.src)
		// An aggregate or window function reads the column in other rows, which is a real test.
		readsOtherRows := func(e *tree.Expr) bool { return e.Aggregate != nil || e.Window != nil }
		if found.incomplete || r.contains(v.Expr, readsOtherRows) {
			return
		}
	}
	all, ignoring := found.refs, 0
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

// names collects what the names in some expressions mean.
type names struct {
	r *resolver
	// inResult says that the expressions are results of a SELECT, and not operands of a test.
	inResult bool

	refs []reference
	// incomplete says that an expression also reads rows in another way than by a name: through a
	// subquery or a whole row. In a test, a CASE, AND or OR has that effect too, because its
	// conditions are tests of their own.
	incomplete bool
	// filtered counts the aggregates whose conditions were left out and whose values contain a
	// name; see filteredValues.
	filtered int
}

func (n *names) add(list ...*parse.Expr) {
	w := parse.Walker{Expr: n.visit}
	w.WalkExprs(list...)
}

// visit looks at one part of an expression, and reports whether to look inside it.
func (n *names) visit(e *parse.Expr) bool {
	n.r.step(e.Start, 1)
	hasConditions := e.Op == parse.OpCase ||
		(e.Op == parse.OpBinary && (e.Text == "AND" || e.Text == "OR"))
	ref, known := n.r.references[e]
	switch values := n.r.filteredValues(e); {
	case known:
		n.refs = append(n.refs, ref)
	case e.Op == parse.OpName, e.Op == parse.OpStar, e.Query != nil, hasConditions && !n.inResult:
		n.incomplete = true
	case values != nil:
		before := len(n.refs)
		n.add(values...)
		if len(n.refs) > before { // An aggregate of constants counts rows.
			n.filtered++
		}
		return false
	}
	return !n.incomplete
}

// filteredValues returns x for sum(x) FILTER (WHERE …) and for sum(CASE WHEN … THEN x END), and
// likewise for avg, min and max. If the CASE has several branches, it returns the value of each. It
// returns nil for any other expression. The conditions only choose rows, as WHERE does, so the
// value of such an aggregate still comes from x alone.
func (r *resolver) filteredValues(e *parse.Expr) []*parse.Expr {
	if e.Op != parse.OpCall || e.Call.Over != nil || len(e.Args) != 1 ||
		!slices.Contains([]string{"sum", "avg", "min", "max"}, r.folded(e.Call.Name.Text)) {
		return nil
	}
	if arg := e.Args[0]; arg.Op == parse.OpCase {
		return append(slices.Clone(arg.Thens), arg.Else)
	}
	if e.Call.Filter != nil {
		return e.Args
	}
	return nil
}
