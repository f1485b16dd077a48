package dialect

import (
	"cmp"
	"strconv"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/sql/schema"
)

// writeHint says how a ledger changes.
const writeHint = "a ledger changes by commands alone: INSERT INTO transfers … or " +
	"CALL module.function!(…)"

// Dialect parses statements about the tables of one schema. It may be used by many goroutines at
// once.
type Dialect struct{ contracts schema.Contracts }

// New returns a Dialect that knows the tables of contracts in a schema, and so the types of results
// and parameters of the queries that read them.
func New(s juno.Schema) *Dialect { return &Dialect{schema.ContractsOf(s.Tables)} }

// Read reads one statement without knowing the tables of contracts; see Dialect.Read.
func Read(text string) (*Statement, error) { return New(juno.Schema{}).Read(text) }

// Read reads one statement; semicolons may follow it. It may begin with SET STATEMENT … FOR, whose
// settings go into Statement.Text. An error is an *Error, whose offset refers to text.
func (d *Dialect) Read(text string) (*Statement, error) { return d.ReadMetered(text, nil) }

// ReadMetered is Read with a meter, which may be nil, for the memory that reading takes.
func (d *Dialect) ReadMetered(text string, meter resolve.Meter) (*Statement, error) {
	s, err := (&parser{contracts: d.contracts, meter: meter}).read(text)
	if err != nil {
		return nil, wrap(err)
	}
	return s, nil
}

// parser reads one statement.
type parser struct {
	*parse.Parser
	contracts schema.Contracts
	meter     resolve.Meter
}

// read parses one statement. Errors unwind the parser by a panic, which parse.Catch recovers.
func (p *parser) read(text string) (s *Statement, err error) {
	defer parse.Catch(&err)
	with, start, err := query.Cut(text)
	if err != nil {
		return nil, err
	}
	with.Dialect = cmp.Or(with.Dialect, juno.DialectPostgres)
	if s := readCommand(text, start, with); s != nil {
		return s, nil
	}
	p.Parser = parse.NewWith(text, start, with, p.meter)
	s = &Statement{}
	for p.Symbol(";") {
	}
	t := p.Peek()
	switch {
	case t.Kind == parse.TokenEnd:
		return s, nil
	case t.Kind == parse.TokenWord && commands[t.Text] != nil:
		s.Tag = strings.ToUpper(t.Text)
		commands[t.Text](p, s)
	case p.IsWord(0, "with") && parse.StartsInsert(parse.NewLexer(text, t.Start, p.Profile)):
		s.Tag = "INSERT"
		p.insert(s)
	case p.IsSymbol(0, "(") || p.StartsQuery():
		s.Verb, s.Tag = Select, "SELECT"
		p.query(s)
	default:
		p.FailHere("a statement")
	}
	p.End()
	for _, e := range p.Params {
		s.Params = max(s.Params, e.Number)
	}
	return s, nil
}

// rest takes the tokens up to the end of the statement, and returns where they end.
func (p *parser) rest() int {
	for t := p.Peek(); t.Kind != parse.TokenEnd && !p.IsSymbol(0, ";"); t = p.Peek() {
		if t.Kind == parse.TokenParam {
			p.Param()
		} else {
			p.Take()
		}
	}
	return p.PrevEnd()
}

// failTaken complains about the last token taken, where want was expected.
func (p *parser) failTaken(want string) {
	t := p.PeekAt(-1)
	parse.Fail(StateSyntax, t.Start, "", "syntax error at or near %.60q: expected %s", p.Source(t),
		want)
}

// command reads the rest of a statement from its first word on.
type command func(p *parser, s *Statement)

// commands maps the first word of a statement, other than a plain query, to its parser.
var commands map[string]command

