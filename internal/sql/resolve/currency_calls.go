package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// callCurrency returns the currency of the result of a call, and notes an addition of two amounts
// for watchAmounts.
//
// A multiplication or division may be a currency exchange. So its result has a certain currency
// only if the factor is a sign (see isSign), as in amount * -1. The constant 1 does not count,
// because amount * 1 is the way to turn the checks off.
func (r *resolver) callCurrency(call *tree.Expr, args []value) currency {
	switch name := call.Func.Name; {
	case name == "balance" && len(args) == 3:
		// The third argument of balance(account, index, currency) is the currency.
		return func() *tree.Expr { return args[2].Expr }
	case name == "balance":
		return once(func() *tree.Expr {
			return apply(balanceCurrency, types.Text, -1, args...).Expr
		})
	case (name == "min" || name == "max") && len(args) > 1:
		r.noteAmounts(plain(call), args)
		return r.extremeCurrency(args)
	// The remaining cases are for binary operators.
	case len(args) != 2:
	case name == "*", name == "mul", name == "/", name == "div":
		for i, a := range args {
			if a.currency != nil && (i == 0 || name == "*" || name == "mul") &&
				signOf(args[1-i].Expr) != "1" && r.isSign(args[1-i].Expr) {
				return a.currency
			}
		}
	case name == "%", name == "mod":
		return args[0].currency
	case name == "+", name == "-", name == "add", name == "sub":
		if args[0].currency != nil && args[1].currency != nil {
			r.noteAmounts(plain(call), args)
			return once(func() *tree.Expr { return r.additionCurrency(args) })
		}
	}
	if call.Func.Flags&types.KeepsCurrency != 0 {
		return r.anyCurrency(args)
	}
	return nil
}

// balanceCurrency takes the arguments of a call of balance that names no currency, and returns the
// currency of that balance.
var balanceCurrency = &types.Signature{
	Name: "balance", Native: "balance_currency", Args: []types.Type{types.Text, types.Int8},
	Result: types.Text, Flags: types.ReadsLedger,
}

// signOf returns "1", "-1" or "0" for such a constant, and otherwise "". NULL counts as zero.
func signOf(e *tree.Expr) string {
	v := e.Value
	if strings.Contains(v.Text, ".") {
		v.Text = strings.TrimSuffix(strings.TrimRight(v.Text, "0"), ".")
	}
	switch {
	case e.Op != tree.OpConst:
	case v.Int == 1, v.Float == 1, v.Text == "1":
		return "1"
	case v.Int == -1, v.Float == -1, v.Text == "-1":
		return "-1"
	case types.IsZero(&v):
		return "0"
	}
	return ""
}

// isSign reports whether an expression can only be 1, -1, 0 or NULL, and so is no exchange rate.
func (r *resolver) isSign(e *tree.Expr) bool {
	if r.step(e.Offset, 1); e.Type == types.Bool {
		return true
	}
	switch e.Op {
	case tree.OpConst:
		return signOf(e) != ""
	case tree.OpRelabel, tree.OpCoalesce:
		return r.areSigns(e.Args)
	case tree.OpCase, tree.OpSwitch:
		last := len(e.Args) - 1
		// The arguments end with a condition and a result for each WHEN, and then the ELSE.
		for i := last - 1; i > 0; i -= 2 {
			if !r.isSign(e.Args[i]) {
				return false
			}
		}
		return r.isSign(e.Args[last])
	case tree.OpCall:
		name := e.Func.Name
		// A product, a negation or a cast of signs is a sign. A cast is named after its type.
		return name == "sign" || (name == "*" || name == "mul" || len(e.Args) == 1 &&
			(name == "-" || name == "+" || name == "neg" || name == e.Type.Name())) &&
			r.areSigns(e.Args)
	case tree.OpColumn:
		if c := e.Source.CTE; c != nil {
			return !c.Recursive && r.isSignColumn(c.Query, e.Index)
		}
		return r.isSignColumn(e.Source.Query, e.Index)
	}
	return false
}

func (r *resolver) areSigns(list []*tree.Expr) bool {
	return !slices.ContainsFunc(list, func(e *tree.Expr) bool { return !r.isSign(e) })
}

// isSignColumn reports whether column i of a query, which may be nil, has only signs.
func (r *resolver) isSignColumn(q *tree.Query, i int) bool {
	switch {
	case q == nil:
		return false
	case q.Select != nil:
		return r.isSign(q.Select.Results[i])
	case q.SetOp != nil:
		return r.isSignColumn(q.SetOp.Left, i) && r.isSignColumn(q.SetOp.Right, i)
	}
	return !slices.ContainsFunc(q.Values, func(row []*tree.Expr) bool { return !r.isSign(row[i]) })
}

// The names of the functions that compute the currency of an addition.
const (
	unlessZeroName = types.CurrencyUnlessZero
	bothName       = "currency of both"
)

func isCallOf(e *tree.Expr, name string) bool {
	return e != nil && e.Op == tree.OpCall && e.Func.Name == name
}

// unlessZero returns the currency of a value, which must be known, or NULL where the value is zero.
func (r *resolver) unlessZero(v value) value {
	of := v.currency()
	if isCallOf(of, bothName) && isAddition(v.Expr) {
		return plain(of) // it already ignores the terms that are zero
	}
	return r.scalar(unlessZeroName, func(_ *types.Call, args []types.Value) (types.Value, error) {
		if types.IsZero(&args[0]) {
			return types.Value{}, nil
		}
		return args[1], nil
	}, 0, types.Text, -1, v, plain(of))
}

// additionCurrency returns the currency of a sum of values, which may be types.MixedCurrency.
func (r *resolver) additionCurrency(args []value) *tree.Expr {
	only, several := r.onlyCurrency(args)
	if !several {
		return only
	}
	var terms []value
	for _, v := range args {
		if v.currency.get() != nil {
			terms = append(terms, r.unlessZero(v))
		}
	}
	for ; len(terms) > 1; terms = terms[2:] { // pair by pair, so that the tree stays shallow
		terms = append(terms, r.both(terms[0], terms[1]))
	}
	return terms[0].Expr
}

// both returns the currency of a sum of amounts in two currencies.
func (r *resolver) both(a, b value) value {
	return r.scalar(bothName, func(_ *types.Call, args []types.Value) (types.Value, error) {
		return bothCurrencies(args[0], args[1]), nil
	}, types.TakesNull, types.Text, -1, a, b)
}

// bothCurrencies combines two currencies, of which NULL means none. If they differ, the result is a
// mixed currency, a text such as "EUR and USD". One that is mixed already is passed on.
func bothCurrencies(x, y types.Value) types.Value {
	switch a, b := x.Text, y.Text; {
	case b == "", a == b, types.IsMixedCurrency(a):
		return x
	case a == "", types.IsMixedCurrency(b):
		return y
	default:
		return types.Str(types.MixedCurrency(a, b))
	}
}

func isAddition(e *tree.Expr) bool { return isCallOf(e, "+") || isCallOf(e, "-") }
