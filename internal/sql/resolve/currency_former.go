package resolve

import (
	"slices"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// An amount loses its certain currency in a product, whose factor may be an exchange rate, and in a
// text, an array or a record, which may hold other numbers too. The result keeps it as its former
// currency, so that a statement can warn where such values of different currencies meet.

// former is the currency that a value probably has, if it has none for certain.
type former struct {
	of currency
	// scaled is true if the value is an amount times a factor that is the same in all rows, or that
	// depends only on the column side (see isScale). The factor may be an exchange rate, but one
	// rate cannot suit two currencies. So sum and avg refuse scaled amounts of different
	// currencies.
	scaled bool
}

// pick selects the certain or the former currency of a value, or nil. The functions certain,
// probable, either, ofNumber and ofKey are the picks.
type pick func(value) currency

func certain(v value) currency { return v.currency }

func probable(v value) currency { return v.former.of }

// either picks the currency that a value has or had.
func either(v value) currency {
	if v.currency != nil {
		return v.currency
	}
	return v.former.of
}

// ofNumber is like either, but gives a former currency only to a scaled amount, a numeric or a
// float. A text or a record is not the amount that it holds.
func ofNumber(v value) currency {
	if v.former.scaled || isFraction(v.Type) {
		return either(v)
	}
	return v.currency
}

// ofKey picks the certain currency, or the former one of a scaled amount. It leaves out other
// derived values, such as a leading digit, by which a statement may group across currencies.
func ofKey(v value) currency {
	if v.former.scaled {
		return either(v)
	}
	return v.currency
}

// isFraction reports whether a type has numbers that are not whole: numeric or a float.
func isFraction(t types.Type) bool { return t == types.Numeric || isFloat(t) }

// in returns the value with the currency that p picks as its certain one.
func (v value) in(p pick) value {
	v.currency, v.former = p(v), former{}
	return v
}

func allIn(values []value, p pick) []value {
	all := make([]value, len(values))
	for i, v := range values {
		all[i] = v.in(p)
	}
	return all
}

// traceCurrency gives the result of a call its certain currency, or else its former one.
func (r *resolver) traceCurrency(call *value, args []value) {
	if call.currency = r.callCurrency(call.Expr, args); call.currency == nil {
		call.former = r.callFormer(call.Expr, args)
	}
}

// callFormer returns the former currency of the result of a call that has no certain one.
func (r *resolver) callFormer(call *tree.Expr, args []value) former {
	first := slices.IndexFunc(args, func(v value) bool { return either(v) != nil })
	if first < 0 {
		return former{}
	}
	switch name := call.Func.Name; {
	case len(args) == 2 && (name == "*" || name == "mul"):
		return r.productFormer(args[first], args[1-first])
	case len(args) == 2 && (name == "/" || name == "div"):
		if either(args[1]) != nil { // a ratio of amounts has no currency
			return former{}
		}
		return r.productFormer(args[0], args[1])
	case call.Func.Flags&types.KeepsCurrency != 0:
		// A call such as round(x, 2) treats all rows alike, so a scaled amount stays scaled.
		if first == 0 && !slices.ContainsFunc(args[1:], r.varies) {
			return args[0].former
		}
		return r.commonFormer(args, r.anyCurrency)
	case holdsText(call.Type), call.Type == types.Record, call.Type == types.Dynamic,
		isFraction(call.Type) && args[first].Type.Category() != 'N' && args[first].currency == nil:
		// The call packs amounts into a text, an array or a record, or reads a number back out of
		// one.
		return r.packed(args)
	}
	return former{}
}

func (r *resolver) varies(v value) bool { return !r.isFixed(v.Expr) }

// productFormer returns the former currency of an amount that is multiplied or divided by a factor.
func (r *resolver) productFormer(amount, factor value) former {
	switch {
	case signOf(factor.Expr) == "1": // amount * 1 turns the check off
		return former{}
	case r.isSign(factor.Expr):
		return amount.former
	// One factor for all rows, or one for each side, makes a scaled amount. Any other factor may be
	// the rate for the row's currency.
	case r.isScale(factor.Expr) && ofKey(amount) != nil:
		return former{either(amount), true}
	}
	r.noteConsulted(factor)
	return former{of: r.unlessConverted(either(amount))}
}

// isScale reports whether a factor depends on nothing of its row but the column side, which says
// whether a posting is a debit or a credit. A subquery counts if it reads no outer column.
func (r *resolver) isScale(factor *tree.Expr) bool {
	scale := true
	r.walk(factor, func(part *tree.Expr) bool {
		if rel := r.relations[part.Query]; part.Op == tree.OpSubquery && rel != nil {
			scale = scale && r.outerColumns(rel) == nil
			return false
		}
		scale = scale && (!variesByRow(part) || isStoredAs(part, "", "side"))
		return scale
	})
	return scale
}

// asAlternative returns the former currency of one of several alternatives, each of which may have
// a rate of its own.
func (r *resolver) asAlternative(f former) former {
	if f.scaled {
		return former{of: r.unlessConverted(f.of)}
	}
	return f
}

// commonFormer returns the former currency of alternatives, or none if one of them has a certain
// currency. choose combines the currencies of the alternatives, as anyCurrency does.
func (r *resolver) commonFormer(values []value, choose func([]value) currency) former {
	if slices.ContainsFunc(values, hasCurrency) {
		return former{}
	}
	values = slices.Clone(values)
	for i, v := range values {
		values[i].currency = r.asAlternative(v.former).of
	}
	return former{of: choose(values)}
}

// packed returns the former currency of a text, an array or a record that is made of some values.
func (r *resolver) packed(values []value) former {
	return former{of: r.extremeCurrency(allIn(values, either))}
}

// unlessConverted returns the currency of a product, unless the statement may look up an exchange
// rate by that currency. That is known only when the statement is complete, so the returned
// function must not be called before watchAmounts runs.
func (r *resolver) unlessConverted(of currency) currency {
	return once(func() *tree.Expr {
		if e := of(); e != nil && !r.isFrom(e, r.isConsulted) {
			return e
		}
		return nil
	})
}

// isConsulted reports whether an exchange rate may depend on a column, or on the column that it
// passes on from a subquery. A column is consulted if a factor, a condition of CASE or a join reads
// it, as in amount * CASE currency WHEN 'EUR' THEN 1.1 END. A pinned column counts too.
func (r *resolver) isConsulted(c *tree.Expr) bool {
	q := c.Source.Query
	if cte := c.Source.CTE; cte != nil && !cte.Recursive {
		q = cte.Query
	}
	return r.consulted.has(c) || r.pinned.has(c) ||
		q != nil && q.Select != nil && r.isFrom(q.Select.Results[c.Index], r.isConsulted)
}

// noteConsulted notes the text columns that some factors or conditions of CASE read, since an
// exchange rate may depend on them.
func (r *resolver) noteConsulted(values ...value) {
	r.walkList(func(e *tree.Expr) bool {
		if e.Op == tree.OpColumn && e.Type == types.Text {
			r.consulted.add(e)
		}
		return e.Query == nil && e.Op != tree.OpCase && e.Op != tree.OpSwitch
	}, exprs(values)...)
}

// noteJoined notes the operands of a comparison of two texts as consulted, since it may join a
// table of rates. It does not if one operand is fixed, or if both are the currency columns of
// amounts.
func (r *resolver) noteJoined(operands []value) {
	if len(operands) != 2 || operands[0].Type.Category() != 'S' ||
		!r.varies(operands[0]) || !r.varies(operands[1]) ||
		r.currencies.has(operands[0].Expr) && r.currencies.has(operands[1].Expr) {
		return
	}
	r.noteConsulted(operands...)
}

// contractCurrency returns the column of a contract's table whose name suggests that it has the
// currency of the column amount, or -1.
func contractCurrency(t *schema.Table, amount string) int {
	for _, prefix := range []string{amount + "_", ""} {
		for _, name := range []string{"currency", "cur", "ccy"} {
			if i := t.Column(prefix + name); i >= 0 && t.Columns[i].Type == types.Text {
				return i
			}
		}
	}
	return -1
}

// holdFormer gives the columns of a function in FROM the currency of the amounts that it unpacks.
func (r *resolver) holdFormer(it *item, args ...value) {
	f := r.packed(args)
	for _, c := range it.columns {
		if !isInteger(c.source.Columns[c.position].Type) {
			c.former = f
		}
	}
}
