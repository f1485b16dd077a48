package dialect

import (
	"strconv"
	"strings"

	"juno"
)

// writeHint says how a ledger changes.
const writeHint = "a ledger changes by commands alone: INSERT INTO transfers … or " +
	"CALL module.function!(…)"

// Read reads one statement without knowing the tables of the ledger; see Dialect.Read.
func Read(text string) (*Statement, error) { return New(juno.Schema{}).Read(text) }

// Read reads one statement; semicolons may follow it. An error is an *Error, whose offset is a
// place in text.
func (d *Dialect) Read(text string) (s *Statement, err error) {
	defer catch(&err)
	p := newParser(text)
	p.dialect = d
	s = &Statement{}
	for p.symbol(";") {
	}
	t := p.peek()
	switch {
	case t.kind == tokenEnd:
		return s, nil
	case t.kind == tokenWord && commands[t.text] != nil:
		s.Tag = strings.ToUpper(t.text)
		commands[t.text](p, s)
	case p.startsQuery():
		p.readQuery(s)
	default:
		p.failHere("a statement")
	}
	p.end()
	s.Params = p.params
	s.ParamTypes = p.types
	s.Locking = p.locking
	return s, nil
}

// command reads the rest of a statement from its first word on.
type command func(p *parser, s *Statement)

// commands are the statements that are no queries, by their first word.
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
		"explain": (*parser).explain, "insert": (*parser).insert, "call": (*parser).callCommand,
		"listen": (*parser).listen, "unlisten": (*parser).listen, "notify": (*parser).listen,
		"lock": (*parser).lock,
	}
	for _, w := range strings.Fields(`update delete merge truncate create drop alter grant revoke
		comment vacuum analyze reindex cluster refresh do import security reassign load checkpoint
		attach detach pragma replace`) {
		commands[w] = refuseCommand
	}
}

// refuseCommand refuses what would change the ledger otherwise than by its commands.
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
	refuse(p.peek().start, hint, "%s is not supported", s.Tag)
}

// readQuery reads a SELECT and translates it.
func (p *parser) readQuery(s *Statement) {
	s.Verb, s.Tag = Select, "SELECT"
	q := p.query()
	p.translate(q, s)
}

func verbEnd(v Verb) command {
	return func(p *parser, s *Statement) {
		p.take()
		s.Verb, s.Tag = v, "COMMIT"
		p.transactionWord()
		p.noChain()
	}
}

func (p *parser) transactionWord() {
	if !p.word("work") {
		p.word("transaction")
	}
}

func (p *parser) noChain() {
	p.word("and", "no", "chain")
	if p.isWords("and", "chain") {
		refuse(p.peek().start, "", "AND CHAIN is not supported")
	}
}

func (p *parser) begin(s *Statement) {
	s.Verb = Begin
	if s.Tag == "START" {
		p.take()
		p.wantWord("transaction")
		s.Tag = "START TRANSACTION"
	} else {
		p.take()
		p.transactionWord()
	}
	p.transactionModes(s)
}

// transactionModes reads ISOLATION LEVEL …, READ ONLY, READ WRITE and [NOT] DEFERRABLE.
func (p *parser) transactionModes(s *Statement) {
	for {
		switch {
		case p.word("isolation", "level"):
			s.Isolation = p.isolationLevel()
		case p.word("read", "only"):
			s.ReadOnly, s.ReadWrite = true, false
		case p.word("read", "write"):
			s.ReadWrite, s.ReadOnly = true, false
		case p.word("deferrable"), p.word("not", "deferrable"), p.symbol(","):
		default:
			return
		}
	}
}

func (p *parser) isolationLevel() string {
	for _, level := range []string{
		"serializable", "repeatable read", "read committed", "read uncommitted",
	} {
		if p.word(strings.Fields(level)...) {
			return level
		}
	}
	p.failHere("an isolation level")
	return ""
}

