package execute

import (
	"cmp"
	"math"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// The costs of reading a table, in units of about 25 ns.
const (
	openCost         = 160
	scatteredRowCost = 480 // from the log, by an index
	storedRowCost    = 24  // from the log or the state, in order
	blockRowCost     = 2
	entriesPerCost   = 8 // of the blocks that a long scan passes over
	// buildPace is how much more is spent on the hash table than on the lookups meanwhile. So a
	// table of unknown size is not read whole for a few more lookups.
	buildPace   = 4
	never       = math.MaxInt
	prohibitive = never / 2 / buildPace
)

// addLookups lets a join begin with lookups in its table.
func (c *compiler) addLookups(j *join, a *actual, own, outer []*tree.Expr, keys []key) {
	t := j.side
	s := c.newScan(t, own, outer)
	if j.atOnce {
		defer c.nest(a, "HASH JOIN")()
		j.scanned = c.newActual()
	}
	c.noteScan(cmp.Or(j.scanned, a), s)
	t.join, j.lookup, j.building = j, s.newCursor(), s.newCursor()
	j.ranges = s.varying
	// A key such as the currency leaves more rows than a range that the index serves.
	selective := slices.ContainsFunc(keys, func(k key) bool { return t.keyStrength(k) > 0 })
	hashes, merges := c.Limits.HashCostMin > 0, false
	for _, b := range s.varying {
		switch {
		case b.Column == t.table.Position:
			j.ranged, j.position = b.Column, c.slotOf(columnOf(t.source, b.Column))
			j.hashed.unordered = false
			merges = merges || b.Operator == '=' && !t.descending
		case b.Operator != '=' && t.source.Columns[b.Column].Type == types.Date:
			if j.position == nil {
				j.ranged, j.position = b.Column, c.slotOf(columnOf(t.source, b.Column))
				j.hashed.unordered = true
			}
		case b.Operator == '=' && t.table.Columns[b.Column].Order != nil && t.descending,
			t.table.Columns[b.Column].Required,
			c.First > 1 && t.source.Columns[b.Column].Type == types.Timestamptz:
			hashes = false
		case b.Operator != '=' && !selective:
			j.unselective = true
			hashes = hashes && t.table.Position < 0 && t.table.Columns[b.Column].Order == nil
		}
	}
	for _, i := range s.columns {
		hashes = hashes && (c.First <= 1 || j.atOnce || !t.table.Columns[i].Historic)
	}
	if !hashes {
		j.patience = never
		return
	}
	j.sorts = t.sortBy != nil && j.hashed.order == nil && (j.position == nil || j.hashed.unordered)
	for i := 0; j.sorts && i < len(t.sortBy); i++ {
		o := t.sortBy[i]
		j.hashed.sortBy(c.slotOf(o.Expr),
			sortKey{c.collationOf(o.Expr), 0, o.Descending, o.NullsFirst})
	}
	const leastCosts, entriesPerMinimum = 8, 1024
	j.patience = c.Limits.HashCostMin * leastCosts
	if t.table.Position >= 0 {
		j.patience += c.Limits.HashCostMin * int(c.Last) / entriesPerMinimum * s.rowCost() / 2
	}
	if merges && j.hashed.order == nil {
		j.merge = &merge{join: j, rows: s.newCursor(), ahead: make([]value, len(j.slots))}
	}
}

// lookupOrder returns the slots by which a hash table must sort the rows of a whole scan to return
// them as a lookup does, or nil.
func (c *compiler) lookupOrder(t *side, outer []*tree.Expr) (slots []*value) {
	for _, b := range c.boundsOf(t, outer) {
		if b.Operator == '=' && slots == nil {
			for _, column := range t.table.Columns[b.Column].Order {
				slots = append(slots, c.slotOf(columnOf(t.source, column)))
			}
		}
	}
	return slots
}

// refresh starts again if the table may have other rows.
func (j *join) refresh() {
	if j.changed() || j.interrupted {
		j.building.close()
		j.hashed.reset()
		j.merge.stop()
		j.spent, j.lookups, j.building.cost, j.interrupted = 0, 0, 0, false
		if j.atOnce {
			j.spent = prohibitive
		}
	}
}

// adapt finds the candidates for an outer row by the cheapest means.
func (j *join) adapt() bool {
	j.refresh()
	j.side.presorted = false
	low, high, held := j.positions()
	switch {
	case !held: // the lookup reports that
	case !j.hashed.sealed() && low == high && j.merge.serves(low):
		return j.merge.probe(low)
	case !j.hashed.sealed() && (j.spent <= j.patience || !j.build()):
	case j.position == nil:
		return j.probe(0, math.MaxUint64)
	case j.side.descending:
		return j.probe(j.inScanOrder(high), j.inScanOrder(low))
	default:
		return j.probe(j.inScanOrder(low), j.inScanOrder(high))
	}
	return j.lookUp()
}

// lookUp finds the candidates in the table itself.
func (j *join) lookUp() bool {
	j.scanned.begin()
	defer j.scanned.pause()
	rows := j.lookup
	rows.cost = 0
	r := rows.request(rows.varying)
	r.Page = cmp.Or(r.Page, j.side.lookupPage)
	rows.open(r)
	if !rows.isOpen() { // a key such as NULL reads nothing, and so is no reason to hash the table
		return true
	}
	more := rows.each(j.scanned.counting(j.next))
	j.spent, j.lookups = j.spent+rows.cost, j.lookups+1
	if j.side.table.Computed {
		j.spent = prohibitive
	}
	return more
}

// positions returns the log indexes or dates that the outer row allows, and whether they are held.
func (j *join) positions() (low, high int64, held bool) {
	low, high, held = 0, unitsMax, true
	for i := 0; j.position != nil && i < len(j.ranges); i++ {
		b := &j.ranges[i]
		if b.Column != j.ranged {
			continue
		}
		v := b.compute()
		if v.isInteger() == j.hashed.unordered || !v.isInteger() && v.tag() != tagDate {
			return low, high, false
		}
		if b.Operator != '<' && b.Operator != AtMost {
			low = max(low, v.n)
		}
		if b.Operator != '>' && b.Operator != AtLeast {
			high = min(high, max(v.n, 0))
		}
		held = held && (j.First <= 1 || j.hashed.unordered || v.n > j.First)
	}
	return low, high, held
}

// probesPay reports whether the rows so far are few enough for a probe to cost less than a lookup.
func (j *join) probesPay() bool {
	return !j.unselective || j.hashed.count*storedRowCost/2 <= j.spent/max(j.lookups, 1)
}

// build goes on with the hash table, and reports whether it is complete.
func (j *join) build() bool {
	j.scanned.begin()
	defer j.scanned.pause()
	rows := j.building
	if rows.cost == 0 {
		r := rows.wholeRequest()
		r.Held = !j.atOnce // no lookup has reported a lack of history
		rows.open(r)
	}
	rows.pauseAt, j.interrupted = buildPace*j.spent, true
	for j.probesPay() && rows.next() {
		j.scanned.count()
		j.add()
		if j.diskError != nil && j.hashed.pending.runs != nil { // lookups need no disk
			rows.close()
			j.hashed.reset()
			j.patience, j.interrupted = never, false
			return false
		}
	}
	j.interrupted = false
	if rows.isOpen() {
		return false
	}
	j.merge.stop()
	j.hashed.seal()
	return true
}
