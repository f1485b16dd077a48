package sql

import (
	"context"
	"strings"

	"juno"
)

// rewriter walks a statement, gives every expression its kind and collects the changes that keep
// amounts exact. It refuses what it cannot keep exact, and every name that it does not know.
type rewriter struct {
	text  string
	edits edits
	// false while the columns of a common table expression are only being found out
	emit     bool
	selects  int         // SELECTs visited
	ors      bool        // a condition has an OR
	asOfUses int         // how often a hidden as_of column was named
	moment   juno.Millis // the latest one that AS OF names in the text
	local    bool        // something is read that each node has of its own
	shape    []argShape
	taken    []juno.ValueKind     // what parameters take, where that is asked
	converts map[*expr]conversion // of parameters
	// contracts returns the tables of contracts; nil: none can be had.
	contracts func() *contractSet
	tables    map[string]*tableInfo // those of them that the statement names
	rewriteBudget
}

// plan is a statement that may run: what SQLite gets, and what its answer looks like.
type plan struct {
	executable
	original string
	text     string
	back     offsetMap
	columns  []planColumn
	slots    []slot
	explain  bool
	direct   []int            // places of the columns in their table; nil: see direct.go
	moment   juno.Millis      // the latest one that the text names
	local    bool             // each node has an answer of its own
	takes    []juno.ValueKind // what each argument is wanted as, where that was asked
	// contracts are those whose tables it reads; nil: none.
	contracts *contractSet
	tables    map[string]*tableInfo // by name
	edits     int                   // how many the text has got
}

// planColumn is one column of the answer.
type planColumn struct {
	name string
	kind kind
}

// bytes returns about how much memory a plan takes.
func (p *plan) bytes() int {
	const itemBytes, contractColumnBytes = 64, 256
	n := len(p.original) + len(p.text) + itemBytes*(p.edits+len(p.columns)+len(p.slots))
	if p.program != nil {
		n += p.size()
	}
	for _, t := range p.tables { // order: a sum
		n += contractColumnBytes * len(t.columns)
	}
	return n
}

// makePlanWithin parses and rewrites a statement whose arguments will have that shape, unless ctx
// ends first. It asks for the tables of contracts only where the statement names one.
func makePlanWithin(
	ctx context.Context, text string, shape []argShape, contracts func() *contractSet,
) (p *plan, err error) {
	m := newMeter(ctx)
	defer m.close()
	defer catch(&err)
	s := newParser(&lexer{text: text, meter: m}).statement()
	resolve(s.params, shape)
	w := &rewriter{
		text: text, emit: true, shape: shape, taken: openArgs(shape),
		converts:  map[*expr]conversion{},
		contracts: contracts, rewriteBudget: rewriteBudget{meter: m},
	}
	columns := w.selectStmt(s.sel, nil, nil)
	p = &plan{original: text, explain: s.explain.end > 0, slots: w.slots(s.params)}
	if p.explain {
		w.replace(s.explain.start, s.explain.end, "EXPLAIN QUERY PLAN")
	}
	if shown := w.direct(s.sel); shown != nil && !p.explain {
		p.direct = shown
		w.replace(s.sel.cores[0].shownStart, s.sel.cores[0].shownEnd, "1")
	}
	p.moment, p.local, p.takes = w.moment, w.local, w.taken
	p.tables, p.edits = w.tables, w.edited
	p.text, p.back = w.edits.apply(text)
	for _, c := range columns {
		p.columns = append(p.columns, planColumn{c.name, c.kind})
	}
	if p.explain {
		p.columns = []planColumn{
			{"id", kindInteger},
			{"parent", kindInteger},
			{"notused", kindInteger},
			{"detail", kindText},
		}
	}
	return p, nil
}

func (w *rewriter) wrap(e *expr, open, close string) {
	w.scan(e.start, len(open)+len(close))
	if w.emit {
		w.lengthen(e.start, len(open)+len(close))
		w.edits.wrap(e.start, e.end, open, close)
	}
}

func (w *rewriter) replace(start, end int, text string) {
	if w.emit {
		w.lengthen(start, len(text))
		w.edits.replace(start, end, text)
	}
}

