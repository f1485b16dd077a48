package postgres

import (
	"context"
	"slices"
	"strconv"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/query"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/dialect"
	"juno/internal/sql/types"
	"juno/internal/write/transaction"
)

// portalsMax limits the open portals of a session, including cursors.
const portalsMax = 1000

// portalBytesMax bounds their arguments together.
const portalBytesMax = 2 * messageBytesMax

// rows is a query result, from the ledger or from the catalog.
type rows interface {
	Next() ([]juno.Value, bool)
	Err() error
	Close() error
}

// portal is a statement with its arguments, or a cursor. It is executed at once or in parts.
type portal struct {
	of   *prepared
	args []juno.Value
	// notes are the warnings about args, such as an ambiguous date.
	notes []query.Note
	// columns are the result columns, each in the format (text or binary) that the client wants.
	columns []column
	wrote   bool // an INSERT or a CALL was executed, which happens once
	bytes   int  // of the arguments, as they came
	hold    bool // a cursor that outlives its transaction
	answer  answer
	// inParts is true for a cursor, and once the portal is executed with a row limit.
	inParts bool

	// decoded is an estimate of the memory of args. A binary argument can be far shorter than its
	// text.
	decoded int
	// attached is an estimate of the memory of its query's arguments, which also carry the
	// uncommitted writes, or of the rows of the catalog that it keeps.
	attached int
	// writes is how many uncommitted writes the transaction had when the query began. The rows may
	// show them, so the portal must be closed if one of them is rolled back.
	writes int
	// savepoints is how many of the present savepoints are older than the portal. After savepoints
	// have ended it may be too high, until forgetEndedSavepoints lowers it.
	savepoints int
}

// close closes the portal's query.
func (p *portal) close() { p.answer.close() }

// closePortals closes the portals that end with a transaction. With all, it also closes the cursors
// WITH HOLD.
func (s *session) closePortals(all bool) {
	for name, p := range s.portals { // order: each by itself
		if all || !p.hold {
			p.close()
			delete(s.portals, name)
		}
	}
}

// closeDiscarded closes the portals whose rows may show a write that is being rolled back. kept is
// the number of writes, from the start of the transaction, that are not rolled back.
func (s *session) closeDiscarded(kept int) {
	for name, p := range s.portals { // order: each by itself
		if p.writes > kept {
			p.close()
			delete(s.portals, name)
		}
	}
}

// closeAfterSavepoint closes the portals that are younger than the newest savepoint.
func (s *session) closeAfterSavepoint() {
	for name, p := range s.portals { // order: each by itself
		if p.savepoints >= s.tx.Savepoints() {
			p.close()
			delete(s.portals, name)
		}
	}
}

// forgetEndedSavepoints is called before a new savepoint is made. It lowers each portal's count to
// the savepoints that still exist, so that the portal counts as older than the new one.
func (s *session) forgetEndedSavepoints() {
	for _, p := range s.portals { // order: each by itself
		p.savepoints = min(p.savepoints, s.tx.Savepoints())
	}
}

// bind gives a statement its arguments.
func (s *session) bind(m *pgproto3.Bind) error {
	of, err := s.current(m.PreparedStatement)
	if err != nil {
		return err
	}
	if err := s.allowed(of.statement); err != nil {
		return err
	}
	old := s.portals[m.DestinationPortal]
	if old != nil && m.DestinationPortal != "" {
		return fail("42P03", "cursor %q exists already", m.DestinationPortal)
	}
	if old == nil && len(s.portals) >= portalsMax {
		return tooManyPortals()
	}
	p := &portal{of: of, columns: slices.Clone(of.columns), savepoints: s.tx.Savepoints()}
	for _, data := range m.Parameters {
		p.bytes += len(data)
	}
	if err := s.checkBytes(p); err != nil {
		return err
	}
	if err := s.readArgs(p, m); err != nil {
		return err
	}
	if err := s.reserveKept(counted(m.DestinationPortal, p.memory())); err != nil {
		return err
	}
	if n := len(m.ResultFormatCodes); n > 1 && n != len(p.columns) {
		return fail("08P01", "%d formats for %d columns", n, len(p.columns))
	}
	for i := range p.columns {
		p.columns[i].binary = formatAt(m.ResultFormatCodes, i) == pgproto3.BinaryFormat
	}
	if old != nil {
		old.close()
	}
	s.portals[m.DestinationPortal] = p
	s.out.send(&pgproto3.BindComplete{})
	return nil
}

// checkBytes refuses a portal if its arguments, together with the arguments of the named portals,
// exceed portalBytesMax.
func (s *session) checkBytes(p *portal) error {
	all := p.bytes
	for name, other := range s.portals { // order: a sum
		// The unnamed portal does not count, because the next unnamed Bind replaces it.
		if name != "" {
			all += other.bytes
		}
	}
	if all > portalBytesMax {
		return fail("53200", "the arguments of all portals have %d bytes, at most %d", all,
			portalBytesMax)
	}
	return nil
}

