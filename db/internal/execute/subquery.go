package execute

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// subquery compiles an expression with a subquery. The copies of a pushed condition share one
// compiled subquery if they compare alike: within the whole statement if it is uncorrelated, so
// that it runs once, and otherwise within one SELECT.
func (c *compiler) subquery(e *tree.Expr) eval {
	all := &c.uncorrelated
	if c.queryFacts(e.Query).isCorrelated() {
		all = &c.level.subqueries
	}
	if *all == nil {
		*all = map[*tree.Query]*compiled{}
	}
	operands, s := c.exprs(e.Args), (*all)[e.Query]
	if s == nil || !c.comparesAlike(e, s.expr) {
		s = &compiled{expr: e, operands: make([]value, len(e.Args))}
		s.eval = c.newSubquery(s)
		(*all)[e.Query] = s
	}
	return func() value {
		fill(s.operands, operands)
		return s.eval()
	}
}

// compiled is a compiled expression with a subquery. The caller stores the values that are compared
// with the subquery in operands, and then calls eval.
type compiled struct {
	expr     *tree.Expr
	operands []value
	eval     eval
	// members has the rows of an uncorrelated IN once hash has run. Both may be nil.
	members *hashTable
	hash    eval
	// merge is the merge that reads the only table of an EXISTS. It may be nil.
	merge *merge
}

// comparesAlike reports whether two expressions compare their operands with a subquery in the same
// way, so that they can share its compiled form.
func (c *compiler) comparesAlike(x, y *tree.Expr) bool {
	return x.Op == y.Op && x.Name == y.Name && slices.EqualFunc(x.Args, y.Args,
		func(a, b *tree.Expr) bool {
			return a.Type == b.Type && c.collationName(a) == c.collationName(b)
		})
}

func (c *compiler) newSubquery(s *compiled) eval {
	e, f := s.expr, c.queryFacts(s.expr.Query)
	heading := "SUBQUERY"
	if f.isCorrelated() {
		heading = "CORRELATED SUBQUERY"
	}
	defer c.nestQuery(e.Query, heading)()
	// A subquery gives one value, so its many rows do not make the statement's result long.
	defer func(long bool) { c.long = long }(c.long)
	switch {
	case e.Op == tree.OpSubquery:
		return c.cached(f, c.scalarSubquery(e.Query))
	case e.Op == tree.OpExists:
		// The consumer stops at the first row, so run returns false if there is a row.
		c.lastMerge = nil
		run := c.inner(e.Query, nil, func() bool { return false })
		if m, q := c.lastMerge, e.Query.Select; m != nil && q != nil && m.side.source == q.From {
			s.merge = m
		}
		return c.cached(f, func() value { return boolean(!run()) })
	case e.Op == tree.OpAny && e.Name == "=":
		return c.membership(s)
	case e.Op == tree.OpAll && e.Name == "<>":
		return negation(c.membership(s))
	case len(e.Args) > 1:
		failAt(e.Offset, types.Unsupported("this comparison with a subquery"))
	}
	return c.quantified(e, &s.operands[0])
}

// inner compiles a query that puts its first columns into a row, and runs once unless it is
// correlated.
func (c *compiler) inner(q *tree.Query, row []value, next step) step {
	defer c.repeating(false)()
	out := make([]*value, len(q.Columns))
	copy(out, slotsIn(row))
	a := c.actuals[q]
	return a.timing(c.query(q, out, pushdown{}, a.counting(next)))
}

// repeating sets compiler.repeated until restore is called.
func (c *compiler) repeating(repeated bool) (restore func()) {
	repeated, c.repeated = c.repeated, repeated
	return func() { c.repeated = repeated }
}

func (c *compiler) scalarSubquery(q *tree.Query) eval {
	var result value
	row, found := make([]value, 1), false
	run := c.inner(q, row, func() bool {
		if found {
			err := types.Errorf("21000",
				"more than one row returned by a subquery used as an expression")
			err.Hint = "a condition, or min(x), leaves one"
			check(err)
		}
		found = true
		c.general.replace(&result, row[0])
		return true
	})
	return func() value {
		found = false
		run()
		if !found {
			return value{}
		}
		return result
	}
}

// comparedCollations returns the collation for each operand of IN, ANY or ALL.
func (c *compiler) comparedCollations(e *tree.Expr) (all []*collation) {
	for i, operand := range e.Args {
		all = append(all, c.collationOf(operand, resultOf(e.Query, i)))
	}
	return all
}

