package dialect

import (
	"errors"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
	"juno/internal/sql/writes"
)

// insert parses only enough of an INSERT to find the types of its parameters. The ledger's
// ParseWrite parses all of it.
func (p *parser) insert(s *Statement) {
	s.Verb = Insert
	with := p.ReadWith()
	p.WantWord("insert")
	p.WantWord("into")
	_, table := p.TableName()
	if s.Name = table.Text; p.Symbol("(") && !p.StartsQuery() {
		p.NameList()
		if p.IsSymbol(0, "(") || p.StartsQuery() {
			p.inserted(s, p.ReadInsertedAfter(with))
		}
	}
	p.write(s, with.Start)
}

// inserted sets s.ParamTypes from q, the VALUES or SELECT of an INSERT. A plain parameter is a
// whole cell, as $1 in VALUES ($1, $2 + 1). Its type normally stays 0, which means unknown, and the
// server later gives it the type of the column that it is inserted into.
func (p *parser) inserted(s *Statement, q *parse.Query) {
	s.Locking = p.Locking
	var cells []*parse.Expr
	for _, row := range q.Body.Values {
		cells = append(cells, row...)
	}
	if q.Body.Select != nil {
		for _, r := range q.Body.Select.Results {
			cells = append(cells, r.Expr)
		}
	}
	var plain []int
	cast := 0
	for _, e := range cells {
		if e.Op == parse.OpParam {
			plain = append(plain, e.Number)
		} else if e.Op == parse.OpCast && e.Args[0].Op == parse.OpParam {
			cast++
		}
	}
	// The resolver is needed only if some parameter is neither a whole cell nor cast as a whole
	// cell. A plain parameter that comes out of it as text is reset to unknown, so that it still
	// gets the type of its column.
	if len(plain)+cast < len(p.Params) {
		s.ParamTypes = p.inferred(q)
		for _, n := range plain {
			if n > 0 && n <= len(s.ParamTypes) && s.ParamTypes[n-1] == uint32(types.Text) {
				s.ParamTypes[n-1] = 0
			}
		}
	}
	(&parse.Walker{Expr: func(e *parse.Expr) bool {
		if e.Op == parse.OpCast && e.Args[0].Op == parse.OpParam {
			s.noteCast(e.Args[0].Number, e.Type)
		}
		return true
	}}).WalkQuery(q)
}

// noteCast gives parameter n the type that it is cast to, unless it has one.
func (s *Statement) noteCast(n int, t *parse.TypeName) {
	for len(s.ParamTypes) < n {
		s.ParamTypes = append(s.ParamTypes, 0)
	}
	if n > 0 && s.ParamTypes[n-1] == 0 {
		s.ParamTypes[n-1] = oidOf(t)
	}
}

// call reads CALL module.function!(…), which calls a contract, or a journal command with values of
// SQL, such as CALL Post ref $1 …. A journal command is a command of the ledger's bookkeeping
// language. The lexer returns its verb as a parse.TokenPiece.
func (p *parser) call(s *Statement) {
	s.Verb = Call
	start := p.Take().Start
	if p.Peek().Kind == parse.TokenPiece {
		p.commandCasts(s)
	}
	p.write(s, start)
}

// commandCasts reads a journal command, and gives its parameters the types that they are cast to.
func (p *parser) commandCasts(s *Statement) {
	for t := p.Peek(); t.Kind != parse.TokenEnd && !p.IsSymbol(0, ";"); t = p.Peek() {
		if t.Kind != parse.TokenParam {
			p.Take()
		} else if e := p.Param(); p.Operator("::") || p.Word("as") {
			s.noteCast(e.Number, p.ReadType())
		}
	}
}

// write takes the rest of an INSERT or a CALL.
func (p *parser) write(s *Statement, start int) {
	end := p.rest()
	s.setText(p.prefix(start, end), p.Text, start, end)
}

// readCommand reads a CALL of a command in the ledger's own language, which has other tokens than
// SQL. It returns nil for every other statement, and also leaves a text with several statements or
// a zero byte to the ordinary parser.
func readCommand(text string, start int, with query.Settings) *Statement {
	t := parse.NewLexer(text, start, types.ProfileOf(with.Dialect)).Next()
	if !t.Is(parse.TokenWord, "call") {
		return nil
	}
	s := &Statement{Verb: Call, Tag: "CALL"}
	all := parse.Split(text[t.Start:], types.ProfileOf(with.Dialect))
	if len(all) > 1 {
		return nil
	}
	s.setText(query.Settings{Dialect: with.Dialect}.Prefix(), text, t.Start,
		t.Start+len(all[0].Text))
	if !writes.IsCommand(s.Text) || strings.IndexByte(text, 0) >= 0 {
		return nil
	}
	return s
}

// copy reads COPY (query)|table [(columns)] TO STDOUT|FROM STDIN [options].
func (p *parser) copy(s *Statement) {
	p.Take()
	s.Verb, s.Tag = Copy, "COPY"
	s.Copy = CopyOptions{Format: "text"}
	if p.Word("binary") {
		s.Copy.Format = "binary"
	}
	if p.Symbol("(") {
		q := p.ReadQuery()
		p.resolve(s, q.Start, q)
		p.WantSymbol(")")
	} else {
		p.copyTable(s)
	}
	if s.Copy.From {
		p.copyFrom()
	} else {
		p.WantWord("to")
		if !p.clientStream() {
			parse.Refuse(p.Peek().Start, "COPY … TO STDOUT, or \\copy in psql",
				"the server writes no files")
		}
	}
	p.copyOptions(&s.Copy)
}

// copyTable reads the table that COPY names: TO shows all its rows, FROM adds some.
func (p *parser) copyTable(s *Statement) {
	start := p.Peek().Start
	_, table := p.TableName()
	s.Name = table.Text
	columns := "*"
	if p.Symbol("(") {
		names := p.NameList()
		for _, n := range names {
			s.Copy.Columns = append(s.Copy.Columns, n.Text)
		}
		columns = p.Text[names[0].Start:names[len(names)-1].End]
	}
	if s.Copy.From = p.IsWord(0, "from"); !s.Copy.From {
		s.setText(p.prefix(start, start)+"SELECT "+columns+" FROM ", p.Text, start, table.End)
		query, err := parse.Parse(s.Text, nil)
		if err == nil {
			err = p.describe(s, query)
		}
		// The error's offset refers to the generated SELECT, so convert it to the client's text.
		// Only a QueryError is reported here.
		if q, ok := errors.AsType[*juno.QueryError](err); ok {
			parse.Fail(q.Code, s.Offset(q.Offset), q.Hint, "%s", q.Message)
		}
	}
}

func (p *parser) copyFrom() {
	p.WantWord("from")
	if !p.clientStream() {
		parse.Refuse(p.Peek().Start, "COPY … FROM STDIN, or \\copy in psql",
			"the server reads no files")
	}
}

// clientStream reads STDIN or STDOUT, which are synonyms in PostgreSQL. PHP's driver PDO sends COPY
// … TO STDIN.
func (p *parser) clientStream() bool { return p.Word("stdin") || p.Word("stdout") }