func noStatement(name string) error {
	return fail("26000", "prepared statement %q does not exist", name)
}

// readArgs reads the values of a Bind.
func (s *session) readArgs(p *portal, m *pgproto3.Bind) error {
	parameters := p.of.parameters
	if len(m.Parameters) != len(parameters) {
		return fail("08P01", "bind message supplies %d parameters, but prepared statement %q "+
			"requires %d", len(m.Parameters), m.PreparedStatement, len(parameters))
	}
	if n := len(m.ParameterFormatCodes); n > 1 && n != len(parameters) {
		return fail("08P01", "%d formats for %d parameters", n, len(parameters))
	}
	p.args = make([]juno.Value, len(parameters))
	var ambiguous types.Warnings
	env := s.settings.inputEnv(&ambiguous)
	for i, data := range m.Parameters {
		format := formatAt(m.ParameterFormatCodes, i)
		memory := messageCopies*p.bytes + p.decoded + parameters[i].readMemory(data, format)
		err := s.memory.message.Grow(s.life, memory/parserStep*parserStep)
		if err == nil {
			p.args[i], err = parameters[i].read(data, format, env)
		}
		if err != nil {
			return err
		}
		p.decoded += len(p.args[i].Text) + len(p.args[i].Blob)
		if p.decoded > portalBytesMax {
			return fail("53200", "the arguments have more than %d bytes as text", portalBytesMax)
		}
	}
	p.notes = query.Warnings(ambiguous.All()...)
	s.sendNotes(p.notes)
	return nil
}

// formatAt returns the format of value i. A message has one format code for each value, one for all
// values, or none, which means text.
func formatAt(formats []int16, i int) int16 {
	switch len(formats) {
	case 0:
		return pgproto3.TextFormat
	case 1:
		return formats[0]
	}
	return formats[i]
}

// run executes a portal. A SELECT sends at most rowsMax rows, or all if rowsMax is 0.
func (s *session) run(p *portal, rowsMax uint32) error {
	if err := s.allowed(p.of.statement); err != nil {
		return err
	}
	// Only INSERTs can be deferred together. Any other statement needs the earlier ones validated.
	if p.of.statement.Verb != dialect.Insert {
		if err := s.settle(); err != nil {
			return err
		}
	}
	if err := s.releaseBefore(p.of.statement); err != nil {
		return err
	}
	if p.of.statement.Verb != dialect.Execute { // which comes here again with what it executes
		s.server.options.Traffic.statements.Add(1)
	}
	if p.of.statement.Verb != dialect.Select {
		return s.command(p)
	}
	count, more, err := s.stream(p, int64(rowsMax), appendRow)
	if err != nil {
		p.close()
		return p.of.place(err)
	}
	if more {
		p.answer.pause(s.server.options.pause)
		s.out.send(&pgproto3.PortalSuspended{})
		return nil
	}
	s.complete(p.of.statement.Tag, count)
	return nil
}

// open starts the query of a portal, if that has not happened.
func (s *session) open(p *portal) error {
	return s.answering(p, func() error { return nil })
}

// answering calls f with the portal's query open and positioned after the rows that were already
// returned. Meanwhile a cancel request, a timeout or a disconnect can end the query. The first call
// also writes the query to the access log.
func (s *session) answering(p *portal, f func() error) error {
	s.tx.NoteQuery()
	if p.answer.ask == nil {
		s.caller.LogRead("", p.of.text, juno.Args(p.args...))
		p.answer.ask = s.asking(p)
	}
	ctx, cancel := p.answer.context(s.context())
	s.watchClient()
	defer s.unwatchClient()
	err := s.execute(cancel, func() error {
		if s.canceled.Load() {
			return errCanceled
		}
		if err := p.answer.resume(ctx); err != nil {
			return err
		}
		return f()
	})
	return s.withCause(ctx, err)
}

