package parse

import "strings"

// queryWords begin a query, and afterQuery can follow one in parentheses within a longer one.
var (
	queryWords = wordSet("select with values table")
	afterQuery = wordSet("union except intersect order limit offset fetch for")
)

// StartsQuery reports whether a query comes next, and not a value. Parentheses may belong to
// either: ((SELECT 1) UNION SELECT 2) or ((SELECT 1) + 2).
func (p *Parser) StartsQuery() bool {
	n := 0
	// Look past the opening parentheses. Each must close before something that can follow a query.
	for ; p.IsSymbol(n, "(") && n <= NestingMax; n++ {
		if end := int(p.PeekAt(n).close); end > 0 {
			after := p.tokens[end+1]
			if after.Kind != TokenEnd && !after.Is(TokenSymbol, ")") &&
				!after.Is(TokenSymbol, ";") &&
				(after.Kind != TokenWord || !afterQuery[after.Text]) {
				return false
			}
		}
	}
	t := p.PeekAt(n)
	return t.Kind == TokenWord && queryWords[t.Text] &&
		(t.Text != "values" || p.sqlite || p.IsSymbol(n+1, "("))
}

// ReadQuery reads [WITH …] SELECT … [ORDER BY …] [LIMIT …].
func (p *Parser) ReadQuery() *Query {
	p.Enter()
	defer p.Leave()
	q := p.ReadWith()
	q.Body = p.union()
	q.Order = p.optionalOrder()
	p.limits(q)
	q.End = p.PrevEnd()
	return q
}

// ReadInserted reads the query of an INSERT. DEFAULT in a row of its VALUES becomes an OpNull with
// the text "default".
func (p *Parser) ReadInserted() *Query {
	p.defaultsAt = p.Peek().Start
	return p.ReadQuery()
}

// closedQuery reads a query and the parenthesis after it.
func (p *Parser) closedQuery() *Query {
	q := p.ReadQuery()
	p.WantSymbol(")")
	return q
}

func (p *Parser) cte() *CTE {
	c := &CTE{Name: p.WantName("a name for the table")}
	if p.Symbol("(") {
		c.Columns = p.NameList()
	}
	p.WantWord("as")
	if p.Word("not") {
		p.WantWord("materialized")
	} else {
		c.Materialized = p.Word("materialized")
	}
	p.WantSymbol("(")
	c.Query = p.closedQuery()
	if t := p.Peek(); p.IsWord(0, "search") || p.IsWord(0, "cycle") {
		Refuse(t.Start, "", "%s is not supported", strings.ToUpper(t.Text))
	}
	return c
}

// limits reads LIMIT, OFFSET, FETCH FIRST and FOR UPDATE, in any order.
func (p *Parser) limits(q *Query) {
	for limited := false; ; {
		switch t := p.Peek(); {
		case !limited && p.Word("limit"):
			if limited = true; !p.Word("all") {
				q.Limit = p.ReadExpr()
			}
			// In SQLite's LIMIT a, b the offset comes first.
			if p.sqlite && q.Limit != nil && q.Offset == nil && p.Symbol(",") {
				q.Offset, q.Limit = q.Limit, p.ReadExpr()
			}
		case q.Offset == nil && p.Word("offset"):
			if q.Offset = p.ReadExpr(); !p.Word("rows") {
				p.Word("row")
			}
		case !limited && (p.Word("fetch", "first") || p.Word("fetch", "next")):
			limited = true
			p.fetch(q, t.Start)
		case p.IsWord(0, "for") && !p.IsWord(1, "system_time"):
			p.lockingClause(q)
		default:
			return
		}
	}
}

