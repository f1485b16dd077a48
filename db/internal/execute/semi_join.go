package execute

import (
	"slices"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
)

// The text of a statement decides the order of a join, and so the order of its rows. But no fixed
// order suits both a common and a rare tag. So the first side of a join skips the log entries in
// which a partner has no rows. A partner is a table that must have a row with the same log index,
// because of an inner join or an EXISTS. For example, postings is a partner of journal_tags in
//
//	journal_tags g JOIN postings p USING (log_index, entry) WHERE g.key = 'cc' AND p.account = 'a'
//
// The skipped rows would have been dropped anyway, and the others keep their order. There are two
// methods:
//   - A search reads the partner by its own conditions. If that finds few rows, the first side
//     looks up only their entries.
//   - Otherwise, while a merge reads the partner, a scan of column blocks follows it from one of
//     its entries to the next (see merge.leader).

const (
	// partnerRowsMin is how many rows of a partner count as few on any ledger.
	partnerRowsMin = 16
	// Reading an entry twice by lookups, for the search and for the join, costs as much as a scan
	// of the column blocks of about entriesPerPartnerRow entries.
	entriesPerPartnerRow = 512
	// A search of a partner's column blocks costs about as much as joining one row of the first
	// side for every entriesPerJoinedRow entries of the log.
	entriesPerJoinedRow = 64
)

// semiJoin reads a table of the log, and leaves out entries in which a partner has no rows.
type semiJoin struct {
	rows *cursor
	// position is the slot of the log index of rows.
	position *value
	// searches has a function for each partner with an index. It adds the log indexes of the
	// partner's rows to found. It returns false if there are more rows than the quota, or if it
	// would have to scan column blocks although inBlocks is false.
	searches []func(quota int, inBlocks bool) bool
	found    *sorter
	// merges has the merges that read a partner.
	merges []*merge
	// quotaMax is the largest quota of a search that scans no column blocks.
	quotaMax int
	next     step

	// These fields describe the current run of the scan. count is the number of its rows so far,
	// and last is the log index of the latest. The next search is due at the row number due.
	// narrowed is true once a search has succeeded.
	count, due int
	last       value
	narrowed   bool
}

// readWithPartners returns the step that reads an open cursor, whose scan checks the conditions.
func (c *compiler) readWithPartners(rows *cursor, conditions []*tree.Expr, next step) step {
	t := rows.side
	// If the beginning of the log is missing, a partner's scan would report that, although no
	// lookup may need those entries.
	if t.table.Position < 0 || t.table.Computed || t.page != nil || c.First > 1 ||
		c.Limits.HashCostMin == 0 || c.hidesHandovers() ||
		slices.ContainsFunc(rows.bounds, t.findsFew) {
		return c.filterByColumns(rows, next)
	}
	s := &semiJoin{rows: rows, next: next}
	s.quotaMax = max(partnerRowsMin, min(c.rowQuota(), int(c.Last)/entriesPerPartnerRow))
	for _, e := range conditions {
		if e.Op != tree.OpExists {
			continue
		}
		if q := e.Query.Select; q != nil && !q.Grouped && q.From != nil && q.From.Table != nil {
			p := c.newSide(q.From)
			p.on = conjuncts(nil, q.Where)
			if c.isPartner(p, []*side{t}) {
				c.addSearch(s, p, "ENTRIES OF EXISTS")
				if own := c.level.subqueries[e.Query]; own != nil {
					c.addMerge(s, p, own.merge)
				}
			}
		}
	}
	for _, p := range c.partnersOf(t) {
		c.addSearch(s, p, "ENTRIES OF "+nameOf(p.source))
		if p.join != nil {
			c.addMerge(s, p, p.join.merge)
		}
	}
	if s.searches != nil {
		s.position, next = c.slotOf(columnOf(t.source, t.table.Position)), s.pass
	}
	all := c.filterByColumns(rows, next)
	if s.searches == nil && s.merges == nil {
		return all
	}
	return func() bool { return s.run(all) }
}

// addMerge lets the scan follow the merge that reads a partner. m may be nil.
func (c *compiler) addMerge(s *semiJoin, partner *side, m *merge) {
	// If the partner is read in parts, each part has a merge of its own.
	if m != nil && !s.rows.side.descending && !c.isSplitBy(partner, partner.on, true) {
		s.merges = append(s.merges, m)
	}
}

// partnersOf returns the partners among the sides that are joined after t. The list ends at a side
// that could raise an error for a row of t, since that error must not depend on what is skipped.
func (c *compiler) partnersOf(t *side) (partners []*side) {
	sameEntry := []*side{t}
	for _, p := range t.later {
		if !p.optional && c.isPartner(p, sameEntry) {
			partners, sameEntry = append(partners, p), append(sameEntry, p)
		}
		if p.table == nil || !vector.HasColumns(p.source.Table.Name) || p.source.AsOf != nil ||
			p.source.Args != nil || c.takesParameters(p) ||
			p.optional && slices.ContainsFunc(p.on, c.mayFail) {
			break
		}
	}
	return partners
}

