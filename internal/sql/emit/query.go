package emit

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

const (
	// compoundMax is how many SELECTs one compound has; longer ones are nested.
	compoundMax = 40
	// inlineRowsMax is how many rows of constants VALUES has in the text. SQLite compiles each
	// value to an instruction, and their number is limited.
	inlineRowsMax = 200
	// barrier keeps SQLite from merging a subquery into its parent, which repeats its expressions.
	barrier = " LIMIT -1 OFFSET 0"
)

// query writes a query whose columns have the names of columnName.
func (w *writer) query(q *tree.Query) string {
	with := w.with(q.With)
	limit := ""
	numbered := w.correlated(func() { limit = w.limit(q) }) || q.WithTies && q.Limit != nil
	if simpler := w.lower(q, numbered); simpler != nil {
		return with + w.query(simpler)
	}
	outer, aliases := w.level, len(w.aliases)
	w.level = level{sets: outer.sets}
	var text string
	switch {
	case q.Select != nil:
		text = w.selectCore(q)
	case q.SetOp != nil:
		text = w.compound(q.SetOp, 1)
	default:
		text = w.values(q)
	}
	text += w.order(q)
	w.level, w.aliases = outer, w.aliases[:aliases]
	return w.spend(with + text + limit)
}

// subquery writes a query in FROM.
func (w *writer) subquery(q *tree.Query) string {
	volatiles := w.volatiles
	text := w.query(q)
	if w.volatiles > volatiles {
		return "(SELECT * FROM (" + text + ")" + barrier + ")"
	}
	return "(" + text + ")"
}

func (w *writer) with(ctes []*tree.CTE) string {
	if len(ctes) == 0 {
		return ""
	}
	if w.ctes == nil {
		w.ctes = map[*tree.CTE]string{}
	}
	for _, c := range ctes {
		w.serial++
		w.ctes[c] = "with_" + itoa(w.serial)
	}
	texts := make([]string, len(ctes))
	for i, c := range ctes {
		volatiles := w.volatiles
		text, as := w.query(c.Query), " AS ("
		if (w.volatiles > volatiles || c.Materialized) && !c.Recursive {
			as = " AS MATERIALIZED ("
		}
		if c.Materialized && readsOnlyCall(c.Query) {
			text = withAffinities(c.Query.Select.Results, text)
		}
		texts[i] = w.ctes[c] + as + text + ")"
	}
	return "WITH RECURSIVE " + commas(texts) + " "
}

// readsOnlyCall reports whether a query computes its rows from one set-returning call, as the query
// of a client's file does.
func readsOnlyCall(q *tree.Query) bool {
	s := q.Select
	return s != nil && isPlain(q) && len(s.Results) > 0 && s.From != nil && s.From.Call != nil
}

// withAffinities gives the results of a query the affinities that the ledger's columns have. SQLite
// builds an automatic index for a join only if they agree, and otherwise scans for each row.
func withAffinities(results []*tree.Expr, query string) string {
	columns := make([]string, len(results))
	for i, e := range results {
		switch e.Type {
		case types.Text, types.Numeric, types.Date:
			columns[i] = "CAST(" + columnName(i) + " AS TEXT)"
		case types.Int8:
			columns[i] = "CAST(" + columnName(i) + " AS INTEGER)"
		default:
			columns[i] = columnName(i)
		}
	}
	return "SELECT " + named(columns) + " FROM (" + query + ")"
}

func (w *writer) selectCore(q *tree.Query) string {
	s := q.Select
	var from, group string
	if s.From != nil {
		from = " FROM " + w.from(s.From, false)
	}
	if s.Where != nil {
		from += " WHERE " + w.expr(s.Where)
	}
	if s.Sets != nil {
		group = w.beginSets(s, from)
	} else if len(s.GroupBy) > 0 {
		group = " GROUP BY " + w.terms(s.GroupBy)
	}
	results := w.results(s.Results, s.Grouped && group == "")
	if s.Distinct {
		results = "DISTINCT " + results
	}
	if s.Having != nil {
		group += " HAVING " + w.expr(s.Having)
	}
	if s.Sets != nil {
		w.order(q) // which may need more columns of the input
		from = w.sets.from()
	}
	return "SELECT " + results + from + group
}

// results writes a select list. SQLite makes one group of all rows only if that has an aggregate.
func (w *writer) results(list []*tree.Expr, oneGroup bool) string {
	if len(list) == 0 {
		list = []*tree.Expr{{Op: tree.OpConst, Type: types.Bool}}
	}
	texts := make([]string, len(list))
	for i, e := range list {
		texts[i] = w.collated(e)
	}
	if oneGroup && w.aggregates == 0 {
		texts[0] = "CASE WHEN count(*) >= 0 THEN " + texts[0] + " END"
	}
	return named(texts)
}