// fetch reads what follows FETCH FIRST.
func (p *Parser) fetch(q *Query, at int) {
	q.Limit = &Expr{Op: OpInteger, Text: "1", Start: at, End: at, At: at}
	if !p.IsWord(0, "row") && !p.IsWord(0, "rows") {
		q.Limit = p.unary()
	}
	if !p.Word("rows") {
		p.WantWord("row")
	}
	if q.Ties = p.Word("with", "ties"); !q.Ties {
		p.WantWord("only")
	} else if q.Order == nil && q.Body.Query == nil {
		Fail(SyntaxError, at, "", "WITH TIES cannot be specified without ORDER BY clause")
	}
}

// lockingClause reads FOR UPDATE and its variants. A node ignores these clauses; the locks are
// taken by package transaction.
func (p *Parser) lockingClause(q *Query) {
	if p.Take(); p.Word("read", "only") {
		return
	}
	if p.Word("update") || p.Word("no", "key", "update") {
		p.Lock.Exclusive = true
	} else if !p.Word("share") && !p.Word("key", "share") {
		p.FailHere("UPDATE or SHARE")
	}
	p.Locking, p.Lock.All = true, p.Lock.All || !p.IsWord(0, "of")
	if n := len(p.Lock.Queries); n == 0 || p.Lock.Queries[n-1] != q {
		p.Lock.Queries = append(p.Lock.Queries, q)
	}
	for more := p.Word("of"); more; more = p.Symbol(",") {
		p.Lock.Of = append(p.Lock.Of, p.WantName("a table").Text)
	}
	if p.IsWords("skip", "locked") {
		p.Take()
		p.Take()
		p.Lock.Skip = true
	} else if p.Word("nowait") {
		p.Lock.NoWait = true
	}
}

// union reads bodies joined from left to right. In PostgreSQL, INTERSECT binds tighter.
func (p *Parser) union() *Body {
	n := 0
	operand := func() *Body {
		n++
		p.chain(n, "terms in compound SELECT")
		return p.operand()
	}
	intersect := func() *Body {
		left := operand()
		for !p.sqlite && p.IsWord(0, "intersect") {
			left = p.setOperation(left, operand)
		}
		return left
	}
	left := intersect()
	for p.IsWord(0, "union") || p.IsWord(0, "except") || p.IsWord(0, "intersect") {
		left = p.setOperation(left, intersect)
	}
	return left
}

func (p *Parser) setOperation(left *Body, right func() *Body) *Body {
	b := &Body{Start: left.Start, SetOp: strings.ToUpper(p.Take().Text), Left: left}
	if b.All = p.Word("all"); !b.All {
		p.Word("distinct")
	}
	b.Right = right()
	return b
}

// operand reads a SELECT, VALUES, TABLE, or a query in parentheses.
func (p *Parser) operand() *Body {
	b := &Body{Start: p.Peek().Start}
	switch {
	case p.Symbol("("):
		b.Query = p.closedQuery()
	case p.Word("values"):
		for more := true; more; more = p.Symbol(",") {
			b.Values = append(b.Values, p.valuesRow(b.Start != 0 && b.Start == p.defaultsAt))
		}
	case p.Word("table"):
		s := &Source{Start: p.Peek().Start}
		p.table(s)
		star := p.node(&Expr{Op: OpStar}, b.Start)
		b.Select = &Select{Results: []Result{{Expr: star}}, From: []*Source{s}}
	default:
		p.refuseWrite()
		p.WantWord("select")
		b.Select = p.selectList()
		p.clauses(b.Select)
	}
	return b
}

// valuesRow reads one row of VALUES. defaults says whether it may contain DEFAULT.
func (p *Parser) valuesRow(defaults bool) (row []*Expr) {
	p.WantSymbol("(")
	for more := true; more; more = p.Symbol(",") {
		if at := p.Peek().Start; defaults && p.Word("default") {
			row = append(row, p.node(&Expr{Op: OpNull, Text: "default"}, at))
		} else {
			row = append(row, p.ReadExpr())
		}
	}
	p.WantSymbol(")")
	return row
}

// afterResults are the words that can follow an empty select list.
var afterResults = wordSet("from where group having window into")

