package dialect

import "strings"

// startsQuery reports whether a query comes next, and not a value. Brackets before it may belong
// to either.
func (p *parser) startsQuery() bool {
	n := 0
	for p.isSymbol(n, "(") {
		n++
	}
	t := p.peekAt(n)
	if t.kind != tokenWord {
		return false
	}
	switch t.text {
	case "select", "with":
		return n == 0 || p.queryInBrackets(n)
	case "values", "table":
		return n == 0
	}
	return false
}

// queryInBrackets reports whether the n brackets that come next are around queries alone, as in
// ((SELECT 1) UNION SELECT 2), and not around a value, as in ((SELECT 1) + 2).
func (p *parser) queryInBrackets(n int) bool {
	depth := 0
	for i := 0; ; i++ {
		switch t := p.peekAt(i); {
		case t.kind == tokenEnd:
			return true
		case t.kind != tokenSymbol:
		case t.text == "(":
			depth++
		case t.text == ")":
			if depth--; depth >= n {
				continue
			}
			after := p.peekAt(i + 1)
			goesOn := after.kind == tokenWord && (after.text == "union" || after.text == "except" ||
				after.text == "intersect" || after.text == "order" || after.text == "limit" ||
				after.text == "offset" || after.text == "fetch")
			if depth == 0 || goesOn {
				return depth == 0 && (after.kind == tokenEnd || after.text == ")" ||
					after.text == ";") || goesOn
			}
			if after.text != ")" {
				return false
			}
		}
	}
}

// query reads [WITH …] SELECT … [ORDER BY …] [LIMIT …].
func (p *parser) query() *query {
	p.enter()
	defer p.leave()
	q := &query{start: p.peek().start}
	if p.word("with") {
		q.recursive = p.word("recursive")
		for {
			q.with = append(q.with, p.cte())
			if !p.symbol(",") {
				break
			}
		}
	}
	q.body = p.union()
	q.order = p.optionalOrder()
	for p.limit(q) {
	}
	return q
}

func (p *parser) cte() *cte {
	c := &cte{name: p.wantName("a name")}
	if p.symbol("(") {
		c.columns = p.nameList()
	}
	p.wantWord("as")
	if p.word("not") {
		p.wantWord("materialized")
	} else {
		p.word("materialized")
	}
	p.wantSymbol("(")
	if !p.startsQuery() {
		if w := p.peek(); w.kind == tokenWord && commands[w.text] != nil {
			refuse(w.start, writeHint, "%s inside of WITH is not supported",
				strings.ToUpper(w.text))
		}
		p.failHere("SELECT")
	}
	c.query = p.query()
	p.wantSymbol(")")
	return c
}

// limit reads one of LIMIT, OFFSET, FETCH FIRST and FOR UPDATE.
func (p *parser) limit(q *query) bool {
	switch {
	case p.word("limit"):
		if !p.word("all") {
			if q.limit = p.expr(); q.limit.op == opNull {
				q.limit = nil
			}
		}
	case p.word("offset"):
		q.offset = p.expr()
		if !p.word("rows") {
			p.word("row")
		}
	case p.isWord(0, "fetch") && (p.isWord(1, "first") || p.isWord(1, "next")):
		p.pos += 2
		q.limit = &expr{op: opInteger, text: "1", start: p.peek().start, end: p.peek().start}
		if !p.isWord(0, "row") && !p.isWord(0, "rows") {
			q.limit = p.unary()
		}
		if !p.word("rows") {
			p.wantWord("row")
		}
		if !p.word("only") {
			p.wantWord("with")
			p.wantWord("ties")
			q.ties = true
		}
	case p.isWord(0, "for") && !p.isWord(1, "system_time"):
		p.lockingClause()
	default:
		return false
	}
	return true
}

// lockingClause reads FOR UPDATE and its variants. Nothing waits for a lock, so NOWAIT holds.
func (p *parser) lockingClause() {
	p.take()
	if !p.word("update") && !p.word("no", "key", "update") && !p.word("share") &&
		!p.word("key", "share") && !p.word("read", "only") {
		p.failHere("UPDATE or SHARE")
	}
	p.locking = p.locking || p.tokens[p.pos-1].text != "only"
	for more := p.word("of"); more; more = p.symbol(",") {
		p.wantName("a table")
	}
	if p.isWords("skip", "locked") {
		refuse(p.peek().start, "leave it out, and repeat a transaction that fails with 40001",
			"SKIP LOCKED is not supported")
	}
	p.word("nowait")
}

// valuesRow reads a row of the VALUES that begins at an offset. DEFAULT is read as NULL, which is
// how a row leaves a column to the ledger.
func (p *parser) valuesRow(values int) (row []*expr) {
	for more := true; more; more = p.symbol(",") {
		if at := p.peek().start; values != 0 && values == p.defaultsAt && p.word("default") {
			row = append(row, p.node(&expr{op: opNull, text: "null"}, at))
		} else {
			row = append(row, p.expr())
		}
	}
	return row
}

