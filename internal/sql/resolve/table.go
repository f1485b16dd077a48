package resolve

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// folded returns a name as the schema and the list of functions spell it.
func (r *resolver) folded(name string) string {
	if r.SQLiteTokens {
		return strings.ToLower(name)
	}
	return name
}

// table resolves a table by its name.
func (r *resolver) table(s *parse.Source, sc *scope) (*tree.Source, *item) {
	qualifier, at := "", s.Table.Start
	if s.Schema != nil {
		qualifier, at = s.Schema.Text, s.Schema.Start
	} else if e := r.findCTE(sc.ctes, *s.Table); e != nil {
		return r.readCTE(e, s, *s.Table, sc)
	}
	t := r.findTable(qualifier, s.Table.Text, at)
	if t == nil {
		r.failTable(qualifier, s.Table.Text, at)
	}
	if t.ArgsMin > 0 {
		r.fail(stateWrongObject, at, "", "%s needs arguments: %s", t.Name, t.Usage)
	}
	return r.readTable(t, s, nil, sc)
}

// findTable returns a relation of the catalog, of the ledger or of a contract, or nil.
func (r *resolver) findTable(qualifier, name string, at int) *schema.Table {
	r.scan(at, name)
	qualifier, name = r.folded(qualifier), r.folded(name)
	if !r.SQLiteTokens {
		if qualifier == "" && strings.HasPrefix(name, "pg_") {
			qualifier = "pg_catalog"
		}
		if qualifier == "pg_catalog" || qualifier == "information_schema" {
			return schema.Relation(qualifier, name)
		}
	}
	if qualifier != "" && !r.isDefaultSchema(qualifier) {
		name = qualifier + "." + name
	}
	if !strings.Contains(name, ".") || r.options.Contracts == nil {
		return schema.Ledger(name)
	}
	t, err := r.options.Contracts.Table(name)
	if err != nil {
		r.fail(stateNoTable, at, "the tables of all other modules can be read",
			"the module of %.80s cannot be read: %v", name, err)
	}
	return t
}

// failTable fails with the error for an unknown table, and with the most specific hint that
// applies.
func (r *resolver) failTable(qualifier, table string, at int) {
	name, known := table, schema.LedgerNames()
	if qualifier != "" && !r.isDefaultSchema(qualifier) {
		if name, known = qualifier+"."+table, nil; r.options.Contracts != nil {
			known = r.options.Contracts.Names()
		}
	}
	hint := cmp.Or(tableHints[r.folded(name)], parse.Nearest(name, known))
	switch {
	case r.SQLiteTokens && (strings.HasPrefix(table, "pg_") || qualifier == "information_schema"):
		hint = "only the PostgreSQL port has the catalog: see the tables named tables and columns"
	case strings.HasPrefix(name, "read_csv"), strings.HasSuffix(name, ".csv"):
		hint = parse.FileHint
	case qualifier != "" && schema.Ledger(r.folded(table)) != nil:
		hint = "write " + table + ": the ledger's own tables have no schema"
	}
	r.fail(stateNoTable, at, hint,
		r.wording("no such table: %.80s", "relation %.80q does not exist"),
		name)
}

