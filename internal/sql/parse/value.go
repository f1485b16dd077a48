package parse

var literalOps = [...]Op{
	TokenInteger: OpInteger, TokenDecimal: OpDecimal, TokenString: OpString, TokenBytes: OpBytes,
}

// primary reads a value: literal, column, call, parenthesis, CASE, CAST, subquery.
func (p *Parser) primary() *Expr {
	t := p.Peek()
	switch t.Kind {
	case TokenInteger, TokenDecimal, TokenString, TokenBytes:
		return p.literal()
	case TokenParam:
		return p.Param()
	case TokenSymbol:
		if p.Symbol("(") {
			return p.bracket(t.Start)
		}
	case TokenWord:
		if e := p.keyword(t); e != nil {
			return e
		}
	}
	if p.isTypedLiteral() {
		return p.typedLiteral()
	}
	// SQLite reserves ADD, but Juno has a function of that name.
	if !p.IsName(0) && !(p.IsWord(0, "add") && p.IsSymbol(1, "(")) {
		p.FailHere("a value")
	}
	return p.nameOrCall()
}

func (p *Parser) literal() *Expr {
	t := p.Take()
	e := p.node(&Expr{Op: literalOps[t.Kind], Text: t.Text}, t.Start)
	switch {
	// SQLite has neither bit strings nor N'…'.
	case p.sqlite:
	// B'01', and X'…' with an odd number of digits, can only be bit strings. Whether another X'…'
	// is a bytea depends on its use, which the resolver decides.
	case t.Kind == TokenBytes && (p.Text[t.Start]|0x20 != 'x' || len(t.Text)%2 != 0):
		RefuseBits(t.Start)
	case t.Kind == TokenString && p.Text[t.Start]|0x20 == 'n':
		// N'text' is a literal of the type character.
		typ := &TypeName{Name: "bpchar", Start: t.Start, End: t.Start + 1}
		return p.node(&Expr{Op: OpCast, Text: "literal", Type: typ, Args: []*Expr{e}}, t.Start)
	}
	return e
}

// RefuseBits refuses a literal that PostgreSQL reads as a bit string.
func RefuseBits(at int) {
	Refuse(at, `write a bytea as '\x00ff'::bytea`, "bit strings are not supported")
}

// bracket reads what follows an opening parenthesis: a query, a value or a row of values.
func (p *Parser) bracket(start int) *Expr {
	if p.StartsQuery() {
		return p.node(&Expr{Op: OpQuery, Query: p.closedQuery()}, start)
	}
	list := p.exprList()
	p.WantSymbol(")")
	if e := list[0]; len(list) == 1 {
		e.Parens, e.Start, e.End = true, start, p.PrevEnd()
		return e
	}
	return p.node(&Expr{Op: OpRow, Args: list}, start)
}

// sessionWords are functions that are called without parentheses.
var sessionWords = wordSet(`current_catalog current_date current_role current_schema current_time
	current_timestamp current_user localtime localtimestamp session_user user`)

// keyword reads a value that begins with a word of SQL, or returns nil.
func (p *Parser) keyword(t Token) *Expr {
	if p.IsSymbol(1, ".") {
		return nil
	}
	var e *Expr
	switch {
	case p.Word("null"):
		e = &Expr{Op: OpNull}
	case p.Word("true"), p.Word("false"):
		e = &Expr{Op: OpBool, Text: t.Text}
	case p.Word("case"):
		e = p.caseExpr()
	case p.opens("cast"):
		e = p.cast()
	case p.opens("array"):
		e = &Expr{Op: OpArray, Query: p.closedQuery()}
	case t.Text == "array" && p.IsSymbol(1, "[") && p.skip(2):
		e = p.array()
	case p.opens("row"):
		if e = (&Expr{Op: OpRow, Text: "row"}); !p.IsSymbol(0, ")") {
			e.Args = p.exprList()
		}
		p.WantSymbol(")")
	case t.Text == "exists" && (p.sqlite || p.IsSymbol(1, "(")) && p.skip(1):
		p.WantSymbol("(")
		e = &Expr{Op: OpExists, Query: p.closedQuery()}
	case p.sqlite && t.Text == "raise":
		Fail(SyntaxError, t.Start, "", "RAISE belongs into triggers")
	case p.sqlite && (t.Text == "user" || t.Text == "localtime"): // likely names of columns
		return nil
	case sessionWords[t.Text]:
		e = p.sessionWord()
	default:
		return p.special(t)
	}
	return p.node(e, t.Start)
}

func (p *Parser) sessionWord() *Expr {
	e := &Expr{Op: OpWord, Text: p.Take().Text}
	if p.Symbol("(") {
		if p.Peek().Kind == TokenInteger {
			e.Args = []*Expr{p.literal()}
		}
		p.WantSymbol(")")
	}
	return e
}

func (p *Parser) caseExpr() *Expr {
	e := &Expr{Op: OpCase}
	if !p.IsWord(0, "when") {
		e.Base = p.ReadExpr()
	}
	for p.Word("when") {
		e.Whens = append(e.Whens, p.ReadExpr())
		p.WantWord("then")
		e.Thens = append(e.Thens, p.ReadExpr())
	}
	if len(e.Whens) == 0 {
		p.FailHere("WHEN")
	}
	if p.Word("else") {
		e.Else = p.ReadExpr()
	}
	p.WantWord("end")
	return e
}

func (p *Parser) cast() *Expr {
	e := &Expr{Op: OpCast, Args: []*Expr{p.ReadExpr()}}
	p.WantWord("as")
	e.Type = p.ReadType()
	// In SQLite the name of a type can have several words, such as UNSIGNED BIG INT.
	for p.sqlite && p.Peek().Kind == TokenWord {
		more := p.ReadType()
		if len(e.Type.Name) > 100 {
			p.FailHere(")")
		}
		e.Type.Name, e.Type.End = e.Type.Name+" "+more.Name, more.End
	}
	p.WantSymbol(")")
	return e
}

// array reads what follows ARRAY[.
func (p *Parser) array() *Expr {
	e := &Expr{Op: OpArray}
	if p.IsSymbol(0, "[") {
		Refuse(p.Peek().Start, "", "arrays of arrays are not supported")
	}
	if !p.IsSymbol(0, "]") {
		e.Args = p.exprList()
	}
	p.WantSymbol("]")
	return e
}

// nameOrCall reads [[schema.]table.]column, table.*, or a function call.
func (p *Parser) nameOrCall() *Expr {
	names := []Ident{p.ident()}
	for len(names) < 4 && p.Symbol(".") {
		if p.Operator("*") {
			return p.node(&Expr{Op: OpStar, Names: names}, names[0].Start)
		}
		names = append(names, *p.Label())
	}
	if !p.IsSymbol(0, "(") {
		return p.node(&Expr{Op: OpName, Names: names}, names[0].Start)
	}
	c := &Call{Name: names[len(names)-1]}
	if len(names) > 1 {
		c.Schema = names[len(names)-2].Text
	}
	return p.call(c, names[0].Start)
}