// source returns the text of an expression, shortened for a message.
func (w *rewriter) source(e *expr) string {
	s := w.text[e.start:e.end]
	if len(s) > 40 {
		s = s[:40] + "…"
	}
	return s
}

// column is one column of a table, subquery or result.
type column struct {
	name   string
	kind   kind
	hidden bool
	// joined marks a column that USING or NATURAL merged into one further left.
	joined bool
	// expr is the result expression that made the column, nil for a star.
	expr *expr
}

// scope is what names mean in one SELECT.
type scope struct {
	outer   *scope
	ctes    *cteScope
	items   []scopeItem
	aliases []column // results, once they can be named
	windows map[string]*window
}

// scopeItem is one table of a FROM clause.
type scopeItem struct {
	name    string
	columns []column
	unique  [][]string // columns that together occur once
	money   bool       // its amounts are in what its column currency says
}

// cteScope is a WITH clause and those around it.
type cteScope struct {
	outer   *cteScope
	entries []*cteEntry
}

// cteEntry is one common table expression and its columns, found out when first needed.
type cteEntry struct {
	def     *cte
	scope   *cteScope
	busy    bool
	columns []column
	parts   int // of its query, with the common table expressions that it reads
}

// findCTE returns the common table expression of a name, nil if there is none.
func (w *rewriter) findCTE(s *cteScope, name name) *cteEntry {
	for ; s != nil; s = s.outer {
		w.search(name.start, name.text, len(s.entries))
		for _, e := range s.entries {
			if strings.EqualFold(e.def.name.text, name.text) {
				return e
			}
		}
	}
	return nil
}

// rename gives columns the names of a list such as the one in WITH t(a, b).
func rename(columns []column, names []name, at name) []column {
	if names == nil {
		return columns
	}
	if len(names) != len(columns) {
		fail(at.start, "", "table %s has %d columns but %d names", at.text, len(columns),
			len(names))
	}
	for i := range columns {
		columns[i].name = names[i].text
	}
	return columns
}

// cteColumns returns the columns of an entry. A recursive one is walked until its kinds settle:
// the first SELECT gives the start, the recursive ones can only widen it.
func (w *rewriter) cteColumns(e *cteEntry) []column {
	if e.columns != nil {
		return e.columns
	}
	if e.busy {
		fail(e.def.name.start, "", "circular reference: %s", e.def.name.text)
	}
	emit := w.emit
	w.emit, e.busy = false, true
	first := *e.def.sel
	first.cores, first.order, first.limits = first.cores[:1], nil, nil
	columns := w.cteWalk(e, &first)
	for { // kinds only widen, and each column can a few times
		e.columns = columns
		columns = w.cteWalk(e, e.def.sel)
		if sameKinds(columns, e.columns) {
			break
		}
	}
	w.emit, e.busy = emit, false
	e.columns = columns
	return columns
}

// cteWalk walks the query of an entry. SQLite compiles it where it is read, not where it stands.
func (w *rewriter) cteWalk(e *cteEntry, s *selectStmt) []column {
	outside := w.expanded
	w.expanded, e.parts = 0, 0 // a recursive reference is no copy
	columns := derived(w.selectStmt(s, nil, e.scope))
	w.expanded, e.parts = outside, w.expanded
	return rename(columns, e.def.columns, e.def.name)
}

func sameKinds(a, b []column) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if a[i].kind != b[i].kind {
			return false
		}
	}
	return true
}

// derived returns the columns as a subquery shows them to the outside.
func derived(columns []column) []column {
	out := make([]column, len(columns))
	for i, c := range columns {
		out[i] = column{name: c.name, kind: c.kind.derived()}
	}
	return out
}

// selectStmt walks a whole SELECT and returns its result columns.
func (w *rewriter) selectStmt(s *selectStmt, outer *scope, ctes *cteScope) []column {
	w.step(s.start)
	w.scan(s.start, s.end-s.start)
	w.selects++
	if len(s.with) > 0 {
		ctes = w.with(s.with, ctes)
	}
	var all [][]column
	var inner *scope
	for _, c := range s.cores {
		columns, sc := w.core(c, outer, ctes)
		if len(all) > 0 && len(columns) != len(all[0]) {
			fail(c.start, "", "SELECTs to the left and right of %s have %d and %d columns",
				c.compound, len(all[0]), len(columns))
		}
		all = append(all, columns)
		inner = sc
	}
	columns := all[0]
	if len(all) > 1 {
		columns = w.mergeCores(s, all)
	}
	for _, t := range s.order {
		if len(all) > 1 {
			w.compoundOrder(t, columns)
		} else {
			w.order(t, inner, true)
		}
	}
	w.limits(s, &scope{outer: outer, ctes: ctes})
	return columns
}