// tableFunction resolves a call in FROM if it names a table of the ledger, or else returns nil.
// Where PostgreSQL has a function of the same name, only Juno's dialect has the table.
func (r *resolver) tableFunction(s *parse.Source, sc *scope) (*tree.Source, *item) {
	call := s.Call.Call
	name := r.folded(call.Name.Text)
	// listed is true if package builtin has a function of this name, as it has for generate_series.
	listed := len(builtin.Named(name)) > 0
	if e := r.findCTE(sc.ctes, call.Name); e != nil && !listed && r.LooseNames {
		return r.readCTE(e, s, call.Name, sc)
	}
	t := r.findTable(call.Schema, name, s.Call.Start)
	switch {
	case name == "read_csv":
		r.fail(types.FeatureNotSupported, s.Call.Start,
			"use juno shell or juno receipt, or send the rows as VALUES",
			"read_csv is not supported here: a node or gateway opens no file for a query")
	// With neither a table nor a function of this name, Juno's dialect reports a missing table.
	case t == nil && !listed && r.LooseNames && !isPostgresFunction(name, len(s.Call.Args)):
		r.failTable(call.Schema, call.Name.Text, s.Call.Start)
	// The call is left to the ordinary function, if there is one, in these cases:
	//   - The ledger has no such table, or the name means a relation of the catalog.
	//   - The call has WITH ORDINALITY, which the function supports and the table does not.
	//   - In PostgreSQL's dialect, the function is not a scalar one, and the table takes arguments.
	case t == nil, t.Flags&schema.Catalog != 0, s.Ordinality && listed,
		listed && !r.LooseNames && len(t.Args) > 0 && !hasScalar(name):
		return nil, nil
	case s.Ordinality:
		r.unsupported(s.Start, "use row_number() OVER ()", "%s WITH ORDINALITY", name)
	}
	args := r.list(s.Call.Args, sc)
	// Arguments such as a numeric, a date or a json value need PostgreSQL's function of that name.
	for _, a := range args {
		if listed && name == "generate_series" && (a.Type == types.Numeric || !isClassic(a.Type) ||
			a.Type.Category() == 'D') || listed && (a.Type == types.JSON || a.Type == types.JSONB) {
			return nil, nil
		}
	}
	most := len(t.Args)
	// A table that has a past takes the position as its one argument, as in accounts(1200).
	if t.Flags&schema.Past != 0 {
		most = 1
	}
	if t.Name == "trial_balance" && len(args) > 0 && (len(args) > 1 || isDateLike(args[0])) {
		r.fail(stateMismatch, args[0].start(), "for accounting dates, write balances("+
			r.written(args[0].src)+") or trial_balance_for(from, to)",
			"trial_balance takes a log index, such as index_at(time)")
	}
	if len(args) < t.ArgsMin || len(args) > most {
		r.fail(stateNoFunction, call.Name.End, "", "%s takes other arguments: %s", t.Name, t.Usage)
	}
	if s.AsOf != nil && t.Flags&schema.PastArgs == 0 {
		r.fail(stateWrongObject, s.AsOf.Start, "", "%s(…) takes no AS OF", t.Name)
	}
	return r.readTable(t, s, args, sc)
}

// isDateLike reports whether a value is one that logIndex takes for a time.
func isDateLike(v value) bool {
	return v.Type.Category() == 'D' || v.isLiteral() && !isInteger(v.Type)
}

// hasScalar reports whether an overload of the given name has a Signature.Scalar. Native functions
// have none.
func hasScalar(name string) bool {
	for _, s := range builtin.Named(name) {
		if s.Scalar != nil {
			return true
		}
	}
	return false
}

// readTable returns the source and the item of FROM for the table t, which s names. args are the
// resolved arguments of a table-valued function.
func (r *resolver) readTable(
	t *schema.Table, s *parse.Source, args []value, sc *scope,
) (*tree.Source, *item) {
	catalog := t.Flags&schema.Catalog != 0
	r.out.Catalog, r.out.Ledger = r.out.Catalog || catalog, r.out.Ledger || !catalog
	r.out.Local = r.out.Local || t.Flags&schema.Local != 0
	source := &tree.Source{Table: &tree.Table{Name: t.Name, ArgsMax: len(t.Args), Catalog: catalog}}
	// money says that an argument may contain an amount.
	money := false
	for i, a := range args {
		if money = money || a.money; t.Flags&schema.Past != 0 {
			source.AsOf = r.pointArgument(a)
		} else {
			source.Args = append(source.Args, r.tableArgument(t, t.Args[i], a).Expr)
		}
	}
	if s.AsOf != nil {
		source.AsOf = r.asOf(t, s.AsOf, sc)
	}
	source.Columns = make([]tree.Column, len(t.Columns))
	for i, c := range t.Columns {
		source.Columns[i] = tree.Column{
			Name: c.Name, Type: c.Type, Kind: c.Kind, Hidden: c.Hidden, Declared: c.Declared,
			NotNull: c.NotNull,
		}
	}
	it := r.newItem(source, sc, s.Start)
	it.name, it.table = t.Name[strings.IndexByte(t.Name, '.')+1:], t
	it.scalar = t.Name == "generate_series"
	r.giveCurrencies(it, source, args)
	for i, c := range it.columns {
		c.index = t.Columns[i].Kind == juno.LogIndex
		// A table that SQLite implements, such as json_each, may return such an amount as a text.
		c.money = c.money || money && t.Flags&schema.Foreign != 0 && holdsText(t.Columns[i].Type)
	}
	if catalog {
		it.columns = append(it.columns, systemColumn("tableoid", t.OID), systemColumn("xmin", 1))
	}
	return source, it
}