// selectList reads what follows SELECT, up to FROM.
func (p *Parser) selectList() *Select {
	c := &Select{}
	if !p.Word("distinct") {
		p.Word("all")
		t := p.Peek()
		// PostgreSQL allows an empty select list.
		if !p.sqlite && (t.Kind == TokenEnd || p.IsSymbol(0, ")") || p.IsSymbol(0, ";") ||
			t.Kind == TokenWord && (afterResults[t.Text] || afterQuery[t.Text])) {
			return c
		}
	} else if c.Distinct = !p.opens("on"); !c.Distinct {
		c.DistinctOn = p.exprList()
		p.WantSymbol(")")
	}
	for more := true; more; more = p.Symbol(",") {
		c.Results = append(c.Results, p.result())
	}
	return c
}

func (p *Parser) result() Result {
	if t := p.Peek(); p.Operator("*") {
		return Result{Expr: p.node(&Expr{Op: OpStar}, t.Start)}
	}
	r := Result{Expr: p.ReadExpr()}
	if r.Alias = p.ColumnAlias(); r.Expr.Op == OpStar {
		r.Alias = nil // as in PostgreSQL
	}
	return r
}

// clauses reads what follows the select list, up to ORDER BY.
func (p *Parser) clauses(c *Select) {
	if t := p.Peek(); p.Word("into") {
		if p.sqlite {
			Refuse(t.Start, writeHint, "SQL here only reads")
		}
		Refuse(t.Start, "", "SELECT INTO is not supported")
	}
	for more := p.Word("from"); more; more = p.Symbol(",") {
		c.From = append(c.From, p.joins())
		c.FromEnd = p.PrevEnd()
		p.chain(len(c.From), "tables in FROM")
	}
	if p.Word("where") {
		c.Where = p.ReadExpr()
	}
	if p.Word("group") {
		p.WantWord("by")
		if c.GroupDistinct = p.Word("distinct"); !c.GroupDistinct {
			p.Word("all")
		}
		c.GroupBy = p.groups()
	}
	if p.Word("having") {
		c.Having = p.ReadExpr()
	}
	for more := p.Word("window"); more; more = p.Symbol(",") {
		w := NamedWindow{Name: p.WantName("a name for the window")}
		p.WantWord("as")
		w.Window = p.window()
		c.Windows = append(c.Windows, w)
	}
}

// groups reads the items of GROUP BY or GROUPING SETS.
func (p *Parser) groups() (items []*Expr) {
	p.Enter()
	defer p.Leave()
	for more := true; more; more = p.Symbol(",") {
		t := p.Peek()
		e := &Expr{Op: OpGroups, Text: t.Text}
		switch {
		// () is the empty grouping set.
		case p.IsSymbol(1, ")") && p.Symbol("("):
			e = &Expr{Op: OpRow}
		case p.opens("rollup"), p.opens("cube"):
			e.Args = p.exprList()
		case p.Word("grouping", "sets"):
			p.WantSymbol("(")
			e.Text, e.Args = "sets", p.groups()
		default:
			items = append(items, p.ReadExpr())
			continue
		}
		p.WantSymbol(")")
		items = append(items, p.node(e, t.Start))
	}
	return items
}

// optionalOrder reads ORDER BY if it is there.
func (p *Parser) optionalOrder() (terms []OrderTerm) {
	if !p.Word("order") {
		return nil
	}
	p.WantWord("by")
	for more := true; more; more = p.Symbol(",") {
		t := OrderTerm{Expr: p.ReadExpr()}
		if p.Word("using") {
			if t.Desc = p.Operator(">"); !t.Desc && !p.Operator("<") {
				Refuse(p.Peek().Start, "write ASC or DESC", "ORDER BY … USING is not supported")
			}
		} else if t.Desc = p.Word("desc"); !t.Desc {
			p.Word("asc")
		}
		if p.Word("nulls") {
			if t.Nulls = p.Peek().Text; !p.Word("first") {
				p.WantWord("last")
			}
		}
		terms = append(terms, t)
	}
	return terms
}
