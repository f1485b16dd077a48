package ties

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
)

// Releases up to 0.9.0 read a statement without the columns that had been added to existing tables,
// if the statement was valid without them. In
//
//	SELECT balance AS available FROM accounts WHERE available > 50
//
// they took available for the alias, and signed rows that were right by that meaning. A receipt
// does not say which release signed it. So this file recognizes, from the text alone, the
// statements whose meaning may have changed. It errs towards recognizing too many, which can make a
// comparison undecided, but never makes rows acceptable.

// addedColumns are the columns that release 0.4.0 or a later one added to an existing table. The
// hidden arguments of reports are among them.
var addedColumns = map[string]string{
	"transfers": "payment_id tags caller",
	"accounts":  "pending_debits pending_credits available currencies min max own_status",
	"postings":  "tags",
	"commands":  "cosigners",
	"log":       "description",
	"trial":     "moves",
	"callers":   "plain within",
	"journal": "captures_reference captures_actor refunded original_tags refunded_currency " +
		"reverses_actor reverses_entry forced caller",
	"account_changes":  "caller",
	"journal_tags":     "tagged_by tagged_index tagged_at",
	"entry_references": "date postings",
	"imports":          "statements",
	"balances":         "argument2 argument3",
	"balance_sheet":    "argument2 argument3",
	"income_statement": "argument3",
}

// journalColumns are the columns that release 0.3.0 added. They count as added only at an entry
// whose rules version is below juno.RulesJournal.
var journalColumns = map[string]string{
	"accounts":         "kind book_balance ceiling tags",
	"accounts_history": "kind book_balance ceiling tags",
	"currencies":       "issuer_guard",
	"transfers":        "date entry",
	"postings":         "date reference memo entry",
	"log":              "payload",
}

// ownSchemas are the names of the schema that has the tables of the ledger.
var ownSchemas = []string{"public", "main"}

// CompareReceipt is Compare for the rows of a receipt whose statement is q. It also returns an
// ErrUndecided if the rows differ, but the release that signed them may have given the statement
// another meaning.
func CompareReceipt(run Runner, q juno.Query, r *juno.QueryReceipt) (Verdict, error) {
	var columns []juno.Column
	verdict, err := Compare(func(next juno.Query) (juno.Rows, error) {
		rows, err := run(next)
		if err == nil && columns == nil { // The first query is q itself.
			columns = rows.Columns()
		}
		return rows, err
	}, q, r.Rows)
	if verdict != Different || err != nil {
		return verdict, err
	}
	s, err := parse.Parse(q.Text, nil)
	if err != nil {
		return Different, err
	}
	early, err := precedesJournal(run, q.At)
	if err != nil {
		return Different, err
	}
	sameColumns := slices.EqualFunc(columns, r.Columns,
		func(a, b juno.Column) bool { return a.Name == b.Name })
	if cause := newSurvey(s, early).changedMeaning(sameColumns); cause != "" {
		return Different, fmt.Errorf("the rows differ, but an earlier release may have given %s "+
			"another meaning; %w", cause, ErrUndecided)
	}
	return Different, nil
}

// precedesJournal reports whether the rules version at an entry is below juno.RulesJournal.
func precedesJournal(run Runner, at juno.Index) (bool, error) {
	rows, err := run(juno.Query{
		Text: "SELECT value FROM settings WHERE name = 'rules_version'", At: at,
	})
	if err != nil {
		return false, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return false, rows.Err()
	}
	version, err := strconv.ParseUint(row[0].Text, 10, 8)
	return uint8(version) < juno.RulesJournal, err
}

// survey is what a statement reads, defines and names. All names are in lower case. For
// SELECT balance AS available FROM accounts WHERE available > 50, the name available is in added,
// defined and used.
type survey struct {
	*parse.Statement
	early bool // see precedesJournal

	added   []string       // the added columns of the tables that the statement reads
	defined map[string]int // how many other things have each name, such as aliases
	// used has the qualifiers with which each name of a column is written. "" stands for none.
	used map[string][]string
	with map[string]*parse.CTE
	// reads counts the items of FROM clauses for each name that is no table of the ledger.
	reads    map[string]int
	contract bool // a table of a contract is read, whose columns are not known here
	star     bool // a select list has a *
	// cause is a part of the statement that can change its rows if any added column exists, or "".
	cause string

	selects []*parse.Select
	exists  []*parse.Select // the queries of EXISTS
	// readsAhead is the name of a table of the ledger that is read before a WITH query of that name
	// is complete, or "". It meant the WITH query if a later release than 0.2.0 added the table.
	readsAhead string
}