// giveCurrencies gives the amounts of a table the currency of their row.
func (r *resolver) giveCurrencies(it *item, source *tree.Source, args []value) {
	t := it.table
	at := func(i int) currency { return func() *tree.Expr { return columnOf(source, i, -1) } }
	// A table that SQLite implements, such as json_each, may unpack amounts from its arguments.
	if t.Flags&schema.Foreign != 0 {
		r.holdFormer(it, args...)
	}
	for _, c := range it.columns {
		switch {
		// A column that holds no amounts has no currency.
		case !c.money:
		case t.Flags&schema.Amounts != 0:
			c.currency = at(t.CurrencyColumn())
			r.currencies.add(c.currency())
		case strings.Contains(t.Name, ".") && contractCurrency(t, c.name) >= 0:
			// The table belongs to a contract, so its currency column is only a guess from the
			// names.
			c.former.of = at(contractCurrency(t, c.name))
		}
	}
}

// systemColumn returns a hidden column that every relation of the catalog has.
func systemColumn(name string, n uint32) *column {
	return &column{
		name: name, hidden: true,
		expr: constant(types.Oid, types.Int(int64(n)), -1).Expr,
	}
}

// tableArgument converts an argument of a table-valued function of the ledger. takes says what the
// function expects there. A text that is given for a date or a time is passed on as a text, unless
// it is a literal or a parameter without a type.
func (r *resolver) tableArgument(t *schema.Table, takes schema.Argument, v value) value {
	refuse := func(hint, want string) {
		r.fail(stateMismatch, v.start(), hint, "%s wants %s here, not %s", t.Name, want,
			noun(v.Type))
	}
	textual := !v.money && (v.unknown() || v.Type.Category() == 'S' || v.Type == types.Dynamic)
	switch {
	case v.isNull(), takes == schema.Value:
	case takes == schema.Text:
		if !textual && v.Type != types.Date {
			refuse(t.Usage, "a text")
		}
	case takes == schema.Date:
		if !textual && !v.unknown() && v.Type.Category() != 'D' {
			refuse(dateHint, "a date")
		}
		return r.wantedDay(v)
	case takes == schema.Moment:
		if r.isOpen(v) || isInteger(v.Type) {
			return r.logIndex(v, "")
		} else if v.Type.Category() == 'D' || v.unknown() {
			return r.awaited(r.force(v, types.Timestamptz))
		} else if !textual {
			refuse(t.Usage, "an index or a time")
		}
	// In the remaining cases the function expects an integer.
	case v.money:
		r.fail(stateMismatch, v.start(), "", "%s takes integers", t.Name)
	case r.isOpen(v), v.unknown() && !r.LooseTypes, r.isTextParameter(v):
		return r.force(v, types.Int8)
	}
	return r.typed(v)
}

