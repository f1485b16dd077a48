package writes

import (
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/written"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
)

// returnedMax bounds the columns of RETURNING, as the columns of a query are bounded.
const returnedMax = 500

// insert reads [WITH …] INSERT INTO table (columns) VALUES … or SELECT …, and RETURNING.
func (p *parser) insert() {
	with := p.ReadWith()
	p.head[0] = p.Peek().Start
	p.WantWord("insert")
	p.WantWord("into")
	p.into()
	p.WantSymbol("(")
	p.columnList()
	if t := p.Peek(); p.IsWord(0, "overriding") || p.IsWord(0, "default") {
		parse.Refuse(t.Start, "give every row its values", "%s is not supported",
			strings.ToUpper(t.Text))
	}
	if !p.IsSymbol(0, "(") && !p.StartsQuery() {
		p.FailHere("VALUES or SELECT")
	}
	p.head[1] = p.Peek().Start
	p.query = p.ReadInsertedAfter(with)
	p.noteOmitted()
	if p.Word("on") {
		p.onConflict()
	}
	if p.Word("returning") {
		p.returning()
	}
}

// into reads the name of the table, and refuses one that cannot be written.
func (p *parser) into() {
	module, table := p.TableName()
	if module != nil && !strings.EqualFold(module.Text, "public") &&
		!strings.EqualFold(module.Text, "main") {
		table = &parse.Ident{Text: module.Text + "." + table.Text, Start: module.Start}
	}
	p.write.Into = strings.ToLower(table.Text)
	p.table = schema.WritableOf(p.write.Into)
	hint := "INSERT INTO transfers moves money, INSERT INTO accounts makes accounts"
	if p.write.Into == "currencies" {
		hint = parse.CurrencyHint
	}
	if p.table.Given == nil && module == nil && schema.Ledger(p.write.Into) == nil {
		fail(table.Start, hint, "the ledger has no table %s", table.Text)
	} else if p.table.Given == nil {
		fail(table.Start, hint, "%s cannot be written: it follows from the log", table.Text)
	}
	if p.Word("as") {
		p.WantName("an alias") // only RETURNING can use it, which ignores qualifiers
	}
	if !p.IsSymbol(0, "(") {
		fail(p.Peek().Start, "INSERT INTO "+p.write.Into+" ("+
			givenNames(p.table)+") VALUES …",
			"the columns have to be named")
	}
}

// givenNames lists the columns of the table that an INSERT can give.
func givenNames(table schema.Writable) string {
	var names []string
	for _, c := range table.Given {
		names = append(names, c.Name)
	}
	return strings.Join(names, ", ")
}

// columnList reads the names of the columns, after the opening bracket. Tools also name columns
// that the ledger fills, and bind NULL to them, which Write.Add checks.
func (p *parser) columnList() {
	table := p.table.Given
	p.columns = p.NameList()
	for _, c := range p.columns {
		i := slices.IndexFunc(table, func(w juno.WrittenColumn) bool {
			return strings.EqualFold(w.Name, c.Text)
		})
		// A column that only the ledger fills keeps the kind juno.Null.
		column := juno.WrittenColumn{Name: strings.ToLower(c.Text)}
		switch {
		case i >= 0:
			column = table[i]
		case column.Name == "payment_id" && p.write.Into == "postings":
			fail(c.Start, `give an entry its id with CALL Post id "…" debit …, credit …`,
				"postings has no column %s", c.Text)
		case schema.Ledger(p.write.Into).Column(column.Name) < 0:
			fail(c.Start, "it takes "+givenNames(p.table), "%s has no column %s", p.write.Into,
				c.Text)
		}
		if slices.Contains(p.write.Columns, column.Name) {
			fail(c.Start, "", "%s is there twice", c.Text)
		}
		p.write.Columns = append(p.write.Columns, column.Name)
		p.kinds = append(p.kinds, column.Kind)
	}
	for _, c := range table {
		if !c.Optional && !slices.Contains(p.write.Columns, c.Name) {
			fail(p.columns[0].Start, "", "%s is missing among the columns", c.Name)
		}
	}
	named := p.write.Columns
	isLimit := func(c string) bool {
		return c == "min" || c == "max" || c == "floor" || c == "ceiling"
	}
	if i := slices.Index(named, "currency"); i >= 0 && p.write.Into == "accounts" &&
		!slices.ContainsFunc(named, isLimit) {
		fail(p.columns[i].Start, "omit currency: an account can hold every currency",
			"currency of accounts cannot be written without min, max, floor or ceiling")
	}
}

// returning reads the columns of the answer, after RETURNING.
func (p *parser) returning() {
	for {
		if !p.IsOperator(0, "*") {
			p.refuseExpression()
		}
		switch {
		case p.Operator("*"):
			p.returnColumns(p.returned())
			// * stands alone if nothing came before it and no comma follows.
			if len(p.write.Returning) == len(p.returned()) && !p.IsSymbol(0, ",") {
				p.returnKey()
			}
		case p.startsConstant():
			p.returnConstant()
		default:
			p.returnedColumn()
		}
		if len(p.write.Returning) > returnedMax {
			parse.Fail("54011", p.Peek().Start, "", "too many columns in a result: more than %d",
				returnedMax)
		}
		if !p.Symbol(",") {
			return
		}
	}
}

// returnColumns adds columns to the answer under their own names.
func (p *parser) returnColumns(all []juno.ColumnInfo) {
	for _, c := range all {
		p.write.Returning = append(p.write.Returning,
			juno.Returned{Column: juno.Column{Name: c.Name, Kind: c.Kind}, Of: c.Name})
	}
}

