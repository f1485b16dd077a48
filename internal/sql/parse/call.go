package parse

import "strings"

// call reads ( [DISTINCT] args [ORDER BY …] ) [WITHIN GROUP …] [FILTER (WHERE …)] [OVER …].
func (p *Parser) call(c *Call, start int) *Expr {
	e := &Expr{Op: OpCall, Call: c}
	p.WantSymbol("(")
	if c.Star = p.Operator("*"); !c.Star && !p.IsSymbol(0, ")") {
		if c.Distinct = p.Word("distinct"); !c.Distinct {
			p.Word("all")
		}
		p.arguments(e)
		c.Order = p.optionalOrder()
	}
	p.WantSymbol(")")
	if t := p.Peek(); p.Word("within", "group") {
		if c.Order != nil || c.Distinct {
			Fail(SyntaxError, t.Start, "", "cannot use DISTINCT or ORDER BY with WITHIN GROUP")
		}
		p.WantSymbol("(")
		if c.Order, c.Within = p.optionalOrder(), true; c.Order == nil {
			p.FailHere("ORDER BY")
		}
		p.WantSymbol(")")
	}
	if p.opens("filter") {
		p.WantWord("where")
		c.Filter = p.ReadExpr()
		p.WantSymbol(")")
	}
	// SQLite does not reserve OVER, so there it may be the alias of the call.
	if (!p.sqlite || p.IsSymbol(1, "(") || p.IsName(1)) && p.Word("over") {
		if p.IsSymbol(0, "(") {
			c.Over = p.window()
		} else {
			base := p.WantName("a window")
			c.Over = &Window{Start: base.Start, Base: &base, Bare: true}
		}
	}
	return p.node(e, start)
}

// unbounded are forms of SQL that look like functions, and take any number of arguments.
var unbounded = wordSet("coalesce greatest least")

// arguments reads the arguments of the call e. They may have names, as in days => 1, and the last
// one may follow VARIADIC.
func (p *Parser) arguments(e *Expr) {
	c := e.Call
	for more := true; more; more = !c.Variadic && p.Symbol(",") {
		// SQLite does not reserve VARIADIC, so there it is a keyword only before a name or a
		// parameter.
		c.Variadic = (!p.sqlite || p.IsName(1) || p.PeekAt(1).Kind == TokenParam) &&
			p.Word("variadic")
		if p.IsName(0) && (p.IsOperator(1, ":=") || p.IsOperator(1, "=>")) {
			c.ArgNames = append(c.ArgNames, p.ident())
			p.Take()
		} else if c.ArgNames != nil {
			Fail(SyntaxError, p.Peek().Start, "",
				"positional argument cannot follow named argument")
		}
		e.Args = append(e.Args, p.ReadExpr())
		if len(e.Args) > argsMax && !p.sqlite && !unbounded[c.Name.Text] {
			Fail("54023", c.Name.Start, "", "more than %d arguments", argsMax)
		}
	}
}

// specials lists the functions that can have keywords between their arguments. unsupported lists
// the functions with a syntax of their own that Juno lacks.
var (
	specials    = wordSet("extract substring position trim overlay")
	unsupported = wordSet(`normalize treat xmlattributes xmlconcat xmlelement xmlexists xmlforest
		xmlparse xmlpi xmlroot xmlserialize xmltable`)
)

// refuseSpecial refuses the next call if it has a syntax of its own that Juno lacks.
func (p *Parser) refuseSpecial(t Token) {
	if !p.sqlite && (unsupported[t.Text] && p.IsSymbol(1, "(") || p.IsWords("collation", "for")) {
		Refuse(t.Start, "", "%s is not supported", strings.ToUpper(t.Text))
	}
}

// special reads a call of one of the specials, which may have keywords between its arguments. It
// returns nil if no such call is next.
func (p *Parser) special(t Token) *Expr {
	p.refuseSpecial(t)
	if !specials[t.Text] || !p.IsSymbol(1, "(") {
		return nil
	}
	e := &Expr{Op: OpCall, Call: &Call{Name: p.ident(), Keywords: true}}
	p.Take()
	switch t.Text {
	case "extract":
		p.extract(e)
	case "position":
		sought := p.binary(bindOther)
		p.WantWord("in")
		e.Args = []*Expr{p.binary(bindOther), sought}
	case "trim":
		p.trim(e)
	default:
		p.substring(e, t.Text == "overlay")
	}
	p.WantSymbol(")")
	// With SQLiteTokens the name has kept its case, so replace it by the lower-case one. trim has
	// chosen its name already.
	if e.Call.Keywords && t.Text != "trim" {
		e.Call.Name.Text = t.Text
	}
	return p.node(e, t.Start)
}

// extract reads field FROM x.
func (p *Parser) extract(e *Expr) {
	t := p.Peek()
	if t.Kind != TokenWord && t.Kind != TokenString && t.Kind != TokenQuoted {
		p.FailHere("a field")
	}
	p.Take()
	field := p.node(&Expr{Op: OpString, Text: Lower(t.Text)}, t.Start)
	if !p.Symbol(",") {
		p.WantWord("from")
	}
	e.Args = []*Expr{field, p.ReadExpr()}
}

// substring reads x [PLACING y] FROM n [FOR m], x FOR m [FROM n], x SIMILAR y ESCAPE z, or
// arguments with commas.
func (p *Parser) substring(e *Expr, overlay bool) {
	if !p.IsSymbol(0, ")") {
		p.arguments(e)
	}
	add := func(word string) {
		p.WantWord(word)
		e.Args = append(e.Args, p.ReadExpr())
	}
	switch at := p.Peek().Start; {
	case len(e.Args) != 1 || p.IsSymbol(0, ")"):
		e.Call.Keywords = false
	case !overlay && p.IsWord(0, "similar"):
		add("similar")
		add("escape")
	case !overlay && p.Word("for"):
		count := p.ReadExpr()
		if p.IsWord(0, "from") {
			add("from")
		} else {
			// substring(x FOR m) starts at 1. As in PostgreSQL, m is cast, so that a text is no
			// pattern.
			e.Args = append(e.Args, &Expr{Op: OpInteger, Text: "1", Start: at, End: at, At: at})
			typ := &TypeName{Name: "int4", Start: at, End: at}
			count = p.node(&Expr{Op: OpCast, Type: typ, Args: []*Expr{count}}, count.Start)
		}
		e.Args = append(e.Args, count)
	default:
		if overlay {
			add("placing")
		}
		if add("from"); p.IsWord(0, "for") {
			add("for")
		}
	}
}

// trim reads [BOTH|LEADING|TRAILING] [characters] FROM x, or arguments with commas, and names the
// call btrim, ltrim or rtrim. With SQLiteTokens, a call without keywords keeps the name trim.
func (p *Parser) trim(e *Expr) {
	// side says that one of BOTH, LEADING and TRAILING was written.
	name, side := "btrim", true
	switch {
	// The next word is an argument or begins one, even if it is a name such as leading.
	case p.IsSymbol(1, ")") || p.IsSymbol(1, ",") || p.IsSymbol(1, "."):
		side = false
	case p.Word("leading"):
		name = "ltrim"
	case p.Word("trailing"):
		name = "rtrim"
	default:
		side = p.Word("both")
	}
	if !p.IsWord(0, "from") && !(p.sqlite && p.IsSymbol(0, ")")) {
		e.Args = p.exprList()
	}
	if p.Word("from") {
		e.Args = append(p.exprList(), e.Args...)
	} else if p.sqlite && !side {
		e.Call.Keywords = false
		return
	}
	e.Call.Name.Text = name
}
