package vector

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// alternativesMax bounds the operands of an OR or an IN by which rows are joined.
const alternativesMax = 4

// Alternatives returns the conditions of which one holds wherever a join condition does: the
// operands of a short OR, the equalities of a short IN, or else the condition alone. The result for
// "a = b OR a IS NULL AND b IS NULL", which BI tools write, is "a IS b".
func Alternatives(e *tree.Expr) []*tree.Expr {
	if e.Op == tree.OpIn && len(e.Args) <= 1+alternativesMax {
		e = asOr(e)
	}
	if e.Op != tree.OpOr || len(e.Args) > alternativesMax {
		return []*tree.Expr{e}
	}
	for i, operand := range e.Args {
		if len(e.Args) == 2 && testsBothNull(e.Args[1-i], operand) {
			same := *operand
			same.Name = "IS"
			return []*tree.Expr{&same}
		}
	}
	return e.Args
}

// testsBothNull reports whether a condition is that both operands of an equality are NULL.
func testsBothNull(e, equality *tree.Expr) bool {
	isTested := func(operand *tree.Expr) bool {
		return slices.ContainsFunc(e.Args, func(test *tree.Expr) bool {
			return test.Op == tree.OpCompare && test.Name == "IS" && equal(test.Args[0], operand) &&
				test.Args[1].Op == tree.OpConst && test.Args[1].Value.IsNull()
		})
	}
	return equality.Op == tree.OpCompare && equality.Name == "=" &&
		e.Op == tree.OpAnd && len(e.Args) == 2 && all(equality.Args, isTested)
}

// withoutNulls returns for "a IS b" an equality that it implies, with a zero in place of NULL. It
// returns any other condition as it is.
func withoutNulls(e *tree.Expr) *tree.Expr {
	if e.Op != tree.OpCompare || e.Name != "IS" {
		return e
	}
	orZero := func(a *tree.Expr) *tree.Expr {
		zero := integer(a.Type, 0)
		if a.Type == types.Numeric || !isExact(a.Type) {
			zero.Value = types.Str("0")
		}
		return &tree.Expr{Op: tree.OpCoalesce, Type: a.Type, Args: []*tree.Expr{a, zero}}
	}
	return equation(orZero(e.Args[0]), orZero(e.Args[1]))
}