// GeneratedKey is the juno.Returned.Of of the payment_id at the end of RETURNING *. A statement
// that names that column may get an id for each payment. Drivers add RETURNING * unasked, so it
// must not change the command that is written.
const GeneratedKey = "*"

// returnKey adds the table's primary key unless the statement gives it, because an ORM takes the
// key of a new row from RETURNING *. It is called only if * stands alone, so that no other column
// changes its position.
func (p *parser) returnKey() {
	for _, c := range p.returnedByName() {
		if c.Name == p.table.ID {
			p.write.Returning = append(p.write.Returning,
				juno.Returned{Column: juno.Column{Name: c.Name, Kind: c.Kind}, Of: GeneratedKey})
		}
	}
}

// returnedColumn reads one named column of RETURNING. Any qualifiers before it are ignored.
func (p *parser) returnedColumn() {
	column := p.WantName("a column")
	for p.Symbol(".") {
		column = p.WantName("a column")
	}
	shown := column
	if alias := p.ColumnAlias(); alias != nil {
		shown = *alias
	}
	all := append(p.returned(), p.returnedByName()...)
	i := slices.IndexFunc(all, func(c juno.ColumnInfo) bool {
		return strings.EqualFold(c.Name, column.Text)
	})
	if i < 0 {
		names := make([]string, len(all))
		for i := range all {
			names[i] = all[i].Name
		}
		parse.Fail("42703", column.Start, "there are "+strings.Join(names, ", "),
			"RETURNING has no column %s", column.Text)
	}
	p.write.Returning = append(p.write.Returning, juno.Returned{
		Column: juno.Column{Name: shown.Text, Kind: all[i].Kind}, Of: all[i].Name,
	})
}

// returned lists what RETURNING * shows: the columns that report the outcome of a row, and then the
// written columns that the ledger does not generate.
func (p *parser) returned() []juno.ColumnInfo {
	all := slices.Clone(juno.ReturnedColumns)
	for i, column := range p.write.Columns {
		if p.kinds[i] != juno.Null {
			all = append(all, juno.ColumnInfo{Name: column, Kind: p.kinds[i]})
		}
	}
	return all
}

// rows turns constant rows into commands. If any value must be computed, it sets w.Rows to the
// query that computes the rows instead.
func (s *statement) rows(w *juno.Write, c *constants) {
	values := s.values()
	cells := c.rows(values)
	if cells == nil {
		// Whole ensures that no payment is computed from only a part of the history.
		text := query.AsPayout(s.queryText(), w.Columns...)
		w.Rows = &juno.Query{Text: text, Args: c.args, Whole: true}
		return
	}
	for i, row := range values {
		add(w, row, cells[i])
	}
}

// queryText returns the query of an INSERT with its settings, and with quotients that are never
// rounded. It pads with blanks, so that the offsets in errors match the original statement, unless
// the settings are longer than the text before the query.
func (s *statement) queryText() string {
	q, with := s.query, s.Settings
	with.Warnings = "" // it concerns the front end, and the nodes need not know it
	if !s.Profile.ExactNumbers {
		with.Quotients = query.Exact
	}
	prefix := with.Prefix()
	prefix += strings.Repeat(" ", max(q.Start-len(prefix), 0))
	text := []byte(s.Text[q.Start:q.End])
	if q.Start < s.head[0] { // a WITH precedes INSERT
		// INSERT INTO and its columns stand between the WITH clause and the query, and are blanked
		// out.
		copy(text[s.head[0]-q.Start:], strings.Repeat(" ", s.head[1]-s.head[0]))
	}
	// A query cannot have DEFAULT, so NULL of the same length takes its place.
	(&parse.Walker{Expr: func(e *parse.Expr) bool {
		if e.Op == parse.OpNull && e.Text == "default" {
			copy(text[e.Start-q.Start:], "NULL   ")
		}
		return false
	}}).WalkQuery(q)
	return prefix + string(text)
}

// add turns a row into a command. An error points at the value that cannot be written.
func add(w *juno.Write, row []*parse.Expr, cells []juno.Value) {
	err := w.Add(cells)
	if err == nil {
		return
	}
	at, hint, cell := row[0].Start, "", (*juno.CellError)(nil)
	if errors.As(err, &cell) {
		at = row[slices.Index(w.Columns, cell.Column)].Start
		if table := schema.WritableOf(w.Into); !table.Takes(cell.Column) {
			hint = w.Into + " takes " + givenNames(table)
		}
	}
	if errors.Is(err, written.ErrNullKey) {
		hint = written.NullKeyHint
	}
	parse.Fail(written.StateOf(err), at, hint, "%v", err)
}

// values returns the rows of a VALUES that has nothing but rows, and nil for all other queries.
func (s *statement) values() [][]*parse.Expr {
	q := s.query
	if len(q.With)+len(q.Order) > 0 || q.Limit != nil || q.Offset != nil {
		return nil
	}
	for _, row := range q.Body.Values {
		if len(row) != len(s.kinds) {
			fail(row[0].Start, "", "row of %s for %s", parse.Plural(len(row), "value"),
				parse.Plural(len(s.kinds), "column"))
		}
	}
	return q.Body.Values
}

// parameters returns the kind that each parameter is used as, by its position. The kind is
// juno.Null if the use does not determine it.
func (s *statement) parameters() (all []juno.ValueKind) {
	kinds := map[*parse.Expr]juno.ValueKind{}
	if s.query != nil {
		for _, row := range s.values() {
			for i, e := range row {
				kinds[e] = s.kinds[i]
			}
		}
	}
	if s.template != nil {
		s.template.noteKinds(kinds)
	}
	for i, e := range s.Params {
		if e.Number > 0 {
			i = e.Number - 1
		}
		for len(all) <= i {
			all = append(all, juno.Null)
		}
		all[i] = kinds[e]
	}
	return all
}
