package sql

import (
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// lastIndex is the SQL function that returns the index of the last committed entry.
var lastIndex = &types.Signature{
	Name: "last_index", Native: "last_index", Result: types.Int8, Flags: types.ReadsLedger,
}

// ownRows rewrites the tests log_index IS NULL and log_index IS NOT NULL. Results show the log
// index of the transaction's own rows as NULL (pending_output.go), so a user expects IS NULL to
// find those rows, although the engine has a provisional index for them.
//
// If an outer join can make the column NULL, the test asks for unmatched rows and keeps that
// meaning. Tests of other columns, such as reversed_by, keep their meaning too.
type ownRows struct {
	nullable map[*tree.Source]bool // whether an outer join adds rows of NULL to the source
	returns  map[output]bool       // the results of returnsRowIndex
}

func (o *ownRows) rewriteNullTests(p *treeParts) {
	o.nullable, o.returns = map[*tree.Source]bool{}, map[output]bool{}
	for _, s := range p.selects {
		o.noteJoins(s.From, false)
	}
	for _, test := range p.nullTests {
		index := test.Args[0]
		switch {
		// The test is about something other than a row's own log index, and stays as it is.
		case !o.isRowIndex(index):
		// The column is never NULL in the table, so IS NULL means log_index > last_index(). Unlike
		// a mask, that range can narrow the scan.
		case index.Source.Columns[index.Index].NotNull:
			operator := ">"
			if test.Name == "IS NOT" {
				operator = "<="
			}
			head := &tree.Expr{Op: tree.OpCall, Type: types.Int8, Func: lastIndex}
			*test = *comparing(index, operator, head)
		default:
			*test = *comparing(maskByValue(index), test.Name, test.Args[1])
		}
	}
}

// noteJoins fills o.nullable for a source and for the sources that it joins.
func (o *ownRows) noteJoins(s *tree.Source, nullable bool) {
	if s == nil {
		return
	}
	o.nullable[s] = nullable
	if j := s.Join; j != nil {
		o.noteJoins(j.Left, nullable || j.Kind == "RIGHT" || j.Kind == "FULL")
		o.noteJoins(j.Right, nullable || j.Kind == "LEFT" || j.Kind == "FULL")
	}
}

// isRowIndex reports whether an expression is the unchanged log_index of a row of a table.
func (o *ownRows) isRowIndex(e *tree.Expr) bool {
	if e.Op != tree.OpColumn || o.nullable[e.Source] {
		return false
	}
	s := e.Source
	if q := s.Rows(); q != nil {
		return o.returnsRowIndex(q, e.Index)
	}
	if s.Table == nil || s.Columns[e.Index].Name != indexColumn {
		return false
	}
	t := findTable(s.Table.Name)
	return t != nil && t.isProvisional(t.column(indexColumn))
}

// returnsRowIndex is isRowIndex for the i-th result of a query.
func (o *ownRows) returnsRowIndex(q *tree.Query, i int) bool {
	key := output{q, i}
	if known, ok := o.returns[key]; ok {
		return known
	}
	o.returns[key] = false // this ends a recursion
	if op := q.SetOp; op != nil {
		o.returns[key] = o.returnsRowIndex(op.Left, i) && o.returnsRowIndex(op.Right, i)
	} else if q.Select != nil {
		o.returns[key] = o.isRowIndex(q.Select.Results[i])
	}
	return o.returns[key]
}

// isNullTest reports whether an expression is IS NULL or IS NOT NULL.
func isNullTest(e *tree.Expr) bool {
	return e.Op == tree.OpCompare && (e.Name == "IS" || e.Name == "IS NOT") &&
		e.Args[1].Op == tree.OpConst && e.Args[1].Value.IsNull()
}

const evidenceWarning = "log, commands and proofs have only committed entries, " +
	"so a join with them does not match the rows of this transaction"

// joinsEvidence reports whether a statement may look up provisional log indexes in a table of
// evidence. Such a table has no uncommitted rows, since its rows vouch for a commit.
func joinsEvidence(p *treeParts) bool {
	var evidence, provisional bool
	for s, used := range p.columns { // order: each by itself
		if s == nil || s.Table == nil {
			continue
		}
		if t := findTable(s.Table.Name); t != nil {
			evidence = evidence || t.evidence
			for _, e := range used {
				provisional = provisional || t.isProvisional(t.column(s.Columns[e.Index].Name))
			}
		}
	}
	return evidence && provisional
}

// treeParts lists the SELECTs and the tests for NULL in a statement, and the references to the
// columns of each source.
type treeParts struct {
	selects   []*tree.Select
	nullTests []*tree.Expr
	columns   map[*tree.Source][]*tree.Expr
}

func partsOf(q *tree.Query) *treeParts {
	p := &treeParts{columns: map[*tree.Source][]*tree.Expr{}}
	w := tree.Walker{Once: true, OnExpr: func(e *tree.Expr) bool {
		if e.Op == tree.OpColumn {
			p.columns[e.Source] = append(p.columns[e.Source], e)
		}
		if isNullTest(e) {
			p.nullTests = append(p.nullTests, e)
		}
		return true
	}}
	w.AfterQuery = func(q *tree.Query) {
		if q.Select != nil {
			p.selects = append(p.selects, q.Select)
		}
	}
	w.Query(q)
	return p
}
