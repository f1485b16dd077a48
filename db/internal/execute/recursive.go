package execute

import (
	"container/heap"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// recursive compiles a recursive UNION. It takes one row at a time from a queue, returns it, and
// runs the recursive terms with it as the working row. Their rows are added to the queue.
func (c *compiler) recursive(q *tree.Query, out []*value, next step) (measured step) {
	a := c.newActual()
	next = a.counting(next)
	defer a.wrap(&measured)
	defer c.nest(a, "RECURSIVE UNION")()
	base, terms := c.recursiveTerms(q)
	// A row has one more column, which counts the steps that led to it.
	depth := len(out)
	// working is the row that is being expanded, and made receives each row that the base or a term
	// produces.
	working, made := make([]value, depth+1), make([]value, depth+1)
	if c.workingRows == nil {
		c.workingRows = map[*tree.Query][]value{}
	}
	c.workingRows[q], c.long, out = working, true, completed(out)
	waiting := c.newQueue(q, working)
	enqueue := func() bool {
		waiting.push(made)
		return true
	}
	var sets []*rowSet
	// ifNew wraps a step, so that it gets only the rows that it has not had before.
	ifNew := func(collations []*collation, next step) step {
		seen := c.newRowSet(collations)
		sets = append(sets, seen)
		return func() bool { return !seen.add(made) || next() }
	}
	if !q.SetOp.All {
		enqueue = ifNew(c.columnCollations(q), enqueue)
	}
	var steps []step
	for _, term := range terms {
		add := enqueue
		if term.Select.Distinct && q.SetOp.All { // DISTINCT covers all rows of one depth
			add = ifNew(append(c.columnCollations(term), bytewise), enqueue)
		}
		steps = slices.Insert(steps, 0, c.query(term, slotsIn(made[:depth]), pushdown{}, add))
	}
	expand, start := inTurn(steps), c.query(base, slotsIn(made[:depth]), pushdown{}, enqueue)
	return func() bool {
		for _, seen := range sets {
			defer seen.reset()
		}
		defer waiting.reset()
		made[depth] = integer(0)
		for start(); waiting.pop(); expand() {
			made[depth] = integer(working[depth].n + 1)
			load(out, working)
			if !next() {
				return false
			}
		}
		return true
	}
}

// recursiveTerms splits a recursive query into its non-recursive base and its recursive terms, the
// last term first. PostgreSQL gives a term all rows of one depth at once, and this executor gives
// it one row. So a term whose result would depend on that, by a group or a window, is refused.
func (c *compiler) recursiveTerms(q *tree.Query) (base *tree.Query, terms []*tree.Query) {
	isWorking := func(s *tree.Source) bool { return c.plan.working[s] == q }
	for base = q; base.SetOp != nil && base.SetOp.Op == "UNION"; base = base.SetOp.Left {
		term := base.SetOp.Right
		s := term.Select
		isRecursive := s != nil && slices.ContainsFunc(leaves(nil, s.From), isWorking)
		continuesUnion := base.SetOp.All == q.SetOp.All && (base == q || isPlain(base))
		if !isRecursive || !isPlain(term) || !continuesUnion {
			break
		}
		if s.Grouped || s.DistinctOn != nil || c.resultFacts(term).has(readsWindow) {
			check(types.Unsupported("a group or a window in the recursive term of a query"))
		}
		terms = append(terms, term)
	}
	// Each term must account for exactly one reference of the query to itself.
	left := len(terms)
	for s := range c.plan.working { // order: a count
		if isWorking(s) {
			left--
		}
	}
	if left != 0 {
		check(types.Unsupported("a recursive reference other than one in the FROM of each term"))
	}
	return base, terms
}

// queue holds the rows that a recursive query has yet to expand.
type queue interface {
	push(row []value)
	// pop makes the first row the working row, and reports whether there was one.
	pop() bool
	reset()
}

// newQueue returns a first-in, first-out queue, or a priority queue if the query has an ORDER BY.
// The queue's pop copies a row into working.
func (c *compiler) newQueue(q *tree.Query, working []value) queue {
	if q.Order == nil {
		return &fifo{slots: slotsIn(working), front: c.newSpool().all(), back: c.newSpool()}
	}
	p := &priorityQueue{memory: memory{m: c.machine}, working: working}
	for _, o := range q.Order {
		i := bare(o.Expr).Index
		p.keys = append(p.keys,
			sortKey{c.collationOf(o.Expr, resultOf(q, i)), i, o.Descending, o.NullsFirst})
	}
	// The last key is the number of the row's arrival, which keeps ties in order.
	p.keys = append(p.keys, sortKey{collation: bytewise, column: len(working)})
	return p
}

// fifo reads one spool while it fills another.
type fifo struct {
	slots []*value
	front spoolReader
	back  *spool
}

func (f *fifo) push(row []value) { f.back.addRow(row) }

// pop reads from front. Once that is exhausted, the two spools change roles.
func (f *fifo) pop() bool {
	if !f.front.more() {
		f.front, f.back = f.back.all(), f.front.of
		f.back.reset()
	}
	if !f.front.more() {
		return false
	}
	decode(f.front.next(), f.slots)
	return true
}

func (f *fifo) reset() {
	f.back.reset()
	f.front.to = 0
}

// priorityQueue serves the ORDER BY of a recursive query. It is a heap.Interface.
type priorityQueue struct {
	memory
	keys    []sortKey
	working []value
	rows    [][]value // each with the number of its arrival
	count   int64
}

// Len implements heap.Interface.
func (p *priorityQueue) Len() int { return len(p.rows) }

// Less implements heap.Interface.
func (p *priorityQueue) Less(i, j int) bool { return compareRows(p.keys, p.rows[i], p.rows[j]) < 0 }

// Swap implements heap.Interface.
func (p *priorityQueue) Swap(i, j int) { p.rows[i], p.rows[j] = p.rows[j], p.rows[i] }

// Push implements heap.Interface.
func (p *priorityQueue) Push(row any) { p.rows = append(p.rows, row.([]value)) }

// Pop implements heap.Interface.
func (p *priorityQueue) Pop() any {
	last := len(p.rows) - 1
	row := p.rows[last]
	p.rows = slices.Delete(p.rows, last, last+1)
	return row
}

// rowBytes returns the memory of a row that is allocated by itself.
func rowBytes(row []value) int {
	n := (len(row) + 2) * valueBytes
	for _, v := range row {
		n += v.size()
	}
	return n
}

func (p *priorityQueue) push(row []value) {
	p.count++
	row = append(slices.Clip(row), integer(p.count))
	p.charge(rowBytes(row))
	for i := range row {
		row[i] = row[i].cloned()
	}
	heap.Push(p, row)
}

func (p *priorityQueue) pop() bool {
	if len(p.rows) == 0 {
		return false
	}
	row := heap.Pop(p).([]value)
	p.charge(-rowBytes(row))
	copy(p.working, row)
	return true
}

func (p *priorityQueue) reset() {
	p.rows = nil
	p.release()
}
