package vector

import (
	"cmp"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Turnovers describes the sums of postings that a report needs: the debits and the credits of each
// account, by currency and period. A posting is one debit or credit of one account. The results of
// the functions below are cached by their argument.
type Turnovers struct {
	// From and To are the first and the last accounting date; either may be empty.
	From, To string
	// Wants selects accounts; nil selects all.
	Wants func(account string) bool
	// Together is set if all accounts are summed as one, whose name is NULL.
	Together bool
	// Period returns the date under which the postings of a date are summed, such as the first day
	// of its month.
	Period func(date string) string
}

// Fragment returns the plan of the sums, which corresponds to this query:
//
//	SELECT account, currency, side, Period(date), sum(amount), count(*) FROM postings
//	WHERE date BETWEEN From AND To AND Wants(account) GROUP BY 1, 2, 3, 4
func (t Turnovers) Fragment() *Fragment {
	source := &tree.Source{Table: &tree.Table{Name: "postings"}}
	column := func(name string, of types.Type) *tree.Expr {
		e := &tree.Expr{Op: tree.OpColumn, Type: of, Source: source, Index: len(source.Columns)}
		source.Columns = append(source.Columns, tree.Column{Name: name, Type: of})
		return e
	}
	account, date := column("account", types.Text), column("date", types.Date)
	bound := func(operator, day string) *tree.Expr {
		e := equation(date, &tree.Expr{Op: tree.OpConst, Type: types.Date, Value: types.Str(day)})
		e.Name = operator
		return e
	}
	period := callOf(types.Date, date, func(d string) types.Value { return types.Str(t.Period(d)) })
	f := &Fragment{
		Kind: Groups, source: source,
		conditions: []*tree.Expr{
			bound(">=", cmp.Or(t.From, "0001-01-01")), bound("<=", cmp.Or(t.To, "9999-12-31")),
		},
		keys: []*tree.Expr{
			account, column("currency", types.Text), column("side", types.Text), period,
		},
		aggregates: []*tree.Expr{{
			Op: tree.OpCall, Type: types.Numeric, Func: &types.Signature{Name: "sum"},
			Args: []*tree.Expr{column("amount", types.Numeric)}, Aggregate: &tree.Aggregate{},
		}, {
			Op: tree.OpCall, Type: types.Int8, Func: &types.Signature{Name: "count"},
			Aggregate: &tree.Aggregate{},
		}},
	}
	if t.Together {
		// This key is NULL for every row. Its argument is the currency, so that it is computed only
		// once for each currency.
		f.keys[0] = callOf(types.Text, f.keys[1], func(string) types.Value { return types.Value{} })
	}
	if t.Wants != nil {
		wants := func(name string) types.Value { return types.Boolean(t.Wants(name)) }
		f.conditions = append(f.conditions, callOf(types.Bool, account, wants))
	}
	return f
}

// callOf returns the call of a Go function with a text.
func callOf(result types.Type, argument *tree.Expr, f func(string) types.Value) *tree.Expr {
	call := func(_ *types.Call, args []types.Value) (types.Value, error) {
		return f(args[0].Text), nil
	}
	return &tree.Expr{
		Op: tree.OpCall, Type: result, Args: []*tree.Expr{argument},
		Func: &types.Signature{Result: result, Scalar: call},
	}
}
