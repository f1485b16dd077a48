package sql

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// The log index of a transaction's uncommitted entry is provisional, because the next writer takes
// it. So a result shows NULL for such an index, and for most values computed from it. This is
// called masking.
//
// The statement itself keeps computing with the indexes, and an added outer SELECT masks its
// results. An index is recognized there by its value, which is after the head. A computed value,
// such as log_index * 2, is not. So the query that computes it gets an additional column with its
// masked copy, here mask_index(log_index) * 2, and the outer SELECT shows that column. Where that
// column cannot be added, the statement is refused, since its result could differ after the commit.

var (
	// maskIndex returns NULL for a provisional index, and any other integer unchanged.
	maskIndex = &types.Signature{
		Name: "mask_index", Native: "mask_index", Args: []types.Type{types.Int8},
		Result: types.Int8, Flags: types.ReadsLedger,
	}
	// countValues is the aggregate count(x), for unlessMasked.
	countValues = &types.Signature{
		Name: "count", Native: "count", Args: []types.Type{types.Any}, Result: types.Int8,
		Role: types.AggregateRole,
	}
)

func maskIndexFunc(c *caller, a arguments, o *result) error {
	if a[0].Class != types.Integer || c.run.isPending(a[0].Int) {
		o.null()
	} else {
		o.integer(a[0].Int)
	}
	return nil
}

// masker makes the masked copies of expressions and result columns.
type masker struct {
	origins
	ownRows
	copies  map[*tree.Expr]*tree.Expr
	columns map[output]int // the position of the masked copy in its query
	failed  bool           // some result has no masked copy
}

// maskProvisional rewrites a statement that reads uncommitted entries.
func maskProvisional(s *tree.Statement, contracts map[string]*tableInfo, work *meter) error {
	m := &masker{copies: map[*tree.Expr]*tree.Expr{}, columns: map[output]int{}}
	m.contracts = contracts
	if err := m.trace(s.Query, work); err != nil {
		return err
	}
	parts := partsOf(s.Query)
	m.rewriteNullTests(parts)
	if joinsEvidence(parts) {
		s.Warnings = append(s.Warnings, evidenceWarning)
	}
	// No result depends on a provisional index.
	if len(m.known) == 0 {
		return nil
	}
	outer := tree.SelectFrom(s.Query)
	for i, e := range outer.Select.Results {
		if !outer.Columns[i].Hidden {
			outer.Select.Results[i] = m.masked(e, nil)
		}
	}
	if m.failed {
		return refuseAs("0A000", "run the query before the transaction's first write, or after "+
			"COMMIT", "a result is computed from log indexes that are not known before COMMIT")
	}
	outer.ListNewColumns()
	s.Query = outer
	return nil
}

// masked returns the expression that a result shows in place of e. in is the SELECT that contains
// e, or nil.
func (m *masker) masked(e *tree.Expr, in *tree.Select) *tree.Expr {
	switch m.ofExpr(e, in) {
	case independent:
		return e
	case isIndex:
		return maskByValue(e)
	}
	if m.copies[e] == nil {
		m.copies[e] = m.maskComputed(e, in)
	}
	return m.copies[e]
}

// maskComputed returns the masked copy of an expression whose origin is computed.
func (m *masker) maskComputed(e *tree.Expr, in *tree.Select) *tree.Expr {
	c := *e
	switch e.Op {
	case tree.OpColumn:
		q := e.Source.Rows()
		// A function in FROM cannot get a masked copy, and neither can some set operations. If the
		// latter only pass indexes on, their values suffice to mask them.
		if q == nil || !takesColumns(q, e.Source.CTE) {
			m.failed = m.failed || q == nil || e.Type != types.Int8 || m.computes(q, e.Index)
			return maskByValue(e)
		}
		// Refer to the subquery's masked copy instead, and let the source list the columns that the
		// subquery has gained.
		c.Index = m.maskedColumn(q, e.Index)
		e.Source.ListNewColumns()
		return &c
	case tree.OpSubquery:
		c.Query = tree.SelectFrom(e.Query)
		c.Query.Select.Results[0] = m.masked(c.Query.Select.Results[0], nil)
		return &c
	case tree.OpGroupKey:
		key := in.GroupBy[e.Index]
		return unlessMasked(e, []*tree.Expr{key}, []*tree.Expr{m.masked(key, in)})
	}
	c.Args = slices.Clone(e.Args)
	for i, a := range e.Args {
		if passesValue(e, i) {
			c.Args[i] = m.masked(a, in)
		}
	}
	switch {
	case e.Op == tree.OpCoalesce:
		return m.maskCoalesce(e, c.Args)
	case e.Op == tree.OpCall && e.Func.Name == "hopper":
		m.failed = true // a program may return something other than NULL for a masked argument
	case e.Aggregate != nil && !collects(e.Func):
		return unlessMasked(e, e.Args, c.Args)
	}
	return &c
}

