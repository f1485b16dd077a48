package execute

import (
	"math"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// limit is LIMIT, OFFSET and WITH TIES.
type limit struct {
	count, offset eval // may be nil
	next          step
	// wanted is the most rows that are needed from the input, or 0 if there is no such bound.
	wanted     int64
	skip, left int64 // the rows still to skip, and to return
	// more is false once the consumer has stopped.
	more bool
	// For WITH TIES, ties has the sort keys, slots their slots, and last the values of those slots
	// in the last row within the limit.
	ties  []sortKey
	slots []*value
	last  []value
}

func (c *compiler) newLimit(q *tree.Query, next step) *limit {
	l := &limit{next: next}
	if q.Limit != nil {
		l.count = c.expr(q.Limit)
	}
	if q.Offset != nil {
		l.offset = c.expr(q.Offset)
	}
	return l
}

// rowCount computes a LIMIT or an OFFSET. It returns missing if the clause is absent or NULL. A
// negative value is an error with the SQLSTATE code.
func rowCount(compute eval, clause, code string, missing int64) int64 {
	if compute == nil {
		return missing
	}
	v := compute()
	switch {
	case v.isNull():
		return missing
	case v.n < 0:
		check(types.Errorf(code, "%s must not be negative", clause))
	}
	return min(v.n, unitsMax)
}

// run runs an input that calls take for each row. It returns false only if the consumer has
// stopped, not if the limit was reached.
func (l *limit) run(input step) bool {
	l.left = rowCount(l.count, "LIMIT", "2201W", unitsMax)
	l.skip = rowCount(l.offset, "OFFSET", "2201X", 0)
	l.wanted, l.more = l.left+l.skip, true
	// WITH TIES may need any number of further rows, so the input gets no bound. Nor does it get
	// one if LIMIT plus OFFSET is huge.
	if l.wanted > math.MaxInt32 || l.ties != nil {
		l.wanted = 0
	}
	if l.left > 0 {
		input()
	}
	return l.more
}

// take consumes a row of the input. It skips the OFFSET, passes on the rows within the LIMIT, and
// then the rows that tie with the last of them. It returns false once no more rows are wanted.
func (l *limit) take() bool {
	switch {
	case l.skip > 0:
		l.skip--
		return true
	case l.left > 0:
		l.left--
		save(l.last, l.slots)
	// Only WITH TIES gets here, because the input has been stopped otherwise.
	case !every(l.ties, l.isTied):
		return false
	}
	l.more = l.next()
	return l.more && (l.left > 0 || l.ties != nil)
}

func (l *limit) isTied(k sortKey) bool { return k.same(l.last[k.column], *l.slots[k.column]) }
