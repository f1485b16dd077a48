package vector

import (
	"slices"

	"juno/internal/sql/tree"
)

// inlineDepthMax is how many derived tables may lie between a fragment and its table.
const inlineDepthMax = 4

// inlined returns a SELECT over a table with columns that means the same as q, or nil. Reporting
// tools wrap a table in subqueries that only filter and rename it, and those are merged into q.
func inlined(q *tree.Query, depth int) *tree.Query {
	s := q.Select
	if s == nil || s.From == nil {
		return nil
	}
	if t := s.From.Table; t != nil {
		if t.Catalog || !HasColumns(t.Name) {
			return nil
		}
		return q
	}
	inner := s.From.Query
	if cte := s.From.CTE; cte != nil {
		inner = cte.Query
	}
	if inner == nil || depth == inlineDepthMax || !onlyFilters(inner) {
		return nil
	}
	if inner = inlined(inner, depth+1); inner == nil {
		return nil
	}
	table := &Fragment{Source: inner.Select.From}
	for _, e := range inner.Select.Results {
		// SQLite may compute all results of a WITH query, whether or not they are used.
		if e.Op == tree.OpColumn && e.Source == table.Source {
			continue
		} else if !table.supports(e) || s.From.CTE != nil && !cannotFail(e) {
			return nil
		}
	}
	c := newCopier(s.From, func(e *tree.Expr) *tree.Expr {
		if e.Op != tree.OpColumn || e.Source != s.From {
			return nil
		}
		// The label keeps it from counting as a column of the ledger for a native function.
		result := inner.Select.Results[e.Index]
		return &tree.Expr{Op: tree.OpRelabel, Type: e.Type, Args: []*tree.Expr{result}}
	})
	merged := c.query(q)
	merged.Select.From, merged.Select.GroupBy = table.Source, c.list(s.GroupBy)
	merged.Select.Where = conjunctionOf(conjuncts(conjuncts(nil, inner.Select.Where),
		c.expr(s.Where)))
	if !c.ok {
		return nil
	}
	return merged
}

func onlyFilters(q *tree.Query) bool {
	s := q.Select
	return s != nil && !s.Grouped && !s.Distinct && s.DistinctOn == nil && q.With == nil &&
		q.Order == nil && q.Limit == nil && q.Offset == nil
}

// copier copies expressions so that they no longer refer to a source.
type copier struct {
	source *tree.Source
	// substitute returns what stands for an expression, or nil to copy it part by part.
	substitute func(*tree.Expr) *tree.Expr
	copies     map[*tree.Expr]*tree.Expr // what is shared stays shared
	ok         bool                      // no reference is left
}

func newCopier(s *tree.Source, substitute func(*tree.Expr) *tree.Expr) *copier {
	return &copier{s, substitute, map[*tree.Expr]*tree.Expr{}, true}
}

// query copies a SELECT, but leaves FROM, WHERE and GROUP BY as they are.
func (c *copier) query(q *tree.Query) *tree.Query {
	query, s := *q, *q.Select
	s.Results, s.DistinctOn, s.Having = c.list(s.Results), c.list(s.DistinctOn), c.expr(s.Having)
	query.Select, query.Order = &s, c.order(q.Order)
	return &query
}

func (c *copier) list(list []*tree.Expr) []*tree.Expr {
	list = slices.Clone(list)
	for i, e := range list {
		list[i] = c.expr(e)
	}
	return list
}

func (c *copier) order(list []tree.Order) []tree.Order {
	list = slices.Clone(list)
	for i := range list {
		list[i].Expr = c.expr(list[i].Expr)
	}
	return list
}

func (c *copier) expr(e *tree.Expr) *tree.Expr {
	if e == nil || !c.ok {
		return e
	}
	if c.copies[e] == nil {
		if c.copies[e] = c.substitute(e); c.copies[e] == nil {
			c.copies[e] = c.parts(e)
		}
	}
	return c.copies[e]
}

func (c *copier) parts(e *tree.Expr) *tree.Expr {
	if e.Op == tree.OpColumn && e.Source == c.source || e.Query != nil && reads(e.Query, c.source) {
		c.ok = false
	}
	copied := *e
	copied.Args = c.list(e.Args)
	if a := e.Aggregate; a != nil {
		copied.Aggregate = &tree.Aggregate{
			Distinct: a.Distinct, Order: c.order(a.Order), Filter: c.expr(a.Filter),
			Currency: c.expr(a.Currency),
		}
	}
	if e.Window != nil {
		over := *e.Window
		over.Partition, over.Order = c.list(over.Partition), c.order(over.Order)
		copied.Window = &over
	}
	return &copied
}
