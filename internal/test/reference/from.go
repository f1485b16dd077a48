package reference

import (
	"fmt"
	"slices"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// rowSteps is the work of keeping a row, and cellSteps is the work of reading a cell of a table.
const rowSteps, cellSteps = 4, 3

// from returns the rows of a FROM, by nested loops in the written order. The conditions that hold
// above it filter nothing here, but may name the index at which a table is read.
func (x *interpreter) from(s *tree.Source, f *frame, above []*tree.Expr) (all [][]binding) {
	if s == nil {
		return [][]binding{nil}
	} else if s.Join != nil {
		return inAnyOrder(x, x.join(s.Join, f, above))
	}
	rows := x.source(s, f, above)
	x.spend(rowSteps * len(rows))
	for _, r := range rows {
		all = append(all, []binding{{s, r}})
	}
	return all
}

func (x *interpreter) join(j *tree.Join, f *frame, above []*tree.Expr) (all [][]binding) {
	on := conjuncts(j.On)
	keepsLeft := (j.Kind == "LEFT" || j.Kind == "FULL") && !needsMoment(above, j.Right)
	keepsRight := (j.Kind == "RIGHT" || j.Kind == "FULL") && !needsMoment(above, j.Left)
	ofLeft, ofRight := above, above
	if !keepsLeft {
		ofLeft = slices.Concat(above, on, innerConditions(j.Right))
	}
	if !keepsRight {
		ofRight = slices.Concat(above, on)
	}
	var right [][]binding
	lateral := !keepsRight && (reads(j.Right, j.Left) || slices.ContainsFunc(ofRight, namesMoment))
	if !lateral {
		right = x.from(j.Right, f, ofRight)
	}
	matched := map[int]bool{}
	for _, l := range x.from(j.Left, f, ofLeft) {
		pair, before := &frame{outer: &frame{outer: f, bindings: l}}, len(all)
		if lateral {
			right = x.from(j.Right, pair.outer, ofRight)
		}
		for i, r := range right {
			pair.bindings = r
			if x.holds(on, pair) {
				x.spend(rowSteps)
				all, matched[i] = append(all, slices.Concat(l, r)), true
			}
		}
		if keepsLeft && len(all) == before {
			all = append(all, slices.Concat(l, missing(j.Right)))
		}
	}
	for i, r := range right {
		if keepsRight && !matched[i] {
			all = append(all, slices.Concat(missing(j.Left), r))
		}
	}
	return all
}

func innerConditions(s *tree.Source) []*tree.Expr {
	j := s.Join
	if j == nil || j.Kind != "INNER" && j.Kind != "CROSS" {
		return nil
	}
	return slices.Concat(conjuncts(j.On), innerConditions(j.Left), innerConditions(j.Right))
}

// missing returns the row of NULLs of a FROM, which may be nil.
func missing(s *tree.Source) []binding {
	if s != nil && s.Join != nil {
		return append(missing(s.Join.Left), missing(s.Join.Right)...)
	}
	return []binding{{source: s}}
}

// reads reports whether a source refers to the columns of another.
func reads(s, other *tree.Source) (found bool) {
	f := &frame{bindings: missing(other)}
	(&tree.Walker{Once: true, AfterExpr: func(e *tree.Expr) {
		_, ok := f.rowOf(e.Source)
		found = found || ok
	}}).Source(s)
	return found
}

func queryOf(s *tree.Source) *tree.Query {
	if s.CTE != nil {
		return s.CTE.Query
	}
	return s.Query
}

func (x *interpreter) source(s *tree.Source, f *frame, above []*tree.Expr) (rows []row) {
	switch {
	case s.Table != nil:
		return x.table(s, f, above)
	case s.Query != nil:
		return x.query(s.Query, f)
	case s.CTE != nil:
		for f.cte != s.CTE {
			f = f.outer
		}
		return f.read()
	case s.Call.Op == tree.OpCall && s.Call.Func.Rows != nil:
		rows = x.set(s.Call, f)
	default:
		rows = []row{x.cells([]*tree.Expr{s.Call}, f)}
	}
	for i := 0; s.Ordinality && i < len(rows); i++ {
		rows[i] = append(rows[i], cell{Value: types.Int(int64(i + 1))})
	}
	return rows
}

func (x *interpreter) table(s *tree.Source, f *frame, above []*tree.Expr) (rows []row) {
	parameters := map[int]types.Value{}
	for n, column := range x.Parameters(s.Table) {
		if n < len(s.Args) {
			parameters[column] = unmarked(x.compute(s.Args[n], f))
			continue
		}
		if s.Columns[column].Name != schema.AsOfColumn {
			continue
		}
		if indexes := x.moments(s, f, above); indexes != nil {
			for _, index := range indexes {
				parameters[column] = index
				rows = append(rows, x.scan(s.Table, parameters)...)
			}
			return inAnyOrder(x, rows)
		}
	}
	return inAnyOrder(x, x.scan(s.Table, parameters))
}

func (x *interpreter) scan(t *tree.Table, parameters map[int]types.Value) []row {
	const openSteps = 1000
	name := fmt.Sprintf("%s %#v", t.Name, parameters)
	x.spend(len(name))
	rows, ok := x.tables[name]
	if !ok {
		x.spend(openSteps)
		check(x.Scan(t, parameters, func(values []types.Value) {
			x.spend(cellSteps * len(values))
			rows = append(rows, rowOf(values))
		}))
		x.tables[name] = rows
	}
	return rows
}

func rowOf(values []types.Value) row {
	r := make(row, len(values))
	for i, v := range values {
		r[i].Value = v
	}
	return r
}