func newSurvey(s *parse.Statement, early bool) *survey {
	v := &survey{
		Statement: s, early: early, defined: map[string]int{}, used: map[string][]string{},
		with: map[string]*parse.CTE{}, reads: map[string]int{},
	}
	(&parse.Walker{Query: v.query, Source: v.source, Expr: v.expr}).WalkQuery(s.Query)
	return v
}

// changedMeaning names a part of the statement whose meaning may have changed, or returns "".
// sameColumns says that the receipt has the columns that the statement has today.
func (v *survey) changedMeaning(sameColumns bool) string {
	switch {
	// On such a ledger, that dialect also computed several expressions as SQLite does.
	case v.early && !v.Profile.LooseNames:
		return "the dialect postgres, below rules version 3,"
	case v.readsAhead != "":
		return "the name " + v.readsAhead
	case len(v.added) == 0:
		return ""
	case v.cause != "":
		return v.cause
	case v.star && !sameColumns:
		return "*"
	}
	// A qualifier does not settle the meaning if two tables have it.
	isOpen := func(qualifier string) bool { return qualifier == "" || v.defined[qualifier] > 1 }
	for _, name := range v.added {
		hasRival := v.defined[name] > 0 || v.contract
		if hasRival && slices.ContainsFunc(v.used[name], isOpen) && !v.meantColumn(name) {
			return "the name " + name
		}
	}
	return ""
}

func (v *survey) query(q *parse.Query) {
	for _, with := range q.With {
		v.with[strings.ToLower(with.Name.Text)] = with
		v.define(with.Columns...)
	}
	v.body(q.Body, false)
}

// body surveys the select lists of a query. inSet says that b is an operand of a set operation.
func (v *survey) body(b *parse.Body, inSet bool) {
	switch {
	case b.SetOp != "":
		v.body(b.Left, true)
		v.body(b.Right, true)
	case b.Query != nil && inSet: // The walker will visit it too, but not as an operand.
		if hasStar(flatten(b.Query).Body.Select) {
			v.cause = "*"
		}
	case b.Select != nil:
		v.selects = append(v.selects, b.Select)
		for _, r := range b.Select.Results {
			if r.Alias != nil {
				v.define(*r.Alias)
			} else if r.Expr.Op != parse.OpName {
				v.define(parse.Ident{Text: parse.ImpliedName(r.Expr)})
			}
		}
		if !hasStar(b.Select) {
			return
		}
		v.star = true
		// Added columns come last in their table, so a lone * of one table moves no other column.
		// The * of the statement's own result shows any change in the names of its columns.
		isPlain := !inSet && !b.Select.Distinct && len(b.Select.Results) == 1 &&
			onlySource(b.Select) != nil
		if !isPlain && b != flatten(v.Query).Body {
			v.cause = "*"
		}
	}
}

func (v *survey) source(s *parse.Source) {
	if s.Natural {
		v.cause = "NATURAL JOIN"
	}
	v.define(s.Columns...)
	// The name of a table stands for its whole row.
	name := tableName(s)
	v.define(*cmp.Or(s.Alias, &parse.Ident{Text: name}))
	table := schema.Ledger(name)
	switch with := v.with[name]; {
	case s.Schema != nil && !slices.Contains(ownSchemas, strings.ToLower(s.Schema.Text)),
		s.Call != nil && s.Call.Call != nil && s.Call.Call.Schema != "" && table == nil:
		v.contract = true
	case table == nil:
		v.reads[name]++
	default:
		if with != nil && s.Start < with.Query.End {
			v.readsAhead = name
		}
		added := v.addedTo(name)
		v.added = append(v.added, added...)
		for _, c := range table.Columns {
			if !slices.Contains(added, c.Name) {
				v.defined[c.Name]++
			}
		}
	}
}