// membership compiles IN. A correlated subquery is searched row by row, and its results may be
// cached (see cached). An uncorrelated subquery is hashed once.
func (c *compiler) membership(s *compiled) eval {
	e, sought := s.expr, s.operands
	row, collations := make([]value, len(sought)), c.comparedCollations(e)
	var result value
	// differs reports whether the row is certain not to be the one that is sought. Otherwise it
	// sets result to true, or to NULL if a NULL leaves the comparison open.
	differs := func() bool {
		match := boolean(true)
		for i, o := range collations {
			if sought[i].isNull() || row[i].isNull() {
				match = value{}
			} else if !o.same(sought[i], row[i]) {
				return true
			}
		}
		result = match
		return false
	}
	var search step
	find := func() value {
		result = boolean(false)
		search()
		return result
	}
	if c.queryFacts(e.Query).isCorrelated() {
		// The search goes on after a NULL result, because a later row may still match.
		search = c.inner(e.Query, row, func() bool { return differs() || result.isNull() })
		return c.cached(c.queryFacts(e.Query), find, slotsIn(sought)...)
	}
	table, withNull := c.newHashTable(slotsIn(row)), c.newSpool()
	add := c.hashRows(e.Query, row, collations, table, withNull)
	s.members, s.hash = table, c.once(func() value {
		add()
		table.seal()
		return value{}
	})
	search = func() bool {
		s.hash()
		// A NULL in the sought row leaves the comparison open for rows of any hash, so all are
		// searched.
		if slices.Contains(sought, value{}) {
			return table.each(differs) && withNull.replay(table.slots, differs)
		}
		return table.probe(hashOf(collations, sought), 0, 0, differs) &&
			withNull.replay(table.slots, differs)
	}
	return find
}

// hashRows compiles a step that adds the rows of a query to a table, or to withNull if they have a
// NULL. It leaves out the duplicates that a small set of seen rows can detect.
func (c *compiler) hashRows(
	q *tree.Query, row []value, by []*collation, table *hashTable, withNull *spool,
) step {
	seen := newKeySet(&memory{m: c.machine}, by)
	return c.inner(q, row, func() bool {
		// A row that was seen before is dropped.
		switch n, added := seen.find(row, int64(seen.memory.used) < c.WorkBytes/leastShare); {
		case n >= 0 && !added:
		case slices.Contains(row, value{}):
			withNull.addRow(row)
		default:
			table.add(hashOf(by, row), 0)
		}
		return true
	})
}

// quantified compiles ANY or ALL with another comparison. It is enough to compare with the least
// and the greatest value of the subquery, and to know whether it has a NULL.
func (c *compiler) quantified(e *tree.Expr, operand *value) eval {
	o, row := c.comparedCollations(e)[0], make([]value, 1)
	var least, greatest, hasNull value
	run := c.inner(e.Query, row, func() bool {
		switch v := row[0]; {
		case v.isNull():
			hasNull = boolean(true)
		case least.isNull():
			least, greatest = v, v
		case o.compare(v, least) < 0:
			least = v
		case o.compare(v, greatest) > 0:
			greatest = v
		}
		return true
	})
	// The three values are encoded as one, so that they can be cached.
	slots := []*value{&least, &greatest, &hasNull}
	summary := c.cached(c.queryFacts(e.Query), func() value {
		setNull(slots)
		run()
		return blob(stringOf(c.appendSlots(nil, slots)))
	})
	// all is true for ALL and false for ANY. It is also the result if no row decides otherwise.
	results, all := outcomes(e.Name), boolean(e.Op == tree.OpAll)
	return func() value {
		v := *operand
		decode(summary().text(), slots)
		// Without a value other than NULL in the subquery, there is nothing to compare with.
		// Otherwise one comparison that fails decides ALL, and one that holds decides ANY.
		switch {
		case least.isNull():
		case v.isNull():
			return v
		case results[1+o.compare(v, least)] != all, results[1+o.compare(v, greatest)] != all:
			return boolean(!all.isTrue())
		}
		if hasNull.isTrue() {
			return value{}
		}
		return all
	}
}

// lateral compiles a subquery in FROM that reads earlier sources. Its rows are encoded as one
// value, so that they can be cached like the result of a scalar subquery.
func (c *compiler) lateral(q *tree.Query, out []*value, next step) step {
	// The first slot is always NULL. It makes a row without columns take a byte too, so that the
	// row is not lost in the encoding.
	slots := appendUsed([]*value{new(value)}, out)
	var rows []byte
	held := &memory{m: c.machine}
	run := c.query(q, out, pushdown{defers: true}, func() bool {
		rows = c.appendSlots(rows, slots)
		held.charge(cap(rows) - held.used)
		return true
	})
	result := c.cached(c.queryFacts(q), func() value {
		rows = nil
		run()
		return blob(stringOf(rows))
	})
	return func() bool {
		for rest := result().text(); rest != ""; {
			c.tick()
			rest = decode(rest, slots)
			if !next() {
				return false
			}
		}
		return true
	}
}
