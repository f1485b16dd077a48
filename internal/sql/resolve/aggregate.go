package resolve

import (
	"juno/internal/sql/numbers"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// aggregate completes the call of an aggregate or window function. before has the scope's counts of
// calls from before the arguments were resolved, by which nested calls are detected.
func (r *resolver) aggregate(e *parse.Expr, v value, args []value, sc *scope, before calls) value {
	c, s := e.Call, v.Func
	at := c.Name.Start
	if s.Role == types.WindowRole {
		if c.Over == nil {
			r.fail(stateWrongObject, at, s.Name+"(…) OVER (ORDER BY …)", "%s is a window function",
				s.Name)
		}
		if c.Distinct || c.Filter != nil || c.Order != nil {
			r.unsupported(at, "", "DISTINCT, FILTER or ORDER BY in %s", s.Name)
		}
	} else {
		v.Aggregate = r.aggregateClauses(e, v, sc)
		for _, arg := range args {
			if c.Distinct {
				r.needOrder(arg, "an equality")
			}
		}
	}
	switch inner := sc.calls.since(before); {
	case inner.sets > 0:
		r.fail(types.FeatureNotSupported, at, "move the call into FROM",
			"aggregate and window function calls cannot contain set-returning function calls")
	case inner.windows > 0 && c.Over != nil:
		r.fail(stateWindow, at, "", "window function calls cannot be nested")
	case inner.windows > 0:
		r.fail(stateGrouping, at, "",
			"aggregate function calls cannot contain window function calls")
	case inner.aggregates > 0 && c.Over == nil:
		r.fail(stateGrouping, at, "", "aggregate function calls cannot be nested")
	}
	owner := sc
	if c.Over != nil {
		r.admit(sc, calls{windows: 1}, at, s.Name)
		v.Window = r.window(c.Over, sc)
	} else {
		if owner = r.aggregateLevel(v.Expr, sc); owner != sc {
			r.outerAggregates[v.Expr] = true
		}
		r.admit(owner, calls{aggregates: 1}, at, s.Name)
		// These calls can choose the row that supplies the ungrouped columns; see rowChooser.
		if s.Name == "min" || s.Name == "max" {
			owner.extrema = append(owner.extrema, v.Expr)
		}
	}
	v.Owner = owner.id
	return r.withCurrency(v, args, sc, owner)
}

// withCurrency arranges for the currencies of an aggregate's argument to be checked, and gives the
// result a currency. For example, sum(amount) fails if a group has both USD and EUR, and
// max(amount) warns. sc is the scope in which the call is written. owner is the scope whose rows it
// aggregates, which is an outer one if the call reads only columns of an outer query.
func (r *resolver) withCurrency(v value, args []value, sc, owner *scope) value {
	s, keeps := v.Func, v.Func.Flags&types.KeepsCurrency != 0
	// A call such as count(*) has no aggregated argument.
	if v.currency, v.former = nil, (former{}); len(args) <= s.Direct {
		return v
	}
	arg, call := args[s.Direct], clone(v.Expr) // a copy, since a check may wrap v in place
	// The amounts are normally in the first aggregated argument. In a call such as
	// json_object_agg(key, amount) they are in the last.
	if !keeps && either(arg) == nil {
		arg = args[len(args)-1] // the value of json_object_agg
	}
	// adds is true for a function such as sum, which needs one currency. ranks is true for one such
	// as max, which compares amounts.
	adds, ranks := s.Flags&types.OneCurrency != 0, isRanking(s, arg)
	// sure is true if a mixture of currencies is certainly wrong: the argument has the currency of
	// its row, as amount and amount * 2 do. It is false for amount * rate, which may have been
	// converted. amount is the argument with its certain currency, or else its former one.
	sure, amount := ofKey(arg) != nil, arg.in(either)
	// The first switch chooses the check.
	switch {
	case !hasCurrency(amount):
		return v
	case sure && adds:
		// The sum fails on different currencies; see addCurrencies.
		sc.sums = append(sc.sums, sum{v.Expr, amount.currency})
	case owner != sc:
		// An aggregate that belongs to an outer query gets neither of the checks below.
	case sure && ranks:
		// The call warns of different currencies; see checkRankings.
		sc.rankings = append(sc.rankings, ranking{v.Expr, call, amount})
	case adds, ranks, sure && v.Aggregate != nil && v.Aggregate.Distinct:
		// The remaining sums and rankings, and calls such as count(DISTINCT amount), only warn of
		// different currencies; see watchAggregate.
		r.aggregates[v.Expr] = meeting{amounts: []value{amount}, scope: sc}
	}
	// The second switch gives the result its currency.
	switch {
	case s.Direct > 0:
		// The result of percentile_cont or percentile_disc gets none.
	case keeps && hasCurrency(arg):
		// A function such as sum or max returns an amount in the currency of its argument.
		v.currency = r.aggregateCurrency(call, amount, owner)
	case keeps:
		// The argument has only a former currency, so the result does too.
		v.former = former{r.aggregateCurrency(call, amount, owner), arg.former.scaled}
	case holdsText(v.Type) && owner == sc:
		// A text, an array or a JSON value that is made of amounts keeps a former currency.
		v.former.of = once(func() *tree.Expr { return r.currencyOfAll(call, amount) })
	}
	return v
}

// aggregateClauses resolves DISTINCT, ORDER BY, WITHIN GROUP and FILTER.
func (r *resolver) aggregateClauses(e *parse.Expr, v value, sc *scope) *tree.Aggregate {
	c, s := e.Call, v.Func
	at := c.Name.Start
	a := &tree.Aggregate{Distinct: c.Distinct}
	switch ordered := s.Direct > 0 || s.Name == "mode"; {
	case ordered && !c.Within:
		r.fail(stateWrongObject, at, "", "WITHIN GROUP is required for ordered-set aggregate %s",
			s.Name)
	case c.Within && !ordered:
		r.fail(stateWrongObject, at, "",
			"%s is not an ordered-set aggregate, so it cannot have WITHIN GROUP", s.Name)
	case c.Within && len(e.Args) != s.Direct:
		r.fail(stateNoFunction, at, "", "%s takes %s before WITHIN GROUP", s.Name,
			parse.Plural(s.Direct, "argument"))
	case c.Within && c.Over != nil:
		r.unsupported(at, "", "OVER for the ordered-set aggregate %s", s.Name)
	}
	for i, t := range c.Order {
		var key value
		if c.Within {
			// The terms of WITHIN GROUP are already resolved, as the last arguments of the call.
			key = plain(r.repeat(v.Args[s.Direct+i]))
		} else {
			key = r.typed(r.expr(t.Expr, sc))
		}
		if c.Distinct && !r.LooseNames && !r.isArgument(v, key) {
			r.fail(stateReference, t.Expr.Start, "",
				"in an aggregate with DISTINCT, ORDER BY expressions must appear in argument list")
		}
		a.Order = append(a.Order, r.direction(t, key))
	}
	// watchAmounts checks later whether the array is sorted by amounts in different currencies.
	if s.Name == "array_agg" && !c.Distinct {
		r.arrays = append(r.arrays, sortedArray{a, sc})
	}
	if c.Filter != nil {
		defer sc.enter(clause{name: "FILTER"})()
		a.Filter = r.condition(r.expr(c.Filter, sc), "FILTER").Expr
	}
	return a
}

// isArgument reports whether a value is an argument of a call, before or after its conversion.
func (r *resolver) isArgument(call, v value) bool {
	for _, a := range call.Args {
		if r.equal(a, v.Expr) || a.Op == tree.OpRelabel && r.equal(a.Args[0], v.Expr) {
			return true
		}
	}
	return false
}

// aggregateLevel returns the scope to which an aggregate belongs, which by SQL's rule is the
// innermost one whose columns it aggregates. The direct arguments of an ordered-set aggregate,
// which stand before WITHIN GROUP, do not count, and must not read a query inside that scope.
func (r *resolver) aggregateLevel(call *tree.Expr, sc *scope) *scope {
	aggregated := *call
	aggregated.Args = call.Args[call.Func.Direct:]
	owner := r.level(&aggregated, sc)
	if owner != sc && call.Func.Direct > 0 && r.level(call, sc) != owner {
		r.fail(stateGrouping, call.Offset, "",
			"outer-level aggregate cannot contain a lower-level variable in its direct arguments")
	}
	return owner
}

// checkFraction makes percentile_cont and percentile_disc fail on an invalid fraction even if they
// have no rows. It does not check an array of fractions.
func (r *resolver) checkFraction(v value) value {
	if v.Aggregate == nil || v.Func.Direct != 1 || v.Args[0].Type != types.Float8 {
		return v
	}
	fraction := v.Args[0]
	if fraction.Op == tree.OpConst && numbers.CheckFraction(fraction.Value) == nil {
		return v
	}
	check := func(_ *types.Call, args []types.Value) (types.Value, error) {
		return args[0], numbers.CheckFraction(args[1])
	}
	return v.with(r.scalar("checked percentile", check, types.TakesNull, v.Type, v.Offset, v,
		r.again(plain(fraction))).Expr)
}

// level returns the innermost scope whose columns a call reads, or sc if it reads none.
func (r *resolver) level(call *tree.Expr, sc *scope) *scope {
	if sc.outer == nil {
		return sc
	}
	read := map[*scope]bool{}
	r.walk(call, func(e *tree.Expr) bool {
		if e.Op == tree.OpColumn {
			read[r.owners[e.Source]] = true
		}
		return true
	})
	for s := sc; s != nil; s = s.outer {
		if read[s] {
			return s
		}
	}
	return sc
}
