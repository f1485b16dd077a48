package parse

import "strings"

// The levels of precedence, from the loosest to the tightest, as in PostgreSQL's grammar. In
// SQLite's, = <> BETWEEN IN and LIKE bind as IS does.
const (
	bindOr = iota + 1
	bindAnd
	bindNot
	bindIs
	bindCompare // < > = <= >= <>
	bindLike    // BETWEEN IN LIKE ILIKE SIMILAR
	bindOther   // every other operator
	bindAdd
	bindMultiply
	bindPower
	bindConcat // SQLite's || -> ->>
	bindZone
	bindCollate
	bindSign
)

// operatorBinds has the precedence of the infix operators. One that is not listed has bindOther.
var operatorBinds = map[string]int{
	"=": bindCompare, "<>": bindCompare, "!=": bindCompare, "<": bindCompare,
	"<=": bindCompare, ">": bindCompare, ">=": bindCompare, "+": bindAdd, "-": bindAdd,
	"*": bindMultiply, "/": bindMultiply, "%": bindMultiply, "^": bindPower,
}

// sqliteBinds overrides operatorBinds with SQLiteTokens.
var sqliteBinds = map[string]int{
	"=": bindIs, "==": bindIs, "<>": bindIs, "!=": bindIs,
	"||": bindConcat, "->": bindConcat, "->>": bindConcat,
}

// ReadExpr reads an expression.
func (p *Parser) ReadExpr() *Expr { return p.binary(bindOr) }

// ReadOperand reads a value with its signs and casts.
func (p *Parser) ReadOperand() *Expr { return p.binary(bindConcat) }

// exprList reads expressions separated by commas.
func (p *Parser) exprList() []*Expr {
	list := []*Expr{p.ReadExpr()}
	for p.Symbol(",") {
		list = append(list, p.ReadExpr())
	}
	return list
}

// node completes e, and returns it. It sets the position of e, from start to the last token taken.
// It also bounds the depth of the tree, which a long chain of operators increases without any
// nesting in the text.
func (p *Parser) node(e *Expr, start int) *Expr {
	e.Start, e.End, e.At = start, p.PrevEnd(), max(e.At, start)
	for _, list := range [...][]*Expr{e.Args, e.Whens, e.Thens, {e.Base, e.Else}} {
		for _, a := range list {
			if a != nil {
				e.depth = max(e.depth, a.depth)
			}
		}
	}
	if e.depth++; e.depth > ExprDepthMax {
		Fail(TooComplex, start, "x IN (a, b, …) replaces a chain of OR",
			"expression more than %d deep", ExprDepthMax)
	}
	return e
}

// binary reads an expression whose operators have the precedence least or a tighter one.
func (p *Parser) binary(least int) *Expr {
	p.Enter()
	defer p.Leave()
	left := p.unary()
	for {
		at := p.Peek().Start
		e := p.infix(left, least)
		if e == nil {
			return left
		}
		e.At = at
		left = p.node(e, left.Start)
	}
}

// infix reads one operator and its right side, or returns nil if none comes next.
func (p *Parser) infix(left *Expr, least int) *Expr {
	t := p.Peek()
	switch {
	case t.Kind == TokenOperator && t.Text != ":=" && t.Text != "=>":
		return p.operator(left, least)
	case t.Kind != TokenWord:
		return nil
	case least <= bindOr && p.Word("or"):
		return &Expr{Op: OpBinary, Text: "OR", Args: []*Expr{left, p.binary(bindOr + 1)}}
	case least <= bindAnd && p.Word("and"):
		return &Expr{Op: OpBinary, Text: "AND", Args: []*Expr{left, p.binary(bindAnd + 1)}}
	case least <= bindOther && p.opens("operator"):
		return p.operatorRight(left, bindOther, p.qualifiedOperator())
	case least <= bindCollate && p.Word("collate"):
		e := &Expr{Op: OpCollate, Args: []*Expr{left}, Names: []Ident{p.WantName("a collation")}}
		for p.Symbol(".") {
			e.Names = append(e.Names, *p.Label())
		}
		return e
	case least <= bindZone && p.Word("at", "time", "zone"):
		return &Expr{Op: OpZone, Args: []*Expr{left, p.binary(bindZone + 1)}}
	case left.Op == OpRow && p.Word("overlaps"):
		right := p.primary()
		if right.Op != OpRow || len(left.Args) != 2 || len(right.Args) != 2 {
			Fail(SyntaxError, t.Start, "", "OVERLAPS needs two values on each side")
		}
		return &Expr{Op: OpOverlaps, Args: append(left.Args[:2:2], right.Args...)}
	}
	if least <= bindIs {
		if e := p.is(left); e != nil {
			return e
		}
	}
	bind := bindLike
	if p.sqlite {
		bind = bindIs
	}
	if least > bind {
		return nil
	}
	return p.predicate(left, bind)
}

