package sql

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/vector"
	"juno/internal/sql/resolve"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A statement that wants the first rows of a table by reference reads it along the index of
// references, and stops once enough rows have reached SQLite's sorter. That still sorts them, and
// ties still arrive in the order of the log, so the result is that of a whole scan.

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

// referenceOrder returns the column of references by which a query wants its first rows, or nil.
func referenceOrder(q *tree.Query) *tree.Expr {
	s := q.Select
	isPlain := func(e *tree.Expr) bool {
		for e != nil && len(e.Args) == 1 && e.Op != tree.OpAny { // a cast
			e = e.Args[0]
		}
		return e == nil || e.Op == tree.OpConst || e.Op == tree.OpParam
	}
	if s == nil || s.Grouped || s.Distinct || s.DistinctOn != nil || q.WithTies || q.Limit == nil ||
		len(q.Order) == 0 || q.Order[0].Descending || !isPlain(q.Limit) || !isPlain(q.Offset) {
		return nil
	}
	computed := append(vector.Conjuncts(resolve.WithoutTextWatches(s.Where)), s.Results...)
	for _, o := range q.Order {
		computed = append(computed, o.Expr)
	}
	for i, e := range computed {
		computed[i] = cmp.Or(resolve.SortKeyOf(e), e)
	}
	key := q.Order[0].Expr
	if key.Op == tree.OpOutput {
		key = s.Results[key.Index]
	}
	key = resolve.SortKeyOf(key)
	if key == nil || key.Op != tree.OpColumn || key.Source != s.From || s.From.Table == nil ||
		!vector.CannotFail(computed...) {
		return nil
	}
	t := findTable(s.From.Table.Name)
	if t == nil || t.columns[key.Index].push != pushReference || !t.takesPrefix(key.Index) {
		return nil
	}
	return key
}

// noteOrder gives a query that has a referenceOrder its hint and its last sort key.
func (h *hinter) noteOrder(q *tree.Query) {
	key := referenceOrder(q)
	if key == nil || !slices.Contains(h.sources, key.Source) {
		return
	}
	own := &h.hints[slices.Index(h.sources, key.Source)]
	own.byReference, own.nullsFirst = true, q.Order[0].NullsFirst
	args := []*tree.Expr{key, q.Limit, cmp.Or(q.Offset, &tree.Expr{Type: types.Int8})}
	count := &tree.Expr{Op: tree.OpCall, Type: types.Bool, Func: countRanked, Args: args}
	q.Order = append(slices.Clip(q.Order), tree.Order{Expr: count, NullsFirst: true})
}

// orderedRows reads a scan one reference at a time.
type orderedRows struct {
	reader // of the rows with the reference last; may be nil
	table  *tableInfo
	scan   scan
	answer *answer
	view   *openView
	index  Cursor[books.Reference]
	ahead  *books.Reference // of the index; nil at its end
	last   string
	left   int // references, after which a scan is faster
	// Once there are enough rows, series is the last reference without its number, and witnessed
	// the count of rows at the last skip.
	series    string
	witnessed int64
}

// openOrdered returns nil unless a scan should be read along the index of references.
func (r *run) openOrdered(t *tableInfo, s *scan) (reader, error) {
	if s.hint == nil || !s.hint.byReference || r.watcher == nil || r.limits.AmongMin == 0 ||
		s.To < s.From+r.limits.EntriesMin || s.hint.nullsFirst && s.references == (keyRange{}) {
		return nil, nil
	}
	others := *s
	others.references = keyRange{}
	if others.looksUp() {
		return nil, nil
	}
	v, err := r.view(s.at)
	if err != nil {
		return nil, err
	}
	if _, ok := v.View.(amongView); !ok {
		r.release(v)
		return nil, nil
	}
	c := &orderedRows{table: t, scan: *s, answer: r.watcher, view: v}
	r.watcher, r.ranking = nil, ranking{} // the reader decides when to turn to columns
	c.left = r.limits.AmongMin + int(s.To-s.From)/entriesPerReference
	if err := c.seek(""); err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

func (c *orderedRows) seek(from string) error {
	keys := c.scan.references
	keys.narrowName('g', from)
	index, err := c.scan.referencesIn(c.view.View.(amongView), keys)
	if err != nil {
		return err
	}
	if c.index != nil {
		c.index.Close()
	}
	c.index = index
	c.ahead, err = index.Next()
	return err
}

func (c *orderedRows) next() (bool, error) {
	for {
		if c.reader != nil {
			if more, err := c.reader.next(); more || err != nil {
				return more, err
			}
			c.reader.close()
			c.reader = nil
		}
		if more, err := c.goesOn(); !more || err != nil {
			return false, err
		}
		if err := c.openNext(); err != nil {
			return false, err
		}
	}
}

// goesOn reports whether the rows of the reference ahead are needed.
func (c *orderedRows) goesOn() (bool, error) {
	r := c.scan.run
	c.left--
	switch {
	case r.enough && c.left >= 0:
		return c.skipToWitness()
	case c.left < 0, c.ahead == nil && c.scan.references == (keyRange{}): // NULL comes next
		c.answer.findFragments()
		return false, errUseColumns
	}
	return c.ahead != nil, r.tick()
}

// skipToWitness finds one more row for each later first digit of the last series. The sort warns if
// it meets both INV-1000 and INV-999.
func (c *orderedRows) skipToWitness() (_ bool, err error) {
	if c.witnessed == 0 {
		c.series = strings.TrimRight(c.last, "0123456789")
	}
	if ranked := c.scan.run.ranked; ranked > c.witnessed {
		if c.series == c.last {
			return false, nil
		}
		c.witnessed, err = ranked, c.seek(prefixEnd(c.last[:len(c.series)+1]))
	}
	return c.ahead != nil && c.ahead.Reference < prefixEnd(c.series+"9"), err
}

// openNext opens the rows of the reference ahead, which several clients may have used.
func (c *orderedRows) openNext() (err error) {
	s, from, to := c.scan, c.ahead.LogIndex, juno.Index(0)
	for c.last = c.ahead.Reference; c.ahead != nil && c.ahead.Reference == c.last; {
		from, to = min(from, c.ahead.LogIndex), max(to, c.ahead.LogIndex+1)
		if c.ahead, err = c.index.Next(); err != nil {
			return err
		}
	}
	s.entries.Reference, s.From, s.To = c.last, max(s.From, from), min(s.To, to)
	if s.From < s.To {
		c.reader, err = s.run.openTable(c.table, &s)
	}
	return err
}

func (c *orderedRows) close() {
	if c.reader != nil {
		c.reader.close()
	}
	if c.index != nil {
		c.index.Close()
	}
	c.scan.run.release(c.view)
}
