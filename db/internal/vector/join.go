package vector

import (
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Groups over a join are a fragment too. One table is scanned by column. SQLite selects the rows of
// each other one, which may be any table or subquery, and they are put into a hash table
// (join_build.go). Their columns become further columns of the scanned table, so that filters and
// groups need to know nothing of joins (join_probe.go). EXISTS and IN are joins without columns.

// joinKind says what becomes of a row with and without matches.
type joinKind uint8

const (
	innerJoin joinKind = iota
	leftJoin
	semiJoin // it stays once if it has any
	antiJoin // it stays if it has none
)

const (
	// joinsMax bounds the joins of a fragment, and joinConditionsMax its conditions.
	joinsMax, joinConditionsMax = 8, 64
	// joinedMark and the number of a columns.Column are the name of a joined column.
	joinedMark = '#'
)

// join is a hash join.
type join struct {
	kind joinKind
	// query has the keys, and then the values of columns.
	query   *tree.Query
	probes  []*tree.Expr // the values that the keys must equal
	columns []columns.Column
	source  *tree.Source // that has those columns, or nil
}

// leaf is an item of FROM that is no join. That of a LEFT JOIN has its own conditions.
type leaf struct {
	source *tree.Source
	left   bool
	on     []*tree.Expr
}

// joinPlanner makes the fragment of a SELECT.
type joinPlanner struct {
	*Fragment
	leaves []leaf
	open   []*tree.Expr   // the conditions that have no place yet
	ready  []*tree.Source // whose columns are there
}

// joinedFragment returns the fragment of a SELECT with joins or subqueries, or nil. The statement
// has some parameters.
func joinedFragment(q *tree.Query, params int) *Fragment {
	s := q.Select
	if s == nil || !s.Grouped || s.From == nil || len(s.Sets) > setsMax {
		return nil
	}
	all := joinPlanner{open: conjuncts(nil, s.Where)}
	if !all.flatten(s.From) || len(all.leaves) > joinsMax || len(all.open) > joinConditionsMax ||
		ReadsArgument(q) {
		return nil
	}
	var plans []*Fragment
	for _, scanned := range all.candidates() {
		p := joinPlanner{
			Fragment: &Fragment{
				Source: scanned, Table: tables[scanned.Table.Name].Table, written: q, sets: s.Sets,
				params: params,
			},
			leaves: slices.Clone(all.leaves), open: slices.Clone(all.open),
		}
		if p.plan() {
			plans = append(plans, p.Fragment)
		}
	}
	if plans == nil {
		return nil
	}
	plans[0].Others = plans[1:]
	return plans[0]
}

// flatten collects the leaves and the conditions of inner joins.
func (p *joinPlanner) flatten(s *tree.Source) bool {
	j := s.Join
	switch {
	case j == nil:
		p.leaves = append(p.leaves, leaf{source: s})
		q := s.Query
		if s.CTE != nil {
			q = s.CTE.Query
		}
		return q == nil || q.Order == nil // SQLite may return the groups in that order
	case j.Kind == "INNER" || j.Kind == "CROSS":
		p.open = conjuncts(p.open, j.On)
		return p.flatten(j.Left) && p.flatten(j.Right)
	case j.Kind != "LEFT" || j.Right.Join != nil || !p.flatten(j.Left) || !p.flatten(j.Right):
		return false
	}
	last := &p.leaves[len(p.leaves)-1]
	last.left, last.on = true, conjuncts(nil, j.On)
	return len(last.on) <= joinConditionsMax
}

// candidates returns the tables that can be scanned, those first that are likely to have the most
// rows.
func (p *joinPlanner) candidates() (list []*tree.Source) {
	for _, l := range p.leaves {
		if isColumnar(l.source) && !l.left {
			list = append(list, l.source)
		}
	}
	rank := func(s *tree.Source) (n int) {
		for _, e := range p.open {
			n += oneIf(readsOnly(e, s))
		}
		return n + joinConditionsMax*oneIf(tables[s.Table.Name].Table > columns.Postings)
	}
	slices.SortStableFunc(list, func(a, b *tree.Source) int { return rank(a) - rank(b) })
	return list
}

// readsOnly reports whether an expression reads some of a few sources, and no other of its query.
func readsOnly(e *tree.Expr, sources ...*tree.Source) bool {
	read := sourcesOf(e)
	isOther := func(s *tree.Source) bool { return !slices.Contains(sources, s) }
	return read != nil && !slices.ContainsFunc(read, isOther)
}

func sourcesOf(e *tree.Expr) []*tree.Source {
	w := newWalker()
	w.Exprs(e)
	return w.outer()
}

// plan completes the fragment, and reports whether it can be computed.
func (p *joinPlanner) plan() bool {
	p.ready = []*tree.Source{p.Source}
	p.leaves = slices.DeleteFunc(p.leaves, func(l leaf) bool { return l.source == p.Source })
	for len(p.leaves) > 0 {
		i := slices.IndexFunc(p.leaves, p.addJoin)
		if i < 0 {
			return false
		}
		p.leaves = slices.Delete(p.leaves, i, i+1)
	}
	p.open = slices.DeleteFunc(p.open, p.addSemiJoin)
	for _, e := range p.open {
		own := sourcesOf(e) == nil || readsOnly(e, p.Source)
		e = p.withoutScalars(e)
		if own {
			p.conditions = append(p.conditions, e)
		} else {
			p.crossed = append(p.crossed, e)
		}
	}
	if !p.Joins() || len(p.joins)+len(p.scalars) > joinsMax || !p.widen() {
		return false
	}
	for _, j := range p.joins {
		if !p.supports(j.probes...) || !StandsAlone(j.query) {
			return false
		}
	}
	// SQLite may compute a crossed condition for rows that do not match.
	return p.supports(p.conditions...) && p.supports(p.crossed...) && all(p.crossed, cannotFail) &&
		p.isFixed(p.Source.AsOf) && p.planGroups(Groups, p.query.Select.GroupBy)
}

// keys are the sides of the equalities of a join.
type keys struct{ built, probes []*tree.Expr }

// add adds a condition if it equates a value of some sources with one of others that are ready.
func (k *keys) add(e *tree.Expr, own, ready []*tree.Source) bool {
	if e.Op != tree.OpCompare || e.Name != "=" {
		return false
	}
	for i, side := range e.Args {
		if probe := e.Args[1-i]; readsOnly(side, own...) && readsOnly(probe, ready...) {
			return k.addPair(side, probe)
		}
	}
	return false
}

// addImplied adds the keys that the other conditions of a join imply, because those that it has may
// match most rows, as a currency does. It reports false for an OR of keys, which only the executor
// can hash.
func (k *keys) addImplied(others []*tree.Expr, s *tree.Source, ready []*tree.Source) bool {
	if is(k.probes[0], columns.LogIndex) {
		return true
	}
	own := []*tree.Source{s}
	isKey := func(e *tree.Expr) bool { return new(keys).add(e, own, ready) }
	for _, e := range others {
		if list := Alternatives(e); len(list) == 1 {
			k.add(withoutNulls(list[0]), own, ready)
		} else if all(list, isKey) {
			return false
		}
	}
	return true
}

// isKeyPair reports whether two values are equal only if a hash table takes them for one key.
func isKeyPair(built, probe *tree.Expr) bool {
	t := probe.Type
	return (t == built.Type || t.Category() == 'S' && built.Type.Category() == 'S') &&
		(isExact(t) || t == types.Text || t == types.Varchar || t == types.Date)
}

// addPair puts a log index first, since it needs no hash table then.
func (k *keys) addPair(built, probe *tree.Expr) bool {
	if !isKeyPair(built, probe) {
		return false
	}
	at := len(k.built)
	if is(probe, columns.LogIndex) {
		at = 0
	}
	k.built, k.probes = slices.Insert(k.built, at, built), slices.Insert(k.probes, at, probe)
	return true
}

// selection returns the query of some results.
func selection(from *tree.Source, where, results []*tree.Expr) *tree.Query {
	q := &tree.Query{Select: &tree.Select{From: from, Where: conjunctionOf(where)}}
	for _, e := range results {
		addResult(q, e)
	}
	return q
}

func addResult(q *tree.Query, e *tree.Expr) {
	q.Select.Results = append(q.Select.Results, e)
	q.Columns = append(q.Columns, tree.Column{Type: e.Type})
}

// addJoin joins a leaf, if conditions equate it with those that are ready.
func (p *joinPlanner) addJoin(l leaf) bool {
	conditions, kind := p.open, innerJoin
	if l.left {
		conditions, kind = l.on, leftJoin
	}
	var k keys
	var own, others []*tree.Expr
	for _, e := range conditions {
		if readsOnly(e, l.source) {
			own = append(own, e)
		} else if !k.add(e, []*tree.Source{l.source}, p.ready) {
			others = append(others, e)
		}
	}
	if k.built == nil || l.left && others != nil || !k.addImplied(others, l.source, p.ready) {
		return false
	}
	p.ready = append(p.ready, l.source)
	if !l.left {
		p.open = others
	}
	p.joins = append(p.joins, &join{
		kind: kind, query: selection(l.source, own, k.built), probes: k.probes, source: l.source,
	})
	return true
}

// addSemiJoin makes a join of a condition that is IN, EXISTS or NOT EXISTS, if it can.
func (p *joinPlanner) addSemiJoin(e *tree.Expr) bool {
	j, k := &join{kind: semiJoin}, keys{}
	if e.Op == tree.OpNot && e.Args[0].Op == tree.OpExists {
		j.kind, e = antiJoin, e.Args[0]
	}
	switch q := e.Query; {
	case e.Op == tree.OpAny && e.Name == "=":
		s := asSelection(q)
		for i, probe := range e.Args {
			if !k.addPair(s.Results[i], probe) {
				return false
			}
		}
		j.query = selection(s.From, nil, k.built)
		j.query.Select.Where = s.Where
	case e.Op == tree.OpExists && onlyFilters(q) && all(q.Select.Results, cannotFail):
		inner := newWalker()
		inner.Source(q.Select.From)
		own := slices.DeleteFunc(conjuncts(nil, q.Select.Where),
			func(e *tree.Expr) bool { return k.add(e, inner.sources, p.ready) })
		j.query = selection(q.Select.From, own, k.built)
	}
	j.probes = k.probes
	if j.probes != nil {
		p.joins = append(p.joins, j)
	}
	return j.probes != nil
}

// asSelection returns a SELECT that only filters, and has the rows of a query.
func asSelection(q *tree.Query) *tree.Select {
	if onlyFilters(q) && q.Select.From != nil && all(q.Select.Results, cannotFail) {
		return q.Select
	}
	s := &tree.Select{From: &tree.Source{Query: q, Columns: q.Columns}}
	for i, c := range q.Columns {
		s.Results = append(s.Results,
			&tree.Expr{Op: tree.OpColumn, Type: c.Type, Source: s.From, Index: i})
	}
	return s
}

// withoutScalars returns a condition with parameters in place of the subqueries that stand alone.
func (p *joinPlanner) withoutScalars(e *tree.Expr) *tree.Expr {
	return newCopier(nil, func(e *tree.Expr) *tree.Expr {
		if e.Op != tree.OpSubquery && e.Op != tree.OpExists {
			return nil
		}
		q := selection(nil, nil, []*tree.Expr{e})
		if !StandsAlone(q) {
			return e
		}
		p.scalars = append(p.scalars, q)
		return &tree.Expr{Op: tree.OpParam, Type: e.Type, Index: p.params + len(p.scalars) - 1}
	}).expr(e)
}

// StandsAlone reports whether a query has the same rows by itself as in its statement, and gives it
// the WITH queries that it reads.
func StandsAlone(q *tree.Query) bool {
	w := newWalker()
	w.Query(q)
	q.With = w.needed
	return !w.unstable && w.outer() == nil
}

// widen replaces the source by one that has the joined columns too, and reports whether all
// expressions can read that instead.
func (p *joinPlanner) widen() bool {
	scanned, wide := p.Source, *p.Source
	wide.Columns = slices.Clip(wide.Columns)
	next, known := columns.Count, map[[2]int]*tree.Expr{}
	var c *copier
	c = newCopier(scanned, func(e *tree.Expr) *tree.Expr {
		for _, s := range p.ready {
			c.ok = c.ok && (e.Query == nil || !reads(e.Query, s))
		}
		if e.Op != tree.OpColumn || !slices.Contains(p.ready, e.Source) {
			return nil
		}
		if e.Source == scanned {
			return &tree.Expr{Op: tree.OpColumn, Type: e.Type, Source: &wide, Index: e.Index}
		}
		at := [2]int{slices.Index(p.ready, e.Source) - 1, e.Index}
		if known[at] == nil {
			c.ok = c.ok && next < columnsMax
			known[at] = p.joins[at[0]].addColumn(e, next, &wide)
			next++
		}
		return known[at]
	})
	p.query = c.query(p.written)
	s := p.query.Select
	s.From, s.GroupBy, p.Source = &wide, c.list(s.GroupBy), &wide
	p.conditions, p.crossed = c.list(p.conditions), c.list(p.crossed)
	for _, j := range p.joins {
		j.probes = c.list(j.probes)
	}
	return c.ok
}

// addColumn makes a column of the joined source one of the scanned source, and returns that.
func (j *join) addColumn(e *tree.Expr, c columns.Column, wide *tree.Source) *tree.Expr {
	addResult(j.query, e)
	j.columns = append(j.columns, c)
	t := j.source.Table
	wide.Columns = append(wide.Columns, tree.Column{
		Name: string([]byte{joinedMark, byte(c)}), Type: e.Type,
		NotNull: t != nil && j.kind == innerJoin && j.source.Columns[e.Index].NotNull,
	})
	column := &tree.Expr{Op: tree.OpColumn, Type: e.Type, Source: wide}
	column.Index = len(wide.Columns) - 1
	if t != nil && !t.Catalog {
		return column
	}
	// The label keeps it from counting as a column of the ledger for a native function.
	return &tree.Expr{Op: tree.OpRelabel, Type: e.Type, Args: []*tree.Expr{column}}
}
