package emit

import (
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// scalarSubquery writes a subquery that stands for a value. SQLite would take the first of several
// rows, so they pass through an aggregate that refuses a second one.
func (w *writer) scalarSubquery(e *tree.Expr) string {
	if w.hasOneRow(e.Query) && len(e.Query.Columns) == 1 {
		return "(" + w.query(e.Query) + ")"
	}
	return "(SELECT " + w.helper(onlyRow, "c1") + " FROM (" + w.query(e.Query) + "))"
}

// hasOneRow reports whether a query cannot have a second row.
func (w *writer) hasOneRow(q *tree.Query) bool {
	if q.Limit != nil && !q.WithTies {
		if n := bare(q.Limit); n.Op == tree.OpConst && n.Value == types.Int(1) {
			return true
		}
	}
	s := q.Select
	return s != nil && (s.From == nil || s.Grouped && len(s.GroupBy) == 0) && s.Sets == nil &&
		!w.returnsSets(q)
}

var onlyRow = &types.Signature{
	Name: "subquery", Result: types.Dynamic, Flags: types.TakesNull,
	Aggregate: func() types.Aggregator { return new(firstRow) },
}

type firstRow struct {
	seen  bool
	value types.Value
}

// Step implements types.Aggregator.
func (r *firstRow) Step(c *types.Call, args []types.Value) error {
	if r.seen {
		err := types.Errorf("21000",
			"more than one row returned by a subquery used as an expression")
		err.Hint = "a condition, or min(x), leaves one"
		return err
	}
	r.seen, r.value = true, args[0]
	return c.Keep(len(r.value.Text))
}

// Result implements types.Aggregator.
func (r *firstRow) Result(*types.Call) (types.Value, error) { return r.value, nil }

// quantified writes ANY or ALL. Except for IN and NOT IN, it is enough to compare with the least
// and the greatest value of the subquery, and to know whether it has a NULL.
func (w *writer) quantified(e *tree.Expr) string {
	all, q := e.Op == tree.OpAll, e.Query
	if len(q.Columns) > len(e.Args) {
		q = selectAll(q, len(e.Args))
	}
	if !all && e.Name == "=" || all && e.Name == "<>" {
		return w.membership(e.Args, q, all)
	}
	left := w.expr(e.Args[0])
	if len(e.Args) > 1 || w.namedCollation(e.Args[0]) != "" {
		fail(e.Offset, types.Unsupported("this comparison with a subquery"))
	}
	summary := w.site(Site{Func: summarize, Result: types.Bytea}, e.Args)
	test := w.site(Site{Func: quantifier(e.Name, all), Result: types.Bool}, e.Args)
	return test + "(" + left + ", (SELECT " + summary + "(c1) FROM (" + w.query(q) + ")))"
}

// repeatedBytesMax bounds the operands that membership writes several times.
const repeatedBytesMax = 2 << 10

// membership writes IN or NOT IN. For each row of several values that a subquery lacks, SQLite's
// NOT IN searches all of it for one that may be equal. Only a row with a NULL can, on either side.
func (w *writer) membership(row []*tree.Expr, q *tree.Query, not bool) string {
	volatiles := w.volatiles
	var left, columns []string
	for i, e := range row {
		left, columns = append(left, w.collated(e)), append(columns, columnName(i))
	}
	var rows string
	correlated := w.correlated(func() { rows = w.query(q) })
	in := func(rows string) string { return "((" + commas(left) + ") IN (" + rows + "))" }
	switch {
	case !not:
		return in(rows)
	case len(row) == 1, correlated, w.volatiles > volatiles, len(in(rows)) > repeatedBytesMax:
		return "(NOT " + in(rows) + ")"
	}
	hasNull := func(list []string) string { return strings.Join(list, " IS NULL OR ") + " IS NULL" }
	computed := "SELECT * FROM (" + rows + ")" + barrier
	withNull := "SELECT * FROM (" + computed + ") WHERE " + hasNull(columns)
	cases := []string{hasNull(left), in(rows), in(rows), "1", in(withNull)}
	return "(NOT " + choice("", cases) + ")"
}

var summarize = &types.Signature{
	Name: "subquery", Result: types.Bytea, Flags: types.TakesNull,
	Aggregate: func() types.Aggregator { return new(extremes) },
}

type extremes struct {
	least, greatest types.Value
	null            bool
}

// Step implements types.Aggregator.
func (x *extremes) Step(c *types.Call, args []types.Value) error {
	v, before := args[0], len(x.least.Text)+len(x.greatest.Text)
	switch {
	case v.IsNull():
		x.null = true
	case x.least.IsNull():
		x.least, x.greatest = v, v
	case c.Compare(c.Args[0], v, x.least) < 0:
		x.least = v
	case c.Compare(c.Args[0], v, x.greatest) > 0:
		x.greatest = v
	}
	return c.Keep(len(x.least.Text) + len(x.greatest.Text) - before)
}

// Result implements types.Aggregator.
func (x *extremes) Result(*types.Call) (types.Value, error) {
	packed := pack(pack(pack(nil, x.least), x.greatest), types.Boolean(x.null))
	return types.Bytes(string(packed)), nil
}

// quantifier returns the function that compares a value with packed extremes.
func quantifier(operator string, all bool) *types.Signature {
	holds := func(order int) bool {
		switch {
		case order < 0:
			return operator[0] == '<'
		case order > 0:
			return operator[0] == '>' || operator == "<>"
		}
		return operator[len(operator)-1] == '='
	}
	test := func(c *types.Call, args []types.Value) (types.Value, error) {
		var summary [3]types.Value
		unpack(args[1].Text, summary[:])
		unknown := summary[2].Int != 0
		for _, v := range summary[:2] {
			switch {
			case v.IsNull():
			case args[0].IsNull():
				unknown = true
			case holds(c.Compare(c.Args[0], args[0], v)) != all:
				return types.Boolean(!all), nil
			}
		}
		if unknown {
			return types.Value{}, nil
		}
		return types.Boolean(all), nil
	}
	return &types.Signature{Name: operator, Flags: types.TakesNull, Scalar: test}
}
