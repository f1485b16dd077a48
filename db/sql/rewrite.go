package sql

import (
	"slices"

	"juno/internal/sql/tree"
)

// A resolved statement is rewritten into one with the same rows that reads less, before anything
// else looks at it.

// rewrite changes a statement in place.
func rewrite(s *tree.Statement, contracts map[string]*tableInfo) {
	if !s.Ledger {
		return
	}
	p := partsOf(s.Query)
	p.pruneColumns()
	prefixes := prefixRewriter{contracts: contracts, done: map[*tree.Expr]*tree.Expr{}}
	for _, selection := range p.selects {
		selection.Where = prefixes.condition(selection.Where)
		prefixes.joins(selection.From)
	}
}

// pruneColumns puts NULL for the plain columns of WITH queries that nobody reads. SQLite computes
// all those of one that it materializes, and some are costly.
func (p *treeParts) pruneColumns() {
	for _, cte := range p.ctes {
		q := cte.Query
		s := q.Select
		if cte.Recursive || s == nil || s.Distinct || s.DistinctOn != nil || s.Grouped ||
			q.Order != nil {
			continue
		}
		read := make([]bool, len(s.Results))
		for _, source := range p.readers[cte] {
			for _, e := range p.columns[source] {
				read[e.Index] = true
			}
		}
		s.Results = slices.Clone(s.Results)
		for i, e := range s.Results {
			if !read[i] && e.Op == tree.OpColumn {
				s.Results[i] = &tree.Expr{Type: e.Type}
			}
		}
	}
}

func partsOf(q *tree.Query) *treeParts {
	p := &treeParts{seen: map[any]bool{}, columns: map[*tree.Source][]*tree.Expr{}}
	p.query(q)
	return p
}

// treeParts are the SELECTs of a statement, and the references to the columns of each source.
type treeParts struct {
	selects   []*tree.Select
	nullTests []*tree.Expr
	ctes      []*tree.CTE
	readers   map[*tree.CTE][]*tree.Source
	columns   map[*tree.Source][]*tree.Expr
	seen      map[any]bool // expressions and queries, which may be shared
}

func (p *treeParts) query(q *tree.Query) {
	if q == nil || p.seen[q] {
		return
	}
	p.seen[q], p.ctes = true, append(p.ctes, q.With...)
	for _, cte := range q.With {
		p.query(cte.Query)
	}
	if s := q.Select; s != nil {
		p.selects = append(p.selects, s)
		p.source(s.From)
		p.exprs(s.Results...)
		p.exprs(s.GroupBy...)
		p.exprs(s.DistinctOn...)
		p.exprs(s.Where, s.Having)
	}
	for _, row := range q.Values {
		p.exprs(row...)
	}
	if q.SetOp != nil {
		p.query(q.SetOp.Left)
		p.query(q.SetOp.Right)
	}
	p.order(q.Order)
	p.exprs(q.Limit, q.Offset)
}

func (p *treeParts) source(s *tree.Source) {
	if s == nil {
		return
	}
	if s.Join != nil {
		p.source(s.Join.Left)
		p.source(s.Join.Right)
		p.exprs(s.Join.On)
	}
	if s.CTE != nil {
		if p.readers == nil {
			p.readers = map[*tree.CTE][]*tree.Source{}
		}
		p.readers[s.CTE] = append(p.readers[s.CTE], s)
	}
	p.exprs(s.Args...)
	p.exprs(s.AsOf, s.Call)
	p.query(s.Query)
}

func (p *treeParts) order(terms []tree.Order) {
	for _, o := range terms {
		p.exprs(o.Expr)
	}
}

func (p *treeParts) exprs(list ...*tree.Expr) {
	for _, e := range list {
		if e == nil || e.Op == tree.OpConst || p.seen[e] {
			continue
		}
		if p.seen[e] = true; e.Op == tree.OpColumn {
			p.columns[e.Source] = append(p.columns[e.Source], e)
		}
		if isNullTest(e) {
			p.nullTests = append(p.nullTests, e)
		}
		p.exprs(e.Args...)
		p.query(e.Query)
		if a := e.Aggregate; a != nil {
			p.order(a.Order)
			p.exprs(a.Filter, a.Currency)
		}
		if w := e.Window; w != nil {
			p.order(w.Order)
			p.exprs(w.Partition...)
			p.exprs(w.From.Offset, w.To.Offset)
		}
	}
}
