package execute

import (
	"slices"

	"juno/internal/sql/tree"
)

// firstRows keeps a hash table small if each probe reads only the first rows of its key, as in
//
//	(SELECT amount FROM postings p WHERE p.account = a.name ORDER BY log_index DESC LIMIT 1)
//
// It admits as many rows of a key as the limit wants, and the rest of their last log entry, since
// further sort keys may reorder the rows of one entry.
type firstRows struct {
	limit *limit
	// key has the slots of the keys, row their values, and position is the slot of the log index.
	key      []*value
	row      []value
	position *value
	// seen numbers the keys. admitted has a row for each: the number of its rows so far, and the
	// log index of the latest.
	seen     *keySet
	admitted matrix[value]
}

// firstRowsCost is what firstRows adds to the cost of a row in a scan that fills a hash table.
const firstRowsCost = 6

// newFirstRows returns nil unless the rows that it drops can never be read. own and outer are the
// conditions of a join, and keys are the keys among outer. It must be called before the scan of the
// side is compiled.
func (c *compiler) newFirstRows(t *side, own, outer []*tree.Expr, keys []key) *firstRows {
	// A side with a limit is the only one of its query, which wants its rows in the scan's order.
	if t.limit == nil || t.table.Position < 0 || keys == nil || len(keys) < len(outer) {
		return nil
	}
	// Each row of a key must count for the limit, and the limit must be the same for all probes.
	q := c.level.query
	isPlain := func(k key) bool {
		return t.hasFewValues(k.own) && k.own.Type == k.probe.Type && !k.takesNull
	}
	if q.Select.Grouped || !c.isFixed(q.Limit) || !c.isFixed(q.Offset) || c.plan.collates ||
		!every(keys, isPlain) || slices.ContainsFunc(own, c.mayFail) {
		return nil
	}
	f := &firstRows{
		limit: t.limit, row: make([]value, len(keys)), admitted: matrix[value]{width: 2},
		position: c.slotOf(columnOf(t.source, t.table.Position)),
	}
	for _, k := range keys {
		f.key = append(f.key, c.slotOf(k.own))
	}
	f.seen = newKeySet(&memory{m: c.machine}, slices.Repeat([]*collation{bytewise}, len(keys)))
	return f
}

// admits reports whether the current row of the side must be hashed. f may be nil.
func (f *firstRows) admits() bool {
	if f == nil || f.limit.wanted == 0 {
		return true
	}
	save(f.row, f.key)
	// Without memory for another key, all its rows are admitted.
	n, added := f.seen.find(f.row, !f.seen.memory.full())
	if n < 0 {
		return true
	}
	if added {
		f.seen.memory.store(&f.admitted, []value{integer(0), {}})
	}
	known := f.admitted.row(n)
	if known[0].n >= f.limit.wanted && known[1] != *f.position {
		return false
	}
	known[0], known[1] = integer(known[0].n+1), *f.position
	return true
}

// reset forgets all keys. f may be nil.
func (f *firstRows) reset() {
	if f != nil {
		f.seen.reset()
		f.admitted.reset()
	}
}
