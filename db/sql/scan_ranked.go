package sql

import (
	"cmp"
	"slices"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/sql/resolve"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A statement that wants the first rows of a table reads it along its first sort key, if the table
// or the index of references has that order. It stops once enough rows have reached SQLite's
// sorter, and the key has changed. SQLite still sorts them, and ties still arrive in the table's
// order, so the result is that of a whole scan.

// countRanked is a last sort key that is the same for all rows. Its arguments are a column, LIMIT
// and OFFSET.
var countRanked = &types.Signature{
	Name: "ranked", Native: "ranked", Result: types.Bool,
	Args: []types.Type{types.Text, types.Int8, types.Int8},
}

// ranking counts the rows that a scan has brought to the sorter.
type ranking struct {
	ranked int64
	enough bool
}

func countRankedFunc(c *conn, a *arguments, o *result) error {
	r, limit, offset := c.run, a.integer(1), max(a.integer(2), 0)
	r.ranked++
	r.enough = limit > 0 && r.ranked-offset >= limit
	o.bool(true)
	return nil
}

// page says in which order a scan must go so that it can stop early. Its zero value says none.
type page struct {
	byReference, byOwnOrder bool
	descending, nullsFirst  bool
}

// sortKeys returns the keys of a query over one table that may leave out the rows after its limit,
// and otherwise nil.
func sortKeys(q *tree.Query) (keys []*tree.Expr) {
	s := q.Select
	isPlain := func(e *tree.Expr) bool {
		for e != nil && len(e.Args) == 1 && e.Op != tree.OpAny { // a cast
			e = e.Args[0]
		}
		return e == nil || e.Op == tree.OpConst || e.Op == tree.OpParam
	}
	if s == nil || s.Grouped || s.Distinct || s.DistinctOn != nil || q.WithTies || q.Limit == nil ||
		s.From == nil || s.From.Table == nil || !isPlain(q.Limit) || !isPlain(q.Offset) {
		return nil
	}
	unwatched := func(e *tree.Expr) *tree.Expr { return cmp.Or(resolve.SortKeyOf(e), e) }
	computed := vector.Conjuncts(resolve.WithoutTextWatches(s.Where))
	for _, e := range s.Results {
		computed = append(computed, unwatched(e))
	}
	for _, o := range q.Order {
		key := o.Expr
		if key.Op == tree.OpOutput {
			key = s.Results[key.Index]
		}
		keys, computed = append(keys, key), append(computed, unwatched(key))
	}
	if !vector.CannotFail(computed...) {
		return nil
	}
	return keys
}

// pageOf returns the page that a query wants, and its first sort key.
func pageOf(q *tree.Query) (page, *tree.Expr) {
	keys := sortKeys(q)
	if keys == nil {
		return page{}, nil
	}
	from, watched := q.Select.From, resolve.SortKeyOf(keys[0])
	t, key := findTable(from.Table.Name), cmp.Or(watched, keys[0])
	if t == nil || from.Table.Catalog || key.Op != tree.OpColumn || key.Source != from {
		return page{}, nil
	}
	p := page{descending: q.Order[0].Descending, nullsFirst: q.Order[0].NullsFirst}
	switch column := &t.columns[key.Index]; {
	case column.push == pushReference && t.takesPrefix(key.Index) && watched != nil:
		p.byReference = true
	case slices.Index(t.order, column.name) == 0 && from.Columns[key.Index].NotNull &&
		watched == nil && (!p.descending || column.push == pushIndex) && t.needsSort(q, keys):
		p.byOwnOrder = true
	default:
		return page{}, nil
	}
	return p, key
}

// needsSort reports whether planner.orders is certain to refuse the order of a query. One that it
// accepts needs no help, and has its ties in another order.
func (t *tableInfo) needsSort(q *tree.Query, keys []*tree.Expr) bool {
	equated := map[int]bool{}
	w := tree.Walker{Once: true, OnExpr: func(e *tree.Expr) bool {
		for _, operand := range e.Args {
			c := unlabelled(operand)
			if c.Op == tree.OpColumn && (e.Op == tree.OpIn || e.Name == "=") {
				equated[c.Index] = true
			}
		}
		return true
	}}
	w.Exprs(q.Select.Where)
	for i, key := range keys {
		if key.Op == tree.OpCall && readsOther(key, nil) ||
			key.Op == tree.OpColumn && !equated[key.Index] &&
				(!slices.Contains(t.order, t.columns[key.Index].name) ||
					q.Order[i].Descending != q.Order[0].Descending) {
			return !equated[keys[0].Index]
		}
	}
	return false
}

// noteOrder gives a query that wants a page its hint and its last sort key.
func (h *hinter) noteOrder(q *tree.Query) {
	p, key := pageOf(q)
	if key == nil || !slices.Contains(h.sources, key.Source) {
		return
	}
	h.hints[slices.Index(h.sources, key.Source)].page = p
	count := callOf(countRanked, key, q.Limit, cmp.Or(q.Offset, &tree.Expr{Type: types.Int8}))
	q.Order = append(slices.Clip(q.Order), tree.Order{Expr: count, NullsFirst: true})
}

// openPage returns nil unless a scan can stop early.
func (r *run) openPage(t *boundTable, plan *scanPlan, s *scan) (reader, error) {
	switch {
	case s.hint == nil || s.hint.page == page{} || r.limits.AmongMin == 0:
		return nil, nil
	case s.hint.byReference:
		return r.openOrdered(t.tableInfo, s)
	}
	r.ranking = ranking{}
	c := &pageRows{table: t, plan: plan, rest: *s, entries: juno.Index(r.limits.AmongMin)}
	if err := c.openPart(); err != nil {
		return nil, err
	}
	return c, nil
}

// pageRows reads a table in its own order. From the end of the log it reads growing ranges, each
// forward.
type pageRows struct {
	reader
	table   *boundTable
	plan    *scanPlan
	rest    scan
	entries juno.Index // of the next range
}

func (c *pageRows) openPart() error {
	const growth = 4
	s := c.rest
	if s.hint.descending {
		s.From, c.entries = s.To-min(c.entries, s.To-s.From), growth*c.entries
	}
	c.rest.To = s.From
	rows, err := s.run.openTable(c.table.tableInfo, &s)
	if err != nil {
		return err
	}
	if c.reader != nil {
		c.close()
	}
	c.reader = rows
	s.run.sift(c.table, rows, c.plan, &s, false)
	return nil
}

func (c *pageRows) next() (bool, error) {
	r := c.rest.run
	if r.enough && !c.rest.hint.descending {
		last := c.key()
		more, err := c.reader.next()
		return more && err == nil && c.key() == last, err
	}
	for {
		more, err := c.reader.next()
		if more || err != nil || r.enough || c.rest.From >= c.rest.To {
			return more, err
		}
		if err := c.openPart(); err != nil {
			return false, err
		}
	}
}

// key returns the first sort key of the row.
func (c *pageRows) key() types.Value {
	var v juno.Value
	var text []byte
	out := &c.table.conn.out
	out.into, out.texts = &v, &text
	c.column(c.table.column(c.table.order[0]), out)
	out.into, out.texts = nil, nil
	return types.Value{Int: v.Integer, Text: string(text)}
}
