package parse

import "strings"

// joins reads a table and everything that is joined to it.
func (p *Parser) joins() *Source {
	p.Enter()
	defer p.Leave()
	left := p.source()
	for n := 2; ; n++ {
		s := p.join(left)
		if s == nil {
			return left
		}
		p.chain(n, "tables in a join")
		left = s
	}
}

// join reads one join with its right side and condition, or returns nil.
func (p *Parser) join(left *Source) *Source {
	s := &Source{Start: left.Start, Left: left}
	if !p.joinWords(s) {
		return nil
	}
	s.Right = p.source()
	if !p.sqlite && (s.Natural || s.Join == "CROSS") {
		return s
	}
	// In PostgreSQL a JOIN b JOIN c ON … ON … nests to the right; in SQLite ON is optional.
	for n := 2; !p.sqlite && !p.IsWord(0, "on") && !p.IsWord(0, "using"); n++ {
		p.chain(n, "tables in a join")
		p.Enter()
		if s.Right = p.join(s.Right); s.Right == nil {
			p.FailHere("ON or USING")
		}
		p.Leave()
	}
	if p.Word("on") {
		s.On = p.ReadExpr()
	} else if p.Word("using") {
		p.WantSymbol("(")
		if s.Using = p.NameList(); p.Word("as") {
			Refuse(p.Peek().Start, "", "a name for USING is not supported")
		}
	}
	return s
}

// joinWords reads [NATURAL] [LEFT|RIGHT|FULL [OUTER]|INNER|CROSS] JOIN, if it is next.
func (p *Parser) joinWords(s *Source) bool {
	if s.Join = "INNER"; p.sqlite && p.Symbol(",") {
		return true
	}
	start := p.pos
	s.Natural = p.Word("natural")
	switch t := p.Peek(); {
	case p.Word("left"), p.Word("right"), p.Word("full"):
		if s.Join = strings.ToUpper(t.Text); p.sqlite && t.Text == "left" && p.Word("right") {
			s.Join = "FULL"
		}
		p.Word("outer")
	case p.Word("cross"):
		s.Join = "CROSS"
	default:
		p.Word("inner")
	}
	if p.pos > start {
		p.WantWord("join")
		return true
	}
	return p.Word("join")
}

// source reads one table, function, query, or join in parentheses, with its alias.
func (p *Parser) source() *Source {
	s := &Source{Start: p.Peek().Start}
	// SQLite does not reserve LATERAL, so there it is a keyword only before a subquery or a call.
	if !p.sqlite || p.IsSymbol(1, "(") || p.IsSymbol(2, "(") && p.IsName(1) {
		s.Lateral = p.Word("lateral")
	}
	if p.IsWords("rows", "from") && p.IsSymbol(2, "(") {
		Refuse(s.Start, "", "ROWS FROM is not supported")
	}
	switch {
	case !p.Symbol("("):
		p.table(s)
	case p.StartsQuery():
		s.Query = p.closedQuery()
	default:
		s = p.joins()
		p.WantSymbol(")")
	}
	if p.startsAsOf() {
		Fail(SyntaxError, p.Peek().Start, "write it after the table's name, inside the brackets",
			"AS OF belongs to a table")
	}
	p.sourceAlias(s)
	if p.IsWord(0, "tablesample") {
		Refuse(p.Peek().Start, "WHERE log_index % 100 = 0", "TABLESAMPLE is not supported")
	}
	if p.sqlite && (p.IsWord(0, "indexed") || p.IsWords("not", "indexed")) {
		Refuse(p.Peek().Start, "", "INDEXED BY is refused: the tables choose their own access path")
	}
	return s
}

// table reads [ONLY] [schema.]table or a call of a function, and AS OF.
func (p *Parser) table(s *Source) {
	if !p.sqlite && p.opens("only") {
		s.Schema, s.Table = p.TableName()
		p.WantSymbol(")")
		return
	}
	// SQLite does not reserve ONLY, so there it may be the name of a table.
	if !p.sqlite || p.IsName(1) && !continues[p.PeekAt(1).Text] {
		p.Word("only")
	}
	t := p.Peek()
	if !p.sqlite && t.Kind == TokenWord && (sessionWords[t.Text] || t.Text == "cast") {
		if s.Call = p.keyword(t); s.Call == nil || s.Call.Op != OpWord { // FROM current_schema()
			Refuse(t.Start, "", "this expression in FROM is not supported")
		}
		return
	}
	if t.Kind == TokenString && !p.IsName(0) {
		Fail(SyntaxError, t.Start, FileHint, "syntax error: expected a table, not a text")
	}
	p.refuseSpecial(t)
	start := p.Peek().Start
	if s.Schema, s.Table = p.TableName(); p.IsSymbol(0, "(") {
		c := &Call{Name: *s.Table}
		if s.Schema != nil {
			c.Schema = s.Schema.Text
		}
		s.Call, s.Schema, s.Table = p.call(c, start), nil, nil
		s.Ordinality = p.Word("with", "ordinality")
	} else {
		// PostgreSQL allows a * after a table, for its descendants. It changes nothing here.
		p.Operator("*")
	}
	if p.startsAsOf() {
		s.AsOf = p.asOf()
	}
}