func (v *survey) expr(e *parse.Expr) bool {
	switch e.Op {
	case parse.OpName:
		v.use(e.Names)
	case parse.OpExists:
		v.exists = append(v.exists, flatten(e.Query).Body.Select)
	}
	return true
}

// use records the name of a column, which is the last of parts.
func (v *survey) use(parts []parse.Ident) {
	n, qualifier := len(parts), ""
	if n > 1 {
		qualifier = strings.ToLower(parts[n-2].Text)
	}
	name := strings.ToLower(parts[n-1].Text)
	v.used[name] = append(v.used[name], qualifier)
}

func (v *survey) define(names ...parse.Ident) {
	for _, name := range names {
		v.defined[strings.ToLower(name.Text)]++
	}
}

// addedTo returns the added columns of a table.
func (v *survey) addedTo(table string) []string {
	names := strings.Fields(addedColumns[table])
	if v.early {
		names = append(names, strings.Fields(journalColumns[table])...)
	}
	return names
}

// meantColumn reports whether release 0.9.0 read the whole statement with the added column of a
// name, as today. It did so for these two forms, because they are useless without the column:
//
//	SELECT payment_id FROM transfers
//	SELECT … FROM transfers WHERE payment_id = f.payment_id
//
// Earlier releases ignored the column there too. Their rows were wrong, and must be contradicted.
func (v *survey) meantColumn(name string) bool {
	// In the second form, both names meant one column only if nothing else has that name.
	hasOneRival := v.defined[name] == 1 && !v.contract
	for with := range v.with { // order: any WITH query that is read twice has the same effect
		hasOneRival = hasOneRival && v.reads[with] <= 1
	}
	return slices.ContainsFunc(v.selects, func(s *parse.Select) bool {
		from := onlySource(s)
		if from == nil || from.Columns != nil || v.with[tableName(from)] != nil ||
			!slices.Contains(v.addedTo(tableName(from)), name) {
			return false
		}
		return !slices.Contains(v.exists, s) && v.selectsOnly(s, name) ||
			hasOneRival && v.equatesNamesakes(s.Where, name)
	})
}

// selectsOnly reports whether the only result of a SELECT is a name, or its sum, avg, min or max.
func (v *survey) selectsOnly(s *parse.Select, name string) bool {
	if len(s.Results) != 1 {
		return false
	}
	e := s.Results[0].Expr
	if e.Op == parse.OpCall && len(e.Args) == 1 && e.Call.Over == nil && slices.Contains(
		[]string{"sum", "avg", "min", "max"}, strings.ToLower(e.Call.Name.Text)) {
		e = e.Args[0]
	}
	return isName(v.Statement, e, name)
}

// equatesNamesakes reports whether one of the ANDed conditions in e is name = table.name.
func (v *survey) equatesNamesakes(e *parse.Expr, name string) bool {
	if e == nil || e.Op != parse.OpBinary {
		return false
	}
	a, b := e.Args[0], e.Args[1]
	if e.Text == "AND" {
		return v.equatesNamesakes(a, name) || v.equatesNamesakes(b, name)
	}
	if isName(v.Statement, b, name) {
		a, b = b, a
	}
	return e.Text == "=" && isName(v.Statement, a, name) &&
		b.Op == parse.OpName && len(b.Names) == 2 && b.Names[1].Text == name
}

// hasStar reports whether a SELECT, which may be nil, has * or table.* among its results.
func hasStar(s *parse.Select) bool {
	return s != nil && slices.ContainsFunc(s.Results,
		func(r parse.Result) bool { return r.Expr.Op == parse.OpStar })
}

// onlySource returns the item of a FROM that has exactly one and no join, or nil.
func onlySource(s *parse.Select) *parse.Source {
	if len(s.From) != 1 || s.From[0].Join != "" {
		return nil
	}
	return s.From[0]
}

// tableName returns the name of the table or function that a source reads, or "".
func tableName(s *parse.Source) string {
	switch {
	case s.Table != nil:
		return strings.ToLower(s.Table.Text)
	case s.Call != nil:
		return strings.ToLower(parse.ImpliedName(s.Call))
	}
	return ""
}