// asking returns a function that runs a portal's query. That function is called again after a pause
// (see answer). It then repeats a query of the ledger at the same log entry and with the same
// clock, so that now() keeps its value. A query of the catalog returns the rows of its first run.
func (s *session) asking(p *portal) func(context.Context) (rows, error) {
	text, args, given := p.of.query, p.args, juno.Args(p.args...)
	// The last argument says whether the statement shares an implicit transaction with others, and
	// thus the time of that transaction.
	clock := query.ClockFrom(s.tx.Timed(s.context(), p.of.traits, given,
		s.implicit.several && s.mode() != transaction.Immediate))
	if p.of.statement.Catalog {
		q := catalog.Query{Text: text, Types: p.of.statement.Types, Args: args}
		// Rows of the catalog cannot be locked. Lock makes COMMIT check the later reads instead.
		if p.of.statement.Locking {
			s.tx.Lock()
			s.warnOfUnlocked()
		}
		var kept *keptRows
		return func(ctx context.Context) (rows, error) {
			if kept == nil {
				before := s.settings
				all, err := s.queryCatalog(query.WithClock(ctx, clock), p, q)
				if err != nil || !p.inParts {
					return all, err
				}
				if kept, err = s.keepRows(p, all); err != nil {
					s.restore(before) // undoes set_config
					return nil, err
				}
			}
			return new(*kept), nil
		}
	}
	q := juno.Query{Text: text, Args: given, At: s.settings.asOf}
	// Whole makes a result that would lack entries an error; see partial.go.
	q.Whole = s.settings.get(settingPartial) != "on"
	// ran says that the query has run before. Only its first run locks rows, or warns.
	ledger, ran := s.ledger(), false
	return func(ctx context.Context) (rows, error) {
		ctx = query.WithClock(ctx, clock)
		// This is the first run, and juno.as_of is not set.
		if q.At == 0 {
			if p.of.statement.Locking {
				s.openImplicit()
			}
			read, err := s.readInTransaction(ctx, p.of, q)
			if err != nil {
				return nil, err
			}
			q, p.writes, p.attached = read, s.tx.Writes(), argsMemory(read.Args)
			if err := s.reserveKept(counted("", p.attached)); err != nil {
				return nil, err
			}
			if s.tx.LeftUnlocked() {
				s.warnOfUnlocked()
			}
		} else if p.of.statement.Locking && !ran {
			// The query reads at a fixed entry, whose rows cannot change and are not locked. Lock
			// makes COMMIT check the later reads.
			s.tx.Lock()
			s.warnOfUnlocked()
		}
		rows, err := ledger.Query(caller.Reading(ctx), q)
		if err != nil {
			return nil, err
		}
		q.At, ran = rows.Head().Index, true
		columns := columnsOf(rows.Columns(), p.of.statement.Types, s.settings.exact)
		if p.columns == nil {
			p.columns = columns
		}
		if !slices.EqualFunc(columns, p.columns, sameColumn) {
			_ = rows.Close()
			return nil, fail("0A000", "cached plan must not change result type").
				advise("Prepare the statement again: juno.dialect or a table has changed.")
		}
		return s.warnIfPartial(rows), nil
	}
}

// readInTransaction calls transaction.Session.Read, which adapts a query to the transaction. In a
// block, or for FOR UPDATE, that method may parse the query, so memory is reserved for it.
func (s *session) readInTransaction(ctx context.Context, of *prepared, q juno.Query) (
	read juno.Query, err error,
) {
	if s.tx.State() == transaction.Idle && !of.statement.Locking {
		return s.tx.Read(ctx, q, of.traits)
	}
	err = s.parsingAgain(of.parsed, func() (err error) {
		read, err = s.tx.Read(ctx, q, of.traits)
		return err
	})
	return read, err
}

func (s *session) warnOfUnlocked() {
	hint := "Accounts, pending entries, entries with a reference and rows of contracts can be " +
		"locked, by the outermost SELECT."
	if !s.mayLock() {
		hint = "A token that cannot write takes no locks."
	}
	s.notice("WARNING", "01000", transaction.RowsNotLocked, hint)
}

func sameColumn(a, b column) bool { return a.oid == b.oid && a.name == b.name }

// rowWriter appends the message of a row.
type rowWriter func(out []byte, columns []column, row []juno.Value) ([]byte, error)

// stream sends up to rowsMax rows of a portal, or all if rowsMax is 0. It reports how many it has
// sent, and whether there may be more.
func (s *session) stream(p *portal, rowsMax int64, write rowWriter) (
	count int64, more bool, err error,
) {
	p.inParts = p.inParts || rowsMax > 0
	err = s.answering(p, func() error {
		s.setStyles(p.columns)
		for rowsMax == 0 || count < rowsMax {
			row, ok := p.answer.next()
			if !ok {
				return p.answer.err()
			}
			err := s.reserveRow(p, row)
			if err != nil {
				return err
			}
			if s.out.out, err = write(s.out.out, p.columns, row); err != nil {
				return err
			}
			if err := s.makeSpace(); err != nil {
				return err
			}
			count++
		}
		more = true
		return nil
	})
	return count, more, err
}

// setStyles makes columns show times and intervals as the session wants them now.
func (s *session) setStyles(columns []column) {
	for i := range columns {
		columns[i].zone = s.settings.zone
		columns[i].iso = hasIntervals(types.Type(columns[i].oid)) &&
			s.settings.get(settingIntervalStyle) == styleISO
	}
}

// complete sends CommandComplete, with the number of rows if the tag takes one.
func (s *session) complete(tag string, count int64) {
	switch tag {
	case "SELECT", "FETCH", "MOVE", "COPY":
		tag += " " + strconv.FormatInt(count, 10)
	}
	s.out.send(&pgproto3.CommandComplete{CommandTag: []byte(tag)})
}
