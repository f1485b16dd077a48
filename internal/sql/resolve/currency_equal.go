package resolve

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// GROUP BY, PARTITION BY, DISTINCT and set operations treat 100 USD and 100 JPY as equal. This file
// warns where they do, and where an aggregate reads several currencies but cannot refuse them.

const takenAsEqual = "taken as equal"

// merge is a DISTINCT or a set operation, which keeps one of equal rows. The rows come from its
// operands.
type merge struct {
	rel      *relation
	operands []*relation
}

// noteKey notes a key by which a scope finds equal rows, such as one of GROUP BY, if it is an
// amount. watchEqual and watchGroups look it up later.
func (r *resolver) noteKey(v value, sc *scope) {
	if amount := v.in(ofKey); hasCurrency(amount) {
		r.equalKeys[v.Expr] = meeting{amounts: []value{amount}, scope: sc}
	}
}

// watchEqual watches the first amount among the keys of PARTITION BY or DISTINCT ON whose currency
// is neither pinned nor a key itself.
func (r *resolver) watchEqual(keys []*tree.Expr) {
	for i, key := range keys {
		m, ok := r.equalKeys[key]
		if !ok || !r.affords(m.amounts[0], node(tree.OpAnd, types.Bool, -1, plains(keys)...)) {
			continue
		}
		of := r.inSets(m, m.amounts[0].currency())
		if of != nil && !r.isFrom(of, r.pinned.has) && r.position(keys, of) < 0 {
			keys[i] = r.watcher(takenAsEqual)(key, of, keys...)
			return
		}
	}
}

func plains(list []*tree.Expr) []value {
	values := make([]value, len(list))
	for i, e := range list {
		values[i] = plain(e)
	}
	return values
}

// watchMerges watches each DISTINCT, and each set operation but UNION ALL and a recursive UNION.
// The watch of an outer one covers the ones nested in it.
func (r *resolver) watchMerges() {
	within := map[*relation]bool{}
	for _, m := range slices.Backward(r.merges) {
		if !within[m.rel] && !m.rel.recursive {
			r.watchMerge(m.rel, r.leavesOf(m.operands, within))
		}
	}
}

// leavesOf returns the SELECTs and VALUES that some operands consist of, and marks each relation
// that it passes in seen. It leaves out a SELECT with a set-returning call.
func (r *resolver) leavesOf(operands []*relation, seen map[*relation]bool) (leaves []*relation) {
	for _, rel := range operands {
		r.step(-1, 1)
		if seen[rel] = true; rel.left != nil {
			leaves = append(leaves, r.leavesOf([]*relation{rel.left, rel.right}, seen)...)
		} else if rel.scope == nil || rel.scope.calls.sets == 0 { // a key would repeat the call
			leaves = append(leaves, rel)
		}
	}
	return leaves
}

// watchMerge watches the first column of amounts whose currency is not also a column. One watcher
// wraps that column in all leaves, with the row as its keys, up to watchKeysMax columns. So it
// warns if two rows are equal although their currencies differ.
func (r *resolver) watchMerge(rel *relation, leaves []*relation) {
	width := len(rel.outputs)
	for i, o := range rel.outputs {
		if ofKey(o.value) == nil || r.shownCurrency(rel, i, ofKey) >= 0 {
			continue
		}
		watch := r.watcher(takenAsEqual)
		for _, leaf := range leaves {
			r.watchColumn(leaf, i, ofKey, func(row []*tree.Expr, of *tree.Expr) *tree.Expr {
				// A pinned currency suffices only for a DISTINCT. The operands of a set operation
				// may be pinned to different currencies.
				if leaf == rel && r.isFrom(of, r.pinned.has) || !r.affords(plains(row)...) {
					return row[i]
				}
				return watch(row[i], of, row[:width]...)
			})
		}
		return
	}
}

// watchGroups adds a condition to HAVING for each amount that a SELECT groups by, unless
// mixedInGroup finds that no check is needed or possible. The condition warns of mixed currencies.
// It finds them with aggregates, so that the groups can still be computed from column blocks.
func (r *resolver) watchGroups(s *tree.Select) {
	for i, key := range s.GroupBy {
		m, ok := r.equalKeys[key]
		if !ok {
			continue
		}
		of := r.mixedInGroup(m, &tree.Expr{Aggregate: &tree.Aggregate{}, Owner: s.ID})
		if of == nil {
			continue
		}
		// With grouping sets, warn only in the sets that have this key, for which GROUPING(key) is
		// 0. The other sets do not take amounts as equal.
		if s.Sets != nil {
			at := plain(groupKey(s.ID, i, key))
			has := comparison("=", -1, node(tree.OpGrouping, types.Int8, -1, at),
				constant(types.Int8, types.Int(0), -1))
			of = node(tree.OpCase, types.Text, -1, has, plain(of), null(types.Text, -1)).Expr
		}
		warns := r.warningOfMixed(boolean(true, -1), of, takenAsEqual)
		s.Having = junction(tree.OpAnd, -1, append(conjuncts(nil, s.Having), warns)...).Expr
	}
}

// watchAggregate makes an aggregate warn if the amounts that it reads have several currencies.
func (r *resolver) watchAggregate(call *tree.Expr, m meeting) {
	done := "compared"
	if call.Func.Flags&types.OneCurrency != 0 {
		done = "added up"
	}
	if of := r.mixedInGroup(m, call); of != nil {
		*call = *r.warningOfMixed(plain(new(*call)), of, done).Expr
	}
}

// mixedInGroup returns an expression for the currency of the amounts in a group, which may be
// types.MixedCurrency. like is the call of an aggregate, and the group consists of the rows that it
// reads. The result is nil if no check is needed or possible.
func (r *resolver) mixedInGroup(m meeting, like *tree.Expr) *tree.Expr {
	amount, sc := m.amounts[0], m.scope
	if !r.affords(amount) {
		return nil
	}
	switch of, w := amount.currency(), like.Window; {
	case of == nil, r.isFrom(of, r.pinned.has), r.level(of, sc) != sc,
		w != nil && !r.isGrouped(sc, of):
		// The currency is unknown, is pinned to one value, belongs to an outer query, or is not
		// available to the window.
		return nil
	case of.Op != tree.OpColumn: // a computed currency may be mixed within one row
	case w == nil && !sc.hasSets && r.isGrouped(sc, of),
		w != nil && r.position(w.Partition, of) >= 0:
		// The currency is a key of the group or partition, so it cannot differ.
		return nil
	}
	return r.inSets(m, r.currencyOfAll(like, amount))
}

// warningOfMixed wraps v in a function that warns if the currency of is mixed. done says what
// happened to the amounts, such as "compared".
func (r *resolver) warningOfMixed(v value, of *tree.Expr, done string) value {
	warn := func(c *types.Call, args []types.Value) (types.Value, error) {
		if types.IsMixedCurrency(args[1].Text) {
			warnOfCurrencies(c, args[1].Text, done)
		}
		return args[0], nil
	}
	return r.scalar("always "+done, warn, types.TakesNull, v.Type, v.Offset, v, plain(of))
}