// asOf resolves AS OF to a log index, or to nil for the present.
func (r *resolver) asOf(t *schema.Table, a *parse.AsOf, sc *scope) *tree.Expr {
	if t.Flags&(schema.Past|schema.PastArgs) == 0 {
		r.fail(stateWrongObject, a.Start, "", "%s has no past: AS OF is for tables of the ledger",
			t.Name)
	}
	e := a.Moment
	if r.isNow(e) {
		return nil
	}
	defer sc.enter(clause{name: "AS OF"})()
	v := r.expr(e, sc)
	moment := r.momentType(v)
	if !a.Time && moment.Category() != 'D' {
		return r.logIndex(v, asOfHint).Expr
	}
	if v.money || isFloat(v.Type) || v.Type == types.Bytea {
		r.fail(stateMismatch, e.Start, "AS OF TIMESTAMP '2026-03-31 23:59:59'",
			"AS OF TIMESTAMP wants a time")
	}
	// day says that the end of the day is meant. Otherwise a date stands for its midnight.
	day := a.Day || !a.Time && moment == types.Date
	// The releases disagree only about a fixed value of the type date that follows AS OF without
	// DATE or TIMESTAMP. Since the rules version RulesAtomic it means the end of the day, and
	// before that the start. Any other date after AS OF means the end, so the start surprises.
	if !a.Time && v.Type == types.Date && r.isFixed(v.Expr) {
		if day = r.followsRules(juno.RulesAtomic); !day {
			r.warn(query.BareDateWarning +
				": write AS OF DATE for the end, or AS OF TIMESTAMP for the start")
		}
	}
	if a.Day && (v.unknown() || v.Type.Category() == 'D' || v.Type.Category() == 'S') {
		v = r.wantedDay(v)
	}
	return r.indexAt(v, day, e.Start)
}

// pointArgument resolves the argument of accounts(x), which means AS OF x. That form exists for
// tools that parse their SQL themselves and do not know AS OF. A date stands for the end of its
// day.
func (r *resolver) pointArgument(v value) *tree.Expr {
	switch moment := r.momentType(v); {
	case r.isNow(v.src):
		return nil
	case moment.Category() == 'D':
		return r.indexAt(v, moment == types.Date, v.start())
	}
	return r.logIndex(v, "cast it: append ::date or ::timestamptz").Expr
}

// isNow reports whether an expression is now() or current_timestamp. After AS OF these mean the
// newest entry.
func (r *resolver) isNow(e *parse.Expr) bool {
	return e.Op == parse.OpWord && e.Text == "current_timestamp" ||
		e.Op == parse.OpCall && r.folded(e.Call.Name.Text) == "now"
}

// indexAt returns the last entry at a time, or at the end of its day.
func (r *resolver) indexAt(v value, day bool, at int) *tree.Expr {
	v = r.instant(v)
	if day {
		v = r.fold(r.scalar("end_of_day", endOfDay, 0, types.Timestamptz, at, v))
	}
	return r.invoke("index_at", at, v).Expr
}

const asOfHint = "write AS OF DATE before a day, or AS OF TIMESTAMP before a time"

// momentType returns the type that decides what AS OF means. A text counts as a date or a time if
// its form is known before the statement runs.
func (r *resolver) momentType(v value) types.Type {
	switch {
	case v.isLiteral():
		return cmp.Or(formOf(new(juno.TextValue(v.Value.Text))), v.Type)
	case v.Op == tree.OpParam && v.unknown(), r.isTextParameter(v):
		return cmp.Or(r.formOf(v.Index), v.Type)
	case v.Type == types.Text && v.printed == printing{layout: dateLayout}:
		return types.Date
	case v.Type == types.Text && v.printed == printing{layout: datetimeLayout}:
		return types.Timestamptz
	}
	return v.Type
}

