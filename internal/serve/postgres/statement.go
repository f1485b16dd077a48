package postgres

import (
	"context"
	"errors"
	"strings"
	"time"

	"juno"
	"juno/db/sql"
	"juno/internal/query"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/dialect"
	"juno/internal/write/transaction"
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
	text string // as the client wrote it
	parsed
	// inlined has the text that was parsed instead, if it has calls.
	inlined inlined
	// with has the session's settings at the time when the statement was parsed.
	with       query.Settings
	query      string   // statement.Text, with the types of all parameters declared
	declared   []uint32 // by the client
	parameters []parameter
	columns    []column // of its answer; nil: it has none
}

// size returns how many bytes a statement takes.
func (p *prepared) size() int { return len(p.text) + len(p.inlined.text) + p.statement.Size() }

// place wraps an error of the statement, so that its position refers to the text that the client
// sent. It returns nil for nil.
func (p *prepared) place(err error) error {
	if _, placed := err.(*misplaced); err == nil || placed {
		return err
	}
	// The ledger's offsets refer to p.query, whose prefix may differ in length from the prefix of
	// statement.Text. Convert them to statement.Text first, and then to the client's text.
	return &misplaced{ofQuery(p.with, p.text, err), p.text, func(at int) int {
		return p.inlined.clientOffset(
			p.statement.Offset(at-len(p.query)+len(p.statement.Text)) - p.shift)
	}}
}

// statementSettings returns the session's settings on which the meaning of a statement depends.
func (s *session) statementSettings() query.Settings {
	with := query.Settings{
		User:      strings.ToValidUTF8(s.parameters["user"], "?"),
		Database:  strings.ToValidUTF8(databaseName(s.parameters), "?"),
		DateOrder: s.settings.dateOrder,
	}
	if s.settings.dialect == juno.DialectJuno {
		with.Dialect = juno.DialectJuno
	}
	if s.settings.zone != nil {
		with.TimeZone = s.settings.zone.Zone.String()
	}
	if s.settings.exact == exactText {
		with.Quotients = query.Exact
	}
	return with
}

// read parses a statement with the settings of the session. oids has the parameter types that the
// client has declared.
func (s *session) read(text string, oids []uint32) (*prepared, error) {
	p := &prepared{text: text, with: s.statementSettings(), declared: oids}
	key := textKey{p.with, text}
	if len(oids) <= juno.ArgsMax {
		key.with.Parameters = typeNames(oids)
	}
	var err error
	p.parsed, err = s.readText(key)
	// A query of the catalog reads the settings by itself. The names in a write are not resolved
	// yet, so a write has no error for them.
	if err != nil || p.statement.Verb == dialect.Insert || p.statement.Verb == dialect.Call {
		if p.inlined = s.inlineSettings(text); p.inlined.calls != nil {
			key.text = p.inlined.text
			p.parsed, err = s.readText(key)
		}
	}
	if mayBeStale(p.statement, err) && s.learnSchema(s.context()) {
		p.parsed, err = s.readText(key)
	}
	if err != nil {
		if errors.Is(err, juno.ErrBusy) {
			s.numbering.writing = true // the statement was not read, so it may be a write
			return nil, err
		}
		// A text with a syntax error may have been meant as a write; see request.go.
		s.numbering.writing = dialect.State(err) == dialect.StateSyntax
		if s.tx.State() == transaction.Failed && dialect.State(err) != dialect.StateSyntax {
			return nil, transaction.ErrAborted
		}
		err = ofQuery(p.with, text, err)
		return nil, &misplaced{err, text, func(at int) int {
			return p.inlined.clientOffset(at - p.shift)
		}}
	}
	p.query = p.statement.Text
	return p, nil
}

// readText reads a text within the session's budget.
func (s *session) readText(key textKey) (parsed, error) {
	defer s.memory.parser.Set(0)
	s.memory.meter = parserMeter{session: s}
	return s.texts.read(key, &s.memory.meter)
}

// mayBeStale reports whether the result of parsing suggests that the cached schema lacks a new
// table of a contract: a column or a function is unknown, or the result types of a query are.
func mayBeStale(c *dialect.Statement, err error) bool {
	if err != nil {
		state := dialect.State(err)
		return state == dialect.StateNoColumn || state == dialect.StateNoFunction
	}
	return c.Types == nil && (c.Verb == dialect.Select || c.Verb == dialect.Declare ||
		c.Verb == dialect.Copy && !c.Copy.From)
}

// learnSchema fetches the ledger's current tables, and reports whether that succeeded. It drops the
// error, because a query of the ledger will report it.
func (s *session) learnSchema(ctx context.Context) bool {
	schema, err := s.ledger().Schema(ctx)
	if err == nil {
		s.texts.know(schema)
	}
	return err == nil
}

