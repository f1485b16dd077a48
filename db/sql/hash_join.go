package sql

import (
	"slices"
	"strings"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/sql/emit"
	"juno/internal/sql/types"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// SQLite joins by starting a scan of the inner table for each outer row, and runs a correlated
// subquery likewise. A run adds up what such scans cost, and spends as much again on reading the
// table once, without the conditions that have varied. If it gets to the end, it answers the
// further scans from a hash table. So it takes at most about twice the time of the better way,
// whatever the size of the table. Both give the same rows in the same order, so the choice may
// depend on anything: the data, the blocks and the memory that a node has.
//
// The hash table is that of package vector, whose own joins serve only groups over blocks.
//
// Scans by log_index mostly follow the log. Their hash table has only a window of it.
// One that exceeds the memory is read again, into a temporary file (hash_spill.go).

// Costs count the time of a row from column blocks.
const (
	lookupCost     = 32 // of starting a scan, and of an entry that an index names
	storedRowCost  = 8  // of a row from the log or the state
	entriesPerCost = 8  // whose columns are searched
	surveyCost     = 2  // how many times as long the survey of a partner takes (sieve.go)
	// hashShare is the part of a statement's memory that its hash tables may take.
	hashShare = 2
)

// isHashable reports whether every scan of a table has its rows in one order, whatever narrows it.
func isHashable(table string) bool {
	return vector.HasColumns(table) || table == "accounts" || table == "entry_references" ||
		strings.HasPrefix(table, "pending_") || isContractTable(table)
}

func (t *boundTable) canHash(plan *scanPlan) bool {
	byName := func(c condition) bool { return c.isKey() && c.push == pushName }
	inOneOrder := isHashable(t.name) || t.reorders && !slices.ContainsFunc(plan.conditions, byName)
	return (inOneOrder || t.computed) && len(plan.conditions) <= 64 &&
		len(t.columns) < 64 && slices.ContainsFunc(plan.conditions, condition.isKey)
}

// isKey reports whether a condition is an equality that SQLite checks again.
func (c condition) isKey() bool { return c.op == '=' && c.push != pushAsOf && c.push != pushArg }

// canVary reports whether one hash table serves all values of a condition. It finds a range of the
// log, and dates have no better index.
func (c condition) canVary() bool {
	return c.isKey() || c.push == pushIndex || c.push == pushTime || c.push == pushDate
}

// considerKey takes the i-th condition if it equates a join key that has no index, or a column
// whose index must not change SQLite's plan.
func (p *planner) considerKey(tls *libc.TLS, words uintptr, i int) {
	c := element[lite.Tsqlite3_index_constraint](p.info.FaConstraint, i)
	column := &p.bound.columns[c.FiColumn]
	if c.Fop != lite.SQLITE_INDEX_CONSTRAINT_EQ || c.Fusable == 0 ||
		lite.Xsqlite3_vtab_in(tls, words, int32(i), -1) != 0 {
		return
	}
	joins := (p.bound.computed || p.keys>>c.FiColumn&1 != 0) && constantOf(tls, words, i) == 0
	if !joins && column.push == pushNone {
		return
	}
	switch name := libc.GoString(lite.Xsqlite3_vtab_collation(tls, words, int32(i))); {
	case column.kind.class == classText && strings.EqualFold(name, "BINARY"),
		column.kind.class == classExact && name == emit.Collation(types.Numeric),
		column.kind.class == classInteger:
		p.keyed = p.keyed || joins
		p.take(i, condition{
			push: column.push, op: '=', takes: column.kind.class, column: int(c.FiColumn),
		}, column.name, false)
	}
}

// hashUse is the state of a program concerning hash tables.
type hashUse struct {
	started   int // scans
	probed    map[probedKey]*probed
	hashBytes int64
}

// probedKey tells the tables of a program apart.
type probedKey struct {
	plan *scanPlan
	hint *hint
	nth  int // among the open cursors with that plan and hint
}

// probed is a table that is scanned again and again.
type probed struct {
	owner  *cursor       // nil once that is closed
	first  []types.Value // the values of the conditions in the first scan
	varied uint64        // bits of those that had others since
	never  bool          // it gets no hash table
	spills bool          // its hash table is in a temporary file
	table  *hashedRows   // may be nil
	whole  *tableRead    // that is in progress; may be nil
	// spent is what its scans have cost, and due the cost at which whole begins.
	spent, due int
	// window is where the last scans by log_index were, and near how many.
	window    juno.Index
	near      int
	noWindows bool
}

func (p *probed) spend(cost int) {
	if p != nil {
		p.spent += cost
	}
}

func (r *run) closeHashes() {
	for _, p := range r.probed { // order: each by itself
		r.dropTables(p)
	}
	r.hashUse = hashUse{}
}

func (r *run) dropTable(t *hashedRows) {
	if t != nil {
		r.drop(t.held)
		r.hashBytes -= t.held
		if t.spilled != nil {
			t.spilled.rows.close()
		}
	}
}

func (r *run) dropTables(p *probed) {
	r.dropTable(p.table)
	if p.whole != nil {
		p.whole.rows.close()
		r.dropTable(p.whole.table)
	}
	p.table, p.whole = nil, nil
}

// probe starts the cursor's scan in a hash table, and reports whether there is one for it.
func (cur *cursor) probe(r *run, plan *scanPlan, args *arguments) (bool, error) {
	r.started++
	// Cells that are read directly are not known to the plan, and one scan needs no table. Nor do
	// keys that were counted to be few.
	if !plan.hashes || r.plan.direct != nil || r.started == 1 || r.limits.HashCostMin == 0 ||
		r.part != nil && r.part.Keys != nil && cur.table.side.keys == 0 {
		cur.probed = nil
		return false, nil
	}
	p := cur.own(r, plan)
	cur.probed = p
	if p.never || !p.compare(r, plan, args) {
		return false, nil
	}
	if err := cur.prepareTable(r, plan, args); err != nil {
		return false, err
	}
	if p.table == nil || !p.table.find(&cur.scan, args, &cur.matches) {
		p.spend(lookupCost)
		return false, nil
	}
	if cur.reader != &cur.matches {
		cur.closeReader()
	}
	cur.reader, cur.plan, cur.probed = &cur.matches, nil, nil
	return true, nil
}

// own returns the record of the cursor's scans with a plan. Open cursors share none, because one
// would drop the hash table that the other reads. SQLite closes the cursor of a correlated subquery
// for each outer row, so the record outlasts it.
func (cur *cursor) own(r *run, plan *scanPlan) *probed {
	if r.probed == nil {
		r.probed = map[probedKey]*probed{}
	}
	for key := (probedKey{plan: plan, hint: cur.scan.hint}); ; key.nth++ {
		p := r.probed[key]
		if p == nil {
			p = &probed{due: r.limits.HashCostMin}
			r.probed[key] = p
		}
		if p.owner == nil {
			p.owner, cur.owned = cur, append(cur.owned, p)
		}
		if p.owner == cur {
			return p
		}
	}
}

func (cur *cursor) disown() {
	for _, p := range cur.owned {
		p.owner = nil
	}
	cur.probed, cur.owned = nil, slices.Delete(cur.owned, 0, len(cur.owned))
}

// compare notes which conditions vary, and reports whether a hash table can stand for those.
func (p *probed) compare(r *run, plan *scanPlan, args *arguments) bool {
	var v types.Value
	keyed := false
	for i, c := range plan.conditions {
		if p.varied>>i&1 == 0 {
			if !readValue(args.tls, args.word(i), &v) || len(v.Text) > smallBytes/64 {
				p.never = true
				return false
			}
			if len(p.first) == i {
				v.Text = strings.Clone(v.Text)
				p.first = append(p.first, v)
			}
			// A digest narrows no scan, so it is a key even while it stays the same.
			if c.op == 0 || v == p.first[i] && p.owner.table.side.keys == 0 {
				continue
			}
			p.varied |= 1 << i
			r.dropTables(p)
			p.never = p.never || !c.canVary()
		}
		keyed = keyed || c.isKey()
	}
	return keyed && !p.never
}

func (s *scan) isOfOneEntry() bool { return s.ofLog && s.To == s.From+1 }

// never is a cost that no scans reach.
const never = 1 << 62

// prepareTable reads a hash table for the cursor's scan, as far as that is paid for.
func (cur *cursor) prepareTable(r *run, plan *scanPlan, args *arguments) error {
	p, s := cur.probed, &cur.scan
	if p.table != nil && p.table.whole {
		return nil
	}
	if s.isOfOneEntry() && !p.noWindows && p.entersWindow(s.From, r.limits) &&
		(p.table == nil || !p.table.has(s)) {
		r.dropTables(p)
		from := p.window * r.limits.WindowEntries
		if read := cur.beginRead(r, plan, args, from, from+r.limits.WindowEntries); read != nil {
			p.table, _ = read.resume(r, &cur.table.conn.out, never)
		}
		p.noWindows = p.table == nil
		return r.tick()
	}
	if cur.table.computed {
		cur.closeReader() // whose memory the hash table may need
		cur.plan, p.spent = nil, never/2
	}
	// Scans that may yet earn a window need not pay for all.
	if p.spent < p.due || p.table != nil && p.table.has(s) ||
		!p.noWindows && 2*p.near*lookupCost > p.spent {
		return nil
	}
	if p.whole == nil {
		if p.whole = cur.beginRead(r, plan, args, 0, 0); p.whole == nil {
			p.due = never
			return r.tick()
		}
	}
	if t, over := p.whole.resume(r, &cur.table.conn.out, p.spent); over {
		tooLarge := p.whole.table.bytes() > p.whole.table.held
		p.whole = nil
		switch {
		case t != nil:
			r.dropTables(p)
			p.table = t
		case tooLarge && !p.spills && r.disk.Disk != nil && p.lacksIndex(plan):
			p.spills = true
		default:
			p.due = never
		}
	}
	return r.tick()
}

// lacksIndex reports whether the scans vary in a key that narrows none of them.
func (p *probed) lacksIndex(plan *scanPlan) bool {
	for i, c := range plan.conditions {
		if p.varied>>i&1 != 0 && c.isKey() && c.push.isUnplanned() {
			return true
		}
	}
	return false
}

// entersWindow notes the scan of an entry, and reports whether its window is worth reading now.
func (p *probed) entersWindow(index juno.Index, l *vector.Limits) bool {
	window := index / l.WindowEntries
	follows := p.near >= l.WindowScans && (window == p.window+1 || window+1 == p.window)
	if window != p.window {
		p.window, p.near = window, 0
	}
	p.near++
	return follows || p.near%l.WindowScans == 0
}

// tableRead is the reading of a hash table.
type tableRead struct {
	table         *hashedRows
	scan          scan
	rows          reader
	cost, rowCost int
}

// beginRead opens the rows of the entries [from, to), or all if to is 0. It returns nil if they
// cannot be read, which the scans will find too if it matters, or if that would not pay.
func (cur *cursor) beginRead(
	r *run, plan *scanPlan, args *arguments, from, to juno.Index,
) *tableRead {
	read := &tableRead{}
	s := &read.scan
	if plan.fill(r, s, args, cur.table.tableInfo, cur.probed.varied) != nil || s.none {
		return nil
	}
	s.RowsHint = 0
	if to != 0 {
		s.From, s.To = max(s.From, from), min(s.To, to)
	}
	read.table = newHashedRows(cur.table, plan, cur.probed.varied, s)
	read.table.whole = to == 0
	var err error
	if read.rows, err = r.openTable(cur.table.tableInfo, s); err != nil {
		return nil
	}
	// The log is read as fast for scans of one entry each as for one of all.
	read.cost, read.rowCost = r.sift(cur.table, read.rows, plan, s, to == 0)
	if read.rowCost == storedRowCost && cur.scan.isOfOneEntry() {
		read.rows.close()
		return nil
	}
	if to == 0 && cur.probed.spills {
		read.table.spilled = r.newSpilledRows()
	}
	return read
}

// resume reads rows until they have cost what is allowed. If it is over, the reader is closed, and
// the table is nil if the rows could not be read or kept.
func (read *tableRead) resume(r *run, out *result, allowed int) (_ *hashedRows, over bool) {
	for t := read.table; read.cost <= allowed; read.cost += read.rowCost {
		more, err := read.rows.next()
		if err != nil || r.stopped() || more && !t.add(read.rows, out) || !r.holdTable(t) ||
			!more && !t.seal() {
			read.rows.close()
			r.dropTable(t)
			return nil, true
		}
		if !more {
			read.rows.close()
			return t, true
		}
	}
	return nil, false
}

func (r *run) hashBytesMax() int64 { return r.workBytes() / hashShare }

// holdTable takes the memory by which a table has grown, and reports whether there is enough.
func (r *run) holdTable(t *hashedRows) bool {
	n := t.bytes() - t.held
	if n <= 0 {
		return true
	}
	if r.hashBytes+n > r.hashBytesMax() || r.take(n) != nil {
		return false
	}
	t.held, r.hashBytes = t.held+n, r.hashBytes+n
	return true
}
