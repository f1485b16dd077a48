package writes

import (
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/parse"
)

// constantMark begins the juno.Returned.Of of a constant, whose text follows. No column has such a
// name.
const constantMark = "="

// Constant returns the value of a constant in RETURNING. It returns NULL for any other column.
func Constant(c juno.Returned) juno.Value {
	text, isConstant := strings.CutPrefix(c.Of, constantMark)
	switch {
	case !isConstant:
		return juno.Value{}
	case c.Kind.Cells() == juno.Integer:
		n, _ := strconv.ParseInt(text, 10, 64) // the parser has checked the text
		return juno.IntegerValue(n)
	}
	return juno.Value{Kind: c.Kind, Text: text}
}

// startsConstant reports whether a literal comes next, or the sign of a number.
func (p *parser) startsConstant() bool {
	kind := p.Peek().Kind
	return kind == parse.TokenString || kind == parse.TokenInteger || kind == parse.TokenDecimal ||
		p.IsOperator(0, "-") || p.IsWord(0, "null") || p.IsWord(0, "true") || p.IsWord(0, "false")
}

// returnConstant reads a constant of RETURNING. Programs count the inserted rows with RETURNING 1,
// and Sequel sends RETURNING NULL for a table without a primary key.
func (p *parser) returnConstant() {
	c := juno.Returned{Column: juno.Column{Name: "?column?", Kind: juno.Text}}
	switch {
	case p.Word("null"):
	case p.Word("true"):
		c.Kind, c.Of = juno.Boolean, constantMark+"1"
	case p.Word("false"):
		c.Kind, c.Of = juno.Boolean, constantMark+"0"
	case p.Peek().Kind == parse.TokenString:
		c.Of = constantMark + p.Take().Text
	default:
		kind, text := p.number()
		c.Kind, c.Of = kind, constantMark+text
	}
	if alias := p.ColumnAlias(); alias != nil {
		c.Name = alias.Text
	}
	p.write.Returning = append(p.write.Returning, c)
}

// number reads a number with an optional minus sign, and returns its kind and its text.
func (p *parser) number() (juno.ValueKind, string) {
	sign := ""
	if p.Operator("-") {
		sign = "-"
	}
	t := p.Peek()
	v, valid := amount(sign + t.Text)
	if !valid || t.Kind != parse.TokenInteger && t.Kind != parse.TokenDecimal {
		p.FailHere("a number")
	}
	p.Take()
	if _, err := strconv.ParseInt(v.Text, 10, 64); err == nil && t.Kind == parse.TokenInteger {
		return juno.Integer, v.Text
	}
	return juno.Exact, v.Text
}