func (p *parser) rollback(s *Statement) {
	p.take()
	s.Verb, s.Tag = Rollback, "ROLLBACK"
	if p.word("prepared") {
		p.pos--
		refuse(p.peek().start, "", "two-phase commit is not supported")
	}
	p.transactionWord()
	if p.word("to") {
		p.word("savepoint")
		s.Verb, s.Name = RollbackTo, p.wantName("a savepoint").text
		return
	}
	p.noChain()
}

func (p *parser) savepoint(s *Statement) {
	s.Verb = Savepoint
	if p.take().text == "release" {
		s.Verb = Release
		p.word("savepoint")
	}
	s.Name = p.wantName("a savepoint").text
}

func (p *parser) declare(s *Statement) {
	p.take()
	s.Verb, s.Tag = Declare, "DECLARE CURSOR"
	s.Name = p.wantName("a cursor").text
	for !p.word("cursor") {
		switch {
		case p.word("binary"):
			s.Binary = true
		case p.word("scroll"):
			s.Scroll = true
		case p.word("no", "scroll"), p.word("insensitive"), p.word("asensitive"):
		default:
			p.failHere("CURSOR")
		}
	}
	if p.word("with", "hold") {
		s.Hold = true
	} else {
		p.word("without", "hold")
	}
	p.wantWord("for")
	p.translate(p.query(), s)
}

// fetch reads FETCH and MOVE: [direction] [FROM|IN] cursor.
func (p *parser) fetch(s *Statement) {
	s.Verb = Fetch
	if p.take().text == "move" {
		s.Verb = Move
	}
	s.Count = 1
	backward := false
	switch {
	case p.peekAt(1).kind != tokenEnd && !p.isSymbol(1, ";"):
		switch {
		case p.word("next"):
		case p.word("prior"):
			backward = true
		case p.word("first"):
			s.Absolute = true
		case p.word("last"):
			s.Absolute, backward = true, true
		case p.word("absolute"), p.word("relative"):
			s.Absolute = p.tokens[p.pos-1].text == "absolute"
			s.Relative = !s.Absolute
			p.count(s, &backward)
		default:
			if !p.word("forward") {
				backward = p.word("backward")
			}
			if !p.isWord(0, "from") && !p.isWord(0, "in") {
				p.count(s, &backward)
			}
		}
		if !p.word("from") {
			p.word("in")
		}
	}
	if backward {
		s.Count = -s.Count
	}
	s.Name = p.wantName("a cursor").text
}

// count reads a number of rows, or ALL.
func (p *parser) count(s *Statement, backward *bool) {
	if p.word("all") {
		s.All = true
		return
	}
	if p.isOperator(0, "-") {
		p.take()
		*backward = !*backward
	} else if p.isOperator(0, "+") {
		p.take()
	}
	t := p.peek()
	if t.kind != tokenInteger {
		return // FETCH FORWARD cursor
	}
	n, err := strconv.ParseInt(t.text, 10, 64)
	if err != nil {
		p.failHere("a number of at most 64 bits")
	}
	p.take()
	s.Count = n
}

func (p *parser) closeCursor(s *Statement) {
	p.take()
	s.Verb, s.Tag = Close, "CLOSE CURSOR"
	if s.All = p.word("all"); s.All {
		s.Tag = "CLOSE CURSOR ALL"
		return
	}
	s.Name = p.wantName("a cursor").text
}

func (p *parser) listen(s *Statement) {
	s.Verb = Listen
	p.take()
	if p.isOperator(0, "*") {
		p.take()
		s.Name = "*"
		return
	}
	s.Name = p.wantName("a channel").text
	if p.symbol(",") && p.take().kind != tokenString {
		p.pos--
		p.failHere("a text")
	}
}

// lock reads LOCK TABLE. Its tables and its mode make no difference.
func (p *parser) lock(s *Statement) {
	p.take()
	s.Verb, s.Tag = Lock, "LOCK TABLE"
	for p.peek().kind != tokenEnd && !p.isSymbol(0, ";") {
		p.take()
	}
}
