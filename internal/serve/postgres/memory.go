package postgres

import (
	"strings"
	"sync"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/sql/dialect"
	"juno/internal/sql/types"
)

// These estimates of memory follow measurements of the live heap.
const (
	// messageCopies is how many copies of a message are in memory while it is handled.
	messageCopies = 4
	// copyCopies is how many copies of the data of a COPY are in memory. There is more than one
	// because the buffer grows, and the data may be converted to UTF-8.
	copyCopies = 2
	// copiedColumnBytes is the memory to parse one column of the INSERT that a COPY stands for.
	copiedColumnBytes = 1 << 10
	// outputCopies is the memory for each byte of a message that is being encoded. There is more
	// than one because the buffer grows, and a value may be escaped or converted.
	outputCopies = 3
	// itemBytes is the memory of an element while its array is converted between text and binary.
	itemBytes = 3 * types.ItemBytes
	// splitBytes is the memory for each statement of a text that has several.
	splitBytes = 64
	// objectBytes is the memory of a statement or a savepoint, without its texts and values.
	objectBytes = 512
	// valueBytes is the memory of an argument, a column, a cell or a setting, without its text.
	valueBytes = 128
	// uncountedBytes is how much memory a session may keep for one purpose without reserving it, as
	// part of the cost of a connection. So the unnamed statement and portal of a payment need no
	// reservation.
	uncountedBytes = 16 << 10
)

// memory is what a session has reserved in the server's budget, by purpose. Its transaction
// reserves further memory through the same holder.
type memory struct {
	holder *budget.Holder
	// message is for the message that is being answered, and the data of a COPY.
	message budget.Holding
	// output is for the answer to that message, until the client has read it.
	output budget.Holding
	// kept is for prepared statements, portals, settings and savepoints.
	kept budget.Holding
	// parser is for the syntax tree of a statement, which is released before the statement runs.
	parser budget.Holding
	meter  parserMeter

	statements int // the estimate for the prepared statements
}

// UseBudget makes the sessions take their memory from the budget of a book. It must be
// called before Serve.
func (s *Server) UseBudget(b *budget.Book) { s.budget = b }

// openMemory enters an authenticated session into the budget.
func (s *session) openMemory() {
	h := s.server.budget.Open(s.caller.Token, s.caller.Address, s.evict)
	m := &s.memory
	m.holder, m.message.Holder, m.kept.Holder, m.parser.Holder = h, h, h, h
	// MayExceed lets a long row exceed the budget while no other session holds much memory.
	m.output.Holder, m.output.MayExceed = h, true
	s.tx.UseMemory(h)
	s.in.reserve = func(n int) error { return s.memory.message.Grow(s.life, messageCopies*n) }
}

// evict ends a session so that others can have its memory or its connection. Any goroutine may call
// it.
func (s *session) evict(why *budget.Refusal) {
	s.terminate(fail(stateOfRefusal(why), "terminating connection: %v", why).
		advise("An open transaction is rolled back. " + why.Hint))
}

// stateOfRefusal returns the SQLSTATE too_many_connections or configuration_limit_exceeded.
func stateOfRefusal(r *budget.Refusal) string {
	if r.Limit == budget.Connections {
		return "53300"
	}
	return "53400"
}

// reserveKept reserves the memory that the session keeps, and n further bytes. It does nothing if n
// is 0.
func (s *session) reserveKept(n int) error {
	if n == 0 {
		return nil
	}
	return s.memory.kept.Grow(s.life, s.keptMemory()+n)
}

// reserveOutput reserves the memory to encode n further bytes for the client.
func (s *session) reserveOutput(n int) error {
	if n = len(s.out.out) + outputCopies*n; n < budget.ResponseStep {
		return nil
	}
	return s.memory.output.Grow(s.life, n/budget.ResponseStep*budget.ResponseStep)
}

// reserveColumns reserves the memory to send the names of columns. A short query can repeat a long
// name many times.
func (s *session) reserveColumns(columns []column) error {
	n := 0
	for i := range columns {
		n += len(columns[i].name)
	}
	return s.reserveOutput(n)
}