// qualifiedOperator reads what follows OPERATOR(, such as pg_catalog.~).
func (p *Parser) qualifiedOperator() string {
	if t := p.Peek(); p.IsSymbol(1, ".") {
		if p.skip(2); t.Text != "pg_catalog" {
			Refuse(t.Start, "", "an operator outside of pg_catalog is not supported")
		}
	}
	if p.Peek().Kind != TokenOperator {
		p.FailHere("an operator")
	}
	t := p.Take()
	p.WantSymbol(")")
	return t.Text
}

// operator reads an operator and its right side.
func (p *Parser) operator(left *Expr, least int) *Expr {
	text := p.Peek().Text
	bind := operatorBinds[text]
	if p.sqlite && sqliteBinds[text] != 0 {
		bind = sqliteBinds[text]
	} else if bind == 0 {
		bind = bindOther
	}
	if bind < least {
		return nil
	}
	p.Take()
	e := p.operatorRight(left, bind, text)
	t := p.Peek()
	// A comparison cannot be compared without parentheses in PostgreSQL's grammar.
	if !p.sqlite && bind == bindCompare && e.Op == OpBinary &&
		t.Kind == TokenOperator && operatorBinds[t.Text] == bindCompare {
		p.FailHere("parentheses around a comparison that is compared")
	}
	return e
}

// isQuantifier reports whether ANY, SOME or ALL is next.
func (p *Parser) isQuantifier() bool {
	return p.IsSymbol(1, "(") && (p.IsWord(0, "any") || p.IsWord(0, "some") || p.IsWord(0, "all"))
}

// operatorRight reads the right side of the operator text, which has the precedence bind. That side
// is an operand, or ANY, SOME or ALL with an array or a query.
func (p *Parser) operatorRight(left *Expr, bind int, text string) *Expr {
	if text == "!=" {
		text = "<>"
	} else if text == "==" && p.sqlite {
		text = "="
	}
	if !p.isQuantifier() {
		return &Expr{Op: OpBinary, Text: text, Args: []*Expr{left, p.binary(bind + 1)}}
	}
	e := &Expr{Op: OpAny, Text: text, Args: []*Expr{left}}
	if p.Take().Text == "all" {
		e.Op = OpAll
	}
	if p.Take(); p.StartsQuery() {
		e.Query = p.ReadQuery()
	} else {
		e.Args = append(e.Args, p.ReadExpr())
	}
	p.WantSymbol(")")
	return e
}

// is reads IS, ISNULL and NOTNULL, or returns nil.
func (p *Parser) is(left *Expr) *Expr {
	e := &Expr{Op: OpIs, Text: "null", Args: []*Expr{left}}
	if e.Not = p.Word("notnull") || p.sqlite && p.Word("not", "null"); e.Not || p.Word("isnull") {
		return e
	}
	if !p.Word("is") {
		return nil
	}
	e.Not = p.Word("not")
	switch t := p.Peek(); {
	case p.Word("distinct"):
		p.WantWord("from")
		e.Op, e.Text, e.Args = OpDistinct, "", append(e.Args, p.binary(bindIs+1))
	case !p.IsSymbol(1, ".") && p.Word("unknown"),
		!p.sqlite && (p.Word("null") || p.Word("true") || p.Word("false")):
		e.Text = t.Text
	// In SQLite any expression can follow IS, and a IS b means a IS NOT DISTINCT FROM b.
	case p.sqlite:
		if right := p.binary(bindIs + 1); right.Op == OpBool {
			e.Text = right.Text
		} else if right.Op != OpNull {
			e.Op, e.Text, e.Not, e.Args = OpDistinct, "", !e.Not, append(e.Args, right)
		}
	case p.IsWord(0, "document") || p.IsWord(0, "normalized") || p.IsWord(1, "normalized"):
		Refuse(t.Start, "", "IS DOCUMENT and IS NORMALIZED are not supported")
	default:
		p.FailHere("NULL, TRUE, FALSE, UNKNOWN or DISTINCT FROM")
	}
	return e
}

