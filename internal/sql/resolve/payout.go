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
// that one aggregate or one payee gets twice, or whose parts exceed it. The warning stops the
// write.
//
// This file adds the checks to the finished tree. payout_uses.go, payout_columns.go and
// payout_flat.go find the rows that an amount is computed from, and payout_count.go has the
// aggregate that counts them. The executor needs to know nothing of this, and a query that only
// reads is not changed.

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
	var counted []*counting
	for _, e := range all.exprs {
		if a := e.Aggregate; a == nil || a.Distinct || a.Compares ||
			!slices.Contains(measures, e.Func.Name) {
			continue
		}
		for _, arg := range e.Args[e.Func.Direct:] {
			for _, u := range withoutFlat(t.usesOf(arg, t.byID[e.Owner].Select)) {
				counted = append(counted, &counting{e, u})
			}
		}
	}
	root, paid := t.checkPayments(root, columns)
	for _, u := range paid {
		counted = append(counted, u.counted...)
	}
	checks := map[*tree.Expr][]value{}
	for _, c := range counted {
		if c.use.mayRepeat {
			checks[c.call] = append(checks[c.call], t.checkOfAggregate(c.call, c.use))
		}
	}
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

// checkOfAggregate returns an aggregate that counts a use over the same rows as a call.
func (t *tracer) checkOfAggregate(call *tree.Expr, u use) value {
	check := t.countUses("enters "+call.Func.Name, u, noPayment(), call.Window == nil)
	check.Owner, check.Aggregate.Filter = call.Owner, call.Aggregate.Filter
	// The check reads the whole partition once. It keeps the order of the window, so that the rows
	// are not sorted again.
	if w := call.Window; w != nil {
		check.Window = &tree.Window{
			Partition: w.Partition, Order: w.Order, Units: "ROWS",
			From: tree.Bound{Words: "UNBOUNDED PRECEDING"},
			To:   tree.Bound{Words: "UNBOUNDED FOLLOWING"},
		}
	}
	return check
}

// checkPayments returns a query with the same rows in the same order, which also counts the uses in
// the column amount:
//
//	WITH payments AS MATERIALIZED (root)
//	SELECT * FROM payments WHERE keys differ OR (SELECT count_uses(…) FROM payments)
//
// It also returns those uses.
func (t *tracer) checkPayments(root *tree.Query, columns []string) (*tree.Query, []use) {
	amount := slices.Index(columns, "amount")
	// Results that do not fit the columns are refused when they are written.
	if amount < 0 || len(columns) > len(root.Columns) {
		return root, nil
	}
	payments := &tree.CTE{Query: root, Materialized: true}
	counted := t.aggregateOver(payments)
	column := func(i int) *tree.Expr { return columnOf(counted.From, i, -1) }
	var parties []*tree.Expr
	p := noPayment()
	for i, name := range columns {
		if slices.Contains(payeeColumns, name) {
			parties = append(parties, column(i))
		}
		switch name {
		case "source":
			p.payer = plain(column(i))
		case "currency":
			p.currency = plain(column(i))
		case "side":
			p.side = plain(column(i))
		}
	}
	p.payee = plain(t.keyOf("", boolean(true, -1).Expr, parties...))
	var checks []value
	uses := t.usesOf(column(amount), counted)
	for _, u := range uses {
		if u.mayRepeat {
			check := t.countUses("is paid", u, p, true)
			check.Owner, checks = counted.ID, append(checks, check)
		}
	}
	if checks == nil {
		return root, uses
	}
	where := junction(tree.OpOr, -1, t.keysDiffer(payments, amount), allHold(counted, checks))
	checked := tree.SelectFrom(root)
	checked.With, checked.Select.Where = []*tree.CTE{payments}, where.Expr
	checked.Select.From.Query, checked.Select.From.CTE = nil, payments
	return checked, uses
}

// keysDiffer returns a condition that holds only if no two payments use one row. That is the usual
// case, and sorting the hashes of the keys shows it much faster than counting the uses does.
func (t *tracer) keysDiffer(payments *tree.CTE, amount int) value {
	s := t.aggregateOver(payments)
	count := func(v value, distinct bool) value {
		call := t.invoke("count", -1, v)
		call.Owner, call.Aggregate = s.ID, &tree.Aggregate{Distinct: distinct}
		return call
	}
	var conditions []value
	for _, u := range t.usesOf(columnOf(s.From, amount, -1), s) {
		conditions = append(conditions,
			comparison("=", -1, count(t.hashOf(u.key), true), count(plain(u.key), false)))
	}
	return allHold(s, conditions)
}

// hashOf returns a call of hashKey.
func (r *resolver) hashOf(key *tree.Expr) value {
	return r.scalar("hash of key", hashKey, 0, types.Int8, -1, plain(key))
}

// hashKey returns 48 bits of the FNV-1a hash of a text.
func hashKey(_ *types.Call, args []types.Value) (types.Value, error) {
	text, hash := args[0].Text, uint64(14695981039346656037)
	for i := range len(text) {
		hash = (hash ^ uint64(text[i])) * 1099511628211
	}
	return types.Int(int64(hash >> 16)), nil
}

// aggregateOver returns a SELECT of one group, with all rows of a WITH query and no results yet.
func (r *resolver) aggregateOver(rows *tree.CTE) *tree.Select {
	from := &tree.Source{CTE: rows, Columns: rows.Query.Columns}
	return &tree.Select{ID: r.newSelectID(), Grouped: true, From: from}
}

// allHold completes a SELECT of aggregateOver as a subquery that returns the AND of conditions.
func allHold(s *tree.Select, conditions []value) value {
	all, subquery := junction(tree.OpAnd, -1, conditions...), node(tree.OpSubquery, types.Bool, -1)
	s.Results = []*tree.Expr{all.Expr}
	subquery.Query = &tree.Query{Select: s, Columns: []tree.Column{all.column("")}}
	return subquery
}
