package execute

import (
	"fmt"
	"runtime"
	"slices"
	"sync"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Package vector groups and ranks the rows of one table much faster, but reads all its blocks. Only
// the indexes know whether an account has five postings or a million. So an operator begins by
// reading rows, and hands over if the scan turns out to be long.

// useQuota counts rows of a side, and ends the attempt to read them once they are too many.
func (t *side) useQuota(rows int) {
	if t.quota > rows {
		t.quota -= rows
	} else if t.quota != 0 {
		panic(t)
	}
}

// withinQuota runs a step that may read some rows of a side.
func (t *side) withinQuota(rows int, run step) (more, ok bool) {
	t.quota = rows
	defer func() {
		t.quota = 0
		if r := recover(); r != nil && r != t {
			panic(r)
		}
	}()
	return run(), true
}

// hasBlocks reports whether package vector may read the first side of a FROM.
func (c *compiler) hasBlocks(f *from) bool {
	if len(f.sides) == 0 || f.last != nil || c.repeated || c.Last < int64(c.Limits.EntriesMin) {
		return false
	}
	if c.hidesHandovers() {
		return false
	}
	t := f.sides[0]
	return t.table != nil && !t.ordered && vector.HasColumns(t.source.Table.Name)
}

// fragmentOf returns the fragment of a FROM with one table, or nil.
func (c *compiler) fragmentOf(f *from) *vector.Fragment {
	if len(f.sides) != 1 || !c.hasBlocks(f) {
		return nil
	}
	return vector.Filtering(f.sides[0].source, slices.Concat(f.first, f.sides[0].on))
}

// vectorized is a fragment over the log range of a scan.
type vectorized struct {
	*cursor
	fragment *vector.Fragment
	// exprs have the types of its columns.
	exprs []*tree.Expr
	limit *limit // of a Top
	// result has its rows, in reverse if backward is set.
	result   *spool
	backward bool
	quota    int
	filter   *joinFilter // may be nil
	actual   *actual     // may be nil
}

// logIndexes stands for the column of a Top or a Filter.
var logIndexes = []*tree.Expr{{Type: types.Int8}}

// vectorize lets a fragment take the place of reading the first side. It must precede the
// compilation of that side, and follow that of its consumers.
func (c *compiler) vectorize(fragment *vector.Fragment, exprs []*tree.Expr) *vectorized {
	t := c.level.from.sides[0]
	quota := 0
	if c.Scoped || c.bestStrength(t, t.on, false) > 0 || c.boundsOf(t, t.on) != nil {
		quota = c.rowQuota()
	}
	a := c.newActual()
	if c.plan.statement.Explain {
		text := fmt.Sprintf("USE COLUMNS OF %s (%s)", t.source.Table.Name, fragment.Kind)
		if quota > 0 {
			text += fmt.Sprintf(" IF MORE THAN %d ROWS ARE READ", quota)
		}
		c.lines = slices.Insert(c.lines, 0, line{text, a})
	}
	return &vectorized{
		cursor: c.newScan(t, t.on, nil).newCursor(), fragment: fragment, exprs: exprs,
		result: c.newSpool(), quota: quota, actual: a,
	}
}

// rowQuota returns how many rows take about as long as a scan of the blocks.
func (c *compiler) rowQuota() int {
	return max(c.Limits.RowsMin, int(c.Last)/c.Limits.EntriesPerRow)
}

// instead returns a step that runs byRows, or else computes the result and runs byResult.
func (v *vectorized) instead(byRows, byResult step) step {
	return func() bool {
		// The scan must be opened, to report a lack of history.
		if more, ok := v.side.withinQuota(max(v.quota, 2), byRows); ok {
			return more
		}
		if !v.compute() { // the rows will meet the same error, if it matters
			return byRows()
		}
		defer v.result.reset()
		return byResult()
	}
}

// subqueriesOf computes the subqueries of a fragment. One that fails keeps its error for the rows.
func (m *machine) subqueriesOf(f *vector.Fragment) map[*tree.Query]types.Value {
	values := map[*tree.Query]types.Value{}
	for _, q := range f.Subqueries {
		if s := m.uncorrelated[q]; s != nil && s.expr.Op == tree.OpSubquery {
			if v, ok := speculate(s.eval); ok {
				values[q] = v.export()
			}
		}
	}
	return values
}

// compute runs the fragment, and reports whether it has not given up. The result is copied, so that
// the memory of the fragment is free for the rest of the statement.
func (v *vectorized) compute() bool {
	v.actual.begin()
	defer v.actual.pause()
	v.filter.fill(v.machine)
	subqueries := v.subqueriesOf(v.fragment)
	request := v.wholeRequest()
	request.Columns = nil // the fragment gives up if the blocks lack one of its own
	blocks := v.Blocks(request)
	if blocks == nil {
		return false
	}
	defer blocks.Close()
	host, release := v.Vector(runtime.GOMAXPROCS(0))
	release = sync.OnceFunc(release)
	defer release()
	host.Subqueries = subqueries
	host.BytesMax -= v.taken
	host.LookupsMax = int(v.Last) / v.Limits.EntriesPerLookup
	if v.limit != nil {
		host.Limit = int(v.limit.wanted)
	}
	r, err := v.fragment.Run(host, blocks)
	release() // from here on the statement may wait for its reader
	if err != nil {
		return false
	}
	defer v.Memory.Drop(r.Bytes)
	v.result.reset()
	v.result.cold = r.Bytes > v.WorkBytes/commonShare
	cells, row := make([]types.Value, len(v.exprs)), make([]value, len(v.exprs))
	for n := range r.Rows {
		v.tick()
		if v.backward {
			n = r.Rows - 1 - n
		}
		check(r.Read(n, cells))
		for i, e := range v.exprs {
			row[i] = valueOf(cells[i], e.Type)
		}
		v.result.addRow(row)
		v.actual.count()
	}
	return true
}

// rows returns a step that loads the result into slots.
func (v *vectorized) rows(slots []*value, next step) step {
	return func() bool { return v.result.replay(slots, next) }
}

// entries returns a step that reads the rows of the log indexes in the result.
func (v *vectorized) entries(next step) step {
	var index, last value
	at := []bound{{Bound{Column: v.side.table.Position, Operator: '='}, nil, reading(&index)}}
	run := v.rows([]*value{&index}, func() bool {
		if index == last {
			return true
		}
		last = index
		request := v.request(at)
		request.Page = nil
		v.open(request)
		return v.each(next)
	})
	return func() bool {
		last = value{}
		return run()
	}
}

// filterByColumns finds the few rows that a scan wants in the blocks, if it would otherwise carry
// a balance over all others.
func (c *compiler) filterByColumns(rows *cursor, next step) step {
	t := rows.side
	isBalance := func(i int) bool { return t.source.Columns[i].Name == "balance_after" }
	// A balance is carried over the postings of all dates, so bounds on them alone save nothing.
	isDate := func(b bound) bool { return t.source.Columns[b.Column].Type == types.Date }
	bounded := rows.sieved <= len(rows.bounds) && !every(rows.bounds, isDate)
	if rows.sieve == nil || bounded || c.level.query.Limit != nil ||
		c.Last < int64(c.Limits.EntriesMin) || !slices.ContainsFunc(rows.columns, isBalance) {
		return func() bool { return rows.each(next) }
	}
	v := &vectorized{
		cursor: rows, fragment: rows.sieve, exprs: logIndexes, result: c.newSpool(),
		backward: t.descending,
	}
	entries := v.entries(next)
	return func() bool {
		if rows.isOpen() && (rows.bounds == nil || rows.rows.Long()) && v.compute() {
			rows.close()
			return entries()
		}
		return rows.each(next)
	}
}

// topByColumns feeds a sort for a limit with all rows, or with those that package vector finds.
func (c *compiler) topByColumns(o *output, rows producer, add step, sort func(step) step) step {
	var fragment *vector.Fragment
	if o.table != nil {
		fragment = c.fragmentOf(c.level.from).Top(o.order, c.isSplit(o.table))
	}
	if fragment == nil {
		return sort(rows(add))
	}
	v := c.vectorize(fragment, logIndexes)
	v.limit = o.limit
	if o.table.page != nil {
		v.quota = never
	}
	return v.instead(sort(rows(add)), sort(v.entries(add)))
}

// distinctByColumns lets package vector take over a DISTINCT. Both have one order, so the rows that
// were returned before are the first ones.
func (c *compiler) distinctByColumns(o *output, rows producer) producer {
	q := c.level.query
	if o.table == nil || len(o.exprs) > len(q.Select.Results) || c.isSplit(o.table) ||
		q.Limit != nil && q.Order == nil {
		return rows
	}
	fragment := c.fragmentOf(c.level.from).Distinct(o.exprs)
	if fragment == nil {
		return rows
	}
	return func(next step) step {
		v, returned, found := c.vectorize(fragment, o.exprs), 0, 0
		unlessReturned := func() bool {
			found++
			if found <= returned {
				return true
			}
			returned = found
			return next()
		}
		from := func(count *int, run step) step {
			return func() bool {
				*count = 0
				return run()
			}
		}
		return from(&returned, v.instead(from(&found, rows(unlessReturned)),
			from(&found, v.rows(o.slots, unlessReturned))))
	}
}

// groupByColumns returns a step that produces the groups of one table from a fragment, or nil.
func (c *compiler) groupByColumns(g *groupBy, keys, calls []*tree.Expr) step {
	f, s := c.level.from, c.level.query.Select
	fragment := c.fragmentOf(f).Groups(s.GroupBy, calls, s.Sets)
	if fragment == nil || len(g.bare) > 0 {
		return nil
	}
	v, slots := c.vectorize(fragment, slices.Concat(keys, calls)), slices.Clone(g.keySlots)
	for _, a := range g.aggregates {
		slots = append(slots, a.slot)
	}
	v.backward = len(g.order) > 0 && g.order[0].descending
	byResult := v.rows(slots, g.next)
	if !every(g.order, func(k sortKey) bool {
		e := keys[k.column]
		notNull := s.Sets == nil && e.IsLedgerColumn() && e.Source.Columns[e.Index].NotNull
		return k.collation == bytewise && k.descending == v.backward &&
			(k.nullsFirst != v.backward || notNull)
	}) {
		sort := c.newOrderBy(&output{}, slots, g.order, g.next)
		byResult = sort.around(v.rows(slots, sort.add))
	}
	return v.instead(g.around(c.joined(f)(g.add)), byResult)
}
