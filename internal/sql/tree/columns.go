package tree

import "slices"

// Rows returns the subquery or WITH query that a source reads, or nil.
func (s *Source) Rows() *Query {
	if s.CTE != nil {
		return s.CTE.Query
	}
	return s.Query
}

// SelectFrom returns SELECT * FROM (q).
func SelectFrom(q *Query) *Query {
	s := &Select{From: &Source{Query: q, Columns: q.Columns}}
	for i, c := range q.Columns {
		s.Results = append(s.Results, &Expr{Op: OpColumn, Type: c.Type, Source: s.From, Index: i})
	}
	return &Query{Select: s, Columns: slices.Clone(q.Columns)}
}

// UnionAsDistinct rewrites a UNION without ALL as a SELECT DISTINCT over a UNION ALL. It leaves any
// other query as it is.
func (q *Query) UnionAsDistinct() {
	if op := q.SetOp; op != nil && op.Op == "UNION" && !op.All {
		op.All = true
		q.SetOp, q.Select = nil, SelectFrom(&Query{SetOp: op, Columns: q.Columns}).Select
		q.Select.Distinct = true
	}
}

// AddColumn adds a hidden result column to a query, and returns its position. The column has no
// expression yet, and does not count when duplicates are removed. The query must be no INTERSECT
// or EXCEPT.
func (q *Query) AddColumn(c Column) int {
	// UNION and DISTINCT would compare the new column, so they become DISTINCT ON the earlier
	// results.
	q.UnionAsDistinct()
	if s := q.Select; s != nil {
		if s.Distinct && s.DistinctOn == nil {
			s.Distinct, s.DistinctOn = false, s.Results
		}
		s.Results = append(slices.Clip(s.Results), nil)
	}
	if q.SetOp != nil {
		q.SetOp.Left.AddColumn(c)
		q.SetOp.Right.AddColumn(c)
	}
	for i, row := range q.Values {
		q.Values[i] = append(slices.Clip(row), nil)
	}
	c.Hidden = true
	q.Columns = append(slices.Clip(q.Columns), c)
	return len(q.Columns) - 1
}

// ListNewColumns lets a source list the columns that AddColumn has added to its query.
func (s *Source) ListNewColumns() {
	if q := s.Rows(); q != nil && len(q.Columns) > len(s.Columns) {
		s.Columns = slices.Concat(s.Columns, q.Columns[len(s.Columns):])
	}
}

// ListNewColumns does so for all sources within a query, several of which may read one subquery.
func (q *Query) ListNewColumns() {
	(&Walker{Once: true, OnSource: (*Source).ListNewColumns}).Query(q)
}
