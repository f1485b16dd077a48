package parse

// StartsInsert reports whether the tokens of a lexer are an INSERT, which may follow a WITH.
func StartsInsert(l *Lexer) bool {
	t := l.Next()
	if !t.Is(TokenWord, "with") {
		return t.Is(TokenWord, "insert")
	}
	// Skip the WITH queries. The statement begins with the first word after a closing parenthesis
	// at the top level, unless that is the AS after a list of columns.
	for depth := 0; t.Kind != TokenEnd && !t.Is(TokenSymbol, ";"); {
		last := t
		switch t = l.Next(); {
		case t.Is(TokenSymbol, "("):
			depth++
		case t.Is(TokenSymbol, ")"):
			depth--
		case depth == 0 && last.Is(TokenSymbol, ")") && t.Kind == TokenWord && t.Text != "as":
			return t.Text == "insert"
		}
	}
	return false
}

// ReadWith reads the WITH of a query, if one is next, and returns the query without a body.
func (p *Parser) ReadWith() *Query {
	q := &Query{Start: p.Peek().Start}
	if p.Word("with") {
		q.Recursive = p.Word("recursive")
		for more := true; more; more = p.Symbol(",") {
			if q.With = append(q.With, p.cte()); len(q.With) > WithTermsMax {
				Fail(TooComplex, p.Peek().Start, "", "more than %d terms in WITH", WithTermsMax)
			}
		}
	}
	return q
}

// ReadInsertedAfter is like ReadInserted, for an INSERT that may follow a WITH clause. with is the
// result of ReadWith. If it has WITH queries, they become part of the returned query, whose text
// then begins at WITH and includes INSERT INTO and the columns.
func (p *Parser) ReadInsertedAfter(with *Query) *Query {
	q := p.ReadInserted()
	if with.With == nil {
		return q
	}
	if q.With != nil {
		Refuse(q.Start, "join them in one WITH", "WITH both before and in INSERT is not supported")
	}
	q.Start, q.With, q.Recursive = with.Start, with.With, with.Recursive
	return q
}
