package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Amounts in different currencies have no order. This file warns of aggregates such as max over
// several currencies, and refuses results that add different currencies.

// ranking is a call of an aggregate that compares amounts with each other.
type ranking struct {
	use, call *tree.Expr // use is in the tree, and call is an unwrapped copy
	amount    value
}

const checkedRankingName = "checked ranking"

var rankingNames = strings.Fields(`min max median percentile percentile_cont percentile_disc mode
	stddev stddev_samp stddev_pop variance var_samp var_pop`)

// isRanking reports whether an aggregate compares the numbers of an argument with each other.
func isRanking(s *types.Signature, arg value) bool {
	return arg.Type == types.Numeric && slices.Contains(rankingNames, s.Name)
}

// checkRankings makes each ranking warn if its group has several currencies. It wraps the call
// together with a sum of the same amounts, whose value is dropped and which only does the check. So
// the min or max itself is unchanged: it still chooses the row for ungrouped columns, and can still
// be computed from column blocks.
func (r *resolver) checkRankings(sc *scope) {
	for _, k := range sc.rankings {
		of, w := k.amount.currency(), k.call.Window
		// No check is needed if the currency is a key of the group or partition. None is possible
		// in a window over groups that have several currencies.
		if of == nil || w == nil && !sc.hasSets && r.isGrouped(sc, of) ||
			w != nil && (r.position(w.Partition, of) >= 0 || !r.isGrouped(sc, of)) {
			continue
		}
		check := apply(r.exactSum(), types.Numeric, k.call.Offset, k.amount)
		check.Window, check.Owner = w, k.call.Owner
		check.Aggregate = &tree.Aggregate{
			Filter: k.call.Aggregate.Filter, Currency: of, Compares: true,
		}
		first := func(_ *types.Call, args []types.Value) (types.Value, error) {
			return args[0], nil
		}
		*k.use = *r.scalar(checkedRankingName, first, types.TakesNull, k.call.Type, k.call.Offset,
			plain(k.call), r.again(check)).Expr
	}
}

// unchecked returns the aggregate that checkRankings has wrapped, or else the expression itself.
func unchecked(e *tree.Expr) *tree.Expr {
	if isCallOf(e, checkedRankingName) {
		return e.Args[0]
	}
	return e
}

// compareSign removes the currency check of a, if a is the aggregate min or max and b is the
// constant zero, as in min(balance) >= 0. An amount has the same sign at any exchange rate.
func (r *resolver) compareSign(a, b value, sc *scope) {
	if signOf(b.Expr) != "0" {
		return
	}
	if isCallOf(a.Expr, "min") || isCallOf(a.Expr, "max") {
		isOwn := func(k ranking) bool { return k.use == a.Expr }
		sc.rankings = slices.DeleteFunc(sc.rankings, isOwn)
		delete(r.aggregates, a.Expr)
	}
}

// refuseMixed makes a SELECT without DISTINCT fail if one of its results is an addition of amounts
// of different certain currencies, as a.balance + b.balance may. Such a value is returned to the
// user, and so is certainly wrong. The other meetings are left to watchAmounts.
func (r *resolver) refuseMixed(rel *relation) {
	s := rel.query.Select
	if s == nil || s.Distinct {
		return
	}
	for i, e := range s.Results {
		if !isAddition(e) {
			continue
		}
		if of := r.resultCurrency(rel, i, certain); isCallOf(of, bothName) {
			s.Results[i] = r.refusingMixed(plain(e), of).Expr
			delete(r.meetings, e)
		}
	}
}

// conjuncts appends the operands of AND in a condition, which may be nil.
func conjuncts(list []value, e *tree.Expr) []value {
	if e == nil {
		return list
	} else if e.Op != tree.OpAnd {
		return append(list, plain(e))
	}
	for _, a := range e.Args {
		list = conjuncts(list, a)
	}
	return list
}

// refusingMixed returns a value that is an error where a currency is mixed.
func (r *resolver) refusingMixed(v value, of *tree.Expr) value {
	refuse := func(_ *types.Call, args []types.Value) (types.Value, error) {
		if of := args[1].Text; !args[0].IsNull() && types.IsMixedCurrency(of) {
			return types.Value{}, types.MixedCurrencyError(strings.Clone(of),
				"multiply by an exchange rate")
		}
		return args[0], nil
	}
	return r.scalar("checked addition", refuse, types.TakesNull, v.Type, v.Offset, v, plain(of))
}

// extremeCurrency returns the currency of greatest or least, which is mixed if the arguments have
// different ones.
func (r *resolver) extremeCurrency(args []value) currency {
	if !slices.ContainsFunc(args, hasCurrency) {
		return nil
	}
	return once(func() *tree.Expr { return r.additionCurrency(args) })
}

// isExtreme reports whether e is a call of greatest or least, or of min or max as a scalar
// function.
func isExtreme(e *tree.Expr) bool {
	return e.Aggregate == nil && (isCallOf(e, "greatest") || isCallOf(e, "least") ||
		isCallOf(e, "min") || isCallOf(e, "max"))
}
