package sql

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/internal/journal"
)

// Writes reports whether a statement is one for ParseWrite: an INSERT or a CALL.
func Writes(text string) bool {
	l := lexer{text: text}
	t := l.next()
	word := text[t.start:t.end]
	return strings.EqualFold(word, "INSERT") || strings.EqualFold(word, "CALL")
}

// ParseWrite reads an INSERT or a CALL and makes commands of its rows. It knows only the text: what
// accounts there are, and who may do what, the ledger says when it gets the commands. A value that
// no command can hold refuses the whole statement, before anything is signed.
//
// The error is a *juno.QueryError.
func ParseWrite(text string, args []juno.Arg) (w *juno.Write, err error) {
	defer catch(&err)
	if command, ok := calledCommand(text); ok {
		if journal.HasKey(command) {
			fail(0, "", "%v", journal.ErrKeyed)
		}
		resolve(nil, shapeOf(args))
		return &juno.Write{Texts: []string{command}}, nil
	}
	defer parseAlone(text)()
	p := newWriteParser(text)
	call := p.statement()
	resolve(p.params, shapeOf(args))
	if call == nil {
		p.rows(args)
		return p.write, nil
	}
	var b strings.Builder
	call.write(&b, args)
	p.write.Texts = []string{b.String()}
	return p.write, nil
}

// DescribeWrite returns what is known of a Write before its parameters have values: Parameters,
// Returning, and Into.
func DescribeWrite(text string) (w *juno.Write, err error) {
	defer catch(&err)
	if _, ok := calledCommand(text); ok {
		return &juno.Write{}, nil
	}
	defer parseAlone(text)()
	p := newWriteParser(text)
	p.statement()
	p.describe()
	return p.write, nil
}

// longWriteBytes is from where on statements that write are parsed one at a time. Parsing takes
// about a hundred times the length of the text, and no engine is there to count it.
const longWriteBytes = 16 << 10

var longWrite sync.Mutex

// parseAlone waits until a text may be parsed, and returns what to call afterwards.
func parseAlone(text string) (done func()) {
	if len(text) <= longWriteBytes {
		return func() {}
	}
	longWrite.Lock()
	return longWrite.Unlock
}

// writeParser reads a statement that writes.
type writeParser struct {
	*parser
	write   *juno.Write
	columns []name           // of an INSERT
	kinds   []juno.ValueKind // of the columns; Null for those that the ledger generates
	sel     *selectStmt      // its VALUES or SELECT
}

func newWriteParser(text string) *writeParser {
	first := lexer{text: text}
	t := first.next()
	l := &lexer{text: text, calls: strings.EqualFold(text[t.start:t.end], "CALL")}
	return &writeParser{parser: newParser(l), write: &juno.Write{}}
}

// statement reads an INSERT, or a CALL, which it returns.
func (p *writeParser) statement() (call *callNode) {
	if p.isWord(0, "CALL") {
		call = p.calls()
	} else {
		p.insert()
	}
	p.symbol(";")
	if t := p.peek(); t.kind != tokenEnd {
		fail(t.start, "", "syntax error near %.60q", p.str(t))
	}
	return call
}

// insert reads INSERT INTO table (columns) VALUES … or SELECT …, and RETURNING.
func (p *writeParser) insert() {
	p.wantWord("INSERT")
	p.wantWord("INTO")
	p.into()
	p.wantSymbol("(")
	p.columnList()
	if !p.isWord(0, "VALUES") && !p.isWord(0, "SELECT") && !p.isWord(0, "WITH") {
		p.failHere("VALUES or SELECT")
	}
	p.defaultsAt = p.peek().start
	p.sel = p.selectStmt()
	p.checkGenerated()
	if p.word("ON") {
		p.onConflict()
	}
	if p.word("RETURNING") {
		p.returning()
	}
}

// into reads the name of the table.
func (p *writeParser) into() {
	table := p.wantName("a table")
	for p.symbol(".") {
		table = p.wantName("a table")
	}
	p.write.Into = strings.ToLower(table.text)
	if juno.WrittenTables[p.write.Into] == nil {
		fail(table.start, "INSERT INTO transfers moves money, INSERT INTO accounts makes accounts",
			"%s cannot be written: it follows from the log", table.text)
	}
	if !p.isSymbol(0, "(") {
		fail(p.peek().start, "INSERT INTO "+p.write.Into+" ("+
			p.writtenColumns()+") VALUES …",
			"the columns have to be named")
	}
}

// writtenColumns lists the columns of the table that an INSERT can give.
func (p *writeParser) writtenColumns() string {
	var names []string
	for _, c := range juno.WrittenTables[p.write.Into] {
		names = append(names, c.Name)
	}
	return strings.Join(names, ", ")
}