func (w *rewriter) with(defs []*cte, outer *cteScope) *cteScope {
	sc := &cteScope{outer: outer}
	for _, d := range defs {
		if findTable(d.name.text) != nil {
			fail(d.name.start, "choose another name", "%s is a table of the ledger", d.name.text)
		}
		sc.entries = append(sc.entries, &cteEntry{def: d, scope: sc})
	}
	for _, e := range sc.entries {
		w.cteColumns(e)
		if w.emit {
			w.cteWalk(e, e.def.sel)
		}
	}
	return sc
}

// mergeCores gives the columns of a compound one kind each.
func (w *rewriter) mergeCores(s *selectStmt, all [][]column) []column {
	out := make([]column, len(all[0]))
	for i := range out {
		parts := make([]part, 0, len(all))
		for n, columns := range all {
			parts = append(parts, part{columns[i].expr, columns[i].kind, s.cores[n].start})
		}
		out[i] = column{name: all[0][i].name, kind: w.merge(parts).derived()}
	}
	return out
}

// core walks one SELECT or VALUES.
func (w *rewriter) core(c *core, outer *scope, ctes *cteScope) ([]column, *scope) {
	w.step(c.start)
	sc := &scope{outer: outer, ctes: ctes}
	if c.values != nil {
		sc.aliases = w.values(c, sc)
		return sc.aliases, sc
	}
	if c.from != nil {
		w.from(c.from, sc)
	}
	for _, nw := range c.windows {
		if sc.windows == nil {
			sc.windows = map[string]*window{}
		}
		w.window(nw.def, sc)
		sc.windows[strings.ToLower(nw.name.text)] = nw.def
	}
	var columns []column
	for _, r := range c.results {
		columns = append(columns, w.result(r, sc)...)
		checkWidth(c.start, len(columns))
	}
	sc.aliases = columns
	if c.where != nil {
		w.conjuncts(c.where, sc)
	}
	for _, g := range c.group {
		w.refuseParam(g, "GROUP BY")
		w.expr(g, sc)
	}
	if c.having != nil {
		w.condition(c.having, sc)
	}
	w.grouped(c, sc)
	return columns, sc
}

func (w *rewriter) values(c *core, sc *scope) []column {
	width := len(c.values[0])
	checkWidth(c.start, width)
	parts := make([][]part, width)
	for _, row := range c.values {
		if len(row) != width {
			fail(row[0].start, "", "rows of VALUES have %d and %d columns", width, len(row))
		}
		for i, e := range row {
			parts[i] = append(parts[i], part{e, w.expr(e, sc), e.start})
		}
	}
	columns := make([]column, width)
	for i := range columns {
		columns[i] = column{name: "column" + itoa(i+1), kind: w.merge(parts[i]).derived()}
		if len(c.values) == 1 {
			columns[i].expr = c.values[0][i]
		}
	}
	return columns
}

// result walks one result column.
func (w *rewriter) result(r *resultColumn, sc *scope) []column {
	if r.expr == nil {
		return w.star(r, sc)
	}
	c := column{expr: r.expr, kind: w.expr(r.expr, sc)}
	plain := r.expr.unparen()
	switch {
	case r.alias != nil:
		c.name = r.alias.text
	case r.expr.op == opName:
		c.name = plain.names[len(plain.names)-1].text
	default:
		// SQLite names the column after the text it gets; keep the text that was written.
		c.name = w.text[r.expr.start:r.expr.end]
		if w.emit {
			w.lengthen(r.expr.start, len(c.name))
			w.edits.alias(r.expr.end, ` AS "`+strings.ReplaceAll(c.name, `"`, `""`)+`"`)
		}
	}
	return []column{c}
}

