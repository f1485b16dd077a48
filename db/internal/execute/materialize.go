package execute

import (
	"slices"

	"juno/internal/sql/tree"
)

// materialized holds rows that are computed once and read several times.
type materialized struct {
	rows *spool
	// slots has a slot for each column that some reader needs. For a WITH query it has nil for the
	// others. For a side it leaves them out, and ends with side.number.
	slots []*value
	// refresh computes the rows, unless they are stored and cannot have changed.
	refresh func()
	// lazy takes the place of rows and refresh if computing the rows has effects.
	lazy *lazyRows
	// inLogOrder is the side of the table that the rows come from, if they ascend by log index. A
	// join can then find a range of them (see storedRanges). It may be nil.
	inLogOrder *side
}

// complete compiles the computation of the rows. It must be called after all their readers are
// compiled, when the needed columns are known.
func (c *compiler) complete(m *materialized, f *facts, input producer) {
	defer c.repeating(false)()
	slots := appendUsed(nil, m.slots)
	if f.has(hasEffects) {
		m.lazy = c.newLazyRows(f, slots, input)
		return
	}
	var add step
	m.rows = c.newSpool()
	m.refresh = c.refresher(f, func() bool {
		m.rows.reset()
		return add()
	})
	add = input(func() bool {
		m.rows.add(slots)
		return true
	})
}

// reader returns a step that loads the rows into out, where nil stands for an unread column.
func (m *materialized) reader(out []*value, next step) step {
	for i := range out {
		if out[i] != nil && m.slots[i] == nil {
			m.slots[i] = new(value)
		}
	}
	out = completed(out)
	var stored []*value
	// The stored columns are those that any reader needs, which is not known until all readers are
	// compiled. So they are selected at run time.
	return func() bool {
		stored = stored[:0]
		for i := range out {
			if m.slots[i] != nil {
				stored = append(stored, out[i])
			}
		}
		return m.replay(stored, next)
	}
}

// with brings the WITH queries that were not inlined into scope. end compiles them, and must be
// called after all their readers are compiled.
func (c *compiler) with(ctes []*tree.CTE) (end func()) {
	for _, cte := range ctes {
		if c.ctes == nil {
			c.ctes = map[*tree.CTE]*materialized{}
		}
		c.ctes[cte] = &materialized{slots: make([]*value, len(cte.Query.Columns))}
	}
	return func() {
		for _, cte := range slices.Backward(ctes) {
			m := c.ctes[cte]
			c.complete(m, c.queryFacts(cte.Query), func(next step) (measured step) {
				a := c.newActual()
				next = a.counting(next)
				defer a.wrap(&measured)
				defer c.nest(a, "MATERIALIZE")()
				return c.query(cte.Query, m.slots, pushdown{defers: true}, next)
			})
		}
	}
}

// materialize makes a side read from a stored copy of its rows that meet the conditions. The rows
// are numbered in side.number. end compiles their computation, and must be called after all their
// readers are compiled.
func (c *compiler) materialize(t *side, conditions []*tree.Expr) (end func()) {
	original, m := *t, &materialized{}
	if t.table != nil && t.table.Position >= 0 && !c.isSplitBy(t, conditions, false) {
		m.inLogOrder = &original
	}
	t.table, t.stored, t.number = nil, m, new(value)
	return func() {
		m.slots = c.slotsOf(t)
		number := t.number
		c.complete(m, c.sourceFacts(t.source), func(next step) (measured step) {
			a := c.newActual()
			next = a.counting(next)
			defer a.wrap(&measured)
			defer c.nest(a, "MATERIALIZE")()
			run := c.access(&original, conditions, false, func() bool {
				number.n++
				return next()
			})
			return func() bool {
				// The step above counts first, so the first row gets the number 0.
				*number = integer(-1)
				return run()
			}
		})
	}
}

// replay loads the rows into some slots, and computes them first if need be.
func (m *materialized) replay(slots []*value, next step) bool {
	if m.lazy != nil {
		return m.lazy.replay(slots, next)
	}
	m.refresh()
	return m.rows.replay(slots, next)
}
