package emit

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// siteKey makes equal calls one site, so that SQLite sees that they are equal. Calls with different
// constants stay apart, because a site caches what it compiled from them.
type siteKey struct {
	f                          *types.Signature
	result                     types.Type
	args                       string
	distinct, currency, moving bool
}

// site returns the name of a scalar or aggregate site.
func (w *writer) site(s Site, args []*tree.Expr) string {
	var b strings.Builder
	for _, a := range args {
		b.WriteString(itoa(int(a.Type)))
		if a = bare(a); a.Op == tree.OpConst || a.Op == tree.OpParam {
			b.WriteString(":" + itoa(a.Index) + ":" + w.spend(a.Value.Text))
		}
		b.WriteByte(0)
	}
	key := siteKey{s.Func, s.Result, b.String(), s.Distinct, s.Currency, s.Moving}
	if n, ok := w.sites[key]; ok {
		return w.program.Sites[n].Name
	}
	n := len(w.program.Sites)
	switch {
	case s.Func.Aggregate != nil:
		s.Name = aggregatePrefix + itoa(n)
	case s.Func.Flags&types.Volatile != 0:
		s.Name = volatilePrefix + itoa(n)
	default:
		s.Name = scalarPrefix + itoa(n)
	}
	if w.sites == nil {
		w.sites = map[siteKey]int{}
	}
	s.Args = typesOf(args)
	w.sites[key], w.program.Sites = n, append(w.program.Sites, s)
	return s.Name
}

// helper writes a call of a function that does not look at the types of its arguments.
func (w *writer) helper(f *types.Signature, args ...string) string {
	return w.site(Site{Func: f, Result: f.Result}, nil) + "(" + commas(args) + ")"
}

func (w *writer) call(e *tree.Expr) string {
	if choice := w.byMonthLengths(e); choice != nil {
		return w.expr(choice)
	}
	f := e.Func
	if f.Flags&types.Volatile != 0 {
		w.volatiles++
	}
	w.collates = w.collates || f.Native == "hopper"
	checkArgs(e.Offset, len(e.Args))
	switch {
	case f.Native != "" && f.Role == types.WindowRole:
		return w.windowFunction(e)
	case f.Aggregate != nil, f.Native != "" && f.Role == types.AggregateRole:
		return w.aggregate(e)
	case f.Native != "":
		return native(f.Native, w.nativeArgs(e))
	case f.Scalar == nil:
		fail(e.Offset, types.Unsupported("%s in this place", f.Name))
	}
	return w.site(Site{Func: f, Result: e.Type}, e.Args) + "(" + commas(w.exprs(e.Args)) + ")"
}

func checkArgs(offset, n int) {
	if n >= ArgsMax {
		fail(offset, types.Errorf("54023", "cannot pass more than %d arguments to a function",
			ArgsMax-1))
	}
}

// native writes a call of a function or an operator of the executor.
func native(name string, args []string) string {
	switch {
	case name[0] >= 'a' && name[0] <= 'z':
		return quoteName(name) + "(" + commas(args) + ")"
	case strings.HasPrefix(name, "AS "):
		return "CAST(" + args[0] + " " + name + ")"
	case len(args) == 1:
		return "(" + name + " " + args[0] + ")"
	}
	return "(" + strings.Join(args, " "+name+" ") + ")"
}

func (w *writer) nativeArgs(e *tree.Expr) []string {
	f := e.Func
	if f.Native == "min" || f.Native == "max" {
		return w.compared(e.Args...)
	}
	texts := make([]string, len(e.Args))
	for i, a := range NativeOperands(e) {
		if e.Aggregate != nil && e.Aggregate.Distinct {
			texts[i] = w.collated(a)
		} else {
			texts[i] = w.expr(a)
		}
	}
	return texts
}

// NativeOperands returns what the call of a native function passes to it.
func NativeOperands(e *tree.Expr) []*tree.Expr {
	f, args := e.Func, slices.Clone(e.Args)
	for i, a := range args {
		declared := f.Args[min(i, len(f.Args)-1)]
		if (declared == types.Any || declared == types.AnyNonArray) && f.Native != "count" {
			args[i] = shown(a)
		}
	}
	return args
}

