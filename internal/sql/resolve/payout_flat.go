package resolve

import (
	"slices"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A flat amount, such as a fee of 0.30 for each sale or count(*) * 0.30, takes nothing from the
// amount of a row. It pays for the row itself, so a join that repeats the row doubles it all the
// same. This file gives such amounts their uses.

// counting is a flat use that enters an aggregate. It is checked only if the result of the
// aggregate becomes a payment, because a query may well count the tags of a sale for a condition.
type counting struct {
	call *tree.Expr
	use  use
}

// isFlat reports whether only conditions make an expression depend on its row.
func (t *tracer) isFlat(e *tree.Expr) bool {
	flat := true
	t.walk(e, func(part *tree.Expr) bool {
		if part.Type == types.Bool {
			return false
		}
		flat = flat && !variesByRow(part) && part.Query == nil && part.Op != tree.OpGroupKey
		return flat
	})
	return flat
}

// ofFlatResult returns the use of a result that is a flat amount. The amount is a part of the key,
// so that two different fees for one sale are no repetition.
func (t *tracer) ofFlatResult(e *tree.Expr, in *tree.Select) []use {
	if in.Grouped || !t.isFlat(e) {
		return nil
	}
	u := t.flatUse(e, in, true)
	if u.key.Op == tree.OpConst {
		return nil
	}
	u.key = t.bothKeys(u.key, t.keyOf("", e))
	return []use{u}
}

// ofCounted returns the use of each row that a count, or a sum of a flat amount, adds up.
func (t *tracer) ofCounted(call *tree.Expr, in *tree.Select) []use {
	each := constant(types.Int8, types.Int(1), -1)
	switch {
	case call.Func.Name != "count":
		each = plain(call.Args[0])
	case len(call.Args) > 0: // such a count leaves out NULL
		each = node(tree.OpCase, each.Type, -1,
			isNull(plain(call.Args[0])), null(each.Type, -1), each)
	}
	return []use{t.flatUse(each.Expr, in, false)}
}

// flatUse returns the use of a flat amount for each combination of the joined rows of the history.
// So a sale may not count once for each of its tags, but an account may count once for each of its
// sales. Without such rows, orState takes the rows of the state, as for a fee for each account.
// Without any, the key is the constant NULL.
func (t *tracer) flatUse(amount *tree.Expr, in *tree.Select, orState bool) use {
	rows := t.rowsWithAmounts(in.From, in, false)
	if rows == nil && orState {
		rows = t.rowsWithAmounts(in.From, in, true)
	}
	zero := constant(types.Numeric, types.Str("0"), -1).Expr
	flat := useOfRow(null(types.Text, -1).Expr, zero, nil)
	flat.part, flat.flat = constant(types.Numeric, types.Str("1"), -1).Expr, true
	// The part shows which rows pay nothing. An amount that is still a text pays for each row.
	if amount.Type.Category() == 'N' {
		flat.part = t.force(plain(amount), types.Numeric).Expr
	}
	for i, u := range rows {
		flat.mayRepeat = flat.mayRepeat || u.mayRepeat
		if i == 0 {
			flat.key = u.key
		} else {
			flat.key = t.bothKeys(flat.key, u.key)
		}
	}
	return flat
}

// rowsWithAmounts returns the uses of the first amount of each table or subquery of a join. It
// leaves out the tables of the state, such as accounts, unless withState is set.
func (t *tracer) rowsWithAmounts(s *tree.Source, in *tree.Select, withState bool) []use {
	switch {
	case s == nil || !withState && isOfState(s):
		return nil
	case s.Join != nil:
		return slices.Concat(t.rowsWithAmounts(s.Join.Left, in, withState),
			t.rowsWithAmounts(s.Join.Right, in, withState))
	}
	for i, c := range s.Columns {
		if c.Type != types.Numeric || c.Hidden {
			continue
		}
		if uses := t.usesOf(columnOf(s, i, -1), in); uses != nil {
			return uses
		}
	}
	return nil
}

// isOfState reports whether a source is a table of the ledger whose rows are not of the log.
func isOfState(s *tree.Source) bool {
	if s.Table == nil {
		return false
	}
	table := schema.Ledger(s.Table.Name)
	return table != nil && table.Column("log_index") < 0
}

// withoutFlat returns the uses that take an amount from their row.
func withoutFlat(uses []use) []use {
	return slices.DeleteFunc(slices.Clone(uses), func(u use) bool { return u.flat })
}