// reserveRow reserves the memory to send a row of a portal, unless it is an ordinary short one.
func (s *session) reserveRow(p *portal, row []juno.Value) error {
	n, items := 0, 0
	for i := range row {
		c, v := &p.columns[i], &row[i]
		n += len(v.Text) + 2*len(v.Blob)
		if (c.binary || c.iso) && len(v.Text) > keptBytes && types.Type(c.oid).Element() != 0 {
			// The texts of elements may have commas too. But no array has more elements than this,
			// because an element takes at least eight bytes of the engine's longest value.
			items = max(items, min(strings.Count(v.Text, ","), types.TextBytesMax/8))
		}
	}
	// COPY TO can escape every byte, and sends a text of the client's choice for each NULL.
	if c := p.of.statement; c.Verb == dialect.Copy {
		n = 2*n + len(row)*len(c.Copy.Null)
	}
	if n += items * itemBytes / outputCopies; outputCopies*n < budget.ResponseStep {
		return nil
	}
	return s.reserveOutput(n)
}

// settleMemory adjusts the reservations to the memory that the session still uses after a message.
func (s *session) settleMemory() {
	s.in.release()
	s.tx.SettleMemory()
	s.memory.message.Set(0)
	s.memory.output.Set(counted("", len(s.out.out)))
	// Walking over all portals at every message would slow down a pipeline, so an
	// estimate that is too high stays until the session is ready for the next query.
	if !s.busy.Load() {
		s.memory.kept.Set(s.keptMemory())
	}
}

// keptMemory estimates the memory of the prepared statements, portals, settings and savepoints.
func (s *session) keptMemory() int {
	n := s.memory.statements + counted("", s.settings.memory+s.block.memory())
	for name, p := range s.portals { // order: a sum
		n += counted(name, p.memory())
	}
	return n
}

// counted returns how much to reserve for a statement or portal of n bytes, and for its name. That
// is nothing for a small unnamed one; see uncountedBytes. Callers also pass the name "" for other
// memory that is free while it is small.
func counted(name string, n int) int {
	if name == "" && n <= uncountedBytes {
		return 0
	}
	return len(name) + n
}

// memory estimates the memory of a prepared statement.
func (p *prepared) memory() int {
	return objectBytes + p.size() + len(p.query) + valueBytes*(len(p.parameters)+len(p.columns))
}

// memory estimates the memory of a portal. It includes the statement, which the portal keeps also
// after the session has forgotten it.
func (p *portal) memory() int { return p.of.memory() + p.decoded + p.attached }

// argsMemory estimates the memory of the arguments of a query.
func argsMemory(args []juno.Arg) (n int) {
	for i := range args {
		n += valueMemory(&args[i].Value)
	}
	return n
}

func valueMemory(v *juno.Value) int { return valueBytes + len(v.Text) + len(v.Blob) }

// parsingAgain calls parse, which parses the statement p once more. Meanwhile it reserves as much
// memory as the first parse took.
func (s *session) parsingAgain(p parsed, parse func() error) error {
	defer s.memory.parser.Set(0)
	if err := s.memory.parser.Grow(s.life, p.memory/parserStep*parserStep); err != nil {
		return err
	}
	return parse()
}

// parserStep is the unit in which the parser's memory is reserved. Amounts are rounded down to it,
// so a small statement, such as a payment, reserves nothing.
const parserStep = 64 << 10

// parserMeter reserves the memory of the parser as it grows. The length of the text is no guide: a
// short one can need a lot of memory, for example if it names a wide table many times. It
// implements resolve.Meter.
type parserMeter struct {
	session *session
	bytes   int
	refusal error
	long    *sync.Mutex // see texts.long
	isLong  bool        // long is held
}

// beginLong waits until no other session with the same cache of texts parses a long text, and keeps
// those sessions from doing so until endLong.
func (m *parserMeter) beginLong() {
	if !m.isLong {
		m.long.Lock()
		m.isLong = true
	}
}

func (m *parserMeter) endLong() {
	if m.isLong {
		m.long.Unlock()
		m.isLong = false
	}
}

// Spend implements resolve.Meter.
func (m *parserMeter) Spend(bytes int) error {
	if m.refusal == nil {
		m.bytes += bytes
		if m.bytes > longMemory {
			m.beginLong()
		}
		m.refusal = m.session.memory.parser.Grow(m.session.life, m.bytes/parserStep*parserStep)
	}
	return m.refusal
}

// Work implements resolve.Meter.
func (m *parserMeter) Work(int) error { return m.refusal }