// isPartner reports whether p is a table whose rows do not depend on the outer row, and whose
// conditions equate its log index with the log index of one of some sides.
func (c *compiler) isPartner(p *side, sides []*side) bool {
	if f := c.sourceFacts(p.source); p.table == nil || f.has(hasQuery) || !f.isFixed() ||
		c.takesParameters(p) {
		return false
	}
	return slices.ContainsFunc(c.boundsOf(p, p.on), func(b bound) bool {
		return b.Column == p.table.Position && b.Operator == '=' &&
			slices.ContainsFunc(sides, func(t *side) bool {
				return t.owns(b.expr) && b.expr.Index == t.table.Position
			})
	})
}

// takesParameters reports whether a condition of a side sets a parameter of its table.
func (c *compiler) takesParameters(t *side) bool {
	return slices.ContainsFunc(t.on, func(e *tree.Expr) bool { return c.setsParameter(t, e) })
}

// addSearch compiles the search for the entries of a partner, if its own conditions have an index.
// heading names the search for EXPLAIN.
func (c *compiler) addSearch(s *semiJoin, partner *side, heading string) {
	p := c.newSide(partner.source)
	own, _ := partition(partner.on, func(e *tree.Expr) bool {
		return c.isOwn(p, e) && !c.hasSubquery(e) && !c.mayFail(e)
	})
	if c.bestStrength(p, own, false) < closedRangeStrength && !c.hasExtraBound(p, own) {
		return
	}
	a := c.newActual()
	defer c.nest(a, heading)()
	// The search reads fewer columns than the join, so it gets slots of its own.
	defer func(slots []*value) { c.slots[p.source] = slots }(c.slots[p.source])
	c.declare(p.source)
	if s.found == nil {
		s.found = c.newSorter(1,
			[]sortKey{{collation: bytewise, descending: s.rows.side.descending}})
	}
	index, row, left := c.slotOf(columnOf(p.source, p.table.Position)), make([]value, 1), 0
	search := a.timing(c.access(p, own, false, a.counting(func() bool {
		row[0], left = *index, left-1
		s.found.add(row)
		return left >= 0
	})))
	s.searches = append(s.searches, func(quota int, inBlocks bool) bool {
		left = quota
		// A side without a quota may run a long scan.
		if inBlocks && vector.HasColumns(p.source.Table.Name) {
			quota = 0
		}
		// After an error the ordinary scan goes on, and meets the error again if it matters.
		few, _ := speculate(func() bool {
			complete, _ := p.withinQuota(quota, search)
			return complete
		})
		return few
	})
}

// run produces the rows. all is the ordinary scan, whose consumer is pass if there are searches.
func (s *semiJoin) run(all step) bool {
	for _, m := range s.merges {
		m.leader = s.rows
	}
	s.count, s.due, s.last, s.narrowed = 0, 2*partnerRowsMin, value{}, false
	// A long scan is certain to cost more than a search. Any other scan must first show that it
	// does (see pass).
	if s.rows.isLong() {
		s.due, s.narrowed = max(s.due, s.blocksDue()), s.search(s.quotaMax, false)
	}
	// Following a merge is cheaper than a search of the same blocks.
	if s.rows.blocks != nil && s.merges != nil {
		s.due = never
	}
	if !s.narrowed {
		if more := all(); !s.narrowed {
			return more
		}
	}
	s.rows.close()
	// The entries up to s.last have been read already.
	return s.found.drain(firstOfEach(s.found.keys, func(row []value) bool {
		return s.count > 0 && s.found.keys[0].order(row[0], s.last) <= 0 ||
			s.rows.readEntry(row[0].n, s.next)
	}))
}

// blocksDue returns the number of rows from which on a search may scan column blocks.
func (s *semiJoin) blocksDue() int { return int(s.rows.Last) / entriesPerJoinedRow }

// pass consumes a row of the ordinary scan. Whenever the number of rows has quadrupled, it searches
// the partners for half as many, so that searches in vain cost less than the scan itself. It does
// so only at the first row of an entry, and ends the scan there if a search succeeds.
func (s *semiJoin) pass() bool {
	if s.count >= s.due && *s.position != s.last {
		quota, inBlocks := min(s.count/2, s.quotaMax), s.count >= s.blocksDue()
		s.due = 4 * s.count
		// This is the last search. The scan may cover the whole log, and the lookups that replace
		// it must cost much less.
		if inBlocks {
			wholeCost := int(s.rows.Last) * s.rows.rowCost()
			quota, s.due = max(s.quotaMax, wholeCost/scatteredRowCost/4), never
		}
		if s.narrowed = s.search(quota, inBlocks); s.narrowed {
			return false
		}
	}
	s.count, s.last = s.count+1, *s.position
	return s.next()
}

// search reports whether some partner has at most quota rows. found then has their log indexes.
func (s *semiJoin) search(quota int, inBlocks bool) bool {
	return slices.ContainsFunc(s.searches, func(search func(int, bool) bool) bool {
		s.found.reset()
		return search(quota, inBlocks)
	})
}
