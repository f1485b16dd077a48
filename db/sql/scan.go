package sql

import (
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strings"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// scanPlan says which conditions of a statement narrow a scan. SQLite checks all of them again,
// so a plan may leave out a condition, but must never narrow by more than it says.
type scanPlan struct {
	conditions []condition
	backward   bool
	needs      needs
	// onlyRange says that two scans at one moment differ in nothing but their Range.
	onlyRange bool
	// used has the bits of the columns that SQLite reads, as columnBit gives them.
	used uint64
	// hashes says that repeated scans may be answered from a hash table (hash_join.go).
	hashes bool
	// alternatives, if any, are the scans whose rows it merges (join_alternatives.go).
	alternatives []*scanPlan
}

// condition is one condition whose right side SQLite passes to the scan.
type condition struct {
	push   push
	op     byte  // '=', '<', '>', and 'l' and 'g' for <= and >=
	number int   // which argument, for pushArg
	takes  class // what that is, or the column of an equality
	column int   // of an equality
}

// opLimit is a condition that is none: the LIMIT of the statement, as a hint.
const opLimit = 'L'

// opRare is IS NOT NULL of a table's column in rareColumns.
const opRare = 'R'

// rareColumns has for some tables the one column in which few rows have a value.
var rareColumns = map[string]string{"journal": "reversed_by", "commands": "cosigners"}

// opPrefix is the hint that a pattern gives (rewrite_prefix.go).
const opPrefix = '^'

var conditionOps = map[uint8]byte{
	lite.SQLITE_INDEX_CONSTRAINT_EQ: '=', lite.SQLITE_INDEX_CONSTRAINT_LT: '<',
	lite.SQLITE_INDEX_CONSTRAINT_LE: 'l', lite.SQLITE_INDEX_CONSTRAINT_GT: '>',
	lite.SQLITE_INDEX_CONSTRAINT_GE: 'g', lite.SQLITE_INDEX_CONSTRAINT_LIMIT: opLimit,
	lite.SQLITE_INDEX_CONSTRAINT_MATCH: opPrefix,
}

// planner collects a scanPlan in one call of bestIndex.
type planner struct {
	bound *boundTable
	info  *lite.Sqlite3_index_info
	plan  scanPlan
	text  strings.Builder // the plan in words: its name, and what EXPLAIN QUERY PLAN shows
	equal map[string]bool // columns with an equality
	low   bool            // the stretch of the log has a lower, an upper bound
	high  bool
	// covers says that only stretches are wanted that begin before some entry.
	covers bool
	// keys are the columns that the hint says are join keys, and keyed that one has no index.
	keys  uint64
	keyed bool
}

// bestIndex is SQLite's question which conditions a scan can use, and what it then costs.
func bestIndex(tls *libc.TLS, table, words uintptr) int32 {
	bound := at[boundTable](at[liteTable](table).bound)
	p := planner{bound: bound, info: at[lite.Sqlite3_index_info](words), equal: map[string]bool{}}
	if bound.side.keys > 0 {
		if !p.takeProbes() {
			return lite.SQLITE_CONSTRAINT
		}
		return p.finish(tls, words)
	}
	all := true
	p.takeHint(tls, words)
	for i := range int(p.info.FnConstraint) {
		used, possible := p.consider(tls, words, i)
		if !possible {
			return lite.SQLITE_CONSTRAINT
		}
		all = all && used
	}
	p.orders()
	if !all || p.info.FnOrderBy > 0 && p.info.ForderByConsumed == 0 {
		p.dropLimit()
	}
	p.noteNeeds()
	p.estimate()
	return p.finish(tls, words)
}

// consider looks at the i-th condition. possible is false for a plan that cannot work: a table
// whose moment or arguments would not be known.
func (p *planner) consider(tls *libc.TLS, words uintptr, i int) (used, possible bool) {
	c := element[lite.Tsqlite3_index_constraint](p.info.FaConstraint, i)
	op := conditionOps[c.Fop]
	if op == opLimit {
		if c.Fusable != 0 {
			p.take(i, condition{op: opLimit}, "limit", false)
		}
		return true, true
	}
	if c.FiColumn < 0 || int(c.FiColumn) >= len(p.bound.columns) {
		return false, true
	}
	column := &p.bound.columns[c.FiColumn]
	if op == opPrefix {
		if used = c.Fusable != 0 && p.bound.takesPrefix(int(c.FiColumn)); used {
			p.take(i, condition{push: column.push, op: op}, column.name, true)
			if !p.bound.reorders { // whose estimate released nodes make without it
				p.low, p.high = true, true
			}
		}
		return used || column.push == pushAsOf, true
	}
	if c.Fusable != 0 && p.takeNullTest(i, c.Fop, column) {
		return false, true
	}
	switch column.push {
	case pushNone, pushParty, pushState:
		p.considerKey(tls, words, i)
		return false, true
	case pushAsOf, pushArg:
		if op != '=' {
			return false, true
		}
		if c.Fusable == 0 {
			return false, false
		}
		number := 0
		if column.push == pushArg {
			number = int(column.name[len(column.name)-1] - '1')
		}
		p.take(i, condition{
			push: column.push, op: op, number: number, takes: column.kind.class,
		}, column.name, true)
		return true, true
	}
	if c.Fusable == 0 || op == 0 || !column.takes(op) && !p.bound.takesPrefix(int(c.FiColumn)) {
		return false, true
	}
	// An equality under another collation holds for other texts too.
	collation := libc.GoString(lite.Xsqlite3_vtab_collation(tls, words, int32(i)))
	if column.kind.class != classInteger && !strings.EqualFold(collation, "BINARY") {
		return false, true
	}
	p.take(i, condition{
		push: column.push, op: op, takes: column.kind.class, column: int(c.FiColumn),
	}, column.name, false)
	switch {
	case column.push == pushCovers:
		p.covers = true
	case op == '=':
		p.equal[column.name] = true
	case op == '<' || op == 'l':
		p.high = true
	default:
		p.low = true
	}
	return true, true
}

// takeNullTest takes the i-th condition if it is an IS NOT NULL that narrows a scan.
func (p *planner) takeNullTest(i int, op uint8, column *columnInfo) bool {
	if op != lite.SQLITE_INDEX_CONSTRAINT_ISNOTNULL || column.name != rareColumns[p.bound.name] {
		return false
	}
	p.take(i, condition{push: pushReference, op: opRare}, column.name, false)
	return true
}

// takes reports whether a scan can use the operator on the column.
func (c *columnInfo) takes(op byte) bool {
	switch c.push {
	case pushIndex, pushTime, pushName, pushDate:
		return true
	case pushCovers:
		return op == '<' || op == 'l' || op == '='
	}
	return op == '='
}

func (p *planner) take(i int, c condition, name string, omit bool) {
	use := element[lite.Tsqlite3_index_constraint_usage](p.info.FaConstraintUsage, i)
	p.plan.conditions = append(p.plan.conditions, c)
	use.FargvIndex = int32(len(p.plan.conditions))
	if omit {
		use.Fomit = 1
	}
	if c.push == pushHint {
		return
	}
	if p.text.Len() > 0 {
		p.text.WriteByte(' ')
	}
	p.text.WriteString(name)
	switch c.op {
	case 'l':
		p.text.WriteString("<=")
	case 'g':
		p.text.WriteString(">=")
	case opPrefix:
		p.text.WriteString("^@")
	case opRare:
		p.text.WriteString(" IS NOT NULL")
	case opLimit:
	default:
		p.text.WriteByte(c.op)
	}
}

// dropLimit forgets the LIMIT where SQLite will still drop or sort rows: then it says nothing about
// how many are read.
func (p *planner) dropLimit() {
	for i := range p.plan.conditions {
		if p.plan.conditions[i].op == opLimit {
			p.plan.conditions[i].op = 0
			p.text.WriteByte('?')
		}
	}
}

// orders sees whether the rows come in the order that is asked for.
func (p *planner) orders() {
	n, natural := int(p.info.FnOrderBy), p.bound.order
	if n == 0 {
		return
	}
	backward, decided := false, false
	for i := range n {
		term := element[lite.Tsqlite3_index_orderby](p.info.FaOrderBy, i)
		if term.FiColumn < 0 {
			return
		}
		name := p.bound.columns[term.FiColumn].name
		if p.equal[name] {
			continue // the same in all rows
		}
		for len(natural) > 0 && natural[0] != name && p.equal[natural[0]] {
			natural = natural[1:]
		}
		desc := term.Fdesc != 0
		if len(natural) == 0 || natural[0] != name || decided && desc != backward ||
			desc && !p.bound.backward {
			return
		}
		natural, backward, decided = natural[1:], desc, true
	}
	p.info.ForderByConsumed = 1
	p.plan.backward = backward
	if backward {
		p.text.WriteString(" backward")
	}
}

// estimate tells SQLite what the scan costs, in rows.
func (p *planner) estimate() {
	rows := 100.0
	if p.bound.perEntry > 0 {
		rows = math.Max(10, float64(p.bound.conn.magnitude())*p.bound.perEntry)
	}
	switch {
	case p.isUnique():
		rows = 1
		p.info.FidxFlags |= lite.SQLITE_INDEX_SCAN_UNIQUE
	case p.equal["log_index"], p.equal["transfer_id"]:
		if rows = 2; p.equal["entry"] {
			rows = 1.5
		}
	case p.equal["reference"]:
		rows = 3
	case p.hasLookup():
		rows = math.Min(rows, math.Max(p.bound.few, 1))
	case p.low && p.covers:
		rows = 4
	case p.low && p.high:
		rows = math.Max(2, rows/10)
	case p.low || p.high:
		rows = math.Max(2, rows/3)
	}
	p.info.FestimatedRows = int64(rows)
	if p.info.FestimatedCost = rows + 1; p.keyed {
		// Just enough less that SQLite passes the key. It chooses the order of a join as before,
		// for the table may not fit into memory.
		p.info.FestimatedCost *= 0.8
	}
}

// magnitude returns about how many entries the running statement sees. Estimates depend on nothing
// else of the ledger, so nodes join in one order, whenever each has prepared the statement.
func (c *conn) magnitude() uint64 {
	if c.run == nil {
		return 1
	}
	return 1 << bits.Len64(uint64(c.run.head.Index))
}

func (p *planner) isUnique() bool {
	for _, set := range p.bound.unique {
		all := true
		for _, name := range set {
			all = all && p.equal[name]
		}
		if all {
			return true
		}
	}
	return false
}

// hasLookup reports whether an equality leads straight to few rows.
func (p *planner) hasLookup() bool {
	for name := range p.equal {
		switch p.bound.columns[p.bound.column(name)].push {
		case pushName, pushSource, pushTarget, pushAccount, pushClient, pushTagKey, pushDate,
			pushCaptures, pushReverses:
			return true
		}
	}
	return false
}

// finish stores the plan under a number that comes back in the scan.
func (p *planner) finish(tls *libc.TLS, words uintptr) int32 {
	text := p.text.String()
	p.plan.used = p.info.FcolUsed
	name := fmt.Sprint(text, p.plan.used, len(p.plan.conditions))
	number, known := p.bound.byName[name]
	if !known {
		number = len(p.bound.plans)
		plan := p.plan
		plan.onlyRange = !slices.ContainsFunc(plan.conditions, func(c condition) bool {
			return c.push != pushHint &&
				!slices.Contains([]push{pushNone, pushIndex, pushTime, pushAsOf}, c.push)
		})
		plan.hashes = p.bound.canHash(&plan)
		plan.alternatives = p.bound.planAlternatives(plan)
		p.bound.plans = append(p.bound.plans, &plan)
		p.bound.byName[name] = number
	}
	p.info.FidxNum = int32(number)
	if scans := p.bound.conn.outlined; scans != nil {
		text, *scans = "#"+itoa(len(*scans)), append(*scans, p.facts(tls, words))
	}
	z := cString(tls, text)
	if z == 0 {
		return lite.SQLITE_NOMEM
	}
	p.info.FidxStr, p.info.FneedToFreeIdxStr = z, 1
	return lite.SQLITE_OK
}