func named(texts []string) string {
	for i := range texts {
		texts[i] += " AS " + columnName(i)
	}
	return commas(texts)
}

// compound writes a set operation that is the left side of n-1 others.
func (w *writer) compound(op *tree.SetOp, n int) string {
	var left string
	if l := op.Left; l.SetOp != nil && isPlain(l) && !countsRows(l.SetOp) && n < compoundMax {
		left = w.compound(l.SetOp, n+1)
	} else {
		left = w.operand(l)
	}
	word := " " + op.Op + " "
	if op.All {
		word += "ALL "
	}
	return w.spend(left + word + w.operand(op.Right))
}

func (w *writer) operand(q *tree.Query) string {
	if q.SetOp == nil && isPlain(q) && (q.Select == nil || q.Select.DistinctOn == nil) {
		return w.query(q)
	}
	return "SELECT * FROM (" + w.query(q) + ")"
}

func isPlain(q *tree.Query) bool {
	return len(q.With) == 0 && len(q.Order) == 0 && q.Limit == nil && q.Offset == nil
}

func (w *writer) values(q *tree.Query) string {
	if len(q.Values) == 1 {
		return "SELECT " + w.results(q.Values[0], false)
	}
	from, prefix := w.constantRows(q.Values), "c"
	if from == "" {
		rows := make([]string, len(q.Values))
		for i, row := range q.Values {
			if i == 0 { // where a column would give its own name and affinity to all rows
				rows[i] = "(+" + strings.Join(w.exprs(row), ", +") + ")"
			} else {
				rows[i] = "(" + commas(w.exprs(row)) + ")"
			}
		}
		from, prefix = "(VALUES "+commas(rows)+")", "column"
	}
	results := make([]string, len(q.Columns))
	for i, c := range q.Columns {
		results[i] = prefix + itoa(i+1)
		if name := w.collationOf(c.Type); name != "" {
			results[i] += collate + name
		}
	}
	return "SELECT " + named(results) + " FROM " + from
}

// order writes the ORDER BY of a query. A result is named by its position, so that it is computed
// once; it has its collation already.
func (w *writer) order(q *tree.Query) string {
	if len(q.Order) == 0 {
		return ""
	}
	texts := make([]string, len(q.Order))
	for i, o := range q.Order {
		at, value := position(q, o.Expr), o.Expr
		if at < 0 {
			texts[i] = w.term(value) + w.direction(o, value)
			continue
		}
		if texts[i], value = itoa(at+1), nil; q.Select != nil {
			value = q.Select.Results[at]
		}
		if o.Expr.Op == tree.OpCollate {
			texts[i] += collate + quoteName(o.Expr.Name)
		}
		texts[i] += w.direction(o, value)
	}
	return " ORDER BY " + commas(texts)
}

// position returns which result of a query an expression is, or -1.
func position(q *tree.Query, e *tree.Expr) int {
	if inner := bare(e); inner.Op == tree.OpOutput {
		return inner.Index
	}
	if q.Select == nil {
		return -1
	}
	return slices.Index(q.Select.Results, e)
}

func (w *writer) limit(q *tree.Query) string {
	if q.Limit == nil && q.Offset == nil {
		return ""
	}
	text := " LIMIT -1"
	if q.Limit != nil {
		text = " LIMIT " + w.expr(rowCount(limitRows, q.Limit))
	}
	if q.Offset != nil {
		text += " OFFSET " + w.expr(rowCount(offsetRows, q.Offset))
	}
	return text
}

// rowCount returns the checked value of LIMIT or OFFSET.
func rowCount(check *types.Signature, e *tree.Expr) *tree.Expr {
	if n := bare(e); n.Op == tree.OpConst && n.Value.Class == types.Integer && n.Value.Int >= 0 {
		return n
	}
	return callOf(check, e)
}

// For SQLite a negative limit is none, and NULL an error; in SQL it is the other way round.
var limitRows, offsetRows = countCheck("LIMIT", "2201W", -1), countCheck("OFFSET", "2201X", 0)

func countCheck(clause, code string, missing int64) *types.Signature {
	return &types.Signature{
		Name: strings.ToLower(clause), Result: types.Int8, Flags: types.TakesNull,
		Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
			switch n := args[0]; {
			case n.IsNull():
				return types.Int(missing), nil
			case n.Class != types.Integer:
				return n, types.Errorf("42804", "%s wants an integer", clause)
			case n.Int < 0:
				return n, types.Errorf(code, "%s must not be negative", clause)
			}
			return args[0], nil
		},
	}
}
