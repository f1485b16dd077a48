package parse

import (
	"cmp"
	"strconv"

	"juno/internal/sql/types"
)

// typeAliases maps the names of types in standard SQL to PostgreSQL's internal names.
var typeAliases = map[string]string{
	"int": "int4", "integer": "int4", "smallint": "int2", "bigint": "int8", "real": "float4",
	"float": "float8", "decimal": "numeric", "dec": "numeric", "boolean": "bool",
	"character": "bpchar", "char": "bpchar", "nchar": "bpchar", "national": "bpchar",
}

// ReadType reads a type, as after :: or in a CAST.
func (p *Parser) ReadType() *TypeName { return p.typeName(false) }

// typeName reads a type. ofLiteral is true for the type of a typed literal, which ends before the
// quoted text.
func (p *Parser) typeName(ofLiteral bool) *TypeName {
	p.Word("setof")
	t := p.Peek()
	if t.Kind != TokenWord && t.Kind != TokenQuoted {
		p.FailHere("a type")
	}
	p.Take()
	typ := &TypeName{Name: t.Text, Start: t.Start}
	switch {
	case p.IsSymbol(0, ".") && (p.PeekAt(1).Kind == TokenWord || p.PeekAt(1).Kind == TokenQuoted):
		p.Take()
		typ.Name = p.Take().Text
	case t.Kind == TokenWord:
		p.typeWords(typ)
	case p.sqlite:
		typ.Name = Lower(t.Text)
	}
	p.modifiers(typ)
	// The switch applies the rules of the standard's type names, which a quoted name does not have.
	switch args := typ.Modifier.Args; {
	case t.Kind != TokenWord:
	// CHAR without a length means CHAR(1), except in a literal and in SQLite.
	case typ.Name == "bpchar" && typeAliases[t.Text] != "" && args == nil &&
		!ofLiteral && !p.sqlite:
		typ.Modifier.Args = []int{1}
	// The argument of FLOAT is its precision in bits, which chooses between float4 and float8.
	case t.Text == "float" && len(args) == 1:
		float := types.FloatOfBits(args[0])
		if float == 0 {
			Fail("22023", t.Start, "", "precision for type float must be from 1 to %d bits",
				types.Float8Bits)
		}
		typ.Name, typ.Modifier.Args = float.Name(), nil
	case t.Text == "interval" && args == nil:
		p.intervalFields(typ)
	case t.Text == "timestamp" || t.Text == "time":
		if !p.Word("without", "time", "zone") && p.Word("with", "time", "zone") {
			typ.Name += "tz"
		}
	}
	for typ.Array = p.Word("array"); p.Symbol("["); typ.Array = true {
		if p.Peek().Kind == TokenInteger {
			p.Take()
		}
		p.WantSymbol("]")
	}
	typ.End = p.PrevEnd()
	return typ
}

// typeWords reads the rest of a name of several words.
func (p *Parser) typeWords(typ *TypeName) {
	if typ.Name == "national" && !p.Word("char") {
		p.WantWord("character")
	}
	switch typ.Name = cmp.Or(typeAliases[typ.Name], typ.Name); {
	case typ.Name == "double" && (p.Word("precision") || p.sqlite):
		typ.Name = "float8"
	case typ.Name == "bpchar" && p.Word("varying"):
		typ.Name = "varchar"
	case typ.Name == "bit" && p.Word("varying"):
		typ.Name = "varbit"
	}
}

// modifiers reads (10, 2), if it is next.
func (p *Parser) modifiers(typ *TypeName) {
	if !p.Symbol("(") {
		return
	}
	for more := true; more; more = p.Symbol(",") {
		negative := p.Operator("-")
		n, err := strconv.ParseInt(p.Peek().Text, 10, 32)
		if p.Peek().Kind != TokenInteger || err != nil {
			p.FailHere("a number")
		}
		if p.Take(); negative {
			n = -n
		}
		typ.Modifier.Args = append(typ.Modifier.Args, int(n))
	}
	p.WantSymbol(")")
}

// intervalEnds has the fields of an interval, and those that can follow each after TO.
var intervalEnds = map[string]map[string]bool{
	"year": wordSet("month"), "month": {}, "day": wordSet("hour minute second"),
	"hour": wordSet("minute second"), "minute": wordSet("second"), "second": {},
}

// intervalFields reads a qualifier such as DAY TO SECOND(3), if one is next.
func (p *Parser) intervalFields(typ *TypeName) {
	t := p.Peek()
	if t.Kind != TokenWord || intervalEnds[t.Text] == nil {
		return
	}
	if typ.Modifier.Fields = p.Take().Text; p.Word("to") {
		if end := p.Peek(); end.Kind != TokenWord || !intervalEnds[t.Text][end.Text] {
			p.FailHere("a smaller field of an interval")
		}
		typ.Modifier.Fields += " to " + p.Take().Text
	}
	if p.IsWord(-1, "second") {
		p.modifiers(typ)
	}
}

// typeTails are the words that can continue the name of a type.
var typeTails = wordSet("precision varying char character with without time zone")

// isTypedLiteral reports whether a type and a quoted text are next.
func (p *Parser) isTypedLiteral() bool {
	if !p.IsName(0) {
		return false
	}
	n := 1
	if p.IsSymbol(1, ".") && p.Peek().Text == "pg_catalog" {
		n = 3
	}
	name, modified := p.PeekAt(n-1).Text, false
	known := types.Named(name) != 0 || typeAliases[name] != "" || name == "double" || name == "bit"
	// Skip the rest of the type's name, such as (3) WITH TIME ZONE. Eight steps suffice for any
	// name.
	for range 8 {
		if !known {
			break
		}
		if t := p.PeekAt(n); t.Is(TokenSymbol, "(") && t.close > 0 && !modified {
			if p.PeekAt(n+1).Kind != TokenInteger {
				return false
			}
			n, modified = int(t.close)-p.pos, true
		} else if t.Kind != TokenWord || !typeTails[t.Text] {
			break
		}
		n++
	}
	text := p.PeekAt(n)
	switch {
	case text.Kind != TokenString:
		return false
	case !p.sqlite:
		return true
	case name == "time": // time 'When' is a column and its alias
		return text.Text != "" && isDigit(text.Text[0])
	}
	// SQLite allows a string as an alias, so name 'x' is more likely a column than a typed literal.
	return known && name != "name" && name != "text" && name != "char"
}

// typedLiteral reads a literal that a type precedes, such as timestamp '…'.
func (p *Parser) typedLiteral() *Expr {
	typ := p.typeName(true)
	if p.Peek().Kind != TokenString {
		p.FailHere("a quoted text")
	}
	e := &Expr{Op: OpCast, Text: "literal", Type: typ, Args: []*Expr{p.literal()}}
	if typ.Name == "interval" && typ.Modifier.Args == nil {
		p.intervalFields(typ)
	}
	return p.node(e, typ.Start)
}
