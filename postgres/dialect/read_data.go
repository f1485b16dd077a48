package dialect

import "strings"

// insert reads INSERT INTO table (columns) query [ON CONFLICT …] [RETURNING columns].
func (p *parser) insert(s *Statement) {
	s.Verb, s.Tag = Insert, "INSERT"
	start := p.take().start
	p.wantWord("into")
	table := &source{start: p.peek().start}
	p.qualified(table)
	w := &writer{}
	w.word(start, "INSERT INTO")
	w.ledgerTable(table)
	s.Name = table.table.text
	if p.word("as") {
		refuse(p.peek().start, "", "an alias for the table of an INSERT is not supported")
	}
	if p.symbol("(") {
		w.names(p.nameList())
	}
	if p.isWord(0, "overriding") || p.isWord(0, "default") {
		refuse(p.peek().start, "give every row its values", "%s is not supported",
			strings.ToUpper(p.peek().text))
	}
	p.defaultsAt = p.peek().start
	q := p.query()
	if q.body.core == nil || q.body.core.values == nil {
		r := resolver{Dialect: p.dialect, params: map[int]string{}}
		r.query(q, nil, nil)
	}
	w.query(q)
	if p.isWord(0, "on") {
		p.onConflict(w)
	}
	if at := p.peek().start; p.word("returning") {
		w.word(at, "RETURNING")
		for {
			w.result(p.result(), nil)
			if !p.symbol(",") {
				break
			}
			w.raw(",")
		}
	}
	w.finish(s)
}

// onConflict reads ON CONFLICT [(columns)] DO NOTHING.
func (p *parser) onConflict(w *writer) {
	w.word(p.take().start, "ON CONFLICT")
	p.wantWord("conflict")
	if p.symbol("(") {
		w.names(p.nameList())
	}
	at := p.peek().start
	if !p.word("do", "nothing") {
		refuse(at, "ON CONFLICT (reference) DO NOTHING",
			"ON CONFLICT can only DO NOTHING: rows are never updated")
	}
	w.word(at, "DO NOTHING")
}

// callCommand reads CALL module.function!(…), whose arguments are written as the ledger has them.
// Only parameters and strings, and casts of them, are PostgreSQL's.
func (p *parser) callCommand(s *Statement) {
	s.Verb, s.Tag = Call, "CALL"
	after := p.peek().start
	if t := p.peekAt(1); t.kind == tokenCommand { // every byte keeps its place
		p.pos += 2
		s.Text = "CALL" + strings.Repeat(" ", t.start-after-len("CALL")) + t.text
		s.places, s.verbatim = []place{{0, after}}, true
		return
	}
	w := &writer{}
	for p.peek().kind != tokenEnd && !p.isSymbol(0, ";") {
		t := p.take()
		if space := p.text[after:t.start]; strings.ContainsAny(space, "-/") {
			w.raw(" ") // comments end elsewhere for the ledger, if one stands in another
		} else {
			w.raw(space)
		}
		after = t.end
		w.mark(t.start)
		cast := (t.kind == tokenParam || t.kind == tokenString) &&
			p.peek().kind == tokenOperator && p.peek().text == "::" && p.peekAt(1).kind == tokenWord
		if cast {
			w.raw("CAST(")
		}
		switch t.kind {
		case tokenParam:
			w.param(p.param(t))
		case tokenString:
			w.string(t.text)
		default:
			w.raw(p.text[t.start:t.end])
		}
		if cast {
			p.take()
			to := p.take()
			w.raw(" AS " + to.text + ")")
			after = to.end
		}
	}
	w.finish(s)
}

// copy reads COPY (query)|table [(columns)] TO STDOUT|FROM STDIN [options].
func (p *parser) copy(s *Statement) {
	start := p.take().start
	s.Verb, s.Tag = Copy, "COPY"
	s.Copy = CopyOptions{Format: "text"}
	if p.word("binary") {
		s.Copy.Format = "binary"
	}
	if p.symbol("(") {
		if !p.startsQuery() {
			p.failHere("SELECT")
		}
		p.translate(p.query(), s)
		p.wantSymbol(")")
	} else {
		p.copyTable(s, start)
	}
	if s.Copy.From {
		p.copyFrom()
	} else {
		p.wantWord("to")
		if !p.word("stdout") {
			refuse(p.peek().start, "COPY … TO STDOUT, or \\copy in psql",
				"the server writes no files")
		}
	}
	p.copyOptions(&s.Copy)
}

// copyTable reads the table that COPY names: TO shows all its rows, FROM adds some.
func (p *parser) copyTable(s *Statement, start int) {
	from := &source{start: p.peek().start}
	p.qualified(from)
	s.Name = from.table.text
	c := &core{from: []*source{from}}
	if p.symbol("(") {
		for _, n := range p.nameList() {
			s.Copy.Columns = append(s.Copy.Columns, n.text)
			column := &expr{op: opName, names: []ident{n}, start: n.start, end: n.start}
			c.results = append(c.results, result{expr: column})
		}
	} else {
		c.results = []result{{expr: &expr{op: opStar, start: start, end: start}}}
	}
	if s.Copy.From = p.isWord(0, "from"); !s.Copy.From {
		p.translate(&query{start: start, body: &body{start: start, core: c}}, s)
		s.Verb, s.Tag = Copy, "COPY"
	}
}

func (p *parser) copyFrom() {
	p.wantWord("from")
	if !p.word("stdin") {
		refuse(p.peek().start, "COPY … FROM STDIN, or \\copy in psql", "the server reads no files")
	}
}
