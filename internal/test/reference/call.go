package reference

import (
	"errors"
	"math"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// callSteps is the work of a call, apart from the length of its result.
const callSteps = 8

// newCall returns a call whose function has cached nothing, such as a pattern.
func (x *interpreter) newCall(e *tree.Expr) *types.Call {
	x.spend(callSteps)
	c := &types.Call{Env: x.env, Result: e.Type}
	for _, a := range e.Args {
		c.Args = append(c.Args, a.Type)
	}
	return c
}

// arguments computes the arguments of a call. needed is false if a NULL among them makes the call
// unnecessary.
func (x *interpreter) arguments(e *tree.Expr, f *frame) (args []types.Value, needed bool) {
	for _, a := range e.Args {
		switch {
		case a.Op == tree.OpRelabel && a.Name == tree.AsJSON:
			args = append(args, x.eval(unlabelled(a), f))
		case e.Func.Native != "": // which converts a value of any class itself
			args = append(args, unmarked(x.compute(a, f)))
		default:
			args = append(args, unmarked(x.eval(a, f)))
		}
	}
	return args, e.Func.Native != "" || e.Func.Flags&types.TakesNull != 0 ||
		!slices.ContainsFunc(args, types.Value.IsNull)
}

func unmarked(v types.Value) types.Value {
	if v.Class == types.String {
		return types.Str(v.Text)
	}
	return v
}

func (x *interpreter) returned(v types.Value, err error) types.Value {
	x.spend(len(v.Text) / smallUnits)
	check(x.Returned("function", err))
	if math.IsNaN(v.Float) {
		check(errors.New("the result is NaN"))
	}
	return v
}

func (x *interpreter) function(e *tree.Expr, f *frame) types.Value {
	switch name := e.Func.Native; {
	case e.Window != nil, e.Func.Rows != nil:
		for ; f != nil; f = f.outer {
			if c, ok := f.computed[e]; ok {
				return c.use()
			}
		}
		panic(abort{errUnsupported})
	case e.Aggregate != nil:
		return x.aggregate(e, f.groupOf(e).rows)
	case e.Func.Flags&types.Volatile != 0, e.Func.Scalar == nil && name == "":
		panic(abort{errUnsupported})
	case name == "min", name == "max":
		args, o := x.evalAll(e.Args, f), x.orderOf(e.Args...)
		if name == "max" && !slices.ContainsFunc(args, types.Value.IsNull) {
			return slices.MaxFunc(args, o.compare)
		}
		slices.Reverse(args) // of equal values, SQLite's min returns the last
		return slices.MinFunc(args, o.compare)
	}
	args, needed := x.arguments(e, f)
	if !needed {
		return null
	}
	scalar := e.Func.Scalar
	if e.Func.Native != "" {
		scalar = x.Native(e.Func.Native)
	}
	return x.returned(scalar(x.newCall(e), args))
}

// set returns the rows of a set-returning call.
func (x *interpreter) set(e *tree.Expr, f *frame) (rows []row) {
	args, needed := x.arguments(e, f)
	if !needed {
		return nil
	}
	next := must(e.Func.Rows(x.newCall(e), args))
	for values := must(next()); values != nil; values = must(next()) {
		x.spend(rowSteps)
		rows = append(rows, rowOf(values))
	}
	return rows
}

// expandSets runs the set-returning calls of a select list, the innermost first.
func (x *interpreter) expandSets(list []*tree.Expr, rows []*frame) []*frame {
	byDepth := map[int][]*tree.Expr{}
	var depthOf func(list []*tree.Expr) int
	depthOf = func(list []*tree.Expr) (deepest int) {
		for _, e := range list {
			x.spend(1)
			depth := depthOf(e.Args)
			if e.Op == tree.OpCall && e.Func.Rows != nil {
				byDepth[depth] = append(byDepth[depth], e)
				depth++
			}
			deepest = max(deepest, depth)
		}
		return deepest
	}
	for depth := range depthOf(list) {
		var more []*frame
		for _, f := range rows {
			more = append(more, x.sideBySide(byDepth[depth], f)...)
		}
		rows = more
	}
	return rows
}

func (x *interpreter) sideBySide(calls []*tree.Expr, f *frame) (rows []*frame) {
	padding := &frame{outer: f, computed: map[*tree.Expr]cell{}}
	for _, e := range calls {
		padding.computed[e] = cell{}
		for i, r := range x.set(e, f) {
			if len(r) > 1 {
				panic(abort{errUnsupported})
			}
			if i == len(rows) {
				rows = append(rows, &frame{outer: padding, computed: map[*tree.Expr]cell{}})
			}
			rows[i].computed[e] = r[0]
		}
	}
	return rows
}
