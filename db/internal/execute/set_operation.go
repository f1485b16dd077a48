package execute

import (
	"juno/internal/sql/tree"
)

// columnCollations returns the collations by which a set operation compares its columns.
func (c *compiler) columnCollations(q *tree.Query) []*collation {
	all := make([]*collation, len(q.Columns))
	for i := range all {
		all[i] = c.collationOf(c.collatedResult(q, i))
	}
	return all
}

// setOperation compiles UNION, INTERSECT or EXCEPT. Except for UNION ALL, the rows come sorted.
func (c *compiler) setOperation(
	q *tree.Query, out []*value, pushed pushdown, next step,
) (measured step) {
	a := c.newActual()
	next = a.counting(next)
	defer a.wrap(&measured)
	op := q.SetOp
	if op.Op == "UNION" && op.All {
		defer c.nest(a, "UNION ALL")()
		right := c.query(op.Right, out, pushed, next)
		return inTurn([]step{c.query(op.Left, out, pushed, next), right})
	}
	defer c.nest(a, op.Op)()
	// Rows are compared here, so the operands cannot defer errors, and may apply only the
	// conditions that treat equal rows alike.
	pushed = pushdown{conditions: c.forEqualRows(pushed.conditions)}
	// The rows of both operands are sorted together. A last column is 0 for the left and 1 for the
	// right.
	out, width := completed(out), len(out)
	rows, row := c.newSorter(width+1, ascending(c.columnCollations(q))), make([]value, width+1)
	operand := func(q *tree.Query, number int64) step {
		return c.query(q, slotsIn(row[:width]), pushed, func() bool {
			row[width] = integer(number)
			rows.add(row)
			return true
		})
	}
	right, left := operand(op.Right, 1), operand(op.Left, 0)
	rightHasEffects := c.queryFacts(op.Right).has(hasEffects)
	return func() bool {
		defer rows.reset()
		left()
		// INTERSECT and EXCEPT have no rows without left rows, so the right operand runs only for
		// its effects.
		if op.Op != "UNION" && rows.isEmpty() && !rightHasEffects {
			return true
		}
		right()
		rows.sort()
		for other := rows.next(); other != nil; {
			var counts [2]int
			copy(row, other)
			for ; other != nil && compareRows(rows.keys, row, other) == 0; other = rows.next() {
				operand := other[width].n
				counts[operand]++
				// Of equal rows that look different, such as 1.0 and 1.00, a UNION returns the
				// first one of the right operand if it has any, as in all releases.
				if op.Op == "UNION" && counts[operand] == 1 {
					copy(row, other)
				}
			}
			for range copies(op, counts[0], counts[1]) {
				load(out, row)
				if !next() {
					return false
				}
			}
		}
		return true
	}
}

// copies returns how many times the result has a row that occurs left times in the left operand and
// right times in the right one. A negative number means none.
func copies(op *tree.SetOp, left, right int) int {
	if !op.All {
		left, right = min(left, 1), min(right, 1)
	}
	switch op.Op {
	case "INTERSECT":
		return min(left, right)
	case "EXCEPT":
		return left - right
	}
	return 1
}