// loginSchemaWithin limits the wait for the schema at a login. It is below the shortest
// connect_timeout of libpq 15.
const loginSchemaWithin = time.Second

// learnSchemaAtLogin fetches the schema, but waits only briefly, so that operators can connect
// during an outage. If the time runs out and no schema is known yet, it assumes the built-in
// tables. A statement that names an unknown table of a contract asks again.
func (s *session) learnSchemaAtLogin() {
	ctx, cancel := context.WithTimeout(s.context(), loginSchemaWithin)
	defer cancel()
	if !s.learnSchema(ctx) && ctx.Err() != nil && s.texts.ownSchema().Tables == nil {
		s.texts.know(juno.Schema{Tables: sql.Tables(), Functions: sql.FunctionUsages()})
	}
}

// prepare parses a statement, and finds the types of its parameters and its result columns. oids
// has the parameter types that the client has declared, with 0 for each that it leaves open.
func (s *session) prepare(text string, oids []uint32) (*prepared, error) {
	p, err := s.read(text, oids)
	if err != nil {
		return nil, err
	}
	c := p.statement
	if err := s.allowed(c); err != nil {
		return nil, err
	}
	count, most := max(len(oids), c.Params), juno.ArgsMax
	written := c.Verb == dialect.Insert || c.Verb == dialect.Call
	if written {
		most = juno.WriteArgsMax
	}
	if count > most {
		return nil, fail("54023", "%d parameters, at most %d", count, most)
	}
	all := make([]uint32, count)
	copy(all, oids)
	p.parameters = make([]parameter, count)
	for i := range all {
		// For a type that the client has left open, use the one that the parser has inferred. If
		// there is none, it stays 0, and describe chooses it.
		if all[i] == 0 || all[i] == catalog.Unknown {
			if all[i] = 0; i < len(c.ParamTypes) {
				all[i] = c.ParamTypes[i]
			}
		}
		p.parameters[i] = parameter{oid: all[i], written: written, called: c.Verb == dialect.Call}
	}
	p.declare(all)
	if err := s.describe(p); err != nil {
		return nil, p.place(err)
	}
	return p, nil
}

// declare writes the types of the parameters into the query's prefix, SET STATEMENT … FOR, if it
// has one and there are at most juno.ArgsMax parameters.
func (p *prepared) declare(oids []uint32) {
	with, start, err := query.Cut(p.query)
	if err == nil && start > 0 && len(oids) > 0 && len(oids) <= juno.ArgsMax {
		with.Parameters = typeNames(oids)
		p.query = with.Prefix() + p.query[start:]
	}
}

// current returns a prepared statement. It is prepared again if its meaning depends on a setting
// that has changed since, such as the time zone.
func (s *session) current(name string) (*prepared, error) {
	old := s.statements[name]
	if old == nil {
		return nil, noStatement(name)
	}
	isCurrent := old.statement.Text == "" || old.with == s.statementSettings()
	if old.inlined.calls != nil {
		now := s.inlineSettings(old.text)
		if now.unknown != nil {
			return nil, now.unknown
		}
		isCurrent = isCurrent && now.text == old.inlined.text
	}
	if isCurrent {
		return old, nil
	}
	oids := old.declared
	// The other dialect may infer other types, so keep the ones that were reported to the client.
	if old.with.Dialect != s.statementSettings().Dialect {
		oids = make([]uint32, len(old.parameters))
		for i := range oids {
			oids[i] = old.parameters[i].oid
		}
	}
	p, err := s.prepare(old.text, oids)
	if err != nil {
		return nil, err
	}
	// The client may have been sent these columns, so they must not change.
	p.columns = old.columns
	s.statements[name] = p
	s.count(name, old, -1)
	s.count(name, p, 1)
	return p, nil
}

// allowed starts an implicit transaction for a statement if necessary. In a failed transaction it
// refuses everything but COMMIT, ROLLBACK, ROLLBACK TO and empty statements.
func (s *session) allowed(statement *dialect.Statement) error {
	s.startImplicit()
	s.numbering.writing = s.isWrite(statement)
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
	for i := range given {
		// A parameter with a type is described as text, because parameter.read passes most
		// arguments of a query as text.
		if p.parameters[i].oid != 0 {
			given[i] = juno.Text
		}
	}
	var takes []juno.ValueKind
	var columns []juno.Column
	err := s.parsingAgain(p.parsed, func() (err error) {
		takes, columns, err = s.ledger().Describe(s.context(), p.query, given)
		return err
	})
	if err != nil {
		return err
	}
	p.columns = columnsOf(columns, p.statement.Types, s.settings.exact)
	for i, kind := range takes {
		if i == len(p.parameters) {
			p.parameters = append(p.parameters, parameter{})
		}
		p.parameters[i].take(kind)
	}
	return nil
}
