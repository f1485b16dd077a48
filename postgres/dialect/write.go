package dialect

import (
	"slices"
	"strconv"
	"strings"

	"juno/postgres/system"
)

// writer writes a query in the SQL of the ledger or in that of the catalog.
type writer struct {
	out     []byte
	places  []place
	spots   []spot
	params  map[int]int // how often each stands there
	catalog bool
	nested  int    // queries around the present one
	steps   string // the table that counts the rows of set-returning functions
}

// translate writes a query into s.
func (p *parser) translate(q *query, s *Statement) {
	w := &writer{catalog: asksCatalog(q)}
	r := resolver{Dialect: p.dialect, inCatalog: w.catalog, params: map[int]string{}}
	for i, oid := range p.types {
		if t := system.TypeOf(oid); t != nil {
			r.params[i+1] = t.Name
		}
	}
	columns := r.query(q, nil, nil)
	for _, c := range columns {
		oid := system.OIDOf(c.kind)
		if c.kind == "" && w.catalog {
			oid = system.OIDOf("text")
		}
		s.Types = append(s.Types, oid)
	}
	for n := range p.params {
		if len(p.types) <= n {
			p.types = append(p.types, 0)
		}
		if p.types[n] == 0 {
			p.types[n] = system.OIDOf(r.params[n+1])
		}
	}
	w.query(q)
	w.finish(s)
	if w.catalog {
		s.Objects, s.Public = publicObjects(q)
	}
}

func (w *writer) finish(s *Statement) {
	s.Text, s.places, s.Catalog = string(w.out), w.places, w.catalog
	s.spots = w.spots
	for _, spot := range w.spots {
		if !slices.Contains(s.Arrays, spot.number) {
			s.Arrays = append(s.Arrays, spot.number)
			w.params[spot.number]--
		}
		if w.params[spot.number] > 0 {
			refuse(-1, "give the value a second time, as a parameter of its own",
				"$%d is an array and something else besides", spot.number)
		}
	}
	slices.Sort(s.Arrays)
}

// mark notes that what is written next comes from byte at of the client's text.
func (w *writer) mark(at int) {
	if n := len(w.places); n > 0 && w.places[n-1].out == len(w.out) {
		w.places[n-1].in = at
		return
	}
	w.places = append(w.places, place{len(w.out), at})
}

// raw writes a text as it is.
func (w *writer) raw(s string) {
	if w.out = append(w.out, s...); len(w.out) > translationBytesMax {
		fail(StateLimit, -1, "", "the statement is too complex")
	}
}

// word writes a word, which comes from byte at, with a space before it.
func (w *writer) word(at int, s string) {
	w.space()
	w.mark(at)
	w.raw(s)
}

// space keeps what is written next apart from the last word.
func (w *writer) space() {
	if n := len(w.out); n > 0 && w.out[n-1] != ' ' && w.out[n-1] != '(' {
		w.out = append(w.out, ' ')
	}
}

func (w *writer) name(n ident) {
	w.mark(n.start)
	w.raw(quoteName(n.text))
}

// names writes names in brackets.
func (w *writer) names(list []ident) {
	w.space()
	w.raw("(")
	for i, n := range list {
		if i > 0 {
			w.raw(", ")
		}
		w.name(n)
	}
	w.raw(")")
}

func (w *writer) string(s string) {
	if strings.IndexByte(s, 0) >= 0 {
		fail("22021", -1, "", "a text cannot have a zero byte")
	}
	w.raw(quoteText(s))
}

func (w *writer) param(e *expr) {
	w.mark(e.start)
	if w.params == nil {
		w.params = map[int]int{}
	}
	w.params[e.number]++
	w.raw("?" + strconv.Itoa(e.number))
}

// query writes a query with everything that belongs to it.
func (w *writer) query(q *query) {
	w.nested++
	defer func() { w.nested-- }()
	for i, c := range q.with {
		switch {
		case i > 0:
			w.raw(",")
		case q.recursive:
			w.word(q.start, "WITH RECURSIVE")
		default:
			w.word(q.start, "WITH")
		}
		w.space()
		w.name(c.name)
		if c.columns != nil {
			w.names(c.columns)
		}
		w.raw(" AS (")
		w.query(c.query)
		w.raw(")")
	}
	if q.body.core != nil && q.body.core.distinctOn != nil {
		w.distinctOn(q)
	} else {
		w.body(q.body)
		w.order(q.order, " ORDER BY ")
	}
	if q.ties {
		refuse(q.limit.start, "FETCH FIRST … ROWS ONLY", "WITH TIES is not supported")
	}
	notNegative(q.limit, "LIMIT", "2201W")
	notNegative(q.offset, "OFFSET", "2201X")
	offset := q.offset != nil && q.offset.op != opNull
	switch {
	case q.limit != nil:
		w.raw(" LIMIT ")
		w.rows("limit", q.limit)
	case offset:
		w.raw(" LIMIT ")
		w.rows("limit", &expr{op: opNull})
	}
	if offset {
		w.raw(" OFFSET ")
		w.rows("offset", q.offset)
	}
}

// rows writes how many rows LIMIT or OFFSET says. The ledger knows what NULL is there, and a
// negative number; SQLite does not.
func (w *writer) rows(clause string, e *expr) {
	if w.catalog && e.op != opInteger {
		w.function("pg_"+clause, e)
		return
	}
	w.expr(e)
}