// NativeQuery returns a statement that calls a native function with its n parameters.
func NativeQuery(name string, n int) string {
	args := make([]string, n)
	for i := range args {
		args[i] = "?" + itoa(i+1)
	}
	return "SELECT " + native(name, args)
}

// shown returns a value as a result shows it, for a native function that takes any type.
func shown(e *tree.Expr) *tree.Expr {
	if types.ShownAsStored(e.Type) || isLedgerColumn(e) {
		return e
	}
	return &tree.Expr{Op: tree.OpCall, Type: types.Text, Func: show, Args: []*tree.Expr{e}}
}

func (w *writer) aggregate(e *tree.Expr) string {
	var a tree.Aggregate
	if e.Aggregate != nil {
		a = *e.Aggregate
	}
	if e.Window != nil && (a.Distinct || len(a.Order) > 0) {
		fail(e.Offset, types.Unsupported("DISTINCT or ORDER BY in a window function"))
	}
	var text string
	if e.Func.Native != "" {
		text = w.nativeAggregate(e, &a)
	} else {
		text = w.siteAggregate(e, &a)
	}
	var filters []string
	if e.Window == nil {
		if w.aggregates++; w.filter != "" {
			filters = append(filters, w.filter)
		}
	}
	if a.Filter != nil {
		filters = append(filters, w.expr(a.Filter))
	}
	if filters != nil {
		text += " FILTER (WHERE " + strings.Join(filters, " AND ") + ")"
	}
	if e.Window != nil {
		text += w.over(e)
	}
	if a.Compares {
		return w.helper(unmixedOrder, text)
	} else if a.Currency != nil {
		return w.helper(unmixedSum, text)
	}
	return text
}

// unmixedSum refuses a sum of several currencies. The aggregate itself cannot, because SQLite also
// computes it for the groups that HAVING or CASE leaves out.
var unmixedSum = &types.Signature{
	Name: "sum", Result: types.Dynamic,
	Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
		if args[0].Class == types.Blob {
			return types.Value{}, types.MixedCurrencyError(strings.Clone(args[0].Text),
				"GROUP BY currency")
		}
		return args[0], nil
	},
}

// unmixedOrder warns of such a sum that only checks the amounts that another aggregate compares.
var unmixedOrder = &types.Signature{
	Name: "sum", Result: types.Dynamic,
	Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
		if args[0].Class == types.Blob {
			c.Doubts.Warn(types.MixedCurrencyWarning(args[0].Text, "compared"))
		}
		return types.Value{}, nil
	},
}

func (w *writer) nativeAggregate(e *tree.Expr, a *tree.Aggregate) string {
	args := commas(w.nativeArgs(e))
	if a.Distinct {
		if len(e.Args) != 1 {
			fail(e.Offset, types.Unsupported("%s(DISTINCT …) with %d arguments", e.Func.Name,
				len(e.Args)))
		}
		args = "DISTINCT " + args
	}
	return e.Func.Native + "(" + args + w.orderBy(a.Order) + ")"
}

// siteAggregate writes the call of an aggregate in Go. As in PostgreSQL, DISTINCT sorts the rows.
func (w *writer) siteAggregate(e *tree.Expr, a *tree.Aggregate) string {
	args, order := w.exprs(e.Args), slices.Clip(a.Order)
	if a.Distinct {
		for _, arg := range e.Args {
			order = append(order, tree.Order{Expr: arg, NullsFirst: w.env.Profile.NullsFirst})
		}
	}
	if a.Currency != nil {
		args = append(args, w.expr(a.Currency))
	}
	moving := e.Window != nil && e.Window.Units != "" && e.Window.From.Words != unboundedPreceding
	name := w.site(Site{
		Func: e.Func, Result: e.Type, Distinct: a.Distinct, Currency: a.Currency != nil,
		Moving: moving,
	}, e.Args)
	return name + "(" + commas(args) + w.orderBy(order) + ")"
}
