package writes

import "juno/internal/sql/parse"

// refuseExpression refuses the next item of RETURNING if it is valid SQL, but neither a column nor
// a constant. It reads no token.
func (p *parser) refuseExpression() {
	ahead := *p.Parser
	e := ahead.ReadExpr()
	last := 0 // the position of the constant's last token
	if kind := p.PeekAt(1).Kind; p.IsOperator(0, "-") &&
		(kind == parse.TokenInteger || kind == parse.TokenDecimal) {
		last = 1
	}
	isConstant := p.startsConstant() && ahead.PrevEnd() == p.PeekAt(last).End
	if !isConstant && (e.Op != parse.OpName || e.Parens) {
		parse.Refuse(p.Peek().Start, "return the column, and compute the rest in your program",
			"an expression in RETURNING is not supported: only columns and constants are")
	}
}
