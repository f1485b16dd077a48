package sql

import "strings"

// SQLite answers two questions that have no answer. Beside an aggregate it shows a column that is
// in no GROUP BY, with the value of any row; and it adds up whatever it gets, dollars and yen
// alike. Here the first is refused, and the second ends the statement where it happens.

// grouped refuses results that would be those of any row. Beside min and max SQLite shows the row
// that they are of, and that is an answer.
func (w *rewriter) grouped(c *core, sc *scope) {
	aggregated := c.group != nil
	for _, r := range c.results {
		if r.expr == nil {
			return
		}
		aggregate, extremum := aggregateIn(r.expr)
		if extremum {
			return
		}
		aggregated = aggregated || aggregate
	}
	if !aggregated {
		return
	}
	g := groups{w: w, sc: sc, columns: map[*column]bool{}, names: map[string]bool{}}
	for _, e := range c.group {
		g.add(e.unparen(), c.results)
	}
	for _, r := range c.results {
		g.check(r.expr)
	}
}

// aggregateIn reports whether an expression has an aggregate in it, and whether that is min or max.
func aggregateIn(e *expr) (aggregate, extremum bool) {
	if e.op == opCall && e.call.over == nil {
		f := functions[strings.ToLower(e.call.name.text)]
		if f.use == useAggregate && (f.rule != ruleExtremum || len(e.args) == 1) {
			return true, f.rule == ruleExtremum
		}
	}
	for _, a := range e.args {
		has, least := aggregateIn(a)
		aggregate, extremum = aggregate || has, extremum || least
	}
	return aggregate, extremum
}

// groups are the terms of a GROUP BY.
type groups struct {
	w       *rewriter
	sc      *scope
	columns map[*column]bool
	names   map[string]bool // expressions as they are written, and columns that a join made one
}

// add takes a term: an expression, or the number or the name of a result.
func (g *groups) add(e *expr, results []*resultColumn) {
	if i := atoi(e.text); e.op == opInteger && i >= 1 && i <= len(results) {
		g.add(results[i-1].expr.unparen(), nil)
		return
	}
	g.names[g.written(e)] = true
	if e.op != opName {
		return
	}
	if c := g.w.lookup(e, g.sc); c != nil {
		g.columns[c] = true
	}
	for _, r := range results {
		if r.alias != nil && len(e.names) == 1 && strings.EqualFold(r.alias.text, e.names[0].text) {
			g.add(r.expr.unparen(), nil)
		}
	}
}

// termBytesMax is how long a result may be that is compared with the terms as a whole; the parts of
// a longer one are.
const termBytesMax = 1000

// written returns an expression without the blanks and capitals that do not matter.
func (g *groups) written(e *expr) string {
	g.w.scan(e.start, e.end-e.start)
	return strings.Join(strings.Fields(strings.ToLower(g.w.text[e.start:e.end])), "")
}

// check refuses an expression that differs within a group.
func (g *groups) check(e *expr) {
	e = e.unparen()
	switch {
	case e.op == opSelect, e.op == opExists,
		e.end-e.start <= termBytesMax && g.names[g.written(e)]:
		return
	case e.op == opName:
		g.checkName(e)
		return
	case e.op == opCall:
		if aggregate, _ := aggregateIn(e); aggregate || e.call.over != nil {
			return
		}
	}
	for _, a := range e.args {
		g.check(a)
	}
}

func (g *groups) checkName(e *expr) {
	c := g.w.lookup(e, g.sc)
	for i := range g.sc.items {
		item := &g.sc.items[i]
		for j := range item.columns {
			if &item.columns[j] != c {
				continue
			}
			if g.columns[c] || g.sameName(c.name) || g.determine(item) {
				return
			}
			shown := g.w.source(e)
			fail(e.start, "GROUP BY "+shown+", or min("+shown+")",
				"%s is not the same in all rows of a group", shown)
		}
	}
}

// sameName reports whether a column that USING made one of several is a term by another name.
func (g *groups) sameName(name string) bool {
	joined, term := false, false
	for _, item := range g.sc.items {
		for j := range item.columns {
			if c := &item.columns[j]; strings.EqualFold(c.name, name) {
				joined, term = joined || c.joined, term || g.columns[c]
			}
		}
	}
	return joined && term
}

// determine reports whether the terms hold a key of the table, so that a group has one row of it.
func (g *groups) determine(item *scopeItem) bool {
	for _, key := range item.unique {
		all := true
		for _, name := range key {
			c := findColumn([]scopeItem{*item}, name)
			all = all && c != nil && g.columns[c]
		}
		if all {
			return true
		}
	}
	return false
}

// keepCurrency are functions whose result is in the currency of their arguments.
var keepCurrency = wordSet(`abs neg round trunc floor ceil coalesce ifnull nullif iif if`)

// oneCurrency gives an aggregate that adds up amounts of a table the currency beside them, too.
func (w *rewriter) oneCurrency(e *expr, sc *scope) {
	item := currencyOf(e, sc)
	if item == nil {
		return
	}
	w.search(e.start, item.name, len(sc.items))
	for i := range sc.items {
		if other := &sc.items[i]; other != item && strings.EqualFold(other.name, item.name) {
			return // SQLite could not tell them apart
		}
	}
	w.wrap(e, "", `, "`+strings.ReplaceAll(item.name, `"`, `""`)+`".currency`)
}

// currencyOf returns the table that has the currency of an expression, nil if none is known: who
// multiplies may be changing money.
func currencyOf(e *expr, sc *scope) *scopeItem {
	switch e.op {
	case opName:
		if e.kind.class != classExact || !e.kind.base {
			return nil
		}
		for i := range sc.items {
			item := &sc.items[i]
			if item.money && findColumn(sc.items[i:i+1], e.names[len(e.names)-1].text) != nil &&
				(len(e.names) == 1 || strings.EqualFold(e.names[len(e.names)-2].text, item.name)) {
				return item
			}
		}
		return nil
	case opBinary:
		if e.text != "+" && e.text != "-" {
			return nil
		}
	case opCall:
		if !keepCurrency[strings.ToLower(e.call.name.text)] {
			return nil
		}
	case opParen, opUnary, opCase:
	default:
		return nil
	}
	for _, a := range e.args {
		if item := currencyOf(a, sc); item != nil {
			return item
		}
	}
	return nil
}
