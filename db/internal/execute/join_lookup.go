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
	openCost         = 160 // to open a scan
	scatteredRowCost = 480 // a row from the log, found by an index
	derivedRowCost   = 240 // a row of a whole scan of a Derived table, read from the log
	storedRowCost    = 24  // a row from the log or the state, read in order
	blockRowCost     = 2   // a row from a column block
	hashedRowCost    = 24  // to add a row to a large hash table
	entriesPerCost   = 8   // a long scan passes over this many entries for one unit
	// buildPace is how many times the cost of the lookups may be spent on building the hash table.
	// The build pauses at that limit, so that a table of unknown size is not read to its end for
	// the sake of a few more lookups.
	buildPace = 4
	// never is a cost that is never reached. prohibitive is a cost of lookups that makes the build
	// run to its end; it can be multiplied by buildPace without overflow.
	never       = math.MaxInt
	prohibitive = never / 2 / buildPace
)

// addLookups compiles the lookups of a join with a table, and decides whether and when the join may
// switch to a merge or a hash table. own has the conditions on the table alone and the equalities
// that set its parameters, and outer has the others.
func (c *compiler) addLookups(j *join, a *actual, own, outer []*tree.Expr, keys []key) {
	t := j.side
	j.first = c.newFirstRows(t, own, outer, keys)
	s := c.newScan(t, own, outer)
	if j.atOnce {
		defer c.nest(a, "HASH JOIN")()
		j.scanned = c.newActual()
	}
	c.noteScan(cmp.Or(j.scanned, a), s)
	t.join, j.lookup, j.building = j, s.newCursor(), c.buildingScan(s, own, keys).newCursor()
	j.ranges = s.varying
	// selective is true if some key finds few rows in a hash table. A key such as the currency does
	// not: it leaves more rows than a range that an index serves.
	selective := slices.ContainsFunc(keys, func(k key) bool { return t.keyStrength(k) > 0 })
	// hashes remains true if a hash table may replace the lookups. merges becomes true if the outer
	// row gives the log index, which an ascending scan can follow.
	hashes, merges := c.Limits.HashCostMin > 0, false
	for _, b := range s.varying {
		switch {
		case b.Column == t.table.Position:
			j.ranged, j.position = b.Column, c.slotOf(columnOf(t.source, b.Column))
			j.hashed.unordered = false
			merges = merges || b.Operator == '=' && !t.descending
		case b.Operator != '=' && t.source.Columns[b.Column].Type == types.Date:
			// A date serves as the position unless the log index does. Dates do not ascend with the
			// scan.
			if j.position == nil {
				j.ranged, j.position = b.Column, c.slotOf(columnOf(t.source, b.Column))
				j.hashed.unordered = true
			}
		case b.Operator == '=' && t.table.Columns[b.Column].Order != nil && t.descending,
			t.table.Columns[b.Column].Required,
			c.First > 1 && t.source.Columns[b.Column].Type == types.Timestamptz:
			// A scan of the whole table cannot replace these lookups. In the first case it would
			// give another order, and in the second it would lack a required bound. In the third, a
			// lookup by time may have to report that history is missing.
			hashes = false
		case b.Operator != '=' && !selective:
			// The outer row gives a range on another column, and no key is selective. A probe
			// cannot skip the rows outside that range, so only a table that is not in log order may
			// be hashed, and only if the lookups have the order of its scan.
			j.unselective = true
			hashes = hashes && t.table.Position < 0 && t.table.Columns[b.Column].Order == nil
		}
	}
	// If history is missing, a Historic column may fail for a row that no lookup would have read.
	for _, i := range s.columns {
		hashes = hashes && (c.First <= 1 || j.atOnce || !t.table.Columns[i].Historic)
	}
	if !hashes {
		j.hashThreshold = never
		return
	}
	// The hash table can keep the order that presort asks for only if it needs neither the order of
	// a lookup nor ascending positions.
	j.sorts = t.sortBy != nil && j.hashed.order == nil && (j.position == nil || j.hashed.unordered)
	for i := 0; j.sorts && i < len(t.sortBy); i++ {
		o := t.sortBy[i]
		j.hashed.sortBy(c.slotOf(o.Expr),
			sortKey{c.collationOf(o.Expr), 0, o.Descending, o.NullsFirst})
	}
	j.hashThreshold = j.firstThreshold()
	// Without a filter, the hash table of a join that bounds the log index gets a row for about
	// every entry.
	if j.position != nil && j.ranged == t.table.Position && j.building.blockFilter == nil {
		j.fillCost = j.costOfLog(hashedRowCost)
	}
	if merges && j.hashed.order == nil {
		j.merge = &merge{join: j, rows: s.newCursor(), ahead: make([]value, len(j.slots))}
		c.lastMerge = j.merge
	}
}