// union reads bodies joined by UNION and EXCEPT, from left to right.
func (p *parser) union() *body {
	p.enter()
	defer p.leave()
	left := p.intersect()
	for p.isWord(0, "union") || p.isWord(0, "except") {
		left = p.setOperation(left, p.intersect)
	}
	return left
}

// intersect reads bodies joined by INTERSECT, which binds tighter.
func (p *parser) intersect() *body {
	left := p.operand()
	for p.isWord(0, "intersect") {
		left = p.setOperation(left, p.operand)
	}
	return left
}

func (p *parser) setOperation(left *body, right func() *body) *body {
	operator := p.take()
	b := &body{start: left.start, setOp: strings.ToUpper(operator.text), first: left}
	if p.word("all") {
		if operator.text != "union" {
			refuse(operator.start, "", "%s ALL is not supported", b.setOp)
		}
		b.setOp += " ALL"
	} else {
		p.word("distinct")
	}
	b.second = right()
	return b
}

// operand reads a SELECT, VALUES, TABLE, or a query in brackets.
func (p *parser) operand() *body {
	p.part()
	b := &body{start: p.peek().start}
	switch {
	case p.symbol("("):
		b.query = p.query()
		p.wantSymbol(")")
	case p.word("values"):
		b.core = &core{}
		for {
			p.wantSymbol("(")
			b.core.values = append(b.core.values, p.valuesRow(b.start))
			p.wantSymbol(")")
			if !p.symbol(",") {
				break
			}
		}
	case p.word("table"):
		p.word("only")
		s := &source{start: p.peek().start}
		p.tableName(s)
		star := &expr{op: opStar, start: b.start, end: p.prevEnd()}
		b.core = &core{results: []result{{expr: star}}, from: []*source{s}}
	default:
		p.wantWord("select")
		b.core = p.selectCore()
	}
	return b
}

// selectCore reads what follows SELECT, up to ORDER BY.
func (p *parser) selectCore() *core {
	c := &core{}
	if p.word("distinct") {
		if p.word("on") {
			p.wantSymbol("(")
			c.distinctOn = p.exprList()
			p.wantSymbol(")")
		}
		c.distinct = c.distinctOn == nil
	} else {
		p.word("all")
	}
	for {
		c.results = append(c.results, p.result())
		if !p.symbol(",") {
			break
		}
	}
	if p.isWord(0, "into") {
		refuse(p.peek().start, writeHint, "SELECT INTO is not supported")
	}
	if p.word("from") {
		c.from = append(c.from, p.joins())
		for p.symbol(",") {
			c.from = append(c.from, p.joins())
		}
	}
	if p.word("where") {
		c.where = p.expr()
	}
	if p.word("group") {
		p.wantWord("by")
		c.group = p.groups()
	}
	if p.word("having") {
		c.having = p.expr()
	}
	if p.word("window") {
		for {
			w := namedWindow{name: p.wantName("a name for the window")}
			p.wantWord("as")
			w.def = p.window()
			c.windows = append(c.windows, w)
			if !p.symbol(",") {
				break
			}
		}
	}
	return c
}

func (p *parser) groups() []*expr {
	if p.word("distinct") || p.word("all") {
		refuse(p.peek().start, "", "GROUP BY DISTINCT is not supported")
	}
	if t := p.peek(); p.isWords("grouping", "sets") || p.isSymbol(1, "(") &&
		(p.isWord(0, "rollup") || p.isWord(0, "cube")) {
		refuse(t.start, "join the groups of several SELECTs by UNION ALL",
			"%s is not supported", strings.ToUpper(t.text))
	}
	return p.exprList()
}

func (p *parser) result() result {
	if t := p.peek(); p.isOperator(0, "*") {
		p.take()
		return result{expr: p.node(&expr{op: opStar}, t.start)}
	}
	if t := p.peek(); t.kind == tokenEnd || t.kind == tokenWord && t.text == "from" {
		p.failHere("a column")
	}
	r := result{expr: p.expr()}
	switch t := p.peek(); {
	case p.word("as"):
		r.alias = p.label()
	case t.kind == tokenQuoted, t.kind == tokenWord && !notLabels[t.text]:
		r.alias = p.label()
	}
	if r.alias != nil && r.expr.op == opStar {
		fail(StateSyntax, r.alias.start, "", "syntax error: * takes no name")
	}
	return r
}

// optionalOrder reads ORDER BY if it is there.
func (p *parser) optionalOrder() []orderTerm {
	if !p.word("order") {
		return nil
	}
	p.wantWord("by")
	var terms []orderTerm
	for {
		t := orderTerm{expr: p.expr()}
		if p.isWord(0, "using") {
			refuse(p.peek().start, "write ASC or DESC", "ORDER BY … USING is not supported")
		}
		if t.desc = p.word("desc"); !t.desc {
			p.word("asc")
		}
		switch {
		case p.word("nulls", "first"):
			t.nulls = "first"
		case p.word("nulls", "last"):
			t.nulls = "last"
		}
		terms = append(terms, t)
		if !p.symbol(",") {
			return terms
		}
	}
}
