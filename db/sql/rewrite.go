package sql

import (
	"slices"

	"juno/internal/sql/resolve"
	"juno/internal/sql/tree"
)

// A resolved statement is rewritten into one with the same rows that reads less, before anything
// else looks at it.

// rewrite changes a statement in place.
func rewrite(s *tree.Statement, contracts map[string]*tableInfo) {
	if !s.Ledger {
		return
	}
	if page, _ := pageOf(s.Query); page.byReference { // whose sort gives the warning instead
		s.Query.Select.Where = resolve.WithoutTextWatches(s.Query.Select.Where)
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
	p := &treeParts{
		readers: map[*tree.CTE][]*tree.Source{}, columns: map[*tree.Source][]*tree.Expr{},
	}
	w := tree.Walker{Once: true, OnQuery: p.addQuery, OnSource: p.addSource, OnExpr: p.addExpr}
	w.Query(q)
	return p
}

// treeParts are the SELECTs of a statement, and the references to the columns of each source.
type treeParts struct {
	selects    []*tree.Select
	sides      []*tree.Source // see isStoredFirst
	nested     []*tree.Source // the joins to the right of a JOIN
	compares   bool           // see mayNeedSide; nested joins and aggregates count too
	aggregates []*tree.Expr   // see isAggregateSubquery
	nullTests  []*tree.Expr
	ctes       []*tree.CTE
	readers    map[*tree.CTE][]*tree.Source
	columns    map[*tree.Source][]*tree.Expr
}

func (p *treeParts) addQuery(q *tree.Query) bool {
	p.ctes = append(p.ctes, q.With...)
	if q.Select != nil {
		p.selects = append(p.selects, q.Select)
	}
	return true
}

func (p *treeParts) addSource(s *tree.Source) {
	if s.Join != nil && isStoredFirst(s.Join) {
		p.sides = append(p.sides, s.Join.Right)
	}
	if s.Join != nil && s.Join.Right.Join != nil {
		p.nested, p.compares = append(p.nested, s.Join.Right), true
	}
	if s.CTE != nil {
		p.readers[s.CTE] = append(p.readers[s.CTE], s)
	}
}

func (p *treeParts) addExpr(e *tree.Expr) bool {
	if e.Op == tree.OpColumn {
		p.columns[e.Source] = append(p.columns[e.Source], e)
	}
	p.compares = p.compares || mayNeedSide(e)
	if isAggregateSubquery(e) && !slices.Contains(p.aggregates, e) {
		p.aggregates, p.compares = append(p.aggregates, e), true
	}
	if isNullTest(e) {
		p.nullTests = append(p.nullTests, e)
	}
	return true
}