// order writes the terms of an ORDER BY. NULL is the largest value in PostgreSQL, and the smallest
// in SQLite.
func (w *writer) order(terms []orderTerm, before string) {
	for i, t := range terms {
		if i > 0 {
			before = ", "
		}
		w.raw(before)
		w.expr(t.expr)
		if t.desc {
			w.raw(" DESC")
		}
		if t.nulls == "" && t.expr.notNull {
			continue
		}
		if last := t.nulls == "last" || t.nulls == "" && !t.desc; last != t.desc {
			w.raw(map[bool]string{true: " NULLS LAST", false: " NULLS FIRST"}[last])
		}
	}
}

// body writes a SELECT, or several with their operators. SQLite reads operators from left to right
// and knows no brackets around them: what was in brackets becomes a table.
func (w *writer) body(b *body) {
	switch {
	case b.setOp != "":
		w.body(b.first)
		w.raw(" " + b.setOp)
		if b.second.setOp == "" {
			w.body(b.second)
			return
		}
		w.raw(" SELECT * FROM (")
		w.body(b.second)
		w.raw(")")
	case b.query != nil:
		if b.query.plain() {
			w.body(b.query.body)
			return
		}
		w.word(b.start, "SELECT * FROM (")
		w.query(b.query)
		w.raw(")")
	default:
		w.core(b.core, b.start)
	}
}

// plain reports whether a query in brackets is one SELECT.
func (q *query) plain() bool {
	return q.with == nil && q.order == nil && q.limit == nil && q.offset == nil &&
		q.body.setOp == ""
}

func (w *writer) core(c *core, start int) {
	if c.values != nil {
		w.word(start, "VALUES")
		for i, row := range c.values {
			if i > 0 {
				w.raw(",")
			}
			w.raw(" (")
			w.list(row)
			w.raw(")")
		}
		return
	}
	w.word(start, "SELECT")
	if c.distinctOn != nil {
		refuse(c.distinctOn[0].start, "SELECT * FROM (SELECT DISTINCT ON …)",
			"DISTINCT ON is not supported beside UNION")
	}
	if c.distinct {
		w.raw(" DISTINCT")
	}
	outer := w.steps
	defer func() { w.steps = outer }()
	sets := c.sets()
	if w.catalog && sets != nil {
		w.steps = "juno_steps" + itoa(w.nested)
	}
	for i, r := range c.results {
		if i > 0 {
			w.raw(",")
		}
		w.result(r, c.scope)
	}
	for i, s := range c.from {
		w.raw(map[bool]string{true: ",", false: " FROM"}[i > 0])
		w.source(s)
	}
	if w.catalog && sets != nil {
		w.raw(map[bool]string{true: ", ", false: " FROM "}[c.from != nil])
		w.stepsOf(sets)
		w.raw(" AS " + w.steps)
	}
	w.clause(" WHERE ", c.where)
	if c.group != nil {
		w.raw(" GROUP BY ")
		w.list(c.group)
	}
	w.clause(" HAVING ", c.having)
	for i, named := range c.windows {
		w.raw(map[bool]string{true: ", ", false: " WINDOW "}[i > 0])
		w.name(named.name)
		w.raw(" AS ")
		w.window(named.def)
	}
}

func (w *writer) clause(word string, e *expr) {
	if e != nil {
		w.raw(word)
		w.expr(e)
	}
}

// result writes a column of a SELECT with the name that PostgreSQL gives it.
func (w *writer) result(r result, sc *scope) {
	w.space()
	if r.expr.op == opStar && sc != nil {
		if columns, known := sc.star(r.expr); known && (w.catalog || sc.merged()) {
			w.columns(columns, r.expr.start)
			return
		}
	}
	if strings.HasPrefix(r.expr.kind, "reg") && w.catalog && w.nested == 1 {
		w.mark(r.expr.start)
		w.shown(r.expr)
	} else {
		w.expr(r.expr)
	}
	switch {
	case r.alias != nil:
		w.raw(" AS ")
		w.mark(r.alias.start)
		w.raw(quoteName(r.alias.text))
	case r.expr.op == opStar, sc == nil:
	case r.expr.op != opName || r.expr.column != nil && r.expr.column.make != nil:
		name, _ := implied(r.expr)
		w.raw(" AS " + quoteName(name))
	}
}

// columns writes what a star stands for. The columns of USING come first.
func (w *writer) columns(columns []*column, at int) {
	w.mark(at)
	for i, c := range columns {
		if i > 0 {
			w.raw(", ")
		}
		w.catalogColumn(c)
		w.raw(" AS " + quoteName(c.name))
	}
}

func (w *writer) list(all []*expr) {
	for i, e := range all {
		if i > 0 {
			w.raw(", ")
		}
		w.expr(e)
	}
}

func (w *writer) window(d *window) {
	w.raw("(")
	if d.base != "" {
		w.raw(quoteName(d.base))
	}
	if d.partition != nil {
		w.space()
		w.raw("PARTITION BY ")
		w.list(d.partition)
	}
	w.order(d.order, " ORDER BY ")
	if d.frame != "" {
		w.space()
		w.raw(d.frame)
		for i, b := range d.bounds {
			if i > 0 {
				w.raw(" AND ")
			}
			if b.value != nil {
				w.operand(b.value)
				w.raw(" ")
			}
			w.raw(b.words)
		}
		w.raw(d.exclude)
	}
	w.raw(")")
}
