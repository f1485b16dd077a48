package reference

import (
	"cmp"
	"slices"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A condition on the hidden column as_of also chooses the index at which a table is read.

// momentOf returns the table whose as_of an expression is, or nil.
func momentOf(e *tree.Expr) *tree.Source {
	e = unlabelled(e)
	if e.Op != tree.OpColumn || e.Source.Columns[e.Index].Name != schema.AsOfColumn {
		return nil
	}
	if e.Source.Table == nil {
		panic(abort{errUnsupported})
	}
	return e.Source
}

func namesMoment(e *tree.Expr) bool {
	return (e.Op == tree.OpIn || e.Op == tree.OpCompare && e.Name == "=") &&
		slices.ContainsFunc(e.Args, func(a *tree.Expr) bool { return momentOf(a) != nil })
}

// needsMoment reports whether a condition equates the as_of of a table in a FROM. A row of NULLs
// fails it, so that an outer join passes the index on as an inner join does.
func needsMoment(conditions []*tree.Expr, from *tree.Source) bool {
	f := &frame{bindings: missing(from)}
	return slices.ContainsFunc(conditions, func(e *tree.Expr) bool {
		return namesMoment(e) && slices.ContainsFunc(e.Args, func(a *tree.Expr) bool {
			_, ok := f.rowOf(momentOf(a))
			return ok
		})
	})
}

// moments returns the indexes that some conditions allow for a table, also through the tables that
// they equate with it. It returns nil for the present.
func (x *interpreter) moments(s *tree.Source, f *frame, conditions []*tree.Expr) []types.Value {
	equated := []*tree.Source{s}
	for n := 0; n < len(equated); n++ {
		if index := equated[n].AsOf; index != nil {
			return []types.Value{x.compute(index, f)}
		}
		for _, e := range conditions {
			var values []*tree.Expr
			switch {
			case !namesMoment(e):
				continue
			case momentOf(e.Args[0]) == equated[n]:
				values = e.Args[1:]
			case momentOf(e.Args[1]) == equated[n]:
				values = e.Args[:1]
			default:
				continue
			}
			other := momentOf(values[0])
			if _, known := f.rowOf(other); other == nil || known {
				return distinct(x, x.evalAll(values, f), func(v types.Value) []key {
					return []key{{Value: v, order: x.orderOf(values...)}}
				})
			}
			if !slices.Contains(equated, other) {
				equated = append(equated, other)
			}
		}
	}
	return nil
}

// condition is eval, but an index that chooses a table's state stands for the end of its batch.
func (x *interpreter) condition(e *tree.Expr, f *frame) types.Value {
	v := x.eval(e, f)
	if isTrue(v) || e.Op != tree.OpCompare || !namesMoment(e) ||
		cmp.Or(momentOf(e.Args[0]), momentOf(e.Args[1])).AsOf != nil {
		return v
	}
	end := func(i int) types.Value {
		return must(x.Native("batch_end")(&types.Call{Env: x.env}, x.evalAll(e.Args[i:i+1], f)))
	}
	return x.orderOf(e.Args...).test(end(0), "=", end(1))
}
