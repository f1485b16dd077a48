package restate

import (
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// Translation is a query in the dialect juno. It uses the forms of release 0.2.0 where it can.
type Translation struct {
	Text string // without a prefix
	// Types has PostgreSQL's types of the columns before the first *, with 0 where one is not
	// known.
	Types []types.Type
}

func translate(s *parse.Statement, node Node) (t Translation, err error) {
	defer parse.Catch(&err)
	checkZone(s, nil)
	w := &writer{Statement: s, node: node, named: map[string]types.Type{}}
	w.declared = strings.Split(s.Settings.Parameters, ",")
	(&parse.Walker{Source: func(*parse.Source) { w.sources++ }}).WalkQuery(s.Query)
	t.Text, t.Types = w.query(s.Query)
	t.Text = when(s.Explain, "EXPLAIN ") + when(s.Analyze, "ANALYZE ") + t.Text
	return t, nil
}

// writer translates one statement. Like the parser, it reports an error by a panic that parse.Catch
// recovers.
type writer struct {
	*parse.Statement
	declared []string              // the types of the parameters
	named    map[string]types.Type // the types of the aliases of the queries written so far
	sources  int                   // how many items of FROM the statement has
	node     Node                  // the kind of node that reads the translation
}

func refuse(at int, what string) { parse.Refuse(at, "", "%s is not supported", what) }

// when returns the text if the condition holds, and otherwise "".
func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// identifier quotes a name with backquotes, which SQLite never takes for a text.
func identifier(name string) string { return "`" + strings.ReplaceAll(name, "`", "``") + "`" }

func identifiers(names []parse.Ident, separator string) string {
	var all []string
	for _, n := range names {
		all = append(all, identifier(n.Text))
	}
	return strings.Join(all, separator)
}

// columnList returns the names in parentheses, or "" if there are none. It notes in w.named that
// they have the given types.
func (w *writer) columnList(names []parse.Ident, of []types.Type) string {
	for i, t := range of[:min(len(of), len(names))] {
		w.named[names[i].Text] = t
	}
	return when(len(names) > 0, "("+identifiers(names, ", ")+")")
}

// query translates a query. It also returns the types of its first columns, in the form of
// Translation.Types. The methods body, selection and results return the same.
func (w *writer) query(q *parse.Query) (string, []types.Type) {
	var with []string
	for _, c := range q.With {
		text, of := w.query(c.Query)
		with = append(with, identifier(c.Name.Text)+w.columnList(c.Columns, of)+" AS ("+text+")")
	}
	text, of := w.body(q.Body)
	if len(with) > 0 {
		text = "WITH " + when(q.Recursive, "RECURSIVE ") + strings.Join(with, ", ") + " " + text
	}
	text += w.order(q.Order, isIndexed(q.Body) && w.sources == 1)
	// The types of the aliases are noted only now, because an alias may have the name of a column
	// that the query itself reads.
	for i, r := range resultsOf(q.Body) {
		if r.Alias != nil && i < len(of) {
			w.named[r.Alias.Text] = of[i]
		}
	}
	if q.Ties {
		refuse(q.Start, "WITH TIES")
	}
	if q.Limit != nil || q.Offset != nil {
		// SQLite has no OFFSET without a LIMIT, so the largest integer stands for no limit.
		const all = "9223372036854775807"
		text += " LIMIT " + w.count(q.Limit, all) + " OFFSET " + w.count(q.Offset, "0")
	}
	return text, of
}

// count writes the number of a LIMIT, an OFFSET or a frame's bound. If x is absent or NULL, it
// returns the text none. It refuses an unquoted number with a sign, because SQLite takes a negative
// limit for no limit.
func (w *writer) count(x *parse.Expr, none string) string {
	switch {
	case x == nil || x.Op == parse.OpNull:
		return none
	case x.Op == parse.OpString:
		return w.convert(x, types.Int8).text
	case x.Op == parse.OpUnary:
		refuse(x.Start, "a LIMIT or OFFSET with a sign")
	}
	return w.expr(x).text
}

// keys lists some of the columns in whose order a node can read a table without sorting.
var keys = []string{"log_index", "committed_at", "name"}

// isIndexed reports whether a query has just one of the tables listed below in its FROM, and has no
// alias that hides a name in keys. In those tables, the columns with these names are never NULL.
func isIndexed(b *parse.Body) bool {
	if b.Select == nil || len(b.Select.From) != 1 || b.Select.From[0].Table == nil {
		return false
	}
	hides := func(r parse.Result) bool {
		return r.Alias != nil && slices.Contains(keys, r.Alias.Text)
	}
	tables := []string{"accounts", "commands", "log", "postings", "transfers"}
	return slices.Contains(tables, b.Select.From[0].Table.Text) &&
		!slices.ContainsFunc(b.Select.Results, hides)
}

// order writes ORDER BY with an explicit position of NULL, because the dialects have opposite
// defaults. indexed says that the names in keys mean columns that are never NULL. Those get no
// NULLS FIRST or NULLS LAST, so that the node can still read the table in its order without
// sorting.
func (w *writer) order(terms []parse.OrderTerm, indexed bool) string {
	var all []string
	for _, t := range terms {
		w.checkPosition(t.Expr)
		text := w.expr(t.Expr).text + when(t.Desc, " DESC")
		switch {
		case indexed && t.Expr.Op == parse.OpName &&
			slices.Contains(keys, parse.ImpliedName(t.Expr)):
		case t.Nulls == "last", t.Nulls == "" && !t.Desc:
			text += " NULLS LAST"
		default:
			text += " NULLS FIRST"
		}
		all = append(all, text)
	}
	return when(len(all) > 0, " ORDER BY "+strings.Join(all, ", "))
}

// checkPosition refuses a constant that is not an integer of 32 bits, and so cannot be the position
// of a column. SQLite would ignore most such constants, and so hide a mistake such as ORDER BY
// 'name'.
func (w *writer) checkPosition(x *parse.Expr) {
	inner := x
	for inner.Op == parse.OpUnary && inner.Text == "-" {
		inner = inner.Args[0]
	}
	switch inner.Op {
	case parse.OpNull, parse.OpBool, parse.OpDecimal, parse.OpString, parse.OpBytes:
		w.refuseForm(x)
	case parse.OpInteger:
		if _, err := strconv.ParseInt(x.Text, 10, 32); err != nil {
			w.refuseForm(x)
		}
	}
}

// body writes a query without its ORDER BY. SQLite reads set operators from left to right, and has
// no parentheses around their operands.
func (w *writer) body(b *parse.Body) (text string, of []types.Type) {
	switch {
	case b.Select != nil:
		return w.selection(b.Select, b.Start)
	case b.Query != nil:
		text, of = w.query(b.Query)
		return "SELECT * FROM (" + text + ")", of
	case b.SetOp == "":
		var rows []string
		for _, row := range b.Values {
			cells := w.terms(row)
			rows, of = append(rows, "("+joined(cells)+")"), typesOf(cells)
		}
		return "VALUES " + strings.Join(rows, ", "), of
	case b.All && b.SetOp != "UNION":
		refuse(b.Start, b.SetOp+" ALL")
	}
	text, of = w.body(b.Left)
	right, others := w.body(b.Right)
	if b.Right.SetOp != "" {
		right = "SELECT * FROM (" + right + ")"
	}
	// The type of a column becomes unknown if the operands give it different types.
	for i := range min(len(of), len(others)) {
		if of[i] != others[i] {
			of[i] = 0
		}
	}
	return text + " " + b.SetOp + when(b.All, " ALL") + " " + right, of
}

// selection translates one SELECT. at is its offset.
func (w *writer) selection(c *parse.Select, at int) (string, []types.Type) {
	if c.DistinctOn != nil || c.GroupDistinct || len(c.Results) == 0 {
		refuse(at, "this form of SELECT")
	}
	var from, windows []string
	merges := false // PostgreSQL puts the columns of USING first
	for i, s := range c.From {
		from = append(from, w.source(s))
		for ; s.Join != ""; s = s.Left {
			merged := s.Natural || s.Using != nil
			// SQLite gives a comma the same precedence as JOIN, so such a join would take the items
			// before the comma as its left side.
			if i > 0 && (merged || s.Join == "RIGHT" || s.Join == "FULL") {
				refuse(s.Start, "this join after a comma")
			}
			merges = merges || merged
		}
	}
	for _, x := range c.GroupBy {
		w.checkPosition(x)
	}
	results, of := w.results(c.Results, merges)
	text := "SELECT " + when(c.Distinct, "DISTINCT ") + results +
		when(len(from) > 0, " FROM "+strings.Join(from, ", ")) + w.clause(" WHERE ", c.Where) +
		when(len(c.GroupBy) > 0, " GROUP BY "+joined(w.terms(c.GroupBy))) +
		w.clause(" HAVING ", c.Having)
	for _, n := range c.Windows {
		windows = append(windows, identifier(n.Name.Text)+" AS "+w.window(n.Window))
	}
	return text + when(len(windows) > 0, " WINDOW "+strings.Join(windows, ", ")), of
}

// results translates the result columns, and names them as PostgreSQL does. merges says that a join
// has USING or NATURAL, for which SQLite's * has another order of columns.
func (w *writer) results(results []parse.Result, merges bool) (_ string, of []types.Type) {
	var all []string
	starred := false
	for _, r := range results {
		if r.Expr.Op == parse.OpStar && merges && len(r.Expr.Names) == 0 {
			refuse(r.Expr.Start, "* of a join with USING")
		}
		t, name := w.expr(r.Expr), parse.ImpliedName(r.Expr)
		if r.Alias != nil {
			name = r.Alias.Text
		}
		if r.Alias != nil || r.Expr.Op != parse.OpStar && r.Expr.Op != parse.OpName {
			t.text += " AS " + identifier(name)
		}
		all, starred = append(all, t.text), starred || r.Expr.Op == parse.OpStar
		if !starred {
			of = append(of, t.typ)
		}
	}
	return strings.Join(all, ", "), of
}

// clause writes a condition after its keywords, such as " WHERE ", or returns "" if x is nil.
func (w *writer) clause(words string, x *parse.Expr) string {
	if x == nil {
		return ""
	}
	return words + w.condition(x).text
}

// source translates an item of FROM.
func (w *writer) source(s *parse.Source) (text string) {
	var of []types.Type
	switch {
	case s.Join != "":
		return w.join(s)
	case s.Lateral && s.Query != nil, s.Ordinality:
		refuse(s.Start, "this item of FROM")
	case s.Query != nil:
		text, of = w.query(s.Query)
		text = "(" + text + ")"
	case s.Call != nil:
		text = w.tableCall(s)
	case s.Schema != nil && s.Schema.Text != "public":
		text = identifier(s.Schema.Text) + "." + identifier(s.Table.Text)
	default:
		text = identifier(s.Table.Text)
	}
	if s.AsOf != nil {
		text += " AS OF " + w.moment(s.AsOf)
	}
	if s.Alias == nil {
		return text
	}
	alias := identifier(s.Alias.Text)
	if len(s.Columns) > 0 { // SQLite renames columns in WITH alone
		text = "(WITH `renamed columns`" + w.columnList(s.Columns, of) + " AS (SELECT * FROM " +
			text + ") SELECT * FROM `renamed columns`)"
	}
	return text + " AS " + alias
}

// moment translates what follows AS OF, which is a log index or a time.
func (w *writer) moment(a *parse.AsOf) string {
	t := w.expr(a.Moment)
	switch {
	case a.Day:
		return "END OF DAY " + t.text
	// The node's rules version decides what a date means here.
	case !a.Time && t.typ == types.Date && w.node == Current:
		return "(CAST(" + t.text + " AS date))"
	// AS OF now() means the newest entry, so it must not be converted to a time.
	case t.text == "now()":
		return t.text
	case a.Time || hasDate(t.typ):
		return "TIMESTAMP instant(" + t.text + ")"
	// A quoted number is a log index.
	case isQuotedNumber(a.Moment):
		return a.Moment.Text
	}
	return t.text
}

func (w *writer) join(s *parse.Source) string {
	if s.Alias != nil || s.Join != "CROSS" && !s.Natural && s.On == nil && s.Using == nil {
		refuse(s.Start, "this join")
	}
	left, right := w.source(s.Left), w.source(s.Right)
	if s.Right.Join != "" {
		right = "(" + right + ")"
	}
	return left + when(s.Natural, " NATURAL") + " " + s.Join + " JOIN " + right +
		w.clause(" ON ", s.On) + when(s.Using != nil, " USING ("+identifiers(s.Using, ", ")+")")
}

// tableCall writes a function in FROM. The column of a series has the name of its table.
func (w *writer) tableCall(s *parse.Source) string {
	name, args := callName(s.Call), w.terms(s.Call.Args)
	if !slices.Contains(tableCalls, name) && !strings.HasPrefix(name, "verify_") {
		refuse(s.Start, "this function in FROM")
	}
	text := name + "(" + joined(args) + ")"
	if name != "generate_series" {
		return text
	}
	if slices.ContainsFunc(args, func(t term) bool { return t.typ != 0 && !isInteger(t.typ) }) {
		refuse(s.Start, "a series of other values than integers")
	}
	if s.Alias != nil {
		name = s.Alias.Text
	}
	return "(SELECT value AS " + identifier(name) + " FROM " + text + ")" +
		when(s.Alias == nil, " AS "+name)
}

// tableCalls lists the functions in FROM that are translated, besides those named verify_….
var tableCalls = strings.Fields(`generate_series json_each json_tree statement trial accounts
	currencies trial_balance`)

func (w *writer) window(d *parse.Window) string {
	base := ""
	if d.Base != nil {
		base = identifier(d.Base.Text)
	}
	if d.Bare {
		return base
	}
	bound := func(b parse.Bound) string {
		if b.Offset == nil {
			return " " + b.Words
		}
		return " " + w.count(b.Offset, "NULL") + " " + b.Words
	}
	text := base + when(len(d.Partition) > 0, " PARTITION BY "+joined(w.terms(d.Partition))) +
		w.order(d.Order, false)
	if d.Units != "" {
		text += " " + d.Units + " BETWEEN" + bound(d.From) + " AND" + bound(d.To)
	}
	return "(" + text + when(d.Exclude != "", " EXCLUDE "+d.Exclude) + ")"
}

// param writes a parameter, with its declared type.
func (w *writer) param(x *parse.Expr) term {
	t := term{text: "?" + strconv.Itoa(x.Number)}
	if x.Number <= len(w.declared) {
		t.typ = types.Named(w.declared[x.Number-1])
	}
	if t.typ == types.Timestamp {
		needUTC(w.Statement, x.Start)
	}
	return t
}
