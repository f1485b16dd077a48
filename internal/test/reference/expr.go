package reference

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

var null types.Value

// eval computes an expression, and requires the representation of its type.
func (x *interpreter) eval(e *tree.Expr, f *frame) types.Value {
	v := x.compute(e, f)
	// All releases describe a part of a blob as a text, and receipts have signed that column type.
	if v.Class == types.Blob && e.Op == tree.OpCall && strings.HasPrefix(e.Func.Native, "substr") {
		panic(abort{errUnsupported})
	}
	if !v.IsNull() && !represents(v, e.Type) {
		panic(abort{fmt.Errorf("%w: %+v as %s at %d", errRepresentation, v, e.Type, e.Offset)})
	}
	return v
}

func represents(v types.Value, t types.Type) bool {
	switch t {
	case types.Bool:
		return v.Class == types.Integer && (v.Int == 0 || v.Int == 1)
	case types.Int2, types.Int4, types.Int8, types.Time:
		return v.Class == types.Integer
	case types.Float4, types.Float8:
		return v.Class == types.Float
	case types.Bytea:
		return v.Class == types.Blob
	case types.Numeric, types.Text, types.Date, types.Timestamp, types.Timestamptz:
		return v.Class == types.String
	}
	return true
}

func (x *interpreter) evalAll(list []*tree.Expr, f *frame) []types.Value {
	values := make([]types.Value, len(list))
	for i, e := range list {
		values[i] = x.eval(e, f)
	}
	return values
}

func (x *interpreter) cells(list []*tree.Expr, f *frame) row {
	r := make(row, len(list))
	for i, e := range list {
		r[i] = try(func() types.Value { return x.eval(e, f) })
	}
	return r
}

func (x *interpreter) compute(e *tree.Expr, f *frame) types.Value {
	x.spend(1)
	switch e.Op {
	case tree.OpConst:
		return e.Value
	case tree.OpParam:
		return x.params[e.Index]
	case tree.OpColumn:
		r, ok := f.rowOf(e.Source)
		if !ok {
			panic(abort{errUnsupported})
		} else if r == nil {
			return null
		}
		return r[e.Index].use()
	case tree.OpOutput:
		return f.output[e.Index].use()
	case tree.OpGroupKey:
		return f.groupOf(e).keys[e.Index]
	case tree.OpGrouping:
		var bits int64
		for _, key := range e.Args {
			bits = 2*bits + types.Boolean(!slices.Contains(f.groupOf(key).set, key.Index)).Int
		}
		return types.Int(bits)
	case tree.OpCall:
		return x.function(e, f)
	case tree.OpRelabel, tree.OpCollate:
		return x.eval(e.Args[0], f)
	case tree.OpCompare:
		return x.orderOf(e.Args...).test(x.eval(e.Args[0], f), e.Name, x.eval(e.Args[1], f))
	case tree.OpAnd, tree.OpOr:
		return fold(e.Op == tree.OpOr, e.Args,
			func(a *tree.Expr) types.Value { return x.eval(a, f) })
	case tree.OpNot:
		return order{}.test(x.eval(e.Args[0], f), "=", types.Int(0))
	case tree.OpIn:
		v, o := x.eval(e.Args[0], f), x.orderOf(e.Args...)
		return fold(true, e.Args[1:],
			func(item *tree.Expr) types.Value { return o.test(v, "=", x.eval(item, f)) })
	case tree.OpCase, tree.OpSwitch:
		return x.choice(e, f)
	case tree.OpCoalesce:
		for _, a := range e.Args {
			if v := x.eval(a, f); !v.IsNull() {
				return v
			}
		}
		return null
	}
	return x.subquery(e, f)
}

func (f *frame) rowOf(s *tree.Source) (_ row, ok bool) {
	for ; f != nil; f = f.outer {
		for _, b := range f.bindings {
			if b.source == s {
				return b.row, true
			}
		}
	}
	return nil, false
}

func isTrue(v types.Value) bool { return v == types.Int(1) }

// fold is OR over some items if one true value decides, and otherwise AND.
func fold[T any](decides bool, items []T, test func(T) types.Value) types.Value {
	result := types.Boolean(!decides)
	for _, item := range items {
		if v := test(item); v.IsNull() {
			result = null
		} else if isTrue(v) == decides {
			return v
		}
	}
	return result
}

func (x *interpreter) choice(e *tree.Expr, f *frame) types.Value {
	parts, wanted, o := e.Args, types.Int(1), order{}
	if e.Op == tree.OpSwitch {
		compared := []*tree.Expr{parts[0]}
		for i := 1; i+1 < len(parts); i += 2 {
			compared = append(compared, parts[i])
		}
		parts, wanted, o = parts[1:], x.eval(parts[0], f), x.orderOf(compared...)
	}
	for ; len(parts) > 1; parts = parts[2:] {
		if isTrue(o.test(wanted, "=", x.eval(parts[0], f))) {
			return x.eval(parts[1], f)
		}
	}
	if len(parts) == 0 {
		return null
	}
	return x.eval(parts[0], f)
}

func (x *interpreter) subquery(e *tree.Expr, f *frame) types.Value {
	operands, rows := x.evalAll(e.Args, f), x.query(e.Query, f)
	switch {
	case e.Op == tree.OpExists:
		return types.Boolean(len(rows) > 0)
	case e.Op != tree.OpSubquery:
		return fold(e.Op == tree.OpAny, rows, func(r row) types.Value {
			return fold(false, positions(len(operands)), func(i int) types.Value {
				o := x.orderOf(e.Args[i], results(e.Query, i)[0])
				return o.test(operands[i], e.Name, r[i].use())
			})
		})
	case len(rows) == 0:
		return null
	case len(rows) > 1:
		check(errors.New("a scalar subquery has several rows"))
	}
	return rows[0][0].use()
}

func positions(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

func conjuncts(e *tree.Expr) (list []*tree.Expr) {
	if e == nil {
		return nil
	} else if e.Op != tree.OpAnd {
		return []*tree.Expr{e}
	}
	for _, a := range e.Args {
		list = append(list, conjuncts(a)...)
	}
	return list
}

// holds reports whether all conditions are true. The error of one counts only if the others are.
func (x *interpreter) holds(conditions []*tree.Expr, f *frame) bool {
	x.spend(1)
	var err error
	for _, e := range conditions {
		c := try(func() types.Value { return x.condition(e, f) })
		if c.err == nil && !isTrue(c.Value) {
			return false
		}
		err = cmp.Or(err, c.err)
	}
	check(err)
	return true
}
