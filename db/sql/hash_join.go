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
// subquery likewise. A run adds up what such scans cost. When that would have paid for reading the
// table once, without the conditions that have varied, it does so, and answers the further scans
// from a hash table. That gives the same rows in the same order, so it may depend on anything: the
// data, the blocks and the memory that a node has. A table that turns out larger than was paid for
// is dropped, and tried again after four times the cost.
//
// Scans by log_index mostly follow the log. Their hash table has only a window of it.

// Costs count the time of a row from column blocks.
const (
	lookupCost     = 32 // of starting a scan
	storedRowCost  = 8  // of a row from the log or the state
	entriesPerCost = 32 // whose columns are searched
	// hashShare is the part of a statement's memory that its hash tables may take.
	hashShare = 2
)

// isHashable reports whether every scan of a table has its rows in one order, whatever narrows it.
func isHashable(table string) bool {
	return vector.HasColumns(table) || table == "accounts" || table == "entry_references" ||
		isContractTable(table)
}

func (t *boundTable) canHash(plan *scanPlan) bool {
	return isHashable(t.name) && plan.sorting.isNatural() && len(plan.conditions) <= 64 &&
		len(t.columns) < 64 && slices.ContainsFunc(plan.conditions, condition.isKey)
}

// isKey reports whether a condition is an equality that SQLite checks again.
func (c condition) isKey() bool { return c.op == '=' && c.push != pushAsOf && c.push != pushArg }

// considerKey takes the i-th condition if it equates a join key that has no index.
func (p *planner) considerKey(tls *libc.TLS, words uintptr, i int) {
	c := element[lite.Tsqlite3_index_constraint](p.info.FaConstraint, i)
	column := &p.bound.columns[c.FiColumn]
	if c.Fop != lite.SQLITE_INDEX_CONSTRAINT_EQ || c.Fusable == 0 || p.keys>>c.FiColumn&1 == 0 ||
		lite.Xsqlite3_vtab_in(tls, words, int32(i), -1) != 0 || constantOf(tls, words, i) != 0 {
		return
	}
	switch name := libc.GoString(lite.Xsqlite3_vtab_collation(tls, words, int32(i))); {
	case column.kind.class == classText && strings.EqualFold(name, "BINARY"),
		column.kind.class == classExact && name == emit.Collation(types.Numeric),
		column.kind.class == classInteger:
		p.keyed = true
		p.take(i, condition{op: '=', takes: column.kind.class, column: int(c.FiColumn)},
			column.name, false)
	}
}

// hashUse is the state of a program concerning hash tables.
type hashUse struct {
	started   int // scans
	probed    map[probedKey]*probed
	hashBytes int64
}

// probedKey tells the tables of a program apart, as far as their scans differ.
type probedKey struct {
	plan *scanPlan
	hint *hint
}

// probed is a table that is scanned again and again.
type probed struct {
	first  []types.Value // the values of the conditions in the first scan
	varied uint64        // bits of those that had others since
	never  bool          // it gets no hash table
	table  *hashTable    // may be nil
	// spent is what its scans have cost, and due the cost at which a table is tried.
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
	r.drop(r.hashBytes)
	r.hashUse = hashUse{}
}

func (r *run) dropTable(p *probed) {
	if p.table != nil {
		r.drop(p.table.bytes)
		r.hashBytes, p.table = r.hashBytes-p.table.bytes, nil
	}
}

// probe starts the cursor's scan in a hash table, and reports whether there is one for it.
func (cur *cursor) probe(r *run, plan *scanPlan, args *arguments) (bool, error) {
	// Cells that are read directly are not known to the plan, and one scan needs no table.
	if r.started++; !plan.hashes || r.plan.direct != nil || r.started == 1 ||
		r.limits.HashCostMin == 0 {
		cur.probed = nil
		return false, nil
	}
	key := probedKey{plan, cur.scan.hint}
	p := r.probed[key]
	if p == nil {
		if p = (&probed{due: r.limits.HashCostMin}); r.probed == nil {
			r.probed = map[probedKey]*probed{}
		}
		r.probed[key] = p
	}
	if cur.probed = p; p.never || !p.compare(r, plan, args) {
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
			if v == p.first[i] {
				continue
			}
			p.varied |= 1 << i
			r.dropTable(p)
			// A hash table finds a range of the log, and dates have no better index.
			p.never = p.never ||
				!c.isKey() && c.push != pushIndex && c.push != pushTime && c.push != pushDate
		}
		keyed = keyed || c.isKey()
	}
	return keyed && !p.never
}

func (s *scan) isOfOneEntry() bool { return s.ofLog && s.To == s.From+1 }

// prepareTable reads a hash table for the cursor's scan if it is time to.
func (cur *cursor) prepareTable(r *run, plan *scanPlan, args *arguments) (err error) {
	p, s := cur.probed, &cur.scan
	windowEntries, windowScans := r.limits.WindowEntries, r.limits.WindowScans
	if s.isOfOneEntry() && !p.noWindows && (p.table == nil || !p.table.whole) {
		window := s.From / windowEntries
		follows := p.near >= windowScans && (window == p.window+1 || window+1 == p.window)
		if window != p.window {
			p.window, p.near = window, 0
		}
		if p.near++; (follows || p.near == windowScans) && (p.table == nil || !p.table.has(s)) {
			r.dropTable(p)
			p.table, err = cur.readTable(r, plan, args, window*windowEntries, 0)
			p.noWindows = p.table == nil
			return err
		}
	}
	if p.spent < p.due || p.table != nil && p.table.has(s) {
		return nil
	}
	r.dropTable(p)
	p.due = 4 * p.spent
	p.table, err = cur.readTable(r, plan, args, 0, 2*p.spent)
	return err
}

// readTable returns the hash table of all rows, or nil if that costs more than allowed. With none
// allowed it is that of the window from an entry on.
func (cur *cursor) readTable(
	r *run, plan *scanPlan, args *arguments, from juno.Index, allowed int,
) (*hashTable, error) {
	p, s := cur.probed, new(scan)
	if plan.fill(r, s, args, cur.table.tableInfo, p.varied) != nil || s.none {
		return nil, r.tick()
	}
	t := newHashTable(cur.table, plan, p.varied)
	if s.RowsHint, t.whole = 0, allowed > 0; !t.whole {
		s.From, s.To = max(s.From, from), min(s.To, from+r.limits.WindowEntries)
	}
	t.from, t.to = s.From, s.To
	rows, err := cur.table.open(r, s)
	if err != nil { // the scans will meet it again, if it matters
		return nil, r.tick()
	}
	defer rows.close()
	cost, rowCost := r.sift(cur.table, rows, plan, s)
	// The log is read as fast for scans of one entry each as for one of all.
	pays := rowCost < storedRowCost || !cur.scan.isOfOneEntry()
	for pays && (cost <= allowed || !t.whole) {
		more, err := rows.next()
		if err != nil || r.stopped() {
			break
		}
		if !more {
			t.index()
		} else if cost += rowCost; !t.add(rows, &cur.table.conn.out) {
			p.never = true
			break
		}
		if n := t.size() - t.bytes; n > 0 {
			if r.hashBytes+n > r.options.statementBytes()/hashShare || r.take(n) != nil {
				p.due = 1 << 62
				break
			}
			t.bytes, r.hashBytes = t.bytes+n, r.hashBytes+n
		}
		if !more {
			return t, nil
		}
	}
	r.dropTable(&probed{table: t})
	return nil, r.tick()
}
