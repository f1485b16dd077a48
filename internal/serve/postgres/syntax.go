package postgres

import (
	"cmp"
	"errors"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/dialect"
	"juno/internal/sql/parse"
	"juno/internal/sql/writes"
)

// PostgreSQL parses all statements of a simple query before it runs the first. So in "BEGIN; INSERT
// …; COMMIT; SELEC 1" nothing is committed. This file does the same.
//
// Only errors of the grammar are reported early. Every other error must wait until its statement
// runs, even if it has the SQLSTATE of a syntax error. Otherwise an earlier BEGIN would be skipped
// that PostgreSQL executes, and the client would go on outside a transaction.

// checkSyntax returns the first syntax error in the statements of a simple query. It returns
// juno.ErrBusy if there is no memory to check one. A single statement needs no check.
func (s *session) checkSyntax(text string, all []juno.Statement) error {
	if len(all) < 2 {
		return nil
	}
	own, other := s.statementSettings(), s.statementSettings()
	other.Dialect = ""
	if own.Dialect == "" {
		other.Dialect = juno.DialectJuno
	}
	for _, one := range all {
		err := s.syntaxError(textKey{own, one.Text})
		// An earlier statement may change the dialect, so a statement fails here only if both
		// dialects refuse it.
		if err != nil && s.syntaxError(textKey{other, one.Text}) != nil {
			return within(err, text, one.Offset)
		}
	}
	return nil
}

// syntaxError returns the error of a statement that the grammar refuses, juno.ErrBusy if there is
// no memory to check it, and otherwise nil. For PREPARE it checks the statement that is being
// prepared.
func (s *session) syntaxError(key textKey) error {
	read, err := s.readText(key)
	if err != nil || read.statement.Verb != dialect.Prepare {
		return s.syntaxErrorOfRead(key, read, err)
	}
	body := textKey{key.with, read.statement.Text}
	start := read.statement.Offset(0) - read.shift
	read, err = s.readText(body)
	return within(s.syntaxErrorOfRead(body, read, err), key.text, start)
}

// syntaxErrorOfRead decides from read and err, the results of readText, whether a statement has a
// syntax error. They are not enough by themselves, for two reasons. Package dialect also resolves
// the names of a query, which can fail with the same SQLSTATE, so such a query is parsed again
// without resolving. And it parses only the beginning of a write, so the rest is checked here.
func (s *session) syntaxErrorOfRead(key textKey, read parsed, err error) error {
	c := read.statement
	switch {
	case isSyntaxError(err) && !parsesAsQuery(key):
		return &misplaced{err, key.text, func(at int) int { return at - read.shift }}
	case errors.Is(err, juno.ErrBusy):
	case err != nil:
		return nil
	case c.Verb == dialect.Call && writes.IsCommand(c.Text):
		_, err = s.ledger().ParseWrite(c.Text, nil)
	case c.Verb == dialect.Call, c.Verb == dialect.Insert:
		err = s.parsingAgain(read, func() error { return writes.CheckGrammar(c.Text) })
	}
	if errors.Is(err, juno.ErrBusy) { // its syntax is not known, so nothing before it may commit
		return err
	}
	if !isSyntaxError(err) {
		return nil
	}
	return (&prepared{text: key.text, parsed: read, query: c.Text}).place(err)
}

func isSyntaxError(err error) bool {
	q, ok := errors.AsType[*juno.QueryError](err)
	return ok && q.Code == dialect.StateSyntax
}

func parsesAsQuery(key textKey) bool {
	with := query.Settings{Dialect: cmp.Or(key.with.Dialect, juno.DialectPostgres)}
	_, err := parse.Parse(with.Prefix()+key.text, nil)
	return err == nil
}
