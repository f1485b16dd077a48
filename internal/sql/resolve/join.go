package resolve

import (
	"slices"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
)

// join resolves a join, and adds the items of both its sides to the scope.
func (r *resolver) join(s *parse.Source, sc *scope) *tree.Source {
	j := &tree.Join{Kind: s.Join}
	if j.Kind == "CROSS" && !r.SQLiteTokens {
		j.Kind = "INNER" // only in SQLite does it fix the order
	}
	// The left side's items and columns begin at firstItem and first, and the right side's at
	// middleItem and middle.
	firstItem, first := len(sc.items), len(sc.columns)
	j.Left = r.source(s.Left, sc)
	middleItem, middle := len(sc.items), len(sc.columns)
	j.Right = r.source(s.Right, sc)
	if j.Kind == "RIGHT" || j.Kind == "FULL" {
		r.refuseLateral(j.Right, sc.items[firstItem:middleItem])
		r.extendWithNulls(sc.items[firstItem:middleItem])
	}
	if j.Kind == "LEFT" || j.Kind == "FULL" {
		r.extendWithNulls(sc.items[middleItem:])
	}
	sc.clause = clause{name: "JOIN conditions"}
	if s.Natural || s.Using != nil {
		columns := r.using(s, j, sc, sc.columns[first:middle], sc.columns[middle:])
		sc.columns = append(sc.columns[:first], columns...)
	}
	if s.On != nil {
		// In PostgreSQL, ON can name only the tables of its own join. SQLite also allows earlier
		// ones.
		if !r.LooseNames {
			sc.firstItem, sc.firstColumn = firstItem, first
		}
		j.On = r.filter(s.On, sc).Expr
		sc.firstItem, sc.firstColumn = 0, 0
	}
	if s.Alias != nil {
		// A join with an alias becomes one item, which replaces the items inside it.
		it := &item{}
		r.visit(s.Start, len(sc.columns)-first)
		for _, c := range sc.columns[first:] {
			it.columns = append(it.columns, new(*c))
		}
		sc.items, sc.columns = sc.items[:firstItem], sc.columns[:first]
		r.addItem(it, s, sc)
	}
	return &tree.Source{Join: j}
}

// extendWithNulls marks the items on the side of an outer join for which it can add a row of NULLs.
func (r *resolver) extendWithNulls(items []*item) {
	r.step(-1, len(items))
	for _, it := range items {
		it.nullable = true
	}
}

// refuseLateral refuses a reference to the left side of a RIGHT or FULL JOIN.
func (r *resolver) refuseLateral(right *tree.Source, left []*item) {
	r.walkSource(right, func(e *tree.Expr) bool {
		r.step(e.Offset, len(left))
		if e.Op == tree.OpColumn && slices.ContainsFunc(left, func(it *item) bool {
			return len(it.columns) > 0 && it.columns[0].source == e.Source
		}) {
			r.fail(stateReference, e.Offset,
				"the join must be INNER or LEFT for a LATERAL reference",
				"invalid reference to FROM-clause entry for table %.80q", e.Source.Alias)
		}
		return true
	})
}

// using resolves USING or NATURAL, and returns the columns of the join. PostgreSQL puts the merged
// columns first; SQLite leaves them in their places on the left.
func (r *resolver) using(
	s *parse.Source, j *tree.Join, sc *scope, left, right []*column,
) []*column {
	names := s.Using
	r.step(s.Start, len(left)+len(right))
	// NATURAL joins by all visible columns that both sides have.
	leftKeys, rightKeys := left, right
	if s.Natural {
		leftKeys, rightKeys = withoutHidden(left), withoutHidden(right)
		for _, c := range leftKeys {
			if r.findColumn(rightKeys, c.name, s.Start) != nil {
				names = append(names, parse.Ident{Text: c.name, Start: s.Right.Start})
			}
		}
	}
	var merged []*column
	var conditions []value
	// replaced maps each column that USING names to the column that takes its position, or to nil
	// if it is removed from there.
	replaced := map[*column]*column{}
	for _, name := range names {
		a, b := r.joinColumn(leftKeys, name), r.joinColumn(rightKeys, name)
		if _, twice := replaced[b]; twice && r.LooseNames {
			continue
		} else if twice {
			r.fail(stateDuplicateColumn, name.Start, "",
				"column name %.80q appears more than once in USING clause", name.Text)
		}
		x, y := r.use(a, name.Start), r.use(b, name.Start)
		conditions = append(conditions, r.compare("=", name.Start, x, y))
		sc.merged = append(sc.merged, [2]*tree.Expr{x.Expr, y.Expr})
		c := r.mergeColumns(j.Kind, a, x, y)
		if replaced[a], replaced[b] = nil, nil; r.LooseNames {
			replaced[a] = c
		} else {
			merged = append(merged, c)
		}
	}
	if conditions != nil {
		j.On = junction(tree.OpAnd, s.Start, conditions...).Expr
	}
	for _, c := range slices.Concat(left, right) {
		if other, found := replaced[c]; found {
			c = other
		}
		if c != nil {
			merged = append(merged, c)
		}
	}
	return merged
}

func withoutHidden(columns []*column) []*column {
	return slices.DeleteFunc(slices.Clone(columns), func(c *column) bool { return c.hidden })
}

// joinColumn returns the column of one side of a join that USING names.
func (r *resolver) joinColumn(columns []*column, name parse.Ident) *column {
	c := r.findColumn(columns, name.Text, name.Start)
	if c == nil {
		r.fail(stateNoColumn, name.Start, "",
			"USING (%.60s): both sides need a column of that name", name.Text)
	}
	return c
}

// mergeColumns returns the one column that USING makes of the values x and y. left is the column
// from which x was read.
func (r *resolver) mergeColumns(kind string, left *column, x, y value) *column {
	v, pair := x, []value{x, y}
	if kind == "RIGHT" {
		v = y
	}
	switch {
	case kind == "FULL":
		v = r.merge(pair, "JOIN/USING")
		v.Op, v.Args, v.currency = tree.OpCoalesce, exprs(pair), r.anyCurrency(pair)
	case !r.LooseTypes:
		t := r.common(pair, "JOIN/USING").Type
		if kind == "INNER" && x.Type != t && y.Type == t { // the side that needs no conversion
			v = y
		}
		v = r.force(v, t)
	}
	if v.Expr == x.Expr {
		return left
	}
	v = r.typed(v)
	return &column{name: left.name, hidden: left.hidden, facts: v.facts, expr: v.Expr}
}
