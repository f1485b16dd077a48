package sql

import (
	"math"
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A side that SQLite reads again and again, without an index for all its keys, is stored once with
// the digests of those, and hash_join.go hashes it by them. Nodes sign the order of rows, so a side
// is stored only if SQLite then keeps its loops and sorts.

// rewritten is a statement that reads stored sides.
type rewritten struct {
	sides []*plan // for the rows of each, in the order of run.sides
	memos int     // subqueries whose results it caches (join_memo.go)
	plan  *plan
}

// sideRewriter replaces the sides of a statement one by one.
type sideRewriter struct {
	*outliner
	rewritten
	current outline
	// indexed says to store even a side that has an index for some of its conditions.
	indexed   bool
	memoBytes int64
}

// rewriteSides returns nil if a statement has nothing to store. It leaves the tree as it was.
func (c *conn) rewriteSides(s *tree.Statement, indexed bool) *rewritten {
	parts, sides := partsOf(s.Query), sidesOf(s)
	if parts.aggregates == nil && parts.nested == nil && sides == nil {
		return nil
	}
	w := sideRewriter{outliner: newOutliner(c, s), indexed: indexed}
	var err error
	if w.current, err = w.of(s.Query); err != nil {
		return nil
	}
	for i, join := range slices.Backward(parts.nested) {
		undo, ok := w.asSubquery(join)
		defer undo()
		if !ok || i >= sidesMax {
			return nil
		}
	}
	if parts.nested != nil {
		sides = sidesOf(s) // The new subqueries are sides, too.
	}
	for _, side := range sides[:min(len(sides), 2*sidesMax)] {
		if undo := w.replace(side); undo != nil {
			defer undo()
		}
	}
	for _, e := range parts.aggregates[:min(len(parts.aggregates), sidesMax)] {
		if undo := w.memoize(e); undo != nil {
			defer undo()
		}
	}
	if len(w.sides)+w.memos == 0 {
		return nil
	}
	x, err := compile(s, false)
	if err != nil {
		return nil
	}
	w.plan = &plan{executable: x}
	return &w.rewritten
}

// replace makes the statement read a side from its table, until undo is called. It returns nil if
// the side stays.
func (w *sideRewriter) replace(s *side) (undo func()) {
	name := w.names[s.source]
	runs := w.current.runsOf(name)
	if runs == nil || !runs[0].repeats || !runs.within(runs[:1], bySource) || !w.canStore(s) {
		return nil
	}
	first := runs[0].loops[0]
	if first.name() == name && s.keysAmong(first.automatic) == len(s.keys) {
		return nil
	}
	var read []int
	for _, e := range partsOf(w.statement.Query).columns[s.source] {
		read = append(read, e.Index)
	}
	slices.Sort(read)
	read = slices.Compact(read)
	t, next := w.fit(s, read, runs[0].total().logCost)
	if t == nil {
		return nil
	}
	var stored scanFacts
	for _, run := range next.runsOf(name) {
		stored.used |= run.loops[0].used
		stored.keys = max(stored.keys, strings.Count(run.loops[0].text, keyColumn))
	}
	q := s.query(read, stored.used)
	alone := w.keepOrder(q, s, runs[0])
	if alone == nil || !w.gains(runs[0].total(), *alone, stored.keys) {
		return nil
	}
	part := *w.statement
	part.Query = q
	x, err := compile(&part, false)
	if err != nil {
		return nil
	}
	w.sides, w.current = append(w.sides, &plan{executable: x}), next
	return s.readFrom(t, read)
}

// canStore reports whether the columns of a side are plain values. Those of json_each are marked as
// JSON, and the results of hopper have their own collation.
func (w *sideRewriter) canStore(s *side) bool {
	plain := s.source.Table == nil || w.conn.tableOf(s.source) != nil
	calls := tree.Walker{Once: true, ReadCTEs: true, OnExpr: func(e *tree.Expr) bool {
		plain = plain && (e.Func == nil || e.Func.Native != "hopper")
		return plain
	}}
	calls.Source(s.source)
	return plain && w.conn.run.tick() == nil
}

// gains reports whether a side is better sought by some keys. What its loops use in the join, and
// not by themselves, comes from other sources.
func (w *sideRewriter) gains(joined, alone loop, keys int) bool {
	if w.conn.run.first > 1 && joined.bounds > alone.bounds {
		return false // such a scan refuses entries that are not held
	}
	return keys > max(0, joined.keys-alone.keys) && (w.indexed || joined.lookups <= alone.lookups)
}

// fit returns a table that SQLite puts where it has the side, and the outline with it; or nil.
// SQLite's plan has only the cost of a loop, so the other estimates are tried.
func (w *sideRewriter) fit(s *side, read []int, logCost int) (*tableInfo, outline) {
	if len(read) >= sideWidthMax {
		return nil, nil
	}
	var kinds []kind
	for _, i := range read {
		kinds = append(kinds, w.conn.kindOf(columnOf(s.source, i)))
	}
	cost := int64(math.Exp2(min(float64(logCost)/10, 60)))
	for _, o := range []storedSide{
		{cost: cost, rows: cost},
		{cost: cost, rows: cost / 3},
		{cost: cost, rows: cost, sorted: true},
		{cost: cost, rows: cost, partly: true},
		{cost: 2, rows: 1},
	} {
		o.keys, o.checks, o.alternatives = len(s.keys), len(s.checks), s.alternatives<<len(read)
		t := sideTable(len(w.conn.run.sides)+len(w.sides), kinds, o)
		if w.conn.provideTable(t) != nil {
			break
		}
		undo := s.readFrom(t, read)
		next, err := w.of(w.statement.Query)
		undo()
		if err == nil && next.keeps(w.current, w.names[s.source]) {
			return t, next
		}
	}
	return nil, nil
}

// query returns the rows of a side's table. Of the columns that the statement names, it computes
// those that SQLite uses.
func (s *side) query(read []int, used uint64) *tree.Query {
	var results []*tree.Expr
	for n, i := range read {
		e := columnOf(s.source, i)
		if used&columnBit(n) == 0 {
			e = &tree.Expr{Type: e.Type}
		}
		results = append(results, e)
	}
	for _, key := range slices.Concat(s.keys, s.checks) {
		results = append(results, key.own)
	}
	return &tree.Query{
		Select:  &tree.Select{From: s.source, Where: conjunction(s.where), Results: results},
		Columns: make([]tree.Column, len(results)),
	}
}

// readFrom replaces a side by a table that has some of its columns, until undo is called. Each key
// gets the condition match(probe, digest), which SQLite offers to the scan.
func (s *side) readFrom(t *tableInfo, read []int) (undo func()) {
	source, replaced := *s.source, map[**tree.Expr]*tree.Expr{}
	derived := source.Table == nil
	*s.source = tree.Source{
		Alias: source.Alias, Columns: slices.Clone(source.Columns),
		Table: &tree.Table{Name: t.name, Catalog: derived || source.Table.Catalog},
	}
	for n, i := range read {
		c := &s.source.Columns[i]
		c.Name, c.NotNull = t.columns[n].name, c.NotNull && !derived
	}
	for n, key := range slices.Concat(s.keys, s.checks) {
		s.source.Columns = append(s.source.Columns,
			tree.Column{Name: t.columns[len(read)+n].name, Type: types.Int8})
		if replaced[key.place] == nil {
			replaced[key.place] = *key.place
		}
		probe := callOf(prefixHint, key.probe, columnOf(s.source, len(source.Columns)+n))
		*key.place = conjunction([]*tree.Expr{*key.place, probe})
	}
	// SQLite makes a join of an EXISTS that reads one table and has no LIMIT.
	if q := s.exists; q != nil && q.Limit == nil && (source.Query != nil || source.CTE != nil) {
		replaced[&q.Limit], q.Limit = nil, &tree.Expr{Type: types.Int8, Value: types.Int(1)}
	}
	return func() {
		*s.source = source
		for place, e := range replaced { // order: each by itself
			*place = e
		}
	}
}

func columnOf(s *tree.Source, i int) *tree.Expr {
	return &tree.Expr{Op: tree.OpColumn, Type: s.Columns[i].Type, Source: s, Index: i}
}

// tableOf returns the table that a source is, or nil.
func (c *conn) tableOf(s *tree.Source) *boundTable {
	for _, t := range c.tables {
		if s.Table != nil && t.name == s.Table.Name {
			return t
		}
	}
	return nil
}

// kindOf returns the kind of column that SQLite converts and compares as it does an expression.
func (c *conn) kindOf(e *tree.Expr) kind {
	if e = unlabelled(e); e.Op != tree.OpColumn {
		return kindBlob
	}
	if t := c.tableOf(e.Source); t != nil && !t.untyped {
		if i := t.column(e.Source.Columns[e.Index].Name); i >= 0 {
			return t.columns[i].kind
		}
	}
	result := resultOf(e)
	if result == nil {
		return kindBlob
	}
	if k := c.kindOf(result); k.class != classExact || e.Type == types.Numeric {
		return k
	}
	return kindText
}