// firstThreshold returns the cost of lookups at which a join begins to hash its table. It has a
// fixed part, and for a long table a part that estimates the cost of reading it. Both are
// multiples of HashCostMin, so that one setting scales them.
func (j *join) firstThreshold() int {
	const leastCosts = 8
	threshold, rowCost := j.Limits.HashCostMin*leastCosts, j.lookup.rowCost()
	// A block filter may leave few rows for firstRows.
	if j.first != nil && j.building.blockFilter == nil {
		rowCost += firstRowsCost
	}
	// A long table takes longer to hash the more entries the log has.
	if j.side.table.Long {
		threshold += j.costOfLog(rowCost)
	}
	return threshold
}

// costOfLog returns how much lookups may cost to avoid a cost for each entry of the log.
func (j *join) costOfLog(perEntry int) int {
	const entriesPerMinimum = 1024
	return j.Limits.HashCostMin * int(j.Last) / entriesPerMinimum * perEntry / 2
}

// buildingScan returns the scan that fills the hash table of a join whose lookups use the scan s.
// It leaves out the rows whose keys no outer row can have.
func (c *compiler) buildingScan(s *scan, own []*tree.Expr, keys []key) *scan {
	implied := c.impliedByOuterRows(s.side, own, keys)
	if implied == nil {
		return s
	}
	// The lookups decide whether the result is long.
	defer func(long bool) { c.long = long }(c.long)
	return c.newScan(s.side, slices.Concat(own, implied), nil)
}

// lookupOrder returns the slots by which a hash table must sort the rows of a whole scan, so that a
// probe returns them in the same order as a lookup. It returns nil if no sort is needed.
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

// refresh discards the hash table, the merge and the costs so far if the table may have other rows,
// or if an error interrupted its reading.
func (j *join) refresh() {
	if j.changed() || j.interrupted {
		j.building.close()
		j.hashed.reset()
		j.first.reset()
		j.merge.stop()
		j.spent, j.lookups, j.building.cost, j.interrupted = 0, 0, 0, false
		if j.atOnce {
			j.spent = prohibitive
		}
	}
}

// adapt finds the candidates for one outer row by the cheapest method: merge, hash table or lookup.
// The empty cases end in the lookup.
func (j *join) adapt() bool {
	j.refresh()
	j.side.presorted = false
	low, high, held := j.positions()
	switch {
	// Only a lookup reports that entries are missing, or can handle an unusual bound.
	case !held:
	case !j.hashed.sealed() && low == high && j.merge.serves(low):
		return j.merge.probe(low)
	case !j.hashed.sealed() && (j.spent-j.fillCost <= j.hashThreshold || !j.build()):
		// Hashing does not pay yet, or the hash table is still incomplete.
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
	// One lookup in such a table may cost a whole scan, so hash the table at the next opportunity.
	if j.side.table.Computed {
		j.spent = prohibitive
	}
	return more
}

// positions returns the inclusive range of log indexes or dates that the outer row allows. held is
// false if the beginning of the log is missing and a bound on the log index is at most First, or if
// a bound is not a value of the expected kind, such as NULL.
func (j *join) positions() (low, high int64, held bool) {
	low, high, held = 0, unitsMax, true
	for i := 0; j.position != nil && i < len(j.ranges); i++ {
		b := &j.ranges[i]
		if b.Column != j.ranged {
			continue
		}
		v := b.compute()
		// An unordered hash table has dates as positions, and an ordered one has integers.
		isPosition := v.isInteger()
		if j.hashed.unordered {
			isPosition = v.tag() == tagDate
		}
		if !isPosition {
			return low, high, false
		}
		// The range ignores whether a bound is strict, because the join checks the conditions
		// again.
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

// probesPay reports whether the rows hashed so far are few enough for a probe to cost less than the
// average lookup.
func (j *join) probesPay() bool {
	return !j.unselective || j.hashed.count*storedRowCost/2 <= j.spent/max(j.lookups, 1)
}

// build continues to fill the hash table, as far as buildPace and probesPay allow, and reports
// whether the table is complete.
func (j *join) build() bool {
	j.scanned.begin()
	defer j.scanned.pause()
	rows := j.building
	// A cost of 0 means that the build has not begun.
	if rows.cost == 0 {
		r := rows.wholeRequest()
		// A join that began with lookups leaves it to them to report missing history.
		r.RetainedOnly = !j.atOnce
		rows.open(r)
	}
	// interrupted stays set if an error unwinds the loop.
	rows.pauseAt, j.interrupted = buildPace*j.spent, true
	for j.probesPay() && rows.next() {
		j.scanned.count()
		if j.first.admits() {
			j.add()
		}
		// If the hash table cannot spill, return to lookups for good, since they need no disk.
		if j.diskError != nil && j.hashed.pending.runs != nil {
			rows.close()
			j.hashed.reset()
			j.hashThreshold, j.interrupted = never, false
			return false
		}
	}
	j.interrupted = false
	if rows.isOpen() {
		return false
	}
	j.first.reset()
	j.merge.stop()
	j.hashed.seal()
	return true
}