// predicate reads [NOT] LIKE, SIMILAR TO, IN, BETWEEN and their relatives, or returns nil.
func (p *Parser) predicate(left *Expr, bind int) *Expr {
	ahead := 0
	if p.IsWord(0, "not") {
		ahead = 1
	}
	word, next := p.PeekAt(ahead), p.PeekAt(ahead+1)
	if word.Kind != TokenWord {
		return nil
	}
	switch word.Text {
	case "like", "ilike", "between", "in":
	case "similar":
		if !next.Is(TokenWord, "to") {
			return nil
		}
		p.skip(1)
	// In PostgreSQL these words can be aliases, so there they are operators only before a string or
	// a parameter.
	case "glob", "regexp", "match":
		if !p.sqlite && next.Kind != TokenString && next.Kind != TokenParam {
			return nil
		}
	default:
		return nil
	}
	p.skip(ahead + 1)
	e := &Expr{Op: OpLike, Not: ahead > 0, Args: []*Expr{left}}
	switch {
	case word.Text == "between":
		p.between(e, bind)
	case word.Text == "in":
		p.in(e)
	case strings.HasSuffix(word.Text, "like") && p.isQuantifier():
		operator := strings.Repeat("!", ahead) + "~~"
		if word.Text == "ilike" {
			operator += "*"
		}
		return p.operatorRight(left, bind, operator)
	default:
		if e.Text, e.Args = word.Text, append(e.Args, p.binary(bind+1)); p.Word("escape") {
			e.Args = append(e.Args, p.binary(bindOther))
		}
	}
	return e
}

func (p *Parser) between(e *Expr, bind int) {
	if e.Op = OpBetween; p.Word("symmetric") {
		e.Text = "symmetric"
	} else {
		p.Word("asymmetric")
	}
	e.Args = append(e.Args, p.binary(bindNot))
	p.WantWord("and")
	e.Args = append(e.Args, p.binary(bind+1))
}

func (p *Parser) in(e *Expr) {
	if e.Op = OpIn; p.sqlite && !p.IsSymbol(0, "(") {
		Fail(SyntaxError, p.Peek().Start, "x IN (SELECT … FROM …)",
			"IN wants a list or a SELECT in brackets")
	}
	p.WantSymbol("(")
	if p.StartsQuery() {
		e.Query = p.ReadQuery()
	} else if !p.sqlite || !p.IsSymbol(0, ")") {
		e.Args = append(e.Args, p.exprList()...)
	}
	p.WantSymbol(")")
}

// unary reads prefix operators and what they stand before.
func (p *Parser) unary() *Expr {
	p.Enter()
	defer p.Leave()
	t := p.Peek()
	text, bind := t.Text, bindOther+1
	switch {
	case p.Word("not"):
		text, bind = "NOT", bindNot
	case p.opens("operator"):
		text = p.qualifiedOperator()
	case t.Kind != TokenOperator:
		return p.postfix(p.primary())
	case p.Operator("-"), p.Operator("+"), p.sqlite && p.Operator("~"):
		bind = bindSign
	case p.sqlite && p.Operator("~~"):
		// The lexer has read two complements as the one operator ~~.
		inner := p.node(&Expr{Op: OpUnary, Text: "~", Args: []*Expr{p.binary(bindSign)}}, t.Start+1)
		return p.node(&Expr{Op: OpUnary, Text: "~", Args: []*Expr{inner}}, t.Start)
	// These operators cannot stand before a value. With SQLiteTokens only @, |/ and ||/ can,
	// besides those above.
	case operatorBinds[text] != 0, text == "::", text == ":=", text == "=>",
		p.sqlite && text != "@" && text != "|/" && text != "||/":
		p.FailHere("a value")
	default:
		p.Take()
	}
	return p.node(&Expr{Op: OpUnary, Text: text, Args: []*Expr{p.binary(bind)}}, t.Start)
}

// postfix reads casts, elements of arrays and fields after a value.
func (p *Parser) postfix(e *Expr) *Expr {
	for {
		if !p.IsOperator(0, "::") && !p.IsSymbol(0, "[") && !p.IsSymbol(0, ".") {
			return e
		}
		next := &Expr{At: p.Peek().Start, Args: []*Expr{e}}
		// closed says that e can take a field or a subscript without further parentheses. A bare
		// name can take only a subscript, since a dot would continue the name.
		closed := e.Parens || e.Op == OpParam || e.Op == OpQuery || e.Op == OpElement ||
			e.Op == OpField
		switch {
		case p.Operator("::"):
			next.Op, next.Type = OpCast, p.ReadType()
		case (closed || e.Op == OpName || p.sqlite) && p.Symbol("["):
			p.element(next)
		case closed && p.Symbol("."):
			if next.Op = OpField; !p.Operator("*") {
				next.Names = []Ident{*p.Label()}
			}
		default:
			return e
		}
		e = p.node(next, e.Start)
	}
}

// element reads what follows a square bracket.
func (p *Parser) element(e *Expr) {
	e.Op, e.Args = OpElement, append(e.Args, nil)
	if !p.IsSymbol(0, ":") {
		e.Args[1] = p.ReadExpr()
	}
	if p.Symbol(":") {
		if e.Text, e.Args = ":", append(e.Args, nil); !p.IsSymbol(0, "]") {
			e.Args[2] = p.ReadExpr()
		}
	}
	p.WantSymbol("]")
}
