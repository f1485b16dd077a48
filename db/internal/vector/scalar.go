package vector

import (
	"math"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// scalar computes an expression for a row of the chunk. The text of the value is valid until the
// next block is read.
type scalar func(r row) types.Value

// fixed computes an expression without columns. The row that it passes is not used.
func (w *worker) fixed(e *tree.Expr) types.Value { return w.operation(e, w.scalar)(0) }

// scalar compiles an expression. A part of it that reads one column with few values has its results
// cached by the value of that column.
func (w *worker) scalar(e *tree.Expr) scalar {
	if _, bare := columnOf(e); bare || !w.hasFewValues(e) {
		return w.direct(e, w.scalar)
	}
	compute := w.plain(e)
	var values []types.Value
	number := w.memoized(e, func(r row) uint32 {
		v, n := compute(r), len(values)
		w.take(len(v.Text))
		values = grown(w, values, n+1)
		values[n] = kept(v)
		return uint32(n)
	})
	out := w.newIDs()
	return func(r row) types.Value {
		number(everyRowOfChunk[r:r+1], out)
		return values[out[r]]
	}
}

// plain compiles an expression without any caching.
func (w *worker) plain(e *tree.Expr) scalar { return w.direct(e, w.plain) }

// direct is like operation, but computes a fixed expression only once, now.
func (w *worker) direct(e *tree.Expr, operand func(*tree.Expr) scalar) scalar {
	if uses(e) != 0 {
		return w.operation(e, operand)
	}
	v := w.fixed(e)
	return func(row) types.Value { return v }
}

// operation compiles the outermost operation of an expression. It compiles the operands with
// operand, which decides whether they are cached.
func (w *worker) operation(e *tree.Expr, operand func(*tree.Expr) scalar) scalar {
	switch {
	case e.Op == tree.OpConst:
		return func(row) types.Value { return e.Value }
	case e.Op == tree.OpParam:
		if e.Index >= len(w.host.Params) {
			check(errClass)
		}
		return func(row) types.Value { return w.host.Params[e.Index] }
	case e.Op == tree.OpSubquery:
		v, ok := w.host.Subqueries[e.Query]
		if !ok {
			check(errClass)
		}
		return func(row) types.Value { return v }
	case e.Op == tree.OpColumn:
		c, _ := columnOf(e)
		return w.column(c)
	case e.Op == tree.OpSwitch:
		return w.operation(asCase(e), operand)
	case e.Op == tree.OpIn && uses(e.Args[1:]...) == 0:
		return w.inFixedList(e, operand(e.Args[0]))
	case e.Op == tree.OpIn:
		return w.operation(asOr(e), operand)
	}
	args := make([]scalar, len(e.Args))
	for i, a := range e.Args {
		args[i] = operand(a)
	}
	switch e.Op {
	case tree.OpCall:
		return w.call(e, args)
	case tree.OpCompare:
		return w.comparison(e, args[0], args[1])
	case tree.OpAnd, tree.OpOr:
		return junction(args, e.Op == tree.OpOr)
	case tree.OpNot:
		return negation(args[0])
	case tree.OpCase:
		return choice(args)
	}
	return coalesce(args) // also for OpRelabel, which has one argument
}

// equation returns the expression a = b.
func equation(a, b *tree.Expr) *tree.Expr {
	return &tree.Expr{Op: tree.OpCompare, Type: types.Bool, Name: "=", Args: []*tree.Expr{a, b}}
}

// asCase rewrites CASE x WHEN a THEN … (OpSwitch) as CASE WHEN x = a THEN … (OpCase).
func asCase(e *tree.Expr) *tree.Expr {
	args := slices.Clone(e.Args[1:])
	for i := 0; i+1 < len(args); i += 2 {
		args[i] = equation(e.Args[0], args[i])
	}
	return &tree.Expr{Op: tree.OpCase, Type: e.Type, Args: args}
}

// asOr rewrites x IN (a, b) as x = a OR x = b.
func asOr(e *tree.Expr) *tree.Expr {
	or := &tree.Expr{Op: tree.OpOr, Type: types.Bool}
	for _, item := range e.Args[1:] {
		or.Args = append(or.Args, equation(e.Args[0], item))
	}
	return or
}

// call compiles the call of a function. It gives up if the function fails, or returns NaN or a text
// of more than chargeBytes bytes.
func (w *worker) call(e *tree.Expr, args []scalar) scalar {
	c := &types.Call{Env: &w.env, Result: e.Type}
	for _, a := range e.Args {
		c.Args = append(c.Args, a.Type)
	}
	// A strict function is not called with NULL, and gives NULL instead. A native handles NULL
	// itself.
	f, strict := e.Func.Scalar, e.Func.Flags&types.TakesNull == 0
	if e.Func.Native != "" {
		f, strict = w.host.Native(e.Func.Native), false
	}
	values := make([]types.Value, len(args))
	return func(r row) types.Value {
		null := false
		for i, a := range args {
			values[i] = a(r)
			null = null || values[i].IsNull()
		}
		if null && strict {
			return types.Value{}
		}
		v, err := f(c, values)
		if check(err); math.IsNaN(v.Float) || len(v.Text) > chargeBytes {
			check(errClass)
		}
		check(w.Work(1 + len(v.Text)))
		return v
	}
}

// outcomes returns whether a comparison holds if its left side is less, equal and greater.
func outcomes(operator string) [3]bool {
	switch operator {
	case "=", "IS":
		return [3]bool{false, true, false}
	case "<>", "IS NOT":
		return [3]bool{true, false, true}
	}
	// The remaining operators are <, <=, > and >=.
	return [3]bool{operator[0] == '<', len(operator) == 2, operator[0] == '>'}
}

func sign(order int) int { return max(-1, min(order, 1)) }

func (w *worker) comparison(e *tree.Expr, left, right scalar) scalar {
	t, holds, takesNull := e.Args[0].Type, outcomes(e.Name), e.Name[0] == 'I'
	return func(r row) types.Value {
		switch a, b := left(r), right(r); {
		case !a.IsNull() && !b.IsNull():
			return types.Boolean(holds[1+sign(w.compare(t, a, b))])
		// IS and IS NOT treat two NULLs as equal.
		case takesNull:
			return types.Boolean(holds[1] == (a.Class == b.Class))
		}
		return types.Value{}
	}
}

// inFixedList compiles IN with fixed values to a binary search. If the list has a NULL, a value
// that is not found gives NULL instead of false.
func (w *worker) inFixedList(e *tree.Expr, operand scalar) scalar {
	t, missing := e.Args[0].Type, types.Boolean(false)
	order := func(a, b types.Value) int { return w.compare(t, a, b) }
	var items []types.Value
	for _, item := range e.Args[1:] {
		if v := w.fixed(item); v.IsNull() {
			missing = v
		} else {
			w.take(2 * valueBytes)
			items = append(items, v)
		}
	}
	slices.SortFunc(items, order)
	return func(r row) types.Value {
		v := operand(r)
		if v.IsNull() {
			return v
		}
		if _, found := slices.BinarySearchFunc(items, v, order); found {
			return types.Boolean(true)
		}
		return missing
	}
}

// isTrue reports whether a condition holds. A boolean is an integer or NULL, and any other class
// gives up.
func isTrue(v types.Value) bool {
	if v.Class > types.Integer {
		check(errClass)
	}
	return v.Int != 0
}

// junction compiles OR if decides is true, and AND otherwise: one operand with that value decides
// the result. It computes all operands.
func junction(args []scalar, decides bool) scalar {
	return func(r row) types.Value {
		decided, unknown := false, false
		for _, a := range args {
			v := a(r)
			unknown = unknown || v.IsNull()
			decided = decided || !v.IsNull() && isTrue(v) == decides
		}
		if unknown && !decided {
			return types.Value{}
		}
		return types.Boolean(decided == decides)
	}
}

func negation(operand scalar) scalar {
	return func(r row) types.Value {
		v := operand(r)
		if v.IsNull() {
			return v
		}
		return types.Boolean(!isTrue(v))
	}
}

// choice compiles CASE. args has pairs of a condition and a result, and then the ELSE, if there is
// one.
func choice(args []scalar) scalar {
	return func(r row) types.Value {
		rest := args
		for ; len(rest) >= 2; rest = rest[2:] {
			if isTrue(rest[0](r)) {
				return rest[1](r)
			}
		}
		return coalesce(rest)(r)
	}
}

// coalesce compiles COALESCE, which is NULL without arguments.
func coalesce(args []scalar) scalar {
	if len(args) == 1 {
		return args[0]
	}
	return func(r row) (v types.Value) {
		for _, a := range args {
			if v = a(r); !v.IsNull() {
				break
			}
		}
		return v
	}
}
