package vector

import (
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Reports give amounts a sign by their side, in many spellings, such as CASE side WHEN 'D' THEN
// amount ELSE -amount END. This file recognizes them, so that their sums can use the integers of
// the blocks instead of a text for each amount.

func isCall(e *tree.Expr, name string, args int) bool {
	return e.Op == tree.OpCall && e.Func.Name == name && len(e.Args) == args
}

// factorOf returns 1 for an expression that is amount, -1 for its negation, and otherwise 0. It
// also recognizes products with a fixed 1 or -1.
func (w *worker) factorOf(e *tree.Expr) int64 {
	switch {
	case is(e, columns.Amount):
		return 1
	// An expression of another type, such as a float, is not computed from the units.
	case e.Type != types.Numeric:
	case isCall(e, "-", 1):
		return -w.factorOf(e.Args[0])
	case isCall(e, "*", 2):
		for i, a := range e.Args {
			if uses(a) == 0 {
				return map[string]int64{"1": 1, "-1": -1}[w.fixed(a).Text] * w.factorOf(e.Args[1-i])
			}
		}
	}
	return 0
}

// branches rewrites an expression as CASE WHEN condition THEN a ELSE b END, or returns three nils.
// It moves a cast, a negation, or a product with amount into the branches of a CASE. For example,
// amount * CASE WHEN c THEN 1 ELSE -1 END gives c, amount * 1 and amount * -1.
func branches(e *tree.Expr) (condition, a, b *tree.Expr) {
	at := 0
	// The first three cases are a CASE. The next three are a negation, a product with amount, and a
	// cast, which is a call with the name of its type. They go on below with the operand at, which
	// may be a CASE. That is the first operand, except in amount * CASE ….
	switch {
	case e.Op == tree.OpSwitch:
		return branches(asCase(e))
	case e.Op == tree.OpCase && len(e.Args) == 3:
		return e.Args[0], e.Args[1], e.Args[2]
	case e.Op == tree.OpCase && len(e.Args) > 3:
		return e.Args[0], e.Args[1], &tree.Expr{Op: tree.OpCase, Type: e.Type, Args: e.Args[2:]}
	case e.Type == types.Numeric && isCall(e, "-", 1):
	case isCall(e, "*", 2) && is(e.Args[0], columns.Amount):
		at = 1
	case isCall(e, "*", 2) && is(e.Args[1], columns.Amount), isCall(e, e.Type.Name(), 1):
	default:
		return nil, nil, nil
	}
	if condition, a, b = branches(e.Args[at]); condition == nil {
		return nil, nil, nil
	}
	with := func(operand *tree.Expr) *tree.Expr {
		c := *e
		c.Args = slices.Clone(e.Args)
		c.Args[at] = operand
		return &c
	}
	return condition, with(a), with(b)
}

// nonZero compiles the condition that a number is neither zero nor NULL.
func (w *worker) nonZero(e *tree.Expr) filter {
	if w.factorOf(e) != 0 {
		b := bound{w, columns.Amount, types.Numeric, types.Str("0"), outcomes("<>")}
		return b.byRange()
	}
	out := w.newRows()
	if condition, a, b := branches(e); condition != nil {
		keep, then, otherwise, zeros := w.filter(condition), w.nonZero(a), w.nonZero(b), w.newRows()
		return func(rows []row) []row {
			chosen := keep(rows)
			found := otherwise(without(zeros, rows, chosen))
			// The result is the rows that pass in either branch, in their original order: all rows
			// except those that are neither in found nor in then(chosen).
			return without(out, rows, without(zeros, without(zeros, rows, found), then(chosen)))
		}
	}
	value := w.scalar(e)
	return func(rows []row) []row {
		n := 0
		for _, r := range rows {
			v := value(r)
			out[n] = r
			n += oneIf(!types.IsZero(&v))
		}
		return out[:n]
	}
}
