package postgres

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/sql/dialect"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
	"juno/internal/write/transaction"
)

// query handles a simple Query message. It executes the statements in order, until one fails.
func (s *session) query(body []byte) {
	if s.in.refusal != nil {
		s.fail(s.in.refusal)
		return
	}
	text, rest, found := bytes.Cut(body, []byte{0})
	if !found || len(rest) > 0 {
		s.fail(fail("08P01", "the text of a query ends with a zero byte, and nothing follows it"))
		return
	}
	if !utf8.Valid(text) {
		s.fail(fail("22021", "the text of the query is not UTF-8"))
		return
	}
	all, err := s.split(string(text))
	if err != nil {
		s.fail(err)
		return
	}
	if len(all) == 0 {
		s.out.send(&pgproto3.EmptyQueryResponse{})
	}
	if err := s.checkSyntax(string(text), all); err != nil {
		s.fail(err)
		return
	}
	s.implicit.several, s.implicit.script = len(all) > 1, len(all) > 1
	s.implicit.pipelined = false
	for i, one := range all {
		s.implicit.last = i == len(all)-1
		err := s.makeSpace()
		if err == nil {
			err = s.once(one)
		}
		if err != nil {
			s.fail(within(err, string(text), one.Offset))
			return
		}
	}
}

// makeSpace keeps the responses to a long text, or the rows of a long result, from piling up. They
// are sent, unless they must wait for a commit (see returning.go). Then their memory is reserved.
func (s *session) makeSpace() error {
	if len(s.out.out) >= heldBytesMax {
		if err := s.releaseRows(); err != nil {
			return err
		}
	}
	if len(s.held) > 0 || len(s.deferred) > 0 {
		return s.reserveOutput(0)
	}
	return s.out.spill()
}

// split cuts a text at its semicolons, by the tokens of the session's dialect.
func (s *session) split(text string) ([]juno.Statement, error) {
	memory := messageCopies*len(text) + splitBytes*strings.Count(text, ";")
	if err := s.memory.message.Grow(s.life, counted("", memory)); err != nil {
		return nil, err
	}
	return parse.Split(text, types.ProfileOf(s.settings.dialect)), nil
}

// within converts the position in a statement's error to a position in the whole text, where the
// statement begins at offset.
func within(err error, text string, offset int) error {
	if m, ok := err.(*misplaced); ok {
		inner := m.offset
		return &misplaced{m.error, text, func(at int) int { return offset + inner(at) }}
	}
	return err
}

// once executes a statement that was not prepared.
func (s *session) once(one juno.Statement) error {
	s.beginStatement(one.Text)
	of, err := s.read(one.Text, nil)
	if err != nil {
		return err
	}
	statement := of.statement
	if statement.Verb == dialect.Empty {
		s.out.send(&pgproto3.EmptyQueryResponse{})
		return nil
	}
	p := &portal{of: of}
	defer p.close()
	if err := firstOf(s.allowed(statement), of.inlined.unknown); err != nil {
		return err
	}
	switch statement.Verb {
	case dialect.Select:
		err = s.open(p)
	case dialect.Insert, dialect.Call:
		// These are not described here. The method write finds their columns, which saves parsing
		// a long text again.
	default:
		err = s.describe(p.of)
		p.columns = p.of.columns
	}
	if err != nil {
		return p.of.place(err)
	}
	if err := s.reserveColumns(p.columns); err != nil {
		return err
	}
	if p.columns != nil {
		s.out.send(describe(p.columns))
	}
	return s.run(p, 0)
}

// extended answers a message of the extended protocol.
func (s *session) extended(kind byte, body []byte) error {
	if s.in.refusal != nil {
		// The message was skipped for lack of memory, so it may have been a write; see request.go.
		s.numbering.writing = true
		return s.in.refusal
	}
	switch kind {
	case 'P':
		var m pgproto3.Parse
		if err := m.Decode(body); err != nil {
			return malformed(err)
		}
		return s.parse(&m)
	case 'B':
		var m pgproto3.Bind
		if err := m.Decode(body); err != nil {
			return malformed(err)
		}
		return s.bind(&m)
	case 'D':
		var m pgproto3.Describe
		if err := m.Decode(body); err != nil {
			return malformed(err)
		}
		return s.answerDescribe(&m)
	case 'E':
		var m pgproto3.Execute
		if err := m.Decode(body); err != nil {
			return malformed(err)
		}
		p := s.portals[m.Portal]
		if p == nil {
			return noPortal(m.Portal)
		}
		s.implicit.last, s.implicit.pipelined = s.in.follows('S'), true
		s.beginStatement(p.of.text)
		return s.run(p, m.MaxRows)
	}
	var m pgproto3.Close
	if err := m.Decode(body); err != nil {
		return malformed(err)
	}
	s.closeNamed(&m)
	return nil
}

func malformed(err error) error { return fail("08P01", "malformed message: %v", err) }

func noPortal(name string) error { return fail("34000", "portal %q does not exist", name) }

// parse prepares a statement.
func (s *session) parse(m *pgproto3.Parse) error {
	if !utf8.ValidString(m.Query) {
		return fail("22021", "the text of the statement is not UTF-8")
	}
	if m.Name != "" && s.statements[m.Name] != nil {
		// pgx prepares its statements again after an error, and expects PostgreSQL's answer.
		if s.tx.State() == transaction.Failed {
			return transaction.ErrAborted
		}
		return fail("42P05", "prepared statement %q already exists", m.Name)
	}
	s.forget(m.Name)
	all, err := s.split(m.Query)
	if err != nil {
		return err
	}
	if len(all) > 1 {
		return fail("42601", "cannot insert multiple commands into a prepared statement")
	}
	if err := s.keep(m.Name, m.Query, m.ParameterOIDs); err != nil {
		return err
	}
	s.out.send(&pgproto3.ParseComplete{})
	return nil
}

// forget drops a prepared statement, if there is one of that name.
func (s *session) forget(name string) {
	if p := s.statements[name]; p != nil {
		s.count(name, p, -1)
		delete(s.statements, name)
	}
}

// answerDescribe responds to Describe. For a statement (type S) it sends the types of the
// parameters. For a statement or a portal it sends the result columns.
func (s *session) answerDescribe(m *pgproto3.Describe) error {
	var columns []column
	if m.ObjectType == 'S' {
		p := s.statements[m.Name]
		if p == nil {
			return noStatement(m.Name)
		}
		oids := make([]uint32, len(p.parameters))
		for i := range oids {
			oids[i] = p.parameters[i].oid
		}
		s.out.send(&pgproto3.ParameterDescription{ParameterOIDs: oids})
		columns = p.columns
	} else if p := s.portals[m.Name]; p != nil {
		columns = p.columns
	} else {
		return noPortal(m.Name)
	}
	if columns == nil {
		s.out.send(&pgproto3.NoData{})
		return nil
	}
	if err := s.reserveColumns(columns); err != nil {
		return err
	}
	s.out.send(describe(columns))
	return nil
}

// closeNamed closes a statement or a portal. It is no error if there is none.
func (s *session) closeNamed(m *pgproto3.Close) {
	if m.ObjectType == 'S' {
		s.forget(m.Name)
	} else if p := s.portals[m.Name]; p != nil {
		p.close()
		delete(s.portals, m.Name)
	}
	s.out.send(&pgproto3.CloseComplete{})
}