// computes reports whether some SELECT or VALUES of a query computes its i-th result from
// provisional indexes, rather than passing on either such indexes or other values.
func (m *masker) computes(q *tree.Query, i int) bool {
	if op := q.SetOp; op != nil {
		return m.computes(op.Left, i) || op.Op == "UNION" && m.computes(op.Right, i)
	}
	return m.ofOutput(q, i) == computed
}

// maskCoalesce returns the masked copy of COALESCE(a, b), whose masked arguments are given. It is
// CASE WHEN a IS NOT NULL THEN masked a ELSE masked b END, so that masking does not change which
// alternative is chosen. A row's own log index is the exception: it is tested in its masked form,
// as ownRows does for IS NULL.
func (m *masker) maskCoalesce(e *tree.Expr, masked []*tree.Expr) *tree.Expr {
	choice, last := &tree.Expr{Op: tree.OpCase, Type: e.Type}, len(masked)-1
	for i, a := range e.Args[:last] {
		if m.isRowIndex(a) {
			a = masked[i]
		}
		choice.Args = append(choice.Args, comparing(a, "IS NOT", nullLike(a)), masked[i])
	}
	choice.Args = append(choice.Args, masked[last])
	return choice
}

// collects reports whether an aggregate makes an array or JSON, which can show NULL elements.
func collects(f *types.Signature) bool {
	return f.Name == "array_agg" || strings.HasPrefix(f.Name, "json")
}

// unlessMasked takes e, the value of a group or a window, and returns an expression that is NULL if
// masking changes an input in any of its rows, and otherwise e. Aggregating the masked inputs would
// silently leave out that row. The expression is:
//
//	CASE WHEN count(CASE WHEN input IS NOT masked THEN 0 END) = 0 THEN e END
func unlessMasked(e *tree.Expr, inputs, masked []*tree.Expr) *tree.Expr {
	differs := &tree.Expr{Op: tree.OpOr, Type: types.Bool}
	for i, input := range inputs {
		if input != masked[i] {
			differs.Args = append(differs.Args, comparing(input, "IS NOT", masked[i]))
		}
	}
	zero := &tree.Expr{Type: types.Int8, Value: types.Int(0)}
	count := &tree.Expr{
		Op: tree.OpCall, Type: types.Int8, Func: countValues, Window: e.Window, Owner: e.Owner,
		Args: []*tree.Expr{nullUnless(differs, zero)}, Aggregate: &tree.Aggregate{},
	}
	if e.Aggregate != nil {
		count.Aggregate.Filter = e.Aggregate.Filter
	}
	return nullUnless(comparing(count, "=", zero), e)
}

// takesColumns reports whether a query keeps its rows when maskedColumn adds a column. INTERSECT,
// EXCEPT and a recursive UNION would compare that column too. cte may be nil.
func takesColumns(q *tree.Query, cte *tree.CTE) bool {
	op := q.SetOp
	if op == nil {
		return true
	}
	return op.Op == "UNION" && (op.All || cte == nil || !cte.Recursive) &&
		takesColumns(op.Left, nil) && takesColumns(op.Right, nil)
}

// maskedColumn adds the masked copy of a result to a query, and returns its position.
func (m *masker) maskedColumn(q *tree.Query, i int) int {
	at, ok := m.columns[output{q, i}]
	if !ok {
		at = q.AddColumn(q.Columns[i]) // first, because a recursive query refers to it
		m.columns[output{q, i}] = at
		m.fillColumn(q, i, at)
	}
	return at
}

// fillColumn sets the result column at to the masked copy of the i-th.
func (m *masker) fillColumn(q *tree.Query, i, at int) {
	if s := q.Select; s != nil {
		// m.masked can append to s.Results, so the slice is indexed only afterwards.
		masked := m.masked(s.Results[i], s)
		s.Results[at] = masked
	}
	if q.SetOp != nil {
		m.fillColumn(q.SetOp.Left, i, at)
		m.fillColumn(q.SetOp.Right, i, at)
	}
	for n, row := range q.Values {
		masked := m.masked(row[i], nil)
		q.Values[n][at] = masked
	}
}

// maskByValue returns mask_index(e).
func maskByValue(e *tree.Expr) *tree.Expr {
	return &tree.Expr{Op: tree.OpCall, Type: e.Type, Func: maskIndex, Args: []*tree.Expr{e}}
}

func nullLike(e *tree.Expr) *tree.Expr { return &tree.Expr{Type: e.Type} }

// nullUnless returns CASE WHEN test THEN e END.
func nullUnless(test, e *tree.Expr) *tree.Expr {
	return &tree.Expr{Op: tree.OpCase, Type: e.Type, Args: []*tree.Expr{test, e, nullLike(e)}}
}

func comparing(a *tree.Expr, operator string, b *tree.Expr) *tree.Expr {
	return &tree.Expr{
		Op: tree.OpCompare, Type: types.Bool, Name: operator, Args: []*tree.Expr{a, b},
	}
}
