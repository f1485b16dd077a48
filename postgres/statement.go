package postgres

import (
	"context"

	"juno"
	"juno/internal/transaction"
	"juno/postgres/catalog"
	"juno/postgres/dialect"
)

const (
	// statementsMax is how many prepared statements a session keeps. Drivers drop the oldest ones
	// of a few hundred.
	statementsMax = 10_000
	// statementBytesMax bounds the memory that they take together.
	statementBytesMax = 16 << 20
)

// prepared is a statement that may be executed several times.
type prepared struct {
	text       string // as the client wrote it
	statement  *dialect.Statement
	parameters []parameter
	columns    []column // of its answer; nil: it has none
}

// size returns how many bytes a statement takes.
func (p *prepared) size() int { return len(p.text) + p.statement.Size() }

// place adds to an error of a statement where it is in what the client wrote.
func (p *prepared) place(err error) error {
	if err == nil {
		return nil
	}
	return &misplaced{err, p.text, p.statement.Offset}
}

// prepare reads a statement. The types of its parameters are 0 where the client leaves them open.
func (s *session) prepare(text string, oids []uint32) (*prepared, error) {
	statement, err := s.server.texts.read(text)
	if err != nil {
		return nil, &misplaced{err, text, same}
	}
	p := &prepared{text: text, statement: statement}
	if err := s.allowed(statement); err != nil {
		return nil, err
	}
	count, most := max(len(oids), statement.Params), juno.ArgsMax
	if statement.Verb == dialect.Insert || statement.Verb == dialect.Call {
		most = juno.WriteArgsMax
	}
	if count > most {
		return nil, fail("54023", "%d parameters, at most %d", count, most)
	}
	p.parameters = make([]parameter, count)
	for i := range p.parameters {
		a := &p.parameters[i]
		if i < len(oids) {
			a.oid = oids[i]
		}
		if (a.oid == 0 || a.oid == catalog.Unknown) && i < len(statement.ParamTypes) {
			a.oid = statement.ParamTypes[i]
		}
		a.kind = kindOf(a.oid)
	}
	for _, number := range statement.Arrays {
		p.parameters[number-1].spread()
	}
	if err := s.describe(p); err != nil {
		return nil, p.place(err)
	}
	return p, nil
}

// same is where a place is in a text that was not translated.
func same(offset int) int { return offset }

// allowed refuses what a failed transaction no longer executes.
func (s *session) allowed(statement *dialect.Statement) error {
	if s.tx.State() != transaction.Failed {
		return nil
	}
	switch statement.Verb {
	case dialect.Commit, dialect.Rollback, dialect.RollbackTo, dialect.Empty:
		return nil
	}
	return transaction.ErrAborted
}

// describe finds out what a statement takes and returns.
func (s *session) describe(p *prepared) error {
	switch p.statement.Verb {
	case dialect.Select:
		if p.statement.Catalog {
			return s.describeCatalog(p)
		}
		return s.describeQuery(p)
	case dialect.Insert, dialect.Call:
		return s.describeWrite(p)
	case dialect.Show:
		p.columns = []column{{name: p.statement.Name, oid: catalog.Text}}
		if p.statement.Name == "all" {
			p.columns = []column{
				{name: "name", oid: catalog.Text},
				{name: "setting", oid: catalog.Text},
				{name: "description", oid: catalog.Text},
			}
		}
	case dialect.Fetch:
		if cursor := s.portals[p.statement.Name]; cursor != nil {
			p.columns = cursor.columns
		}
	case dialect.Execute:
		if of := s.statements[p.statement.Name]; of != nil {
			p.columns = of.columns
		}
	}
	return nil
}

func (s *session) describeQuery(p *prepared) error {
	given := make([]juno.ValueKind, len(p.parameters))
	times := false
	for i := range given {
		given[i] = p.parameters[i].kind
		times = times || given[i] == juno.Instant
	}
	ctx := context.Background()
	takes, columns, err := s.ledger().Describe(ctx, p.statement.Text, given)
	if err != nil {
		return err
	}
	p.columns = columnsOf(columns, p.statement.Types, s.settings.exact)
	if len(takes) < len(p.parameters) {
		return fail("42P18", "parameter $%d is not used by the statement", len(takes)+1)
	}
	for i, kind := range takes {
		if i == len(p.parameters) {
			p.parameters = append(p.parameters, parameter{})
		}
		p.parameters[i].take(kind)
	}
	if !times {
		return nil
	}
	for i := range given {
		if given[i] == juno.Instant {
			given[i] = juno.Null
		}
	}
	if takes, _, err = s.ledger().Describe(ctx, p.statement.Text, given); err != nil {
		return nil // it is wanted as a time alone
	}
	for i := range given {
		p.parameters[i].moment = p.parameters[i].kind == juno.Instant && takes[i] == juno.LogIndex
	}
	return nil
}