func init() {
	commands = map[string]command{
		"set": (*parser).set, "show": (*parser).show, "reset": (*parser).reset,
		"begin": (*parser).begin, "start": (*parser).begin,
		"commit": verbEnd(Commit), "end": verbEnd(Commit),
		"rollback": (*parser).rollback, "abort": (*parser).rollback,
		"savepoint": (*parser).savepoint, "release": (*parser).savepoint,
		"declare": (*parser).declare, "fetch": (*parser).fetch, "move": (*parser).fetch,
		"close": (*parser).closeCursor, "copy": (*parser).copy,
		"prepare": (*parser).prepare, "execute": (*parser).execute,
		"deallocate": (*parser).deallocate, "discard": (*parser).discard,
		"explain": (*parser).explain, "insert": (*parser).insert, "call": (*parser).call,
		"listen": (*parser).listen, "unlisten": (*parser).listen, "notify": (*parser).listen,
		"lock": (*parser).lock,
	}
	for _, w := range strings.Fields(`update delete merge truncate create drop alter grant revoke
		comment vacuum analyze reindex cluster refresh do import security reassign load checkpoint
		attach detach pragma replace`) {
		commands[w] = refuseCommand
	}
}

// refuseCommand refuses a statement such as UPDATE or CREATE, with a hint. A ledger changes only by
// signed commands.
func refuseCommand(p *parser, s *Statement) {
	hint := writeHint
	switch s.Tag {
	case "UPDATE", "DELETE", "TRUNCATE", "MERGE", "REPLACE":
		hint = "what was written stays; a transfer back corrects a wrong one"
	case "CREATE":
		hint = "the tables are those of the ledger; WITH … AS names a query for one statement"
	case "GRANT", "REVOKE":
		hint = "keys and roles are commands of the ledger"
	case "VACUUM", "ANALYZE", "REINDEX", "CLUSTER", "CHECKPOINT":
		hint = "the ledger needs none"
	}
	parse.Refuse(p.Peek().Start, hint, "%s is not supported", s.Tag)
}

// verbEnd returns the parser of COMMIT and END.
func verbEnd(v Verb) command {
	return func(p *parser, s *Statement) {
		p.Take()
		s.Verb, s.Tag = v, "COMMIT"
		p.transactionWord()
		p.noChain()
	}
}

// transactionWord skips the optional word WORK or TRANSACTION.
func (p *parser) transactionWord() {
	if !p.Word("work") {
		p.Word("transaction")
	}
}

// noChain skips AND NO CHAIN, and refuses AND CHAIN.
func (p *parser) noChain() {
	p.Word("and", "no", "chain")
	if p.IsWords("and", "chain") {
		parse.Refuse(p.Peek().Start, "", "AND CHAIN is not supported")
	}
}

func (p *parser) begin(s *Statement) {
	s.Verb = Begin
	if s.Tag == "START" {
		p.Take()
		p.WantWord("transaction")
		s.Tag = "START TRANSACTION"
	} else {
		p.Take()
		p.transactionWord()
	}
	p.transactionModes(s)
}

// transactionModes reads ISOLATION LEVEL …, READ ONLY, READ WRITE and [NOT] DEFERRABLE.
func (p *parser) transactionModes(s *Statement) {
	for {
		switch {
		case p.Word("isolation", "level"):
			s.Isolation = p.isolationLevel()
		case p.Word("read", "only"):
			s.ReadOnly, s.ReadWrite = true, false
		case p.Word("read", "write"):
			s.ReadWrite, s.ReadOnly = true, false
		case p.Word("deferrable"), p.Word("not", "deferrable"), p.Symbol(","):
		default:
			return
		}
	}
}

func (p *parser) isolationLevel() string {
	for _, level := range []string{
		"serializable", "repeatable read", "read committed", "read uncommitted",
	} {
		if p.Word(strings.Fields(level)...) {
			return level
		}
	}
	p.FailHere("an isolation level")
	return ""
}

func (p *parser) rollback(s *Statement) {
	p.Take()
	s.Verb, s.Tag = Rollback, "ROLLBACK"
	if p.IsWord(0, "prepared") {
		parse.Refuse(p.Peek().Start, "", "two-phase commit is not supported")
	}
	p.transactionWord()
	if p.Word("to") {
		p.Word("savepoint")
		s.Verb, s.Name = RollbackTo, p.WantName("a savepoint").Text
		return
	}
	p.noChain()
}

