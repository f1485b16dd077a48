package dialect

import "strings"

// joins reads a table and everything that is joined to it.
func (p *parser) joins() *source {
	p.enter()
	defer p.leave()
	left := p.source()
	for {
		join := p.joinWords()
		if join == "" {
			return left
		}
		s := &source{start: left.start, join: join, left: left, right: p.source()}
		if !strings.HasPrefix(join, "NATURAL") && join != "CROSS JOIN" {
			// A JOIN b JOIN c ON … ON … nests to the right.
			for !p.isWord(0, "on") && !p.isWord(0, "using") {
				inner := p.joinWords()
				if inner == "" {
					p.failHere("ON or USING")
				}
				s.right = &source{
					start: s.right.start, join: inner, left: s.right,
					right: p.source(),
				}
				p.condition(s.right)
			}
			p.condition(s)
		}
		left = s
	}
}

func (p *parser) condition(s *source) {
	if strings.HasPrefix(s.join, "NATURAL") || s.join == "CROSS JOIN" {
		return
	}
	if p.word("on") {
		s.on = p.expr()
		return
	}
	p.wantWord("using")
	p.wantSymbol("(")
	s.using = p.nameList()
	if p.word("as") {
		refuse(p.peek().start, "", "a name for USING is not supported")
	}
}

// joinWords reads [NATURAL] [LEFT|RIGHT|FULL [OUTER]|INNER|CROSS] JOIN, or returns "".
func (p *parser) joinWords() string {
	words := ""
	if p.word("natural") {
		words = "NATURAL "
	}
	for _, w := range []string{"left", "right", "full", "inner", "cross"} {
		if p.isWord(0, w) && (p.isWord(1, "join") || p.isWord(1, "outer")) {
			p.take()
			p.word("outer")
			words += strings.ToUpper(w) + " "
			break
		}
	}
	if words == "INNER " {
		words = ""
	}
	if p.word("join") {
		return words + "JOIN"
	}
	if words != "" {
		p.failHere("JOIN")
	}
	return ""
}

// source reads one table, function, query, or join in brackets, with its alias.
func (p *parser) source() *source {
	p.part()
	s := &source{start: p.peek().start}
	s.lateral = p.word("lateral")
	if p.isWords("rows", "from") && p.isSymbol(2, "(") {
		refuse(s.start, "", "ROWS FROM is not supported")
	}
	p.word("only")
	if p.symbol("(") {
		if p.startsQuery() {
			s.query = p.query()
		} else {
			inner := p.joins()
			p.wantSymbol(")")
			if p.isWord(0, "as") || p.isAlias() {
				refuse(p.peek().start, "", "an alias for a join is not supported")
			}
			return inner
		}
		p.wantSymbol(")")
	} else {
		p.tableName(s)
	}
	p.sourceAlias(s)
	if p.isWord(0, "tablesample") {
		refuse(p.peek().start, "WHERE log_index % 100 = 0", "TABLESAMPLE is not supported")
	}
	return s
}

// tableName reads [schema.]table [AS OF …], or a call of a function.
func (p *parser) tableName(s *source) {
	if t := p.peek(); t.kind == tokenWord && sessionWords[t.text] {
		s.call = p.keyword(t) // SELECT * FROM current_schema()
		return
	}
	names := p.qualified(s)
	if p.isSymbol(0, "(") {
		s.call = p.callOf(names)
		if p.word("with", "ordinality") {
			s.ordinal = true
		}
		s.table, s.schema = nil, ""
	} else if p.isOperator(0, "*") {
		p.take()
	}
	if p.isWords("as", "of") || p.isWords("for", "system_time") {
		s.asOf = p.asOf()
	}
}

// qualified reads [schema.]table.
func (p *parser) qualified(s *source) []ident {
	if t := p.peek(); t.kind != tokenQuoted && (t.kind != tokenWord || reserved[t.text]) {
		p.failHere("a table")
	}
	names := []ident{identOf(p.take())}
	for len(names) < 3 && p.symbol(".") {
		names = append(names, *p.label())
	}
	s.table = &names[len(names)-1]
	if len(names) > 1 {
		s.schema = names[len(names)-2].text
	}
	return names
}

// sourceAlias reads [AS] alias [(columns)].
func (p *parser) sourceAlias(s *source) {
	if p.word("as") {
		if s.call != nil && p.isSymbol(0, "(") {
			refuse(p.peek().start, "", "a list of column types is not supported")
		}
		s.alias = p.label()
	} else if p.isAlias() && !p.isWord(0, "window") {
		s.alias = p.label()
	}
	if s.alias == nil {
		return
	}
	if (s.table != nil || s.call != nil) && s.asOf == nil &&
		(p.isWords("as", "of") || p.isWords("for", "system_time")) {
		s.asOf = p.asOf()
	}
	if !p.symbol("(") {
		return
	}
	s.columns = []ident{p.wantName("a name")}
	for !p.symbol(")") {
		if !p.symbol(",") {
			refuse(p.peek().start, "", "a list of column types is not supported")
		}
		s.columns = append(s.columns, p.wantName("a name"))
	}
}

// asOf reads the moment at which a table is read, as the ledger's own SQL has it.
func (p *parser) asOf() *asOf {
	a := &asOf{words: "AS OF"}
	if p.word("for", "system_time") {
		a.words = "FOR SYSTEM_TIME AS OF"
	}
	p.wantWord("as")
	p.wantWord("of")
	switch {
	case p.word("end", "of", "day"):
		a.words += " END OF DAY"
	case p.isWord(0, "timestamp"), p.isWord(0, "date"):
		if next := p.peekAt(1); next.kind == tokenString || next.kind == tokenParam {
			a.words += " " + strings.ToUpper(p.take().text)
		}
	}
	a.moment = p.binary(bindOther)
	return a
}

// window reads ( [base] [PARTITION BY …] [ORDER BY …] [frame] ).
func (p *parser) window() *window {
	p.wantSymbol("(")
	w := &window{}
	starts := p.isWord(0, "partition") || p.isWord(0, "rows") || p.isWord(0, "range") ||
		p.isWord(0, "groups")
	if p.isName(0) && !starts {
		w.base = p.take().text
	}
	if p.word("partition") {
		p.wantWord("by")
		w.partition = p.exprList()
	}
	w.order = p.optionalOrder()
	if t := p.peek(); p.word("rows") || p.word("range") || p.word("groups") {
		w.frame = strings.ToUpper(t.text) + " "
		if p.word("between") {
			w.frame += "BETWEEN "
			w.bounds = append(w.bounds, p.frameBound())
			p.wantWord("and")
		}
		w.bounds = append(w.bounds, p.frameBound())
		w.exclude = p.exclude()
	}
	p.wantSymbol(")")
	return w
}

func (p *parser) frameBound() frameBound {
	var b frameBound
	switch {
	case p.word("current", "row"):
		return frameBound{words: "CURRENT ROW"}
	case p.word("unbounded"):
		b.words = "UNBOUNDED "
	default:
		b.value = p.expr()
	}
	if p.word("preceding") {
		b.words += "PRECEDING"
		return b
	}
	p.wantWord("following")
	b.words += "FOLLOWING"
	return b
}

func (p *parser) exclude() string {
	if !p.word("exclude") {
		return ""
	}
	for _, words := range []string{"no others", "current row", "group", "ties"} {
		if p.word(strings.Fields(words)...) {
			return " EXCLUDE " + strings.ToUpper(words)
		}
	}
	p.failHere("NO OTHERS, CURRENT ROW, GROUP or TIES")
	return ""
}
