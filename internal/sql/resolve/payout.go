package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A join repeats a row of one table for each matching row of another, so that a sale of 30 with two
// tags is paid twice, or adds up to 60. Whether that happens depends on the data. So the query of a
// write (see query.AsPayout) counts the uses of the ledger's rows while it runs, and warns of a row
// that one aggregate or one payee gets twice. The warning stops the write.
//
// This file adds the checks to the finished tree. payout_uses.go and payout_columns.go find the
// rows that an amount is computed from, and payout_count.go has the aggregate that counts them. The
// executor needs to know nothing of this, and a query that only reads is not changed.

var (
	// measures are the aggregates that must read each amount once.
	measures = strings.Fields("sum total avg median mode percentile percentile_cont " +
		"percentile_disc stddev stddev_pop stddev_samp variance var_pop var_samp corr covar_pop " +
		"covar_samp regr_avgx regr_avgy regr_intercept regr_r2 regr_slope regr_sxx " +
		"regr_sxy regr_syy")
	// payeeColumns are the written columns that tell the payments of one row apart. A memo, a
	// reference or an id does not, because it often comes from the very rows that repeat a sale.
	payeeColumns = strings.Fields("source target account side currency date")
)

// checkPayout adds the checks to the query of a write, and returns the query to run. columns are
// the columns that its results go into.
func (r *resolver) checkPayout(root *tree.Query, columns []string) *tree.Query {
	all := r.partsOf(root)
	t := newTracer(r, all.queries)
	checks := map[*tree.Expr][]value{}
	for _, e := range all.exprs {
		if a := e.Aggregate; a != nil && !a.Distinct && !a.Compares &&
			slices.Contains(measures, e.Func.Name) {
			checks[e] = t.checksOfAggregate(e)
		}
	}
	root = t.checkPayments(root, columns)
	// The aggregates are replaced last, so that the tracer never meets a check.
	for _, e := range all.exprs {
		if len(checks[e]) > 0 {
			*e = *node(tree.OpCase, e.Type, e.Offset, junction(tree.OpAnd, -1, checks[e]...),
				plain(clone(e)), null(e.Type, -1)).Expr
		}
	}
	root.ListNewColumns()
	return root
}

// checksOfAggregate returns an aggregate over the same rows for each use that may be repeated.
func (t *tracer) checksOfAggregate(call *tree.Expr) (checks []value) {
	for _, arg := range call.Args[call.Func.Direct:] {
		for _, u := range t.usesOf(arg, t.byID[call.Owner].Select) {
			if !u.mayRepeat {
				continue
			}
			none := null(types.Text, -1)
			check := t.countUses("enters "+call.Func.Name, u, none, none, call.Window == nil)
			check.Owner, check.Aggregate.Filter = call.Owner, call.Aggregate.Filter
			// The check reads the whole partition once. It keeps the order of the window, so that
			// the rows are not sorted again.
			if w := call.Window; w != nil {
				check.Window = &tree.Window{
					Partition: w.Partition, Order: w.Order, Units: "ROWS",
					From: tree.Bound{Words: "UNBOUNDED PRECEDING"},
					To:   tree.Bound{Words: "UNBOUNDED FOLLOWING"},
				}
			}
			checks = append(checks, check)
		}
	}
	return checks
}

// checkPayments returns a query with the same rows in the same order, which also counts the uses in
// the column amount:
//
//	WITH payments AS MATERIALIZED (root)
//	SELECT * FROM payments WHERE (SELECT count_uses(…) FROM payments)
func (t *tracer) checkPayments(root *tree.Query, columns []string) *tree.Query {
	amount := slices.Index(columns, "amount")
	// Results that do not fit the columns are refused when they are written.
	if amount < 0 || len(columns) > len(root.Columns) {
		return root
	}
	payments := &tree.CTE{Query: root, Materialized: true}
	counted := &tree.Select{
		ID: t.newSelectID(), Grouped: true,
		From: &tree.Source{CTE: payments, Columns: root.Columns},
	}
	column := func(i int) *tree.Expr { return columnOf(counted.From, i, -1) }
	parties, side := []*tree.Expr{}, null(types.Text, -1)
	for i, name := range columns {
		if slices.Contains(payeeColumns, name) {
			parties = append(parties, column(i))
		}
		if name == "side" {
			side = plain(column(i))
		}
	}
	var checks []value
	payee := plain(t.keyOf("", boolean(true, -1).Expr, parties...))
	for _, u := range t.usesOf(column(amount), counted) {
		if u.mayRepeat {
			check := t.countUses("is paid", u, payee, side, true)
			check.Owner, checks = counted.ID, append(checks, check)
		}
	}
	if checks == nil {
		return root
	}
	all, where := junction(tree.OpAnd, -1, checks...), node(tree.OpSubquery, types.Bool, -1)
	counted.Results = []*tree.Expr{all.Expr}
	where.Query = &tree.Query{Select: counted, Columns: []tree.Column{all.column("")}}
	checked := tree.SelectFrom(root)
	checked.With, checked.Select.Where = []*tree.CTE{payments}, where.Expr
	checked.Select.From.Query, checked.Select.From.CTE = nil, payments
	return checked
}