func (p *parser) savepoint(s *Statement) {
	s.Verb = Savepoint
	if p.Take().Text == "release" {
		s.Verb = Release
		p.Word("savepoint")
	}
	s.Name = p.WantName("a savepoint").Text
}

func (p *parser) declare(s *Statement) {
	p.Take()
	s.Verb, s.Tag = Declare, "DECLARE CURSOR"
	name := p.Peek()
	if s.Name = p.WantName("a cursor").Text; name.Kind == parse.TokenWord {
		s.Name = parse.Lower(s.Name) // in both dialects, as FETCH reads it
	}
	for !p.Word("cursor") {
		switch {
		case p.Word("binary"):
			s.Binary = true
		case p.Word("scroll"):
			s.Scroll = true
		case p.Word("no", "scroll"), p.Word("insensitive"), p.Word("asensitive"):
		default:
			p.FailHere("CURSOR")
		}
	}
	if p.Word("with", "hold") {
		s.Hold = true
	} else {
		p.Word("without", "hold")
	}
	p.WantWord("for")
	if !p.IsSymbol(0, "(") && !p.StartsQuery() {
		p.FailHere("SELECT")
	}
	p.query(s)
}

// fetch reads FETCH and MOVE: [direction] [FROM|IN] cursor.
func (p *parser) fetch(s *Statement) {
	s.Verb = Fetch
	if p.Take().Text == "move" {
		s.Verb = Move
	}
	s.Count = 1
	backward := false
	switch {
	// If only one token is left, it is the name of the cursor, even if it looks like a direction.
	case p.PeekAt(1).Kind != parse.TokenEnd && !p.IsSymbol(1, ";"):
		switch {
		case p.Word("next"):
		case p.Word("prior"):
			backward = true
		case p.Word("first"):
			s.Absolute = true
		case p.Word("last"):
			s.Absolute, backward = true, true
		case p.Word("absolute"), p.Word("relative"):
			s.Absolute = p.PeekAt(-1).Text == "absolute"
			s.Relative = !s.Absolute
			p.count(s, &backward)
		default:
			if !p.Word("forward") {
				backward = p.Word("backward")
			}
			if !p.IsWord(0, "from") && !p.IsWord(0, "in") {
				p.count(s, &backward)
			}
		}
		if !p.Word("from") {
			p.Word("in")
		}
	}
	if backward {
		s.Count = -s.Count
	}
	s.Name = p.WantName("a cursor").Text
}

// count reads a number of rows, or ALL. A minus sign reverses *backward.
func (p *parser) count(s *Statement, backward *bool) {
	if p.Word("all") {
		s.All = true
		return
	}
	if p.IsOperator(0, "-") {
		p.Take()
		*backward = !*backward
	} else if p.IsOperator(0, "+") {
		p.Take()
	}
	t := p.Peek()
	if t.Kind != parse.TokenInteger {
		return // FETCH FORWARD cursor
	}
	n, err := strconv.ParseInt(t.Text, 10, 64)
	if err != nil {
		p.FailHere("a number of at most 64 bits")
	}
	p.Take()
	s.Count = n
}

func (p *parser) closeCursor(s *Statement) {
	p.Take()
	s.Verb, s.Tag = Close, "CLOSE CURSOR"
	if s.All = p.Word("all"); s.All {
		s.Tag = "CLOSE CURSOR ALL"
		return
	}
	s.Name = p.WantName("a cursor").Text
}

func (p *parser) listen(s *Statement) {
	s.Verb = Listen
	p.Take()
	if p.IsOperator(0, "*") {
		p.Take()
		s.Name = "*"
		return
	}
	s.Name = p.WantName("a channel").Text
	if p.Symbol(",") && p.Take().Kind != parse.TokenString {
		p.failTaken("a text")
	}
}

// lock reads LOCK TABLE. Its tables and its mode make no difference.
func (p *parser) lock(s *Statement) {
	p.Take()
	s.Verb, s.Tag = Lock, "LOCK TABLE"
	p.rest()
}