// star returns the columns of * or table.*.
func (w *rewriter) star(r *resultColumn, sc *scope) []column {
	var columns []column
	if r.table != nil {
		w.search(r.table.start, r.table.text, len(sc.items))
	}
	for _, item := range sc.items {
		if r.table != nil && !strings.EqualFold(item.name, r.table.text) {
			continue
		}
		w.visit(-1, len(item.columns))
		for _, c := range item.columns {
			if !c.hidden && (!c.joined || r.table != nil) {
				columns = append(columns, column{name: c.name, kind: c.kind})
			}
		}
	}
	if columns == nil {
		if r.table != nil {
			fail(r.table.start, "", "no such table: %s", r.table.text)
		}
		fail(0, "", "* without a FROM")
	}
	return columns
}

// order walks one term of an ORDER BY. results says that names and numbers of result columns count.
func (w *rewriter) order(t *orderTerm, sc *scope, results bool) {
	w.refuseParam(t.expr, "ORDER BY")
	plain := t.expr.unparen()
	k, found := kind{}, false
	if results {
		k, found = w.resultTerm(plain, sc.aliases)
	}
	if !found {
		k = w.expr(t.expr, sc)
	}
	w.ordered(t.expr, k)
}

// resultTerm finds the result column that an ORDER BY term names or numbers.
func (w *rewriter) resultTerm(plain *expr, columns []column) (kind, bool) {
	switch {
	case plain.op == opInteger:
		if i := atoi(plain.text); i >= 1 && i <= len(columns) {
			return columns[i-1].kind, true
		}
		fail(plain.start, "", "ORDER BY term %s: there are %d columns", plain.text, len(columns))
	case plain.op == opName && len(plain.names) == 1:
		w.search(plain.start, plain.names[0].text, len(columns))
		for _, c := range columns {
			if strings.EqualFold(c.name, plain.names[0].text) {
				return c.kind, true
			}
		}
	}
	return kind{}, false
}

// ordered makes an order by amounts numeric.
func (w *rewriter) ordered(e *expr, k kind) {
	switch {
	case k.class == classExact && !k.base:
		w.wrap(e, "(", ") COLLATE exact")
	case k.mixed():
		fail(e.start, "exact("+w.source(e)+")", "an order over a mixture of amounts and others")
	}
}

// compoundOrder walks an ORDER BY after UNION and its kin: only result columns can be named.
func (w *rewriter) compoundOrder(t *orderTerm, columns []column) {
	plain := t.expr.unparen()
	if plain.op == opCollate {
		plain = plain.args[0].unparen()
	}
	k, found := w.resultTerm(plain, columns)
	if !found {
		fail(t.expr.start, "", "ORDER BY after %s can only name or number a result column",
			"UNION, INTERSECT or EXCEPT")
	}
	if t.expr.unparen().op != opCollate {
		w.ordered(t.expr, k)
	}
}

// window walks a window definition.
func (w *rewriter) window(d *window, sc *scope) {
	for _, e := range d.partition {
		w.expr(e, sc)
	}
	for _, t := range d.order {
		w.order(t, sc, false)
	}
	for _, e := range d.frame {
		if w.expr(e, sc).money {
			fail(e.start, "", "a frame is counted in whole rows")
		}
		if !d.isRange {
			w.wantInteger(e, "a frame")
		}
	}
	if d.isRange && len(d.frame) > 0 {
		for _, t := range w.windowOrder(d, sc) {
			w.read(t.expr.start, 1)
			if t.expr.kind.money {
				fail(d.frame[0].start, "use ROWS or GROUPS",
					"RANGE over amounts would calculate in floating point")
			}
		}
	}
}

// windowOrder returns the ORDER BY of a definition or of those it builds on.
func (w *rewriter) windowOrder(d *window, sc *scope) []*orderTerm {
	for range 100 {
		if d.order != nil || d.base == nil {
			return d.order
		}
		w.scan(d.base.start, len(d.base.text))
		base := sc.windows[strings.ToLower(d.base.text)]
		if base == nil {
			fail(d.base.start, "", "no such window: %s", d.base.text)
		}
		d = base
	}
	return nil
}