// TableName reads [[database.]schema.]table.
func (p *Parser) TableName() (schema, table *Ident) {
	first := p.WantName("a table")
	table = &first
	for n := 1; n < 3 && p.Symbol("."); n++ {
		schema, table = table, p.Label()
	}
	return schema, table
}

// sourceAlias reads [AS] alias [(columns)].
func (p *Parser) sourceAlias(s *Source) {
	if s.Call != nil && p.IsWord(0, "as") && p.IsSymbol(1, "(") {
		Refuse(p.PeekAt(1).Start, "", "a list of column types is not supported")
	}
	alias := p.tableAlias()
	if alias == nil {
		return
	}
	if s.Alias = alias; (s.Table != nil || s.Call != nil) && s.AsOf == nil && p.startsAsOf() {
		s.AsOf = p.asOf()
	}
	if p.Symbol("(") {
		if s.Call != nil && p.IsName(0) && p.PeekAt(1).Kind == TokenWord {
			Refuse(p.PeekAt(1).Start, "", "a list of column types is not supported")
		}
		s.Columns = p.NameList()
	}
}

// startsAsOf reports whether AS OF or FOR SYSTEM_TIME comes next. After a table, AS OF is never
// read as the alias "of". Otherwise a statement that omits the position would silently read the
// newest state.
func (p *Parser) startsAsOf() bool {
	return p.IsWords("as", "of") || p.IsWords("for", "system_time")
}

// asOf reads the position at which a table is read.
func (p *Parser) asOf() *AsOf {
	a := &AsOf{Start: p.Peek().Start, Time: p.Word("for", "system_time")}
	if !p.Word("as", "of") {
		Fail(SyntaxError, p.Peek().Start,
			"accounts_history has every change of a balance, account_changes of a setting",
			"FOR SYSTEM_TIME goes on with AS OF")
	}
	// A leading DATE or TIMESTAMP is a keyword of AS OF, except where it names a table or a
	// function (the empty case), or begins the name of a type. Then it is left to the expression.
	switch {
	case p.Word("end", "of", "day"):
		a.Time, a.Day = true, true
	case p.IsSymbol(1, "."), p.IsSymbol(1, "(") && !p.precedesOperand():
	case p.IsWords("timestamp", "with"), p.IsWords("timestamp", "without"):
		a.Time = true
	case p.Word("timestamp"):
		a.Time = true
	case p.Word("date"):
		a.Time, a.Day = true, true
	}
	a.Moment = p.binary(bindOther) // nothing that binds looser can stand here
	return a
}

// precedesOperand is called at a word that a parenthesis follows, and reports whether a DATE or
// TIMESTAMP there is a keyword before an operand. That is so in AS OF DATE (d) and AS OF DATE
// (SELECT …). It is not so for a function, as in AS OF date(d) or date (d, '+1 day'), nor for a
// type with a precision.
func (p *Parser) precedesOperand() bool {
	open := p.PeekAt(1)
	if next := p.PeekAt(2); next.Kind == TokenWord && queryWords[next.Text] {
		return true
	}
	// A parenthesis that follows the word without a space, or is never closed, begins a call.
	if open.Start == p.Peek().End || open.close == 0 {
		return false
	}
	// So does one with a comma, outside any inner parentheses.
	for i := p.pos + 2; i < int(open.close); i = max(i, int(p.tokens[i].close)) + 1 {
		if p.tokens[i].Is(TokenSymbol, ",") {
			return false
		}
	}
	after := p.tokens[open.close+1] // a precision is followed by more of its type, or by a literal
	return after.Kind != TokenString && !after.Is(TokenWord, "with") &&
		!after.Is(TokenWord, "without")
}

// window reads ( [base] [PARTITION BY …] [ORDER BY …] [frame] ).
func (p *Parser) window() *Window {
	w := &Window{Start: p.Peek().Start}
	p.WantSymbol("(")
	if p.IsName(0) && !p.IsWord(0, "partition") && !p.IsWord(0, "rows") && !p.IsWord(0, "range") &&
		!p.IsWord(0, "groups") {
		w.Base = p.Label()
	}
	if p.Word("partition") {
		p.WantWord("by")
		w.Partition = p.exprList()
	}
	w.Order = p.optionalOrder()
	if t := p.Peek(); p.Word("rows") || p.Word("range") || p.Word("groups") {
		w.Units, w.To.Words = strings.ToUpper(t.Text), "CURRENT ROW"
		between := p.Word("between")
		if w.From = p.frameBound(); between {
			p.WantWord("and")
			w.To = p.frameBound()
		}
		w.Exclude = p.exclude()
	}
	p.WantSymbol(")")
	return w
}

func (p *Parser) frameBound() (b Bound) {
	switch {
	case p.Word("current", "row"):
		return Bound{Words: "CURRENT ROW"}
	case p.Word("unbounded"):
		b.Words = "UNBOUNDED "
	default:
		b.Offset = p.ReadExpr()
	}
	if b.Words += strings.ToUpper(p.Peek().Text); !p.Word("preceding") {
		p.WantWord("following")
	}
	return b
}

func (p *Parser) exclude() string {
	if !p.Word("exclude") || p.Word("no", "others") {
		return ""
	}
	for _, words := range []string{"current row", "group", "ties"} {
		if p.Word(strings.Fields(words)...) {
			return strings.ToUpper(words)
		}
	}
	p.FailHere("NO OTHERS, CURRENT ROW, GROUP or TIES")
	return ""
}
