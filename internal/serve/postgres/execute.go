package postgres

import (
	"github.com/jackc/pgx/v5/pgproto3"

	"juno/internal/sql/dialect"
)

// prepareNamed is PREPARE.
func (s *session) prepareNamed(c *dialect.Statement) error {
	if s.statements[c.Name] != nil {
		return fail("42P05", "prepared statement %q already exists", c.Name)
	}
	return s.keep(c.Name, c.Text, c.ParamTypes)
}

// keep prepares a statement and stores it under a name, if the session's limits allow.
func (s *session) keep(name, text string, oids []uint32) error {
	p, err := s.prepare(text, oids)
	if err != nil {
		return err
	}
	if len(s.statements) >= statementsMax || s.bytes+p.size() > statementBytesMax {
		return fail("53200", "%d prepared statements take %d bytes, and this one %d: at most "+
			"%d of %d", len(s.statements), s.bytes, p.size(), statementsMax, statementBytesMax).
			advise("DEALLOCATE ALL forgets them.")
	}
	if err := s.reserveKept(counted(name, p.memory())); err != nil {
		return err
	}
	s.statements[name] = p
	s.count(name, p, 1)
	return nil
}

// count adds a prepared statement to the session's totals if sign is 1, and subtracts it if sign is
// -1.
func (s *session) count(name string, p *prepared, sign int) {
	s.bytes += sign * p.size()
	s.memory.statements += sign * counted(name, p.memory())
}

// executeNamed is EXECUTE. It binds the literal arguments as a Bind message in text format would,
// and runs the prepared statement in a temporary portal.
func (s *session) executeNamed(p *portal) error {
	c := p.of.statement
	of, err := s.current(c.Name)
	// The unnamed statement of the extended protocol cannot be run by EXECUTE.
	if c.Name == "" {
		err = noStatement(c.Name)
	}
	if err != nil {
		return err
	}
	if of.statement.Verb == dialect.Execute {
		return fail("0A000", "EXECUTE of EXECUTE is not supported")
	}
	m := &pgproto3.Bind{PreparedStatement: c.Name, Parameters: make([][]byte, len(c.Args))}
	for i, text := range c.Args {
		if text != nil {
			// The slice must not be nil even for an empty text, because nil means NULL.
			m.Parameters[i] = append([]byte{}, *text...)
		}
	}
	inner := &portal{of: of, columns: p.columns, wrote: p.wrote}
	defer func() { p.wrote = inner.wrote }()
	if err := s.readArgs(inner, m); err != nil {
		return err
	}
	defer inner.close()
	return s.run(inner, 0)
}