// awaited lists a time in Statement.Moments if it is known before the statement runs, and returns
// it unchanged. Package db/sql waits for the ledger to reach those times before it reads, unless
// they depend on the clock.
func (r *resolver) awaited(v value) value {
	// A time is known in advance if it consists of constants, parameters and simple conversions of
	// them, which are calls of Go functions with one argument and no flags.
	if v.Type == types.Timestamptz && !r.contains(v.Expr, func(e *tree.Expr) bool {
		return e.Op != tree.OpConst && e.Op != tree.OpParam && e.Op != tree.OpRelabel &&
			(e.Op != tree.OpCall || len(e.Args) != 1 || e.Func.Scalar == nil || e.Func.Flags != 0)
	}) {
		r.out.Moments = append(r.out.Moments, v.Expr)
	}
	return v
}

// endOfDay returns the last millisecond of the day of a time, in the statement's zone.
func endOfDay(c *types.Call, args []types.Value) (types.Value, error) {
	t, err := time.Parse(time.RFC3339Nano, args[0].Text)
	if err != nil {
		return types.Value{}, types.Errorf("22008", "%s has no end of day", args[0].Text)
	}
	year, month, day := t.In(c.Zone).Date()
	next := time.Date(year, month, day+1, 0, 0, 0, 0, c.Zone)
	for next.Day() == day { // the clocks skip midnight
		next = next.Add(time.Minute)
	}
	return types.Str(juno.Millis(next.UnixMilli() - 1).String()), nil
}

// logIndex converts a value to a log index, and refuses one that cannot be an index. timeHint is
// the hint of the error if the value may have been meant as a time.
func (r *resolver) logIndex(v value, timeHint string) value {
	r.refuseUnquotedDate(v)
	hint := ""
	switch {
	case r.isOpen(v):
		r.inferred(v.Index, types.Int8, true)
		return r.force(v, types.Int8)
	case isInteger(v.Type), v.Type == types.Dynamic && !v.money:
		return relabel(v, types.Int8)
	case v.Op == tree.OpParam && v.unknown() && !r.LooseTypes, r.isTextParameter(v):
		return r.force(v, types.Int8)
	case v.unknown() && r.momentType(v) == types.Numeric:
		hint = "cast it: append ::bigint"
	case v.isNull():
		r.fail(stateMismatch, v.start(), "", "AS OF wants a log index, not NULL")
	case v.isLiteral() && r.momentType(v).Category() != 'D':
		r.fail(stateMismatch, v.start(), "write AS OF '2026-03-31' or AS OF '2026-03-31 23:59:59'",
			"AS OF wants a log index, a date or a time, not %s", r.written(v.src))
	case v.unknown(), v.Type.Category() == 'S', v.Type.Category() == 'D':
		hint = timeHint
	}
	r.fail(stateMismatch, v.start(), hint, "AS OF wants a log index, an integer, not %s",
		noun(v.Type))
	return v
}

// unquotedDate matches a date that SQL reads as arithmetic.
var unquotedDate = regexp.MustCompile(
	`^\(*(\d{4}[-/]\d\d?[-/]\d\d?|\d\d?[-/]\d\d?[-/]\d{2,4})\)*$`)

// refuseUnquotedDate refuses a log index that is written like a date. As a subtraction, 2026-12-31
// would read the unrelated entry 1983.
func (r *resolver) refuseUnquotedDate(v value) {
	if written := r.written(v.src); unquotedDate.MatchString(written) {
		r.fail(stateMismatch, v.start(), "write a date in quotes, as '2026-03-31'",
			"%s is arithmetic that gives a log index, and not a date", written)
	}
}

// checkBalanceIndex explains a currency or a date in the place of the log index of balance().
func (r *resolver) checkBalanceIndex(v value) {
	r.refuseUnquotedDate(v)
	if v.isLiteral() && juno.ValidCurrency(v.Value.Text) {
		r.fail("22P02", v.start(), "read FROM accounts WHERE name = account AND currency = "+
			r.written(v.src), "balance takes a log index before the currency")
	}
	if v.isLiteral() && r.momentType(v).Category() == 'D' {
		r.fail("22P02", v.start(), "read FROM balances("+r.written(v.src)+
			") for an accounting date, or FROM accounts AS OF "+r.written(v.src),
			"balance takes a log index, not a date")
	}
}