// columnList reads the names of the columns, after their bracket.
func (p *writeParser) columnList() {
	table := juno.WrittenTables[p.write.Into]
	p.columns = p.nameList()
	for _, c := range p.columns {
		i := slices.IndexFunc(table, func(w juno.WrittenColumn) bool {
			return strings.EqualFold(w.Name, c.text)
		})
		column := juno.WrittenColumn{Name: strings.ToLower(c.text)}
		switch {
		case i >= 0:
			column = table[i]
		case findTable(p.write.Into).column(column.Name) < 0:
			p.failUnwritten(c)
		}
		if slices.Contains(p.write.Columns, column.Name) {
			fail(c.start, "", "%s is there twice", c.text)
		}
		p.write.Columns = append(p.write.Columns, column.Name)
		p.kinds = append(p.kinds, column.Kind)
	}
	for _, c := range table {
		if !c.Optional && !slices.Contains(p.write.Columns, c.Name) {
			fail(p.columns[0].start, "", "%s is missing among the columns", c.Name)
		}
	}
	named := p.write.Columns
	if i := slices.Index(named, "currency"); i >= 0 && p.write.Into == "accounts" &&
		!slices.Contains(named, "floor") && !slices.Contains(named, "ceiling") {
		fail(p.columns[i].start, "an account can hold every currency",
			"currency of accounts cannot be written without floor or ceiling")
	}
}

// returning reads the columns of the answer, after RETURNING.
func (p *writeParser) returning() {
	for {
		if p.symbol("*") {
			for _, c := range p.returned() {
				p.write.Returning = append(p.write.Returning,
					juno.Returned{Column: juno.Column{Name: c.Name, Kind: c.Kind}, Of: c.Name})
			}
		} else {
			p.returnedColumn()
		}
		checkWidth(p.peek().start, len(p.write.Returning))
		if !p.symbol(",") {
			return
		}
	}
}

func (p *writeParser) returnedColumn() {
	column := p.wantName("a column")
	for p.symbol(".") {
		column = p.wantName("a column")
	}
	shown := column
	if alias := p.optionalAlias(); alias != nil {
		shown = *alias
	}
	all := append(p.returned(), p.returnedByName()...)
	i := slices.IndexFunc(all, func(c juno.ColumnInfo) bool {
		return strings.EqualFold(c.Name, column.text)
	})
	if i < 0 {
		names := make([]string, len(all))
		for i := range all {
			names[i] = all[i].Name
		}
		fail(column.start, "there are "+strings.Join(names, ", "),
			"RETURNING has no column %s", column.text)
	}
	p.write.Returning = append(p.write.Returning, juno.Returned{
		Column: juno.Column{Name: shown.text, Kind: all[i].Kind}, Of: all[i].Name,
	})
}

// returned lists what RETURNING can show: the columns that are written, and what became of the row.
func (p *writeParser) returned() []juno.ColumnInfo {
	all := slices.Clone(juno.ReturnedColumns)
	for i, column := range p.write.Columns {
		if p.kinds[i] != juno.Null {
			all = append(all, juno.ColumnInfo{Name: column, Kind: p.kinds[i]})
		}
	}
	return all
}

// rows makes the commands, or says what query the rows come from.
func (p *writeParser) rows(args []juno.Arg) {
	values := p.values()
	cells := constants(values, args)
	if cells == nil {
		// The blanks keep the places that errors name.
		text := []byte(strings.Repeat(" ", p.sel.start) + p.text[p.sel.start:p.sel.end])
		for _, row := range p.sel.cores[0].values {
			for _, e := range row {
				if e.op == opNull && e.text == wordDefault {
					copy(text[e.start:], "NULL   ")
				}
			}
		}
		// Whole: no payment is computed from a part of the history.
		p.write.Rows = &juno.Query{Text: string(text), Args: args, Whole: true}
		return
	}
	for i, row := range values {
		p.add(row, cells[i])
	}
}

// constants returns the values of all rows, nil if one of them has to be computed.
func constants(rows [][]*expr, args []juno.Arg) [][]juno.Value {
	var all [][]juno.Value
	for _, row := range rows {
		cells := make([]juno.Value, len(row))
		for i, e := range row {
			v, ok := constant(e, args)
			if !ok {
				return nil
			}
			cells[i] = v
		}
		all = append(all, cells)
	}
	return all
}

// add makes a command of a row, and shows where the value stands that cannot be.
func (p *writeParser) add(row []*expr, cells []juno.Value) {
	err := p.write.Add(cells)
	if err == nil {
		return
	}
	at, cell := row[0].start, (*juno.CellError)(nil)
	if errors.As(err, &cell) {
		at = row[slices.Index(p.write.Columns, cell.Column)].start
	}
	fail(at, "", "%v", err)
}

// values returns the rows of a VALUES that has nothing but rows, and nil for all other queries.
func (p *writeParser) values() [][]*expr {
	s := p.sel
	if len(s.with)+len(s.order)+len(s.limits) > 0 || len(s.cores) != 1 {
		return nil
	}
	for _, row := range s.cores[0].values {
		if len(row) != len(p.columns) {
			fail(row[0].start, "", "row of %s for %s", plural(len(row), "value"),
				plural(len(p.columns), "column"))
		}
	}
	return s.cores[0].values
}

// describe says what the parameters are used as.
func (p *writeParser) describe() {
	kinds := map[*expr]juno.ValueKind{}
	var rows [][]*expr
	if p.sel != nil {
		rows = p.values()
	}
	for _, row := range rows {
		for i, e := range row {
			kinds[e.unparen()] = p.kinds[i]
		}
	}
	for i, e := range p.params {
		n := i
		if param := readParam(e.text, e.start); param.style == styleNumber {
			n = param.number - 1
		}
		for len(p.write.Parameters) <= n {
			p.write.Parameters = append(p.write.Parameters, juno.Null)
		}
		p.write.Parameters[n] = kinds[e]
	}
}
